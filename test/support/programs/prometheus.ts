/** Prometheus and promtool, with which tests check metrics, alerts and dashboards. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { ROOT } from '../source/source-files.ts'
import { findProgram, type MachineRequirement } from './needs.ts'

/** The alert rules that operators load. */
export const ALERTS: string = join(ROOT, 'ops/prometheus/alerts.yml')

export const PROMETHEUS: MachineRequirement = {
  name: "Debian's package prometheus",
  isMet: ['prometheus', 'promtool'].every((name) => findProgram(name) !== undefined),
}

/** Returns promtool's complaints; empty if there are none. */
export function promtool(...args: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync('promtool', args, { encoding: 'utf8' })
  return status === 0 ? '' : `${stdout}${stderr}${error ?? ''}` || `promtool ended with ${status}`
}
