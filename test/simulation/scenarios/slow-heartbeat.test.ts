/** Four validators with an open election in which ballots are rare. */

import { strict as assert } from 'node:assert'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { aBallot, cast } from '../../support/ledger/ledger-builders.ts'
import {
  aNodeNetwork,
  anOpenElection,
  castThrough,
  electionAt,
  type NodeNetwork,
} from '../../support/node/node-network.ts'

const MINUTE_MS = 60_000

describe('a network with a ballot a minute', () => {
  let network: NodeNetwork
  let uuid: string
  afterEach(async () => {
    const failures = [...network.running.values()].flatMap((one) => one.failures)
    await network.stopAll()
    assert.deepEqual(failures, [])
  })

  /** Returns a moment after a ballot, when the minute after the roll has passed. */
  async function start(protocolVersion = NEWEST_VERSION): Promise<void> {
    network = aNodeNetwork(4, SILENT, undefined, { protocolVersion })
    for (const index of [0, 1, 2, 3]) await network.start(index)
    await network.runUntil(() => network.height(0) > 0, MINUTE_MS, 'the first block')
    ;({ uuid } = await anOpenElection(network, 6, 3, byDepth(4, 6) * MINUTE_MS))
    await network.run(MINUTE_MS + 2500)
    await vote(0)
  }

  async function vote(voter: number): Promise<void> {
    await castThrough(network, voter % 4, uuid, voter, [[1, 0]])
    await network.runUntil(() => network.record(0, uuid)?.voted === voter + 1, 200, 'the ballot')
  }

  /** Lets a minute pass in which no node reports a problem, and returns its blocks. */
  async function blocksUntilBallot(voter: number): Promise<number> {
    const height = network.height(0)
    for (let look = 0; look < 60; look++) {
      await network.run(995)
      const { checks, situations } = network.running.get(0)!.node.diagnostics()
      assert.deepEqual([...checks.filter(({ state }) => state !== 'ok'), ...situations], [])
    }
    await vote(voter)
    return network.height(0) - height
  }

  it('makes a sixth of the blocks of protocol version 5, closes on time and records no standstill', async () => {
    await start(5)
    assert.equal(await blocksUntilBallot(1), 60)
    await network.stopAll()
    await start()
    for (const voter of byDepth([1], [1, 2, 3])) assert.equal(await blocksUntilBallot(voter), 10)
    await network.run(network.record(0, uuid)!.draft.closesAt - network.clock.now() - 1)
    assert.equal(network.record(0, uuid)!.phase, 'open')
    await network.runUntil(() => network.record(0, uuid)!.phase !== 'open', 200, 'the closing')
    assert.equal(network.record(0, uuid)!.changes, undefined)
  })

  it('speeds up for a ballot that only one validator holds, and records an outage of 20 seconds', async () => {
    await start()
    const ballot = encodeTransaction(cast(aBallot(electionAt(network, 0, uuid), 1, [[1, 0]])))
    await network.running.get(network.height(0) % 4)!.node.mempool.add(ballot, 'a peer', false)
    await network.runUntil(() => network.record(0, uuid)?.voted === 2, 8000, 'its turn')
    await network.run(10_000)
    await vote(2)
    const height = network.height(0)
    await network.stopAll()
    await network.run(20_000)
    for (const index of [0, 1, 2, 3]) await network.start(index)
    await network.runUntil(() => network.height(0) > height, MINUTE_MS, 'a block')
    assert.equal(network.record(0, uuid)!.changes?.standstills.length, 1)
  })
})
