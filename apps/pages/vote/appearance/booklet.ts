/**
 * Loads all statements and pictures of an election as one file. Only the clock causes another attempt, so no
 * request shows what interests a voter.
 */

import { ignoreError } from '../../../../core/base/unknown.ts'
import type { Booklet } from '../../../../core/election/files/types.ts'

/** How long the page waits before each further attempt. */
const PAUSES_MS: readonly number[] = [3000, 15_000, 60_000]

/** A booklet that may still be on its way. */
export class AwaitedBooklet {
  state: 'loading' | 'loaded' | 'failed' = 'loading'
  content: Booklet | undefined
  #watchers: (() => void)[] = []

  constructor(load: () => Promise<Booklet | undefined>) {
    void this.#attempt(load, PAUSES_MS)
  }

  /** Calls `update` now, and after each attempt. */
  watch(update: () => void): void {
    update()
    if (this.state !== 'loaded') this.#watchers.push(update)
  }

  async #attempt(
    load: () => Promise<Booklet | undefined>,
    [pause, ...later]: readonly number[],
  ): Promise<void> {
    this.content = await load().catch(ignoreError)
    this.state = this.content === undefined ? 'failed' : 'loaded'
    for (const update of this.#watchers) update()
    if (this.state === 'failed' && pause !== undefined) setTimeout(() => this.#attempt(load, later), pause)
    else this.#watchers = []
  }
}
