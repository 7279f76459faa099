/** Runs seeds with a planted bug. It uses other processes, because a bug may also hang or crash. */
import { type ChildProcess, fork } from 'node:child_process'
import { join } from 'node:path'
import { WITH_LOADER } from '../../../support/source/loader.ts'
import { isSwappable, type Modules, modulesWith, swappableModules } from './modules.ts'
import type { PlantedBug, Seeds, Suite, Trial, TrialOutcome } from './types.ts'

/** How long one bug may take before it counts as hanging. */
const MAX_SECONDS = 900
/** A larger young generation saves much copying, because runs make many short-lived objects. */
const OPTIONS: readonly string[] = [WITH_LOADER, '--min-semi-space-size=32', '--max-semi-space-size=32']

/** Tries one bug at a time. Starts a process when it needs one. */
export class BugTrials {
  readonly #suite: Pick<Suite, 'name' | 'bugs'>
  #shared: ChildProcess | undefined

  constructor(suite: Pick<Suite, 'name' | 'bugs'>) {
    this.#suite = suite
  }

  /** Runs the seeds with the bug, until the first violation. */
  async withBug(bug: PlantedBug, seeds: Seeds): Promise<TrialOutcome> {
    const trial = { simulation: this.#suite.name, profile: bug.profile, seeds }
    if (isSwappable(bug)) return ask(this.#sharedProcess(), { ...trial, swapped: bug })

    const child = start(modulesWith(bug))
    return ask(child, trial).finally(() => child.kill('SIGKILL'))
  }

  /** Runs the same seeds without any bug. */
  withoutBug({ profile }: PlantedBug, seeds: Seeds): Promise<TrialOutcome> {
    return ask(this.#sharedProcess(), { simulation: this.#suite.name, profile, seeds })
  }

  close(): void {
    this.#shared?.kill('SIGKILL')
  }

  #sharedProcess(): ChildProcess {
    if (this.#shared?.connected !== true)
      this.#shared = start(swappableModules(this.#suite.bugs.filter(isSwappable)))
    return this.#shared
  }
}

function start(modules: Modules): ChildProcess {
  const child = fork(join(import.meta.dirname, 'child.ts'), {
    execArgv: [...OPTIONS],
    serialization: 'advanced',
  })
  child.send(modules)
  return child
}

function ask(child: ChildProcess, trial: Trial): Promise<TrialOutcome> {
  return new Promise((resolve) => {
    let detail = 'its process crashed'
    const timer = setTimeout(() => {
      detail = `no end after ${MAX_SECONDS} s`
      child.kill('SIGKILL')
    }, MAX_SECONDS * 1000)
    const finish = (outcome: TrialOutcome): void => {
      clearTimeout(timer)
      child.off('message', finish).off('close', onClose)
      resolve(outcome)
    }
    const onClose = (): void => finish({ detail })
    child.on('message', finish).on('close', onClose).send(trial)
  })
}
