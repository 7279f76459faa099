/**
 * Says what a registrar's signature will do. It compares each election before and after the planned act, and lists
 * the cast ballots that stop counting, the revoked codes that still count, and the subtotals of too few voters. An
 * ordinary vote has none of these. Desk, terminal and library show each plan through this function.
 *
 * Such a subtotal stays sealed unless the registrar accepts its disclosure. If it cannot be sealed, as before
 * protocol version 7, `approve` refuses the act without that acceptance.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { groupBy, sumOf } from '../../../../core/base/collections.ts'
import { collect, compact, unique } from '../../../../core/base/lists.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { votersOnPaper } from '../../../../core/ledger/record/course.ts'
import { findBallotShortage, findFatalBallotShortage } from '../../../../core/ledger/record/preconditions.ts'
import { isSameRegistrarAct } from '../../../../core/ledger/record/requests-ssz.ts'
import {
  countKnownPaper,
  countsEveryBallot,
  isDisclosureReason,
  leastToDecrypt,
} from '../../../../core/ledger/record/secrecy.ts'
import { awaitsCount, hasResult } from '../../../../core/ledger/record/status.ts'
import { isCountHeld, mayHoldCount, revealsVotes } from '../../../../core/ledger/trustee/held-count.ts'
import type { ElectionRecord, PaperTotals } from '../../../../core/ledger/types.ts'
import type { Texts } from '../../../locales/compiled/office.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { oneLine } from '../../base/format/text.ts'
import { isHiddenTotals } from '../../network/queries/hidden-totals.ts'
import { draftNames, recordsIn } from '../../network/queries/records.ts'
import { waitingActs } from '../../network/queries/request-status.ts'
import { hasOpenedPaper } from '../../network/queries/sealed-totals.ts'
import { type LookUpReporter, lookUpVoters } from '../../register/turnout/double-votes.ts'
import { canMoveClosing, hasMissedRevocation, needsRelease } from '../code-change/motions.ts'
import type { ActPlan, Disclosure, PlannedAct } from '../plan.ts'
import { fetchOnlineWeights, fetchPaperHistory } from './public-figures.ts'
import { findPaperDisclosure } from './secrecy.ts'

/** One harm in one election. */
interface Consequence {
  readonly code: keyof Texts['consequences']
  readonly record: ElectionRecord
  /** The number of ballots that it concerns. */
  readonly ballots?: number
  readonly voters?: readonly string[]
  /** Whether a box has ballots without a strike. No figure would show that they are left out of the count. */
  readonly hasSurplus?: boolean
  /** The paper totals that keep a subtotal sealed. */
  readonly sealing?: PaperTotals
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
    const subtotal = await fetchSmallSubtotal(client, planned, reporter)
    if (subtotal) disclosure = addDisclosure(disclosure, planned, subtotal)
    consequences.push(
      ...compact([
        ...listLostBallots(planned, discarded),
        findDroppedSealed(planned),
        ...(await fetchValidRevokedCodes(client, planned)),
        subtotal,
      ]),
    )
  }

  const problems = [...groupBy(consequences, ({ code }) => code)].map(([code, alike]) =>
    toProblem(code, alike),
  )
  return { ...plan, acts: undefined, disclosure, problems: [...problems, ...plan.problems] }
}

/** Adds an act with a subtotal of too few voters to a plan's disclosure. A strike has no subtotal. */
function addDisclosure(
  { elections = [], codes = [], isOptional = true, sealing, asked }: Partial<Disclosure> = {},
  planned: PlannedAct,
  subtotal: Consequence,
): Disclosure {
  const { record, reason } = planned
  const act = planned.act as Exclude<PlannedAct['act'], { kind: 'strike' }>
  const { uuid } = record.draft
  const { code } = subtotal

  // The planned request, or a waiting one for the same act, can accept the disclosure by its reason.
  const waiting = waitingActs([record]).flatMap(({ request: { change, reason } }) =>
    (isHiddenTotals(change) ? act.kind === 'totals' : isSameRegistrarAct(change, act)) ? reason : [],
  )
  return {
    act: act.kind,
    elections: [...elections, uuid],
    codes: [...codes, code],
    isOptional: isOptional && (code === 'count-sealed' || code === 'totals-sealed'),
    sealing: { ...sealing, ...(subtotal.sealing && { [uuid]: subtotal.sealing }) },
    asked: asked ?? [reason, ...waiting].find(isDisclosureReason),
  }
}

/** Words one kind of harm for all the elections that have it. */
function toProblem(code: Consequence['code'], consequences: readonly Consequence[]): Problem {
  const records = recordsIn(consequences)
  const voters = unique(collect(consequences, (consequence) => consequence.voters).map(oneLine))

  const message = say.consequences[code]({
    names: unique(draftNames(records)),
    voters,
    count: sumOf(consequences, ({ ballots = 0 }) => ballots),
    hasSurplus: consequences.some(({ hasSurplus }) => hasSurplus),
    isMovable: records.every(canMoveClosing),
  })
  // The safer choice is a later closing or a cancellation.
  const canChange = ['ballots-cancelled', 'ballots-too-few', 'count-revealing'].includes(code)
  return {
    code,
    message,
    isAdvisory: code !== 'sealed-dropped',
    ...(canChange && { remedy: 'change-plans' }),
    ...(voters.length > 0 && { field: voters }),
  }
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
  if (record.voted === 0) return []
  const revoked = 'credential' in act ? [{ name: '', key: act.credential }] : []
  const voters = act.kind === 'strike' ? act.voters : revoked

  const keys = voters.map(({ key }) => key)
  const standings = await lookUpVoters(client, record, keys, reporter)

  // A list can name a voter twice, so the ballots are collected by their trackers.
  const ballots = new Map<string, string>()
  for (const [i, { isOnRoll, tracker }] of standings.entries())
    if (isOnRoll && tracker) ballots.set(tracker, voters[i]!.name)
  return [...ballots.values()]
}

/** Lists the cast ballots that stop counting. */
function listLostBallots(
  planned: PlannedAct,
  discarded: readonly string[],
): readonly (Consequence | false)[] {
  const { record, act } = planned
  if (act.kind === 'cancel') {
    const online = record.reconciliation?.sealed?.ballots ?? record.voted
    const ballots = online + (agreedTotals(record)?.ballots ?? votersOnPaper(record))
    return [ballots > 0 && { code: 'ballots-cancelled', record, ballots }]
  }

  const ballots = record.voted - discarded.length
  // From protocol version 7 on, the plan that starts the count offers to accept too few ballots.
  const isOffered = applies('secrecy', record) && isLastBeforeCount(planned)
  return [
    discarded.length > 0 &&
      !planned.isBallotNamed &&
      (act.kind === 'strike'
        ? { code: 'ballots-struck', record, voters: discarded }
        : { code: 'has-ballot', record }),
    !isOffered && causesShortage(planned, ballots) && { code: 'ballots-too-few', record, ballots },
  ]
}

/** Finds the sealed paper ballots that new totals no longer mention. No figure may show afterwards that they exist. */
function findDroppedSealed({ record, act }: PlannedAct): Consequence | false {
  if (act.kind !== 'totals' || !act.totals || !record.secrecy?.sealedPaper) return false
  const ballots = countKnownPaper(record) - act.totals.ballots - (act.totals.sealed?.ballots ?? 0)
  return ballots > 0 && { code: 'sealed-dropped', record, ballots }
}

/** Whether the ballots after the act are too few for a count, and this act causes that or makes it final. */
function causesShortage(planned: PlannedAct, voted: number): boolean {
  const { record, act } = planned
  const least = leastToDecrypt(record)
  if (!revealsVotes(voted, least)) return false
  // While the voting runs, strikes and new codes are routine, and more ballots will come.
  const isLasting = awaitsCount(record) || act.kind === 'remove'
  return (leadsToCount(planned) && act.kind !== 'move') || (isLasting && !revealsVotes(record.voted, least))
}

/** Fetches the running votes in which a revoked code stays valid. */
async function fetchValidRevokedCodes(client: Client, planned: PlannedAct): Promise<readonly Consequence[]> {
  const { record, missedPapers = [] } = planned
  if (leadsToCount(planned) && (await hasMissedRevocation(client, record)))
    return [{ code: 'code-stays-valid', record }]

  return missedPapers.map((paper) => ({ code: 'held-paper', record: paper }))
}

/** Fetches the subtotal of too few voters that the act would publish or seal, if there is one. */
async function fetchSmallSubtotal(
  client: Client,
  planned: PlannedAct,
  reporter?: LookUpReporter,
): Promise<Consequence | false> {
  const { record, act } = planned
  // The ledger and observers take each signature under such a reason for an acceptance.
  const isAccepting = isDisclosureReason(planned.reason)
  if (act.kind === 'totals' && act.totals)
    return isAccepting ? { code: 'totals-accepted', record } : fetchSmallBox(client, planned, act.totals)

  if (act.kind !== 'release' && act.kind !== 'close') return false
  if (hasResult(record)) return { code: 'sealed-opened', record, ballots: countSealedBallots(record) }
  if (isAccepting) return { code: 'count-revealing', record }
  return isLastBeforeCount(planned) && fetchSmallCount(client, record, reporter)
}

function countSealedBallots({ reconciliation, secrecy }: ElectionRecord): number {
  return (reconciliation?.sealed?.ballots ?? 0) + (secrecy?.sealedPaper?.ballots ?? 0)
}

/** Whether the count of the present ballots needs no further signature after the act. */
function isLastBeforeCount({ record, act }: PlannedAct): boolean {
  return act.kind === 'release' || (act.kind === 'close' && !needsRelease(record))
}

async function fetchSmallCount(
  client: Client,
  record: ElectionRecord,
  reporter?: LookUpReporter,
): Promise<Consequence | false> {
  const canSeal = applies('secrecy', record)
  // An older election seals too few ballots for ever, or fails.
  const isShort = findBallotShortage(record) !== undefined
  const isHeld =
    (canSeal || !isShort) &&
    mayHoldCount(record) &&
    isCountHeld(record, { weights: await fetchOnlineWeights(client, record, reporter), releaseReason: '' })

  const paper = hasOpenedPaper(record) ? 0 : countSealedBallots(record)
  const ballots = paper + (isHeld ? record.voted : 0)
  const isSealed = canSeal && findFatalBallotShortage(record) === undefined
  return ballots > 0 && { code: isSealed ? 'count-sealed' : 'count-revealing', record, ballots }
}

async function fetchSmallBox(
  client: Client,
  { record, isFixed }: PlannedAct,
  totals: PaperTotals,
): Promise<Consequence | false> {
  if (totals.ballots === 0 || countsEveryBallot(record)) return false
  const { earlier, ...strikes } = await fetchPaperHistory(client, record)
  const found = findPaperDisclosure(record, { totals, ...strikes }, earlier)
  if (found === undefined) return false

  const { code, sealing } = found
  const hasSurplus = totals.ballots > votersOnPaper(record)
  return sealing?.sealed && !isFixed
    ? { code: 'totals-sealed', record, ballots: sealing.sealed.ballots, sealing, hasSurplus }
    : { code, record, hasSurplus }
}
