/**
 * Validators whose homes were restored from a backup: what they signed after it is on no disk, and must not
 * be contradicted.
 */

import { strict as assert } from 'node:assert'
import { dataPaths } from '../../../node/home/home.ts'
import { markHomeRestored } from '../../../node/home/marks.ts'
import type { HomeGuards } from '../../../node/safety/restored-home.ts'
import { NodeError } from '../../../node/system/error.ts'
import { createMemoryLastSigned } from '../../../storage/last-signed.ts'
import { createMemoryFiles } from '../../../storage/memory-files.ts'
import type { ChainDatabase } from '../../../storage/types.ts'
import { createMemoryWal } from '../../../storage/wal.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { aContradictionChecker, type ContradictionChecker } from '../../support/consensus/contradictions.ts'
import { withFaults } from '../../support/network/faulty-transport.ts'
import {
  aDisk,
  aNodeNetwork,
  heedless,
  minHeight,
  type NodeDisk,
  type NodeNetwork,
  nameOf,
} from '../../support/node/node-network.ts'
import { aCrashingDisk, aVolatileWal, type CrashingDisk } from '../../support/storage/crashing-disk.ts'
import { openHomeGuards } from '../../support/storage/guards.ts'
import { aChainDatabase, copyChainDatabase } from '../../support/storage/memory-chain.ts'
import { peerOf, ToleranceWorld } from '../../tools/simulate/tolerance/world.ts'

/** Proposes at height 5, the first one after the backup: it has most to contradict. */
const VICTIM = 1
const LATE = 3
/** The distance between two moments of a power cut. */
const MOMENT_STEP = byDepth(9, 3)
const NEVER: number = Number.POSITIVE_INFINITY

interface Outcome {
  readonly checker: ContradictionChecker
  /** Moments of the old machine until the backup, and in all. */
  readonly before: number
  readonly moments: number
  readonly failures: readonly unknown[]
}

/** The disk of a restored home: the database of the backup, and guards of some kind. */
type Restore = (database: ChainDatabase) => Promise<NodeDisk & { readonly guards?: HomeGuards }>

/**
 * Takes a backup of a running validator, cuts its power at a moment after that, restores the backup, and lets
 * the network finalise more. The height under way at the cut stays open until then: without the victim there
 * is no quorum.
 */
async function restoredAfter(moment: number, restore: Restore): Promise<Outcome> {
  const network = aNodeNetwork(4)
  const checker = aContradictionChecker()
  const below = aDisk()
  const old = aCrashingDisk(below, aVolatileWal(), moment)
  const transport = overheard(network, checker, old)
  for (const index of [0, 2]) await network.start(index)
  void network.start(VICTIM, { ...old.disk, transport })
  await network.runUntil(() => network.height(0) >= 4, 20_000, 'four blocks')
  const backup = await copyChainDatabase(below.database)
  const before = old.moments()
  await network.run(4500)
  if (!old.isDead()) {
    await network.stopAll()
    return { checker, before, moments: old.moments(), failures: [] }
  }
  await transport.stop()
  await network.run(250)
  await network.start(LATE)
  const heard = aContradictionChecker()
  const mouth = withFaults(network.hub.transport(nameOf(VICTIM)), {
    onPublish: async (topic, payload) => {
      if (topic !== 'consensus') return
      checker.hear(payload)
      heard.hear(payload)
    },
  })
  const { failures } = await network.start(VICTIM, { ...(await restore(backup)), transport: mouth })
  const height = network.height(0)
  await network.runUntil(
    () =>
      checker.contradictions.length > 0 || (heard.statements(VICTIM) > 0 && minHeight(network) > height + 4),
    60_000,
    'it votes again',
  )
  await network.stopAll()
  return { checker, before, moments: old.moments(), failures }
}

function overheard(
  { hub }: NodeNetwork,
  checker: ContradictionChecker,
  crash: CrashingDisk,
): ReturnType<typeof withFaults> {
  return withFaults(hub.transport(nameOf(VICTIM)), {
    isAlone: () => crash.isDead(),
    onPublish: async (topic, payload) => {
      await crash.moment()
      if (topic === 'consensus') checker.hear(payload)
    },
  })
}

/** As a daemon opens a restored home; the record may be on disk late. */
function marked({ written = Promise.resolve() } = {}): Restore {
  return async (database) => {
    const files = createMemoryFiles()
    await markHomeRestored(dataPaths('home'), 'Restored.', files)
    const remove = (path: string): Promise<void> => written.then(() => files.remove(path))
    return { database, ...(await openHomeGuards('home', 0, { ...files, remove })) }
  }
}

/** As if nothing had been signed, and without looking out for its own key. */
const forgetful: Restore = async (database) => ({
  database,
  wal: createMemoryWal(),
  lastSigned: heedless(createMemoryLastSigned()),
})

interface BothOutcome {
  readonly checker: ContradictionChecker
  readonly before: number
  readonly moments: number
  readonly failures: readonly unknown[]
  /** Heights at which two nodes, old or new, finalised different blocks. */
  readonly forks: readonly number[]
}

/**
 * Takes backups of two running validators of four, cuts the power of both at one moment, restores both, and
 * sees that they wait; then an operator confirms the last block.
 */
async function bothRestoredAfter(moment: number): Promise<BothOutcome> {
  const network = aNodeNetwork(4)
  const checker = aContradictionChecker()
  const finals = new Map<number, string>()
  const forks: number[] = []
  const failures: unknown[] = []
  const start = async (index: number, ports: Parameters<NodeNetwork['start']>[1] = {}): Promise<void> => {
    const { node, failures: own } = await network.start(index, ports)
    node.chain.onCommit(({ height, block }) => {
      if ((finals.get(height) ?? block.id) !== block.id) forks.push(height)
      finals.set(height, block.id)
    })
    watched.push(own)
  }
  const watched: (readonly unknown[])[] = []
  const below = aDisk()
  const old = aCrashingDisk(below, aVolatileWal(), moment)
  const cut = withFaults(network.hub.transport(nameOf(LATE)), {
    isAlone: () => old.isDead(),
    isLost: () => old.isDead(),
    onPublish: async (topic, payload) => {
      if (old.isDead()) await new Promise(() => undefined)
      if (topic === 'consensus') checker.hear(payload)
    },
  })
  const transport = overheard(network, checker, old)
  for (const index of [0, 2]) await start(index)
  await start(LATE, { transport: cut })
  void start(VICTIM, { ...old.disk, transport })
  await network.runUntil(() => network.height(0) >= 4, 20_000, 'four blocks')
  const backups = new Map([
    [VICTIM, await copyChainDatabase(below.database)],
    [LATE, await copyChainDatabase(network.disks[LATE]!.database)],
  ])
  const before = old.moments()
  await network.run(4500)
  if (!old.isDead()) {
    await network.stopAll()
    return { checker, before, moments: old.moments(), failures: [], forks }
  }
  await transport.stop()
  await network.stop(LATE)
  watched.length = 0
  const restore = async (index: number): Promise<HomeGuards> => {
    const mouth = withFaults(network.hub.transport(nameOf(index)), {
      onPublish: async (topic, payload) => {
        if (topic === 'consensus') checker.hear(payload)
      },
    })
    const disk = await marked()(backups.get(index)!)
    await start(index, { ...disk, transport: mouth })
    return disk.guards!
  }
  const [{ consent }] = [await restore(VICTIM), await restore(LATE)]
  await network.run(10_000)
  const height = network.height(0)
  await network.run(60_000)
  assert.equal(minHeight(network), height, 'nothing becomes final while both wait')
  const waiting = network.running.get(VICTIM)?.node.diagnostics().waiting ?? ''
  assert.match(waiting, /it has 2, and none from validator 4/)
  await consent.confirmLastBlock((await consent.loadRequest())!)
  await network.runUntil(() => minHeight(network) > height + 6, 120_000, 'both vote again')
  await network.stop(0)
  const last = minHeight(network)
  await network.runUntil(() => minHeight(network) > last + 2, 60_000, 'a quorum with both')
  await network.stopAll()
  for (const own of watched) failures.push(...own)
  return { checker, before, moments: old.moments(), failures, forks }
}

describe('T31 a validator that was restored from a backup', () => {
  // Each of these moments is one at which a validator that forgets contradicts itself, or next to one.
  it('T31 never contradicts what the old machine signed, at whichever moment that died', async () => {
    const { before, moments } = await restoredAfter(NEVER, marked())
    assert.ok(moments > before + 30, 'heights after the backup have many moments')
    for (let moment = before + 6; moment < before + 30; moment += MOMENT_STEP) {
      const { checker, failures } = await restoredAfter(moment, marked())
      assert.deepEqual(checker.contradictions, [], `cut at moment ${moment}`)
      assert.deepEqual(failures, [], `cut at moment ${moment}`)
    }
  })

  it('T31 would, if it took its home for a new one', async () => {
    const { before } = await restoredAfter(NEVER, marked())
    const found: string[] = []
    for (let moment = before + 6; moment < before + 30 && found.length === 0; moment += 3)
      found.push(...(await restoredAfter(moment, forgetful)).checker.contradictions)
    assert.notDeepEqual(found, [])
  })

  it('T31 is confirmed as one of two, and contradicts neither itself nor a final block, at whichever moment both machines died', async () => {
    const { before, moments } = await bothRestoredAfter(NEVER)
    assert.ok(moments > before + 30, 'heights after the backup have many moments')
    for (let moment = before + 6; moment < before + 30; moment += MOMENT_STEP) {
      const { checker, failures, forks } = await bothRestoredAfter(moment)
      assert.deepEqual(checker.contradictions, [], `cut at moment ${moment}`)
      assert.deepEqual([failures, forks], [[], []], `cut at moment ${moment}`)
    }
  })

  it('T31 stops before its first word where the original still runs', async () => {
    const network = aNodeNetwork(4)
    for (let index = 0; index < 4; index++) await network.start(index)
    await network.runUntil(() => minHeight(network) >= 3, 20_000, 'three blocks')
    const original = network.running.get(VICTIM)!
    const words = aContradictionChecker()
    const transport = withFaults(network.hub.transport('the copy'), {
      onPublish: async (topic, payload) => {
        if (topic === 'consensus') words.hear(payload)
      },
    })
    const backup = await copyChainDatabase(network.disks[VICTIM]!.database)
    const copy = await network.start(VICTIM, { ...(await marked()(backup)), transport })
    network.running.set(VICTIM, original)
    await network.runUntil(() => copy.failures.length > 0, 60_000, 'the refusal')
    assert.ok(copy.failures[0] instanceof NodeError && copy.failures[0].code === 'key-in-use')
    await copy.node.stop()
    const height = minHeight(network)
    await network.runUntil(() => minHeight(network) > height + 2, 60_000, 'going on')
    assert.equal(words.statements(VICTIM), 0)
    assert.deepEqual(original.failures, [])
    await network.stopAll()
  })

  it('votes as soon as its guards are open, however far the others went on meanwhile', async () => {
    const network = aNodeNetwork(4)
    for (let index = 0; index < 4; index++) await network.start(index)
    await network.runUntil(() => minHeight(network) >= 3, 20_000, 'three blocks')
    const backup = await copyChainDatabase(network.disks[VICTIM]!.database)
    await network.stop(VICTIM)
    let isWritten = (): void => undefined
    const slowDisk = new Promise<void>((resolve) => {
      isWritten = resolve
    })
    await network.start(VICTIM, await marked({ written: slowDisk })(backup))
    await network.runUntil(() => minHeight(network) >= 12, 60_000, 'going on without it')
    await network.stop(LATE)
    isWritten()
    await network.runUntil(() => minHeight(network) >= 15, 60_000, 'a quorum with the restored one')
    await network.stopAll()
  })

  it('T31 asks the only other one in a network of two', async () => {
    const network = aNodeNetwork(2)
    for (const index of [0, 1]) await network.start(index)
    await network.runUntil(() => minHeight(network) >= 3, 20_000, 'three blocks')
    const backup = await copyChainDatabase(network.disks[1]!.database)
    await network.runUntil(() => minHeight(network) >= 6, 20_000, 'three more')
    await network.stop(1)
    await network.run(5000)
    const { failures } = await network.start(1, await marked()(backup))
    await network.runUntil(() => minHeight(network) >= 12, 120_000, 'going on')
    assert.deepEqual(failures, [])
    await network.stopAll()
  })

  it('keeps silent and says what to do where there is nobody to ask', async () => {
    const network = aNodeNetwork(1)
    const { node } = await network.start(0, await marked()(aChainDatabase()))
    await network.run(60_000)
    assert.equal(node.chain.height(), 0)
    assert.equal(node.diagnostics().awaitsConsent, true)
    await network.stopAll()
  })
})

describe('a validator that is restored during a rest', () => {
  it('T31 stops at once if the original still runs, although its gossip reaches nobody', async () => {
    const network = aNodeNetwork(4, undefined, undefined, { heartbeatMs: 30_000 })
    // The twins share a peer id, so the others' requests to the copy go over the original's older connection.
    for (const index of [0, 1, 2, 3]) {
      const transport = network.hub.transport(nameOf(index))
      const request = transport.request.bind(transport)
      transport.request = (peer, ...rest) => request(peer === 'the copy' ? nameOf(VICTIM) : peer, ...rest)
      await network.start(index, { transport })
    }
    const original = network.running.get(VICTIM)!
    await network.runUntil(() => network.height(0) > 0 && original.node.vitals().isResting, 180_000, 'a rest')

    const height = network.height(0)
    const transport = withFaults(network.hub.transport('the copy'), { isLost: () => true })
    transport.publish = async () => {}
    const backup = await copyChainDatabase(network.disks[VICTIM]!.database)
    const copy = await network.start(VICTIM, { ...(await marked()(backup)), transport })
    network.running.set(VICTIM, original)
    await network.runUntil(() => copy.failures.length > 0, 10_000, 'the refusal')
    assert.ok(copy.failures[0] instanceof NodeError && copy.failures[0].code === 'key-in-use')
    assert.deepEqual([original.failures, network.height(0)], [[], height])
    await copy.node.stop()
    await network.stopAll()
  })

  it('T31 does not start if another process answers at its own address', async () => {
    const { network } = new ToleranceWorld(4)
    const findRunning = async (addresses: readonly string[]): Promise<string | undefined> =>
      addresses.find((address) => address.endsWith(peerOf(VICTIM)))
    const ports = { findRunning, transport: network.hub.transport(peerOf(VICTIM)) }
    await assert.rejects(network.start(VICTIM, { ...(await marked()(aChainDatabase())), ...ports }), {
      code: 'key-in-use',
    })
  })

  it('wakes the network, and votes again', async () => {
    const network = aNodeNetwork(4, undefined, undefined, { heartbeatMs: 30_000 })
    for (const index of [0, 1, 2, 3]) await network.start(index)
    const { node } = network.running.get(0)!
    await network.runUntil(() => network.height(0) > 0 && node.vitals().isResting, 180_000, 'a rest')
    const height = network.height(0)
    const backup = await copyChainDatabase(network.disks[VICTIM]!.database)
    await network.stop(VICTIM)
    const { failures } = await network.start(VICTIM, await marked()(backup))
    const heard = (): number => node.vitals().validators[VICTIM]?.lastHeard?.height ?? 0
    await network.runUntil(() => heard() > height + 2, 180_000, 'its vote')
    await network.stopAll()
    assert.deepEqual(failures, [])
  })
})
