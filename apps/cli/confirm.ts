/** Shows a plan at the terminal, and gets the user's approval. */

import { assert } from '../../core/base/assert.ts'
import { withConsequences } from '../office/acts/consequences/consequences.ts'
import { type ActPlan, type ApprovedPlan, approve, hashOfPlan, requireSignable } from '../office/acts/plan.ts'
import { acceptDisclosure, type DisclosureOptions } from '../office/acts/requests/disclosure.ts'
import { type Act, type UnreportedAct, wordView } from '../office/acts/view.ts'
import { ENGLISH_VIEWS, viewerOf, viewLines } from '../office/acts/view-lines.ts'
import { problemLine } from '../office/base/diagnostics/problem.ts'
import { OfficeError } from '../office/base/error.ts'
import { oneLine } from '../office/base/format/text.ts'
import { joinLines } from '../office/base/lists.ts'
import type { SigningSession } from '../office/network/session.ts'
import type { CommandContext } from './context.ts'
import { type Prompter, yesAdvice } from './prompter.ts'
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
  else {
    if (context.isJson && !isRoutine) context.show(lines.join('\n'))
    assert(plan.acts === undefined, 'a plan is shown with its consequences')
    requireSignable(plan)
  }
  const shownHash = hashOfPlan(plan)
  warnOfProblems(context, plan)

  const accepted = plan.disclosure?.reason
  const text = joinLines(...lines, !!accepted && `Your signature publishes: "${oneLine(accepted)}"`)
  const question = `${view.action}?`
  // Without a terminal, only a routine act does without `--yes`. The text of any other has instructions, so it is always shown.
  const isWanted =
    isUnasked ||
    (await (isRoutine ? context.confirms([context.preview(text)], question) : context.agrees(text, question)))
  if (!isWanted) throw new OfficeError('not-confirmed', `nothing was signed.${yesAdvice(context, 'To sign')}`)

  const outcome = await act.sign(approve(plan, shownHash), session)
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

/** Prints a plan's problems and warnings. */
export function warnOfProblems(
  prompter: Prompter,
  { problems, warnings = [] }: Pick<ActPlan, 'problems' | 'warnings'>,
): void {
  for (const problem of [...problems, ...warnings])
    prompter.warn(problemLine(problem).replace('.; ', '; '), problem.message, problem.remedy)
}

/** Approves a plan that was made again after the question. Fails if it differs from the approved one. */
export function requireUnchanged<P extends ActPlan>(approved: ApprovedPlan<P>, again: P): ApprovedPlan<P> {
  return approve(again, hashOfPlan(approved))
}
