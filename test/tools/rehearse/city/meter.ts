/** Measures the time, processor time and memory of running processes, step by step. Linux only. */
import { table } from '../../../../apps/office/base/format/text.ts'
import { cpuMsOf, residentMemory } from '../../bench/daemons.ts'
import { say } from '../steps.ts'

export interface MeteredStep {
  readonly name: string
  readonly seconds: number
  /** Of all processes together. */
  readonly cpuMs: number
  /** Of the largest process, in megabytes. */
  readonly peak: number
  /** The same without mapped files. Not measured for commands. */
  readonly own?: number
}

const SAMPLE_MS = 250

export class ProcessMeter {
  readonly #steps: MeteredStep[] = []
  /** Each process' totals at the last sample. */
  readonly #totals = new Map<number, { cpuMs: number; peak: number }>()
  // `enter` reports a process that has ended.
  readonly #timer = setInterval(() => this.#sample().catch(() => {}), SAMPLE_MS).unref()
  #current: { name: string; began: number; cpuMs: number; peak: number; own: number } | undefined

  constructor(pids: readonly number[] = []) {
    this.watch(pids)
  }

  get pids(): readonly number[] {
    return [...this.#totals.keys()]
  }

  watch(pids: readonly number[]): void {
    for (const pid of pids) this.#totals.set(pid, { cpuMs: 0, peak: 0 })
  }

  forget(pid: number): void {
    this.#totals.delete(pid)
  }

  /** Begins a step, unless it is the current one. Returns how many seconds it has lasted. */
  async enter(name: string): Promise<number> {
    await this.#sample()
    if (this.#current?.name !== name) this.#endStep()
    this.#current ??= { name, began: performance.now(), cpuMs: 0, peak: 0, own: 0 }
    const { began } = this.#current
    await this.#sample()
    return (performance.now() - began) / 1000
  }

  async stop(): Promise<readonly MeteredStep[]> {
    clearInterval(this.#timer)
    await this.#sample()
    this.#endStep()
    return this.#steps
  }

  #endStep(): void {
    if (this.#current === undefined) return
    const { began, ...used } = this.#current
    this.#steps.push(told({ ...used, seconds: (performance.now() - began) / 1000 }))
    this.#current = undefined
  }

  async #sample(): Promise<void> {
    for (const [pid, last] of this.#totals) {
      const [cpuMs, { now, peak, own }] = await Promise.all([cpuMsOf(pid), residentMemory(pid)]).catch(
        (cause) => {
          throw new Error(`process ${pid} has ended; --out keeps the logs of daemons`, { cause })
        },
      )
      if (this.#current !== undefined) {
        this.#current.cpuMs += cpuMs - last.cpuMs
        // Linux keeps the peak of a process' whole life. It belongs to this step only if it has risen.
        this.#current.peak = Math.max(this.#current.peak, peak > last.peak ? peak : now)
        this.#current.own = Math.max(this.#current.own, own)
      }
      Object.assign(last, { cpuMs, peak })
    }
  }
}

/** Prints a step that has ended, and returns it. */
export function told<T extends MeteredStep>(step: T): T {
  const [name, seconds, cpu, peak, own] = cellsOf(step)
  say(`${name}: ${seconds} s, ${cpu} s of a core, ${peak} MB${own && ` (${own} without files)`}`)
  return step
}

export function together(name: string, steps: readonly MeteredStep[]): MeteredStep {
  const sum = (of: 'seconds' | 'cpuMs'): number => steps.reduce((all, step) => all + step[of], 0)
  return {
    name,
    seconds: sum('seconds'),
    cpuMs: sum('cpuMs'),
    peak: Math.max(...steps.map(({ peak }) => peak)),
    own: Math.max(...steps.map(({ own = 0 }) => own)),
  }
}

export function stepsText(steps: readonly MeteredStep[]): string {
  return table([['step', 'seconds', 'of a core', 'peak MB', 'without files'], ...steps.map(cellsOf)])
}

function cellsOf({ name, seconds, cpuMs, peak, own }: MeteredStep): readonly string[] {
  return [name, seconds.toFixed(1), (cpuMs / 1000).toFixed(1), peak.toFixed(0), own?.toFixed(0) ?? '']
}
