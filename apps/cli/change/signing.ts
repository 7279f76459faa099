/** Signs any request at the terminal. */

import { shell } from '../../../core/base/shell.ts'
import { isDisclosureReason } from '../../../core/ledger/record/secrecy.ts'
import { REQUEST_ACT, type RequestReport } from '../../office/acts/requests/act.ts'
import type { DisclosureOptions } from '../../office/acts/requests/disclosure.ts'
import { type AnyPlan, requireInTime, settledOutcomes } from '../../office/acts/requests/plan.ts'
import { viewerOf } from '../../office/acts/view-lines.ts'
import { type AnyStatus, awaitedBy, idOf } from '../../office/network/queries/request-status.ts'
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
  if (plan.act === 'change') printSignCommand(outcome, context)
  return json
}

/** Gives a person the command with which another registrar completes a waiting request. */
function printSignCommand(outcomes: readonly AnyStatus[], context: CommandContext): void {
  const waiting = outcomes.find(
    (status) =>
      status.state === 'waiting' && status.missing > 0 && awaitedBy(status).length >= status.missing,
  )
  // A disposal needs each signer's own evidence, which `change sign` cannot take.
  if (waiting === undefined || waiting.request.change.kind === 'dispose') return

  const { uuid } = waiting.record.draft
  const accepting = isDisclosureReason(waiting.request.reason) ? ' --accept-disclosure' : ''
  const sign = shell`  psephos change sign ${uuid} ${idOf(waiting)} ${context.given.registrar}`
  context.say(atTerminal('Another registrar can repeat your command, or sign the request:', sign + accepting))
}

/** Returns the JSON of the elections that a plan does not reach. */
export function leftOutJson({ leftOut }: AnyPlan): readonly object[] {
  return leftOut.map(({ record, why }) => ({ election: record.draft.uuid, why }))
}
