/** Shows a plan at the terminal, and gets the user's approval. */

import { problemLine } from '../office/diagnostics/problem.ts'
import { OfficeError } from '../office/error.ts'
import { isAboutCustody } from '../office/plans/drafts/custody.ts'
import { type ActPlan, type ApprovedPlan, approve, hashOfPlan } from '../office/signing/plan.ts'
import type { Prompter } from './prompter.ts'

/** Prints a plan's problems and warnings, except those in the commands' text about who can decrypt. */
export function warnOfProblems(
  prompter: Prompter,
  { problems, warnings = [] }: Pick<ActPlan, 'problems' | 'warnings'>,
): void {
  for (const problem of [...problems, ...warnings])
    if (!isAboutCustody(problem)) prompter.warn(problemLine(problem))
}

/**
 * Prints the plan's problems and `lines`, and asks. Returns undefined if the user declines. Without a terminal,
 * `confirms` counts as yes, and `agrees` needs `--yes`.
 */
export async function confirmPlan<P extends ActPlan>(
  prompter: Prompter,
  plan: P,
  lines: readonly string[],
  question: 'agrees' | 'confirms' = 'confirms',
): Promise<ApprovedPlan<P> | undefined> {
  const shown = hashOfPlan(plan)
  warnOfProblems(prompter, plan)
  const isWanted = await (question === 'agrees'
    ? prompter.agrees(lines.join('\n'))
    : prompter.confirms(lines))
  return isWanted ? approve(plan, shown) : undefined
}

/** Like {@link confirmPlan}, but fails with the message `declined` if the user declines. */
export async function requireApproval<P extends ActPlan>(
  prompter: Prompter,
  plan: P,
  lines: readonly string[],
  declined = 'nothing was signed',
): Promise<ApprovedPlan<P>> {
  const approved = await confirmPlan(prompter, plan, lines)
  if (approved !== undefined) return approved
  throw new OfficeError('not-confirmed', declined)
}

/**
 * Asks one question for each of an act's warnings. Fails with the `advice` of the first that the user
 * declines.
 */
export async function confirmWarnings<P extends ActPlan>(
  prompter: Prompter,
  plan: P,
  questions: readonly { readonly text: string; readonly advice: string; readonly needsYes: boolean }[],
): Promise<ApprovedPlan<P>> {
  const shown = hashOfPlan(plan)
  for (const { text, advice, needsYes } of questions)
    if (!(await (needsYes ? prompter.agrees(text) : prompter.confirms([text]))))
      throw new OfficeError('not-confirmed', `nothing was signed. ${advice}`)
  return approve(plan, shown)
}

/** Approves a plan that was made again after the question. Fails if it differs from the approved one. */
export function requireUnchanged<P extends ActPlan>(approved: ApprovedPlan<P>, again: P): ApprovedPlan<P> {
  return approve(again, hashOfPlan(approved))
}
