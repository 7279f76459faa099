/**
 * Says what a registrar's signature will do. It compares each election before and after the planned act, and lists
 * the cast ballots that stop counting, the revoked codes that still count, and the votes that anybody could work
 * out. An ordinary vote has none of these. Desk, terminal and library show each plan through this function.
 *
 * A count that begins at its planned time has no signature, so only the draft's minimum of ballots guards it.
 */
import { type Client, currentRecords, leastToDecrypt, revealsVotes } from '../../../../client/index.ts'
import { groupBy } from '../../../../core/base/index.ts'
import {
  agreedTotals,
  areSameTotals,
  awaitsCount,
  type ElectionRecord,
  findBallotShortage,
  isBeforeCount,
  isMeetingMotion,
  isOpenOrAwaitingCount,
  isRoster,
  madeChanges,
  membershipOf,
  memberUuid,
  openingOf,
  type PaperTotals,
  provisionsOf,
  votersOnPaper,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/warnings.ts'
import { someOf } from '../../diagnostics/message.ts'
import type { Problem } from '../../diagnostics/problem.ts'
import { oneLine } from '../../format/text.ts'
import { type LookUpReporter, lookUpVoters } from '../../register/turnout/double-votes.ts'
import type { ActPlan, PlannedAct } from '../../signing/plan.ts'
import { MAX_FEW_BALLOTS } from './limits.ts'
import { fetchOnlineWeights, fetchPaperHistory } from './public-figures.ts'
import { differenceRevealsVotes, totalsRevealVotes, weightsEndangerVotes, withoutWeights } from './secrecy.ts'

/** One harm in one election. */
interface Consequence {
  readonly code: keyof Texts['consequences']
  readonly record: ElectionRecord
  /** The number of ballots that it concerns. */
  readonly ballots?: number
  readonly voters?: readonly string[]
  readonly isByWeight?: boolean
}

interface DiscardedBallot {
  readonly name: string
  readonly weight: number
}

/**
 * Returns the plan as its registrar must see it: its first problems say what the signature will do, each with the
 * safer choice. Programs get them as warnings. The plan's hash covers their codes and voters, but no figures,
 * because those move with the turnout.
 */
export async function withConsequences<P extends ActPlan>(
  client: Client,
  plan: P,
  reporter?: LookUpReporter,
): Promise<P> {
  const consequences: Consequence[] = []
  for (const planned of plan.acts ?? []) {
    const discarded = await fetchDiscardedBallots(client, planned, reporter)
    consequences.push(
      ...listLostBallots(planned, discarded),
      ...(await fetchValidRevokedCodes(client, planned)),
      ...(await fetchReadableVotes(client, planned, discarded, reporter)),
    )
  }

  const problems = [...groupBy(consequences, ({ code }) => code)].map(([code, alike]) =>
    toProblem(code, alike),
  )
  return { ...plan, acts: undefined, problems: [...problems, ...plan.problems] }
}

/** Words one kind of harm for all the elections that have it. */
function toProblem(code: Consequence['code'], consequences: readonly Consequence[]): Problem {
  const records = consequences.map(({ record }) => record)
  const names = [...new Set(records.map(({ draft }) => oneLine(draft.name)))]
  const voters = [...new Set(consequences.flatMap((consequence) => consequence.voters ?? []).map(oneLine))]

  const message: Problem['message'] = (t) =>
    t.consequences[code]({
      names: someOf(t, names, (text) => t.list.quoted({ text })),
      voters: someOf(t, voters, (text) => t.list.quoted({ text })),
      count: consequences.reduce((sum, { ballots = 0 }) => sum + ballots, 0),
      least: records.reduce((most, record) => Math.max(most, leastToDecrypt(record)), 0),
      isByWeight: consequences.some(({ isByWeight }) => isByWeight),
      isMovable: records.every(canMoveClosing),
    })
  return { code, message, isAdvisory: true, ...(voters.length > 0 && { field: voters }) }
}

function canMoveClosing(record: ElectionRecord): boolean {
  const hasRange = provisionsOf(record).closing !== undefined && !isMeetingMotion(record)
  return hasRange && isBeforeCount(record) && record.ending?.totals === undefined
}

/** Whether an act ends the voting or the wait for the count, so that the present ballots are the counted ones. */
function leadsToCount({ act }: PlannedAct): boolean {
  return act.kind === 'release' || act.kind === 'close' || (act.kind === 'move' && act.to < act.from)
}

/** Fetches the online ballots that a strike or a revocation takes out of the count. */
async function fetchDiscardedBallots(
  client: Client,
  { record, act }: PlannedAct,
  reporter?: LookUpReporter,
): Promise<readonly DiscardedBallot[]> {
  const revoked = 'credential' in act ? [{ name: '', key: act.credential }] : []
  const voters = act.kind === 'strike' ? act.voters : revoked
  if (record.voted === 0) return []

  const keys = voters.map(({ key }) => key)
  const standings = await lookUpVoters(client, record, keys, reporter)

  // A list can name a voter twice, so the ballots are collected by their trackers.
  const ballots = new Map<string, DiscardedBallot>()
  for (const [i, standing] of standings.entries())
    if (standing.isOnRoll && standing.tracker !== undefined)
      ballots.set(standing.tracker, { name: voters[i]?.name ?? '', weight: Number(standing.weight) })
  return [...ballots.values()]
}

/** Lists the cast ballots that stop counting. */
function listLostBallots(planned: PlannedAct, discarded: readonly DiscardedBallot[]): readonly Consequence[] {
  const { record, act } = planned
  if (act.kind === 'cancel') {
    const online = record.reconciliation?.sealed?.ballots ?? record.voted
    const ballots = online + (agreedTotals(record)?.ballots ?? votersOnPaper(record))
    return ballots > 0 ? [{ code: 'ballots-cancelled', record, ballots }] : []
  }

  const lost: Consequence[] = []
  const voters = discarded.map(({ name }) => name)
  if (discarded.length > 0 && !planned.isBallotNamed)
    lost.push(
      act.kind === 'strike' ? { code: 'ballots-struck', record, voters } : { code: 'has-ballot', record },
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
  discarded: readonly DiscardedBallot[],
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
  const { record, act, missedPapers = [] } = planned
  if ('credential' in act && isRoster(record)) {
    const motions = currentRecords(await client.wholeGroup(record.draft.uuid))
      .filter((motion) => !isRoster(motion))
      .filter(isOpenOrAwaitingCount)
    return motions.map((motion) => ({ code: 'code-stays-valid', record: motion }))
  }

  const meeting = isMeetingMotion(record) && leadsToCount(planned) ? membershipOf(record) : undefined
  if (meeting !== undefined) {
    // A motion opens only with the codes that are valid at that moment.
    const roster = await client.election(memberUuid(meeting.id, 0))
    const isRevoked = madeChanges(roster.record).some(
      ({ time, request }) => 'credential' in request.change && time >= openingOf(record),
    )
    return isRevoked ? [{ code: 'code-stays-valid', record }] : []
  }

  return missedPapers.map((paper) => ({ code: 'held-paper', record: paper }))
}

/** Fetches the figures from which anybody could work out a vote after the act. */
async function fetchReadableVotes(
  client: Client,
  planned: PlannedAct,
  discarded: readonly DiscardedBallot[],
  reporter?: LookUpReporter,
): Promise<readonly Consequence[]> {
  const { record, act } = planned
  if (act.kind === 'totals') return fetchReadablePaperVotes(client, record, act.totals)

  // The ledger seals or refuses too few ballots, so the trustees never see them.
  const needsPermission = (ballots: number): boolean =>
    revealsVotes(ballots, leastToDecrypt(record)) && !isShort(record, ballots)
  if (causesFault(planned, discarded, needsPermission)) return [{ code: 'count-needs-permission', record }]

  const restored = await fetchRestoredWeights(client, planned, reporter)
  // Without a release, this can be the last signature before the count.
  const mayBeLast = awaitsCount(record) || !provisionsOf(record).release
  if (!leadsToCount(planned) && !(mayBeLast && discarded.length + restored.length > 0)) return []

  const voted = record.voted - discarded.length + restored.length
  if (voted === 0 || isShort(record, voted)) return []

  // Tickets that are opened after the release can take further ballots out.
  const fewest = Math.max(1, provisionsOf(record).leastBallots ?? 0, voted - (record.tickets?.waiting ?? 0))
  if (fewest <= MAX_FEW_BALLOTS) return [{ code: 'count-revealing', record }]

  const weights = await fetchOnlineWeights(client, record, reporter)
  if (weights === undefined) return []
  const lost = discarded.map(({ weight }) => weight)
  const isNew = leadsToCount(planned) || !weightsEndangerVotes(weights)
  const isReadable = isNew && weightsEndangerVotes([...withoutWeights(weights, lost), ...restored])
  return isReadable ? [{ code: 'count-revealing', record, isByWeight: true }] : []
}

/** Fetches the weights of the online ballots that may count again when strikes are taken back. */
async function fetchRestoredWeights(
  client: Client,
  { record, act }: PlannedAct,
  reporter?: LookUpReporter,
): Promise<readonly number[]> {
  if (act.kind !== 'unstrike' || !record.paper?.withdrawn) return []
  const voters = await lookUpVoters(client, record, act.voters, reporter)
  return voters.flatMap((voter) => (voter.isOnRoll ? [Number(voter.weight)] : []))
}

async function fetchReadablePaperVotes(
  client: Client,
  record: ElectionRecord,
  totals: PaperTotals,
): Promise<readonly Consequence[]> {
  if (totals.ballots === 0) return []
  const { earlier, struck } = await fetchPaperHistory(client, record)
  const statement = { totals, struck }
  // Equal totals may be those of other ballots, or another registrar's guess.
  if (totalsRevealVotes(statement)) return [{ code: 'totals-revealing', record }]

  // A difference is public from its first signature.
  if (earlier.some((other) => areSameTotals(other.totals, totals))) return []
  const isReadable = earlier.some((other) => differenceRevealsVotes(other, statement, other.isRearranged))
  return isReadable ? [{ code: 'difference-revealing', record }] : []
}
