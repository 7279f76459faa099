/** Metrics of the web pages. They count requests, and say nothing about who asked (T38). */
import { Counter, Gauge, type Registry } from 'prom-client'
import type { WebMeasurements } from './thread-messages.ts'

/**
 * Creates the metrics in a registry. Returns a function that updates them from a report by the web server's
 * thread.
 */
export function createWebMetrics(registry: Registry): (measurements: WebMeasurements) => void {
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

  return (measurements) => {
    for (const [key, count] of measurements.requests) {
      const [kind = '', outcome = ''] = key.split(' ')
      requests.inc({ kind, outcome }, count)
    }
    refused.inc(measurements.refused)
    waiting.set(measurements.waiting)
    connections.set(measurements.connections)

    // Remove the gauge if there is no certificate, because a gauge without labels would otherwise show 0.
    const { expiresAt, certificateFailures } = measurements
    if (expiresAt === undefined) expires.remove()
    else expires.set((expiresAt - Date.now()) / 1000)
    if (certificateFailures === undefined) failures.remove()
    else failures.set(certificateFailures)
  }
}
