import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { blockId } from '../../../core/ledger/blocks/block.ts'
import { subjectOf, subjectsOfBlock } from '../../../core/ledger/blocks/election-index.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { stateRoot } from '../../../core/ledger/state/state.ts'
import { createBallotArchive } from '../../../node/chain/ballot-archive.ts'
import { Chain } from '../../../node/chain/chain.ts'
import { openMigratedStore } from '../../../node/chain/migration.ts'
import { checkStoredChain } from '../../../node/offline/check-chain.ts'
import { compareHistory } from '../../../node/offline/verified-history.ts'
import { compressBlock } from '../../../storage/block-compression.ts'
import {
  BUCKET,
  buildBucketKey,
  encodeUint32,
  encodeUint64,
  SCHEMA_VERSION,
} from '../../../storage/buckets.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { HistoryBatch } from '../../../storage/history-digest.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { MIGRATION_SLACK_BYTES } from '../../../storage/limits.ts'
import { loadSchemaVersion, type MigrationProgress, OLDEST_SCHEMA } from '../../../storage/migrations.ts'
import type { ChainDatabase, ChainStore } from '../../../storage/types.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { createInlineVerifier } from '../../support/node/inline-verifier.ts'
import { anOldDatabase } from '../../support/releases/old-database.ts'
import { cutPowerAt, TEARS } from '../../support/storage/cut-chain.ts'
import { aChainDatabase, readChainContent } from '../../support/storage/memory-chain.ts'
import { aTalliedElection } from '../../support/storage/stored-chain.ts'

const NETWORK: Uint8Array = new Uint8Array(32).fill(7)
const SUBJECT: Uint8Array = new Uint8Array(32).fill(9)
const HEIGHT = 12

describe('a stored database', () => {
  for (let version = OLDEST_SCHEMA; version <= SCHEMA_VERSION; version++)
    it(`of schema version ${version} has the same head and state in this one, and a whole index`, () =>
      inTemporaryDirectory(async (directory) => {
        const { path, genesisFile } = await anOldDatabase(version, directory)
        const genesis = unwrap(parseGenesis(genesisFile))
        const networkId = networkIdOf(genesisFile)
        const made = aTalliedElection(genesis)
        const database = await openChainDatabase(path)
        const store = await openMigratedStore(database, networkId)
        const clock = createManualClock(genesis.time)
        const verifier = createInlineVerifier({ clock })
        const ballots = createBallotArchive(store)
        const chain = await Chain.open({ genesis, networkId }, { store, verifier, ballots, clock })
        assert.equal(chain.height(), made.chain.blocks.length)
        assert.equal(toHex(chain.state().head.id), toHex(blockId(made.chain.blocks.at(-1)!.header)))
        assert.equal(toHex(stateRoot(chain.state())), toHex(stateRoot(made.chain.state)))
        assert.deepEqual(
          await store.findHeightsBySubject(subjectOf(made.uuid), 0, 100),
          await heightsWithActs(store, made.uuid),
        )
        assert.deepEqual((await checkStoredChain(store, { genesis, networkId })).faults, [])
        // Schema 5 has no digest.
        assert.equal((await compareHistory(database, store.height(), undefined)).isVerified, version > 5)
        await store.close()
        await (await openChainStore(await openChainDatabase(path), networkId)).close()
      }))

  for (const tear of TEARS)
    it(`is converted whole after any power cut that leaves ${tear} of a write`, async () => {
      for (let at = 0, isCut = true; isCut; at++) {
        const database = await anOldChain(HEIGHT)
        isCut = await cutPowerAt(database, at, tear, opened)
        // An older release either has all its entries, or refuses the version.
        if ((await loadSchemaVersion(database)) !== SCHEMA_VERSION)
          assert.equal(await countOldEntries(database), 4 * HEIGHT)
        await assertConverted(database, HEIGHT)
      }
    })

  it('has the blocks that the older release has stored after an interrupted conversion', async () => {
    const database = await anOldChain(2, 6)
    assert.ok(await cutPowerAt(database, 0, 'all', opened))
    await growOldChain(database, HEIGHT)
    await assertConverted(database, HEIGHT)
  })

  it('tells its progress, and goes on where it was killed', async () => {
    const database = await anOldChain(HEIGHT, 6)
    const seen: MigrationProgress[] = []
    assert.ok(await cutPowerAt(database, 5, 'nothing', (cutting) => opened(cutting, seen)))
    await assert.rejects(openChainStore(database, NETWORK), { code: 'wrong-schema' })
    await opened(database, seen)
    assert.deepEqual(
      seen.map(({ step, done, total }) => `${step} ${done}/${total}`),
      [
        'read blocks 12/12',
        'copy index 256/256',
        ...[3, 6, 9, 12].map((done) => `move blocks ${done}/12`),
        `delete old index ${Math.max(...allIds().map((id) => id[0]!))}/256`,
        'delete old index 256/256',
      ],
    )
  })

  it('stays as it is if the disk has too little room', async () => {
    const database = await anOldChain(2)
    const before = await readChainContent(database)
    const withRoom = (bytes: number): ChainDatabase => ({
      ...database,
      segments: { ...database.segments, measureFreeSpace: async () => bytes },
    })
    await assert.rejects(opened(withRoom(MIGRATION_SLACK_BYTES - 1)), { code: 'full' })
    assert.deepEqual(await readChainContent(database), before)
    await opened(withRoom(MIGRATION_SLACK_BYTES))
  })

  it('stays with the older release if a table with blocks has a bad sector', () =>
    inTemporaryDirectory(async (directory) => {
      const written = await openChainDatabase(directory)
      await written.write((await readChainContent(await anOldChain(HEIGHT, 6))).entries)
      const [key, value] = [
        buildBucketKey(BUCKET.oldBlock, encodeUint64(5)),
        new Uint8Array(randomBytes(9000)),
      ]
      await written.write(
        [6, 5].map((at) => ({ type: 'put', key: key.with(8, at), value: value.with(0, at) })),
      )
      await written.compact()
      await written.close()

      // The value ends a data block. After 8 bytes of restart points comes the block's kind of compression.
      const path = join(directory, readdirSync(directory).find((name) => name.endsWith('.ldb'))!)
      const table = readFileSync(path)
      table[table.indexOf(value.with(0, 6)) + value.length + 8]! |= 0x80
      writeFileSync(path, table)

      const database = await openChainDatabase(directory)
      await assert.rejects(opened(database), { code: 'damaged' })
      assert.equal(await loadSchemaVersion(database), 6)
      await database.close()
    }))

  it('takes a height without its block or certificate for a damaged one, which can be mended', async () => {
    const database = await anOldChain(HEIGHT, 6)
    await database.write([
      { type: 'remove', key: buildBucketKey(BUCKET.oldCertificate, encodeUint64(2)) },
      { type: 'remove', key: buildBucketKey(BUCKET.oldBlock, encodeUint64(5)) },
    ])
    const store = await opened(database)
    const scanned = await Array.fromAsync(store.scanBlocks())
    assert.deepEqual(
      scanned.flatMap(({ height, isSound }) => (isSound ? [] : [height])),
      [2, 5],
    )
    for (const height of [2, 5]) {
      await assert.rejects(store.loadBlock(height), { code: 'damaged' })
      await store.replaceBlock(height, blockAt(height))
    }
    await assertConverted(database, HEIGHT, 2)
  })

  it('stays as it is where it belongs to another network, or where a block cannot be read', async () => {
    const database = await anOldChain(2)
    const other = new Uint8Array(32).fill(8)
    const upgrade = { subjectsOf: () => undefined }
    await assert.rejects(openChainStore(database, other, upgrade), { code: 'wrong-network' })
    await assert.rejects(openChainStore(database, NETWORK, upgrade), {
      code: 'damaged',
      message: /height 1 /,
    })
    assert.deepEqual(await database.get(buildBucketKey(BUCKET.schemaVersion)), encodeUint32(OLDEST_SCHEMA))
  })

  it('is refused where it is older than every way, and so is that of a later release', async () => {
    for (const version of [OLDEST_SCHEMA - 1, SCHEMA_VERSION + 1]) {
      const database = await anOldChain(1)
      await database.write([
        { type: 'put', key: buildBucketKey(BUCKET.schemaVersion), value: encodeUint32(version) },
      ])
      await assert.rejects(opened(database), { code: 'wrong-schema' })
    }
  })
})

/** Read off every block. */
async function heightsWithActs(store: ChainStore, uuid: string): Promise<readonly number[]> {
  const heights: number[] = []
  for (let height = 1; height <= store.height(); height++) {
    const subjects = unwrap(subjectsOfBlock((await store.loadBlock(height))!.block)).map(toHex)
    if (subjects.includes(toHex(subjectOf(uuid)))) heights.push(height)
  }
  assert.ok(heights.length > 3)
  return heights
}

function blockAt(height: number): { readonly block: Uint8Array; readonly certificate: Uint8Array } {
  return { block: new Uint8Array(2000).fill(height), certificate: new Uint8Array(500).fill(height) }
}

const idsAt = (height: number) => [0, 1].map((index) => sha256(`${height} ${index}`))
const allIds = () => Array.from({ length: HEIGHT }, (_, index) => idsAt(index + 1)).flat()

/** A chain of blocks without meaning, as an older release lays it out. */
async function anOldChain(height: number, version = OLDEST_SCHEMA): Promise<ChainDatabase> {
  const [database, batch] = [aChainDatabase(), new HistoryBatch()]
  batch.put(buildBucketKey(BUCKET.schemaVersion), encodeUint32(version))
  batch.put(buildBucketKey(BUCKET.networkId), NETWORK)
  batch.put(buildBucketKey(BUCKET.proofsVerified), encodeUint64(0))
  await database.write(batch.operations)
  await growOldChain(database, height)
  return database
}

async function growOldChain(database: ChainDatabase, last: number): Promise<void> {
  const [batch, nothing] = [new HistoryBatch(), new Uint8Array(0)]
  const hasSubjects = (await loadSchemaVersion(database)) === 6
  for (let at = 1; at <= last; at++) {
    const height = encodeUint64(at)
    batch.put(buildBucketKey(BUCKET.oldBlock, height), compressBlock(blockAt(at).block))
    batch.put(buildBucketKey(BUCKET.oldCertificate, height), blockAt(at).certificate)
    for (const [index, id] of idsAt(at).entries())
      batch.put(
        buildBucketKey(BUCKET.oldTransaction, id.subarray(0, 8), height, encodeUint32(index)),
        nothing,
      )
    if (hasSubjects) batch.put(buildBucketKey(BUCKET.subject, SUBJECT, height), nothing)
  }
  batch.put(buildBucketKey(BUCKET.lastHeight), encodeUint64(last))
  await database.write(batch.operations)
}

function opened(database: ChainDatabase, seen: MigrationProgress[] = []): Promise<ChainStore> {
  return openChainStore(database, NETWORK, {
    subjectsOf: () => [SUBJECT],
    onProgress: (progress) => seen.push(progress),
  })
}

async function countOldEntries(database: ChainDatabase): Promise<number> {
  const range = { from: Uint8Array.of(BUCKET.oldBlock), to: Uint8Array.of(BUCKET.oldTransaction + 1) }
  return (await Array.fromAsync(database.entries(range))).length
}

async function assertConverted(database: ChainDatabase, last: number, leftOver = 0): Promise<void> {
  await opened(database)
  const store = await openChainStore(database, NETWORK)
  const isIndexed = await store.scanIndex()
  for (let height = 1; height <= last; height++) {
    assert.deepEqual(await store.loadBlock(height), blockAt(height))
    assert.deepEqual(await store.findTransactionLocations(idsAt(height)[1]!), [{ height, index: 1 }])
    assert.ok(isIndexed({ height, transactionIds: idsAt(height) }))
  }
  assert.equal((await store.findHeightsBySubject(SUBJECT, 0, last)).length, last)
  assert.equal(await countOldEntries(database), leftOver)
}
