/** Collects the doubts that the checks of a roll raise, as the problems of its plan. */
import { type Message, textOf, warn } from '../../message.ts'
import type { Problem } from '../../problem.ts'
import type { Reporter } from '../../reporter.ts'

export interface Findings {
  add(code: string, message: Message): void
  /** Returns a reporter whose warnings become problems with this code. */
  under(code: string): Reporter
}

/** Runs checks, and adds their problems to the result. If they fail, the problems so far become warnings. */
export async function withFindings<T>(
  reporter: Reporter,
  check: (findings: Findings) => Promise<T>,
): Promise<T & { readonly problems: readonly Problem[] }> {
  const problems: Problem[] = []
  const add: Findings['add'] = (code, message) => {
    if (!problems.some((one) => textOf(one.message) === textOf(message))) problems.push({ code, message })
  }
  const under: Findings['under'] = (code) => ({
    ...reporter,
    warn: (line, message) => add(code, message ?? (() => line)),
  })
  try {
    return { ...(await check({ add, under })), problems }
  } catch (error) {
    for (const { message } of problems) warn(reporter, message)
    throw error
  }
}
