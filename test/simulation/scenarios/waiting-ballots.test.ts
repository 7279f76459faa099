/** A ballot that no block can take yet waits in the pool, and causes no blocks. */
import { strict as assert } from 'node:assert'
import { MAX_BALLOTS_PER_MINUTE } from '../../../core/ledger/limits.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { agreed, atSecond } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { aChain, aPreparation, aRoll } from '../../support/ledger/ledger-builders.ts'
import {
  aNodeNetwork,
  castThrough,
  type GossipDelay,
  type NodeNetwork,
} from '../../support/node/node-network.ts'

const HEARTBEAT_MS = 7000
const YES = [[1, 0]]

/** Runs two validators with an election that has just opened, and that registrars can reopen. */
async function whileOpen(
  {
    closesAt,
    travel,
    version,
  }: { readonly closesAt: number; readonly travel: GossipDelay; readonly version: number },
  use: (network: NodeNetwork, uuid: string) => Promise<void>,
): Promise<void> {
  const network = aNodeNetwork(2, undefined, travel, { heartbeatMs: HEARTBEAT_MS, protocolVersion: version })
  for (const index of [0, 1]) await network.start(index)
  const closing = { earliest: closesAt, latest: atSecond(86_400), reopenMs: 7_200_000, leastVoters: 3 }
  const trustees = { mandatoryTrustees: [], trustees: network.genesis.trustees, trusteeThreshold: 2 }
  const draft = aDraftWith({ provisions: { closing } }, { ...trustees, opensAt: atSecond(60), closesAt })
  const steps = aPreparation(network.networkId, draft, aRoll(3))
  try {
    for (const one of [steps.draft, ...steps.chunks, ...steps.signatures]) {
      await network.run(2000)
      await network.submit(0, one)
    }
    await network.runUntil(() => network.record(0, draft.uuid)?.phase === 'open', 60_000, 'the opening')
    await use(network, draft.uuid)
  } finally {
    await network.stopAll()
  }
}

async function blocksInHeartbeat(network: NodeNetwork): Promise<number> {
  const before = network.height(0)
  await network.run(HEARTBEAT_MS)
  return network.height(0) - before
}

describe('a ballot that must wait', () => {
  it('lets the network rest while its election is closed, and counts after a reopening', () =>
    waitsFor(NEWEST_VERSION))

  it('does the same during a hold of protocol version 4', () => waitsFor(4))

  function waitsFor(version: number): Promise<void> {
    const travel: GossipDelay = (_, now) => (now > atSecond(65) && now < atSecond(110) ? undefined : 0)
    return whileOpen({ closesAt: atSecond(80), travel, version }, async (network, uuid) => {
      await network.run(15_000)
      for (const index of [0, 1]) await castThrough(network, index, uuid, 0, YES)
      const isHeld = (): boolean => network.record(0, uuid)?.course?.heldUntil !== undefined
      await network.runUntil(isHeld, 120_000, 'the hold')
      assert.equal(await blocksInHeartbeat(network), 1)
      await network.run(120_000)
      assert.equal(await blocksInHeartbeat(network), 0)
      assert.deepEqual([network.record(0, uuid)?.voted, network.running.get(0)?.node.mempool.size], [0, 1])
      for (const one of agreed(aChain(network.genesis), uuid, {
        kind: 'move',
        from: atSecond(80),
        to: atSecond(9000),
      }))
        assert.equal(await network.submit(0, one), 'accepted')
      await network.runUntil(() => network.record(0, uuid)?.voted === 1, 1000, 'the ballot')
    })
  }

  it('for the next minute delays no other ballot, and is final as soon as that minute begins', () =>
    whileOpen({ closesAt: atSecond(600), travel: () => 0, version: 4 }, async (network, uuid) => {
      const restOfMinute = (): number => 60_000 - (network.clock.now() % 60_000)
      await network.run(restOfMinute())
      for (let i = 0; i <= MAX_BALLOTS_PER_MINUTE; i++) {
        await castThrough(network, 0, uuid, 0, YES, `ballot ${i}`)
        await network.run(500)
      }
      assert.equal(await blocksInHeartbeat(network), 1)
      await castThrough(network, 0, uuid, 1, YES)
      await network.run(500)
      assert.equal(network.record(0, uuid)?.ballots, MAX_BALLOTS_PER_MINUTE + 1)
      await network.run(restOfMinute() + 100)
      assert.equal(network.record(0, uuid)?.ballots, MAX_BALLOTS_PER_MINUTE + 2)
    }))
})
