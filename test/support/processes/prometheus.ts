/** A real Prometheus that scrapes real nodes and looks after the rules that operators load. */
import { strict as assert } from 'node:assert'
import { type ChildProcess, spawn } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ALERTS } from '../programs/prometheus.ts'
import { reservePorts } from './ports.ts'
import { until } from './processes.ts'

export interface Prometheus {
  /** The values of an expression now, by the label `instance`. */
  query(expression: string): Promise<ReadonlyMap<string, number>>
  /** Alerts that fire, as `name`, `name validator` or `name code`, sorted. */
  firing(): Promise<readonly string[]>
  stop(): Promise<void>
}

/**
 * Starts it in a directory; resolves when it answers. Rules are as they are, but do not wait for a minute
 * before they fire. A scrape fails if it takes longer than `interval`.
 */
export async function startPrometheus(
  directory: string,
  nodes: readonly string[],
  interval = '1s',
): Promise<Prometheus> {
  const rules = join(directory, 'alerts.yml')
  writeFileSync(rules, readFileSync(ALERTS, 'utf8').replace(/^( +for:) \w+$/gm, '$1 1s'))
  const config = join(directory, 'prometheus.yml')
  const targets = nodes.map((url) => new URL(url).host)
  const settings = {
    global: { scrape_interval: interval, scrape_timeout: interval, evaluation_interval: '1s' },
    rule_files: [rules],
    scrape_configs: [{ job_name: 'psephos', static_configs: [{ targets }] }],
  }
  writeFileSync(config, JSON.stringify(settings))
  const port = await reservePorts(1)
  const child = spawn(
    'prometheus',
    [
      `--config.file=${config}`,
      `--storage.tsdb.path=${join(directory, 'prometheus')}`,
      `--web.listen-address=127.0.0.1:${port}`,
      '--log.level=warn',
    ],
    { stdio: ['ignore', 'ignore', 'pipe'] },
  )
  const kill = (): boolean => child.kill('SIGKILL')
  process.once('exit', kill)
  let log = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    log = (log + text).slice(-5000)
  })
  const ask = async <T>(path: string): Promise<T> => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`)
    assert.ok(answer.ok, `${path}: ${answer.status}`)
    return ((await answer.json()) as { readonly data: T }).data
  }
  await until('Prometheus answers', async () => {
    assert.equal(child.exitCode, null, log)
    return fetch(`http://127.0.0.1:${port}/-/ready`).then(
      ({ ok }) => ok || undefined,
      () => undefined,
    )
  })
  return {
    query: async (expression) => {
      const path = `/api/v1/query?query=${encodeURIComponent(expression)}`
      const { result } = await ask<{ readonly result: readonly Sample[] }>(path)
      return new Map(result.map(({ metric, value }) => [metric.instance ?? '', Number(value[1])]))
    },
    firing: async () => {
      const { alerts } = await ask<{ readonly alerts: readonly Alert[] }>('/api/v1/alerts')
      return alerts
        .filter(({ state }) => state === 'firing')
        .map(({ labels }) => [labels.alertname, labels.validator, labels.code].filter(Boolean).join(' '))
        .sort()
    },
    stop: async () => {
      process.off('exit', kill)
      await ended(child)
    },
  }
}

/** Returns the alerts of the operator's tasks that fire, as `name code`. */
export async function firingTasks(prometheus: Prometheus): Promise<readonly string[]> {
  return (await prometheus.firing()).filter((alert) => alert.startsWith('PsephosTask'))
}

interface Sample {
  readonly metric: Readonly<Record<string, string>>
  readonly value: readonly [number, string]
}

interface Alert {
  readonly state: string
  readonly labels: Readonly<Record<string, string>>
}

function ended(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null) return Promise.resolve()
  return new Promise((resolve) => {
    child.once('exit', () => resolve())
    child.kill('SIGTERM')
  })
}
