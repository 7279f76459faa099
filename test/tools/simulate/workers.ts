/**
 * Runs on several processes: a process has one thread of its own, and remembers what it has prepared and
 * verified. With one job everything happens in this process.
 */
import { type ChildProcess, fork } from 'node:child_process'
import type { Suite } from './planted/types.ts'
import type { WriteLine } from './world/trace.ts'

/** What all outcomes have. */
export interface JudgedSeed {
  readonly seed: number
  readonly violation: { readonly checker: string; readonly detail: string } | undefined
}

/** A kind of run. */
export interface SeedRunner<O extends JudgedSeed> {
  /** Tells a process which kind of run it is to do. */
  readonly name: string
  run(task: SeedTask, write?: WriteLine): Promise<O>
  /** Returns the outcome of a run whose process was lost. */
  lost(task: SeedTask, detail: string): O
}

export interface Simulation<O extends JudgedSeed = JudgedSeed> extends SeedRunner<O>, Suite {
  /** What `--profile` can name. */
  readonly profiles: readonly string[]
  /** Sums up the outcomes, as data and as text. */
  report(
    outcomes: readonly O[],
    seconds: number,
    commandOf: (seed: number) => string,
  ): { readonly data: { readonly ok: boolean }; readonly text: string }
}

export interface SeedWork<O> {
  readonly from: number
  readonly count: number
  readonly profile: string | undefined
  readonly jobs: number
  /** Begin no more once a seed has failed. */
  readonly isUntilViolation: boolean
  /** Gets the traces; with one job only. */
  readonly write?: WriteLine | undefined
  /** Told as each one is done. */
  readonly onOutcome: (outcome: O) => void
}

/** One seed takes a second or so; a process that is silent for so long hangs. */
const MAX_SILENCE_MS = 300_000
/**
 * Room for what lives shortly: runs make much of it, and the collector copies what it finds alive each time.
 */
const YOUNG_MIB = 64
/** The argument of a process that runs seeds for another one. */
export const WORKER_ARGUMENT = '--worker'

export interface SeedTask {
  readonly seed: number
  readonly profile: string | undefined
}

/** Runs all seeds, in any order. */
export async function work<O extends JudgedSeed>(
  runner: SeedRunner<O>,
  { from, count, profile, jobs, isUntilViolation, write, onOutcome }: SeedWork<O>,
): Promise<void> {
  let next = from
  let hasFailed = false
  const take = (): SeedTask | undefined =>
    next >= from + count || (hasFailed && isUntilViolation) ? undefined : { seed: next++, profile }
  const give = (outcome: O): void => {
    hasFailed ||= outcome.violation !== undefined
    onOutcome(outcome)
  }
  if (jobs === 1) {
    for (let task = take(); task !== undefined; task = take()) give(await runner.run(task, write))
    return
  }
  await Promise.all(Array.from({ length: Math.min(jobs, count) }, () => serve(runner, take, give)))
}

/**
 * Gives tasks to a process, one after the other. A process that dies over a seed has failed it, and another
 * one goes on.
 */
async function serve<O extends JudgedSeed>(
  runner: SeedRunner<O>,
  take: () => SeedTask | undefined,
  give: (outcome: O) => void,
): Promise<void> {
  let child: ChildProcess | undefined
  try {
    for (let task = take(); task !== undefined; task = take()) {
      child ??= startWorker(runner.name)
      const outcome = await ask(runner, child, task)
      give(outcome)
      if (child.exitCode !== null || !child.connected) child = undefined
    }
  } finally {
    child?.disconnect()
  }
}

function startWorker(name: string): ChildProcess {
  const execArgv = [...process.execArgv, `--max-semi-space-size=${YOUNG_MIB}`]
  return fork(process.argv[1]!, [WORKER_ARGUMENT, name], { execArgv, serialization: 'advanced' })
}

function ask<O extends JudgedSeed>({ lost }: SeedRunner<O>, child: ChildProcess, task: SeedTask): Promise<O> {
  return new Promise((resolve) => {
    const finish = (outcome: O): void => {
      clearTimeout(timer)
      child.off('message', onMessage)
      child.off('exit', onExit)
      resolve(outcome)
    }
    const onMessage = (message: unknown): void => finish(message as O)
    const onExit = (code: number | null, signal: string | null): void =>
      finish(lost(task, `its process ended (${signal ?? code})`))
    const timer = setTimeout(() => {
      child.kill('SIGKILL')
      finish(lost(task, `nothing for ${MAX_SILENCE_MS / 1000} s`))
    }, MAX_SILENCE_MS)
    child.on('message', onMessage)
    child.on('exit', onExit)
    child.send(task)
  })
}

/** The other end: runs what it is given until its parent has no more. */
export function beWorker(runner: SeedRunner<JudgedSeed>): void {
  process.on('message', (task: SeedTask) => {
    runner.run(task).then((outcome) => process.send?.(outcome))
  })
  process.on('disconnect', () => process.exit(0))
}
