/** Validators that are away, and what the others do without them. */
import { strict as assert } from 'node:assert'
import { genesisAt } from '../../../core/ledger/state/amendments.ts'
import { governance } from '../../../core/ledger/state/state.ts'
import { decodeEnvelope } from '../../../network/messages/blocks.ts'
import { aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import { seededRandom } from '../../support/ledger/ledger-builders.ts'
import { withFaults } from '../../support/network/faulty-transport.ts'
import { aCollectedLog } from '../../support/node/collected-log.ts'
import {
  aNodeNetwork,
  anOpenElection,
  aRunningNetwork,
  castThrough,
  chainViewIn,
  minHeight,
  nameOf,
} from '../../support/node/node-network.ts'

describe('absent validators', () => {
  it('lets three of four go on, and the fourth catches up to the same state root', async () => {
    const network = await aRunningNetwork(4)
    const { uuid } = await anOpenElection(network, 3)
    await castThrough(network, 0, uuid, 0, [[1, 0]])
    await network.stop(3)
    await castThrough(network, 1, uuid, 1, [[0, 1]])
    await network.runUntil(() => network.record(0, uuid)?.voted === 2, 20_000, 'two ballots')
    await castThrough(network, 2, uuid, 1, [[1, 0]], 'again')
    await network.runUntil(() => network.record(0, uuid)?.ballots === 3, 20_000, 'a replaced ballot')
    await network.start(3)
    await network.runUntil(() => network.record(3, uuid)?.ballots === 3, 20_000, 'catching up')
    await network.runUntil(() => network.record(3, uuid)?.phase === 'tallied', 60_000, 'the tally')
    await network.run(3000)
    assert.deepEqual(network.record(3, uuid)?.result, [[2n, 0n]])
    assert.equal(network.root(3), network.root(0))
    await network.stopAll()
  })

  it('votes and decrypts after it has missed a ballot and a change of timing', async () => {
    const network = aNodeNetwork(4, undefined, undefined, { noticeBlocks: 4 })
    for (let index = 0; index < 4; index++) await network.start(index)
    const { uuid } = await anOpenElection(network, 3, 4, 90_000)
    await network.stop(3)
    await castThrough(network, 0, uuid, 0, [[1, 0]])
    const [from, values] = [network.height(0) + 16, { roundTimeoutMs: 2000 }]
    const motion = aMotionFor(chainViewIn(network), nameOf(0), { kind: 'parameters', values, from })
    assert.equal(await network.submit(0, motion), 'accepted')
    const isOpen = (index: number): boolean =>
      governance(chainViewIn(network, index).state).motions.length === 1
    await network.runUntil(() => [1, 2].every(isOpen), 20_000, 'the motion')
    for (const index of [1, 2]) await network.submit(index, anApproval(network, nameOf(index), motion))
    await network.runUntil(() => minHeight(network) > from + 5, 100_000, 'the new timing')
    assert.equal(network.record(0, uuid)?.phase, 'open')
    await network.stop(2)
    await network.start(3)
    await network.runUntil(() => network.record(3, uuid)?.phase === 'tallied', 180_000, 'the tally')
    assert.equal(
      genesisAt(chainViewIn(network, 3).state, from).parameters.roundTimeoutMs,
      values.roundTimeoutMs,
    )
    assert.deepEqual(network.record(3, uuid)?.result, [[1n, 0n]])
    await network.stopAll()
  })

  it('T30 are named by the others, who go on: in the status, and after a slow height in the log', async () => {
    const log = aCollectedLog()
    const network = await aRunningNetwork(4, log.logger)
    const situations = (): readonly string[] =>
      network.running
        .get(0)!
        .node.diagnostics()
        .situations.map(({ code, text }) => `${code}: ${text}`)
    await network.run(2000)
    assert.deepEqual(situations(), [])
    // A clean stop would cost no timeout.
    for (const index of [0, 1, 2]) network.hub.cut(nameOf(index), nameOf(3))
    await network.stop(3)
    await network.run(12_000)
    assert.match(situations().join('\n'), /^silent-validators: validator 4 is stopped or unreachable\./m)
    const slow = log.lines.map((line) => JSON.parse(line)).filter(({ msg }) => msg === 'a height was slow')
    assert.equal(slow.length, 3, 'each of the three others tells it once')
    for (const { late, rounds, why } of slow) {
      assert.deepEqual([late, rounds], [['validator 4'], 2])
      assert.match(why, /2 rounds, waiting for validator 4$/)
    }
    for (const index of [0, 1, 2]) network.hub.heal(nameOf(index), nameOf(3))
    await network.start(3)
    await network.run(3000)
    assert.doesNotMatch(situations().join(), /silent/)
    await network.stopAll()
  })

  it('finalises nothing with two of four gone, and goes on when one returns', async () => {
    const network = await aRunningNetwork(4)
    await network.stop(2)
    await network.stop(3)
    await network.run(500)
    const height = minHeight(network)
    await network.run(40_000)
    assert.ok(minHeight(network) <= height)
    const { waiting, checks } = network.running.get(0)!.node.diagnostics()
    assert.match(waiting ?? '', /only 2 are up. validator 3 and validator 4 are stopped/)
    assert.deepEqual(
      checks.filter(({ ok }) => !ok).map(({ name }) => name),
      ['progress', 'validators'],
    )
    await network.start(3)
    await network.runUntil(() => minHeight(network) > height + 1, 60_000, 'a block with three')
    await network.stopAll()
  })

  it('goes on after all of them were stopped and started at once', async () => {
    const network = await aRunningNetwork(4)
    await network.run(700)
    await network.stopAll()
    for (let index = 0; index < 4; index++) await network.start(index)
    const height = minHeight(network)
    await network.runUntil(() => minHeight(network) > height + 1, 30_000, 'another block')
    for (const { failures } of network.running.values()) assert.deepEqual(failures, [])
    await network.stopAll()
  })

  it('goes on when gossip lost what two halves of the network said to each other', async () => {
    const network = await aRunningNetwork(4)
    const links = [0, 1].flatMap((a) => [2, 3].map((b) => [nameOf(a), nameOf(b)] as const))
    for (const [a, b] of links) network.hub.cut(a, b)
    await network.run(10_000)
    const height = minHeight(network)
    for (const [a, b] of links) network.hub.heal(a, b)
    await network.runUntil(() => minHeight(network) > height + 1, 60_000, 'a block together')
    await network.stopAll()
  })

  it('starts a network of one at once', async () => {
    const network = aNodeNetwork(1)
    await network.start(0)
    await network.runUntil(() => network.height(0) >= 2, 4000, 'two blocks')
    await network.stopAll()
  })

  it('lets one that hears no proposals and no blocks follow by asking its peers', async () => {
    const network = aNodeNetwork(4)
    for (const index of [0, 1, 2]) await network.start(index)
    const transport = withFaults(network.hub.transport(nameOf(3)), {
      isLost: (topic, payload) => topic === 'blocks' || hasBlock(payload),
    })
    const { failures } = await network.start(3, { transport })
    await network.runUntil(() => network.height(3) >= 4, 30_000, 'four blocks')
    assert.deepEqual(failures, [])
    await network.stopAll()
  })

  it('goes on while a third of all gossip is lost', async () => {
    const network = aNodeNetwork(4)
    for (let index = 0; index < 4; index++) {
      const random = seededRandom(`losses of ${index}`)
      const isLost = (): boolean => random(1)[0]! < 85
      await network.start(index, { transport: withFaults(network.hub.transport(nameOf(index)), { isLost }) })
    }
    await network.runUntil(() => minHeight(network) >= 6, 120_000, 'six blocks')
    for (const { failures } of network.running.values()) assert.deepEqual(failures, [])
    await network.stopAll()
  })
})

function hasBlock(payload: Uint8Array): boolean {
  const envelope = decodeEnvelope(payload)
  return envelope.ok && envelope.value.block !== undefined
}
