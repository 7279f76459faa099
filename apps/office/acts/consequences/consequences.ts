/**
 * Says what a registrar's signature will do. It compares each election before and after the planned act, and lists
 * the cast ballots that stop counting, the revoked codes that still count, and the votes that anybody could work
 * out. An ordinary vote has none of these. Desk, terminal and library show each plan through this function.
 *
 * An act that publishes or releases such figures is a disclosure, which `approve` refuses. Other acts publish
 * nothing. The ledger's minimum of ballots and the trustees guard a count that begins without a signature.
 */

import { type Client, currentRecords, haveSameQuestions, revealsVotes } from '../../../../client/index.ts'
import { collect, groupBy, maxOf, sumOf, unique } from '../../../../core/base/index.ts'
import { weightsEndangerVotes } from '../../../../core/election/index.ts'
import {
  agreedTotals,
  areSameTotals,
  awaitsCount,
  countsEveryBallot,
  countUnmatchedAndSealedBallots,
  type ElectionRecord,
  findBallotShortage,
  isBeforeCount,
  isDisclosureReason,
  isMeetingMotion,
  isSameRegistrarAct,
  leastToDecrypt,
  membershipOf,
  memberUuid,
  openingOf,
  type PaperTotals,
  provisionsOf,
  statusOf,
  votersOnPaper,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/office.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { oneLine } from '../../base/format/text.ts'
import { draftNames, recordsIn } from '../../network/queries/records.ts'
import { waitingActs } from '../../network/queries/request-status.ts'
import { revocationsSince } from '../../register/codes/changes/later-changes.ts'
import { type LookUpReporter, lookUpVoters } from '../../register/turnout/double-votes.ts'
import type { ActPlan, Disclosure, PlannedAct } from '../plan.ts'
import { MAX_FEW_BALLOTS } from './limits.ts'
import { fetchOnlineWeights, fetchPaperHistory } from './public-figures.ts'
import { differenceRevealsVotes, totalsRevealVotes } from './secrecy.ts'

/** One harm in one election. */
interface Consequence {
  readonly code: keyof Texts['consequences']
  readonly record: ElectionRecord
  /** The number of ballots that it concerns. */
  readonly ballots?: number
  readonly voters?: readonly string[]
  readonly isByWeight?: boolean
  /** Whether a box has ballots without a strike. No figure would show that they are left out of the count. */
  readonly hasSurplus?: boolean
  /** Whether the verdict is withheld, and the agreed totals lack ballots of struck-off voters. */
  readonly isDecisive?: boolean
}

/**
 * Returns the plan as its registrar must see it: its first problems say what the signature will do, each with the
 * safer choice. Programs get them as warnings, apart from a disclosure. The plan's hash covers their codes and voters, but no figures,
 * because those move with the turnout.
 */
export async function withConsequences<P extends ActPlan>(
  client: Client,
  plan: P,
  reporter?: LookUpReporter,
): Promise<P> {
  const consequences: Consequence[] = []
  let { disclosure } = plan
  for (const planned of plan.acts ?? []) {
    const discarded = await fetchDiscardedBallots(client, planned, reporter)
    const readable = await fetchReadableVotes(client, planned, reporter)
    disclosure = addDisclosure(disclosure, planned, readable)
    consequences.push(
      ...listLostBallots(planned, discarded),
      ...(await fetchValidRevokedCodes(client, planned)),
      ...listNeededPermission(planned, discarded),
      ...readable,
    )
  }

  const problems = [...groupBy(consequences, ({ code }) => code)].map(([code, alike]) =>
    toProblem(code, alike),
  )
  return { ...plan, acts: undefined, disclosure, problems: [...problems, ...plan.problems] }
}

/** Adds an act to a plan's disclosure, if it makes votes readable that its election must keep secret. */
function addDisclosure(
  known: Disclosure | undefined,
  planned: PlannedAct,
  readable: readonly Consequence[],
): Disclosure | undefined {
  const { record, act } = planned
  if (readable.length === 0 || act.kind === 'strike' || countsEveryBallot(record)) return known
  return {
    act: act.kind,
    elections: [...(known?.elections ?? []), record.draft.uuid],
    codes: [...(known?.codes ?? []), ...readable.map(({ code }) => code)],
    asked: known?.asked ?? findAcceptingReason(planned),
  }
}

/** Finds the reason with which the planned request, or a waiting one for the same act, accepts a disclosure. */
function findAcceptingReason({ record, act, reason }: PlannedAct): string | undefined {
  const waiting = waitingActs([record])
    .filter(({ request }) => act.kind !== 'strike' && isSameRegistrarAct(request.change, act))
    .map(({ request }) => request.reason)
  return [reason, ...waiting].find(isDisclosureReason)
}

/** Words one kind of harm for all the elections that have it. */
function toProblem(code: Consequence['code'], consequences: readonly Consequence[]): Problem {
  const records = recordsIn(consequences)
  const names = unique(draftNames(records))
  const voters = unique(collect(consequences, (consequence) => consequence.voters).map(oneLine))

  const message = say.consequences[code]({
    names,
    voters,
    count: sumOf(consequences, ({ ballots = 0 }) => ballots),
    least: maxOf(records, leastToDecrypt),
    isByWeight: consequences.some(({ isByWeight }) => isByWeight),
    hasSurplus: consequences.some(({ hasSurplus }) => hasSurplus),
    isDecisive: consequences.some(({ isDecisive }) => isDecisive),
    isMovable: records.every(canMoveClosing),
  })
  // The safer choice is a later closing or a cancellation.
  const canChange = ['ballots-cancelled', 'ballots-too-few', 'count-revealing'].includes(code)
  return {
    code,
    message,
    isAdvisory: true,
    ...(canChange && { remedy: 'change-plans' }),
    ...(voters.length > 0 && { field: voters }),
  }
}

function canMoveClosing(record: ElectionRecord): boolean {
  const hasRange = provisionsOf(record).closing !== undefined && !isMeetingMotion(record)
  return hasRange && isBeforeCount(record) && record.ending?.totals === undefined
}

/** Whether an act ends the voting or the wait for the count, so that the present ballots are the counted ones. */
function leadsToCount({ act }: PlannedAct): boolean {
  return act.kind === 'release' || act.kind === 'close' || (act.kind === 'move' && act.to < act.from)
}

/** Fetches a name for each online ballot that a strike or a revocation takes out of the count. */
async function fetchDiscardedBallots(
  client: Client,
  { record, act }: PlannedAct,
  reporter?: LookUpReporter,
): Promise<readonly string[]> {
  const revoked = 'credential' in act ? [{ name: '', key: act.credential }] : []
  const voters = act.kind === 'strike' ? act.voters : revoked
  if (record.voted === 0) return []

  const keys = voters.map(({ key }) => key)
  const standings = await lookUpVoters(client, record, keys, reporter)

  // A list can name a voter twice, so the ballots are collected by their trackers.
  const ballots = new Map<string, string>()
  for (const [i, standing] of standings.entries())
    if (standing.isOnRoll && standing.tracker !== undefined) ballots.set(standing.tracker, voters[i]!.name)
  return [...ballots.values()]
}

/** Lists the cast ballots that stop counting. */
function listLostBallots(planned: PlannedAct, discarded: readonly string[]): readonly Consequence[] {
  const { record, act } = planned
  if (act.kind === 'cancel') {
    const online = record.reconciliation?.sealed?.ballots ?? record.voted
    const ballots = online + (agreedTotals(record)?.ballots ?? votersOnPaper(record))
    return ballots > 0 ? [{ code: 'ballots-cancelled', record, ballots }] : []
  }

  const lost: Consequence[] = []
  if (discarded.length > 0 && !planned.isBallotNamed)
    lost.push(
      act.kind === 'strike'
        ? { code: 'ballots-struck', record, voters: discarded }
        : { code: 'has-ballot', record },
    )

  const voted = record.voted - discarded.length
  if (causesFault(planned, discarded, (ballots) => isShort(record, ballots)))
    lost.push({ code: 'ballots-too-few', record, ballots: voted })
  return lost
}

function isShort(record: ElectionRecord, voted: number): boolean {
  return findBallotShortage({ ...record, voted }) !== undefined
}

/** Whether the number of ballots after the act has a fault, and this act causes it or makes it final. */
function causesFault(
  planned: PlannedAct,
  discarded: readonly string[],
  hasFault: (ballots: number) => boolean,
): boolean {
  const { record, act } = planned
  if (!hasFault(record.voted - discarded.length)) return false
  // While the voting runs, strikes and new codes are routine, and more ballots will come.
  const isLasting = awaitsCount(record) || act.kind === 'remove'
  return (leadsToCount(planned) && act.kind !== 'move') || (isLasting && !hasFault(record.voted))
}

/** Fetches the running votes in which a revoked code stays valid. */
async function fetchValidRevokedCodes(client: Client, planned: PlannedAct): Promise<readonly Consequence[]> {
  const { record, missedPapers = [] } = planned
  const meeting = isMeetingMotion(record) && leadsToCount(planned) && membershipOf(record)
  if (meeting) {
    // A revocation misses a motion that opens between its signatures, or if an earlier release has signed it.
    const roster = await client.election(memberUuid(meeting.id, 0))
    const countRevocations = (election: ElectionRecord): number =>
      revocationsSince(election, openingOf(record)).length
    const isRevoked = countRevocations(roster.record) > countRevocations(record)
    return isRevoked ? [{ code: 'code-stays-valid', record }] : []
  }

  return missedPapers.map((paper) => ({ code: 'held-paper', record: paper }))
}

/** Says if the act makes the count wait for the trustees' operators, because it has too few ballots. */
function listNeededPermission(planned: PlannedAct, discarded: readonly string[]): readonly Consequence[] {
  const { record } = planned
  // The ledger seals or refuses too few ballots, so the trustees never see them.
  const needsPermission = (ballots: number): boolean =>
    revealsVotes(ballots, leastToDecrypt(record)) && !isShort(record, ballots)
  return causesFault(planned, discarded, needsPermission) ? [{ code: 'count-needs-permission', record }] : []
}

/** Fetches the figures from which anybody could work out a vote after the act. */
async function fetchReadableVotes(
  client: Client,
  planned: PlannedAct,
  reporter?: LookUpReporter,
): Promise<readonly Consequence[]> {
  const { record, act } = planned
  if (act.kind !== 'totals' && !isLastBeforeCount(planned)) return []

  const found =
    act.kind === 'totals'
      ? await fetchReadablePaperVotes(client, record, act.totals)
      : await fetchReadableCount(client, record, reporter)
  if (found.length > 0 || !isDisclosureReason(planned.reason)) return found
  // Trustees and observers take each signature under such a reason for an acceptance.
  return [{ code: act.kind === 'totals' ? 'totals-revealing' : 'count-revealing', record, isByWeight: true }]
}

/** Whether the count of the present ballots needs no further signature after the act. */
function isLastBeforeCount({ record, act }: PlannedAct): boolean {
  const { release, reconcile } = provisionsOf(record)
  return act.kind === 'release' || (act.kind === 'close' && !(isMeetingMotion(record) ? reconcile : release))
}

async function fetchReadableCount(
  client: Client,
  record: ElectionRecord,
  reporter?: LookUpReporter,
): Promise<readonly Consequence[]> {
  if (record.voted === 0 || isShort(record, record.voted)) return []

  // Tickets that are opened after the release can take further ballots out.
  const isFew = record.voted - (record.tickets?.waiting ?? 0) <= MAX_FEW_BALLOTS
  if (isFew && countsEveryBallot(record)) return [{ code: 'count-revealing', record }]

  const weights = await fetchOnlineWeights(client, record, reporter)
  return weightsEndangerVotes(weights) ? [{ code: 'count-revealing', record, isByWeight: true }] : []
}

async function fetchReadablePaperVotes(
  client: Client,
  record: ElectionRecord,
  totals: PaperTotals,
): Promise<readonly Consequence[]> {
  if (totals.ballots === 0) return []
  const { earlier, agreed, struck } = await fetchPaperHistory(client, record)
  const statement = { totals, struck }
  const refusal = async (code: Consequence['code']): Promise<Consequence> => ({
    code,
    record,
    hasSurplus: totals.ballots > votersOnPaper(record),
    isDecisive: await couldMissingBallotsDecide(client, record),
  })
  // Equal totals may be those of other ballots, or another registrar's guess.
  if (totalsRevealVotes(statement)) return [await refusal('totals-revealing')]

  // A copy may repeat the totals of its original, whose differences are public.
  if (agreed.some((other) => areSameTotals(other, totals))) return []
  const isReadable = earlier.some((other) => differenceRevealsVotes(other, statement, other.isRearranged))
  return isReadable ? [await refusal('difference-revealing')] : []
}

async function couldMissingBallotsDecide(client: Client, record: ElectionRecord): Promise<boolean> {
  if (statusOf(record) !== 'tallied' || countUnmatchedAndSealedBallots(record).missing === 0) return false
  const group = await client.wholeGroup(record.draft.uuid)
  // Most plans need no verdict, so its code loads only here.
  const { isVerdictUncertain } = await import('../../network/queries/uncertain-verdict.ts')
  const contest = group.kind === 'poll' ? currentRecords(group) : [record]
  return haveSameQuestions(contest) && isVerdictUncertain(contest)
}
