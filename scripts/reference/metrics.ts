/**
 * Generates `metrics.md` from the metrics that a node and an enrolment server register, and from the alerts.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Registry } from 'prom-client'
import { parse } from 'yaml'
import { registerGauges } from '../../apps/enrolment/serving/metrics.ts'
import { Instruments } from '../../node/monitoring/metrics/instruments.ts'
import { createMetrics, LIBP2P_METRICS } from '../../node/monitoring/metrics/metrics.ts'
import { createWebMetrics } from '../../node/web-host/metrics.ts'
import { startMetered } from '../../test/support/node/metrics.ts'
import { aNodeNetwork } from '../../test/support/node/node-network.ts'
import { ROOT } from '../build/settings.ts'
import { code, fenced, page, paragraph, table } from './markdown.ts'

/** The metrics of prom-client, which registers other ones on each system. A test compares them on Linux. */
const PROCESS_METRICS: Readonly<Record<string, string>> = {
  'nodejs_eventloop_lag_*':
    'Delay of the event loop: now, and since the last reading. The latter values include the 0.1 seconds ' +
    'between two samples. Bad: p99 above 0.25 means that the machine is too slow or shared.',
  'process_cpu_*':
    'Processor time of the node and its web server. Its rate is the number of busy cores. Bad: near the number of cores.',
  'process_*_bytes':
    "Memory of the node. The resident memory includes its web server. Bad: near the machine's.",
  nodejs_external_memory_bytes: 'Memory outside the JavaScript heap.',
  'nodejs_heap_*': 'The JavaScript heap, and its parts by space. Bad: the used size grows for days.',
  nodejs_gc_duration_seconds:
    'Pauses for garbage collection. Bad: major above 0.25, except in a large count.',
  'process_*_fds': 'Open files and sockets, and their limit. Bad: near the limit.',
  process_start_time_seconds: 'Start of the process. Bad: an unexpected change means that it crashed.',
  nodejs_version_info: 'The version of Node.js.',
  'nodejs_active_*': 'What the process waits for, by type. Bad: grows without end.',
}

interface Alert {
  readonly alert: string
  readonly expr: string
  readonly for?: string
  readonly labels: { readonly severity: string }
  readonly annotations: { readonly summary: string; readonly description: string }
}

export async function metricsPage(): Promise<string> {
  const desk = new Instruments()
  registerGauges(desk)
  const others = Object.entries({ ...LIBP2P_METRICS, ...PROCESS_METRICS })
  return page(
    'Metrics and alerts',
    paragraph(`A node serves its metrics for Prometheus at \`/metrics\` if it has the [setting](settings.md)
      \`httpListen\`, and an enrolment server if it has \`metrics\`. They reveal nothing about single
      voters or connections. Each series of a node has the label \`network_id\`, with the first 16 digits of
      its network's id.`),
    '## A node',
    ownTable(await nodeRegistry()),
    "## A node's libraries",
    table(
      ['metric', 'meaning', 'a bad value'],
      others.map(([name, help]) => [code(name), ...cellsOf(help)]),
    ),
    '## An enrolment server',
    ownTable(desk.registry),
    '## Alerts',
    paragraph(`These are the rules of [alerts.yml](../../ops/prometheus/alerts.yml). A critical alert is worth
      waking an operator, and a warning can wait.`),
    alertSections(),
  )
}

/** Starts a node in memory, because its parts register their metrics when they start. */
async function nodeRegistry(): Promise<Registry> {
  const [metrics, network] = [createMetrics(), aNodeNetwork(1)]
  createWebMetrics(metrics.registry)
  await startMetered(network, 0, metrics)
  await network.stopAll()
  return metrics.registry
}

function ownTable(registry: Registry): string {
  const own = registry.getMetricsAsArray().filter(({ name }) => name.startsWith('psephos_'))
  const rows = own
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((metric) => {
      const labels = (metric as { labelNames?: readonly string[] }).labelNames?.map(code).join(', ')
      return [code(metric.name), `${metric.type}${labels && ` by ${labels}`}`, ...cellsOf(metric.help)]
    })
  return table(['metric', 'type', 'meaning', 'a bad value'], rows)
}

function cellsOf(help: string): readonly string[] {
  const [meaning = '', bad = ''] = help.split(' Bad: ')
  return [meaning, bad.replace(/\.$/, '')]
}

function alertSections(): readonly string[] {
  const file = readFileSync(join(ROOT, 'ops/prometheus/alerts.yml'), 'utf8')
  const { groups } = parse(file) as { groups: readonly { rules: readonly Alert[] }[] }
  const plain = (text: string): string =>
    text.replace(/\{\{ \$(?:labels\.)?(\w+).*?\}\}/g, (_, name: string) => name.toUpperCase())
  return groups
    .flatMap(({ rules }) => rules)
    .flatMap(({ alert, expr, for: wait, labels, annotations }) => [
      `### ${alert}`,
      paragraph(plain(`**${annotations.summary}** ${annotations.description}`)),
      `The alert has the severity ${code(labels.severity)}, and fires if this holds${wait ? ` for ${wait}` : ''}:`,
      fenced('promql', expr),
    ])
}
