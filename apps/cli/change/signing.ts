/** The steps that all commands for requests share: show the requests, ask, sign, and report. */
import type { CertifiedGenesis } from '../../../client/index.ts'
import { groupBy } from '../../../core/base/index.ts'
import { isSameAct } from '../../../core/ledger/index.ts'
import { type AnyPlan, requireInTime, signChange } from '../../office/changes/plan.ts'
import { electionName, registrarIndex } from '../../office/changes/requests.ts'
import {
  type AnyRequested,
  type AnyStatus,
  idOf,
  outcomeOf,
  waitingActs,
} from '../../office/changes/standing.ts'
import { outcomeJson, outcomeLines, requestLines } from '../../office/changes/text.ts'
import { OfficeError } from '../../office/error.ts'
import type { Session, SigningKey } from '../../office/offices.ts'
import type { Approved, Plan } from '../../office/plan.ts'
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
  plan: AnyPlan,
  notes: readonly string[],
  context: Context,
): Promise<Reported> {
  const warnings = plan.leftOut.map(({ record, why }) => `NOT CHANGED: ${electionName(record)}: ${why}.`)
  if (plan.requests.length === 0) {
    warnOfProblems(context, plan)
    context.say('Nothing is left to sign.')
    const made = plan.fulfilled.map((one) => outcomeOf(one))
    const reported = report(made, session.genesis, context)
    if (warnings.length > 0) context.say(...warnings)
    return { ...reported, made: reported.made && warnings.length === 0 }
  }
  const preview = byElection(plan.requests, (one) => [
    ...requestLines(one, session.genesis),
    effectLine(one, plan.requests, session.key),
    ...rivalLines(one),
  ])
  const hasReason = plan.requests.some(({ request }) => request.reason !== '')
  const lines = [
    preview,
    '',
    ...notes,
    ...warnings,
    ...(hasReason ? ['The reason stays public for ever.'] : []),
  ]
  const outcomes = await signChange(await requireAgreement(plan, lines, context), session)
  const reported = report(outcomes, session.genesis, context)
  requireInTime(plan, outcomes)
  if (warnings.length > 0) context.say(...warnings)
  return { ...reported, made: reported.made && warnings.length === 0 }
}

/** Returns the JSON of the elections that a plan does not reach. */
export function leftOutJson({ leftOut }: AnyPlan): readonly object[] {
  return leftOut.map(({ record, why }) => ({ election: record.draft.uuid, why }))
}

export async function requireAgreement<P extends Plan>(
  plan: P,
  lines: readonly string[],
  context: Context,
): Promise<Approved<P>> {
  if (context.isJson) context.progress(lines.join('\n'))
  const approved = await confirmPlan(context, plan, lines, 'agrees')
  if (approved !== undefined) return approved
  throw new OfficeError('not-confirmed', 'nothing was signed. To sign, repeat the command with --yes')
}

/** Prints how requests stand. */
export function report(
  outcomes: readonly AnyStatus[],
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
function byElection<T extends AnyRequested>(
  all: readonly T[],
  linesOf: (one: T) => readonly string[],
): string {
  return [...groupBy(all, (one) => indent(linesOf(one).join('\n')))]
    .flatMap(([text, group]) => [...group.map(({ record }) => `Election ${electionName(record)}`), text])
    .join('\n')
}

function effectLine(signing: AnyRequested, all: readonly AnyRequested[], key: SigningKey): string {
  const seat = registrarIndex(signing.record, key)
  if (seat < 0) return 'Its own registrars must sign, too.'
  if (outcomeOf(signing).signers.includes(seat)) return 'You have signed this request already.'
  const lacked = (one: AnyRequested): number =>
    outcomeOf(one).missing - Number(registrarIndex(one.record, key) >= 0)
  if (lacked(signing) > 0) return `After yours, it needs ${count(lacked(signing), 'more signature')}.`
  return signing.whole && all.some((one) => one.whole && lacked(one) > 0)
    ? 'After yours, it waits for the registrars of its other elections.'
    : 'Your signature makes this change.'
}

function rivalLines(signing: AnyRequested): readonly string[] {
  return waitingActs([signing.record])
    .filter((one) => isSameAct(one.request.change, signing.request.change) && idOf(one) !== idOf(signing))
    .map((one) => `Request ${idOf(one)} asks for the same, but its signatures count separately.`)
}
