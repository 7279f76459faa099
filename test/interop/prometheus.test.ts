/** What operators load into Prometheus and Grafana, judged by Prometheus' own tool. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parse } from 'yaml'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { DASHBOARD_FILES, expressionsIn } from '../support/node/monitoring.ts'
import { skipWithout } from '../support/programs/needs.ts'
import { ALERTS, PROMETHEUS, promtool } from '../support/programs/prometheus.ts'

interface RuleTest {
  readonly name?: string
  readonly input_series: readonly { readonly series: string; readonly values: string }[]
  readonly promql_expr_test: readonly {
    readonly expr: string
    readonly eval_time: string
    readonly exp_samples: readonly { readonly labels: string; readonly value: number }[]
  }[]
}

const TESTS = join(ALERTS, '../alerts.test.yml')

/** Returns promtool's complaints about tests whose series have a sample each minute. */
function runRuleTests(tests: readonly RuleTest[], evaluationInterval = '1m'): Promise<string> {
  return inTemporaryDirectory(async (directory) => {
    const path = join(directory, 'tests.yml')
    const file = {
      rule_files: [ALERTS],
      evaluation_interval: evaluationInterval,
      tests: tests.map((test) => ({ interval: '1m', ...test })),
    }
    await writeFile(path, JSON.stringify(file))
    return promtool('test', 'rules', path)
  })
}

/** Adds the label that a node sets. Prometheus makes `up` itself. */
function inNetwork(id: string, series: string): string {
  return series.startsWith('up{') ? series : series.replace('{', `{network_id="${id}",`)
}

/** Puts a healthy network into each job of a test, and expects that all alerts are about the test's own network. */
function besideHealthy(test: RuleTest, healthy: RuleTest): RuleTest {
  const own = test.input_series.map(({ series, values }) => ({
    series: inNetwork('real', series).replace('job="psephos"', 'job="nodes"'),
    values,
  }))
  const jobs = new Set(own.map(({ series }) => /job="\w+"/.exec(series)![0]))
  const others = [...jobs].flatMap((job) =>
    healthy.input_series.map(({ series, values }) => ({
      series: inNetwork('rehearsal', series).replace('job="psephos",instance="a"', `${job},instance="other"`),
      values,
    })),
  )

  const stray =
    'ALERTS{alertstate="firing",network_id!="real"} unless ALERTS{alertname="PsephosNodeDown",instance="a"}'
  // The healthy network has alerts that are pending for a moment.
  const checks = test.promql_expr_test.flatMap((check) => [
    { ...check, expr: check.expr.replace('(ALERTS)', '(ALERTS{network_id!="rehearsal"})') },
    { ...check, expr: stray, exp_samples: [] },
  ])
  return { ...test, input_series: [...own, ...others], promql_expr_test: checks }
}

/** Expects exactly these values of a label among the alerts of one name that fire. */
function expectFiring(alert: string, time: string, label: string, ...values: readonly string[]) {
  return {
    expr: `count by (${label}) (ALERTS{alertname="${alert}",alertstate="firing"})`,
    eval_time: time,
    exp_samples: values.map((value) => ({ labels: `{${label}="${value}"}`, value: 1 })),
  }
}

describe('promtool', () => {
  before(function () {
    skipWithout(this, PROMETHEUS)
  })

  it('takes the alerts and the example of a configuration', () => {
    assert.equal(promtool('check', 'rules', ALERTS), '')
    assert.equal(promtool('check', 'config', join(ALERTS, '../prometheus.yml')), '')
  })

  it('sees each alert fire when it should, and none when all is well', () => {
    assert.equal(promtool('test', 'rules', TESTS), '')
  })

  it('sees each alert fire for its own network, beside a healthy one in a job of any name', async () => {
    const { tests } = parse(readFileSync(TESTS, 'utf8')) as { readonly tests: readonly RuleTest[] }
    assert.equal(await runRuleTests(tests.map((test) => besideHealthy(test, tests[0]!))), '')
  })

  it('sees a halt before, during and after an upgrade from 0.10, and no halt because of it', async () => {
    const upgraded = (instance: string, minute: number, metric: string, values: readonly number[]) => {
      const series = `psephos_consensus_${metric}{job="psephos",instance="${instance}"}`
      return [
        { series, values: `${values.slice(0, minute).join(' ')} stale` },
        { series: inNetwork('real', series), values: `_x${minute} ${values.slice(minute).join(' ')}` },
      ]
    }
    // The network halts in the last five of every ten minutes.
    const ages = Array.from({ length: 30 }, (_, minute) => (minute % 10 < 5 ? 1 : 99))
    const input_series = Object.entries({ a: 11, b: 21 }).flatMap(([instance, minute]) => [
      ...upgraded(instance, minute, 'head_age_seconds', ages),
      ...upgraded(
        instance,
        minute,
        'head_age_limit_seconds',
        ages.map(() => 9),
      ),
    ])
    const promql_expr_test = [3, 8, 11, 13, 18, 21, 23, 28].map((minute) => ({
      expr: 'group by (alertname, job) (ALERTS{alertstate="firing"})',
      eval_time: `${minute}m`,
      exp_samples:
        minute % 10 < 5 ? [] : [{ labels: '{alertname="PsephosNetworkHalted",job="psephos"}', value: 1 }],
    }))
    assert.equal(await runRuleTests([{ input_series, promql_expr_test }]), '')
  })

  it('sees a node as down until it answers again, and no other program of its job or machine', async () => {
    const input_series = [
      { series: 'psephos_consensus_height{job="pods",instance="node",network_id="real"}', values: '7 stale' },
      { series: 'up{job="pods",instance="node"}', values: '1 0x3000 1x120' },
      { series: 'up{job="pods",instance="database"}', values: '1 0x3120' },
      { series: 'up{job="machines",instance="node"}', values: '1 0x3120' },
      { series: 'process_start_time_seconds{job="pods",instance="database"}', values: '0+60x120' },
    ]
    const promql_expr_test = [
      expectFiring('PsephosNodeDown', '2h', 'instance', 'node'),
      expectFiring('PsephosNodeRestarts', '1h', 'instance'),
      expectFiring('PsephosNodeDown', '49h', 'instance', 'node'),
      expectFiring('PsephosNodeDown', '51h', 'instance'),
    ]
    assert.equal(await runRuleTests([{ input_series, promql_expr_test }], '30m'), '')
  })

  it('sees a node as down while its pod is gone, but not a target that was taken off the list', async () => {
    const input_series = [
      { series: 'up{job="psephos",instance="votes/city-0",pod="city-0"}', values: '1x5 stale _x20 1x20' },
      { series: 'up{job="psephos",instance="retired"}', values: '1x5 stale' },
    ]
    const promql_expr_test = [
      expectFiring('PsephosNodeDown', '15m', 'instance', 'votes/city-0'),
      expectFiring('PsephosNodeDown', '35m', 'instance'),
    ]
    assert.equal(await runRuleTests([{ input_series, promql_expr_test }]), '')
  })

  it('understands every expression of the dashboards', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'rules.yml')
      const complaintsOf = async (expressions: readonly string[]): Promise<string> => {
        const rules = expressions.map((expr, index) => ({ record: `expression:${index}`, expr }))
        await writeFile(path, JSON.stringify({ groups: [{ name: 'dashboards', rules }] }))
        return promtool('check', 'rules', path)
      }
      assert.equal(await complaintsOf([...DASHBOARD_FILES.values()].flatMap(expressionsIn)), '')
      assert.match(await complaintsOf(['rate(psephos_pool_size)']), /parse error/)
    }))
})
