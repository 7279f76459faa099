/** The manual's list of metrics against those that there are. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { allMetrics, namesIn, readSamples } from '../../../../support/node/metrics.ts'
import { ROOT } from '../../../../support/source/source-files.ts'

describe('/metrics', () => {
  let text = ''
  before(async () => {
    text = await allMetrics()
  })

  it('is documented in full, and nothing else is', () => {
    const manual = readFileSync(join(ROOT, 'docs/reference/metrics.md'), 'utf8')
    const rows = [...manual.matchAll(/^\| `(?!psephos_enrolment_)([\w*]+)`/gm)].map((match) => match[1]!)
    const rowOf = (name: string): string =>
      rows.find((row) => new RegExp(`^${row.replace('*', '.+')}$`).test(name)) ?? name
    assert.deepEqual(new Set(namesIn(text).map(rowOf)), new Set(rows))
  })

  it('names the network in each series', () => {
    const ids = new Set(readSamples(text).map(({ labels }) => labels.network_id))
    assert.equal(ids.size, 1)
    assert.match([...ids][0] ?? '', /^[0-9a-f]{16}$/)
  })

  it('has labels of which there are few values, and none for an election, a voter or a connection (T38)', () => {
    const labels = new Set(readSamples(text).flatMap((sample) => Object.keys(sample.labels)))
    const few = [
      'le',
      'network_id',
      'validator',
      'check',
      'code',
      'release',
      'phase',
      'status',
      'queue',
      'step',
      'kind',
      'urgency',
      'bound',
      'outcome',
      'topic',
      'verdict',
      'protocol',
      'origin',
      'stage',
      'part',
    ]
    const ofNode = ['space', 'type', 'version', 'major', 'minor', 'patch']
    const others = [...labels].filter((label) => ![...few, ...ofNode].includes(label))
    assert.deepEqual(others, ['libp2p_connection_manager_connections'])
  })
})
