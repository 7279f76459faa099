/** What operators load into Prometheus and Grafana, judged by Prometheus' own tool. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { DASHBOARD_FILES, expressionsIn } from '../support/node/monitoring.ts'
import { skipWithout } from '../support/programs/needs.ts'
import { ALERTS, PROMETHEUS, promtool } from '../support/programs/prometheus.ts'

describe('promtool', () => {
  before(function () {
    skipWithout(this, PROMETHEUS)
  })

  it('takes the alerts and the example of a configuration', () => {
    assert.equal(promtool('check', 'rules', ALERTS), '')
    assert.equal(promtool('check', 'config', join(ALERTS, '../prometheus.yml')), '')
  })

  it('sees each alert fire when it should, and none when all is well', () => {
    assert.equal(promtool('test', 'rules', join(ALERTS, '../alerts.test.yml')), '')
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
