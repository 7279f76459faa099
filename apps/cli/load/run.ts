/**
 * Runs one load test: submits ballots when they are due, follows the chain meanwhile, and returns the
 * measurements.
 */

import type { Client } from '../../../client/connection/client.ts'
import { type Clock, sleep } from '../../../node/system/time/clock.ts'
import { LOAD_POLL_MS, LOAD_PROGRESS_MS } from '../limits.ts'
import type { BallotList } from './ballot-file.ts'
import { followBlocks } from './follow.ts'
import {
  createLoadRecorder,
  type LoadRecorder,
  type LoadSchedule,
  type OutcomeCounts,
  scheduleEvenly,
  type WindowFigures,
} from './recorder.ts'
import { type PeerSubmitCounts, type SubmitTarget, submitBallots } from './submit.ts'

export interface LoadSettings {
  readonly ballots: BallotList
  /** Ballots per second. */
  readonly rate: number
  /** The length of the warm-up in seconds. The measured period follows the warm-up, and lasts `seconds`. */
  readonly warmUp: number
  readonly seconds: number
  /** How many seconds to wait for ballots to become final after the last ballot was due. */
  readonly settle: number
}

export interface LoadNetwork {
  readonly client: Client
  readonly takers: readonly SubmitTarget[]
  /** The height of a block that is already final. The client starts reading at the next block. */
  readonly height: number
  readonly blockIntervalMs: number
}

export interface LoadOutcome {
  readonly fates: OutcomeCounts
  readonly window: WindowFigures
  readonly shares: readonly PeerSubmitCounts[]
  readonly book: LoadRecorder
}

export function ballotsNeeded({ rate, warmUp, seconds }: Omit<LoadSettings, 'ballots' | 'settle'>): number {
  return Math.ceil(rate * (warmUp + seconds))
}

/** Returns when each ballot is due, and when the measured period begins and ends. */
export function scheduleLoad(
  load: Omit<LoadSettings, 'ballots'> & { readonly ballots: { readonly length: number } },
  start: number,
): { readonly schedule: LoadSchedule; readonly from: number; readonly to: number } {
  const { ballots, rate, warmUp, seconds } = load
  const schedule = scheduleEvenly(start, rate, Math.min(ballots.length, ballotsNeeded(load)))
  return { schedule, from: start + 1000 * warmUp, to: start + 1000 * (warmUp + seconds) }
}

const SETTLE_LOOK_MS = 50

/**
 * Runs a load test until all ballots are final or refused, or until `settle` seconds after the last ballot
 * was due. If the signal is aborted, returns early without an error.
 */
export async function runLoad(
  load: LoadSettings,
  { client, takers, height, blockIntervalMs }: LoadNetwork,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
  onProgress: (book: LoadRecorder, due: number) => void,
): Promise<LoadOutcome> {
  const { ballots, settle } = load

  const { schedule, from, to } = scheduleLoad(load, clock.now() + LOAD_POLL_MS)
  const book = createLoadRecorder(ballots, schedule)

  const stop = new AbortController()
  const until = AbortSignal.any([signal, stop.signal])
  const awaitEnd = async (): Promise<void> => {
    let reportedAt = clock.now()
    while (!until.aborted && clock.now() < to + 1000 * settle) {
      if (clock.now() >= to && book.settled() === schedule.total) break
      if (clock.now() - reportedAt >= LOAD_PROGRESS_MS) {
        reportedAt = clock.now()
        onProgress(book, schedule.dueBy(reportedAt))
      }
      await sleep(clock, SETTLE_LOOK_MS, until)
    }
    stop.abort()
  }

  try {
    const [shares] = await Promise.all([
      submitBallots({ ballots, schedule, takers, book }, { clock, signal: until }),
      followBlocks(
        { from: height + 1, blockIntervalMs, lookMs: LOAD_POLL_MS },
        { client, clock, signal: until },
        book.noticed,
      ),
      awaitEnd(),
    ])
    return { fates: book.fates(), window: book.window(from, to), shares, book }
  } finally {
    stop.abort()
  }
}
