/**
 * Prometheus and promtool, from Debian's package `prometheus`. If they are missing, suites that need them are
 * skipped and stderr says so. If PSEPHOS_REQUIRE_INTEROP=1 is set, as in CI, the suites fail instead.
 */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { ROOT } from '../source/source-files.ts'

/** The alert rules that operators load. */
export const ALERTS: string = join(ROOT, 'ops/prometheus/alerts.yml')

/** For `before(function () { requirePrometheus(this) })`. */
export function requirePrometheus(context: Mocha.Context): void {
  if (!hasPrometheus()) context.skip()
}

/** Whether Prometheus is installed. If not, says on stderr what is not tested. */
export function hasPrometheus(): boolean {
  if (['prometheus', 'promtool'].every((name) => spawnSync(name, ['--version']).status === 0)) return true
  if (process.env.PSEPHOS_REQUIRE_INTEROP === '1')
    throw new Error('prometheus or promtool was not found, and PSEPHOS_REQUIRE_INTEROP=1 forbids skipping')
  process.stderr.write(
    "\n*** SKIPPED: prometheus or promtool was not found (Debian's package prometheus).\n" +
      '*** The tests of metrics, alerts and dashboards against them did NOT run.\n\n',
  )
  return false
}

/** Returns promtool's complaints; empty if there are none. */
export function promtool(...args: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync('promtool', args, { encoding: 'utf8' })
  return status === 0 ? '' : `${stdout}${stderr}${error ?? ''}` || `promtool ended with ${status}`
}
