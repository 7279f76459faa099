/** Erasing from the chain store. A block is lines of text here, and erasing empties those that begin with "gone". */
import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { portableFiles } from '../../../node/system/files/portable-files.ts'
import { BUCKET, keyRangeOfBucket, scanRange } from '../../../storage/buckets.ts'
import { openChainStore, type RewritableChainStore } from '../../../storage/chain-store.ts'
import { loadErasedSubjects, noteErasedSubjects } from '../../../storage/erased-subjects.ts'
import { type Erasure, type ErasureProgress, eraseFromStore } from '../../../storage/erasure.ts'
import { openAppendOnlyFileDatabase } from '../../../storage/file-database.ts'
import { loadHistoryDigestOffset, ZERO_DIGEST_OFFSET } from '../../../storage/history-check.ts'
import { openChainDatabase, openLevelDatabase } from '../../../storage/level-database.ts'
import { withSegmentFiles } from '../../../storage/segment-files.ts'
import { Segments } from '../../../storage/segments.ts'
import type {
  ChainDatabase,
  ChainStore,
  DatabaseMaintenance,
  FinalisedHeight,
} from '../../../storage/types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { cutPowerAt, TEARS } from '../../support/storage/cut-chain.ts'
import {
  aChainDatabase,
  copyChainDatabase,
  readChainContent,
  SMALL_SIZES,
} from '../../support/storage/memory-chain.ts'
import { findTraces, findTracesInFolder } from '../../support/storage/traces.ts'

const NETWORK = new Uint8Array(32).fill(7)
const LAST = 40
const [KEPT_LIST, GONE_LIST, RECORD] = [1, 2, 3]
const LISTS = [{ from: Uint8Array.of(KEPT_LIST), to: Uint8Array.of(RECORD) }]

/** Repeats its text, so that the store compresses it. */
const aLine = (kind: string, name: string): string => `${kind} ${toHex(sha256(name)).repeat(6)}`
const isGone = (line: string): boolean => line.startsWith('gone')
const toBlock = (lines: readonly string[]): Uint8Array => utf8(lines.join('\n'))

/** Heights 11 to 30 have only lines that are kept. The others have both kinds, and every third is large. */
function linesOf(height: number): readonly string[] {
  const isMixed = height <= 10 || (height > 30 && height <= LAST)
  return Array.from({ length: height % 3 === 0 ? 24 : 2 }, (_, index) =>
    aLine(isMixed && index % 3 !== 0 ? 'gone' : 'kept', `${height} ${index}`),
  )
}

function aHeight(height: number): FinalisedHeight {
  const lines = linesOf(height)
  return {
    height,
    block: toBlock(lines),
    certificate: sha256(`certificate ${height}`),
    transactionIds: lines.map((line) => sha256(line)),
    subjects: [],
    changes: [
      { key: Uint8Array.of(KEPT_LIST, height), value: utf8(lines[0]!), history: 'new' },
      ...lines.filter(isGone).flatMap((line, index) => [
        { key: Uint8Array.of(GONE_LIST, height, index), value: utf8(line), history: 'new' as const },
        { key: Uint8Array.of(RECORD), value: utf8(line) },
      ]),
      ...(height === LAST ? [{ key: Uint8Array.of(RECORD), value: utf8('disposed of') }] : []),
    ],
  }
}

const LOST = Array.from({ length: 9 }, (_, index) => aLine('gone', `lost ${index}`))
const TORN = aLine('gone', 'torn')
const GONE_LINES = [...Array.from({ length: LAST }, (_, i) => linesOf(i + 1)).flat(), ...LOST, TORN].filter(
  isGone,
)
const TRACES = new Map(GONE_LINES.map((line) => [line.slice(0, 15), utf8(line.slice(0, 69))]))

/** Stores a chain with candidates that won, one that lost, a mended block, a torn end, and a file beyond it. */
async function fill(database: ChainDatabase): Promise<ChainDatabase> {
  const store = await openChainStore(database, NETWORK)
  for (let height = 1; height <= LAST; height++) {
    if (height === 28) assert.ok(await store.saveCandidate(toBlock(LOST)))
    if (height % 6 === 0) await store.saveCandidate(aHeight(height).block)
    await store.append(aHeight(height))
    if (height === 8) await store.replaceBlock(3, aHeight(3))
  }
  const [last, size] = [...(await database.segments.list())].sort(([a], [b]) => a - b).at(-1)!
  for (const segment of [last, last + 3]) await database.segments.append(segment, size, utf8(TORN))
  return database
}

const ERASURE: Erasure = {
  stateRanges: [{ from: Uint8Array.of(GONE_LIST), to: Uint8Array.of(RECORD) }],
  loadVerified: async () => undefined,
  cut: (block) => {
    const lines = Buffer.from(block).toString().split('\n')
    const left = lines.map((line) => (isGone(line) ? '' : line))
    return {
      block: lines.some(isGone) ? toBlock(left) : undefined,
      areErased: left.map((line) => line === ''),
    }
  },
}

/** Returns the damaged heights. */
async function erase(
  store: RewritableChainStore,
  afterStep?: (progress: ErasureProgress) => Promise<unknown>,
  erasure = ERASURE,
): Promise<readonly number[]> {
  const steps = eraseFromStore(store, erasure)
  for (;;) {
    const next = await steps.next()
    if (next.done) return next.value
    await afterStep?.(next.value)
  }
}

async function assertKept(store: ChainStore): Promise<void> {
  for (let height = 1; height <= store.height(); height++) {
    const { block, certificate } = (await store.loadBlock(height))!
    assert.deepEqual(certificate, aHeight(height).certificate)
    const stored = Buffer.from(block).toString().split('\n')
    for (const [index, line] of linesOf(height).entries()) {
      if (isGone(line)) continue
      assert.equal(stored[index], line)
      assert.deepEqual(await store.findTransactionLocations(sha256(line)), [{ height, index }])
    }
  }
  assert.ok((await Array.fromAsync(store.scanBlocks())).every(({ isSound }) => isSound))
  const lists = store.stateEntries({ from: Uint8Array.of(KEPT_LIST), to: Uint8Array.of(GONE_LIST) })
  assert.equal((await Array.fromAsync(lists)).length, store.height())
}

async function findInMemory(database: ChainDatabase): Promise<readonly string[]> {
  const { entries, segments } = await readChainContent(database)
  return findTraces(
    [...segments, ...entries.flatMap((entry) => ('value' in entry ? [entry.value] : []))],
    TRACES,
  )
}

async function assertErased(store: ChainStore, database: ChainDatabase): Promise<void> {
  await assertKept(store)
  assert.deepEqual(await findInMemory(database), [])
  for (const line of GONE_LINES) assert.deepEqual(await store.findTransactionLocations(sha256(line)), [])
  await assertDigestFits(store, database)
}

async function assertDigestFits(store: ChainStore, database: ChainDatabase): Promise<void> {
  const scan: DatabaseMaintenance['scan'] = (...parameters) => scanRange(database, ...parameters)
  const scanned = { ...database, scan } as ChainDatabase & DatabaseMaintenance
  assert.equal(await loadHistoryDigestOffset(scanned, store.height(), LISTS), ZERO_DIGEST_OFFSET)
}

async function aFilledStore(sizes = SMALL_SIZES) {
  const database = await fill(aChainDatabase(sizes))
  return { database, store: await openChainStore(database, NETWORK) }
}

describe('an erasure', () => {
  for (const [place, recentIds] of [['pages', 8] as const, ['the recent list', 1000] as const])
    it(`leaves nothing of its lines, with their ids in ${place}, and all of the others`, async () => {
      const { database, store } = await aFilledStore({ ...SMALL_SIZES, recentIds })
      assert.equal((await findInMemory(database)).length, TRACES.size)
      await assertKept(store)

      assert.deepEqual(await erase(store), [])
      await assertErased(store, database)
      await store.append(aHeight(LAST + 1))
      await assertErased(await openChainStore(database, NETWORK), database)
    })

  it('rewrites only the segments that it must, and none when it is repeated', async () => {
    const { database, store } = await aFilledStore({ ...SMALL_SIZES, segmentBytes: 2000 })
    const { segment } = (await (await Segments.open(database)).locate(20))!
    await erase(store)
    const after = await database.segments.list()
    assert.deepEqual([after.has(1), after.has(segment)], [false, true])

    await erase(store)
    const again = await database.segments.list()
    assert.ok(after.keys().every((number) => again.has(number)))
  })

  for (const tear of TEARS)
    it(`loses nothing else if a power cut leaves ${tear} of any write, and ends the next time`, async () => {
      const model = await fill(aChainDatabase())
      for (let at = 0; ; at++) {
        const database = await copyChainDatabase(model)
        const isCut = await cutPowerAt(database, at, tear, async (disk) =>
          erase(await openChainStore(disk, NETWORK)),
        )
        const store = await openChainStore(database, NETWORK)
        await assertKept(store)
        await assertDigestFits(store, database)
        if (!isCut) return assert.ok(at > 10)

        await erase(store)
        await assertErased(store, database)
      }
    })

  it('lets blocks be proposed, committed and mended between any two steps', async () => {
    const { database, store } = await aFilledStore()
    await store.append(aHeight(LAST + 1))
    assert.ok(await store.saveCandidate(aHeight(LAST + 2).block))

    const steps = new Set<string>()
    await erase(store, async ({ step }) => {
      steps.add(step)
      await store.append(aHeight(store.height() + 1))
      await store.saveCandidate(aHeight(store.height() + 1).block)
      const mended = aHeight(1 + (store.height() % 13))
      await store.replaceBlock(mended.height, {
        ...mended,
        block: ERASURE.cut(mended.block)?.block ?? mended.block,
      })
    })
    assert.deepEqual([...steps], ['candidate', 'blocks', 'index', 'state', 'compaction'])
    await assertKept(store)
    await assertDigestFits(store, database)
    assert.deepEqual(await findInMemory(database), [])
  })

  it('keeps a line that a mended block gets back while it runs', async () => {
    const { store } = await aFilledStore()
    const { block, certificate } = aHeight(20)
    const [first, second] = linesOf(20) as [string, string]
    await store.replaceBlock(20, { certificate, block: toBlock([first, '']) })

    await erase(store, async ({ step }) => {
      if (step === 'index')
        await store.replaceBlock(20, { block, certificate, otherIds: [[1, sha256(second)]] })
    })
    await assertKept(store)
  })

  it('does not fail a read whose segment it deletes meanwhile', async () => {
    const below = await fill(aChainDatabase())
    let beforeRead: (() => Promise<unknown>) | undefined
    const read: ChainDatabase['segments']['read'] = async (...range) => {
      const work = beforeRead
      beforeRead = undefined
      await work?.()
      return below.segments.read(...range)
    }
    const store = await openChainStore({ ...below, segments: { ...below.segments, read } }, NETWORK)
    beforeRead = () => erase(store)
    assert.deepEqual((await store.loadBlock(1))?.block, toBlock([linesOf(1)[0]!, '']))
  })

  it('leaves the segment of a damaged block until that is mended, or proves sound', async () => {
    const { database, store } = await aFilledStore()
    const { segment, offset, length } = (await (await Segments.open(database)).locate(2))!
    const file = await database.segments.read(segment, 0, 2 ** 20)
    await database.segments.append(segment, 0, file.with(offset + length - 1, file[offset + length - 1]! ^ 1))

    assert.deepEqual(await erase(store), [2])
    assert.equal((await database.segments.list()).get(segment), file.length)
    assert.deepEqual(await erase(store, undefined, { ...ERASURE, loadVerified: async () => aHeight(2) }), [])
    await assertErased(store, database)
  })

  it('reports the blocks of a lost segment as damaged', async () => {
    const { database, store } = await aFilledStore()
    const { segment } = (await (await Segments.open(database)).locate(2))!
    await database.segments.remove(segment)

    assert.ok((await erase(store)).includes(2))
  })

  it('does not begin on a disk without room, so that the node can go on', async () => {
    const below = await fill(aChainDatabase())
    const segments = { ...below.segments, measureFreeSpace: async () => 1e6 }
    const store = await openChainStore({ ...below, segments }, NETWORK)
    await assert.rejects(erase(store), { code: 'full' })
    await store.append(aHeight(LAST + 1))
  })

  const DISKS = {
    LevelDB: openChainDatabase,
    'the file of a practice network': async (path: string) =>
      withSegmentFiles(await openAppendOnlyFileDatabase(join(path, 'chain')), path, portableFiles),
  }
  for (const [name, open] of Object.entries(DISKS))
    it(`leaves nothing in any file with ${name}, while it is open`, () =>
      inTemporaryDirectory(async (directory) => {
        const database = await fill({ ...(await open(directory)), sizes: SMALL_SIZES })
        const found = await findTracesInFolder(directory, TRACES)
        assert.equal(new Set(found.map((line) => line.split(': ')[1])).size, TRACES.size)

        const store = await openChainStore(database, NETWORK)
        await erase(store)
        await noteErasedSubjects(database, [NETWORK])
        assert.deepEqual(await findTracesInFolder(directory, TRACES), [])
        await store.close()

        const reopened = await open(directory)
        await assertErased(await openChainStore(reopened, NETWORK), reopened)
        assert.deepEqual([...(await loadErasedSubjects(reopened))], [toHex(NETWORK)])
        await reopened.close()
      }))
})

describe('a purge of LevelDB', () => {
  const SECRET = new Map([['secret', utf8(toHex(sha256('secret')))]])
  const put = (key: number, value: Uint8Array) => [{ type: 'put', key: Uint8Array.of(key), value } as const]
  const withSecret = (
    use: (
      database: Awaited<ReturnType<typeof openLevelDatabase>>,
      find: () => Promise<number>,
    ) => Promise<void>,
  ) =>
    inTemporaryDirectory(async (directory) => {
      const database = await openLevelDatabase(directory)
      try {
        await database.write([...put(BUCKET.state, utf8(aLine('', 'secret'))), ...put(9, NETWORK)])
        await use(database, async () => (await findTracesInFolder(directory, SECRET)).length)
        assert.equal(readdirSync(directory).filter((name) => name.endsWith('.ldb')).length, 1)
      } finally {
        await database.close()
      }
    })

  it('removes an old value that a compaction leaves', () =>
    withSecret(async (database, find) => {
      await database.write(put(BUCKET.state, NETWORK))
      await database.compact()
      assert.equal(await find(), 1)
      await database.purge()
      assert.equal(await find(), 0)
    }))

  it('waits for a reader that can still see the old value', () =>
    withSecret(async (database, find) => {
      const reader = database.entries(keyRangeOfBucket(BUCKET.state))[Symbol.asyncIterator]()
      await reader.next()
      await database.write(put(BUCKET.state, NETWORK))

      const purged = database.purge()
      // These queue behind the compactions of a purge that does not wait.
      for (let i = 0; i < 5; i++) await database.compact()
      await reader.return?.()
      await purged
      assert.equal(await find(), 0)
    }))
})
