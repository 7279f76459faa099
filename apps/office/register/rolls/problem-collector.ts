/** Collects the warnings that the checks of a roll raise, as the problems of its plan. */

import { type TranslatableMessage, textOf, warn } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import type { Remedy } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'

export interface ProblemCollector {
  add(code: string, message: TranslatableMessage, remedy?: Remedy): void
  /** Returns a reporter whose warnings become problems with this code. */
  under(code: string): Reporter
}

/** Runs checks, and adds their problems to the result. If they fail, the problems so far become warnings. */
export async function withProblems<T>(
  reporter: Reporter,
  check: (collector: ProblemCollector) => Promise<T>,
): Promise<T & { readonly problems: readonly Problem[] }> {
  const problems: Problem[] = []
  const add: ProblemCollector['add'] = (code, message, remedy) => {
    if (!problems.some((problem) => textOf(problem.message) === textOf(message)))
      problems.push({ code, message, remedy })
  }
  const under: ProblemCollector['under'] = (code) => ({
    ...reporter,
    warn: (line, message = () => line, remedy) => add(code, message, remedy),
  })

  try {
    return { ...(await check({ add, under })), problems }
  } catch (error) {
    for (const { message, remedy } of problems) warn(reporter, message, remedy)
    throw error
  }
}
