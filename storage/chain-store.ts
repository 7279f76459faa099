/**
 * Stores the finalised chain in a `Database`: blocks, certificates, an index of transactions, an index of
 * blocks by subject (such as an election), and the state after the last block. All data for one height is
 * written in one batch, so after a crash it is either complete or absent.
 *
 * The store treats blocks, certificates and state changes as opaque bytes, so the caller must have verified
 * them. On opening, the store checks the schema version and the network id. It allows no gaps between
 * heights, and fails with the code `damaged` if a required entry is missing.
 *
 * If its log is damaged, LevelDB can lose the last writes without reporting an error. The node therefore
 * checks the root of the stored state when it starts.
 */

import { assert, concat, equalBytes, toHex } from '../core/base/index.ts'
import { compressBlock, decompressBlock } from './block-compression.ts'
import {
  BUCKET,
  buildBucketKey,
  buildPut,
  decodeUint32,
  decodeUint64,
  encodeUint32,
  encodeUint64,
  type KeyBucket,
  keyRangeOfBucket,
  loadUint64,
  SCHEMA_VERSION,
} from './buckets.ts'
import { createDamagedDatabaseError, StorageError } from './errors.ts'
import {
  buildHistoryDigestWrite,
  hashEntry,
  hashStoredState,
  loadHistoryDigest,
  mergeHistoryChanges,
} from './history-digest.ts'
import { loadSchemaVersion, type MigrationHooks, migrateDatabaseSchema, OLDEST_SCHEMA } from './migrations.ts'
import type {
  BatchOperation,
  ChainStore,
  Database,
  DatabaseRange,
  FinalisedHeight,
  StateChange,
  StateRange,
  TransactionLocation,
} from './types.ts'

const ID_BYTES = 32
/**
 * How many leading bytes of a transaction id the index stores. Among a billion ids, the chance that some pair
 * shares this prefix is 1 in 40. An attacker needs about 2^64 hashes for each id that is to match a given
 * prefix.
 */
const INDEXED_BYTES = 8
/** Greater than every encoded height, because no height begins with the byte 255. */
const AFTER_ALL_HEIGHTS: Uint8Array = Uint8Array.of(255)

/**
 * Opens the chain store, which takes ownership of the database. If `upgrade` is given, a database from an
 * older release is migrated first (`migrations.ts`).
 */
export async function openChainStore(
  database: Database,
  networkId: Uint8Array,
  upgrade?: MigrationHooks,
): Promise<ChainStore> {
  assert(networkId.length === ID_BYTES, 'a network id has 32 bytes')

  if (await isDatabaseEmpty(database)) {
    await database.write([
      buildPut(BUCKET.schemaVersion, encodeUint32(SCHEMA_VERSION)),
      buildPut(BUCKET.networkId, networkId),
      buildPut(BUCKET.lastHeight, encodeUint64(0)),
      buildProofsVerifiedWrite(0),
    ])
    return new DatabaseChainStore(database, 0, 0, 0n)
  }

  const version = await loadSupportedSchemaVersion(database, upgrade)
  await requireStoredNetworkId(database, networkId)
  if (upgrade !== undefined && version < SCHEMA_VERSION)
    await migrateDatabaseSchema(database, version, upgrade)

  const height = await loadRequiredHeight(database, BUCKET.lastHeight, 'the height of the last block')
  const verifiedTo = await loadRequiredHeight(
    database,
    BUCKET.proofsVerified,
    'the height of the last verified proofs',
  )
  if (verifiedTo > height) {
    throw createDamagedDatabaseError(
      `proofs are marked as verified up to height ${verifiedTo}, but the last height is ${height}`,
    )
  }

  const store = new DatabaseChainStore(database, height, verifiedTo, await loadHistoryDigest(database))
  // Check that there is a block at the recorded height, and none above it.
  if (height > 0) await store.loadBlock(height)
  if ((await database.get(buildBucketKey(BUCKET.block, encodeUint64(height + 1)))) !== undefined) {
    throw createDamagedDatabaseError(`there is a block above the recorded height ${height}`)
  }
  return store
}

/** Returns the height of the last block in a database, or 0 if it is empty. Checks nothing else. */
export async function loadLastHeight(database: Database): Promise<number> {
  if (await isDatabaseEmpty(database)) return 0
  return loadRequiredHeight(database, BUCKET.lastHeight, 'the height of the last block')
}

class DatabaseChainStore implements ChainStore {
  readonly #database: Database
  #height: number
  #verifiedTo: number
  #digest: bigint
  #isAppending = false

  constructor(database: Database, height: number, verifiedTo: number, digest: bigint) {
    this.#database = database
    this.#height = height
    this.#verifiedTo = verifiedTo
    this.#digest = digest
  }

  height(): number {
    return this.#height
  }

  async append(...heights: readonly FinalisedHeight[]): Promise<void> {
    assert(!this.#isAppending, 'heights are appended one after the other')

    let [lastHeight, verifiedTo] = [this.#height, this.#verifiedTo]
    for (const { height, areProofsDeferred = false } of heights) {
      assert(height === lastHeight + 1, 'a height is appended directly after the last one')
      if (!areProofsDeferred && verifiedTo === lastHeight) verifiedTo = height
      lastHeight = height
    }
    const isVerifiedFurther = verifiedTo > this.#verifiedTo

    this.#isAppending = true
    try {
      const blockWrites = heights.flatMap(buildBlockAppendWrites)
      const changes = heights.flatMap(({ changes }) => changes)
      const { latest, replaced } = mergeHistoryChanges(changes)
      let digest = this.#digest + BigInt(heights.length)
      for (const write of [...blockWrites, ...latest.map(buildStateChangeWrite)])
        if (write.type === 'put') digest += hashEntry(write.key, write.value)
      if (replaced.length > 0) digest -= await hashStoredState(this.#database, replaced)

      const operations: BatchOperation[] = [
        buildPut(BUCKET.lastHeight, encodeUint64(lastHeight)),
        ...blockWrites,
        ...changes.map(buildStateChangeWrite),
        buildHistoryDigestWrite(digest),
      ]
      if (isVerifiedFurther) operations.push(buildProofsVerifiedWrite(verifiedTo))
      await this.#database.write(operations)
      this.#height = lastHeight
      this.#digest = digest
      if (isVerifiedFurther) this.#verifiedTo = verifiedTo
    } finally {
      this.#isAppending = false
    }
  }

  proofsVerifiedTo(): number {
    return this.#verifiedTo
  }

  async markProofsVerified(height: number): Promise<void> {
    assert(height <= this.#height, 'only stored blocks have verified proofs')
    if (height <= this.#verifiedTo) return

    await this.#database.write([buildProofsVerifiedWrite(height)])
    this.#verifiedTo = height
  }

  async loadBlock(
    height: number,
  ): Promise<{ readonly block: Uint8Array; readonly certificate: Uint8Array } | undefined> {
    if (!Number.isSafeInteger(height) || height < 1 || height > this.#height) return undefined

    const [block, certificate] = await Promise.all([
      this.#database.get(buildBucketKey(BUCKET.block, encodeUint64(height))),
      this.#database.get(buildBucketKey(BUCKET.certificate, encodeUint64(height))),
    ])
    if (block === undefined) throw createDamagedDatabaseError(`the block of height ${height} is missing`)
    if (certificate === undefined)
      throw createDamagedDatabaseError(`the certificate of height ${height} is missing`)

    const unpacked = decompressBlock(block)
    if (unpacked === undefined)
      throw createDamagedDatabaseError(`the block of height ${height} cannot be unpacked`)
    return { block: unpacked, certificate }
  }

  async replaceBlock(height: number, stored: Pick<FinalisedHeight, 'block' | 'certificate'>): Promise<void> {
    assert(height >= 1 && height <= this.#height, 'only a stored block is replaced')
    await this.#database.write(buildBlockAndCertificateWrites(encodeUint64(height), stored))
  }

  async findTransactionLocations(id: Uint8Array): Promise<readonly TransactionLocation[]> {
    return id.length === ID_BYTES ? this.#readTransactionLocations(transactionIndexRangeOf(id), id) : []
  }

  async findUnindexedIds(
    height: number,
    ids: readonly (readonly [index: number, id: Uint8Array])[],
  ): Promise<readonly Uint8Array[]> {
    const keys = buildTransactionIndexKeys(ids, encodeUint64(height))
    const found = await (this.#database.hasMany?.(keys) ??
      Promise.all(keys.map(async (key) => (await this.#database.get(key)) !== undefined)))
    return ids.filter((_, i) => !found[i]).map(([, id]) => id)
  }

  async findHeightsByIdPrefix(prefix: Uint8Array, limit: number): Promise<readonly number[]> {
    assert(prefix.length <= INDEXED_BYTES, 'the index has only the first bytes of an id')
    const from = buildBucketKey(BUCKET.transaction, prefix)
    const to = concat(from, new Uint8Array(INDEXED_BYTES + 1).fill(255))

    const locations = await this.#readTransactionLocations({ from, to, limit }, prefix)
    return locations.map(({ height }) => height).sort((a, b) => a - b)
  }

  async #readTransactionLocations(
    range: DatabaseRange,
    id: Uint8Array,
  ): Promise<readonly TransactionLocation[]> {
    const locations: TransactionLocation[] = []
    for await (const [key] of this.#database.entries(range)) {
      const location = key.subarray(1 + INDEXED_BYTES)
      const height = decodeUint64(location.subarray(0, 8))
      const index = decodeUint32(location.subarray(8))
      if (height === undefined || index === undefined) {
        throw createDamagedDatabaseError(`the place of transaction ${toHex(id)} is not 12 bytes`)
      }
      locations.push({ height, index })
    }
    return locations
  }

  async findHeightsBySubject(subject: Uint8Array, from: number, limit: number): Promise<readonly number[]> {
    if (subject.length !== ID_BYTES) return []
    const range = {
      from: buildBucketKey(BUCKET.subject, subject, encodeUint64(from)),
      to: buildBucketKey(BUCKET.subject, subject, AFTER_ALL_HEIGHTS),
      limit,
    }

    const heights: number[] = []
    for await (const [key] of this.#database.entries(range)) {
      const height = decodeUint64(key.subarray(1 + ID_BYTES))
      if (height === undefined)
        throw createDamagedDatabaseError(`an entry of subject ${toHex(subject)} has no height`)
      heights.push(height)
    }
    return heights
  }

  async *stateEntries({ from, to }: StateRange = {}): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
    const wholeState = keyRangeOfBucket(BUCKET.state)
    const range = {
      from: from ? buildBucketKey(BUCKET.state, from) : wholeState.from,
      to: to ? buildBucketKey(BUCKET.state, to) : wholeState.to,
    }
    for await (const [key, value] of this.#database.entries(range)) {
      yield [key.subarray(1), value]
    }
  }

  close(): Promise<void> {
    return this.#database.close()
  }
}

const NO_VALUE = new Uint8Array(0)

function buildBlockAndCertificateWrites(
  height: Uint8Array,
  { block, certificate }: Pick<FinalisedHeight, 'block' | 'certificate'>,
): BatchOperation[] {
  return [
    buildPut(BUCKET.block, compressBlock(block), height),
    buildPut(BUCKET.certificate, certificate, height),
  ]
}

function buildBlockAppendWrites(finalised: FinalisedHeight): BatchOperation[] {
  const height = encodeUint64(finalised.height)
  const operations = buildBlockAndCertificateWrites(height, finalised)

  const ids = [...finalised.transactionIds.entries(), ...(finalised.otherIds ?? [])]
  for (const key of buildTransactionIndexKeys(ids, height))
    operations.push({ type: 'put', key, value: NO_VALUE })

  for (const subject of finalised.subjects) {
    assert(subject.length === ID_BYTES, 'a subject has 32 bytes')
    operations.push(buildPut(BUCKET.subject, NO_VALUE, subject, height))
  }
  return operations
}

function buildStateChangeWrite({ key, value }: StateChange): BatchOperation {
  const storedKey = buildBucketKey(BUCKET.state, key)
  return value === undefined ? { type: 'remove', key: storedKey } : { type: 'put', key: storedKey, value }
}

/**
 * Returns the index keys of a block's transactions. The keys are views into one shared buffer. Separate
 * arrays would each need their own buffer allocated when they are passed to LevelDB.
 */
function buildTransactionIndexKeys(
  ids: readonly (readonly [index: number, id: Uint8Array])[],
  height: Uint8Array,
): readonly Uint8Array[] {
  const template = buildBucketKey(BUCKET.transaction, new Uint8Array(INDEXED_BYTES), height, encodeUint32(0))
  const keys = new Uint8Array(ids.length * template.length)
  const view = new DataView(keys.buffer)

  return ids.map(([index, id], at) => {
    assert(id.length === ID_BYTES, 'a transaction id has 32 bytes')
    const [from, to] = [at * template.length, (at + 1) * template.length]
    keys.set(template, from)
    for (let i = 0; i < INDEXED_BYTES; i++) keys[from + 1 + i] = id[i]!
    view.setUint32(to - 4, index)
    return keys.subarray(from, to)
  })
}

function transactionIndexRangeOf(id: Uint8Array): DatabaseRange {
  const from = buildBucketKey(BUCKET.transaction, id.subarray(0, INDEXED_BYTES))
  return { from, to: concat(from, AFTER_ALL_HEIGHTS) }
}

function buildProofsVerifiedWrite(height: number): BatchOperation {
  return buildPut(BUCKET.proofsVerified, encodeUint64(height))
}

async function isDatabaseEmpty(database: Database): Promise<boolean> {
  // Every key begins with a bucket number, and all bucket numbers are far below 255.
  for await (const _ of database.entries({ from: Uint8Array.of(0), to: Uint8Array.of(255), limit: 1 }))
    return false
  return true
}

/**
 * Returns the database's schema version. Throws if this release can neither read nor upgrade that version.
 */
async function loadSupportedSchemaVersion(
  database: Database,
  upgrade: MigrationHooks | undefined,
): Promise<number> {
  const version = await loadSchemaVersion(database)
  const oldest = upgrade === undefined ? SCHEMA_VERSION : OLDEST_SCHEMA
  if (version !== undefined && version >= oldest && version <= SCHEMA_VERSION) return version

  throw new StorageError(
    'wrong-schema',
    version === undefined
      ? 'this is not a database of psephos; check the home directory'
      : `the database has schema version ${version}, this psephos writes version ${SCHEMA_VERSION}; ` +
          'run the release that wrote it, or move the database away and let the node fetch the chain anew',
  )
}

async function requireStoredNetworkId(database: Database, networkId: Uint8Array): Promise<void> {
  const stored = await database.get(buildBucketKey(BUCKET.networkId))
  if (stored === undefined) throw createDamagedDatabaseError('the network id is missing')
  if (equalBytes(stored, networkId)) return

  throw new StorageError(
    'wrong-network',
    `the database belongs to network ${toHex(stored)}, the genesis file to ${toHex(networkId)}; use ` +
      'the genesis file of that network, or another home directory',
  )
}

async function loadRequiredHeight(database: Database, bucket: KeyBucket, what: string): Promise<number> {
  const height = await loadUint64(database, bucket)
  if (height === undefined) throw createDamagedDatabaseError(`${what} is missing`)
  return height
}
