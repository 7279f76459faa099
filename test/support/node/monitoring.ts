/** Reads the metrics that dashboards and alerts use. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { ALERTS } from '../programs/prometheus.ts'
import { ROOT } from '../source/source-files.ts'

/** The files of the dashboards, by name. */
export const DASHBOARD_FILES: ReadonlyMap<string, string> = new Map(
  readdirSync(join(ROOT, 'ops/grafana'))
    .sort()
    .map((name) => [name, readFileSync(join(ROOT, 'ops/grafana', name), 'utf8')]),
)

/** One alert. */
export interface AlertRule {
  readonly alert: string
  readonly expr: string
  readonly labels?: { readonly severity?: string }
  readonly annotations?: { readonly summary?: string; readonly description?: string }
}

/** Returns all alerts of a text in the format of Prometheus rules. */
export function alertsIn(text: string): readonly AlertRule[] {
  const { groups } = parse(text) as { readonly groups: readonly { readonly rules: readonly AlertRule[] }[] }
  return groups.flatMap(({ rules }) => rules)
}

/** Returns the alerts that operators load. */
export function allAlerts(): readonly AlertRule[] {
  return alertsIn(readFileSync(ALERTS, 'utf8'))
}

/** Returns every expression in a dashboard's JSON, with values in place of Grafana's variables. */
export function expressionsIn(text: string): readonly string[] {
  const { panels } = JSON.parse(text) as {
    readonly panels: readonly { readonly targets: readonly { readonly expr: string }[] }[]
  }
  return panels
    .flatMap(({ targets }) => targets.map(({ expr }) => expr))
    .map((expression) =>
      expression.replaceAll('$__rate_interval', '1m').replaceAll(/\$(?:job|instance|network)/g, '.*'),
    )
}

/** Returns the metrics that an expression names. Ignores strings and names of labels. */
export function metricsOf(expression: string): readonly string[] {
  const bare = expression.replace(/"[^"]*"/g, '""').replace(/\b(?:by|on) \([^)]*\)/g, '')
  return [...bare.matchAll(/\b(?:psephos|process|nodejs|libp2p)_\w+/g)].map(([name]) => name)
}
