/** Dashboards and alerts against the metrics that a node has. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { allMetrics, namesIn } from '../../support/node/metrics.ts'
import { allAlerts, DASHBOARD_FILES, expressionsIn, metricsOf } from '../../support/node/monitoring.ts'
import { ROOT } from '../../support/source/source-files.ts'

describe('dashboards and alerts', () => {
  let known: ReadonlySet<string> = new Set()
  before(async () => {
    const text = await allMetrics()
    // A histogram has samples under other names than its own.
    const parts = ['bucket', 'sum', 'count'].flatMap((part) =>
      namesIn(text, 'histogram').map((name) => `${name}_${part}`),
    )
    known = new Set([...namesIn(text), ...parts, 'up'])
  })
  const unknownIn = (expression: string): readonly string[] =>
    metricsOf(expression).filter((name) => !known.has(name))

  it('ask for metrics that exist', () => {
    assert.deepEqual(unknownIn('rate(psephos_no_such[1m]) > on (job) psephos_pool_size{a="psephos_b"}'), [
      'psephos_no_such',
    ])
    for (const [name, text] of DASHBOARD_FILES)
      for (const expression of expressionsIn(text)) assert.deepEqual(unknownIn(expression), [], name)
    for (const { alert, expr } of allAlerts()) assert.deepEqual(unknownIn(expr), [], alert)
  })

  it('show only the network and the nodes that the reader chooses', () => {
    const unfiltered =
      /\b(?:up|(?:psephos|process|nodejs|libp2p)_\w+)\b(?!\{job=~"\.\*",instance=~"\.\*",network_id=~"\.\*\|")/
    assert.match('rate(psephos_pool_size[1m])', unfiltered)
    for (const [name, text] of DASHBOARD_FILES)
      for (const expression of expressionsIn(text)) assert.doesNotMatch(expression, unfiltered, name)
  })

  it('show no old figure of a dead node as current', () => {
    const { panels } = JSON.parse(DASHBOARD_FILES.get('overview.json') ?? '') as {
      readonly panels: readonly { type: string; title: string; targets: readonly { instant?: boolean }[] }[]
    }
    const old = panels.filter(
      ({ type, targets }) => type === 'stat' && targets.some(({ instant }) => !instant),
    )
    assert.deepEqual(
      old.map(({ title }) => title),
      [],
    )
  })

  it('say what to do, how urgent it is, and have a test each', () => {
    const tests = readFileSync(join(ROOT, 'ops/prometheus/alerts.test.yml'), 'utf8')
    for (const { alert, labels, annotations } of allAlerts()) {
      assert.match(labels?.severity ?? '', /^(?:critical|warning)$/, alert)
      assert.ok(annotations?.summary && annotations.description, alert)
      assert.ok(tests.includes(`alertname="${alert}"`), `${alert} is tested in alerts.test.yml`)
    }
  })
})
