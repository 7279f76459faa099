/** Runs test files in another process, in which some modules are replaced. */
import { type ChildProcess, fork } from 'node:child_process'
import { join } from 'node:path'
import mochaSettings from '../../../.mocharc.json' with { type: 'json' }
import { ROOT } from '../../support/source/source-files.ts'
import type { SourceTexts } from './mutants.ts'

export interface TesterJob {
  readonly file: string
  /** The full titles of the tests to run. */
  readonly titles?: readonly string[]
  /** Maximum processor time. */
  readonly limitMs: number
  /** The id of the mutant to switch on. */
  readonly mutant?: string
  /** Whether the mutant is also on while modules load. The process is then of no use for another one. */
  readonly isFromStart?: boolean
}

export interface TesterCost {
  /** Processor time. */
  readonly ms: number
  /** The ids of the mutants that could have made a difference. */
  readonly reached: readonly string[]
}

export interface TesterReport {
  readonly loading: TesterCost
  /** The tests that passed. */
  readonly tests: readonly (TesterCost & { readonly title: string })[]
  /** The title of the first test that failed, or another cause of the failure. */
  readonly failure?: string
}

const ENDED: TesterReport = {
  loading: { ms: 0, reached: [] },
  tests: [],
  failure: 'the process hung or crashed',
}

/** Runs one job at a time. Starts a process when it needs one. */
export class Tester {
  readonly modules: SourceTexts
  #child: ChildProcess | undefined

  /** `modules` is the JavaScript that is loaded in place of these files. */
  constructor(modules: SourceTexts) {
    this.modules = modules
  }

  async run(job: TesterJob): Promise<TesterReport> {
    if (!this.#child?.connected) {
      const execArgv = mochaSettings.import.flatMap((path) => ['--import', path])
      // A mutant may show only with one of the seeds that the usual run leaves out.
      const env = { ...process.env, PSEPHOS_DEEP: '1' }
      this.#child = fork(join(import.meta.dirname, 'child.ts'), { cwd: ROOT, execArgv, env, stdio: 'ignore' })
      if ((await answerOf(this.#child)) === ENDED)
        throw new Error('test/tools/mutate/child.ts does not start')
      this.#child.send(this.modules)
    }
    this.#child.send(job)
    return answerOf(this.#child)
  }

  stop(): void {
    if (this.#child?.connected) this.#child.disconnect()
  }
}

function answerOf(child: ChildProcess): Promise<TesterReport> {
  return new Promise((resolve) => {
    const answered = (report: TesterReport = ENDED): void => {
      child.off('message', answered).off('disconnect', answered).off('error', lost)
      resolve(report)
    }
    const lost = (): void => answered()
    child.on('message', answered).on('disconnect', answered).on('error', lost)
  })
}

/** Runs one job in a new process. */
export async function runAlone(modules: SourceTexts, job: TesterJob): Promise<TesterReport> {
  const tester = new Tester(modules)
  return tester.run(job).finally(() => tester.stop())
}
