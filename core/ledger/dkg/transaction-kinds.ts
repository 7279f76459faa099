/**
 * Defines the six kinds of transaction of a key ceremony. ceremony.ts has the steps that they go through, and
 * verify-proofs.ts their proofs.
 */

import { equalBytes, toHex } from '../../base/bytes.ts'
import { ok, refuse } from '../../base/result.ts'
import { POINT_BYTES } from '../../crypto/group.ts'
import { PASSED } from '../checks.ts'
import { POLYNOMIAL_OVERHEAD_BYTES } from '../limits.ts'
import { allTrustees, describeTrustee, trusteePlace } from '../record/trustees.ts'
import { type ElectionState, requireElectionListsLoaded } from '../state/election-state.ts'
import type { ChangeLog } from '../state/image.ts'
import { failOrAbandonElection, freezeIfReady } from '../state/lifecycle.ts'
import { dropPendingRolls } from '../state/update.ts'
import type { Decoded } from '../transactions/decoded.ts'
import {
  type ApplyContext,
  type ApplyResult,
  type CeremonySize,
  computePolynomialCombiningCost,
  costByCeremony,
  type KindProofs,
  type KindRules,
  withElectionFound,
} from '../transactions/kind.ts'
import type { CeremonyAct, Checked, RejectionCode, TransactionOf } from '../transactions/transaction.ts'
import type { CeremonyMember, CeremonyStep } from '../types.ts'
import {
  type CeremonyOutcome,
  memberNumber,
  recordCeremonyContribution,
  restartCeremonyWithoutFaulty,
  sharesRoot,
} from './ceremony.ts'
import { startDueGracePeriod } from './grace-period.ts'
import {
  authorTrusteeIndexOf,
  deriveFaultFromComplaint,
  findComplaintError,
  findDealingError,
  findKeyShareError,
  findMandatoryKeyError,
  findTrusteeCertificateError,
} from './verify-proofs.ts'

export const CEREMONY_CERTIFICATE: KindRules<'ceremonyCertificate'> = {
  ...takenInTurn({ by: 'member', step: 'certificates', part: 'certificate', name: 'certificate' }),
  proofs: createCeremonyProofVerifier('ceremony-invalid', findTrusteeCertificateError),
  apply: applyCeremonyCertificate,
  cost: 'none',
}

export const CEREMONY_COMMITMENT: KindRules<'ceremonyCommitment'> = {
  ...takenInTurn({ by: 'both', step: 'commitments', part: 'commitment', name: 'commitment' }),
  proofs: 'none',
  apply: (election, act, block) =>
    applyCeremonyContribution(election, act, { commitment: act.commitment }, block),
  cost: 'none',
}

export const CEREMONY_DEALING: KindRules<'ceremonyDealing'> = {
  since: 1,
  phases: ['draft'],
  check: checkDealing,
  proofs: createCeremonyProofVerifier('ceremony-invalid', findDealingError),
  apply: applyDealing,
  cost: ({ shares, polynomial }) => 2 * shares.length + Math.floor(polynomial.length / POINT_BYTES),
}

export const TRUSTEE_KEY: KindRules<'trusteeKey'> = {
  ...takenInTurn({ by: 'mandatory', step: 'dealings', part: 'key', name: 'key' }),
  proofs: createCeremonyProofVerifier('key-invalid', findMandatoryKeyError),
  apply: applyKey,
  cost: 'none',
}

export const CEREMONY_KEY: KindRules<'ceremonyKey'> = {
  ...takenInTurn({ by: 'member', step: 'keys', part: 'key', name: 'key share' }),
  proofs: createCeremonyProofVerifier('ceremony-invalid', findKeyShareError),
  apply: applyKey,
  cost: costByCeremony((size) => {
    const isFirstOrLast = size.keys === 0 || size.keys + 1 === size.members
    return estimateKeyCheckCost(size) + (isFirstOrLast ? computePolynomialCombiningCost(size) : 0)
  }),
}

export const CEREMONY_COMPLAINT: KindRules<'ceremonyComplaint'> = {
  since: 1,
  phases: ['draft'],
  check: checkComplaint,
  proofs: createCeremonyProofVerifier('ceremony-invalid', findComplaintError),
  apply: applyComplaint,
  cost: costByCeremony(estimateKeyCheckCost),
}

/** Returns the cost of checking a member's key or complaint against one polynomial. */
function estimateKeyCheckCost({ threshold }: CeremonySize): number {
  return 8 + Math.floor(threshold / 4)
}

type Parts = Omit<CeremonyMember, 'place'>

/** Says which trustees may send a kind of transaction, and in which step. */
interface Turn {
  readonly by: 'member' | 'mandatory' | 'both'
  readonly step: CeremonyStep
  /** The part that ends a trustee's turn, and its name in a refusal. */
  readonly part: keyof Parts
  readonly name: string
}

/** Checks author, attempt and step, and that the author has not published this part before. */
function checkCeremonyTurn(
  { record: { draft }, ceremony }: ElectionState,
  { trustee, attempt }: CeremonyAct,
  { by, step, part, name }: Turn,
): Checked {
  const place = trusteePlace(draft, trustee)
  const role = place !== undefined && place < draft.mandatoryTrustees.length ? 'mandatory' : 'member'
  if (place === undefined || (by !== 'both' && by !== role)) {
    const wanted = by === 'mandatory' ? 'mandatory trustee' : 'threshold trustee'
    return refuse('unknown-trustee', `the election has no ${wanted} with the key ${toHex(trustee)}`)
  }

  const parts: Parts | undefined =
    ceremony.mandatory[place] ?? ceremony.members.find((member) => member.place === place)
  if (parts === undefined)
    return refuse('trustee-excluded', `${describeTrustee(draft, place)} was left out of the ceremony`)

  if (attempt !== ceremony.attempt)
    return refuse('wrong-attempt', `the ceremony is in attempt ${ceremony.attempt}, not ${attempt}`)
  if (step !== ceremony.step)
    return refuse('wrong-step', `the ceremony is at its step "${ceremony.step}", this belongs to "${step}"`)
  return parts[part] === undefined
    ? PASSED
    : refuse('step-done', `${describeTrustee(draft, place)} has published its ${name} already`)
}

/** Checks the size of a dealing early, because verifying it costs a subgroup check for each point. */
function checkDealing(election: ElectionState, act: TransactionOf<'ceremonyDealing'>): Checked {
  const turn = checkCeremonyTurn(election, act, {
    by: 'member',
    step: 'dealings',
    part: 'dealing',
    name: 'dealing',
  })
  if (!turn.ok) return turn

  const { polynomial, shares } = act
  const size = election.ceremony.members.length
  if (shares.length !== size) return refuse('ceremony-invalid', `${shares.length} shares for ${size} members`)
  const expectedBytes = POLYNOMIAL_OVERHEAD_BYTES + POINT_BYTES * election.record.draft.trusteeThreshold
  return polynomial.length === expectedBytes
    ? PASSED
    : refuse('ceremony-invalid', `a polynomial of ${polynomial.length} bytes, not ${expectedBytes}`)
}

function checkComplaint(election: ElectionState, act: TransactionOf<'ceremonyComplaint'>): Checked {
  const name = 'key share, and with it accepted all shares,'
  const turn = checkCeremonyTurn(election, act, { by: 'member', step: 'keys', part: 'key', name })
  if (!turn.ok) return turn

  const { draft } = election.record
  const { dealer } = act
  if (memberNumber(election.ceremony, dealer) === undefined)
    return refuse('ceremony-invalid', `place ${dealer} is not that of a member; complained of can be members`)
  return dealer === trusteePlace(draft, act.trustee)
    ? refuse('ceremony-invalid', `${allTrustees(draft)[dealer]?.name ?? ''} complains of itself`)
    : PASSED
}

/**
 * Makes the proofs of a kind from a function that describes their fault. A refusal names the author (T19).
 */
function createCeremonyProofVerifier<T extends CeremonyAct>(
  code: RejectionCode,
  faultOf: (election: ElectionState, act: T, networkId: Uint8Array) => string | undefined,
): KindProofs<T> {
  const verify = withElectionFound<T>((entry, act, known) => {
    const election = requireElectionListsLoaded(entry)
    const error = faultOf(election, act, known.state.networkId)
    if (error === undefined) return PASSED
    return refuse(
      code,
      `of ${describeTrustee(election.record.draft, authorTrusteeIndexOf(election, act))}: ${error}`,
    )
  })
  return { verify, isLasting: true }
}

/** Adds a trustee's part to the ceremony. Freezes the election if nothing else is missing. */
function applyCeremonyContribution(
  election: ElectionState,
  act: CeremonyAct,
  part: Parts,
  { find, moment }: ApplyContext,
): ApplyResult {
  const place = authorTrusteeIndexOf(election, act)
  const ceremony = recordCeremonyContribution(election.record.draft, election.ceremony, place, part, moment)
  return ok(startDueGracePeriod(freezeIfReady({ ...election, ceremony }), find, moment))
}

function applyCeremonyCertificate(
  election: ElectionState,
  act: TransactionOf<'ceremonyCertificate'>,
  block: ApplyContext,
): ApplyResult {
  const { certificate } = act
  const twin = election.ceremony.members.find((other) =>
    haveSameVerificationKey(other.certificate, certificate),
  )
  return twin === undefined
    ? applyCeremonyContribution(election, act, { certificate }, block)
    : refuse(
        'ceremony-invalid',
        `the verification key of ${describeTrustee(election.record.draft, twin.place)}`,
      )
}

/**
 * Whether two trustees' certificates have the same verification key. If so, one party is acting as both
 * trustees, because each certificate's signature proves knowledge of the private key.
 *
 * Two certificates are allowed to have the same encryption key, because a certificate does not prove
 * knowledge of that key's private half. If duplicates were refused, a party could publish another trustee's
 * encryption key first and so lock that trustee out. A party gains nothing else by copying an encryption key
 * (core/election/dkg/certificate.ts).
 */
function haveSameVerificationKey(certificate: Uint8Array | undefined, other: Uint8Array): boolean {
  return (
    certificate !== undefined &&
    equalBytes(certificate.subarray(0, POINT_BYTES), other.subarray(0, POINT_BYTES))
  )
}

function applyDealing(
  election: ElectionState,
  act: TransactionOf<'ceremonyDealing'>,
  block: ApplyContext,
  { hash }: Decoded,
): ApplyResult {
  const { polynomial, shares } = act
  const dealing = { polynomial, sharesRoot: sharesRoot(shares), transaction: hash }
  return applyCeremonyContribution(election, act, { dealing }, block)
}

/** Ends the attempt, and leaves out the trustee that the complaint convicts. */
function applyComplaint(
  election: ElectionState,
  act: TransactionOf<'ceremonyComplaint'>,
  { moment, log }: ApplyContext,
): ApplyResult {
  const fault = deriveFaultFromComplaint(election, act)
  const outcome = restartCeremonyWithoutFaulty(election.record.draft, election.ceremony, [fault], moment)
  return ok(applyCeremonyOutcome(election, outcome, log))
}

/** Stores the changed ceremony, and ends the election if the ceremony has failed. */
export function applyCeremonyOutcome(
  election: ElectionState,
  { ceremony, failure }: CeremonyOutcome,
  log: ChangeLog,
): ElectionState {
  const next = { ...election, ceremony }
  return failure === undefined ? next : failOrAbandonElection(dropPendingRolls(next, log), failure)
}

function applyKey(
  election: ElectionState,
  act: TransactionOf<'trusteeKey' | 'ceremonyKey'>,
  block: ApplyContext,
): ApplyResult {
  return applyCeremonyContribution(election, act, { key: act.key }, block)
}

/** Returns the rules of a kind whose only check is that it is its author's turn. */
function takenInTurn(turn: Turn) {
  const check = (election: ElectionState, act: CeremonyAct): Checked => checkCeremonyTurn(election, act, turn)
  return { since: 1, phases: ['draft'], check } as const
}
