/**
 * Keeps a few metrics of the last hour in memory, so that the dashboard's graphs are full when it opens. The
 * counts come from the instruments of `/metrics`, so both agree. A sample reads no disk and sends nothing.
 */

import type { Registry } from 'prom-client'
import { sumOf } from '../../../core/base/collections.ts'
import { memoize } from '../../../core/base/memoize.ts'
import { present } from '../../../core/base/present.ts'
import { listElectionBriefs, type State } from '../../../core/ledger/state/state.ts'
import { measureResidentBytes } from '../../system/process/resident-memory.ts'
import type { Clock, Timer } from '../../system/time/clock.ts'
import { HISTORY_INTERVAL_MS, MAX_HISTORY_SAMPLES } from '../api/limits.ts'
import { createJsonResponse, type OperatorEndpoint } from '../api/server.ts'
import type { HistorySample, MetricsHistory } from '../api/types.ts'
import type { MonitoredNode } from './monitored-node.ts'
import { countBallotsOnBoards } from './readings.ts'

export interface RunningHistory {
  readonly endpoint: OperatorEndpoint
  stop(): void
}

interface Sources {
  readonly node: Pick<MonitoredNode, 'chain' | 'mempool' | 'vitals'>
  readonly registry: Registry
  /** The metrics of libp2p. */
  readonly hostRegistry: Registry
  readonly clock: Clock
}

/** Takes a sample now and then at each interval, until it is stopped. */
export function startMetricsHistory(sources: Sources): RunningHistory {
  const { clock } = sources
  const startedAt = clock.now()
  const origin = clock.monotonic()
  const uptimeMs = (): number => Math.round(clock.monotonic() - origin)
  const samples: HistorySample[] = []
  let timer: Timer

  const takeSample = async (): Promise<void> => {
    timer = clock.setTimer(HISTORY_INTERVAL_MS, () => void takeSample())
    samples.push({ uptimeMs: uptimeMs(), ...(await takeMetricsSample(sources)) })
    if (samples.length > MAX_HISTORY_SAMPLES) samples.shift()
  }
  void takeSample()

  const answer: OperatorEndpoint['answer'] = ({ after }) => {
    // A missing or malformed value selects all samples.
    const lastKnownMs = typeof after === 'string' && /^\d+$/.test(after) ? Number(after) : -1
    const history: MetricsHistory = {
      startedAt,
      uptimeMs: uptimeMs(),
      samples: samples.filter((sample) => sample.uptimeMs > lastKnownMs),
    }
    return createJsonResponse(history)
  }
  return { endpoint: { path: '/history', answer }, stop: () => timer.cancel() }
}

/** A resting node keeps its state, so it need not visit all elections for each sample. */
const countAllBallots = memoize((state: State) => countBallotsOnBoards(listElectionBriefs(state)))

async function takeMetricsSample({
  node,
  registry,
  hostRegistry,
}: Sources): Promise<Omit<HistorySample, 'uptimeMs'>> {
  const { diskFreeBytes, isCatchingUp } = node.vitals()
  const gauges = {
    isCatchingUp,
    ballots: countAllBallots(node.chain.state()),
    mempool: node.mempool.size,
    ...present({ diskFreeBytes }),
  }
  const nodeBytes = measureResidentBytes()
  const memoryBytes = nodeBytes && nodeBytes + (await sumSeries(registry, 'psephos_pages_memory_bytes'))

  const isWorkingTime = ({ metricName, labels }: Series): unknown =>
    metricName?.endsWith('_sum') && labels.step !== 'waiting-for-work'
  const sumTraffic = (protocol: string): Promise<number> =>
    sumSeries(hostRegistry, 'libp2p_data_transfer_bytes_total', ({ labels }) => labels.protocol === protocol)

  return {
    ...gauges,
    ...present({ memoryBytes }),
    blocks: await sumSeries(registry, 'psephos_consensus_blocks_total'),
    rounds: await sumSeries(registry, 'psephos_consensus_rounds_total'),
    consensusMs: Math.round(
      1000 * (await sumSeries(registry, 'psephos_consensus_step_duration_seconds', isWorkingTime)),
    ),
    receivedBytes: await sumTraffic('global received'),
    sentBytes: await sumTraffic('global sent'),
  }
}

/** One line of `/metrics`. Only the lines of a histogram have names of their own. */
interface Series {
  readonly metricName?: string
  readonly labels: Readonly<Partial<Record<string, string | number>>>
  readonly value: number
}

/** Adds up the wanted series of a metric. A metric that is not registered has none. */
async function sumSeries(
  registry: Registry,
  name: string,
  isWanted: (series: Series) => unknown = () => true,
): Promise<number> {
  const series: readonly Series[] = (await registry.getSingleMetric(name)?.get())?.values ?? []
  return sumOf(series.filter(isWanted), ({ value }) => value)
}
