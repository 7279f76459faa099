/** Signs any request at the terminal. */

import { memberOf } from '../../../client/group/member.ts'
import { shell } from '../../../core/base/shell.ts'
import { REQUEST_ACT, type RequestReport } from '../../office/acts/requests/act.ts'
import type { DisclosureOptions } from '../../office/acts/requests/disclosure.ts'
import { findCompletable } from '../../office/acts/requests/outcome.ts'
import { type AnyPlan, requireInTime, settledOutcomes } from '../../office/acts/requests/plan.ts'
import { viewerOf } from '../../office/acts/view-lines.ts'
import type { SigningSession } from '../../office/network/session.ts'
import { printReport, runAct, warnOfProblems } from '../confirm.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal } from '../layout/layout.ts'

/** Shows a plan, signs it if the registrar agrees, and prints how its requests then stand. */
export async function confirmAndSign(
  session: SigningSession,
  plan: AnyPlan,
  context: CommandContext,
  accepting: DisclosureOptions = {},
): Promise<RequestReport> {
  const settled = settledOutcomes(plan)
  if (settled !== undefined) {
    requireInTime(plan, settled)
    warnOfProblems(context, plan)
    context.say('Nothing is left to sign.')
    return printReport(REQUEST_ACT.report(settled, plan, viewerOf(session)), context)
  }

  const { outcome, json } = await runAct(REQUEST_ACT, plan, session, context, { accepting })
  const waiting = plan.act === 'change' && findCompletable(outcome)
  if (waiting) {
    const flag = waiting.isDisclosure ? ' --accept-disclosure' : ''
    const sign = shell`  psephos change sign ${waiting.uuid} ${waiting.id} ${context.given.registrar}`
    context.say(atTerminal('Another registrar can repeat your command, or sign the request:', sign + flag))
  }
  return json
}

/** Returns the JSON of the elections that a plan does not reach. */
export function leftOutJson({ leftOut }: AnyPlan): readonly object[] {
  return leftOut.map((left) => ({ election: memberOf(left).uuid, why: left.why }))
}
