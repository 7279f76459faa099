import { strict as assert } from 'node:assert'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { acceleratorBytes } from '../../../../core/election/batch-verification/accelerator.ts'
import type { ReferringBlock } from '../../../../core/ledger/blocks/compact-block.ts'
import type { Decoded } from '../../../../core/ledger/transactions/decoded.ts'
import { decodeIds, encodeTransactionBatch } from '../../../../network/messages/transactions.ts'
import { NetworkError } from '../../../../network/network-error.ts'
import { BlockAssembly } from '../../../../node/consensus/block-assembly.ts'
import {
  ASSEMBLY_HEDGE_MS,
  ASSEMBLY_TIMEOUT_MS,
  MAX_ASSEMBLIES,
  MAX_ASSEMBLIES_PER_PEER,
} from '../../../../node/consensus/limits.ts'
import { streamTransactionBatches } from '../../../../node/rpc/offered.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { createManualClock, type ManualClock } from '../../../support/basics/manual-clock.ts'
import { aBlockOfBallots } from '../../../support/ledger/compact-blocks.ts'
import { aDraft, aPreparation, aRoll } from '../../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'
import { createMemoryHub } from '../../../support/network/memory-hub.ts'

type Answer = (ids: readonly string[]) => AsyncGenerator<Uint8Array>

interface Stage {
  readonly assembly: BlockAssembly
  readonly clock: ManualClock
  readonly failures: unknown[]
  /** Starts a node that answers like this; the requests that it gets. */
  peer(name: string, answer: Answer, isBatched?: boolean): Promise<readonly string[][]>
}

/** A node that has what `find` finds. Beside a block's sender it asks `nodes`, by default all peers. */
async function aStage(
  find: (id: string) => Decoded | undefined,
  electionKnown?: typeof election,
  nodes?: readonly string[],
): Promise<Stage> {
  const clock = createManualClock(0)
  const hub = createMemoryHub({
    now: () => clock.now(),
    setTimer: (afterMs, callback) => clock.setTimer(afterMs, callback),
  })
  const transport = Object.assign(hub.transport('us'), {
    isPersistent: (peer: string) => peer.endsWith(' validator'),
  })
  await transport.start()
  const failures: unknown[] = []
  const assembly = new BlockAssembly({
    clock,
    transport,
    logger: SILENT,
    find,
    electionBy: () => electionKnown,
    nodes: () => nodes ?? transport.peers().map(({ id }) => id),
    onFailure: (error) => failures.push(error),
  })
  const peer = async (name: string, answer: Answer, isBatched = false): Promise<readonly string[][]> => {
    const asked: string[][] = []
    const other = hub.transport(name)
    other.handle('offered', async function* (_from, request) {
      const ids = unwrap(decodeIds(request)).map(toHex)
      asked.push(ids)
      for await (const bytes of answer(ids)) yield isBatched ? bytes : encodeTransactionBatch([{ bytes }])
    })
    await other.start()
    return asked
  }
  return { assembly, clock, failures, peer }
}

const { election, whole, referring, find } = aBlockOfBallots(4)
const [first, second] = whole.transactions
const without =
  (...missing: readonly Decoded[]) =>
  (id: string): Decoded | undefined =>
    missing.some((one) => one.id === id) ? undefined : find(id)

async function* honest(ids: readonly string[]): AsyncGenerator<Uint8Array> {
  for (const id of ids) {
    const known = find(id)
    if (known !== undefined) yield known.bytes
  }
}
async function* empty(): AsyncGenerator<Uint8Array> {}
async function* hanging(): AsyncGenerator<Uint8Array> {
  await new Promise(() => {})
}

describe('the assembly of blocks', () => {
  it('asks nobody when everything is here', async () => {
    const { assembly, peer } = await aStage(find)
    const asked = await peer('bearer', honest)
    assert.deepEqual(await assembly.fillInTransactions(referring, 'bearer'), whole)
    assert.equal(asked.length, 0)
  })

  it('asks its bearer for what is missing, and for nothing else', async () => {
    const { assembly, peer } = await aStage(without(first!, second!))
    const asked = await peer('bearer', honest)
    const others = await peer('other', honest)
    assert.deepEqual(await assembly.fillInTransactions(referring, 'bearer'), whole)
    assert.deepEqual(
      asked.map((ids) => [...ids].sort()),
      [[first!.id, second!.id].sort()],
    )
    assert.equal(others.length, 0)
  })

  it('keeps only accelerators of the right length, and nothing else of the answer', async () => {
    const { assembly, peer } = await aStage(without(first!, second!), election)
    const accelerator = new Uint8Array(acceleratorBytes(election.questions))
    const offer: Answer = (ids) =>
      streamTransactionBatches(
        ids.map((id) => fromHex(id)!),
        async (id) => {
          const known = find(toHex(id))!
          return { bytes: known.bytes, accelerator: known === first ? accelerator : new Uint8Array(9000) }
        },
      )
    const asked = await peer('bearer', offer, true)
    const block = await assembly.fillInTransactions(referring, 'bearer')
    assert.ok(block)
    const found = [first, second].map((one) => block.transactions.find(({ id }) => id === one!.id)!)
    assert.deepEqual(
      found.map((one) => [one.bytes.buffer.byteLength, one.accelerator?.buffer.byteLength]),
      [
        [first!.bytes.length, accelerator.length],
        [second!.bytes.length, undefined],
      ],
    )
    assert.equal(asked.length, 1)
  })

  it("does not forget what it fetched for a cheat's repeats and other blocks", async () => {
    const { assembly, peer } = await aStage(without(first!, second!))
    const asked = await peer('bearer', async function* (ids) {
      yield* honest(ids.slice(0, 1))
    })
    assert.equal(await assembly.fillInTransactions(referring, 'bearer'), undefined)
    const junk = encodeWithId(aPreparation(new Uint8Array(32), aDraft(), aRoll(1)).draft)
    await peer('cheat', async function* () {
      yield junk.bytes
    })
    const askedBefore = asked.length
    const items = [junk.id, '09'.repeat(32)]
    for (const id of [referring.id, 'a', 'b', 'c', 'd'])
      await assembly.fillInTransactions({ ...referring, id, items }, 'cheat')
    assert.deepEqual(await assembly.fillInTransactions(referring, 'bearer'), whole)
    assert.deepEqual([askedBefore, asked.at(-1)!.length], [1, 1])
  })

  it('fetches once what several peers bring, where they refer to the same', async () => {
    const { assembly, peer } = await aStage(without(first!))
    const asked = await peer('bearer', honest)
    const hung = await peer('other', hanging)
    const both = [
      assembly.fillInTransactions(referring, 'bearer'),
      assembly.fillInTransactions(referring, 'other'),
    ]
    assert.deepEqual(await Promise.all(both), [whole, whole])
    assert.deepEqual(await assembly.fillInTransactions(referring, 'other'), whole)
    assert.deepEqual([asked.length, hung.length], [1, 0])
    // The same header with other references is somebody else's word.
    const falsified = { ...referring, items: [...referring.items].reverse() }
    assert.equal(await assembly.fillInTransactions(falsified, 'other'), false)
    assert.equal(hung.length, 0)
  })

  it('asks others when the bearer has nothing, and when it says nothing', async () => {
    for (const bearer of [empty, hanging]) {
      const { assembly, clock, peer } = await aStage(without(first!))
      await peer('bearer', bearer)
      await peer('other', honest)
      const completing = assembly.fillInTransactions(referring, 'bearer')
      await clock.advance(ASSEMBLY_HEDGE_MS)
      assert.deepEqual(await completing, whole)
    }
  })

  it('gives a peer that is far away the time of two answers before it asks others', async () => {
    const { assembly, clock, peer } = await aStage(without(first!))
    const farMs = 2 * ASSEMBLY_HEDGE_MS
    await peer('bearer', async function* (ids) {
      await new Promise<void>((resolve) => clock.setTimer(farMs, resolve))
      yield* honest(ids)
    })
    const others = await peer('other', honest)
    // The first time, nobody knows how far away the bearer is.
    for (const id of ['a', 'b', 'c']) {
      const completing = assembly.fillInTransactions({ ...referring, id }, 'bearer')
      await clock.advance(farMs)
      assert.deepEqual(await completing, whole)
      assert.equal(others.length, 1)
    }
  })

  it('asks others in time although the bearer has made itself seem far away', async () => {
    const { assembly, clock, peer } = await aStage(without(first!))
    await peer('bearer', async function* (ids) {
      await new Promise<void>((resolve) => clock.setTimer(ASSEMBLY_TIMEOUT_MS - 1, resolve))
      yield* honest(ids)
    })
    const slow = assembly.fillInTransactions({ ...referring, id: 'a' }, 'bearer')
    await clock.advance(ASSEMBLY_TIMEOUT_MS - 1)
    await slow
    const others = await peer('other', honest)
    const completing = assembly.fillInTransactions({ ...referring, id: 'b' }, 'bearer')
    await clock.advance(ASSEMBLY_TIMEOUT_MS / 2)
    assert.equal(others.length, 1)
    assert.deepEqual(await completing, whole)
  })

  it('asks the next peer only for what the first one did not have', async () => {
    const { assembly, peer } = await aStage(without(first!, second!))
    await peer('bearer', async function* () {
      yield first!.bytes
    })
    assert.equal(await assembly.fillInTransactions(referring, 'bearer'), undefined)
    const asked = await peer('other', honest)
    assert.deepEqual(await assembly.fillInTransactions(referring, 'other'), whole)
    assert.deepEqual(asked, [[second!.id]])
  })

  it('does not count what it fetched earlier and misses no longer', async () => {
    let here = without(first!, second!)
    const { assembly, peer } = await aStage((id) => here(id))
    await peer('bearer', async function* () {
      yield first!.bytes
    })
    assert.equal(await assembly.fillInTransactions(referring, 'bearer'), undefined)
    here = without(second!)
    await peer('other', honest)
    assert.deepEqual(await assembly.fillInTransactions(referring, 'bearer'), whole)
  })

  it('keeps nothing of a block whose transactions are larger than a block', async () => {
    const answers = Array<string>(120).fill('x'.repeat(1000))
    const questions = [{ question: 'Which?', answers, min: 0, max: 1, blank: false }]
    const large = Array.from({ length: 10 }, (_, i) =>
      encodeWithId(aPreparation(new Uint8Array(32), aDraft({ name: `${i}`, questions }), aRoll(1)).draft),
    )
    const { assembly, peer } = await aStage(() => undefined)
    const asked = await peer('bearer', async function* (ids) {
      yield large.find(({ id }) => id === ids[0])!.bytes
    })
    const block = { ...referring, items: large.map(({ id }) => id) }
    for (const _ of large) await assembly.fillInTransactions(block, 'bearer')
    assert.deepEqual(
      asked.map(({ length }) => length),
      [10, 9, 8, 7, 6, 5, 4, 3, 2, 10],
    )
  })

  for (const afterMs of [0, ASSEMBLY_TIMEOUT_MS / 2])
    it(`asks a peer that sends the same block ${afterMs} ms after a silent one`, async () => {
      const { assembly, clock, peer } = await aStage(without(first!))
      for (const name of ['bearer', 'a', 'b', 'c']) await peer(name, hanging)
      await peer('later', honest)
      const completing = assembly.fillInTransactions(referring, 'bearer')
      await clock.advance(afterMs)
      const joined = assembly.fillInTransactions(referring, 'later')
      await clock.advance(ASSEMBLY_TIMEOUT_MS)
      assert.deepEqual(await Promise.all([completing, joined]), [whole, whole])
    })

  it('gives up in time when nobody answers, and keeps nothing', async () => {
    const { assembly, clock, peer } = await aStage(without(first!))
    for (const name of ['bearer', 'a', 'b']) await peer(name, hanging)
    const completing = assembly.fillInTransactions(referring, 'bearer')
    await clock.advance(ASSEMBLY_TIMEOUT_MS)
    assert.equal(await completing, undefined)
    assert.deepEqual(
      assembly.queues().map(({ length }) => length),
      [0],
    )
  })

  it('takes nothing that it did not ask for', async () => {
    const { assembly, peer, failures } = await aStage(without(first!))
    await peer('bearer', async function* () {
      yield second!.bytes
      yield first!.bytes
    })
    await peer('a', async function* () {
      yield Uint8Array.of(1, 2, 3)
    })
    assert.equal(await assembly.fillInTransactions(referring, 'bearer'), undefined)
    assert.deepEqual(failures, [])
  })

  it("says who is wrong where all that was named is here and is not the header's", async () => {
    const { assembly } = await aStage(find)
    const turned: ReferringBlock = { ...referring, items: [...referring.items].reverse() }
    assert.equal(await assembly.fillInTransactions(turned, 'bearer'), false)
  })

  it('says the same if it had to fetch one of them', async () => {
    const { assembly, peer } = await aStage(without(first!))
    await peer('bearer', honest)
    const turned: ReferringBlock = { ...referring, items: [...referring.items].reverse() }
    assert.equal(await assembly.fillInTransactions(turned, 'bearer'), false)
  })

  it('T10 fetches few blocks at a time, and of one peer fewer', async () => {
    const { assembly, clock, peer } = await aStage(() => undefined)
    const bearers = Array.from({ length: MAX_ASSEMBLIES }, (_, place) => `bearer ${place}`)
    for (const name of bearers) await peer(name, hanging)
    let blocks = 0
    const another = (): ReferringBlock => ({ ...referring, id: `${blocks++}` })
    const one = Array.from({ length: MAX_ASSEMBLIES_PER_PEER }, () =>
      assembly.fillInTransactions(another(), 'bearer 0'),
    )
    assert.equal(await assembly.fillInTransactions(another(), 'bearer 0'), undefined)
    const rest = bearers.slice(1).map((name) => assembly.fillInTransactions(another(), name))
    await clock.settle()
    assert.equal(assembly.queues()[0]?.length, MAX_ASSEMBLIES)
    await clock.advance(ASSEMBLY_TIMEOUT_MS)
    await Promise.all([...one, ...rest])
    assert.equal(assembly.queues()[0]?.length, 0)
  })

  for (const sentFirstBy of ['bearer', 'cheat 0'])
    it(`keeps streams for a peer's own block beside invented ones, if ${sentFirstBy} sends it first`, async () => {
      const { assembly, clock, peer } = await aStage(without(first!))
      const invented = 'ab'.repeat(32)
      const asked = await peer('bearer', (ids) => (ids.includes(invented) ? hanging() : honest(ids)))
      for (const cheat of ['cheat 0', 'cheat 1', 'cheat 2']) {
        await peer(cheat, hanging)
        for (let i = 1; i < MAX_ASSEMBLIES_PER_PEER; i++)
          void assembly.fillInTransactions({ ...referring, id: `${cheat} ${i}`, items: [invented] }, cheat)
      }
      await clock.advance(ASSEMBLY_HEDGE_MS)
      const askedForCheats = asked.length
      void assembly.fillInTransactions(referring, sentFirstBy)
      await clock.advance(ASSEMBLY_HEDGE_MS)
      const completing = assembly.fillInTransactions(referring, 'bearer')
      await clock.advance(ASSEMBLY_TIMEOUT_MS)
      assert.deepEqual(await completing, whole)
      assert.equal(askedForCheats, 2)
    })

  it("asks a peer on behalf of a silent sender beside another sender's invented blocks", async () => {
    const { assembly, clock, peer } = await aStage(without(first!))
    const invented = 'ab'.repeat(32)
    await peer('other', (ids) => (ids.includes(invented) ? hanging() : honest(ids)))
    for (const name of ['bearer', 'cheat']) await peer(name, hanging)
    for (let i = 0; i < MAX_ASSEMBLIES_PER_PEER; i++)
      void assembly.fillInTransactions({ ...referring, id: `${i}`, items: [invented] }, 'cheat')
    const completing = assembly.fillInTransactions(referring, 'bearer')
    await clock.advance(ASSEMBLY_TIMEOUT_MS)
    assert.deepEqual(await completing, whole)
  })

  it('does not take a busy peer for one of an older release', async () => {
    const { assembly, peer } = await aStage(without(first!))
    let isBusy = true
    const offer: Answer = async function* () {
      if (isBusy) throw new NetworkError('refused', 'busy: too many requests at once, try again later')
      yield* streamTransactionBatches([fromHex(first!.id)!], async () => ({ bytes: first!.bytes }))
    }
    await peer('bearer', offer, true)
    assert.equal(await assembly.fillInTransactions(referring, 'bearer'), undefined)
    isBusy = false
    assert.deepEqual(await assembly.fillInTransactions(referring, 'bearer'), whole)
  })

  it('ends with the node', async () => {
    const { assembly, clock, peer } = await aStage(without(first!))
    await peer('bearer', hanging)
    const completing = assembly.fillInTransactions(referring, 'bearer')
    await clock.settle()
    assembly.stop()
    assert.equal(await completing, undefined)
  })
})

describe('T32 the assembly of blocks whose senders never send their transactions', () => {
  const STRANGERS = Array.from({ length: 2 * MAX_ASSEMBLIES }, (_, i) => `stranger ${i}`)
  const invented = { ...referring, items: ['ab'.repeat(32)] }

  /** A node that lacks one transaction, which only the honest validator sends. */
  async function aSilentStage(): Promise<Stage> {
    const stage = await aStage(without(first!), undefined, STRANGERS)
    for (const name of [...STRANGERS, 'faulty validator']) await stage.peer(name, hanging)
    await stage.peer('honest validator', honest)
    return stage
  }

  it('waits for only a few copies of one peer', async () => {
    const { clock, assembly } = await aSilentStage()
    let waiting = 64
    for (let i = 0; i < 64; i++)
      void assembly.fillInTransactions(invented, 'stranger 0').then(() => waiting--)
    await clock.settle()
    assert.equal(waiting, MAX_ASSEMBLIES_PER_PEER)
  })

  for (const [kind, bait] of Object.entries({ invented, true: referring }))
    it(`completes a validator's block beside ${kind} references of other peers`, async () => {
      const { clock, assembly } = await aSilentStage()
      for (const [i, from] of ['faulty validator', ...STRANGERS].entries()) {
        void assembly.fillInTransactions(bait, from)
        void assembly.fillInTransactions({ ...bait, id: `${i}` }, from)
      }
      const completing = assembly.fillInTransactions(referring, 'honest validator')
      await clock.advance(ASSEMBLY_TIMEOUT_MS)
      assert.deepEqual(await completing, whole)
    })

  it('refuses other references at once if the block is whole already', async () => {
    const { clock, assembly } = await aSilentStage()
    await assembly.fillInTransactions(referring, 'honest validator')
    const completing = assembly.fillInTransactions(invented, 'stranger 0')
    await clock.advance(ASSEMBLY_TIMEOUT_MS)
    assert.equal(await completing, false)
  })
})
