/** Four validators on protocol version 4 that have nothing to do, and everything that must wake them. */

import { strict as assert } from 'node:assert'
import { sign } from '../../../core/crypto/signatures.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { encodePulse } from '../../../network/messages/pulse.ts'
import { encodePulseForSigning } from '../../../node/keys/signing-rules.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { aMotion, anApproval } from '../../support/ledger/governance-builders.ts'
import { aBallot, cast, privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import {
  aNodeNetwork,
  anOpenElection,
  castThrough,
  electionAt,
  type GossipDelay,
  type NodeNetwork,
  nameOf,
} from '../../support/node/node-network.ts'

const MINUTE_MS = 60_000
/** A long heartbeat lets a quiet minute pass in few blocks. */
const HEARTBEAT_MS = 10_000

describe('a network at rest', () => {
  let network: NodeNetwork
  afterEach(async () => {
    const failures = [...network.running.values()].flatMap((one) => one.failures)
    await network.stopAll()
    assert.deepEqual(failures, [])
  })

  const report = (index = 0): Diagnostics => network.running.get(index)!.node.diagnostics()
  const silent = (): readonly number[] =>
    report().validators.flatMap(({ isSilent, index }) => (isSilent ? [index] : []))
  const isResting = (): boolean => [...network.running.values()].every(({ node }) => node.vitals().isResting)

  async function start(travel?: GossipDelay, protocolVersion = NEWEST_VERSION): Promise<void> {
    network = aNodeNetwork(4, SILENT, travel, { protocolVersion, heartbeatMs: HEARTBEAT_MS, noticeBlocks: 2 })
    for (const index of [0, 1, 2, 3]) await network.start(index)
    await network.runUntil(() => network.height(0) > 0, MINUTE_MS, 'the first block')
  }

  async function untilRest(): Promise<number> {
    await network.runUntil(isResting, 3 * MINUTE_MS, 'a rest')
    await network.run(2 * HEARTBEAT_MS)
    return network.height(0)
  }

  async function aRestingElection(openMs = 60 * MINUTE_MS): Promise<string> {
    await start()
    const { uuid } = await anOpenElection(network, 3, 3, openMs)
    await untilRest()
    return uuid
  }

  it('makes one block in ten minutes, and reports no problem meanwhile', async () => {
    await start()
    const height = await untilRest()
    const { blockTime } = report()
    for (let look = 0; look < 130; look++) {
      await network.run(5000)
      const { checks, situations } = report()
      assert.deepEqual([...checks.filter(({ state }) => state !== 'ok'), ...situations], [])
    }
    assert.equal(network.height(0), height + 1)
    assert.equal(Math.floor((report().blockTime - blockTime) / 2000), 300)
  })

  it('begins only a minute after the upgrade to protocol version 4', async () => {
    await start(undefined, 3)
    await network.run(10 * HEARTBEAT_MS)
    assert.equal(network.height(0), 11)
    const state = network.running.get(0)!.node.chain.state()
    const motion = aMotion({ ...network, state }, nameOf(0), { version: 4, from: 18 })
    for (const one of [motion, ...[1, 2].map((index) => anApproval(network, nameOf(index), motion))]) {
      assert.equal(await network.submit(0, one), 'accepted')
      await network.run(200)
    }
    assert.equal(await untilRest(), 17 + MINUTE_MS / HEARTBEAT_MS)
  })

  it('finalises a ballot at once, closes on time, and records no standstill', async () => {
    const uuid = await aRestingElection(16 * MINUTE_MS)
    await network.run(MINUTE_MS)
    await castThrough(network, 1, uuid, 0, [[1, 0]])
    await network.runUntil(() => network.record(0, uuid)?.voted === 1, 100, 'the ballot')
    await untilRest()
    await network.run(network.record(0, uuid)!.draft.closesAt - network.clock.now() + 1000)
    const { phase, changes } = network.record(0, uuid)!
    assert.deepEqual([phase, changes], ['tallied', undefined])
  })

  it('loses only one round if the proposer has died', async () => {
    const uuid = await aRestingElection()
    const [dead, other] = [(network.height(0) + 1) % 4, network.height(0) % 4]
    await network.stop(dead)
    await castThrough(network, other, uuid, 0, [[1, 0]])
    const limitMs = network.genesis.parameters.roundTimeoutMs + 100
    await network.runUntil(() => network.record(other, uuid)?.voted === 1, limitMs, 'the ballot')
  })

  it('wakes for a ballot that only one validator holds', async () => {
    const uuid = await aRestingElection()
    const height = network.height(0)
    const ballot = encodeTransaction(cast(aBallot(electionAt(network, 0, uuid), 0, [[1, 0]])))
    await network.running.get(height % 4)!.node.mempool.add(ballot, 'a peer', false)
    await network.runUntil(() => network.height(0) > height, 100, 'a block')
    await network.runUntil(() => network.record(0, uuid)?.voted === 1, 3 * HEARTBEAT_MS, 'its turn')
  })

  it('notices a dead validator within a minute, although a peer repeats and forges its pulses', async () => {
    const pulses = new Set<Uint8Array>()
    await start(({ topic, payload }) => {
      if (topic === 'pulses') pulses.add(payload)
      return 0
    })
    const height = await untilRest()
    await network.stop(3)
    const transport = network.hub.transport('a stranger')
    await transport.start()
    for (let turn = 1; turn <= 3; turn++) {
      await network.run(19_000)
      const forged = { validator: 3, height, awakeUntil: height + 9, sequence: network.clock.now() }
      const signature = sign(encodePulseForSigning(network.networkId, forged), privateKeyOf(nameOf(1)))
      for (const payload of [...pulses, encodePulse({ ...forged, signature })])
        await transport.publish('pulses', payload)
    }
    await network.run(1000)
    assert.deepEqual([silent(), network.height(0)], [[3], height])
    await network.stop(2)
    await network.run(MINUTE_MS)
    assert.equal(report().situations[0]?.code, 'no-quorum')
    assert.deepEqual(
      report().checks.flatMap(({ name, ok }) => (ok ? [] : [name])),
      ['progress', 'validators'],
    )
  })

  it('grants a call no more than a minute of blocks', async () => {
    await start()
    const height = await untilRest()
    const call = { validator: 1, height, awakeUntil: 2 ** 40, sequence: 1 }
    const signature = sign(encodePulseForSigning(network.networkId, call), privateKeyOf(nameOf(1)))
    await network.running.get(1)!.transport.publish('pulses', encodePulse({ ...call, signature }))
    await network.run(100)
    assert.equal(await untilRest(), height + MINUTE_MS / HEARTBEAT_MS)
  })

  it('passes the heights at which a repaired validator must not vote, and rests again', async () => {
    await start()
    const height = await untilRest()
    await network.stop(3)
    await network.disks[3]!.wal.reset(height + 9)
    await network.start(3)
    const hasVoted = (): boolean => network.disks[3]!.lastSigned.lastSlot()!.height >= height + 9
    await network.runUntil(hasVoted, 2 * MINUTE_MS, 'its vote')
    await untilRest()
    assert.deepEqual(silent(), [])
  })

  it('wakes for a restarted validator whose first calls get lost, and when the clocks are set', async () => {
    let lostUntil = 0
    await start(({ topic }, now) => (topic === 'pulses' && now < lostUntil ? undefined : 0))
    const height = await untilRest()
    await network.stop(height % 4)
    lostUntil = network.clock.now() + 1500
    await network.start(height % 4)
    await network.runUntil(() => network.height(0) > height, 3000, 'a block after the start')
    const later = await untilRest()
    network.clock.jump(MINUTE_MS)
    await network.runUntil(() => network.height(0) > later, 1000, 'a block after the step')
  })
})
