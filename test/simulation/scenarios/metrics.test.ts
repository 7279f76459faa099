/** What a node's metrics say while a network lives, loses validators and holds an election. */
import { strict as assert } from 'node:assert'
import { readSamples, startMetered } from '../../support/node/metrics.ts'
import { aNodeNetwork, anOpenElection, castThrough, nameOf } from '../../support/node/node-network.ts'

/** The value of a metric, by the value of its label where it has one. */
function valueIn(text: string, name: string, label?: string): number | undefined {
  const found = readSamples(text).filter(
    (sample) =>
      sample.name === `psephos_${name}` &&
      (label === undefined || Object.values(sample.labels).includes(label)),
  )
  assert.ok(found.length <= 1, `${name} has one value`)
  return found[0]?.value
}

describe('the metrics of a node', () => {
  it('show which validator is missing, what it missed, and that the network stands without a quorum', async () => {
    const network = aNodeNetwork(4)
    const scrape = await startMetered(network, 0)
    for (const index of [1, 2, 3]) await network.start(index)
    await network.runUntil(() => network.height(0) >= 3, 20_000, 'the first blocks')
    const well = await scrape()
    assert.equal(valueIn(well, 'consensus_height'), network.height(0))
    assert.equal(valueIn(well, 'consensus_validators'), 4)
    assert.equal(valueIn(well, 'consensus_quorum'), 3)
    assert.equal(valueIn(well, 'consensus_missing_validators'), 0)
    assert.equal(valueIn(well, 'consensus_validator_missed_blocks_total', nameOf(3)), undefined)
    assert.equal(valueIn(well, 'network_peers'), 3)
    assert.equal(valueIn(well, 'sync_catching_up'), 0)

    await network.stop(3)
    await network.run(15_000)
    const oneMissing = await scrape()
    assert.equal(valueIn(oneMissing, 'consensus_missing_validators'), 1)
    assert.ok(valueIn(oneMissing, 'consensus_validator_silent_seconds', nameOf(3))! > 10)
    assert.ok(valueIn(oneMissing, 'consensus_validator_silent_seconds', nameOf(2))! < 5)
    const missed = valueIn(oneMissing, 'consensus_validator_missed_blocks_total', nameOf(3))!
    assert.ok(missed > 5 && missed < network.height(0), `${missed} blocks missed`)
    assert.equal(valueIn(oneMissing, 'consensus_validator_missed_blocks_total', nameOf(2)), 0)
    assert.ok(valueIn(oneMissing, 'consensus_head_age_seconds')! < 5)

    await network.stop(2)
    await network.run(30_000)
    const halted = await scrape()
    assert.equal(valueIn(halted, 'consensus_missing_validators'), 2)
    assert.ok(valueIn(halted, 'consensus_head_age_seconds')! > 20)
    assert.ok(valueIn(halted, 'consensus_round')! > 0)
    assert.ok(valueIn(halted, 'consensus_validator_silent_seconds', nameOf(1))! < 5)

    for (const index of [2, 3]) await network.start(index)
    const height = network.height(0)
    await network.runUntil(() => network.height(0) > height + 1, 90_000, 'blocks again')
    assert.equal(valueIn(await scrape(), 'consensus_missing_validators'), 0)
    await network.stopAll()
  })

  it('count ballots and what became of them', async () => {
    const network = aNodeNetwork(4)
    const scrape = await startMetered(network, 0)
    for (const index of [1, 2, 3]) await network.start(index)
    const { uuid } = await anOpenElection(network, 3)
    await castThrough(network, 0, uuid, 0, [[1, 0]])
    await castThrough(network, 1, uuid, 1, [[0, 1]])
    await network.runUntil(() => network.record(0, uuid)?.ballots === 2, 10_000, 'two ballots')
    await castThrough(network, 0, uuid, 0, [[0, 1]], 'changed mind')
    await network.runUntil(() => network.record(0, uuid)?.ballots === 3, 10_000, 'three ballots')
    const text = await scrape()
    assert.equal(valueIn(text, 'elections', 'open'), 1)
    assert.equal(valueIn(text, 'elections_ballots'), 3)
    assert.equal(valueIn(text, 'elections_voted'), 2)
    assert.ok(valueIn(text, 'pool_transactions_total', 'accepted')! >= 3)
    assert.equal(valueIn(text, 'pool_size'), 0)
    assert.ok(valueIn(text, 'storage_writes_total')! >= network.height(0))
    await network.stopAll()
  })
})
