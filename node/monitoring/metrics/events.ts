/** Counts events as they happen, for metrics. Labels name topics and protocols, never a peer (T38). */
import { sumOf } from '../../../core/base/collections.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { Transport } from '../../../network/types.ts'
import type { ChainDatabase } from '../../../storage/types.ts'
import type { Chain } from '../../chain/chain.ts'
import { BALLOT_STAGES, type BallotOrigin, type ConsensusStep, type Meter } from '../../system/meter.ts'
import { WAIT_BOUNDS_MS } from '../health/limits.ts'
import { type Instruments, LONG_TIMES, SHORT_TIMES } from './instruments.ts'

const MS_PER_SECOND = 1000

export function createNodeEventMeter(instruments: Instruments, now: () => number): Meter {
  const steps = instruments.histogram(
    'consensus_step_duration_seconds',
    'How long agreement stayed at a step. Bad: above 1 means slow proposers or links at ' +
      'waiting-for-proposal, a slow machine at checking, and a slow disk at finalised.',
    LONG_TIMES,
    'step',
  )
  const lateVotes = instruments.counter(
    'consensus_late_votes_total',
    'Votes that came after their height was over. Bad: if it grows as fast as blocks times validators, ' +
      'links are slow.',
    'kind',
  )
  const offered = instruments.counter(
    'pool_transactions_total',
    'Transactions that were offered, by outcome: accepted, known, busy, or why they were rejected. Bad: ' +
      'with many busy, voters must retry; many ballot-invalid mean a broken client or an attack.',
    'outcome',
  )
  const ballots = instruments.counter('verification_ballots_total', 'Ballots whose proofs were verified.')
  const refused = instruments.counter(
    'verification_dropped_total',
    'Ballots refused because too many wait. Bad: if it grows, give the node more cores.',
  )
  const waits = instruments.histogram(
    'verification_wait_seconds',
    'How long the first ballot of a batch waited for a thread. Bad: urgent above 0.25 means that ' +
      'proposals are checked late.',
    SHORT_TIMES,
    'urgency',
  )
  const jobs = instruments.histogram(
    'verification_job_seconds',
    'How long a thread was busy with a batch. The rate of its sum is the number of busy threads. Bad: ' +
      'that number is near verifierThreads.',
    SHORT_TIMES,
  )

  let current: { readonly step: ConsensusStep; readonly since: number } | undefined
  return {
    enterConsensusStep: (step) => {
      if (step === current?.step) return
      const at = now()
      if (current !== undefined) steps.observe({ step: current.step }, (at - current.since) / MS_PER_SECOND)
      current = step && { step, since: at }
    },
    countLateVote: (kind) => lateVotes.inc({ kind }),
    countOfferedTransactions: (outcome, count) => offered.inc({ outcome }, count),
    recordVerifiedBatch: ({ ballots: count, urgency, waitedMs, tookMs }) => {
      ballots.inc(count)
      waits.observe({ urgency }, waitedMs / MS_PER_SECOND)
      jobs.observe(tookMs / MS_PER_SECOND)
    },
    countRefusedBallots: (count) => refused.inc(count),
    recordBallotWait: createWaitRecorder(instruments),
  }
}

function createWaitRecorder(instruments: Instruments): Meter['recordBallotWait'] {
  const addWaitSeries = instruments.batchHistogram(
    'ballot_wait_seconds',
    "Time from a ballot's arrival here until its block is stored here. Voters notice that of the origin client; " +
      'the other is gossip. Bad: above 2 for one ballot in twenty; psephos status names the cause.',
    WAIT_BOUNDS_MS.map((ms) => ms / MS_PER_SECOND),
    'origin',
  )
  const addStageSeries = instruments.batchHistogram(
    'ballot_stage_seconds',
    'The parts of that wait: verification, mempool (until a proposal), consensus, and disk (the time in which ' +
      'this node writes and syncs). Bad: above 1.',
    LONG_TIMES,
    'origin',
    'stage',
  )
  const addSeries = (origin: BallotOrigin) => ({
    observeWait: addWaitSeries({ origin }),
    stages: BALLOT_STAGES.map((stage) => ({ stage, observe: addStageSeries({ origin, stage }) })),
  })

  const series = { client: addSeries('client'), gossip: addSeries('gossip') }
  return (origin, ballots, waitMs, stageMs) => {
    const { observeWait, stages } = series[origin]
    observeWait(waitMs / MS_PER_SECOND, ballots)
    for (const { stage, observe } of stages) observe(stageMs[stage] / MS_PER_SECOND, ballots)
  }
}

/** Returns a function that measures the database, and sets its gauge. A size that cannot be read is left out. */
export function createSizeUpdater(database: ChainDatabase, instruments: Instruments): () => Promise<void> {
  const size = instruments.gauge(
    'database_size_bytes',
    "Bytes on disk, by part: the segments with the blocks, and the database's tables without their latest writes.",
    'part',
  )
  return async () => {
    const [tables, segments] = await Promise.all([
      database
        .estimateRangeSize?.({ from: Uint8Array.of(0), to: Uint8Array.of(255, 255) })
        .catch(() => undefined),
      database.segments.list().catch(() => undefined),
    ])
    size.reset()
    if (tables !== undefined) size.set({ part: 'tables' }, tables)
    if (segments !== undefined)
      size.set(
        { part: 'segments' },
        sumOf([...segments.values()], (bytes) => bytes),
      )
  }
}

export function registerBlockMetrics(chain: Chain, instruments: Instruments): void {
  const intervals = instruments.histogram(
    'consensus_block_interval_seconds',
    'Time between a block and the one before, by the clocks of their proposers. Bad: above 2 while ' +
      'people vote.',
    LONG_TIMES,
  )
  const size = instruments.gauge('consensus_block_size_bytes', 'Bytes of the last block.')
  const rounds = instruments.counter(
    'consensus_rounds_total',
    'Rounds of the finalised heights, at least 1 each. The round of an absent proposer counts, although it ' +
      'is skipped. Bad: if it grows faster than the blocks while all validators are up, proposers are slow.',
  )
  const blocks = instruments.counter(
    'consensus_blocks_total',
    'Blocks that became final here. Bad: no growth.',
  )
  const transactions = instruments.counter('consensus_transactions_total', 'Transactions in final blocks.')

  let { time } = chain.state().head
  chain.onCommit(({ block, round, isInstalled }) => {
    // Skip the first block's interval, because weeks may pass between the genesis and the first block.
    if (block.header.height > 1 && !isInstalled) intervals.observe((block.header.time - time) / MS_PER_SECOND)
    time = block.header.time
    size.set(block.bytes.length)
    rounds.inc(round + 1)
    blocks.inc()
    transactions.inc(block.transactions.length)
  })
}

export function instrumentDatabase(database: ChainDatabase, instruments: Instruments): ChainDatabase {
  const reads = instruments.counter('storage_reads_total', 'Values read from the database.')
  const readBytes = instruments.counter('storage_read_bytes_total', 'Bytes of the values read.')
  const readSeconds = instruments.histogram(
    'storage_read_seconds',
    'Time to read one value. Bad: above 0.1.',
    SHORT_TIMES,
  )
  const writes = instruments.counter('storage_writes_total', 'Batches written and synced to disk.')
  const writtenBytes = instruments.counter('storage_written_bytes_total', 'Bytes of keys and values written.')
  const writeSeconds = instruments.histogram(
    'storage_write_seconds',
    'Time to write and sync a batch. Bad: above 0.1, the disk delays every block.',
    SHORT_TIMES,
  )

  const countRead = (value: Uint8Array | undefined): void => {
    reads.inc()
    readBytes.inc(value?.length ?? 0)
  }
  const { segments } = database
  return {
    ...database,
    segments: {
      ...segments,
      read: async (segment, position, length) => {
        const stopTimer = readSeconds.startTimer()
        const bytes = await segments.read(segment, position, length)
        stopTimer()
        countRead(bytes)
        return bytes
      },
      append: async (segment, position, bytes) => {
        const stopTimer = writeSeconds.startTimer()
        await segments.append(segment, position, bytes)
        stopTimer()
        writes.inc()
        writtenBytes.inc(bytes.length)
      },
    },
    get: async (key) => {
      const stopTimer = readSeconds.startTimer()
      const value = await database.get(key)
      stopTimer()
      countRead(value)
      return value
    },
    write: async (batch) => {
      const stopTimer = writeSeconds.startTimer()
      await database.write(batch)
      stopTimer()
      writes.inc()
      for (const operation of batch)
        writtenBytes.inc(operation.key.length + (operation.type === 'put' ? operation.value.length : 0))
    },
    entries: async function* (range) {
      for await (const entry of database.entries(range)) {
        countRead(entry[1])
        yield entry
      }
    },
  }
}

export function instrumentTransport(transport: Transport, instruments: Instruments): Transport {
  const received = instruments.counter(
    'gossip_messages_total',
    'Gossiped messages that were judged here, by verdict. Bad: many reject mean that a peer sends what ' +
      'no honest node forwards.',
    'topic',
    'verdict',
  )
  const receivedBytes = instruments.counter(
    'gossip_received_bytes_total',
    'Bytes of gossip received.',
    'topic',
  )
  const published = instruments.counter(
    'gossip_published_total',
    'Messages that this node gossiped itself.',
    'topic',
  )
  const publishedBytes = instruments.counter(
    'gossip_published_bytes_total',
    'Bytes of gossip published.',
    'topic',
  )
  const requested = instruments.counter(
    'network_requests_total',
    'Requests to peers, by protocol and outcome: done, or the code of the error. Bad: many timeout or ' +
      'unreachable.',
    'protocol',
    'outcome',
  )
  const served = instruments.counter(
    'network_served_total',
    'Requests of peers and clients, by protocol and outcome: done, refused, or failed. Bad: any failed; ' +
      'see the log.',
    'protocol',
    'outcome',
  )

  return {
    self: transport.self,
    addresses: () => transport.addresses(),
    start: () => transport.start(),
    stop: () => transport.stop(),
    peers: () => transport.peers(),
    isPersistent: (peer) => transport.isPersistent?.(peer) === true,
    dialFailuresOf: (peer) => transport.dialFailuresOf?.(peer),
    takeTurn: async (...turn) => transport.takeTurn?.(...turn),
    dial: (address, signal) => transport.dial(address, signal),
    penalise: (peer, points, reason) => transport.penalise(peer, points, reason),
    subscribe: (topic, handler) =>
      transport.subscribe(topic, async (from, payload) => {
        receivedBytes.inc({ topic }, payload.length)
        const verdict = await handler(from, payload)
        received.inc({ topic, verdict })
        return verdict
      }),
    publish: async (topic, payload) => {
      await transport.publish(topic, payload)
      published.inc({ topic })
      publishedBytes.inc({ topic }, payload.length)
    },
    handle: (protocol, handler) =>
      transport.handle(protocol, async function* (...request) {
        let outcome = 'done'
        try {
          yield* handler(...request)
        } catch (error) {
          outcome = error instanceof NetworkError ? 'refused' : 'failed'
          throw error
        } finally {
          served.inc({ protocol, outcome })
        }
      }),
    request: async function* (peer, protocol, request, signal) {
      let outcome = 'done'
      try {
        yield* transport.request(peer, protocol, request, signal)
      } catch (error) {
        outcome = error instanceof NetworkError ? error.code : 'failed'
        throw error
      } finally {
        requested.inc({ protocol, outcome })
      }
    },
  }
}
