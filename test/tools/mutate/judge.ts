/** Chooses the tests for a mutant, and finds one that fails with the mutant and passes without it. */
import type { Mutant } from './mutants.ts'
import { runAlone, Tester, type TesterCost, type TesterJob, type TesterReport } from './tester.ts'

/** Maximum processor time of the tests that a mutant gets in one round, as measured without the mutant. */
const BUDGET_MS = 40_000
/** The same for the first try, in the process that all mutants share. */
const SHARED_BUDGET_MS = 4000
/** Maximum processor time of a whole test file without a mutant. */
export const FILE_LIMIT_MS = 300_000

/** A test file, and its run without any mutant. */
export interface BaselineRun extends TesterReport {
  readonly file: string
  readonly text: string
}

export interface MutantCatch {
  readonly file: string
  readonly failure: string
}

export interface MutantTrial extends TesterJob {
  readonly ms: number
  /** Whether the tests themselves reach the mutant, and not only the loading of modules. */
  readonly isDirect: boolean
}

/** Returns the tests that may notice a mutant, by file. Cheap and near files come first. */
export function trialsOf(mutant: Mutant, baselines: readonly BaselineRun[]): readonly MutantTrial[] {
  const words = mutant.file.split(/\W/).slice(1, -1)
  const reaches = ({ reached }: TesterCost): boolean => reached.includes(mutant.id)
  // A module loads once, so any test may depend on a value that was computed then.
  const isConstant =
    baselines.some(({ loading }) => reaches(loading)) && !baselines.some(({ tests }) => tests.some(reaches))
  const trials = baselines.flatMap(({ file, text, loading, tests }) => {
    const direct = tests.filter(reaches)
    const isAll = reaches(loading) || isConstant
    const chosen = isAll ? tests : direct
    if (chosen.length === 0) return []
    const ms = chosen.reduce((sum, test) => sum + test.ms, loading.ms)
    const isDirect = direct.length > 0
    const nearness =
      words.filter((word) => file.includes(word)).length +
      Number(file.startsWith('test/unit/vectors/')) +
      2 * Number(text.includes(mutant.declaration)) +
      3 * Number(isDirect || reaches(loading))
    const titles = chosen.map(({ title }) => title)
    return [{ file, titles, ms, isDirect, limitMs: 15_000 + 5 * ms, rank: (ms + 200) / 3 ** nearness }]
  })
  return within(
    BUDGET_MS,
    trials.sort((one, other) => one.rank - other.rank),
  )
}

function within(budgetMs: number, trials: readonly MutantTrial[]): readonly MutantTrial[] {
  let spentMs = 0
  return trials.filter(({ ms }) => {
    spentMs += ms
    return spentMs - ms < budgetMs
  })
}

/**
 * Looks for a test that catches a mutant in the `shared` process, which saves loading the product. Constants
 * and caches can hide a mutant there.
 */
export async function quickCatchOf(
  mutant: string,
  trials: readonly MutantTrial[],
  shared: Tester,
): Promise<MutantCatch | undefined> {
  for (const trial of within(
    SHARED_BUDGET_MS,
    trials.filter(({ isDirect }) => isDirect),
  )) {
    const report = await shared.run({ ...trial, mutant })
    if (report.failure === undefined) continue
    const control = await shared.run(upToFailure(trial, report))
    if (control.failure === undefined) return { file: trial.file, failure: report.failure }
    shared.stop()
    break
  }
  return undefined
}

/** Looks for a test that catches a mutant, in a process of its own. */
export async function catchOf(
  mutant: string,
  trials: readonly MutantTrial[],
  { modules }: Tester,
): Promise<MutantCatch | undefined> {
  const own = new Tester(modules)
  try {
    for (const trial of trials) {
      const report = await own.run({ ...trial, mutant, isFromStart: true })
      if (report.failure === undefined) continue
      const control = await runAlone(modules, upToFailure(trial, report))
      if (control.failure === undefined) return { file: trial.file, failure: report.failure }
    }
    return undefined
  } finally {
    own.stop()
  }
}

function upToFailure(job: TesterJob, { failure = '' }: TesterReport): TesterJob {
  const { titles = [] } = job
  return titles.includes(failure) ? { ...job, titles: titles.slice(0, titles.indexOf(failure) + 1) } : job
}
