/** A node with a checkpoint joins a network that began alone, while the founder runs a second chain. */

import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { encodeCheckpointFile, parseAndVerifyCheckpoint } from '../../../client/light/checkpoint-file.ts'
import type { Checkpoint } from '../../../client/types.ts'
import { unwrap } from '../../../core/base/result.ts'
import { CheckpointUpdater } from '../../../node/chain/checkpoint-updater.ts'
import { checkpointPath } from '../../../node/home/checkpoint.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { keyOf } from '../../support/basics/parties.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aMotionFor, aPublication } from '../../support/ledger/governance-builders.ts'
import { aDisk, aNodeNetwork, type NodeNetwork, nameOf } from '../../support/node/node-network.ts'
import { eraseRecord } from '../../support/storage/damaged-blocks.ts'

const LIMIT_MS = 600_000
const CHANGE = 12
const at = (port: number): string[] => [`/dns4/second.example/tcp/${port}/p2p/Second`]

/**
 * Starts the founder alone, `lateMs` after the genesis. The time makes its blocks differ from other runs'.
 */
async function alone(lateMs: number, protocolVersion = 3): Promise<NodeNetwork> {
  const network = aNodeNetwork(1, undefined, undefined, { noticeBlocks: 4, protocolVersion })
  await network.run(lateMs)
  await network.start(0)
  return network
}

/** Returns a network in which a second validator votes after height `CHANGE`. */
async function grown(lateMs = 0, protocolVersion?: number): Promise<NodeNetwork> {
  const network = await alone(lateMs, protocolVersion)
  const { node } = await network.start(1, aDisk())
  const joining = { name: nameOf(1), publicKey: keyOf(nameOf(1)), addresses: at(1) }
  const changes = [{ office: 'validator', joining }] as const
  const place = { networkId: network.networkId, state: node.chain.state() }
  const motion = aMotionFor(place, nameOf(0), { kind: 'offices', changes, from: CHANGE + 1 })
  assert.equal(await network.submit(0, motion), 'accepted')
  await network.runUntil(() => network.height(0) > CHANGE + 2, LIMIT_MS, 'the change')
  return network
}

function aKeeper({ genesis, networkId }: NodeNetwork, directory: string): Promise<CheckpointUpdater> {
  const settings = { name: 'node', listen: [], peers: [], logLevel: 'info' } as const
  return CheckpointUpdater.open({ genesis, networkId, directory, settings }, SILENT)
}

/** Calls `use` with the true network, and a home with the checkpoint that its founder has written. */
function withCheckpoint(use: (real: NodeNetwork, home: string) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (home) => {
    const real = await grown()
    try {
      await (await aKeeper(real, home)).appendValidatorChanges(real.running.get(0)!.node)
      await use(real, home)
    } finally {
      await real.stopAll()
    }
  })
}

async function storedIn(home: string, network: NodeNetwork): Promise<Checkpoint> {
  return unwrap(parseAndVerifyCheckpoint(await readFile(checkpointPath(home)), network))
}

describe('a node with a checkpoint', () => {
  it('follows the true chain, and does not shorten its file meanwhile', () =>
    withCheckpoint(async (real, home) => {
      const keeper = await aKeeper(real, home)
      const { node, failures } = await real.start(2, aDisk(), { pin: keeper.createBlockConstraint() })
      await keeper.appendValidatorChanges(node)
      assert.deepEqual([node.chain.height() < CHANGE, keeper.createBlockConstraint().height], [true, CHANGE])
      await real.runUntil(
        () => real.height(2) > CHANGE && !node.vitals().isCatchingUp,
        LIMIT_MS,
        'catching up',
      )
      await keeper.appendValidatorChanges(node)
      assert.deepEqual([(await storedIn(home, real)).changes.length, failures], [1, []])
    }))

  it('keeps its file if the block of a change is damaged on its disk', () =>
    withCheckpoint(async (real, home) => {
      const before = await storedIn(home, real)
      await real.stop(0)
      await eraseRecord(real.disks[0]!.database, CHANGE)
      const { node } = await real.start(0)
      await (await aKeeper(real, home)).appendValidatorChanges(node)
      assert.deepEqual(await storedIn(home, real), before)
    }))

  it('writes the addresses that a validator has published since the last change', () =>
    inTemporaryDirectory(async (home) => {
      const real = await grown(0, 5)
      const [keeper, { node }] = [await aKeeper(real, home), real.running.get(0)!]
      await keeper.appendValidatorChanges(node)
      const before = await storedIn(home, real)
      const place = { networkId: real.networkId, state: node.chain.state() }
      assert.equal(await real.submit(0, aPublication(place, nameOf(1), at(2))), 'accepted')
      await real.runUntil(() => node.chain.state().inside.amendments.length === 2, LIMIT_MS, 'the addresses')
      await keeper.appendValidatorChanges(node)
      await real.stopAll()
      assert.deepEqual(before.addresses[1], at(1))
      assert.deepEqual(await storedIn(home, real), { ...before, addresses: [before.addresses[0], at(2)] })
    }))

  for (const [kind, start] of [
    ['stays alone', () => alone(500)],
    ['seats a puppet', () => grown(500)],
  ] as const)
    it(`never reaches the floor of a second chain in which the founder ${kind}, and keeps catching up`, () =>
      withCheckpoint(async (real, home) => {
        const forged = await start()
        const { node } = await forged.start(2, aDisk(), {
          pin: (await aKeeper(real, home)).createBlockConstraint(),
        })
        await forged.runUntil(() => forged.height(0) > 4 * CHANGE, LIMIT_MS, 'a long second chain')
        assert.deepEqual([forged.height(2), node.vitals().isCatchingUp], [CHANGE - 1, true])
        await forged.stopAll()
      }))

  it('stops if it meets the true chain after the first blocks of the second, and names the checkpoint', () =>
    withCheckpoint(async (real, home) => {
      const [forged, disk, pin] = [
        await alone(500),
        aDisk(),
        (await aKeeper(real, home)).createBlockConstraint(),
      ]
      await forged.start(2, disk, { pin })
      await forged.runUntil(() => forged.height(2) >= 3, LIMIT_MS, 'false blocks')
      await forged.stopAll()
      const { failures } = await real.start(2, disk, { pin })
      await real.runUntil(() => failures.length > 0, LIMIT_MS, 'the conflict')
      assert.equal((failures[0] as { code: string }).code, 'checkpoint-conflict')
    }))

  it('refuses a file that its chain contradicts, and writes a damaged one again', () =>
    withCheckpoint(async (real, home) => {
      const written = await storedIn(home, real)
      for (const forged of [await alone(500), await grown(500)]) {
        await forged.runUntil(() => forged.height(0) > CHANGE, LIMIT_MS, 'a second chain')
        const updating = (await aKeeper(real, home)).appendValidatorChanges(forged.running.get(0)!.node)
        await assert.rejects(updating, { code: 'checkpoint-conflict' })
        await forged.stopAll()
      }
      await writeFile(checkpointPath(home), encodeCheckpointFile(real.networkId, written).subarray(9))
      await (await aKeeper(real, home)).appendValidatorChanges(real.running.get(0)!.node)
      assert.deepEqual(await storedIn(home, real), written)
    }))
})
