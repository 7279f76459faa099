/** The steps that all commands of `psephos change` share: show the requests, ask, sign, and report. */
import type { CertifiedGenesis } from '../../../client/index.ts'
import { groupBy } from '../../../core/base/index.ts'
import { isSameChange, isSameRequest } from '../../../core/ledger/index.ts'
import { type ChangePlan, requireInTime, signChange } from '../../office/changes/plan.ts'
import { electionName, registrarIndex } from '../../office/changes/requests.ts'
import {
  type ChangeStatus,
  outcomeOf,
  type RequestedChange,
  requestId,
  waitingRequests,
} from '../../office/changes/standing.ts'
import { outcomeJson, outcomeLines, requestLines } from '../../office/changes/text.ts'
import { OfficeError } from '../../office/error.ts'
import type { Session, SigningKey } from '../../office/offices.ts'
import type { Approved } from '../../office/plan.ts'
import { count, indent } from '../../office/text.ts'
import { confirmPlan, warnOfProblems } from '../confirm.ts'
import type { Context } from '../context.ts'

/** The result of a command, as `--json` prints it. */
export interface Reported {
  readonly ok: true
  /** Whether the change is made in all elections. */
  readonly made: boolean
  readonly requests: readonly object[]
}

/** Shows a plan and `notes`, signs it if the registrar agrees, and prints how its requests then stand. */
export async function confirmAndSign(
  session: Session,
  plan: ChangePlan,
  notes: readonly string[],
  context: Context,
): Promise<Reported> {
  if (plan.requests.length === 0) {
    warnOfProblems(context, plan)
    context.say('Nothing is left to sign.')
    const made = plan.fulfilled.map((one) => outcomeOf(one))
    return report(made, session.genesis, context)
  }
  const preview = byElection(plan.requests, (one) => [
    ...requestLines(one),
    effectLine(one, session.key),
    ...rivalLines(one),
  ])
  const warnings = plan.leftOut.map(({ record, why }) => `NOT CHANGED: ${electionName(record)}: ${why}.`)
  const lines = [preview, '', ...notes, ...warnings, 'The reason stays public for ever.']
  const outcomes = await signChange(await requireAgreement(plan, lines, context), session)
  const reported = report(outcomes, session.genesis, context)
  requireInTime(plan, outcomes)
  if (warnings.length > 0) context.say(...warnings)
  return { ...reported, made: reported.made && warnings.length === 0 }
}

export async function requireAgreement(
  plan: ChangePlan,
  lines: readonly string[],
  context: Context,
): Promise<Approved<ChangePlan>> {
  if (context.isJson) context.progress(lines.join('\n'))
  const approved = await confirmPlan(context, plan, lines, 'agrees')
  if (approved !== undefined) return approved
  throw new OfficeError('not-confirmed', 'nothing was signed. To sign, repeat the command with --yes')
}

/** Prints how requests stand. */
export function report(
  outcomes: readonly ChangeStatus[],
  genesis: CertifiedGenesis,
  context: Context,
): Reported {
  context.say(
    '',
    byElection(outcomes, (one) => outcomeLines(one, genesis)),
  )
  const made = outcomes.every(({ state }) => state === 'made')
  return { ok: true, made, requests: outcomes.map((one) => outcomeJson(one, genesis)) }
}

/** Writes lines below the name of their election. Elections with the same lines share them. */
function byElection<T extends RequestedChange>(
  all: readonly T[],
  linesOf: (one: T) => readonly string[],
): string {
  return [...groupBy(all, (one) => indent(linesOf(one).join('\n')))]
    .flatMap(([text, group]) => [...group.map(({ record }) => `Election ${electionName(record)}`), text])
    .join('\n')
}

function effectLine(signing: RequestedChange, key: SigningKey): string {
  const { signers, missing } = outcomeOf(signing)
  if (signers.includes(registrarIndex(signing.record, key))) return 'You have signed this request already.'
  return missing === 1
    ? 'Your signature makes this change.'
    : `After yours, it needs ${count(missing - 1, 'more signature')}.`
}

function rivalLines({ record, request }: RequestedChange): readonly string[] {
  return waitingRequests([record])
    .filter((one) => isSameChange(one.request.change, request.change) && !isSameRequest(one.request, request))
    .map((one) => `Request ${requestId(one.request)} asks for the same, but its signatures count separately.`)
}
