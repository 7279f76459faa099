/**
 * Serves a daemon's metrics in the Prometheus text format. The node behaves the same with and without
 * metrics. Metrics are off unless `httpListen` is set. A metric's help says what it is, and after "Bad:"
 * which values are alarming. docs/reference/metrics.md is generated from these texts.
 */

import { prometheusMetrics } from '@libp2p/prometheus-metrics'
import { collectDefaultMetrics, Registry } from 'prom-client'
import { MAX_HEIGHT } from '../../../consensus/limits.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { listElectionBriefs } from '../../../core/ledger/state/state.ts'
import type { Libp2pOptions } from '../../../network/peers/host.ts'
import type { Transport } from '../../../network/types.ts'
import type { ChainDatabase } from '../../../storage/types.ts'
import type { KeyHolder } from '../../keys/key-holder.ts'
import type { Meter } from '../../system/meter.ts'
import type { Clock } from '../../system/time/clock.ts'
import type { OperatorEndpoint } from '../api/server.ts'
import { LAG_SAMPLE_MS } from '../health/limits.ts'
import type { HomeFacts } from '../health/operator-tasks.ts'
import {
  createNodeEventMeter,
  createSizeUpdater,
  instrumentDatabase,
  instrumentTransport,
  registerBlockMetrics,
} from './events.ts'
import { type RunningHistory, startMetricsHistory } from './history.ts'
import { Instruments } from './instruments.ts'
import type { MonitoredNode } from './monitored-node.ts'
import { createGaugeUpdater, createMissedBlockCounter } from './readings.ts'

/** The number of digits of the network's id in the label `network_id`. An event's cursor begins with the same. */
const NETWORK_LABEL_DIGITS = 16

interface CountedPorts {
  readonly database: ChainDatabase
  readonly transport: Transport
}

export interface Metrics {
  readonly meter: Meter
  readonly registry: Registry
  readonly host: Required<Pick<Libp2pOptions, 'metrics' | 'onOverflow'>>
  /** Wraps the ports, so that their use is counted. */
  instrumentPorts(ports: CountedPorts): CountedPorts & { readonly meter: Meter }
  /** Creates the HTTP endpoint `/metrics` for a running node. It calls `loadHome` at each request. */
  createEndpoint(
    node: MonitoredNode,
    ports: { readonly keyHolder: Pick<KeyHolder, 'lastSlot'>; readonly database: ChainDatabase },
    loadHome?: () => Promise<HomeFacts>,
  ): OperatorEndpoint
  /** Starts to keep the last hour of a running node, for the HTTP endpoint `/history`. */
  startHistory(node: MonitoredNode, clock: Clock): RunningHistory
}

export function createMetrics(): Metrics {
  const instruments = new Instruments()
  const { registry } = instruments
  // By default, prom-client would wake the process 100 times a second to sample the event loop.
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: LAG_SAMPLE_MS })

  const hostRegistry = new Registry()
  const dropped = instruments.counter(
    'gossip_dropped_total',
    'Gossip ignored because too much waits. Bad: if it grows, the node is too slow, or a peer floods ' +
      'it.',
    'topic',
  )
  const meter = createNodeEventMeter(instruments, () => performance.now())

  return {
    meter,
    registry,
    host: {
      metrics: prometheusMetrics({ registry: hostRegistry, collectDefaultMetrics: false }),
      onOverflow: (topic) => dropped.inc({ topic }),
    },
    instrumentPorts: (ports) => ({
      meter,
      database: instrumentDatabase(ports.database, instruments),
      transport: instrumentTransport(ports.transport, instruments),
    }),
    startHistory: (node, clock) => startMetricsHistory({ node, registry, hostRegistry, clock }),
    createEndpoint: (node, { keyHolder, database }, loadHome) => {
      // The name `network` would clash with a label that operators give their targets.
      const labels = { network_id: toHex(node.chain.state().networkId).slice(0, NETWORK_LABEL_DIGITS) }
      for (const labelled of [registry, hostRegistry]) labelled.setDefaultLabels(labels)

      const updateGauges = createGaugeUpdater(instruments)
      const countMissed = createMissedBlockCounter(instruments)
      const updateSize = createSizeUpdater(database, instruments)
      registerBlockMetrics(node.chain, instruments)
      return {
        path: '/metrics',
        answer: async () => {
          const [home] = await Promise.all([loadHome?.(), updateSize()])
          const signedHeight = keyHolder.lastSlot()?.height
          const snapshot = {
            home,
            report: node.diagnostics(),
            vitals: node.vitals(),
            queues: node.queues(),
            elections: listElectionBriefs(node.chain.state()),
            // A restored validator's last-signed record reports `MAX_HEIGHT` while it is locked
            // (`../../safety/signing-recovery.ts`). The real height is then unknown.
            signedHeight: signedHeight === MAX_HEIGHT ? undefined : signedHeight,
          }

          updateGauges(snapshot)
          countMissed(snapshot)
          const body = `${await registry.metrics()}\n${await renderLibp2pMetrics(hostRegistry)}`
          return { status: 200, contentType: registry.contentType, body }
        },
      }
    },
  }
}

/**
 * The libp2p metrics that `/metrics` shows. None of their labels identifies a peer (T38). If several daemons
 * run in one process, only the last daemon's values are complete.
 */
export const LIBP2P_METRICS: Readonly<Record<string, string>> = {
  libp2p_data_transfer_bytes_total:
    'Bytes by protocol and direction; global is the sum. Bad: near the capacity of the line.',
  libp2p_protocol_streams_total: 'Open streams by protocol and direction. Bad: grows without end.',
  libp2p_connection_manager_connections: 'Connections by direction. Bad: inbound pending near 256.',
  libp2p_connection_manager_dials_total: 'Connections begun.',
  libp2p_connection_manager_dial_errors_total:
    'Failed connections. Bad: growth means a wrong peer address, or a firewall.',
  libp2p_connection_manager_dials_inbound_errors_total: 'Failed inbound connections, by reason.',
  libp2p_connection_manager_dials_outbound_errors_total: 'Failed outbound connections, by reason.',
  libp2p_connection_monitor_ping_time_milliseconds: 'Response time of all peers. Bad: above 500.',
  libp2p_noise_xxhandshake_error_total:
    'Failed encryption handshakes. Bad: growth means that something other than a node connects.',
  libp2p_tcp_listener_events_total: 'Events at the TCP ports.',
  libp2p_tcp_listener_errors_total: 'Errors at the TCP ports. Bad: grows.',
  libp2p_websockets_listener_events_total: 'Events at the WebSocket ports.',
  libp2p_websockets_listener_errors_total: 'Errors at the WebSocket ports. Bad: grows.',
}

async function renderLibp2pMetrics(registry: Registry): Promise<string> {
  const texts: string[] = []
  for (const name of Object.keys(LIBP2P_METRICS))
    if (registry.getSingleMetric(name)) texts.push(`${await registry.getSingleMetricAsString(name)}\n`)
  return texts.join('\n')
}
