/**
 * Runs a trustee's reads from the network, in a separate queue for each administrator's elections. Slow reads
 * go on in the background, and the trustee uses their results when it next polls.
 */

import { MAX_TRUSTEE_LANES } from '../../safety/limits.ts'
import { JobLanes } from '../../system/job-lanes.ts'
import type { Clock } from '../../system/time/clock.ts'
import { TRUSTEE_READ_WAIT_MS } from '../limits.ts'

export interface QueuedRead {
  readonly administrator: string
  /** Performs the read. Returns false if no peer answers. */
  readonly read: () => Promise<boolean>
}

export class ReadQueues {
  readonly #clock: Pick<Clock, 'setTimer'>
  readonly #lanes = new JobLanes(MAX_TRUSTEE_LANES)
  #failure: { readonly error: unknown } | undefined

  constructor(clock: Pick<Clock, 'setTimer'>) {
    this.#clock = clock
  }

  /**
   * Whether this administrator's reads from a previous pass are still running. If so, no new reads are
   * started for the administrator.
   */
  isBusy(administrator: string): boolean {
    return this.#lanes.isBusy(administrator)
  }

  /**
   * Starts the reads, and waits a short time for them. Returns false if no peer answers. Rejects if any read
   * has thrown.
   */
  async run(reads: readonly QueuedRead[]): Promise<boolean> {
    let isAnswered = true
    const started = reads
      .filter(({ administrator }) => !this.isBusy(administrator))
      .map(({ administrator, read }) =>
        this.#lanes.run(administrator, async () => {
          try {
            if (isAnswered && this.#failure === undefined && !(await read())) isAnswered = false
          } catch (error) {
            this.#failure ??= { error }
          }
        }),
      )

    await new Promise<void>((resolve) => {
      const timer = this.#clock.setTimer(TRUSTEE_READ_WAIT_MS, resolve)
      void Promise.all(started).then(() => {
        timer.cancel()
        resolve()
      })
    })

    if (this.#failure !== undefined) throw this.#failure.error
    return isAnswered
  }
}
