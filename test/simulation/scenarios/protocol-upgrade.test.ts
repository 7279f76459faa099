/**
 * Old and new releases side by side in one network (T29): they change the protocol at the height that the
 * validators agreed on, and those that cannot go on stop there. In the version 2 of these tests blocks hold
 * no evidence.
 */
import { strict as assert } from 'node:assert'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { decodeBlock } from '../../../core/ledger/blocks/block.ts'
import type { Release } from '../../../core/ledger/protocol-version.ts'
import { governance } from '../../../core/ledger/state/state.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Transport } from '../../../network/types.ts'
import { openMigratedStore } from '../../../node/chain/migration.ts'
import { NodeError } from '../../../node/system/error.ts'
import type { Logger } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { seededRandom } from '../../support/basics/parties.ts'
import { createClient } from '../../support/client/client.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import { aMotion, anApproval, NEXT_RELEASE, OLD_RELEASE } from '../../support/ledger/governance-builders.ts'
import { aCollectedLog } from '../../support/node/collected-log.ts'
import { aNodeNetwork, minHeight, type NodeNetwork, nameOf } from '../../support/node/node-network.ts'

const NEW: { readonly release: Release } = { release: NEXT_RELEASE }
const OLD: { readonly release: Release } = { release: OLD_RELEASE }
const NOTICE = 5
const BLOCKS_MS = 60_000

interface Stage {
  readonly network: NodeNetwork
  /** The first height of version 2. */
  readonly from: number
  /** The id of the motion for it. */
  readonly motion: Uint8Array
}

/** Four validators, of whom some have the new release, and a decision for version 2; nobody is there yet. */
async function aDecidedUpgrade(isNew: readonly boolean[], logger?: Logger): Promise<Stage> {
  const network = aNodeNetwork(isNew.length, logger, undefined, { protocolVersion: 1, noticeBlocks: NOTICE })
  for (const [index, next] of isNew.entries()) await network.start(index, {}, next ? NEW : OLD)
  await network.runUntil(() => minHeight(network) > 0, BLOCKS_MS, 'the first block')
  const from = network.height(0) + 4 * NOTICE
  const place = { networkId: network.networkId, state: network.running.get(0)!.node.chain.state() }
  const motion = aMotion(place, nameOf(0), { from })
  assert.equal(await network.submit(0, motion), 'accepted')
  const isOpen = (): boolean =>
    [...network.running.values()].every(({ node }) => governance(node.chain.state()).motions.length === 1)
  await network.runUntil(isOpen, BLOCKS_MS, 'the motion')
  for (const index of [1, 2])
    assert.equal(await network.submit(index, anApproval(network, nameOf(index), motion)), 'accepted')
  const isDecided = (): boolean => governance(network.running.get(0)!.node.chain.state()).decisions === 1
  await network.runUntil(isDecided, BLOCKS_MS, 'the decision')
  return { network, from, motion: transactionId(motion) }
}

/** Lets a node stop as a daemon does when it cannot go on; the code of its reason. */
async function stopped({ network }: Stage, index: number): Promise<string> {
  const { failures } = network.running.get(index)!
  await network.runUntil(() => failures.length > 0, BLOCKS_MS, 'it gives up')
  await network.stop(index)
  const [failure] = failures
  assert.ok(failure instanceof NodeError)
  return failure.code
}

/** Block ids by height on a node's disk. */
async function chainOf(network: NodeNetwork, index: number): Promise<readonly string[]> {
  const store = await openMigratedStore(network.disks[index]!.database, network.networkId)
  const ids: string[] = []
  for (let height = 1; height <= store.height(); height++) {
    const stored = await store.loadBlock(height)
    const block = decodeBlock(stored!.block)
    assert.ok(block.ok)
    ids.push(`${block.value.header.version ?? 1} ${toHex(block.value.header.parent)}`)
  }
  return ids
}

/** All chains are beginnings of the longest, and each block has the version that was agreed on. */
async function assertOneChain({ network, from }: Stage): Promise<void> {
  const chains = await Promise.all(network.disks.map((_, index) => chainOf(network, index)))
  const longest = chains.reduce((a, b) => (a.length >= b.length ? a : b))
  for (const chain of chains) assert.deepEqual(chain, longest.slice(0, chain.length))
  for (const [i, block] of longest.entries()) assert.ok(block.startsWith(i + 1 < from ? '1 ' : '2 '))
}

/** A client of this release, which knows version 2. */
async function aClient(network: NodeNetwork): Promise<{
  readonly transport: Transport
  ask<T>(question: (client: Client) => Promise<T>): Promise<T>
}> {
  const { hub, genesis, networkId, clock } = network
  const transport = hub.transport('client')
  await transport.start()
  const peers = [...network.running.keys()].map((index) => `/memory/${nameOf(index)}`)
  const client = createClient(
    { trust: { genesis, networkId }, peers },
    {
      transport,
      random: seededRandom('client'),
      now: () => clock.now(),
      sleep: (ms) => sleep(clock, ms),
    },
  )
  const ask = async <T>(question: (client: Client) => Promise<T>): Promise<T> => {
    let isDone = false
    const answer = question(client).finally(() => {
      isDone = true
    })
    await network.runUntil(() => isDone, BLOCKS_MS, 'the answer')
    return answer
  }
  return { transport, ask }
}

describe('an upgrade of the protocol', () => {
  it('goes on without the one of four that has the old release, which follows when it has the new one', async () => {
    const stage = await aDecidedUpgrade([true, true, true, false])
    const { network, from } = stage
    const old = network.running.get(3)!
    assert.equal(await stopped(stage, 3), 'upgrade-needed')
    assert.equal(old.node.chain.height(), from - 1)
    assert.ok(network.disks[3]!.lastSigned.lastSlot()!.height < from)
    await network.runUntil(() => minHeight(network) >= from + 3, BLOCKS_MS, 'three blocks of version 2')

    const evidence = evidenceAgainst(network.networkId, nameOf(3))
    assert.equal(await network.submit(0, evidence), 'wrong-version')
    await assert.rejects(network.start(3, {}, OLD), { code: 'upgrade-needed' })
    await network.start(3, {}, NEW)
    await network.runUntil(() => network.height(3) >= from + 3, BLOCKS_MS, 'it has caught up')
    // Now its vote is needed.
    await network.stop(0)
    const height = minHeight(network)
    await network.runUntil(() => minHeight(network) >= height + 3, BLOCKS_MS, 'three blocks with its votes')
    const { transport, ask } = await aClient(network)
    assert.ok((await ask((client) => asResult(client.elections()))).ok)
    // The state has dropped the motion, and nodes still find it by the first digits of its id.
    const alike = await ask((client) =>
      asResult(client.motionsLike(stage.motion.with(4, ~stage.motion[4]!), from)),
    )
    assert.deepEqual(alike, { ok: true, value: [stage.motion] })
    await transport.stop()
    await network.stopAll()
    await assertOneChain(stage)
  })

  it('waits where only two of four have the new release, and goes on with the third', async () => {
    const stage = await aDecidedUpgrade([true, false, true, false])
    const { network, from } = stage
    for (const index of [1, 3]) assert.equal(await stopped(stage, index), 'upgrade-needed')
    await network.run(5 * BLOCKS_MS)
    for (const index of [0, 2]) assert.equal(network.height(index), from - 1)
    await network.start(1, {}, NEW)
    await network.runUntil(() => minHeight(network) >= from + 3, BLOCKS_MS, 'three blocks of version 2')
    await network.stopAll()
    await assertOneChain(stage)
  })

  it('stops an old release that catches up, with a vote or without, before the first block that it does not understand', async () => {
    const stage = await aDecidedUpgrade([true, true, true, false])
    const { network, from } = stage
    await network.stop(3)
    await network.runUntil(() => minHeight(network) >= from + 3, BLOCKS_MS, 'three blocks of version 2')
    for (const options of [OLD, { ...OLD, keys: {} }]) {
      const late = await network.start(3, {}, options).catch((error: unknown) => error)
      if (late instanceof NodeError) assert.equal(late.code, 'upgrade-needed')
      else assert.equal(await stopped(stage, 3), 'upgrade-needed')
      assert.equal((await chainOf(network, 3)).length, from - 1)
    }
    await network.stopAll()
    await assertOneChain(stage)
  })

  it('is announced: the log warns more often the nearer it is, and diagnostics say how long is left', async () => {
    const log = aCollectedLog()
    const stage = await aDecidedUpgrade([true, true, true, false], log.logger)
    const { network, from } = stage
    const [known, unknown] = [0, 3].map((index) => network.running.get(index)!.node.diagnostics())
    const blocksLeft = from - 1 - unknown!.height
    assert.deepEqual([known!.protocol.knownTo, unknown!.protocol.knownTo], [2, 1])
    assert.equal(known!.protocol.upgrade?.isKnown, true)
    const { aboutMs, ...upgrade } = unknown!.protocol.upgrade!
    assert.deepEqual(upgrade, { version: 2, from, blocksLeft, isKnown: false })
    assert.ok(aboutMs > 0 && aboutMs < 2000 * blocksLeft)
    await stopped(stage, 3)
    const warnings = log.lines
      .filter((line) => /this node will stop/.test(line))
      .map((line) => JSON.parse(line))
    assert.ok(warnings.length >= 4)
    for (const warning of warnings) assert.deepEqual([warning.node, warning.from], [nameOf(3), from])
    await network.stopAll()
  })
})
