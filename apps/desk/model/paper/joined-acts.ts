/**
 * Lets one signature under the paper totals also strike off the ticked voters and release the count. An act joins
 * only if ballots and strikes agree, and its plan has no problem and no warning. Otherwise it keeps its own page.
 *
 * The ledger takes a release only after the totals are agreed. So the desk shows the release of the expected
 * records, and plans it again from the chain once the totals are final.
 */

import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import { paperVotingCountersOf } from '../../../../core/ledger/paper/paper.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { provisionsOf, votersOnPaper } from '../../../../core/ledger/record/course.ts'
import { awaitsCount } from '../../../../core/ledger/record/status.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ElectionRecord, PaperTotals } from '../../../../core/ledger/types.ts'
import { withConsequences } from '../../../office/acts/consequences/consequences.ts'
import type { ActPlan } from '../../../office/acts/plan.ts'
import type { AnyPlan } from '../../../office/acts/requests/plan.ts'
import { countTickets } from '../../../office/acts/strike/strike.ts'
import { loadPaperFile } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../load-election.ts'
import { recordsOf } from '../members.ts'
import { isToDo } from '../tasks/index.ts'
import { planWaitingStrikes, type WaitingStrikes } from './strike.ts'

/** Whether the count waits for totals that this registrar can sign now. Without a deadline, strikes can wait, too. */
export function canJoinActs({ snapshot }: DeskElection): boolean {
  const isHeld = recordsOf(snapshot).some((record) => awaitsCount(record) && provisionsOf(record).reconcile)
  return isHeld && isToDo(snapshot, 'totals')
}

/** Whether a plan with its consequences has nothing to warn of. */
export function isPlain({ problems, warnings = [] }: ActPlan): boolean {
  return problems.length + warnings.length === 0
}

/** Plans the strikes of the ticked voters; `apart` if they need their own page, and undefined if there are none. */
export async function planJoinedStrikes(
  desk: Desk,
  election: DeskElection,
): Promise<WaitingStrikes | 'apart' | undefined> {
  const ticks = await planWaitingStrikes(desk, election)
  if (ticks === undefined) return undefined

  const plan = await withConsequences(await desk.network!.client(), ticks)
  const { unclear } = await loadPaperFile(election)
  // The check that totals reveal no vote needs the weights of the voters who are struck off already.
  const hasWeights = plan.records.some(({ roll }) => roll?.isWeighted)
  return isPlain(plan) && countTickets(plan) === 0 && !hasWeights && unclear.length === 0 ? plan : 'apart'
}

/** Returns the number of voters that the strikes name in one election. */
function countStrikes(record: ElectionRecord, { elections, content }: WaitingStrikes): number {
  return content[elections.indexOf(record.draft.uuid)]?.credentials.length ?? 0
}

/** Whether each election of the strikes gets totals with one ballot for each voter on paper. */
export function doStrikesFit(strikes: WaitingStrikes, totals: ReadonlyMap<string, PaperTotals>): boolean {
  return strikes.records.every(
    (record) =>
      totals.get(record.draft.uuid)?.ballots === votersOnPaper(record) + countStrikes(record, strikes),
  )
}

/** Whether this signature is expected to be the last one under the strikes. The record names no voters. */
export function completesStrikes(strikes: WaitingStrikes): boolean {
  return strikes.records.every((record) => {
    const count = countStrikes(record, strikes)
    const { registrarThreshold } = record.draft
    return undecidedStrikes(record) === (registrarThreshold === 1 ? 0 : count) && registrarThreshold <= 2
  })
}

/** Returns the record as it will be once the strikes are made. */
export function expectStrikes(record: ElectionRecord, strikes: WaitingStrikes | undefined): ElectionRecord {
  const count = strikes ? countStrikes(record, strikes) : 0
  if (count === 0) return record

  const paper = paperVotingCountersOf(record)
  return {
    ...record,
    paper: { ...paper, struck: paper.struck + count },
    ...(record.requests && { requests: { ...record.requests, strikes: [] } }),
  }
}

/** Returns the record as it will be once these totals are agreed. */
export function expectTotals(record: ElectionRecord, totals: PaperTotals | undefined): ElectionRecord {
  if (totals === undefined) return record
  return { ...record, safeguards: { ...record.safeguards!, agreement: { totals, numbers: [] } } }
}

/** Returns all that a release means, without the revision, which the strikes and the totals advance. */
export function describeRelease({ requests }: AnyPlan): unknown {
  return requests.map(({ record, request }) => {
    const { cast, counting, struckOff } = reconciliationOf(record)
    const { uuid } = record.draft
    return [uuid, record.board?.hash, cast, counting, struckOff, agreedTotals(record), request.reason]
  })
}
