/** Metrics of the web pages. They count requests, and say nothing about who asked (T38). */
import { readFileSync } from 'node:fs'
import { Counter, Gauge, type Registry } from 'prom-client'
import type { WebReport } from '../web-link/messages.ts'

/**
 * Creates the metrics in a registry, and adds the server's memory and processor time to those of the process.
 * Returns a function that takes each report, with the time at which the certificate expires.
 */
export function createWebMetrics(
  registry: Registry,
  getPid: () => number | undefined = () => undefined,
): (report: WebReport, expiresAt: number | undefined) => void {
  const registers = [registry]
  const requests = new Counter({
    name: 'psephos_pages_requests_total',
    help:
      'Requests to the web pages, by kind (file, question, api) and outcome. Bad: many busy mean more ' +
      'visitors than this node can answer; for any failed, see the log.',
    labelNames: ['kind', 'outcome'],
    registers,
  })
  const createGauge = (name: string, help: string): Gauge => new Gauge({ name, help, registers })
  const waiting = createGauge(
    'psephos_pages_waiting',
    'Questions of web pages that wait for this node. Bad: above 1,000, browsers are sent to other ' +
      'nodes.',
  )
  const connections = createGauge(
    'psephos_pages_connections',
    'Open connections to the web pages. Bad: near 8,192.',
  )
  const refused = new Counter({
    name: 'psephos_pages_connections_refused_total',
    help: 'Connections to the web pages that were closed for lack of room. Bad: grows.',
    registers,
  })
  const expires = createGauge(
    'psephos_pages_certificate_seconds',
    'Time until the certificate of the web pages expires. Bad: near 0; psephos status says what to do.',
  )
  const failures = createGauge(
    'psephos_pages_certificate_failures',
    'Failed attempts to get a certificate by ACME since the last success. Bad: above 0; the log gives ' +
      'the cause.',
  )

  new Gauge({
    name: 'psephos_pages_memory_bytes',
    help: "The web server's part of process_resident_memory_bytes. Bad: near 1 GB.",
    registers,
    collect() {
      this.set(readOwnMemory(getPid()))
    },
  })
  const resident = registry.getSingleMetric('process_resident_memory_bytes') as Collecting | undefined
  const collectNode = resident?.collect
  if (resident !== undefined)
    resident.collect = () => {
      collectNode?.call(resident)
      resident.inc(readOwnMemory(getPid()))
    }
  const addCpuTime = (name: string, microseconds: number): void =>
    (registry.getSingleMetric(`process_cpu_${name}_total`) as Counter | undefined)?.inc(microseconds / 1e6)

  return (report, expiresAt) => {
    for (const [kind, outcome, count] of report.requests) requests.inc({ kind, outcome }, count)
    refused.inc(report.refused)
    waiting.set(report.waiting)
    connections.set(report.connections)

    const { user, system } = report.cpu
    addCpuTime('user_seconds', user)
    addCpuTime('system_seconds', system)
    addCpuTime('seconds', user + system)

    // Remove the gauge if there is no certificate, because a gauge without labels would otherwise show 0.
    if (expiresAt === undefined) expires.remove()
    else expires.set((expiresAt - Date.now()) / 1000)
    if (report.acme === undefined) failures.remove()
    else failures.set(report.acme.failures)
  }
}

type Collecting = Gauge & { collect?: () => void }

/** Returns a process's resident bytes without Node.js' own file, which the node counts too. Only Linux tells it. */
function readOwnMemory(pid: number | undefined): number {
  try {
    return 1024 * Number(/^RssAnon:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0)
  } catch {
    return 0
  }
}
