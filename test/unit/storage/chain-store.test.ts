import assert from 'node:assert/strict'
import { join } from 'node:path'
import { AssertionFailure } from '../../../core/base/assert.ts'
import {
  BUCKET,
  buildBucketKey,
  encodeUint32,
  encodeUint32s,
  encodeUint64,
  SCHEMA_VERSION,
} from '../../../storage/buckets.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import type { BatchOperation, ChainDatabase, ChainStore, FinalisedHeight } from '../../../storage/types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aChainDatabase } from '../../support/storage/memory-chain.ts'

const NETWORK: Uint8Array = new Uint8Array(32).fill(7)

describe('the chain store', () => {
  it('begins at height 0 with nothing in it', async () => {
    const store = await openChainStore(aChainDatabase(), NETWORK)
    assert.equal(store.height(), 0)
    assert.equal(await store.loadBlock(0), undefined)
    assert.equal(await store.loadBlock(1), undefined)
    assert.deepEqual(await stateOf(store), [])
  })

  it('gives back blocks, certificates, transactions and state', async () => {
    const store = await openChainStore(aChainDatabase(), NETWORK)
    await store.append(
      aHeight(1, { transactionIds: [id(1), id(2)], changes: [change('b', 1), change('a', 2)] }),
    )
    await store.append(
      aHeight(2, { transactionIds: [id(3)], changes: [change('a', undefined), change('c', 3)] }),
    )
    assert.equal(store.height(), 2)
    assert.deepEqual(await store.loadBlock(1), { block: bytes(1, 1), certificate: bytes(2, 1) })
    assert.deepEqual(await store.loadBlock(2), { block: bytes(1, 2), certificate: bytes(2, 2) })
    assert.equal(await store.loadBlock(3), undefined)
    assert.deepEqual(await store.findTransactionLocations(id(2)), [{ height: 1, index: 1 }])
    assert.deepEqual(await store.findTransactionLocations(id(3)), [{ height: 2, index: 0 }])
    assert.deepEqual(await store.findTransactionLocations(id(4)), [])
    assert.deepEqual(await store.findTransactionLocations(bytes(1)), [])
    assert.deepEqual(await stateOf(store), ['b=1', 'c=3'])
  })

  it('names all places of ids that begin alike', async () => {
    const store = await openChainStore(aChainDatabase(), NETWORK)
    const [one, twin, other] = [id(1), id(1).with(8, 9), id(1).with(7, 9)]
    await store.append(aHeight(1, { transactionIds: [one, other] }))
    await store.append(aHeight(2, { transactionIds: [twin] }))
    const both = [
      { height: 1, index: 0 },
      { height: 2, index: 0 },
    ]
    assert.deepEqual(await store.findTransactionLocations(one), both)
    assert.deepEqual(await store.findTransactionLocations(twin), both)
    assert.deepEqual(await store.findTransactionLocations(other), [{ height: 1, index: 1 }])
  })

  it('names the heights of transactions by the first bytes of their ids', async () => {
    const store = await openChainStore(aChainDatabase(), NETWORK)
    const ids = [id(1).with(4, 255).with(5, 255), id(1).with(3, 9), id(1).with(4, 0)]
    for (const [i, one] of ids.entries()) await store.append(aHeight(i + 1, { transactionIds: [one] }))
    assert.deepEqual(await store.findHeightsByIdPrefix(id(1).subarray(0, 4), 10), [1, 3])
    assert.deepEqual(await store.findHeightsByIdPrefix(id(1).subarray(0, 4), 1), [1])
  })

  it('names the heights of blocks about a subject, in order and in chunks', async () => {
    const store = await openChainStore(aChainDatabase(), NETWORK)
    for (const [index, subjects] of [[id(1), id(2)], [], [id(1)], [id(2)], [id(1)]].entries())
      await store.append(aHeight(index + 1, { subjects }))
    assert.deepEqual(await store.findHeightsBySubject(id(1), 0, 10), [1, 3, 5])
    assert.deepEqual(await store.findHeightsBySubject(id(1), 1, 2), [1, 3])
    assert.deepEqual(await store.findHeightsBySubject(id(1), 4, 2), [5])
    assert.deepEqual(await store.findHeightsBySubject(id(2), 0, 10), [1, 4])
    assert.deepEqual(await store.findHeightsBySubject(id(3), 0, 10), [])
    assert.deepEqual(await store.findHeightsBySubject(bytes(1), 0, 10), [])
    await assert.rejects(store.append(aHeight(6, { subjects: [bytes(1)] })), AssertionFailure)
  })

  it('is the same when it is opened again from disk', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'chain')
      const first = await openChainStore(await openChainDatabase(path), NETWORK)
      await first.append(aHeight(1, { transactionIds: [id(1)], changes: [change('a', 1)] }))
      await first.close()
      const second = await openChainStore(await openChainDatabase(path), NETWORK)
      assert.equal(second.height(), 1)
      assert.deepEqual(await second.loadBlock(1), { block: bytes(1, 1), certificate: bytes(2, 1) })
      assert.deepEqual(await second.findTransactionLocations(id(1)), [{ height: 1, index: 0 }])
      assert.deepEqual(await stateOf(second), ['a=1'])
      await second.append(aHeight(2))
      await second.close()
    }))

  it('knows how far the proofs were verified: up to the first height that was stored without', async () => {
    const database = aChainDatabase()
    const store = await openChainStore(database, NETWORK)
    await store.append(aHeight(1))
    assert.equal(store.proofsVerifiedTo(), 1)
    await store.append(aHeight(2, { areProofsDeferred: true }))
    await store.append(aHeight(3))
    assert.equal(store.proofsVerifiedTo(), 1)
    assert.equal((await openChainStore(database, NETWORK)).proofsVerifiedTo(), 1, 'it is durable')
    await store.markProofsVerified(2)
    assert.equal((await openChainStore(database, NETWORK)).proofsVerifiedTo(), 2)
    await store.markProofsVerified(3)
    await store.markProofsVerified(1)
    assert.equal(store.proofsVerifiedTo(), 3, 'it never goes back')
    await store.append(aHeight(4))
    assert.equal((await openChainStore(database, NETWORK)).proofsVerifiedTo(), 4)
    await assert.rejects(store.markProofsVerified(5), AssertionFailure)
  })

  it('writes each height in one batch', async () => {
    const batches: (readonly BatchOperation[])[] = []
    const store = await openChainStore(recording(aChainDatabase(), batches), NETWORK)
    batches.length = 0
    await store.append(aHeight(1, { transactionIds: [id(1)], changes: [change('a', 1)] }))
    assert.equal(batches.length, 1)
    assert.equal(batches[0]?.length, 8)
  })

  it('writes several heights in one batch', async () => {
    const [database, batches] = [aChainDatabase(), [] as (readonly BatchOperation[])[]]
    const store = await openChainStore(recording(database, batches), NETWORK)
    batches.length = 0
    await store.append(aHeight(1), aHeight(2, { areProofsDeferred: true }), aHeight(3))
    assert.equal(batches.length, 1)
    for (const one of [store, await openChainStore(database, NETWORK)])
      assert.deepEqual([one.height(), one.proofsVerifiedTo()], [3, 1])
    await assert.rejects(store.append(aHeight(4), aHeight(6)), AssertionFailure)
  })

  it('stays at its height when a write fails, and writes again only when it is opened anew', async () => {
    const database = aChainDatabase()
    let fails = true
    const failing: ChainDatabase = {
      ...database,
      write: (batch) => (fails ? Promise.reject(new Error('disk')) : database.write(batch)),
    }
    await openChainStore(database, NETWORK)
    const store = await openChainStore(failing, NETWORK)
    await assert.rejects(store.append(aHeight(1)), /disk/)
    assert.equal(store.height(), 0)
    fails = false
    await assert.rejects(store.append(aHeight(1)), /disk/)
    await (await openChainStore(failing, NETWORK)).append(aHeight(1))
  })

  it('leaves no gap, repeats no height, and takes one at a time', async () => {
    const store = await openChainStore(aChainDatabase(), NETWORK)
    await store.append(aHeight(1))
    for (const height of [0, 1, 3]) await assert.rejects(store.append(aHeight(height)), AssertionFailure)
    const [first, second] = await Promise.allSettled([store.append(aHeight(2)), store.append(aHeight(2))])
    assert.deepEqual([first.status, second.status], ['fulfilled', 'rejected'])
    assert.equal(store.height(), 2)
  })

  it('refuses ids that do not have 32 bytes', async () => {
    await assert.rejects(openChainStore(aChainDatabase(), bytes(1)), AssertionFailure)
    const store = await openChainStore(aChainDatabase(), NETWORK)
    await assert.rejects(store.append(aHeight(1, { transactionIds: [bytes(1)] })), AssertionFailure)
    assert.equal(store.height(), 0)
  })

  it('closes the database underneath', async () => {
    const store = await openChainStore(aChainDatabase(), NETWORK)
    await store.close()
    await assert.rejects(store.append(aHeight(1)), { code: 'closed' })
  })
})

describe('opening a chain store', () => {
  it('refuses a database of another network, and names both', async () => {
    const database = aChainDatabase()
    await openChainStore(database, NETWORK)
    await assert.rejects(openChainStore(database, new Uint8Array(32).fill(8)), {
      code: 'wrong-network',
      message: /network (07){32}.*(08){32}.*genesis file/,
    })
    await openChainStore(database, NETWORK)
  })

  it('refuses a database of another schema version before it looks at anything else', async () => {
    for (const version of [SCHEMA_VERSION - 1, SCHEMA_VERSION + 1]) {
      const database = aChainDatabase()
      await database.write([put(buildBucketKey(BUCKET.schemaVersion), encodeUint32(version))])
      await assert.rejects(openChainStore(database, NETWORK), {
        code: 'wrong-schema',
        message: new RegExp(`schema version ${version}, this psephos writes version ${SCHEMA_VERSION}`),
      })
    }
  })

  it('refuses the database of another program, and writes nothing into it', async () => {
    const database = aChainDatabase()
    await database.write([put(bytes(65, 66), bytes(1))])
    await assert.rejects(openChainStore(database, NETWORK), {
      code: 'wrong-schema',
      message: /not a database of/,
    })
    assert.equal(await database.get(buildBucketKey(BUCKET.schemaVersion)), undefined)
  })

  for (const [what, damage] of [
    ['the network id is missing', [remove(buildBucketKey(BUCKET.networkId))]],
    ['the last height is missing', [remove(buildBucketKey(BUCKET.lastHeight))]],
    ['the last height is not a height', [put(buildBucketKey(BUCKET.lastHeight), bytes(1))]],
    [
      'the last height is beyond counting',
      [put(buildBucketKey(BUCKET.lastHeight), new Uint8Array(8).fill(255))],
    ],
    ['the last block is missing', [remove(buildBucketKey(BUCKET.location, encodeUint64(2)))]],
    ['the last record is missing', [remove(buildBucketKey(BUCKET.waiting, encodeUint32(25)))]],
    ['the tail is missing', [remove(buildBucketKey(BUCKET.tail))]],
    ['the tail lies before the last block', [put(buildBucketKey(BUCKET.tail), encodeUint32s(1, 0, 21))]],
    ['the tail is far from the synced end', [put(buildBucketKey(BUCKET.tail), encodeUint32s(1, 0, 2 ** 31))]],
    ['the last height is too low', [put(buildBucketKey(BUCKET.lastHeight), encodeUint64(1))]],
    ['the height of the verified proofs is missing', [remove(buildBucketKey(BUCKET.proofsVerified))]],
    [
      'proofs are verified above the last height',
      [put(buildBucketKey(BUCKET.proofsVerified), encodeUint64(3))],
    ],
  ] as const) {
    it(`refuses a damaged database: ${what}`, async () => {
      const database = aChainDatabase()
      const store = await openChainStore(database, NETWORK)
      await store.append(aHeight(1))
      await store.append(aHeight(2))
      await database.write(damage)
      await assert.rejects(openChainStore(database, NETWORK), { code: 'damaged', message: /does not add up/ })
    })
  }

  it('says damaged, not absent, when a block in the middle is gone or a place is nonsense', async () => {
    const database = aChainDatabase()
    const store = await openChainStore(database, NETWORK)
    for (const height of [1, 2, 3]) await store.append(aHeight(height, { transactionIds: [id(height)] }))
    await database.write([
      remove(buildBucketKey(BUCKET.location, encodeUint64(2))),
      put(buildBucketKey(BUCKET.idPage, bytes(0, 16)), bytes(1)),
      put(buildBucketKey(BUCKET.subject, id(1), bytes(1)), bytes()),
    ])
    await assert.rejects(store.loadBlock(2), { code: 'damaged' })
    await assert.rejects(store.findTransactionLocations(id(1)), { code: 'damaged' })
    await assert.rejects(store.findHeightsBySubject(id(1), 0, 10), { code: 'damaged' })
  })
})

function aHeight(height: number, parts: Partial<FinalisedHeight> = {}): FinalisedHeight {
  return {
    height,
    block: bytes(1, height),
    certificate: bytes(2, height),
    transactionIds: [],
    subjects: [],
    changes: [],
    ...parts,
  }
}

function change(key: string, value: number | undefined): FinalisedHeight['changes'][number] {
  return { key: new TextEncoder().encode(key), value: value === undefined ? undefined : bytes(value) }
}

async function stateOf(store: ChainStore): Promise<string[]> {
  const found: string[] = []
  for await (const [key, value] of store.stateEntries()) {
    found.push(`${new TextDecoder().decode(key)}=${value.join()}`)
  }
  return found
}

function recording(database: ChainDatabase, batches: (readonly BatchOperation[])[]): ChainDatabase {
  return {
    ...database,
    write: (batch) => {
      batches.push(batch)
      return database.write(batch)
    },
  }
}

function put(key: Uint8Array, value: Uint8Array): BatchOperation {
  return { type: 'put', key, value }
}

function remove(key: Uint8Array): BatchOperation {
  return { type: 'remove', key }
}

function id(value: number): Uint8Array {
  return new Uint8Array(32).fill(value)
}

function bytes(...values: readonly number[]): Uint8Array {
  return Uint8Array.from(values)
}
