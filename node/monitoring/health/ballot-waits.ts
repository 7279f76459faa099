/**
 * Times each ballot from its arrival at this node until its block is stored here. The stages add up to the wait:
 *
 * - `verification`: its proofs are verified, or wait for a thread.
 * - `mempool`: it waits for a place in the mempool, and later for a proposal.
 * - `consensus`: the validators agree on its block.
 * - `disk`: the part of the last two in which this node writes its database, WAL or last-signed record.
 *
 * The mempool and consensus only note times. This file reads them after each block, and keeps sums for each block.
 */
import { proposerOf, quorum } from '../../../consensus/quorum.ts'
import { addTo, objectFrom, sumOf } from '../../../core/base/collections.ts'
import { present } from '../../../core/base/present.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import type { CommittedBlock } from '../../chain/chain.ts'
import type { ValidatorSets } from '../../chain/validators/validator-sets.ts'
import type { ConsensusReactor } from '../../consensus/reactor.ts'
import type { BallotTimes } from '../../mempool/ballot-times.ts'
import type { Mempool } from '../../mempool/mempool.ts'
import {
  BALLOT_STAGES,
  type BallotOrigin,
  type BallotStage,
  type Meter,
  type StageTimes,
} from '../../system/meter.ts'
import type { Clock } from '../../system/time/clock.ts'
import type { DiskTimer } from './disk-timer.ts'
import { MIN_SLOW_BLOCKS, SLOW_BALLOT_MS, WAIT_BOUNDS_MS, WAIT_WINDOW_MS } from './limits.ts'
import type { Vitals } from './vitals.ts'
import { findWaitCause, type RecentWaits, type WaitFigures, type WaitReport } from './wait-cause.ts'

export interface BallotWaitsDependencies {
  readonly clock: Pick<Clock, 'monotonic'>
  readonly mempool: Pick<Mempool, 'findTimes' | 'findOldestBallot' | 'waitingBallotCount' | 'verifyingCount'>
  readonly consensus: Pick<ConsensusReactor, 'buildHeightReport'>
  readonly disk: Pick<DiskTimer, 'busyMsUntil' | 'measureWriteMs'>
  readonly meter: Pick<Meter, 'recordBallotWait'>
}

/** A number of ballots, and the sums of their times in each stage and of their waits for a place. */
type StageSums = Record<BallotStage | 'ballots' | 'place', number>

/** The ballots of one origin in one block. */
interface BlockWaits {
  readonly at: number
  readonly origin: BallotOrigin
  /** The number of ballots by the least of `WAIT_BOUNDS_MS` that their wait does not exceed. */
  readonly counts: Map<number, number>
  readonly all: StageSums
  readonly slow: StageSums
}

interface TimedBlock {
  readonly at: number
  readonly waits: readonly BlockWaits[]
  readonly queued: number
  /** The first proposer, and the time until its proposal, or else the last one. Absent if this node saw none. */
  readonly turn?: { readonly name: string; readonly ms: number } | undefined
  /** How long the block waited for each validator that completed a quorum. */
  readonly voteMs: ReadonlyMap<string, number>
}

export class BallotWaits {
  readonly #validatorSets: Pick<ValidatorSets, 'currentAmendedGenesis'>
  readonly #dependencies: BallotWaitsDependencies
  /** The validators and parameters of the height that is not final yet. */
  #genesis: Genesis
  #blocks: readonly TimedBlock[] = []

  constructor(
    validatorSets: Pick<ValidatorSets, 'currentAmendedGenesis'>,
    dependencies: BallotWaitsDependencies,
  ) {
    this.#validatorSets = validatorSets
    this.#dependencies = dependencies
    this.#genesis = validatorSets.currentAmendedGenesis()
  }

  /** Times a block and its ballots. Call it before the mempool and consensus forget them. */
  afterCommit({ height, block }: CommittedBlock): void {
    const { clock, consensus, mempool } = this.#dependencies
    const at = clock.monotonic()
    const progress = consensus.buildHeightReport()
    const { begunAt, arrivals } = progress?.report.height === height ? progress : {}
    const names = this.#genesis.validators.map(({ name }) => name)

    const voteMs = new Map<string, number>()
    for (const votes of arrivals ? [arrivals.prepare, arrivals.commit] : []) {
      const [last, before] = [...votes]
        .sort(([, a], [, b]) => a - b)
        .slice(0, quorum(names.length))
        .reverse()
      if (last && before && votes.size >= quorum(names.length))
        addTo(voteMs, names[last[0]] ?? '', last[1] - before[1])
    }

    const proposedAt = arrivals && Math.max(...arrivals.proposal.values())
    const hasProposal = proposedAt !== undefined && begunAt !== undefined && proposedAt >= begunAt
    const first = proposerOf(height, 0, names.length)
    const turn = hasProposal
      ? { name: names[first] ?? '', ms: (arrivals?.proposal.get(first) ?? proposedAt) - begunAt }
      : undefined

    const waits = this.#timeBallots(block, hasProposal ? proposedAt : at, at)
    const held = mempool.waitingBallotCount + mempool.verifyingCount
    const queued = Math.max(0, held - sumOf(waits, ({ all }) => all.ballots))
    this.#blocks = [...this.#listRecentBlocks(), { at, waits, queued, turn, voteMs }]
    this.#genesis = this.#validatorSets.currentAmendedGenesis()
  }

  /** Returns the recent figures, and why ballots are slow if they are. */
  report({ validators, eventLoopLagMs = 0 }: Vitals): WaitReport {
    const { clock, mempool, disk } = this.#dependencies
    const now = clock.monotonic()
    const blocks = this.#listRecentBlocks()
    const oldest = mempool.findOldestBallot()
    const limitMs = this.#computeLimitMs()

    const figures: WaitFigures = present({
      limitMs,
      recent: summariseWaits(
        blocks.flatMap(({ waits }) => waits),
        limitMs,
      ),
      oldest: oldest && {
        ageMs: Math.round(now - oldest.receivedAt),
        stageMs: averageStages([{ ...this.#splitWait(oldest, now, now), ballots: 1, place: 0 }]),
      },
      queued: Math.max(0, ...blocks.map(({ queued }) => queued)),
      writeMs: Math.round(disk.measureWriteMs()),
      lagMs: Math.round(eventLoopLagMs),
      validators: validators
        .filter(({ isSilent }) => !isSilent)
        .map(({ name, isSelf, requestMs }) => ({
          name,
          isSelf,
          proposalMs: average(blocks.flatMap(({ turn }) => (turn?.name === name ? turn.ms : []))),
          voteMs: average(blocks.map(({ voteMs }) => voteMs.get(name) ?? 0)),
          ...present({ requestMs }),
        })),
    })
    return { ...figures, ...present({ cause: findWaitCause(figures) }) }
  }

  #timeBallots({ transactions }: CommittedBlock['block'], proposedAt: number, at: number): BlockWaits[] {
    const { mempool, meter } = this.#dependencies
    const batches = new Map<BallotTimes, number>()
    for (let i = 0; i < transactions.length; i++) {
      const times = mempool.findTimes(transactions[i]!.id)
      if (times !== undefined) addTo(batches, times)
    }

    const limitMs = this.#computeLimitMs()
    const byOrigin = new Map<BallotOrigin, BlockWaits>()
    for (const [times, ballots] of batches) {
      const { origin, receivedAt, offeredAt } = times
      const [waitMs, stageMs] = [at - receivedAt, this.#splitWait(times, proposedAt, at)]
      meter.recordBallotWait(origin, ballots, waitMs, stageMs)

      const waits = byOrigin.get(origin) ?? { at, origin, counts: new Map(), all: noSums(), slow: noSums() }
      byOrigin.set(origin, waits)
      addTo(waits.counts, WAIT_BOUNDS_MS.find((bound) => waitMs <= bound) ?? Math.ceil(waitMs), ballots)
      addStages(waits.all, stageMs, offeredAt - receivedAt, ballots)
      if (waitMs > limitMs) addStages(waits.slow, stageMs, offeredAt - receivedAt, ballots)
    }
    return [...byOrigin.values()]
  }

  /** Splits a wait that ends `at`. A proposal can arrive before this node has verified its ballots. */
  #splitWait(times: BallotTimes, proposedAt: number, at: number): StageTimes {
    const { disk } = this.#dependencies
    const verifiedAt = Math.min(times.verifiedAt, at)
    const takenAt = Math.max(verifiedAt, proposedAt)
    const diskWhenTaken = disk.busyMsUntil(takenAt)
    const earlyDiskMs = diskWhenTaken - disk.busyMsUntil(verifiedAt)
    const lateDiskMs = disk.busyMsUntil(at) - diskWhenTaken
    return {
      verification: verifiedAt - times.offeredAt,
      mempool: times.offeredAt - times.receivedAt + (takenAt - verifiedAt - earlyDiskMs),
      consensus: at - takenAt - lateDiskMs,
      disk: earlyDiskMs + lateDiskMs,
    }
  }

  /** A network whose genesis file asks for few blocks is not slow for that. */
  #computeLimitMs(): number {
    return Math.max(SLOW_BALLOT_MS, 2 * this.#genesis.parameters.blockIntervalMs)
  }

  #listRecentBlocks(): readonly TimedBlock[] {
    const since = this.#dependencies.clock.monotonic() - WAIT_WINDOW_MS
    return this.#blocks.filter(({ at }) => at > since)
  }
}

function summariseWaits(waits: readonly BlockWaits[], limitMs: number): RecentWaits | undefined {
  const ofClients = waits.filter(({ origin }) => origin === 'client')
  const hasClients = ofClients.length >= Math.min(MIN_SLOW_BLOCKS, waits.length - ofClients.length)
  const origin = hasClients ? 'client' : 'gossip'
  const chosen = waits.filter((block) => block.origin === origin)
  const ballots = sumOf(chosen, ({ all }) => all.ballots)
  if (ballots === 0) return undefined

  const counts = chosen.flatMap((block) => [...block.counts]).sort(([a], [b]) => b - a)
  let slower = 0
  const [p95Ms = 0] =
    counts.find(([, count]) => {
      slower += count
      return slower > ballots / 20
    }) ?? []

  const slow = chosen.filter((block) => block.slow.ballots > 0)
  const isSlow = p95Ms > limitMs && slow.length > 0
  const sums = chosen.map((block) => (isSlow ? block.slow : block.all))
  return {
    origin,
    ballots,
    p95Ms,
    slowBlocks: slow.length,
    slowForMs: Math.round((slow.at(-1)?.at ?? 0) - (slow[0]?.at ?? 0)),
    stageMs: averageStages(sums),
    placeMs: Math.round(sumOf(sums, ({ place }) => place) / sumOf(sums, (sum) => sum.ballots)),
  }
}

function noSums(): StageSums {
  return { ballots: 0, place: 0, verification: 0, mempool: 0, consensus: 0, disk: 0 }
}

function addStages(sums: StageSums, stageMs: StageTimes, placeMs: number, ballots: number): void {
  sums.place += ballots * placeMs
  sums.ballots += ballots
  for (const stage of BALLOT_STAGES) sums[stage] += ballots * stageMs[stage]
}

function averageStages(sums: readonly StageSums[]): StageTimes {
  const ballots = sumOf(sums, (sum) => sum.ballots)
  return objectFrom(BALLOT_STAGES, (stage) =>
    Math.round(sumOf(sums, (sum) => sum[stage]) / ballots),
  ) as StageTimes
}

function average(values: readonly number[]): number {
  return Math.round(sumOf(values, (value) => value) / Math.max(1, values.length))
}
