/**
 * Lets one signature under the paper totals also strike off the ticked voters and release the count. An act joins
 * only if ballots and strikes agree, and its plan has no problem and no warning. Otherwise it keeps its own page.
 */

import { awaitsCount } from '../../../../core/ledger/record/status.ts'
import { withConsequences } from '../../../office/acts/consequences/consequences.ts'
import type { ActPlan } from '../../../office/acts/plan.ts'
import { countTickets } from '../../../office/acts/strike/strike.ts'
import { loadPaperFile } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../load-election.ts'
import { isToDo } from '../tasks/index.ts'
import { planWaitingStrikes, type WaitingStrikes } from './strike.ts'

/** Whether the count waits for totals that this registrar can sign now. Without a deadline, strikes can wait, too. */
export function canJoinActs({ snapshot }: DeskElection): boolean {
  const isHeld = snapshot.members.some((member) => awaitsCount(member) && member.terms.reconcile)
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
  const hasWeights = plan.members.some(({ roll }) => roll?.isWeighted)
  return isPlain(plan) && countTickets(plan) === 0 && !hasWeights && unclear.length === 0 ? plan : 'apart'
}
