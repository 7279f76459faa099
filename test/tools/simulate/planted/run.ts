/** Checks the checkers: each planted bug must be convicted by a checker that is there for it. */
import { BugTrials } from './trials.ts'
import type { PlantedBug, PlantedReport, PlantedResult, Seeds, Suite, TrialOutcome } from './types.ts'

export interface PlantedOptions {
  readonly suite: Suite
  /** Only the bug of this name. */
  readonly only: string | undefined
  /** Replaces the seeds that each bug names. */
  readonly seeds: Partial<Seeds>
  /** Whether the report will be printed as JSON. The lines then leave the details to it. */
  readonly json: boolean
  /** How many bugs run at a time. */
  readonly jobs: number
}

/** Runs the planted bugs, and says one line about each. */
export async function runPlanted(
  { suite, only, seeds, json, jobs }: PlantedOptions,
  say: (line: string) => void,
): Promise<PlantedReport> {
  const bugs = suite.bugs.filter(({ name }) => only === undefined || name === only)
  const waiting = bugs.entries()
  const planted: PlantedResult[] = []
  const work = async (trials: BugTrials): Promise<void> => {
    for (const [index, bug] of waiting) {
      const began = performance.now()
      const verdict = judge(bug, await trials.withBug(bug, { ...bug.seeds, ...seeds }))
      const seconds = Math.round((performance.now() - began) / 100) / 10
      const result = { name: bug.name, rule: bug.rule, ...verdict, seconds }
      planted[index] = result
      say(lineOf(json && result.convicted ? { ...result, detail: result.rule } : result))
    }
  }
  const workers = Array.from({ length: jobs }, () => new BugTrials({ name: suite.name, bugs }))
  try {
    await Promise.all(workers.map(work))
  } finally {
    for (const trials of workers) trials.close()
  }

  const missed = planted.filter(({ convicted }) => !convicted).map(({ name }) => name)
  const idle = only === undefined ? idleCheckers(suite, planted) : []
  for (const checker of idle) say(`${checker}: has convicted nothing`)
  return { ok: missed.length === 0 && idle.length === 0, planted, missed, idle }
}

/** Decides whether a trial convicts a bug: an expected checker must have found the first violation. */
export function judge(
  { convictedBy }: Pick<PlantedBug, 'convictedBy'>,
  outcome: TrialOutcome,
): TrialOutcome & { readonly convicted: boolean } {
  const { checker, seed, detail } = outcome
  if (checker === undefined) return { ...outcome, convicted: false }
  if (convictedBy.includes(checker)) return { ...outcome, convicted: true }
  const expected = convictedBy.join(' or ')
  return {
    ...outcome,
    convicted: false,
    detail: `${checker} noticed seed ${seed}, not ${expected}: ${detail}`,
  }
}

function idleCheckers({ checkers }: Suite, planted: readonly PlantedResult[]): readonly string[] {
  const busy = new Set(planted.flatMap(({ convicted, checker }) => (convicted ? [checker] : [])))
  return checkers.filter((checker) => !busy.has(checker))
}

function lineOf({ name, convicted, checker, seed, detail, seconds }: PlantedResult): string {
  const verdict = convicted ? `convicted by ${checker} with seed ${seed}` : 'NOT CONVICTED'
  return `${name}: ${verdict} in ${seconds} s: ${detail.split('\n')[0]}`
}
