/** Shows a plan at the terminal, and gets the user's approval. */

import { assert } from '../../core/base/index.ts'
import {
  type Act,
  type ActPlan,
  type ApprovedPlan,
  acceptDisclosure,
  approve,
  type DisclosureOptions,
  ENGLISH_VIEWS,
  hashOfPlan,
  requireSecrecy,
  type UnreportedAct,
  viewerOf,
  viewLines,
  withConsequences,
  wordView,
} from '../office/acts/index.ts'
import { OfficeError, oneLine, problemLine } from '../office/base/index.ts'
import type { SigningSession } from '../office/network/index.ts'
import type { CommandContext } from './context.ts'
import type { Prompter } from './prompter.ts'
import { withRemedy } from './remedies.ts'

export interface ActOptions {
  /** Whether a script signs without `--yes`. */
  readonly isRoutine?: boolean
  /** Whether even a person is not asked, because the plan leaves no choice. */
  readonly isUnasked?: boolean
  readonly accepting?: DisclosureOptions
  /** Says how the command has read its files. */
  readonly input?: readonly string[]
}

/** Shows a plan with its consequences, asks, signs, and prints the outcome. Fails with `not-confirmed` after a no. */
export async function runAct<P extends ActPlan, Outcome, Json extends object>(
  act: UnreportedAct<P, Outcome> & Partial<Pick<Act<P, Outcome, Json>, 'report'>>,
  planned: P,
  session: SigningSession,
  context: CommandContext,
  { isRoutine, isUnasked, accepting = {}, input = [] }: ActOptions = {},
): Promise<{ readonly outcome: Outcome; readonly json: Json }> {
  const plan = acceptDisclosure(
    await withConsequences(session.client, planned, context),
    accepting,
    session.key,
  )
  const viewer = viewerOf(session)
  const view = wordView(act.view(plan, viewer), viewer, ENGLISH_VIEWS)
  const lines = [...input, ...viewLines(view), ...view.ways.map((way) => withRemedy('', way)).filter(Boolean)]
  if (isUnasked) context.show(context.preview(lines.join('\n')))
  else if (context.isJson && !isRoutine) context.show(lines.join('\n'))

  if (isUnasked) warnOfProblems(context, plan)
  const approved = isUnasked
    ? approve(plan, hashOfPlan(plan))
    : await confirmPlan(context, plan, lines, `${view.action}?`, isRoutine ? 'confirms' : 'agrees')
  if (approved === undefined)
    throw new OfficeError('not-confirmed', `nothing was signed.${yesAdvice(context, 'To sign')}`)

  const outcome = await act.sign(approved, session)
  const report = act.report?.(outcome, plan, viewer)
  return { outcome, json: (report && printReport(report, context)) as Json }
}

export function printReport<Json>(
  { lines, json }: { readonly lines: readonly string[]; readonly json: Json },
  context: CommandContext,
): Json {
  context.say('', ...lines)
  return json
}

/** Returns the advice to add `--yes`, as a sentence that follows another. A person who said no gets none. */
export function yesAdvice({ ask }: Pick<CommandContext, 'ask'>, purpose: string): string {
  return ask === undefined ? ` ${purpose}, repeat the command with --yes` : ''
}

/** Prints a plan's problems and warnings. */
export function warnOfProblems(
  prompter: Prompter,
  { problems, warnings = [] }: Pick<ActPlan, 'problems' | 'warnings'>,
): void {
  for (const problem of [...problems, ...warnings])
    prompter.warn(problemLine(problem).replace('.; ', '; '), problem.message, problem.remedy)
}

/**
 * Prints the plan's problems and `lines`, and asks. Returns undefined if the user declines. Without a terminal,
 * `confirms` counts as yes, and `agrees` needs `--yes`.
 */
async function confirmPlan<P extends ActPlan>(
  prompter: Prompter,
  plan: P,
  lines: readonly string[],
  question: string,
  kind: 'agrees' | 'confirms',
): Promise<ApprovedPlan<P> | undefined> {
  assert(plan.acts === undefined, 'a plan is shown with its consequences')
  requireSecrecy(plan)
  const shownHash = hashOfPlan(plan)
  warnOfProblems(prompter, plan)

  const accepted = plan.disclosure?.reason
  const text = [...lines, ...(accepted ? [`Your signature publishes: "${oneLine(accepted)}"`] : [])].join(
    '\n',
  )
  // The text of an act that needs `--yes` has instructions, so it is always shown.
  const isWanted = await (kind === 'agrees'
    ? prompter.agrees(text, question)
    : prompter.confirms([prompter.preview(text)], question))
  return isWanted ? approve(plan, shownHash) : undefined
}

/** Approves a plan that was made again after the question. Fails if it differs from the approved one. */
export function requireUnchanged<P extends ActPlan>(approved: ApprovedPlan<P>, again: P): ApprovedPlan<P> {
  return approve(again, hashOfPlan(approved))
}
