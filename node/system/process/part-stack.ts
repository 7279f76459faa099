/**
 * Owns the parts of a running program, and stops them in the reverse order of their registration. A part that
 * throws or never ends while it stops does not keep the parts below it open.
 */

import { addAbortListener } from 'node:events'
import { reasonOf } from '../../../core/base/text.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { NodeError } from '../error.ts'
import { PART_STOP_MS } from '../limits.ts'
import type { Logger } from '../log/logger.ts'
import type { Clock } from '../time/clock.ts'

type Stoppable = { stop(): unknown } | { close(): unknown }

export interface PartStackDependencies {
  readonly clock: Clock
  readonly logger: Logger
  /** Is told the first failure after the start. It must then call `stop`. */
  readonly onFailure: (error: unknown) => void
}

export class PartStack {
  readonly #dependencies: PartStackDependencies
  readonly #stack = new AsyncDisposableStack()
  readonly #failed = new AbortController()
  #isStarted = false
  #failure: { readonly error: unknown } | undefined
  #stopFailure: { readonly error: unknown } | undefined
  #stopping: Promise<void> | undefined

  constructor(dependencies: PartStackDependencies) {
    this.#dependencies = dependencies
  }

  /** The first error of any part, whether it was starting, running or stopping. */
  get failure(): { readonly error: unknown } | undefined {
    return this.#failure
  }

  /** Whether no part has failed so far. */
  get isSound(): boolean {
    return this.#failure === undefined
  }

  /** Is aborted at the first failure. */
  get failed(): AbortSignal {
    return this.#failed.signal
  }

  /** Registers what stops a part. */
  defer(name: string, stop: () => unknown): void {
    this.#stack.defer(() => this.#stopPart(name, stop))
  }

  /** Registers a part that has `stop` or `close`, and returns it. */
  own<Part extends Stoppable>(name: string, part: Part): Part {
    this.defer(name, () => stopOrClose(part))
    return part
  }

  /**
   * Registers a part that signs or decrypts. It is stopped at the first failure, even during a start or a
   * stop, and again in its turn. So its stop must take effect at once, be final, and be idempotent.
   */
  ownKeyUser<Part extends Stoppable>(name: string, part: Part): Part {
    addAbortListener(this.failed, () => void Promise.try(stopOrClose, part).catch(ignoreError))
    return this.own(name, part)
  }

  /** Runs `startParts`. If it throws or a part fails meanwhile, stops all parts and rejects with the first error. */
  async start<Started>(startParts: () => Promise<Started>): Promise<Started> {
    try {
      const started = await startParts()
      if (this.#failure !== undefined) throw this.#failure.error
      this.#isStarted = true
      return started
    } catch (error) {
      const first = this.#recordFailure(error)
      await this.stop().catch(ignoreError)
      throw first
    }
  }

  /** Reports that a part cannot go on. Only the first failure counts. */
  readonly fail = (error: unknown): void => {
    if (this.#failure !== undefined) return
    this.#recordFailure(error)
    if (this.#isStarted) this.#dependencies.onFailure(error)
  }

  /** Stops all parts, and then rejects if one of them has failed to stop. Idempotent. */
  readonly stop = async (): Promise<void> => {
    this.#stopping ??= this.#stack.disposeAsync()
    await this.#stopping
    if (this.#stopFailure !== undefined) throw this.#stopFailure.error
  }

  /** Returns the first error. */
  #recordFailure(error: unknown): unknown {
    this.#failure ??= { error }
    this.#failed.abort()
    return this.#failure.error
  }

  async #stopPart(name: string, stop: () => unknown): Promise<void> {
    const { clock, logger } = this.#dependencies
    const overdue = Promise.withResolvers<never>()
    const timer = clock.setTimer(PART_STOP_MS, () =>
      overdue.reject(new NodeError('failed', `${name} did not stop within ${PART_STOP_MS / 1000} seconds`)),
    )

    try {
      await Promise.race([stop(), overdue.promise])
    } catch (error) {
      this.#recordFailure(error)
      this.#stopFailure ??= { error }
      logger.error('a part did not stop properly', { part: name, reason: reasonOf(error) })
    } finally {
      timer.cancel()
    }
  }
}

function stopOrClose(part: Stoppable): unknown {
  return 'stop' in part ? part.stop() : part.close()
}
