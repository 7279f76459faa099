/**
 * Verifies that a header belongs to the same chain as a trusted header, without needing the blocks in
 * between. All functions are pure.
 *
 * Source: the light client specification of Tendermint (Braithwaite, Buchman, Konnov, Milosevic, Stoilkovska,
 * Widder, Zamfir, "Tendermint Blockchain Synchronization and Light Client", 2020). The tags in square
 * brackets refer to conditions in that specification.
 *
 * The rules are listed below. The "trusted set" is the validator set that the trusted header announced for
 * the next height, and f is the number of faulty validators that the network tolerates.
 *
 *   L1  The header belongs to this network. Its validators are distinct and match the Merkle root in the
 *       header. [LCV-INV-TP, ValidatorsHash]
 *   L2  The trusted header is not older than the trusting period, if one is set. [LCV-INV-TP.1]
 *   L3  The header has a greater height and a later time than the trusted one. If the client has a trusting
 *       period, the header is at most MAX_DRIFT_MS ahead of the clock, so that it cannot prolong that period.
 *   L4  If the header is adjacent (one height above), it names the trusted block as its parent, and its
 *       validators are the trusted set.
 *   L5  If the header skips heights, more than a third of the trusted set signed it. Signers are counted
 *       by key, not by index, so each counts only once. At most f validators are faulty, so at least one
 *       honest validator signed. [LCV-FUNC-VALID, "trusting" overlap] That suffices for files that are
 *       verified offline. A client that asks peers requires a quorum of the trusted set, so that even
 *       f + 1 faulty validators cannot make it accept a validator set that they made up.
 *   L6  A quorum of the header's own validators signed it. [TMBC-VAL-COMMIT]
 *   L7  This release knows the header's protocol version. In a later version, the other fields might mean
 *       something else.
 *
 * Deviations from the specification:
 * - All validators have equal voting power.
 * - The quorum is defined in `core/base/quorum.ts`. If the number of validators is a multiple of three, the
 *   quorum is one less than Tendermint's "more than two thirds", and is just as safe.
 * - L4 also checks the link to the parent, which costs nothing.
 * - The trusting period is optional. Instead, a checkpoint (`checkpoint.ts`) ends the power of former
 *   validators' keys. Without a trusting period, no rule reads the clock, because voters' clocks are often
 *   wrong.
 */

import { verifyCertificate } from '../../consensus/certificate.ts'
import { quorum } from '../../consensus/quorum.ts'
import type { ValidatorSet } from '../../consensus/types.ts'
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { setOf } from '../../core/base/collections.ts'
import { type CodedError, ok, type Result, refuse, refusePart } from '../../core/base/result.ts'
import { NEWEST_VERSION } from '../../core/ledger/protocol-version.ts'
import type { SignedHeader, ValidatorKeys } from '../types.ts'
import { matchesValidatorsRoot, type TrustedHead } from './light-block.ts'
import { MAX_DRIFT_MS } from './limits.ts'

/**
 * Why a header is refused. If the code is `not-enough-trust`, the header may still be valid. The client must
 * then first verify a block between the trusted header and this one.
 */
export type LightRejection = CodedError<
  | 'malformed'
  | 'wrong-network'
  | 'wrong-validators'
  | 'expired'
  | 'not-newer'
  | 'from-the-future'
  | 'not-adjacent'
  | 'not-enough-trust'
  | 'no-quorum'
  | 'upgrade-needed'
>

/** The inputs for the time-dependent rules. */
export interface TrustTiming {
  /** The current time, in milliseconds since 1970. */
  readonly now: number
  /**
   * How long a trusted header may be used to verify other headers, measured from the trusted header's
   * timestamp. By default, there is no limit.
   */
  readonly trustingPeriodMs?: number | undefined
}

/**
 * How many validators of the trusted set must have signed a header that is not adjacent: more than a third,
 * or a quorum. See L5.
 */
export type TrustLevel = 'third' | 'quorum'

/**
 * Verifies that `next` descends from `trusted`, without using any blocks in between. `next` may be adjacent
 * to `trusted` or may skip heights. If `timing` is missing, the rules about the clock do not apply.
 */
export function verifyHeader(
  trusted: TrustedHead,
  next: SignedHeader,
  timing?: TrustTiming,
  overlap: TrustLevel = 'third',
): Result<void, LightRejection> {
  const commit = verifyHeaderCommit(next, trusted.networkId)
  if (!commit.ok) return commit
  const timely = timing === undefined ? ok(undefined) : verifyTiming(trusted, next, timing)
  return timely.ok ? verifyDescent(trusted, next, overlap) : timely
}

/** Like {@link verifyHeader} without a clock, for a header that has passed {@link verifyHeaderCommit}. */
export function verifyDescent(
  trusted: TrustedHead,
  next: SignedHeader,
  overlap: TrustLevel,
): Result<void, LightRejection> {
  const { height, time } = next.header
  if (height <= trusted.height)
    return refuse('not-newer', `height ${height} is not above the trusted ${trusted.height}`)
  if (time <= trusted.time)
    return refuse('not-newer', `the block of height ${height} is not later than that of ${trusted.height}`)

  const follows =
    height === trusted.height + 1 ? verifyAdjacent(trusted, next) : verifyNonAdjacent(trusted, next, overlap)
  return follows.ok ? verifyVersion(next) : follows
}

/**
 * Checks rule L7: this release knows the protocol version. This check comes last, so that a forged header
 * cannot make the client demand an upgrade.
 */
function verifyVersion({ header: { height, version = 1 } }: SignedHeader): Result<void, LightRejection> {
  return version <= NEWEST_VERSION
    ? ok(undefined)
    : refuse(
        'upgrade-needed',
        `block ${height} is of protocol version ${version}, and this release of psephos knows none ` +
          `above ${NEWEST_VERSION}: install a newer one`,
      )
}

/** Checks rules L1 and L6, which need no other header: the network, the validator keys and the quorum. */
export function verifyHeaderCommit(
  { header, id, certificate, validators }: SignedHeader,
  networkId: Uint8Array,
): Result<void, LightRejection> {
  if (!equalBytes(header.networkId, networkId))
    return refuse('wrong-network', `of network ${toHex(header.networkId)}`)
  if (validators.length === 0 || !matchesValidatorsRoot(validators, header.validatorsRoot))
    return refuse('wrong-validators', `the header of height ${header.height} names other validators`)
  if (certificate.blockId !== id || certificate.height !== header.height)
    return refuse('no-quorum', 'the certificate is for another block')

  const keys: ValidatorSet = { keys: validators }
  const signed = verifyCertificate(certificate, keys, networkId)
  return signed.ok ? signed : refusePart('no-quorum', 'certificate', signed)
}

/**
 * Checks rule L2 (the trusting period), and the part of rule L3 that refuses a header too far ahead of the
 * clock.
 */
function verifyTiming(
  trusted: TrustedHead,
  { header }: SignedHeader,
  timing: TrustTiming,
): Result<void, LightRejection> {
  const { now } = timing
  if (isPastTrustingPeriod(trusted, timing))
    return refuse(
      'expired',
      `the trusted block of height ${trusted.height} is of ${formatTime(trusted.time)}, longer ` +
        'ago than the trusting period',
    )
  if (header.time > now + MAX_DRIFT_MS)
    return refuse(
      'from-the-future',
      `the block of height ${header.height} is of ${formatTime(header.time)}, ` +
        `and the clock here says ${formatTime(now)}: one of the two is wrong`,
    )
  return ok(undefined)
}

/** Whether a trusted block is older than the trusting period (rule L2). */
export function isPastTrustingPeriod({ time }: TrustedHead, { now, trustingPeriodMs }: TrustTiming): boolean {
  return trustingPeriodMs !== undefined && time + trustingPeriodMs <= now
}

/**
 * Checks rule L4: the next block names the trusted block as its parent, and has the validators that the
 * trusted block announced.
 */
function verifyAdjacent(
  trusted: TrustedHead,
  { header, validators }: SignedHeader,
): Result<void, LightRejection> {
  if (toHex(header.parent) !== trusted.blockId)
    return refuse('not-adjacent', `the block of height ${header.height} does not continue the trusted one`)
  return isSameValidatorSet(trusted.validators, validators)
    ? ok(undefined)
    : refuse('wrong-validators', `height ${header.height} has other validators than were announced`)
}

/** Checks rule L5: enough validators of the trusted set signed the later header. */
function verifyNonAdjacent(
  trusted: TrustedHead,
  next: SignedHeader,
  overlap: TrustLevel,
): Result<void, LightRejection> {
  const notSigned = setOf(trusted.validators, toHex)
  const trustedCount = notSigned.size
  for (const { validator } of next.certificate.signatures) {
    const key = next.validators[validator]
    if (key !== undefined) notSigned.delete(toHex(key))
  }

  const signers = trustedCount - notSigned.size
  const needed = overlap === 'quorum' ? quorum(trustedCount) : Math.floor(trustedCount / 3) + 1
  return signers >= needed
    ? ok(undefined)
    : refuse(
        'not-enough-trust',
        `of the ${trustedCount} validators after height ${trusted.height} ${signers} signed height ` +
          `${next.header.height}, and ${needed} are needed`,
      )
}

function isSameValidatorSet(a: ValidatorKeys, b: ValidatorKeys): boolean {
  return a.length === b.length && a.every((key, i) => b[i] !== undefined && equalBytes(key, b[i]))
}

/** Formats a time for display. Falls back to milliseconds if the time is too large for a `Date`. */
function formatTime(ms: number): string {
  return ms <= LAST_DATE_MS ? new Date(ms).toISOString() : `${ms} ms`
}

/** The latest time that a JavaScript date can represent (ECMA-262, 21.4.1.1). */
const LAST_DATE_MS = 8.64e15
