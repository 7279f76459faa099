/**
 * Work that takes longer than a page should: it goes on while pages show that it does. What it has done is in
 * files and on the chain, so it can be repeated after an interruption.
 */
import { setTimeout as wait } from 'node:timers/promises'
import { normalisePassphrase } from '../../node/keys/keystore.ts'
import type { Prompter } from '../office/prompter.ts'
import { QUICK_WORK_MS } from './limits.ts'

/** How the work at a page stands. */
export interface Standing {
  readonly state: 'running' | 'failed' | 'done'
  /** Milliseconds since 1970. */
  readonly since: number
  readonly error?: unknown
  /** The part that is done, from 0 to 1, if it is known. */
  readonly share?: number
  /** What the person should know of work that succeeded, in English. */
  readonly warnings: readonly string[]
}

export class Work {
  readonly #standings = new Map<string, Standing>()
  readonly #running = new Set<Promise<void>>()
  readonly #stop = new AbortController()

  /**
   * Begins the work of the page at `place`, unless it is running already, and waits for a moment whether it
   * ends.
   */
  async begin(place: string, run: (prompter: Prompter) => Promise<unknown>, passphrase = ''): Promise<void> {
    if (this.at(place)?.state === 'running') return
    const warnings: string[] = []
    const set = (standing: Omit<Standing, 'since' | 'warnings'>): void => {
      this.#standings.set(place, { ...standing, since: Date.now(), warnings })
    }
    set({ state: 'running' })
    const prompter: Prompter = {
      ...this.#desk(passphrase, warnings),
      progress: (_, share) => set({ state: 'running', ...(share !== undefined && { share }) }),
    }
    const running = run(prompter).then(
      () => set({ state: 'done' }),
      (error: unknown) => set({ state: 'failed', error }),
    )
    this.#running.add(running)
    void running.then(() => this.#running.delete(running))
    await Promise.race([running, wait(QUICK_WORK_MS, undefined, { ref: false })])
  }

  /** The work of a page since the desk was started; undefined if there was none. */
  at(place: string): Standing | undefined {
    return this.#standings.get(place)
  }

  get isRunning(): boolean {
    return this.#running.size > 0
  }

  /** Interrupts all work, and resolves when it has ended. */
  async stop(): Promise<void> {
    this.#stop.abort()
    await Promise.all(this.#running)
  }

  /** The clerk at a page that needs no passphrase, for quick work. */
  get person(): Prompter {
    return this.#desk('', [])
  }

  /**
   * What was asked at a terminal is answered: the page has shown everything, and its form had the passphrase.
   */
  #desk(passphrase: string, warnings: string[]): Prompter {
    return {
      progress: () => {},
      warn: (line) => void warnings.push(line),
      agrees: async () => true,
      confirms: async () => true,
      passphrase: () => async () => normalisePassphrase(passphrase),
      signal: () => this.#stop.signal,
    }
  }
}
