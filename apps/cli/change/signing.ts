/** The steps that all commands for requests share: show the requests, ask, sign, and report. */

import { type CertifiedGenesis, isDisclosureReason } from '../../../client/index.ts'
import { shell } from '../../../core/base/index.ts'
import type { WholeAct } from '../../../core/ledger/index.ts'
import {
  type ActPlan,
  type AnyPlan,
  type ApprovedPlan,
  acceptDisclosure,
  byElection,
  type DisclosureOptions,
  isMade,
  leftOutLines,
  outcomeJson,
  outcomeLines,
  previewLines,
  requireInTime,
  settledOutcomes,
  signChange,
  withConsequences,
} from '../../office/acts/index.ts'
import { OfficeError } from '../../office/base/index.ts'
import { type AnyStatus, awaitedBy, idOf, type SigningSession } from '../../office/network/index.ts'
import { confirmPlan, warnOfProblems, yesAdvice } from '../confirm.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal } from '../layout/layout.ts'
import { wordingOf } from '../wording.ts'

/** The result of a command, as `--json` prints it. */
export interface RequestReport {
  readonly ok: true
  /** Whether the change is made in all elections. */
  readonly made: boolean
  readonly requests: readonly object[]
}

const QUESTIONS: Readonly<Record<WholeAct['kind'], string>> = {
  cancel: 'Cancel the vote',
  open: 'Open the voting now',
  close: 'Close the voting now',
  move: 'Move the closing',
  replace: 'Replace this code',
  proxy: 'Give this vote to a proxy',
  add: 'Add this voter',
  remove: 'Remove this voter',
  withdraw: 'Withdraw this candidate',
  unstrike: 'Take these strikes back',
  totals: 'Sign these totals',
  release: 'Release the count',
  declare: 'Declare the result',
  succeed: 'Appoint this successor',
}

/** Returns the question that names a plan's act, and its number of elections if there are several. */
function wordQuestion({ requests }: AnyPlan): string {
  const [kind, ...others] = new Set(requests.map(({ request }) => request.change.kind))
  const { size } = new Set(requests.map(({ record }) => record.draft.uuid))
  const act = kind === undefined || others.length > 0 ? 'Sign these changes' : QUESTIONS[kind]
  return size > 1 ? `${act} in ${size} elections?` : `${act}?`
}

/** Shows a plan and `notes`, signs it if the registrar agrees, and prints how its requests then stand. */
export async function confirmAndSign(
  session: SigningSession,
  planned: AnyPlan,
  notes: readonly string[],
  context: CommandContext,
  accepting: DisclosureOptions = {},
): Promise<RequestReport> {
  const settled = settledOutcomes(planned)
  const plan = settled
    ? planned
    : acceptDisclosure(await withConsequences(session.client, planned, context), accepting, session.key)
  if (settled !== undefined) {
    warnOfProblems(context, plan)
    context.say('Nothing is left to sign.')
  }

  const lines = previewLines(plan, notes, session, wordingOf(context))
  const outcomes =
    settled ??
    (await signChange(await requireAgreement(session, plan, lines, context, wordQuestion(plan)), session))

  const reported = reportOutcomes(outcomes, session.genesis, context)
  requireInTime(plan, outcomes)
  if (plan.leftOut.length > 0) context.say(...leftOutLines(plan, wordingOf(context)))
  printSignCommand(outcomes, context)
  return { ...reported, made: isMade(plan, outcomes) }
}

/** Gives a person the command with which another registrar completes a waiting request. */
function printSignCommand(outcomes: readonly AnyStatus[], context: CommandContext): void {
  const waiting = outcomes.find(
    (status) =>
      status.state === 'waiting' && status.missing > 0 && awaitedBy(status).length >= status.missing,
  )
  if (waiting === undefined) return

  const { uuid } = waiting.record.draft
  const accepting = isDisclosureReason(waiting.request.reason) ? ' --accept-disclosure' : ''
  const sign = shell`psephos change sign ${uuid} ${idOf(waiting)} --key REGISTRAR.key ${context.given.network}`
  context.say(
    atTerminal('Another registrar can repeat your command, or sign the request:', `  ${sign}${accepting}`),
  )
}

/** Returns the JSON of the elections that a plan does not reach. */
export function leftOutJson({ leftOut }: AnyPlan): readonly object[] {
  return leftOut.map(({ record, why }) => ({ election: record.draft.uuid, why }))
}

/** Shows a plan with its consequences, and fails unless the registrar agrees. */
export async function requireAgreement<P extends ActPlan>(
  { client }: SigningSession,
  planned: P,
  lines: readonly string[],
  context: CommandContext,
  question: string,
): Promise<ApprovedPlan<P>> {
  const plan = await withConsequences(client, planned, context)
  if (context.isJson) context.show(lines.join('\n'))
  const approved = await confirmPlan(context, plan, lines, question, 'agrees')
  if (approved !== undefined) return approved
  throw new OfficeError('not-confirmed', `nothing was signed.${yesAdvice(context, 'To sign')}`)
}

/** Prints how requests stand. */
export function reportOutcomes(
  outcomes: readonly AnyStatus[],
  genesis: CertifiedGenesis,
  context: CommandContext,
): RequestReport {
  context.say(
    '',
    byElection(outcomes, (status) => outcomeLines(status, genesis, wordingOf(context))),
  )
  const made = outcomes.every(({ state }) => state === 'made')
  return { ok: true, made, requests: outcomes.map((status) => outcomeJson(status, genesis)) }
}
