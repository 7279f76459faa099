import { strict as assert } from 'node:assert'
import { STORED_ENDS_MAX } from '../../../../client/light/limits.ts'
import {
  type ForkEvidence,
  type LightStore,
  memoryLightStore,
  openLightStore,
} from '../../../../client/light/trusted-store.ts'
import { STORED_HEADS_MAX } from '../../../../client/limits.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { openLevelDatabase } from '../../../../storage/level-database.ts'
import { createMemoryDatabase } from '../../../../storage/memory-database.ts'
import type { Database } from '../../../../storage/types.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aLightChain, type LightChain, validatorNames } from '../../../support/light/chain.ts'

const chain = aLightChain({
  length: 30,
  sets: [
    { from: 1, names: validatorNames(4) },
    { from: 6, names: validatorNames(4, 2) },
  ],
})

function heights(store: LightStore): readonly number[] {
  return store.blocks().map(({ header }) => header.height)
}

/** A database with one entry changed by a function. */
async function changed(
  database: Database,
  key: number,
  change: (value: Uint8Array) => Uint8Array,
): Promise<void> {
  for await (const [found, value] of database.entries({
    from: Uint8Array.of(key),
    to: Uint8Array.of(key + 1),
  }))
    return database.write([{ type: 'put', key: found, value: change(value) }])
}

async function refusalOf(database: Database, trust = chain.trust): Promise<string> {
  const opened = await openLightStore(trust, database)
  return opened.ok ? 'ok' : `${opened.error.code}: ${opened.error.detail}`
}

describe('the store of a light client', () => {
  it('begins with the genesis', () => {
    const store = memoryLightStore(chain.trust)
    assert.equal(store.newest().height, 0)
    assert.deepEqual(store.newest().validators, chain.light(1).validators)
    assert.equal(store.fork(), undefined)
  })

  it('finds what a step may begin with, and the keys of a root', async () => {
    const store = memoryLightStore(chain.trust)
    await store.add([chain.light(5), chain.light(20)])
    assert.equal(store.newest().height, 20)
    assert.equal(store.below(20).height, 5)
    assert.equal(store.below(5).height, 0)
    assert.equal(store.at(20)?.id, chain.light(20).id)
    assert.equal(store.at(19), undefined)
    for (const height of [1, 20])
      assert.deepEqual(store.keysOf(chain.header(height).validatorsRoot), chain.light(height).validators)
    assert.equal(store.keysOf(new Uint8Array(32)), undefined)
  })

  it('keeps the newest heads and the ends of sets, and nothing beyond its limits', async () => {
    const sets = Array.from({ length: STORED_ENDS_MAX + 2 }, (_, i) => ({
      from: 1 + i,
      names: validatorNames(1, 1 + (i % 2)),
    }))
    const restless = aLightChain({ length: STORED_ENDS_MAX + 50, sets })
    const database = createMemoryDatabase()
    const store = unwrap(await openLightStore(restless.trust, database))
    for (let height = 1; height <= restless.height; height++) await store.add([restless.light(height)])
    assert.equal(store.blocks().length, STORED_ENDS_MAX + STORED_HEADS_MAX)
    assert.deepEqual(heights(store)[0], 2, 'the oldest end is forgotten first')
    assert.equal(heights(store).at(-1), restless.height)
    assert.deepEqual(heights(unwrap(await openLightStore(restless.trust, database))), heights(store))
  })

  it('is the same after it was opened again, in LevelDB too', () =>
    inTemporaryDirectory(async (directory) => {
      const first = await openLevelDatabase(directory)
      const store = unwrap(await openLightStore(chain.trust, first))
      await store.add([chain.light(5), chain.light(20)])
      const fork = aLightChain({
        length: 20,
        sets: [{ from: 1, names: validatorNames(4) }],
        network: 'light network',
        forkOf: { chain, height: 20 },
      })
      await store.addFork({ first: chain.light(20), second: fork.light(20) })
      await first.close()
      const again = await openLevelDatabase(directory)
      const reopened = unwrap(await openLightStore(chain.trust, again))
      assert.deepEqual(reopened.blocks(), store.blocks())
      const ids = ({ first, second }: ForkEvidence) => [first.id, second.id]
      assert.deepEqual(ids(reopened.fork()!), ids(store.fork()!))
      await again.close()
    }))

  it('refuses the store of another network, another version, and of something else', async () => {
    const database = createMemoryDatabase()
    unwrap(await openLightStore(chain.trust, database))
    const other: LightChain = aLightChain({
      length: 1,
      sets: [{ from: 1, names: validatorNames(4) }],
      network: 'other',
    })
    assert.match(await refusalOf(database, other.trust), /^wrong-network: /)
    await changed(database, 0, (value) => value.map((byte, i) => (i === 0 ? 9 : byte)))
    assert.match(
      await refusalOf(database),
      /^store-damaged: .*another version.*begins again from the genesis/,
    )
    const foreign = createMemoryDatabase()
    await foreign.write([{ type: 'put', key: Uint8Array.of(7), value: Uint8Array.of(1) }])
    assert.match(await refusalOf(foreign), /^store-damaged: .*no store of a light client/)
  })

  it('refuses a store any byte of which has changed', async () => {
    const database = createMemoryDatabase()
    const store = unwrap(await openLightStore(chain.trust, database))
    await store.add([chain.light(5)])
    let length = 0
    await changed(database, 1, (value) => {
      length = value.length
      return value
    })
    for (let at = 0; at < length; at += 7) {
      await changed(database, 1, (value) => value.map((byte, i) => (i === at ? byte ^ 1 : byte)))
      assert.match(await refusalOf(database), /^store-damaged: /, `byte ${at}`)
      await changed(database, 1, (value) => value.map((byte, i) => (i === at ? byte ^ 1 : byte)))
    }
    assert.equal(await refusalOf(database), 'ok')
  })

  it('keeps the first proof of a fork, and refuses half of one', async () => {
    const database = createMemoryDatabase()
    const store = unwrap(await openLightStore(chain.trust, database))
    const fork = aLightChain({
      length: 20,
      sets: [{ from: 1, names: validatorNames(4) }],
      forkOf: { chain, height: 4 },
    })
    await store.addFork({ first: chain.light(5), second: fork.light(5) })
    await store.addFork({ first: chain.light(4), second: fork.light(4) })
    assert.equal(store.fork()?.first.header.height, 5)
    await assert.rejects(store.addFork({ first: chain.light(4), second: chain.light(4) }))
    await database.write([{ type: 'remove', key: Uint8Array.of(2, 1) }])
    assert.match(await refusalOf(database), /^store-damaged: .*fork/)
  })
})
