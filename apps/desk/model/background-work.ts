/**
 * Runs long tasks in the background while pages show their progress. A task stores its results in files and
 * on the chain, so it can be run again after an interruption.
 */
import { setTimeout as wait } from 'node:timers/promises'
import type { TranslatableMessage } from '../../office/base/diagnostics/message.ts'
import type { Reporter } from '../../office/base/diagnostics/reporter.ts'
import { QUICK_WORK_MS } from '../limits.ts'

/** A warning for the clerk: a translatable message, or a string that exists only in English. */
type Warning = TranslatableMessage | string

/** The state of a page's background work. */
export interface WorkState {
  readonly state: 'running' | 'failed' | 'done'
  /** When the state was last updated, in milliseconds since 1970. */
  readonly since: number
  readonly error?: unknown
  /** The hash of the plan that the work signs, if any. */
  readonly plan?: string | undefined
  /** How much of the work is done, from 0 to 1, if known. */
  readonly share?: number | undefined
  /** The warnings that the work has produced for the clerk. */
  readonly warnings: readonly Warning[]
}

export class BackgroundWork {
  readonly #standings = new Map<string, WorkState>()
  readonly #running = new Set<Promise<void>>()
  readonly #stop = new AbortController()

  /**
   * Starts the background work for the page whose address is `pageUrl`, unless that work is already running.
   * Then waits briefly for the work to finish.
   */
  async begin(pageUrl: string, run: (reporter: Reporter) => Promise<unknown>, plan?: string): Promise<void> {
    if (this.isRunningAt(pageUrl)) return

    const warnings: Warning[] = []
    const set = (standing: Omit<WorkState, 'since' | 'warnings'>): void => {
      this.#standings.set(pageUrl, { ...standing, since: Date.now(), warnings, plan })
    }
    set({ state: 'running' })

    const reporter: Reporter = {
      ...this.reporter,
      warn: (line, message) => void warnings.push(message ?? line),
      progress: (_, share) => set({ state: 'running', share }),
    }
    const running = run(reporter).then(
      () => set({ state: 'done' }),
      (error: unknown) => set({ state: 'failed', error }),
    )
    this.#running.add(running)
    void running.then(() => this.#running.delete(running))
    await Promise.race([running, wait(QUICK_WORK_MS, undefined, { ref: false })])
  }

  /**
   * Returns the state of a page's most recent background work, or undefined if the page has run none since
   * the desk started.
   */
  at(pageUrl: string): WorkState | undefined {
    return this.#standings.get(pageUrl)
  }

  /** Forgets how a page's work has ended, because its input has changed. */
  forget(pageUrl: string): void {
    if (!this.isRunningAt(pageUrl)) this.#standings.delete(pageUrl)
  }

  isRunningAt(pageUrl: string): boolean {
    return this.at(pageUrl)?.state === 'running'
  }

  get isRunning(): boolean {
    return this.#running.size > 0
  }

  /** Interrupts all work, and resolves when it has ended. */
  async stop(): Promise<void> {
    this.#stop.abort()
    await Promise.all(this.#running)
  }

  /** A reporter for quick work, which shows nothing. */
  readonly reporter: Reporter = { progress: () => {}, warn: () => {}, signal: () => this.#stop.signal }
}
