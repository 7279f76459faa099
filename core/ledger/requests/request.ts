/**
 * The one transaction by which several registrars act, from protocol version 5 on. A request names an act for
 * one election, or for several members of a poll or series. It expires, and a registrar can retract its
 * signature until the act is made.
 *
 *   R1  A signature counts in each named election in which the signer has a seat.
 *   R2  The act is made in all named elections in one step, once each of them has enough signatures. Every
 *       signature is refused unless the act is possible in all of them.
 *   R3  The signatures of a removed key do not count, however old they are.
 *   R4  No signature works twice. A record remembers signers and retractions while a request waits, and
 *       afterwards its id until it expires.
 *   R5  A registrar supports one set of paper totals at a time. Once a set is agreed, all others lose their
 *       signatures, so that no registrar can replace it alone by joining an old mistake.
 *   R6  From protocol version 7 on, a signature shows paper totals exactly if it makes the act. All others have
 *       only their salted hash, so no block has totals on which too few registrars agree.
 *
 * Strikes add up for each voter instead (strikes.ts). A roll is signed by `rollSignature`, which belongs to
 * the roll's steps and lapses at the opening; a request only retracts that signature.
 */
import { assert, unreachable } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { refuse } from '../../base/result.ts'
import { findActStatusError, isVoterChange } from '../changes/allowed.ts'
import { applyPlanChange } from '../changes/effects.ts'
import { findConcurrentRequestsError, maxRequestsPerRegistrar } from '../changes/requests.ts'
import { findChangedCredentialsError } from '../changes/spares.ts'
import { findReasonError, includesKey, PASSED } from '../checks.ts'
import { checkDisposalRequest, noteDisposalSignature, scheduleDisposal } from '../disposal/disposal.ts'
import { addSafeguardsIfMissing } from '../drafts/safeguards.ts'
import * as limits from '../limits.ts'
import { findBallotsToStrike, findWithdrawnBallotId } from '../paper/paper.ts'
import { withAgreedTotals } from '../paper/paper-totals.ts'
import { applies } from '../protocol-version.ts'
import { isPlanChange } from '../record/changes-ssz.ts'
import { supportersOf } from '../record/course.ts'
import { isInIncompletePoll } from '../record/electorate.ts'
import { INCOMPLETE_POLL, listElectionsCountedWith } from '../record/group.ts'
import { administratorOf, anyRegistrarSeatOf, registrarSeatOf, successionsOf } from '../record/registrars.ts'
import {
  isAgreedAsWhole,
  isStrikeOffAct,
  needsPublicReason,
  requestId,
  withoutEvidence,
} from '../record/requests-ssz.ts'
import { hasEnded, statusOf } from '../record/status.ts'
import { withoutRollSignature } from '../roll/roll-signature.ts'
import {
  createRecordFinder,
  type ElectionEntry,
  type FindElection,
  findCountingIds,
  requireLiveElection,
} from '../state/election-state.ts'
import { declareResultFinal } from '../state/lifecycle.ts'
import { findVacantRegistrarSeats } from '../state/offices.ts'
import type { State } from '../state/state.ts'
import {
  planChangesOrEmpty,
  registrarRequestsOrEmpty,
  withElectionEndingFields,
  withPlanChanges,
  withRegistrarRequests,
} from '../state/update.ts'
import type { Decoded } from '../transactions/decoded.ts'
import {
  type ApplyContext,
  type CheckContext,
  capCost,
  checkKeyNotRemoved,
  computeStrikeOffCost,
  type KindRules,
} from '../transactions/kind.ts'
import { checkTransactionStepNumber, incrementAt } from '../transactions/steps.ts'
import type { Checked, RejectionCode, TransactionOf } from '../transactions/transaction.ts'
import type { Act, ElectionRecord, Request, RequestPart, WaitingRequest, WholeAct } from '../types.ts'
import { applyAcceptance } from './acceptance.ts'
import { findRegistrarActError, findRequestScopeError } from './acts.ts'
import { applyStrikes, checkStrikes } from './strikes.ts'
import { applySeatSuccession, findSeatSuccessionError, standsInForRegistrars } from './succession.ts'
import { applyUnstrike, findIrreversibleStrikeError } from './unstrike.ts'
import {
  countMissingSignatures,
  dropExpiredRequests,
  editRequests,
  findWaitingRequest,
  isRequestSpent,
  retractSeatSignature,
  voidSignaturesOfSeats,
} from './waiting.ts'

type Signature = TransactionOf<'request'>

export const SIGNED_REQUEST: KindRules<'request'> = {
  since: 5,
  phases: 'none',
  check: checkRegistrarRequest,
  hasSlowCheck: true,
  proofs: 'none',
  apply: applyRegistrarRequest,
  withdraws: findAffectedBallots,
  cost: ({ request }) => capCost(sumOf(request.parts, ({ act }) => estimateActCost(act))),
}

/** The work of storing one more election's record, in the unit of `MAX_BLOCK_POINTS`. */
const PART_POINTS = 4

function estimateActCost(act: Act): number {
  if (act.kind === 'strike') return computeStrikeOffCost(act.voters)
  if (act.kind === 'ticketStrike') return act.voters.length
  if (act.kind === 'unstrike') return computeStrikeOffCost([...act.voters, ...act.tickets])
  return 'credential' in act ? computeStrikeOffCost([act.credential]) : PART_POINTS
}

function findAffectedBallots(find: FindElection, { request }: Signature): readonly Uint8Array[] {
  return request.parts.flatMap(({ uuid, act }) => {
    const entry = find(uuid)
    if (entry === undefined || hasEnded(entry.record)) return []

    const election = requireLiveElection(entry)
    if (act.kind === 'strike') return findBallotsToStrike(election, { credentials: act.voters })
    if (act.kind === 'unstrike')
      return act.voters.flatMap((voter) => findWithdrawnBallotId(election, voter) ?? [])
    return 'credential' in act ? findCountingIds(election, [act.credential]) : []
  })
}

/** One named election, with its act and the signer's seat in it, which is -1 if the signer has none. */
interface Part<A extends Act = Act> {
  readonly election: ElectionEntry
  readonly act: A
  readonly seat: number
  /** The seats without which a registrar's succession is made. */
  readonly vacant: readonly number[]
}

function requireRequestElection({ find }: CheckContext, uuid: string): ElectionEntry {
  const election = find(uuid)
  assert(election !== undefined, 'the elections of a checked request exist')
  return election
}

/** Returns the named elections without expired requests and without the signatures of removed keys [R3]. */
function resolveRequestElections({ request, registrar }: Signature, at: CheckContext): readonly Part[] {
  return request.parts.map(({ uuid, act }) => {
    const found = dropExpiredRequests(addSafeguardsIfMissing(requireRequestElection(at, uuid), at), at.time)
    const removed = findVacantRegistrarSeats(at.state, found.record)
    const election = voidSignaturesOfSeats(found, removed)

    const vacant = applies('vacantSeats', at) ? removed : []
    const seat = registrarSeatOf(election.record, registrar)
    return { election, act, seat: vacant.includes(seat) ? -1 : seat, vacant }
  })
}

function standsInForAll(parts: readonly Part[], { registrar }: Signature): boolean {
  return (
    parts.length > 0 &&
    parts.every(({ election, act, vacant }) => standsInForRegistrars(election.record, act, vacant, registrar))
  )
}

// ---- checks -----------------------------------------------------------------------------------------------

function checkRegistrarRequest(state: State, signature: Signature, at: CheckContext): Checked {
  const { registrar, request } = signature
  if (!applies('disposals', at) && request.parts.some(({ act }) => act.kind === 'dispose'))
    return refuse('wrong-version', 'a disposal needs protocol version 7')

  const unknown = request.parts.find(({ uuid }) => at.find(uuid) === undefined)
  if (unknown !== undefined) return refuse('unknown-election', `no election ${unknown.uuid}`)

  const office = hasStandInSigned(signature, at) ? 'administrator' : 'registrar'
  const hasSeat = ({ uuid }: RequestPart): boolean =>
    registrarSeatOf(requireRequestElection(at, uuid).record, registrar) >= 0
  if (office === 'registrar' && !request.parts.some(hasSeat))
    return refuse('unknown-registrar', `the election has no registrar with the key ${toHex(registrar)}`)
  const inOffice = checkKeyNotRemoved(state, office, registrar)
  if (!inOffice.ok) return inOffice

  const error = findRequestTermsError(request, at.time)
  if (error !== undefined) return refuse('change-invalid', error)

  const parts = resolveRequestElections(signature, at)
  const { election, act } = parts[0]!
  // A signature can be retracted even if its act has become impossible.
  if (signature.isRetraction && isAgreedAsWhole(act))
    return thenCheckTotalsForm(
      checkRequestSignatureRetraction(parts, requestId(request), at),
      parts[0]!,
      signature,
    )

  const possible = checkActIsPossible(parts, request, at)
  if (!possible.ok) return possible
  const disposable = act.kind === 'dispose' ? checkDisposalRequest(signature, at) : PASSED
  if (!disposable.ok) return disposable
  if (isStrikeOffAct(act)) return checkStrikes(requireLiveElection(election), act, signature, at)
  return act.kind === 'roll'
    ? checkRollSignatureRetraction(parts[0]!, act, signature)
    : thenCheckTotalsForm(checkRequestSigner(parts, signature), parts[0]!, signature)
}

/** Checks that a signature which has passed the other checks shows paper totals exactly if it must [R6]. */
function thenCheckTotalsForm(checked: Checked, { act, ...part }: Part, signature: Signature): Checked {
  if (!checked.ok || act.kind !== 'totals') return checked
  const { record } = part.election
  const isPlain = act.totals !== undefined && act.opening === undefined
  if (!applies('secrecy', record))
    return isPlain
      ? PASSED
      : refuse(
          'totals-invalid',
          'the election was drafted before protocol version 7, so its totals have no hash',
        )

  const signed = applyRequestSignature({ ...part, act }, signature)
  if (!signature.isRetraction && countMissingSignatures(record, signed) === 0)
    return act.totals !== undefined && !isPlain
      ? PASSED
      : refuse('totals-invalid', 'this signature makes the act, so it must show the totals and their salt')
  return act.totals === undefined
    ? PASSED
    : refuse('totals-invalid', 'too few registrars have signed these totals, so they must stay hidden')
}

function hasStandInSigned(signature: Signature, at: CheckContext): boolean {
  // The comparison of keys comes first, so that a stranger's request costs little.
  const isNamed = signature.request.parts.every(({ uuid }) =>
    equalBytes(administratorOf(requireRequestElection(at, uuid).record), signature.registrar),
  )
  return isNamed && standsInForAll(resolveRequestElections(signature, at), signature)
}

function findRequestTermsError({ parts, reason, expiresAt }: Request, time: number): string | undefined {
  if (time >= expiresAt) return 'the request has expired; make a new one'
  if (expiresAt > time + limits.MAX_REQUEST_MS) return 'the request must expire within four days'
  return reason === '' && !parts.some(({ act }) => needsPublicReason(act))
    ? undefined
    : findReasonError(reason)
}

/** The code with which each act is refused, if it is not `change-invalid`. */
const REJECTION_CODES: Partial<Record<Act['kind'], RejectionCode>> = {
  roll: 'roll-invalid',
  strike: 'wrong-phase',
  ticketStrike: 'wrong-phase',
  totals: 'totals-invalid',
}

/** Checks that the act can be made in every named election [R2]. */
function checkActIsPossible(parts: readonly Part[], request: Request, at: CheckContext): Checked {
  const scopeFault = findRequestScopeError(request.parts, createRecordFinder(at.find))
  if (scopeFault !== undefined) return refuse('change-invalid', scopeFault)

  for (const { election, act } of parts) {
    const { record } = election
    const isIncomplete = applies('completePolls', record) && isInIncompletePoll(record)
    const error =
      (isIncomplete && !servesDisposal(record, act, at) ? INCOMPLETE_POLL : undefined) ??
      (act.kind === 'succeed' && !applies('disposals', at)
        ? findActStatusError(record, act.kind, at.time)?.detail
        : undefined) ??
      findRegistrarActError(record, act, at.time, request.reason) ??
      (isVoterChange(act) ? findChangedCredentialsError(requireLiveElection(election), act) : undefined) ??
      (act.kind === 'unstrike'
        ? findIrreversibleStrikeError(requireLiveElection(election), act)
        : undefined) ??
      (act.kind === 'succeed' ? findSeatSuccessionError(at.state, record, act)?.detail : undefined)
    if (error !== undefined)
      return refuse(
        REJECTION_CODES[act.kind] ?? 'change-invalid',
        parts.length > 1 ? `election ${record.draft.uuid}: ${error}` : error,
      )
  }
  return PASSED
}

/** Whether an act is one that every ended election takes, so that it can be disposed of. */
function servesDisposal(record: ElectionRecord, { kind }: Act, at: CheckContext): boolean {
  return applies('disposals', at) && hasEnded(record) && (kind === 'dispose' || kind === 'succeed')
}

function checkRollSignatureRetraction(
  { election, seat }: Part,
  act: { readonly step: number },
  signature: Signature,
): Checked {
  if (!signature.isRetraction)
    return refuse('roll-invalid', 'a roll is signed by the transaction rollSignature')

  const hasSigned = election.rolls.some(({ signers }) => includesKey(signers, signature.registrar))
  if (!hasSigned) return refuse('roll-invalid', 'this registrar has no signature to retract')

  const error = findSignatureLimitError(election.record, seat, 'roll')
  if (error !== undefined) return refuse('roll-invalid', error)
  return checkTransactionStepNumber(act, election.record.safeguards!.signatureSteps[seat]!)
}

/** Accepts a retraction only for the whole request, because its id covers all parts. */
function checkRequestSignatureRetraction(parts: readonly Part[], id: Uint8Array, at: CheckContext): Checked {
  if (
    parts.some(
      ({ election: { record }, act }) => statusOf(record) === 'declared' && !servesDisposal(record, act, at),
    )
  )
    return refuse('change-invalid', 'the result is declared, and can never change')

  const isSupporter = parts.some(({ election, seat }) => {
    const waiting = findWaitingRequest(election.record, id)
    return waiting !== undefined && supportersOf(waiting).includes(seat)
  })
  return isSupporter ? PASSED : refuse('change-invalid', 'this registrar has no signature to retract')
}

function checkRequestSigner(parts: readonly Part[], { request, registrar }: Signature): Checked {
  const id = requestId(request)
  if (parts.some(({ election }) => isRequestSpent(election.record, id)))
    return refuse('change-invalid', 'this request has been made or retracted')

  for (const { election, act, seat } of parts) {
    const { record } = election
    const waiting = findWaitingRequest(record, id)
    if (waiting?.signers.includes(seat))
      return refuse('already-signed', 'this registrar has signed this request before')
    const error =
      (seat < 0 ? undefined : findSignatureLimitError(record, seat, act.kind)) ??
      (waiting === undefined ? findRequestLimitError(record, act, registrar) : undefined)
    if (error !== undefined) return refuse('change-invalid', error)
  }
  return PASSED
}

const ENDING_ACTS: readonly Act['kind'][] = [
  'cancel',
  'unstrike',
  'totals',
  'release',
  'declare',
  'succeed',
  'dispose',
]

/** Limits the signatures of each seat's holder. Room is kept for the acts that end an election. */
function findSignatureLimitError(
  record: ElectionRecord,
  seat: number,
  kind: Act['kind'],
): string | undefined {
  const formerHolders = successionsOf(record).filter(
    (succession) =>
      succession.office === 'registrar' && anyRegistrarSeatOf(record, succession.leaving) === seat,
  )
  const maxPerHolder =
    maxRequestsPerRegistrar(record) + (ENDING_ACTS.includes(kind) ? limits.MAX_ENDING_ACTS : 0)
  const max =
    maxPerHolder + formerHolders.length * (maxRequestsPerRegistrar(record) + 2 * limits.MAX_ENDING_ACTS)
  return planChangesOrEmpty(record).acts[seat]! < max
    ? undefined
    : `this registrar has signed or retracted ${maxPerHolder} requests`
}

/** Applies the limit on open requests to the registrar that asks first. */
function findRequestLimitError(record: ElectionRecord, act: Act, asker: Uint8Array): string | undefined {
  const asked = registrarRequestsOrEmpty(record).waiting.filter((waiting) => equalBytes(waiting.asker, asker))
  const openActs = asked.map((waiting) => waiting.act)
  return findConcurrentRequestsError(act, openActs)
}

// ---- effects ----------------------------------------------------------------------------------------------

function applyRegistrarRequest(
  state: State,
  signature: Signature,
  block: ApplyContext,
  { hash }: Decoded,
): State {
  const parts = resolveRequestElections(signature, block)
  const { election, act, seat } = parts[0]!

  if (isStrikeOffAct(act))
    block.touch(applyStrikes(requireLiveElection(election), act, signature, hash, block))
  else if (act.kind === 'roll')
    block.touch(incrementSeatSignatureCount(withoutRollSignature(election, signature.registrar), seat))
  else
    for (const signed of applySignatureOrRetraction(parts as readonly Part<WholeAct>[], signature, block))
      block.touch(signed)

  if (act.kind === 'cancel' && !signature.isRetraction) revokeSiblingCountReleases(election.record, block)
  return state
}

/**
 * Once a member is cancelled, the others must be released anew, because it may get a copy that votes later.
 */
function revokeSiblingCountReleases({ draft }: ElectionRecord, block: ApplyContext): void {
  const { record } = requireRequestElection(block, draft.uuid)
  if (statusOf(record) !== 'cancelled') return

  for (const member of listElectionsCountedWith(record, createRecordFinder(block.find)))
    if (statusOf(member) === 'closed')
      block.touch(
        withElectionEndingFields(requireRequestElection(block, member.draft.uuid), { release: undefined }),
      )
}

/** Counts a signature or retraction of this seat, so that a list of an election's acts can be checked. */
function incrementSeatSignatureCount(election: ElectionEntry, seat: number): ElectionEntry {
  return seat < 0 ? election : withPlanChanges(election, ({ acts }) => ({ acts: incrementAt(acts, seat) }))
}

/** Notes a signature or retraction in all named elections [R1], and makes the act if it is agreed [R2]. */
function applySignatureOrRetraction(
  parts: readonly Part<WholeAct>[],
  signature: Signature,
  block: ApplyContext,
): readonly ElectionEntry[] {
  const noted = parts.map((part) => ({
    ...part,
    election: incrementSeatSignatureCount(noteEvidence(part, signature, block.time), part.seat),
    entry: applyRequestSignature(part, signature),
  }))
  const isMade =
    !signature.isRetraction &&
    (standsInForAll(parts, signature) ||
      noted.every(
        ({ election, entry, vacant }) => countMissingSignatures(election.record, entry, vacant) === 0,
      ))

  return noted.map(({ election, entry, seat }) => {
    const displacesTotals = entry.act.kind === 'totals' && !signature.isRetraction
    const displace = (totals: WaitingRequest): WaitingRequest =>
      (isMade ? totals.signers : [seat]).reduce(retractSeatSignature, totals) // [R5]
    const keepOthers = (waiting: readonly WaitingRequest[]): readonly WaitingRequest[] =>
      waiting
        .filter((other) => !equalBytes(other.id, entry.id))
        .map((other) => (displacesTotals && other.act.kind === 'totals' ? displace(other) : other))
    if (!isMade) return editRequests(election, (waiting) => [...keepOthers(waiting), entry])

    const { id, expiresAt } = entry
    const done = withRegistrarRequests(editRequests(election, keepOthers), ({ spent }) => ({
      spent: [...spent, { id, expiresAt }],
    }))
    return applyAcceptance(executeAgreedAct(done, entry, block), entry, block)
  })
}

function noteEvidence({ election, act, seat }: Part, signature: Signature, time: number): ElectionEntry {
  const { request, registrar, isRetraction } = signature
  if (act.kind !== 'dispose' || act.evidence === undefined || isRetraction || seat < 0) return election
  return noteDisposalSignature(election, {
    request: requestId(request),
    registrar,
    time,
    evidence: act.evidence,
  })
}

function applyRequestSignature(
  { election, act: signed, seat }: Part<WholeAct>,
  { request, registrar, isRetraction }: Signature,
): WaitingRequest {
  const { parts, reason, expiresAt } = request
  const id = requestId(request)
  const act = withoutEvidence(signed)
  const unsigned = {
    id,
    act,
    reason,
    expiresAt,
    elections: parts.length,
    asker: registrar,
    signers: [],
    retracted: [],
  }

  const before = findWaitingRequest(election.record, id) ?? unsigned
  if (isRetraction) return retractSeatSignature(before, seat)
  return seat < 0 ? before : { ...before, act, signers: [...before.signers, seat] }
}

function executeAgreedAct(election: ElectionEntry, made: WaitingRequest, block: ApplyContext): ElectionEntry {
  const { act, reason, expiresAt } = made
  const agreed = { time: block.time, signers: supportersOf(made) }
  if (isPlanChange(act))
    return applyPlanChange(election, { change: act, reason, expiresAt }, agreed.signers, block)

  switch (act.kind) {
    case 'unstrike':
      return applyUnstrike(requireLiveElection(election), act, { id: made.id, ...agreed }, block)
    case 'totals':
      assert(act.totals !== undefined, 'the signature that makes the act shows the totals')
      return withAgreedTotals(election, act.totals, agreed)
    case 'release':
      // The next block begins the count, if the other members of a poll or series are ready, too. A release after
      // the count only opens sealed ballots (acceptance.ts).
      return hasEnded(election.record) ? election : withElectionEndingFields(election, { release: agreed })
    case 'declare':
      return declareResultFinal(election, { ...agreed, lots: act.lots, reason }, act.acceptsDifference)
    case 'succeed':
      return applySeatSuccession(election, act, agreed, block)
    case 'dispose':
      return scheduleDisposal(election, made, block)
    default:
      return unreachable(act)
  }
}
