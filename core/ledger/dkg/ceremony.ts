/**
 * Implements the key ceremony, a distributed key generation (DKG), as a state machine (Belenios specification
 * 4.6, which calls it "Pedersen"). It adds commitments, and complaints that anyone can check. The trustees'
 * daemons run the ceremony by sending transactions. No person takes part, and no party ever has the whole
 * private key.
 *
 * The *members* are the trustees that share the threshold key. Each mandatory trustee has a key of its own
 * instead. Each member chooses a secret polynomial. Its *public coefficients* are the points g^a, one for
 * each secret coefficient a. The steps are:
 *
 *   certificates  Every member publishes its keys for this attempt. They are signed together with the
 *                 group, the number of members, the threshold and the member's own number.
 *   commitments   Every member publishes a hash of its public coefficients, and every mandatory trustee a
 *                 hash of its public key. So the last trustee to reveal its values cannot choose the
 *                 election key (T17), and no trustee can present another's key as its own.
 *   dealings      Every member reveals its public coefficients and publishes an encrypted share for each
 *                 member. Mandatory trustees reveal their public keys.
 *   keys          Every member checks the shares that it received. It then publishes its public key share
 *                 with a proof, or complains.
 *   done          The ledger computes the members' joint public key, which is the product of their constant
 *                 public coefficients (T16).
 *
 * The next step begins in the block that holds the last missing part of the current step. If members have not
 * published their part by the deadline (in block time), the ceremony records them as at fault and leaves them
 * out. The other members then begin a new attempt with new keys. Mandatory trustees cannot be left out, so
 * the ceremony waits for them. If all trustees are mandatory, the only steps are `commitments` and
 * `dealings`.
 *
 * A complaint ends the attempt at once. The complaint's proof shows whether the dealer or the accuser
 * cheated, and the cheater is left out (T18). If fewer members remain than the threshold, the election is
 * abandoned. The ceremony always ends, because each attempt has fewer members than the one before.
 *
 * deadlines.ts defines the deadlines, and when too little time is left for the remaining steps.
 * grace-period.ts shortens the steps in the ceremony of an exchange or a motion.
 *
 * Differences from the specification:
 * - The commitments are new. Without them, as in version 1 of Belenios, the last dealer can choose the key
 *   (4.0 fixes that).
 * - Complaints are new. In Belenios, the trustees must settle a dispute over a bad share outside the
 *   protocol.
 * - A member does not publish a copy of its polynomial encrypted to itself, because it does not need one
 *   here.
 *
 * Limit: a dealer that has seen the other members' coefficients can still fall silent, and so veto an
 * election key that it dislikes (test/claims.md, T17).
 */
import { assert } from '../../base/assert.ts'
import { concat, utf8 } from '../../base/bytes.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { CeremonyContext } from '../../election/dkg/types.ts'
import { TRUSTEES_DEPTH } from '../limits.ts'
import { abbreviateNames, type Cause, createFailureCause, formatCauseInEnglish } from '../reasons.ts'
import { STEPS } from '../record/ceremony-ssz.ts'
import { allTrustees, missingDecryptions, placeOfOwner } from '../record/trustees.ts'
import type { CeremonyAct } from '../transactions/transaction.ts'
import {
  buildListBranch,
  buildListFromValues,
  computeMerkleListRoot,
  type ListTree,
} from '../trees/list-tree.ts'
import type {
  BlockMoment,
  Ceremony,
  CeremonyFault,
  CeremonyFaultKind,
  CeremonyMember,
  CeremonyStep,
  ElectionDraft,
  ElectionRecord,
  MandatoryPart,
} from '../types.ts'
import { computeStepDeadline, countStepsAfter, hasTimeForSteps, LAST_STEP, leastStepMs } from './deadlines.ts'

/**
 * What each member must publish in a step (`part`), and which fault is recorded if the member stays silent
 * (`silence`).
 */
interface StepRules {
  readonly part: 'certificate' | 'commitment' | 'dealing' | 'key'
  readonly silence: CeremonyFaultKind
  /**
   * `mandatory` is what each mandatory trustee must publish in this step. `delay` is the fault that is
   * recorded if a mandatory trustee is too late.
   */
  readonly mandatory?: keyof MandatoryPart
  readonly delay?: CeremonyFaultKind
}
const STEP_RULES: Readonly<Record<Exclude<CeremonyStep, 'done'>, StepRules>> = {
  certificates: { part: 'certificate', silence: 'no-certificate' },
  commitments: {
    part: 'commitment',
    silence: 'no-commitment',
    mandatory: 'commitment',
    delay: 'late-commitment',
  },
  dealings: { part: 'dealing', silence: 'no-dealing', mandatory: 'key', delay: 'late-key' },
  keys: { part: 'key', silence: 'no-key' },
}

export interface CeremonyOutcome {
  readonly ceremony: Ceremony
  readonly failure?: Cause
}

export function newCeremony(draft: ElectionDraft, at: BlockMoment): Ceremony {
  const mandatory = draft.mandatoryTrustees.length
  const places = draft.trustees.map((_, i) => mandatory + i)
  return { ...beginCeremonyAttempt(draft, places, 1, at), faults: [] }
}

/**
 * Returns an attempt's first step. If all trustees are mandatory (`size` is 0), no certificates are needed.
 */
function firstStepFor(size: number): CeremonyStep {
  return size === 0 ? 'commitments' : 'certificates'
}

function beginCeremonyAttempt(
  draft: ElectionDraft,
  places: readonly number[],
  attempt: number,
  at: BlockMoment,
): Omit<Ceremony, 'faults'> {
  const step = firstStepFor(places.length)
  return {
    attempt,
    step,
    deadline: computeStepDeadline(draft, { attempt, step, size: places.length }, at),
    members: places.map((place) => ({ place })),
    mandatory: draft.mandatoryTrustees.map(() => ({})),
  }
}

/**
 * Returns a trustee's index among the ceremony's members; undefined if the trustee is mandatory or was left
 * out.
 */
export function memberNumber({ members }: Ceremony, place: number): number | undefined {
  const number = members.findIndex((member) => member.place === place)
  return number < 0 ? undefined : number
}

export function contextOf({ trusteeThreshold }: ElectionDraft, { members }: Ceremony): CeremonyContext {
  return { size: members.length, threshold: trusteeThreshold }
}

export function awaitedPlaces({ step, members, mandatory }: Ceremony): readonly number[] {
  if (step === 'done') return []

  const { part, mandatory: mandatoryPart } = STEP_RULES[step]
  return [
    ...mandatory.flatMap((trustee, place) =>
      mandatoryPart !== undefined && trustee[mandatoryPart] === undefined ? [place] : [],
    ),
    ...members.filter((member) => member[part] === undefined).map(({ place }) => place),
  ]
}

/**
 * Records the part that a trustee has published for the current step. Begins the next step if no other part
 * is missing.
 */
export function recordCeremonyContribution(
  draft: ElectionDraft,
  ceremony: Ceremony,
  place: number,
  part: Omit<CeremonyMember, 'place'>,
  moment: BlockMoment,
): Ceremony {
  const members = ceremony.members.map((member) => (member.place === place ? { ...member, ...part } : member))
  const mandatory = ceremony.mandatory.map((trustee, i) => (i === place ? { ...trustee, ...part } : trustee))
  const next: Ceremony = { ...ceremony, members, mandatory }
  if (awaitedPlaces(next).length > 0) return next

  const following = STEPS[STEPS.indexOf(ceremony.step) + 1]
  assert(following !== undefined, 'nothing is published after the last step')
  const step = following === 'keys' && members.length === 0 ? 'done' : following
  const begun = { attempt: ceremony.attempt, step, size: members.length }
  return { ...next, step, deadline: step === 'done' ? 0 : computeStepDeadline(draft, begun, moment) }
}

/**
 * Leaves out the trustees that have missed the step's deadline at this block time. `stalledMs` extends the
 * deadline by the time that the network was stalled. Returns the same ceremony object if nothing changes.
 */
export function enforceStepDeadline(
  draft: ElectionDraft,
  ceremony: Ceremony,
  at: BlockMoment & { readonly stalledMs: number },
): CeremonyOutcome {
  const { step, attempt, members, mandatory } = ceremony
  const { time, stalledMs } = at
  if (step === 'done') return { ceremony }

  const extended = stalledMs === 0 ? ceremony : { ...ceremony, deadline: ceremony.deadline + stalledMs }
  if (time < extended.deadline) return { ceremony: extended }

  const awaited = awaitedPlaces(ceremony)
  const silent = awaited.filter((place) => place >= mandatory.length)
  const size = members.length - silent.length
  const steps = silent.length > 0 ? LAST_STEP : countStepsAfter({ step, size })
  const late = hasTimeForSteps(draft, { steps, size }, at) ? silent : awaited

  const faults = late.map((place) => ({
    place,
    attempt,
    kind: (place < mandatory.length ? STEP_RULES[step].delay : undefined) ?? STEP_RULES[step].silence,
  }))
  return faults.length === 0
    ? { ceremony: extended }
    : restartCeremonyWithoutFaulty(draft, extended, faults, at)
}

/** Starts a new attempt without the trustees at fault, if enough members and enough time remain. */
export function restartCeremonyWithoutFaulty(
  draft: ElectionDraft,
  ceremony: Ceremony,
  faults: readonly CeremonyFault[],
  at: BlockMoment,
): CeremonyOutcome {
  assert(faults.length > 0, 'somebody is left out')
  const placesAtFault = new Set(faults.map(({ place }) => place))
  const remaining = ceremony.members.map(({ place }) => place).filter((place) => !placesAtFault.has(place))
  const allFaults = [...ceremony.faults, ...faults]
  const failWith = (failure: Cause): CeremonyOutcome => ({
    ceremony: { ...ceremony, faults: allFaults },
    failure,
  })
  const causes = allFaults.map((fault) => buildFaultCause(draft, fault))

  const size = remaining.length
  if (size < draft.trusteeThreshold) {
    const counts = { threshold: draft.trusteeThreshold, trustees: draft.trustees.length, members: size }
    return failWith(createFailureCause('tooFewTrustees', { ...counts, faults: causes }))
  }

  const steps = countStepsAfter({ step: firstStepFor(size), size }) + 1
  if (at.bounds !== undefined && !hasTimeForSteps(draft, { steps, size }, at)) {
    const left = Math.ceil((draft.opensAt - at.time) / 1000)
    const least = Math.ceil(leastStepMs(at.bounds, draft, size) / 1000)
    return failWith(createFailureCause('tooLittleTime', { left, least, faults: causes }))
  }

  const next = beginCeremonyAttempt(draft, remaining, ceremony.attempt + 1, at)
  return { ceremony: { ...ceremony, ...next, faults: allFaults } }
}

export function faultText(draft: ElectionDraft, fault: CeremonyFault): string {
  return formatCauseInEnglish(buildFaultCause(draft, fault))
}

export function buildFaultCause(draft: ElectionDraft, { place, kind, other }: CeremonyFault): Cause {
  const nameOf = (at: number | undefined): string => allTrustees(draft)[at ?? -1]?.name ?? 'somebody'
  return createFailureCause(kind, { trustee: nameOf(place), other: nameOf(other) })
}

/**
 * Returns the trustees that the election is waiting for, as indexes into `allTrustees`. The result is empty
 * if the election waits only for its opening time, for voters, for registrars or for validators.
 */
export function awaitedTrustees(record: ElectionRecord, ceremony: Ceremony): readonly number[] {
  if (record.phase === 'draft') return awaitedPlaces(ceremony)
  if (record.phase !== 'decrypting') return []

  const turn = record.mixing?.turn ?? 0
  const reviewed = record.review?.waiting ?? []
  if (turn !== 0) return reviewed.length > 0 ? [] : [placeOfOwner(record.draft, ceremony, turn)]

  const decryptions = [...record.decryptions, ...reviewed.filter(({ kind }) => kind === 'decryption')]
  const { mandatory, members } = missingDecryptions({ draft: record.draft, decryptions }, ceremony)
  return [...mandatory, ...members]
}

/**
 * Describes the current step, for example `step 2 of 4 (commitments)`. If all trustees are mandatory, the
 * only steps are commitments and dealings.
 */
export function stepText(ceremony: Ceremony): string {
  return formatCauseInEnglish(describeCurrentCeremonyStep(ceremony))
}

function describeCurrentCeremonyStep({ step, members }: Ceremony): Cause {
  const steps = members.length === 0 ? STEPS.slice(1, 3) : STEPS.slice(0, LAST_STEP)
  return createFailureCause('step', { number: steps.indexOf(step) + 1, steps: steps.length, name: step })
}

/** Returns the cause that names the trustees for which the ceremony waits; none if it is done. */
export function findCeremonyWaitCause(draft: ElectionDraft, ceremony: Ceremony): readonly Cause[] {
  if (ceremony.step === 'done') return []

  const trustees = allTrustees(draft)
  const names = abbreviateNames(awaitedPlaces(ceremony).map((place) => trustees[place]?.name ?? ''))
  const { attempt } = ceremony
  const bareStep = [describeCurrentCeremonyStep(ceremony)]
  const step = attempt > 1 ? [createFailureCause('laterAttempt', { step: bareStep, attempt })] : bareStep
  return [createFailureCause('ceremonyWaits', { step, names })]
}

const COMMITMENT_DOMAIN = utf8('psephos/ceremony-commitment/1')

/**
 * Computes the hash by which a trustee commits to points before it reveals them. The hash includes the
 * trustee's key, so that no other trustee can reuse the commitment.
 */
export function commitmentTo(
  {
    networkId,
    uuid,
    attempt,
    trustee,
  }: { readonly networkId: Uint8Array } & Pick<CeremonyAct, 'uuid' | 'attempt' | 'trustee'>,
  points: Uint8Array,
): Uint8Array {
  const uuidHash = sha256(uuid)
  const attemptBytes = Uint8Array.of(attempt & 0xff, (attempt >> 8) & 0xff)
  return sha256(concat(COMMITMENT_DOMAIN, networkId, uuidHash, attemptBytes, trustee, points))
}

function buildSharesTree(shares: readonly Uint8Array[]): ListTree {
  return buildListFromValues(
    TRUSTEES_DEPTH,
    shares.map((share) => sha256(share)),
  )
}

/**
 * Hashes each of a dealing's encrypted shares (at most 256) with SHA-256, and returns the SSZ root of those
 * hashes. The state stores this root instead of the shares.
 */
export function sharesRoot(shares: readonly Uint8Array[]): Uint8Array {
  return computeMerkleListRoot(buildSharesTree(shares))
}

/** Returns the Merkle branch from a member's share to {@link sharesRoot}. Members are numbered from 0. */
export function proveShare(shares: readonly Uint8Array[], number: number): readonly Uint8Array[] {
  return buildListBranch(buildSharesTree(shares), number)
}
