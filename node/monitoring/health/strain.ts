/**
 * Notices when ballots pile up, and when the disk is slow. Each must hold without a break for a while, so that
 * a burst of ballots or a single slow write raises no alarm.
 */
import { present } from '../../../core/base/index.ts'
import type { ChainDatabase, SegmentFiles } from '../../../storage/index.ts'
import type { Mempool } from '../../mempool/mempool.ts'
import type { Clock } from '../../system/time/clock.ts'
import {
  BACKLOG_BLOCKS,
  MIN_BACKLOG_BALLOTS,
  MIN_STRAIN_SAMPLES,
  SLOW_WRITE_MS,
  STRAIN_MS,
} from './limits.ts'

export interface Strain {
  /** The ballots that the last block has left waiting. Absent unless blocks have long fallen behind. */
  readonly backlog?: number
  /** How long the last write to the database took. Absent unless all recent writes were slow. */
  readonly slowWriteMs?: number
}

export class StrainMeter {
  readonly #clock: Pick<Clock, 'monotonic'>
  #backlog: Streak | undefined
  #slowWrites: Streak | undefined

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock
  }

  /** Records the size of a final block, and the ballots that it has left waiting. */
  recordBlock(
    transactions: number,
    mempool: Pick<Mempool, 'waitingBallotCount' | 'nextBlockNeededAt'>,
  ): void {
    const waiting = mempool.waitingBallotCount
    // No block could take the ballots of an election that is on hold.
    const isBehind =
      waiting > Math.max(MIN_BACKLOG_BALLOTS, BACKLOG_BLOCKS * transactions) &&
      mempool.nextBlockNeededAt() === 0
    this.#backlog = isBehind ? this.#extend(this.#backlog, waiting) : undefined
  }

  /** Wraps a database, so that its writes are timed. A batch's time includes that of its segment. */
  timeWrites(database: ChainDatabase): ChainDatabase {
    let segmentMs = 0
    const append: SegmentFiles['append'] = async (segment, position, bytes) => {
      const startedAt = this.#clock.monotonic()
      await database.segments.append(segment, position, bytes)
      segmentMs = this.#clock.monotonic() - startedAt
    }
    const write: ChainDatabase['write'] = async (batch) => {
      const startedAt = this.#clock.monotonic() - segmentMs
      segmentMs = 0
      await database.write(batch)
      const tookMs = this.#clock.monotonic() - startedAt
      this.#slowWrites = tookMs > SLOW_WRITE_MS ? this.#extend(this.#slowWrites, tookMs) : undefined
    }
    return { ...database, write, segments: { ...database.segments, append } }
  }

  read(): Strain {
    return present({ backlog: lastingValueOf(this.#backlog), slowWriteMs: lastingValueOf(this.#slowWrites) })
  }

  #extend(streak: Streak | undefined, value: number): Streak {
    const now = this.#clock.monotonic()
    return { from: streak?.from ?? now, to: now, samples: (streak?.samples ?? 0) + 1, value }
  }
}

/** Bad samples in a row, with the times of the first and the last, and the last value. */
interface Streak {
  readonly from: number
  readonly to: number
  readonly samples: number
  readonly value: number
}

function lastingValueOf(streak: Streak | undefined): number | undefined {
  const hasLasted = streak !== undefined && streak.to - streak.from >= STRAIN_MS
  return hasLasted && streak.samples >= MIN_STRAIN_SAMPLES ? streak.value : undefined
}
