import assert from 'node:assert/strict'
import { toHex, unwrap } from '../../../core/base/index.ts'
import {
  blockId,
  networkIdOf,
  parseGenesis,
  stateRoot,
  subjectOf,
  subjectsOfBlock,
} from '../../../core/ledger/index.ts'
import { createBallotArchive } from '../../../node/chain/ballot-archive.ts'
import { Chain } from '../../../node/chain/chain.ts'
import { openMigratedStore } from '../../../node/chain/migration.ts'
import { BUCKET, buildBucketKey, encodeUint32, SCHEMA_VERSION } from '../../../storage/buckets.ts'
import {
  type BatchOperation,
  type ChainStore,
  type Database,
  openChainStore,
  openLevelDatabase,
} from '../../../storage/index.ts'
import { BLOCKS_PER_MIGRATION_CHUNK } from '../../../storage/limits.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { OLDEST_SCHEMA } from '../../../storage/migrations.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { createInlineVerifier } from '../../support/node/inline-verifier.ts'
import { anOldDatabase } from '../../support/releases/old-database.ts'
import { aTalliedElection } from '../../support/storage/stored-chain.ts'

const NETWORK: Uint8Array = new Uint8Array(32).fill(7)
const SUBJECT: Uint8Array = new Uint8Array(32).fill(9)

describe('a database of an older release', () => {
  for (let version = OLDEST_SCHEMA; version < SCHEMA_VERSION; version++)
    it(`of schema version ${version} has the same head and state in this one, and a whole index`, () =>
      inTemporaryDirectory(async (directory) => {
        const { path, genesisFile } = await anOldDatabase(version, directory)
        const genesis = unwrap(parseGenesis(genesisFile))
        const networkId = networkIdOf(genesisFile)
        const made = aTalliedElection(genesis)
        const store = await openMigratedStore(await openLevelDatabase(path), networkId)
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
        await store.close()
        await (await openChainStore(await openLevelDatabase(path), networkId)).close()
      }))

  it('is brought up to date in chunks that a kill at any write may cut', async () => {
    const height = 2 * BLOCKS_PER_MIGRATION_CHUNK + 1
    const old = await anOldChain(height)
    let writes = 0
    for (let at = 0, isWhole = false; !isWhole; at++) {
      const database = await copyOf(old)
      isWhole = await opened(dyingAt(database, at)).then(
        () => true,
        () => false,
      )
      const store = await opened(database)
      assert.equal(
        (await store.findHeightsBySubject(SUBJECT, 0, height)).length,
        height,
        `killed at write ${at}`,
      )
      assert.equal(await database.get(buildBucketKey(BUCKET.migrated)), undefined)
      writes = at
    }
    assert.equal(writes, 4, 'three pieces and the end')
  })

  it('goes on where it was killed', async () => {
    const database = await anOldChain(2 * BLOCKS_PER_MIGRATION_CHUNK)
    await assert.rejects(opened(dyingAt(database, 1)))
    const seen: number[] = []
    await opened(database, (done) => seen.push(done))
    assert.deepEqual(seen, [2 * BLOCKS_PER_MIGRATION_CHUNK])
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

/** A chain of blocks without meaning, with the oldest schema version that there is a way from. */
async function anOldChain(height: number): Promise<Database> {
  const database = createMemoryDatabase()
  const store = await openChainStore(database, NETWORK)
  const bytes = Uint8Array.of(1)
  for (let at = 1; at <= height; at++)
    await store.append({
      height: at,
      block: bytes,
      certificate: bytes,
      transactionIds: [],
      subjects: [],
      changes: [],
    })
  await database.write([
    { type: 'put', key: buildBucketKey(BUCKET.schemaVersion), value: encodeUint32(OLDEST_SCHEMA) },
  ])
  return database
}

function opened(database: Database, onDone: (done: number) => void = () => {}): Promise<ChainStore> {
  const upgrade = {
    subjectsOf: () => [SUBJECT],
    onProgress: ({ done }: { readonly done: number }) => onDone(done),
  }
  return openChainStore(database, NETWORK, upgrade)
}

/** The database as a process sees it that is killed at its write of this number, from 0. */
function dyingAt(database: Database, at: number): Database {
  let writes = 0
  return {
    get: (key) => database.get(key),
    entries: (range) => database.entries(range),
    write: (batch) => (writes++ >= at ? Promise.reject(new Error('killed')) : database.write(batch)),
    close: () => database.close(),
  }
}

async function copyOf(database: Database): Promise<Database> {
  const copy = createMemoryDatabase()
  const batch: BatchOperation[] = []
  for await (const [key, value] of database.entries({ from: Uint8Array.of(0), to: Uint8Array.of(255) }))
    batch.push({ type: 'put', key, value })
  await copy.write(batch)
  return copy
}
