/**
 * Records how consensus went at recent heights: how long it took, how many rounds it needed, and which
 * validators delayed it. Logs the heights at which it was slow.
 */

import { proposerOf } from '../../../consensus/quorum.ts'
import type { HeightReport } from '../../../consensus/types.ts'
import { durationText, listText } from '../../../core/base/text.ts'
import type { CommittedBlock } from '../../chain/chain.ts'
import type { ValidatorSets } from '../../chain/validators/validator-sets.ts'
import type { ConsensusReactor } from '../../consensus/reactor.ts'
import type { Logger } from '../../system/log/logger.ts'
import type { Clock } from '../../system/time/clock.ts'
import { SLOW_HEIGHT_ROUNDS, SLOW_HEIGHTS_OVER_MS, SLOW_HEIGHTS_REMINDER_MS } from './limits.ts'
import { computeStallLimitMs } from './vitals.ts'

export interface PastHeights {
  afterCommit(committed: CommittedBlock): void
  last(): PastHeight | undefined
  /** Returns the last slow height. `at` is the time on the monotonic clock when its block became final. */
  slow(): (PastHeight & { readonly at: number }) | undefined
}

/**
 * Records each height at which this node followed the consensus. Skips a height if the node only downloaded
 * the finished block.
 */
export function createHeightTimingTracker(
  validatorSets: Pick<ValidatorSets, 'currentAmendedGenesis'>,
  {
    clock,
    consensus,
    logger,
  }: { readonly clock: Clock; readonly consensus: ConsensusReactor; readonly logger: Logger },
): PastHeights {
  const slowLog = new SlowHeightLog(logger)
  let last: PastHeight | undefined
  let slow: (PastHeight & { readonly at: number }) | undefined
  // Remember the validators and parameters of the current height. When `afterCommit` runs, `validatorSets`
  // already returns the values of the following height.
  let current = validatorSets.currentAmendedGenesis()

  const afterCommit = ({ height, round }: CommittedBlock): void => {
    const { parameters, validators } = current
    const n = validators.length
    current = validatorSets.currentAmendedGenesis()
    const { report, begunAt } = consensus.buildHeightReport() ?? {}
    if (begunAt === undefined || report?.height !== height) return

    const at = clock.monotonic()
    const tookMs = at - begunAt
    const isSlow = tookMs >= SLOW_HEIGHT_ROUNDS * parameters.roundTimeoutMs
    // A round that the validators skip at once delays nothing.
    const absent = isSlow ? listAbsentProposers(report, round, n) : []
    last = { height, tookMs, rounds: round + 1, late: absent.map((index) => validators[index]?.name ?? '') }

    const isTooSlow = tookMs > computeStallLimitMs(parameters, n)
    if (isSlow) slow = { ...last, at }
    slowLog.record(last, isTooSlow ? 'warn' : isSlow ? 'info' : 'none', at)
  }

  return { afterCommit, last: () => last, slow: () => slow }
}

/**
 * Returns the proposers of the lost rounds that have sent nothing at this height. A proposer that has sent
 * anything was running. Its round may have failed for lack of a quorum, so it is not named.
 */
export function listAbsentProposers(report: HeightReport, lastRound: number, n: number): readonly number[] {
  const heard = new Set(
    report.rounds.flatMap(({ round, proposal, prepares, commits, roundChanges }) => [
      ...(proposal === undefined ? [] : [proposerOf(report.height, round, n)]),
      ...prepares,
      ...commits,
      ...roundChanges,
    ]),
  )
  const proposers = Array.from({ length: Math.min(lastRound, n) }, (_, round) =>
    proposerOf(report.height, round, n),
  )
  return proposers.filter((index) => !heard.has(index)).sort((a, b) => a - b)
}

export interface PastHeight {
  readonly height: number
  /** Milliseconds from when this node started consensus on this height until it finalised the block. */
  readonly tookMs: number
  /** Number of rounds. 1 if no round timed out or was skipped. */
  readonly rounds: number
  /** The absent proposers that have made this height slow. */
  readonly late: readonly string[]
}

/**
 * How slow a height was, expressed as a log level. `info`: the height took at least as long as one round
 * timeout. `warn`: it took longer than `computeStallLimitMs`, the time after which a node counts as stuck.
 */
export type SlowHeightLevel = 'none' | 'info' | 'warn'

interface Series {
  readonly first: number
  last: number
  slow: number
  late: readonly string[]
  level: 'info' | 'warn'
  readonly begunAt: number
  lastSlowAt: number
  loggedAt: number
}

/**
 * Logs slow heights without flooding the log. While one of n validators is slow, so is every n-th
 * height. So this class logs only the first slow height, an hourly summary, and the return to
 * normal. It also logs a height if a validator is late that was not late before, or if the slowness reaches
 * the level `warn` for the first time.
 */
export class SlowHeightLog {
  readonly #logger: Logger
  #series: Series | undefined

  constructor(logger: Logger) {
    this.#logger = logger
  }

  record(height: PastHeight, slowness: SlowHeightLevel, now: number): void {
    if (slowness === 'none') this.#endSeriesIfOver(now)
    else this.#extendSeries(height, slowness, now)
  }

  #endSeriesIfOver(now: number): void {
    const series = this.#series
    if (series === undefined || now - series.lastSlowAt < SLOW_HEIGHTS_OVER_MS) return
    this.#series = undefined
    // Omit the summary if only one height was slow, because that height has its own log line.
    if (series.slow > 1)
      this.#logger.info('heights are no longer slow', summariseSlowHeights(series, series.lastSlowAt))
  }

  #extendSeries(past: PastHeight, slowness: Series['level'], now: number): void {
    const { height, late } = past
    const isFirst = this.#series === undefined
    this.#series ??= {
      first: height,
      last: height,
      slow: 0,
      late: [],
      level: 'info',
      begunAt: now,
      lastSlowAt: now,
      loggedAt: now,
    }
    const series = this.#series
    const isWorse = slowness === 'warn' && series.level === 'info'
    const newNames = late.filter((name) => !series.late.includes(name))

    series.last = height
    series.slow++
    series.late = [...series.late, ...new Set(newNames)]
    series.lastSlowAt = now
    if (isWorse) series.level = 'warn'

    if (isFirst || isWorse || newNames.length > 0)
      this.#logger[slowness]('a height was slow', { ...past, why: describePastSlowHeight(past) })
    else if (now - series.loggedAt >= SLOW_HEIGHTS_REMINDER_MS) {
      series.loggedAt = now
      this.#logger[series.level]('heights are slow', summariseSlowHeights(series, now))
    }
  }
}

function summariseSlowHeights(
  { first, last, begunAt, late, slow }: Series,
  now: number,
): Record<string, unknown> {
  const heights = last - first + 1
  const who = describeAwaited(late)
  const why = `${slow} of ${heights} heights within ${durationText(now - begunAt)} lost a round or more${who}`
  return { slow, heights, late, why }
}

export function describePastSlowHeight({ height, tookMs, rounds, late }: PastHeight): string {
  const who = describeAwaited(late)
  return `height ${height} took ${(tookMs / 1000).toFixed(1)} s and ${rounds} round${rounds === 1 ? '' : 's'}${who}`
}

function describeAwaited(late: readonly string[]): string {
  return late.length === 0 ? '' : `, waiting for ${listText(late)}`
}
