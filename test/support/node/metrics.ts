/** Reads the output of `/metrics` in tests, and starts test nodes that have metrics. */
import { strict as assert } from 'node:assert'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { createMetrics, type Metrics } from '../../../node/monitoring/metrics/metrics.ts'
import { createWebMetrics } from '../../../node/web-host/metrics.ts'
import { aNodeNetwork, type NodeNetwork, nameOf } from './node-network.ts'

/** One line of the text format. */
export interface MetricSample {
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
  readonly value: number
}

/** Parses the samples of a text. Fails if a line has another form. */
export function readSamples(text: string): readonly MetricSample[] {
  const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'))
  return lines.map((line) => {
    const [, name, labels = '', value] = /^(\w+)(?:\{(.*)\})? (\S+)$/.exec(line) ?? []
    assert.ok(name !== undefined && value !== undefined, line)
    const pairs = [...labels.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map((match) => [match[1], match[2]])
    return { name, labels: Object.fromEntries(pairs), value: value === '+Inf' ? Infinity : Number(value) }
  })
}

/** Returns the sorted names of the metrics that a text declares, optionally only those of one type. */
export function namesIn(text: string, type = '\\w+'): readonly string[] {
  return [...text.matchAll(new RegExp(`^# TYPE (\\w+) ${type}$`, 'gm'))].map((match) => match[1]!).sort()
}

/** Starts validator `index` of a network with metrics. Returns a function that reads them. */
export async function startMetered(
  network: NodeNetwork,
  index: number,
  metrics: Metrics = createMetrics(),
): Promise<() => Promise<string>> {
  const { database, lastSigned } = network.disks[index]!
  const ports = metrics.instrumentPorts({ database, transport: network.hub.transport(nameOf(index)) })
  const { node } = await network.start(index, ports)
  const endpoint = metrics.createEndpoint(node, { keyHolder: lastSigned, database })
  return async () => (await endpoint.answer({})).body
}

/**
 * Returns the metrics of a node that also has a libp2p host with every kind of address. These are all metrics
 * that exist.
 */
export async function allMetrics(): Promise<string> {
  const metrics = createMetrics()
  const listen = ['/ip4/127.0.0.1/tcp/0', '/ip4/127.0.0.1/tcp/0/ws']
  const options = { networkId: new Uint8Array(32), listen, bootstrap: [], gossip: true }
  const host = await createLibp2pTransport({ ...options, ...metrics.host })
  createWebMetrics(metrics.registry)
  const network = aNodeNetwork(1)
  await host.start()
  try {
    const scrape = await startMetered(network, 0, metrics)
    await network.runUntil(() => network.height(0) > 1, 10_000, 'blocks')
    return await scrape()
  } finally {
    await network.stopAll()
    await host.stop()
  }
}
