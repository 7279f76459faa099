/**
 * Holds voters' ballots until shortly before the next block, so that a node verifies and gossips them
 * together. Most of the cost of a small batch is fixed.
 */
import type { CommonDependencies } from '../chain/chain.ts'
import type { Timer } from '../system/time/clock.ts'
import { MAX_HELD_CASTS } from './limits.ts'

export interface CastBatchDependencies {
  readonly chain: Pick<CommonDependencies['chain'], 'onCommit'>
  readonly clock: CommonDependencies['clock']
  readonly ownTransactions: { gossipPendingBatch(): void }
  /** Returns how long a ballot can wait, and still reach the block that it would reach now. */
  readonly slackMs: () => number
}

/** Calls `submit` when its ballot should enter the mempool, and returns the result. */
export type JoinBatch = <T>(submit: () => Promise<T>) => Promise<T>

export function createCastBatcher({
  chain,
  clock,
  ownTransactions,
  slackMs,
}: CastBatchDependencies): JoinBatch {
  const held: (() => Promise<unknown>)[] = []
  let timer: Timer | undefined
  let releaseAt = Number.POSITIVE_INFINITY

  const releaseBatch = (): void => {
    timer?.cancel()
    releaseAt = Number.POSITIVE_INFINITY
    // A full batch leaves early, so gossip can go on collecting. Larger messages cost less, and date a ballot less exactly.
    const isEarly = held.length >= MAX_HELD_CASTS
    const submissions = held.splice(0).map((release) => release())
    if (!isEarly) void Promise.allSettled(submissions).then(() => ownTransactions.gossipPendingBatch())
  }

  // A release only moves forward, so that no ballot waits for two batches.
  const scheduleRelease = (): void => {
    if (held.length === 0) return

    const waitMs = held.length < MAX_HELD_CASTS ? slackMs() : 0
    if (waitMs === 0) releaseBatch()
    else if (clock.monotonic() + waitMs < releaseAt - 1) {
      releaseAt = clock.monotonic() + waitMs
      timer?.cancel()
      timer = clock.setTimer(waitMs, releaseBatch)
    }
  }

  // A block can announce a closing. The timer lets the pace see that block first.
  chain.onCommit(() => {
    if (held.length > 0) clock.setTimer(0, scheduleRelease)
  })

  return (submit) => {
    if (held.length === 0 && slackMs() === 0) return submit()

    return new Promise((resolve) => {
      held.push(() => {
        const submission = submit()
        resolve(submission)
        return submission
      })
      scheduleRelease()
    })
  }
}
