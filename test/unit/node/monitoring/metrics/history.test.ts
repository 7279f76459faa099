import { strict as assert } from 'node:assert'
import { setImmediate as turn } from 'node:timers/promises'
import { GRAPHS } from '../../../../../apps/pages/operator/series.ts'
import { HISTORY_INTERVAL_MS, MAX_HISTORY_SAMPLES } from '../../../../../node/monitoring/api/limits.ts'
import type { HistorySample, MetricsHistory } from '../../../../../node/monitoring/api/types.ts'
import type { RunningHistory } from '../../../../../node/monitoring/metrics/history.ts'
import { createMetrics } from '../../../../../node/monitoring/metrics/metrics.ts'
import { createManualClock } from '../../../../support/basics/manual-clock.ts'
import { readSamples, startMetered } from '../../../../support/node/metrics.ts'
import { aNodeNetwork } from '../../../../support/node/node-network.ts'

async function samplesOf({ endpoint }: RunningHistory, after?: unknown): Promise<readonly HistorySample[]> {
  await turn()
  return (JSON.parse((await endpoint.answer({ after })).body) as MetricsHistory).samples
}

describe('the history of a node', () => {
  it('agrees with the metrics, gives the new samples, keeps one hour, and stops', async () => {
    const [network, metrics, clock] = [aNodeNetwork(1), createMetrics(), createManualClock(0)]
    const scrape = await startMetered(network, 0, metrics)
    const history = metrics.startHistory(network.running.get(0)!.node, clock)
    const pass = async (intervals: number): Promise<void> =>
      void (await clock.advance(intervals * HISTORY_INTERVAL_MS))
    await network.runUntil(() => network.height(0) > 3, 10_000, 'blocks')

    await pass(1)
    const [last, ...more] = await samplesOf(history, '0')
    const totals = new Map(readSamples(await scrape()).map(({ name, value }) => [name, value]))
    assert.deepEqual(more, [])
    assert.ok(last !== undefined && last.blocks > 3)
    assert.equal(last.blocks, totals.get('psephos_consensus_blocks_total'))
    assert.equal(last.rounds, totals.get('psephos_consensus_rounds_total'))
    for (const malformed of ['', 'soon', '-1', ['0', '1']])
      assert.equal((await samplesOf(history, malformed)).length, 2)

    await pass(MAX_HISTORY_SAMPLES - 1)
    const hour = await samplesOf(history)
    assert.deepEqual([hour.length, hour[0]], [MAX_HISTORY_SAMPLES, last])

    history.stop()
    await pass(2)
    assert.deepEqual(await samplesOf(history), hour)
    await network.stopAll()
  })

  it('goes on without the memory while the process can open no file', async () => {
    const [network, metrics, clock] = [aNodeNetwork(1), createMetrics(), createManualClock(0)]
    await startMetered(network, 0, metrics)
    const { rss } = process.memoryUsage
    process.memoryUsage.rss = () => assert.fail('EMFILE: too many open files, uv_resident_set_memory')
    const history = metrics.startHistory(network.running.get(0)!.node, clock)
    process.memoryUsage.rss = rss

    await turn()
    await clock.advance(HISTORY_INTERVAL_MS)
    const measured = (await samplesOf(history)).map(({ memoryBytes }) => memoryBytes !== undefined)
    history.stop()
    await network.stopAll()
    assert.deepEqual(measured, [false, true])
  })
})

describe('the graphs of a history', () => {
  const aSample = (seconds: number, fields: Partial<HistorySample>): HistorySample => ({
    ...{
      ballots: 0,
      blocks: 0,
      rounds: 0,
      consensusMs: 0,
      mempool: 0,
      receivedBytes: 0,
      sentBytes: 0,
      memoryBytes: 0,
    },
    uptimeMs: 1000 * seconds,
    isCatchingUp: false,
    ...fields,
  })
  const samples = [
    aSample(0, { ballots: 100, isCatchingUp: true }),
    aSample(5, { ballots: 900, blocks: 40, rounds: 40 }),
    aSample(10, { ballots: 950, blocks: 42, rounds: 42, consensusMs: 200 }),
    aSample(15, { ballots: 950, blocks: 42, rounds: 42, consensusMs: 3200 }),
    aSample(25, { ballots: 980, blocks: 43, rounds: 45, consensusMs: 4200 }),
  ]
  const drawn = (title: string): readonly unknown[] => {
    const graph = GRAPHS.find((one) => one.title === title)!
    return [Object.values(graph.lines)[0]!(samples), graph.describe(samples)]
  }

  it('show no rate for blocks that the node has only fetched, but count them', () => {
    assert.deepEqual(drawn('Ballots a second'), [
      [null, null, 10, 0, 3],
      '880 in this graph, 980 in all elections',
    ])
    assert.deepEqual(drawn('Rounds a block'), [[null, null, 1, null, 3], '45 rounds, 43 blocks'])
  })

  it('add the time of a standstill to the block that ends it', () => {
    assert.deepEqual(drawn('Time to finality'), [
      [null, null, 100, null, 4000],
      'last 4 s to agree on a block',
    ])
  })

  it('say that a value is unknown', () => {
    assert.deepEqual(drawn('Free disk space'), [samples.map(() => null), 'not measured'])
  })
})
