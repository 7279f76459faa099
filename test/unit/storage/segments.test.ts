/** The chain store's segments and index: what a block costs, and what power cuts and damage leave. */
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { portableFiles } from '../../../node/system/files/portable-files.ts'
import { BUCKET, buildBucketKey, encodeUint32, keyRangeOfBucket } from '../../../storage/buckets.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { openAppendOnlyFileDatabase } from '../../../storage/file-database.ts'
import { copyLevelDatabase } from '../../../storage/level-copy.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { STORE_SIZES } from '../../../storage/limits.ts'
import { formatSegmentName, SEGMENT_NAME, withSegmentFiles } from '../../../storage/segment-files.ts'
import { buildLocationKey } from '../../../storage/segments.ts'
import type { ChainDatabase, ChainStore, FinalisedHeight } from '../../../storage/types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { cutPowerAt, TEARS } from '../../support/storage/cut-chain.ts'
import { aChainDatabase, createMemorySegments, SMALL_SIZES } from '../../support/storage/memory-chain.ts'

const NETWORK = new Uint8Array(32).fill(7)
const LAST = 30

/** Returns a height with 500 bytes for each id, which do not compress. Every third one is large. */
function aHeight(height: number, ids = height % 3 === 0 ? 4 : height % 2, salt = ''): FinalisedHeight {
  const block = createHash('shake128', { outputLength: 200 + 500 * ids }).update(`${height}${salt}`)
  return {
    height,
    block: new Uint8Array(block.digest()),
    certificate: sha256(`certificate ${height}`),
    transactionIds: Array.from({ length: ids }, (_, index) => sha256(`${height} ${index}${salt}`)),
    subjects: [],
    changes: [{ key: Uint8Array.of(1), value: Uint8Array.of(height) }],
  }
}

async function growTo(store: ChainStore, last: number): Promise<ChainStore> {
  while (store.height() < last) await store.append(aHeight(store.height() + 1))
  return store
}

async function assertHas(store: ChainStore, heights: readonly FinalisedHeight[]): Promise<void> {
  assert.equal(store.height(), heights.length)
  const isIndexed = await store.scanIndex()
  for (const finalised of heights) {
    const { height, block, certificate, transactionIds } = finalised
    assert.deepEqual(await store.loadBlock(height), { block, certificate })
    assert.ok(isIndexed(finalised))
    for (const [index, id] of transactionIds.entries())
      assert.deepEqual(await store.findTransactionLocations(id), [{ height, index }])
  }
  assert.deepEqual(await listUnsound(store), [])
  const state = await Array.fromAsync(store.stateEntries(), ([, value]) => value[0])
  assert.deepEqual(state, heights.length > 0 ? [heights.length] : [])
}

const heightsUpTo = (last: number) => Array.from({ length: last }, (_, index) => aHeight(index + 1))

async function listUnsound(store: ChainStore): Promise<readonly number[]> {
  return (await Array.fromAsync(store.scanBlocks()))
    .filter(({ isSound }) => !isSound)
    .map(({ height }) => height)
}

describe('the segments of a chain', () => {
  it('cost a small block one sync, and a large one two, and get each record once', async () => {
    const below = aChainDatabase(STORE_SIZES)
    const count = { syncs: 0, segmentBytes: 0, keys: 0, batchBytes: 0 }
    const database: ChainDatabase = {
      ...below,
      write: (batch) => {
        count.syncs++
        count.keys += batch.length
        for (const one of batch)
          count.batchBytes += one.key.length + (one.type === 'put' ? one.value.length : 0)
        return below.write(batch)
      },
      segments: {
        ...below.segments,
        append: (segment, position, bytes) => {
          count.syncs++
          count.segmentBytes += bytes.length
          return below.segments.append(segment, position, bytes)
        },
      },
    }
    const store = await openChainStore(database, NETWORK)
    const measure = async (ids: number) => {
      Object.assign(count, { syncs: 0, segmentBytes: 0, keys: 0, batchBytes: 0 })
      await store.append(aHeight(store.height() + 1, ids))
      return count
    }

    const large = await measure(1000)
    assert.deepEqual([large.syncs, large.segmentBytes, large.keys], [2, 20 + 32 + 1 + 500_200, 7])
    assert.ok(large.batchBytes < 17_000)
    const syncs: number[] = []
    for (let i = 0; i < 20; i++) syncs.push((await measure(15)).syncs)
    // The seventeenth record no longer fits among the waiting ones.
    assert.deepEqual(syncs, new Array(20).fill(1).with(16, 2))
    assert.equal((await measure(16)).syncs, 2)
    assert.deepEqual(await Array.fromAsync(below.entries(keyRangeOfBucket(BUCKET.waiting))), [])
  })

  for (const tear of TEARS)
    it(`lose no acknowledged height at any power cut that leaves ${tear} of a write`, async () => {
      for (let at = 0, isCut = true; isCut; at++) {
        const database = aChainDatabase()
        let acknowledged = 0
        let candidate: Uint8Array | undefined
        isCut = await cutPowerAt(database, at, tear, async (cutting) => {
          const store = await openChainStore(cutting, NETWORK)
          for (; acknowledged < LAST; acknowledged++) {
            // Of the large blocks, one wins as a candidate, one replaces it, and one has none.
            const { block } = aHeight(acknowledged + 1, undefined, acknowledged % 9 === 5 ? 'loser' : '')
            if (acknowledged % 9 !== 8 && (await store.saveCandidate(block))) candidate = block
            if (acknowledged % 10 === 9 || acknowledged === 11) await store.replaceBlock(3, aHeight(3))
            await store.append(aHeight(acknowledged + 1))
            candidate = undefined
          }
        })

        // Another block than the one that was cut follows, so bytes of that one must not come back.
        const store = await openChainStore(database, NETWORK)
        assert.ok([acknowledged, acknowledged + 1].includes(store.height()), `cut at ${at}`)
        if (store.height() > acknowledged) assert.equal(store.candidate(), undefined)
        else if (candidate !== undefined) assert.deepEqual(store.candidate(), candidate)
        const heights = [...heightsUpTo(store.height()), aHeight(store.height() + 1, 3, 'other')]
        await store.append(heights.at(-1)!)
        await assertHas(await openChainStore(database, NETWORK), heights)
      }
    })

  it('take one candidate for a height, do not write it again, and forget a damaged one', async () => {
    const database = aChainDatabase()
    const [first, second] = [aHeight(1, 4), aHeight(2, 4)]
    const before = await openChainStore(database, NETWORK)
    const saved: boolean[] = []
    for (const block of [new Uint8Array(SMALL_SIZES.candidateBytes - 1), first.block, second.block])
      saved.push(await before.saveCandidate(block))
    assert.deepEqual(saved, [false, true, false])

    const store = await openChainStore(database, NETWORK)
    await store.append(first)
    const file = Buffer.from(await database.segments.read(1, 0, 9000))
    assert.equal(file.length, 20 + 1 + first.block.length)
    assert.equal(file.readUInt32BE(), crc32(file.subarray(4)))
    const location = Buffer.from((await database.get(buildLocationKey(1)))!).toString('hex')
    assert.match(location, new RegExp(`^0000000100000000000008ad00000000.{8}${toHex(first.certificate)}$`))

    await store.saveCandidate(second.block)
    await database.segments.append(1, 3000, new Uint8Array(3000))
    const after = await openChainStore(database, NETWORK)
    assert.equal(after.candidate(), undefined)
    await after.append(second)
    await assertHas(after, [first, second])
  })

  it('take no candidate while lost ones outweigh the appended blocks', async () => {
    const store = await openChainStore(aChainDatabase(), NETWORK)
    const saved: boolean[] = []
    for (const height of [1, 2, 3]) {
      saved.push(await store.saveCandidate(aHeight(height, 4, 'loser').block))
      await store.append(aHeight(height, 2))
    }
    assert.deepEqual(saved, [true, false, true])
  })

  it('are appended to and read at the same time', async () => {
    const store = await growTo(await openChainStore(aChainDatabase(), NETWORK), 3)
    const { block, certificate, transactionIds } = aHeight(3)
    const growing = growTo(store, LAST)
    while (store.height() < LAST) {
      assert.deepEqual(await store.findTransactionLocations(transactionIds[2]!), [{ height: 3, index: 2 }])
      assert.deepEqual(await store.loadBlock(3), { block, certificate })
      await store.replaceBlock(3, { block, certificate })
    }
    await assertHas(await growing, heightsUpTo(LAST))
  })

  it('have an index that tells a missing, a further and a moved id', async () => {
    const database = aChainDatabase()
    const store = await growTo(await openChainStore(database, NETWORK), LAST)
    const isIndexed = await store.scanIndex()
    for (const one of [aHeight(3), aHeight(LAST)]) {
      const ids = one.transactionIds
      for (const transactionIds of [ids.slice(0, -1), [...ids, NETWORK], ids.toReversed()])
        assert.equal(isIndexed({ ...one, transactionIds }), false)
    }

    const key = buildBucketKey(BUCKET.recentIds, encodeUint32(99))
    await database.write([{ type: 'put', key, value: new Uint8Array(17) }])
    await assert.rejects((await openChainStore(database, NETWORK)).findTransactionLocations(NETWORK), {
      code: 'damaged',
    })
  })
})

const ADAPTERS = {
  'beside LevelDB': (directory: string) => openChainDatabase(directory),
  'of a practice network': async (directory: string) =>
    withSegmentFiles(await openAppendOnlyFileDatabase(join(directory, 'chain')), directory, portableFiles),
}

for (const [name, openDatabase] of Object.entries(ADAPTERS))
  describe(`segment files ${name}`, () => {
    const open = async (directory: string) =>
      openChainStore({ ...(await openDatabase(directory)), sizes: SMALL_SIZES }, NETWORK)
    const listSegments = (directory: string) =>
      readdirSync(directory)
        .filter((file) => SEGMENT_NAME.test(file))
        .sort()

    it('do what those in memory do', () =>
      inTemporaryDirectory(async (directory) => {
        const database = await openDatabase(directory)
        for (const segments of [database.segments, createMemorySegments()]) {
          const read = async (position: number) => [...(await segments.read(1, position, 9))]
          assert.deepEqual(await read(0), [])
          await segments.append(1, 2, Uint8Array.of(1, 2, 3, 4))
          assert.deepEqual(await read(0), [0, 0, 1, 2, 3, 4])
          await segments.append(1, 3, Uint8Array.of(5))
          assert.deepEqual([await read(2), await read(7)], [[1, 5], []])
          assert.ok((await segments.measureFreeSpace()) > 0)

          await segments.append(12, 0, Uint8Array.of(1))
          for (const segment of [1, 2]) await segments.remove(segment)
          assert.deepEqual([await read(0), [...(await segments.list())]], [[], [[12, 1]]])
        }
        await database.close()
        await assert.rejects(database.segments.append(1, 0, Uint8Array.of(1)), { code: 'closed' })
        await assert.rejects(database.segments.remove(12), { code: 'closed' })
      }))

    it('never change once they are closed, also if their blocks are mended', () =>
      inTemporaryDirectory(async (directory) => {
        await (await growTo(await open(directory), 20)).close()
        const closed = listSegments(directory).slice(0, -1)
        const readClosed = () => closed.map((file) => readFileSync(join(directory, file)))
        const before = readClosed()
        assert.ok(closed.length >= 2)

        const store = await growTo(await open(directory), LAST)
        for (const height of [1, 3]) await store.replaceBlock(height, aHeight(height))
        await assertHas(store, heightsUpTo(LAST))
        await store.close()
        assert.deepEqual(readClosed(), before)
      }))

    it('name the blocks that a lost or shortened file had, and take them again', () =>
      inTemporaryDirectory(async (directory) => {
        await (await growTo(await open(directory), LAST)).close()
        rmSync(join(directory, formatSegmentName(1)))
        truncateSync(join(directory, formatSegmentName(2)), 3000)

        const store = await open(directory)
        const lost = await listUnsound(store)
        assert.deepEqual(lost, [1, 2, 3, 4, 5, 6, 9, 10, 11, 12])
        for (const height of lost) {
          await assert.rejects(store.loadBlock(height), { code: 'damaged' })
          await store.replaceBlock(height, aHeight(height))
        }
        await assertHas(store, heightsUpTo(LAST))
        await store.close()
      }))
  })

describe("a chain's directory", () => {
  it('is copied whole while the store writes', () =>
    inTemporaryDirectory(async (directory) => {
      const from = join(directory, 'chain')
      const store = await openChainStore({ ...(await openChainDatabase(from)), sizes: SMALL_SIZES }, NETWORK)
      const growing = growTo(await growTo(store, 10), 200)
      const copies = ['a', 'b', 'c'].map((name) => join(directory, name))
      for (const to of copies) await copyLevelDatabase({ from, to, staging: join(directory, 'staging') })
      await (await growing).close()

      for (const path of copies) {
        const copy = await openChainStore(await openChainDatabase(path), NETWORK)
        assert.ok(copy.height() >= 10)
        await assertHas(copy, heightsUpTo(copy.height()))
        await copy.close()
      }
    }))

  it('is not taken for a new one if only its segments are left', () =>
    inTemporaryDirectory(async (directory) => {
      const database = { ...(await openChainDatabase(directory)), sizes: SMALL_SIZES }
      await (await growTo(await openChainStore(database, NETWORK), 3)).close()
      for (const name of readdirSync(directory)) if (!SEGMENT_NAME.test(name)) rmSync(join(directory, name))
      await assert.rejects(openChainDatabase(directory), { code: 'damaged' })
    }))
})
