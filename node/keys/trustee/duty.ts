/**
 * Determines what a trustee must do next for an election. The answer depends on the election's record, the
 * state of its key ceremony, and the trustee's public key.
 */

import { assert } from '../../../core/base/assert.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { awaitedPlaces, memberNumber } from '../../../core/ledger/dkg/ceremony.ts'
import { awaitsFindings } from '../../../core/ledger/mixing/review.ts'
import { isDraft, statusOf } from '../../../core/ledger/record/status.ts'
import { neededOwners, ownerOf, trusteePlace } from '../../../core/ledger/record/trustees.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { CeremonyStep, ElectionRecord, ElectionWithCeremony } from '../../../core/ledger/types.ts'
import type { GateBoard, OpenBatch } from '../../safety/gate-board.ts'
import { hashDutyInputs, hashValuesToHex, type TrusteeDuty } from '../../safety/view-hashes.ts'
import type { DueDuty } from '../trustee-port.ts'

/** What a key holder reads of the chain. `trustee/board.ts` extends it. */
export interface DutyBoard extends GateBoard {
  /** Returns the finalised elections in which this trustee may have a duty. */
  elections(): Promise<readonly ElectionWithCeremony[]>
  /**
   * Returns the trustee's elections whose key ceremony had ended when `elections` was last called. The
   * trustee uses them to record their drafts. This method is not needed in a daemon.
   */
  resting?(): readonly ElectionRecord[]
  /**
   * Returns all elections that are being decrypted. This method is needed only if `elections` sometimes omits
   * such elections. The trustee continues its background work for all of them, but sends transactions only
   * for those that `elections` returns.
   */
  decrypting?(): readonly ElectionWithCeremony[]
  /** Returns the batches of tickets in which this trustee may have a duty. */
  batches(): Promise<readonly OpenBatch[]>
  /** Returns a finalised transaction, checked against its id, or undefined if it is not available now. */
  transaction(id: Uint8Array): Promise<Transaction | undefined>
}

const DUTY_OF: Readonly<Record<Exclude<CeremonyStep, 'done'>, TrusteeDuty['kind']>> = {
  certificates: 'certificate',
  commitments: 'commitment',
  dealings: 'dealing',
  /**
   * In the step `keys`, a member checks the shares that it received, then publishes its key or a complaint.
   */
  keys: 'share',
}

export interface CurrentDuty {
  readonly duty: TrusteeDuty
  /** The hash of the inputs of the duty's work, which may need several transactions. */
  readonly work: string
  readonly due: DueDuty
}

/** Returns the current duty of the trustee with this key, with its hashes. Undefined if it has none. */
export function describeCurrentDuty(
  networkId: Uint8Array,
  publicKey: Uint8Array,
  election: ElectionWithCeremony,
): CurrentDuty | undefined {
  const duty = findDueTrusteeDuty(election, publicKey)
  if (duty === undefined) return undefined

  const { record, ceremony } = election
  const { kind, mixing, index } = duty
  const work = hashDutyInputs(networkId, duty, election)
  // Each part of a shuffle or decryption is a separate transaction, whose signature covers the trustee's
  // step counter. So the key includes that counter, and the digest of the parts that are already final.
  const step = mixing && (record.safeguards?.mixingSteps[index] ?? 0)
  const due: DueDuty = {
    key: hashValuesToHex(work, mixing?.before?.digest, step),
    request: isDraft(record) ? 'takeCeremonyStep' : 'shuffleOrDecrypt',
    administrator: toHex(record.administrator),
    canWait: isDecryptionWithoutShuffles(duty),
    isStandby: isStandbyDecryption(election, duty),
    fields: { election: record.draft.uuid, duty: kind, attempt: ceremony.attempt },
  }
  return { duty, work, due }
}

/** Returns the current duty of the trustee with this key, or undefined if it has none. */
export function findDueTrusteeDuty(
  election: ElectionWithCeremony,
  publicKey: Uint8Array,
): TrusteeDuty | undefined {
  const duty = findNextDuty(election, publicKey)
  if (duty?.mixing === undefined) return duty

  const { record, ceremony } = election
  const owner = ownerOf(record.draft, ceremony, duty.index)
  assert(owner !== undefined, 'a trustee that shuffles or decrypts owns a key')
  if (awaitsFindings(record, owner)) return undefined
  return duty.kind !== 'shuffle' || record.mixing?.turn === owner ? duty : undefined
}

/**
 * Returns the trustee's duty like {@link findDueTrusteeDuty}, but also returns a shuffle duty if it is not yet this
 * trustee's turn to shuffle, and any duty that waits for the validators' findings.
 */
export function findNextDuty(
  { record, ceremony }: ElectionWithCeremony,
  publicKey: Uint8Array,
): TrusteeDuty | undefined {
  const { draft } = record
  const index = trusteePlace(draft, publicKey)
  if (index === undefined) return undefined

  if (isDraft(record) && ceremony.step !== 'done' && awaitedPlaces(ceremony).includes(index)) {
    const isKey = ceremony.step === 'dealings' && index < draft.mandatoryTrustees.length
    return { kind: isKey ? 'key' : DUTY_OF[ceremony.step], index }
  }

  // The state has only one tally for an election. It covers all finalised ballots and was computed when the
  // election closed (T22).
  const owner = statusOf(record) === 'decrypting' ? ownerOf(draft, ceremony, index) : undefined
  if (owner === undefined) return undefined

  const isNeeded = neededOwners(record, ceremony).includes(owner)
  if (record.mixing === undefined) return isNeeded ? { kind: 'decryption', index } : undefined

  const { turn, shuffles, publications } = record.mixing
  const mixing = {
    shuffles: shuffles.length,
    before: publications.find((publication) => publication.owner === owner),
  }
  if (turn === 0) return isNeeded ? { kind: 'decryption', index, mixing } : undefined

  const mayShuffle = turn === owner || shuffles.every((shuffle) => shuffle.owner !== owner)
  return mayShuffle ? { kind: 'shuffle', index, mixing } : undefined
}

/** Whether the duty is a decryption without shuffles. It has no step or turn that a trustee could miss. */
function isDecryptionWithoutShuffles({ kind, mixing }: TrusteeDuty): boolean {
  return kind === 'decryption' && mixing === undefined
}

/**
 * Whether the duty is a decryption that is only needed if another trustee fails. Each election picks a
 * threshold of its members by its hash, and the others stand by.
 */
export function isStandbyDecryption({ record, ceremony }: ElectionWithCeremony, duty: TrusteeDuty): boolean {
  const member = memberNumber(ceremony, duty.index)
  if (!isDecryptionWithoutShuffles(duty) || member === undefined) return false
  return (member + (record.electionHash?.[0] ?? 0)) % ceremony.members.length >= record.draft.trusteeThreshold
}

/** Whether the work for this duty is final, and waits for the validators' findings. */
export function isAwaitingValidatorReview(
  { record, ceremony }: ElectionWithCeremony,
  { index }: TrusteeDuty,
): boolean {
  const owner = ownerOf(record.draft, ceremony, index)
  return record.review?.waiting.some((work) => work.owner === owner) === true
}
