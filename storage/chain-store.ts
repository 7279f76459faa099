/**
 * Stores the finalised chain. Blocks and certificates go into segments (`segments.ts`). The database holds their
 * locations, an index of transactions (`id-index.ts`), an index of blocks by subject (such as an election), and
 * the state after the last block. One batch commits a height, so after a crash it is either complete or absent.
 *
 * The store treats blocks, certificates and state changes as opaque bytes, so the caller must have verified
 * them. On opening, the store checks the schema version and the network id. Only a state sync leaves a gap
 * between heights (`missing-history.ts`). If any other entry is missing, the store fails with the code `damaged`.
 *
 * If its log is damaged, LevelDB can lose the last writes without reporting an error. The node therefore
 * checks the root of the stored state when it starts.
 */

import { assert } from '../core/base/assert.ts'
import { concatAll, equalBytes, toHex } from '../core/base/bytes.ts'
import { Mutex } from '../core/base/mutex.ts'
import { compressBlock, decompressBlock } from './block-compression.ts'
import {
  BUCKET,
  buildBucketKey,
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
  HistoryBatch,
  hashEntry,
  hashStoredEntries,
  loadHistoryDigest,
  mergeHistoryChanges,
} from './history-digest.ts'
import { encodeEntries, IdIndex, INDEXED_BYTES } from './id-index.ts'
import { STORE_SIZES } from './limits.ts'
import {
  isMigrationUnfinished,
  loadSchemaVersion,
  type MigrationHooks,
  migrateDatabaseSchema,
  OLDEST_SCHEMA,
} from './migrations.ts'
import {
  addInstalledState,
  addMissingHistory,
  buildHeaderKey,
  findGap,
  loadInstalledState,
  loadMissingHistory,
  withBlocksFilled,
} from './missing-history.ts'
import { type BlockRecord, buildLocationKey, type RecordLocation, Segments } from './segments.ts'
import { createStaging } from './staging.ts'
import type {
  ChainDatabase,
  ChainStore,
  Database,
  FinalisedHeight,
  IndexedBlock,
  IndexedId,
  InstalledState,
  MissingHistory,
  Replacement,
  Staging,
  StateChange,
  StateRange,
  TransactionLocation,
} from './types.ts'

const ID_BYTES = 32
const NO_VALUE = new Uint8Array(0)
const LAST_HEIGHT_KEY = buildBucketKey(BUCKET.lastHeight)
const VERIFIED_KEY = buildBucketKey(BUCKET.proofsVerified)
/** Greater than every encoded height, because no height begins with the byte 255. */
const AFTER_ALL_HEIGHTS: Uint8Array = Uint8Array.of(255)

/** The parts of a store, for work that rewrites its history. After that work, they may only be read. */
export interface StoreParts {
  readonly database: ChainDatabase
  readonly segments: Segments
  readonly index: IdIndex
  /** The location of the next height's candidate, whose record must stay. */
  readonly candidate: RecordLocation | undefined
  /** Writes records, and then the batch with the digest. `replaced` has the history's keys that it may overwrite. */
  commit<T>(batch: HistoryBatch, replaced: readonly Uint8Array[], writeRecords: () => Promise<T>): Promise<T>
}

export interface RewritableChainStore extends ChainStore {
  /** Runs work while nothing else writes to the store. Commits wait for it, so it must be short. */
  rewrite<T>(work: (parts: StoreParts) => Promise<T>): Promise<T>
}

/**
 * Opens the chain store, which takes ownership of the database. If `upgrade` is given, a database from an
 * older release is migrated first (`migrations.ts`).
 */
export async function openChainStore(
  database: ChainDatabase,
  networkId: Uint8Array,
  upgrade?: MigrationHooks,
): Promise<RewritableChainStore> {
  assert(networkId.length === ID_BYTES, 'a network id has 32 bytes')

  if (await isDatabaseEmpty(database)) {
    const batch = new HistoryBatch()
    batch.put(buildBucketKey(BUCKET.schemaVersion), encodeUint32(SCHEMA_VERSION))
    batch.put(buildBucketKey(BUCKET.networkId), networkId)
    batch.put(LAST_HEIGHT_KEY, encodeUint64(0))
    batch.put(VERIFIED_KEY, encodeUint64(0))
    Segments.create(batch)
    await database.write(batch.operations)
  }

  const version = await loadSupportedSchemaVersion(database, upgrade)
  await requireStoredNetworkId(database, networkId)
  const height = await loadRequiredHeight(database, BUCKET.lastHeight, 'the height of the last block')
  if (version < SCHEMA_VERSION || (await isMigrationUnfinished(database))) {
    if (upgrade === undefined) throw new StorageError('wrong-schema', 'the database is half converted')
    await migrateDatabaseSchema(database, { version, height }, upgrade)
  }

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

  const segments = await Segments.open(database)
  const candidate = await segments.readCandidate(height + 1)
  const block = candidate && decompressBlock(candidate.packed)
  const store = new DatabaseChainStore(database, segments, {
    candidate: candidate && block && { location: candidate.location, block },
    height,
    verifiedTo,
    digest: await loadHistoryDigest(database),
    installed: await loadInstalledState(database),
    missing: await loadMissingHistory(database, height),
  })
  // Check that there is a block at the recorded height, and none above it.
  if (height > 0) await store.loadBlock(height)
  if ((await database.get(buildLocationKey(height + 1))) !== undefined) {
    throw createDamagedDatabaseError(`there is a block above the recorded height ${height}`)
  }
  return store
}

/** Returns the height of the last block in a database, or 0 if it is empty. Checks nothing else. */
export async function loadLastHeight(database: Database): Promise<number> {
  if (await isDatabaseEmpty(database)) return 0
  return loadRequiredHeight(database, BUCKET.lastHeight, 'the height of the last block')
}

interface Candidate {
  readonly location: RecordLocation
  readonly block: Uint8Array
}

class DatabaseChainStore implements RewritableChainStore {
  readonly staging: Staging
  readonly #database: ChainDatabase
  readonly #segments: Segments
  readonly #index: IdIndex
  readonly #writes = new Mutex()
  #height: number
  #verifiedTo: number
  #digest: bigint
  #missing: MissingHistory
  #installed: InstalledState
  #candidate: Candidate | undefined
  /** Bytes of lost candidates minus those of appended blocks, since opening. */
  #wastedBytes = 0
  #isAppending = false
  #failure: { readonly error: unknown } | undefined

  constructor(
    database: ChainDatabase,
    segments: Segments,
    stored: {
      readonly height: number
      readonly verifiedTo: number
      readonly digest: bigint
      readonly installed: InstalledState
      readonly missing: MissingHistory
      readonly candidate: Candidate | undefined
    },
  ) {
    this.#database = database
    this.#segments = segments
    this.#index = new IdIndex(database)
    this.#height = stored.height
    // A mark that was under way during an installation may have been written after it.
    this.#verifiedTo = Math.max(stored.verifiedTo, stored.installed.height)
    this.#digest = stored.digest
    this.#missing = stored.missing
    this.#installed = stored.installed
    this.staging = createStaging(database)
    this.#candidate = stored.candidate
  }

  height(): number {
    return this.#height
  }

  async append(...heights: readonly FinalisedHeight[]): Promise<void> {
    let verifiedTo = this.#verifiedTo
    for (const [i, { height, areProofsDeferred = false }] of heights.entries()) {
      assert(height === this.#height + 1 + i, 'a height is appended directly after the last one')
      if (!areProofsDeferred && verifiedTo === height - 1) verifiedTo = height
    }
    await this.#advance(heights, new HistoryBatch(), verifiedTo)
  }

  async installState(head: FinalisedHeight, elections: number, lists: ReadonlySet<number>): Promise<void> {
    const { height } = head
    assert(height > this.#height, 'an installed state is later than the stored one')
    const skipped = height > this.#height + 1 ? [{ from: this.#height + 1, to: height - 1 }] : []
    const batch = new HistoryBatch()
    addInstalledState(batch, { height, elections })
    await this.#advance([head], batch, height, ({ gaps }) => ({ gaps: [...gaps, ...skipped], lists }))
    this.#installed = { height, elections }
  }

  installed(): InstalledState {
    return this.#installed
  }

  /** Stores later heights, and makes the last of them the head. */
  async #advance(
    heights: readonly FinalisedHeight[],
    batch: HistoryBatch,
    verifiedTo: number,
    updateMissing?: (missing: MissingHistory) => MissingHistory,
  ): Promise<void> {
    assert(!this.#isAppending, 'heights are appended one after the other')

    const lastHeight = heights.at(-1)?.height ?? this.#height
    const isVerifiedFurther = verifiedTo > this.#verifiedTo

    batch.put(LAST_HEIGHT_KEY, encodeUint64(lastHeight))
    if (isVerifiedFurther) batch.put(VERIFIED_KEY, encodeUint64(verifiedTo))
    batch.digestChange = BigInt(lastHeight - this.#height)
    const entries = addToIndexes(batch, heights)
    const replaced = addStateChanges(
      batch,
      heights.flatMap(({ changes }) => changes),
    )

    const unwritten = this.#settleCandidate(heights, batch)
    for (const { block } of heights) this.#wastedBytes -= block.length

    this.#isAppending = true
    try {
      await this.#writes.runExclusive(async () => {
        const missing = updateMissing?.(this.#missing)
        await this.#write(batch, { records: unwritten.map(toRecord), entries, replaced, missing })
        if (lastHeight > this.#height) this.#candidate = undefined
        this.#height = lastHeight
        if (isVerifiedFurther) this.#verifiedTo = verifiedTo
      })
    } finally {
      this.#isAppending = false
    }
  }

  /** Ends the candidate in a batch, and returns the heights whose blocks must still be written. */
  #settleCandidate(heights: readonly FinalisedHeight[], batch: HistoryBatch): readonly FinalisedHeight[] {
    const [candidate, [next, ...later]] = [this.#candidate, heights]
    if (candidate === undefined || next === undefined) return heights

    const isFinal = next.height === this.#height + 1 && equalBytes(candidate.block, next.block)
    Segments.settleCandidate(next.height, candidate.location, isFinal ? next.certificate : undefined, batch)
    if (!isFinal) this.#wastedBytes += candidate.block.length
    return isFinal ? later : heights
  }

  /** Writes a batch with its records, entries of the index, and missing history. The caller holds the lock. */
  async #write(
    batch: HistoryBatch,
    parts: {
      readonly records?: readonly BlockRecord[]
      readonly entries?: Uint8Array
      readonly replaced?: readonly Uint8Array[]
      readonly missing?: MissingHistory | undefined
    },
  ): Promise<void> {
    const { records = [], entries = NO_VALUE, replaced = [], missing } = parts
    if (missing !== undefined) addMissingHistory(batch, this.#missing, missing)
    const finishIndex = await this.#index.append(entries, batch)
    await this.#commit(batch, replaced, () => this.#segments.append(records, batch))
    finishIndex()
    if (missing !== undefined) this.#missing = missing
  }

  missingHistory(): MissingHistory {
    return this.#missing
  }

  async fillBlocks(blocks: readonly IndexedBlock[]): Promise<void> {
    const heights = blocks.map(({ height }) => height)
    const batch = new HistoryBatch()
    for (const height of heights) batch.remove(buildHeaderKey(height))
    // In ascending order, a scan of the blocks reads the segment forwards.
    const ascending = blocks.toReversed()
    const [entries, records] = [addToIndexes(batch, ascending), ascending.map(toRecord)]
    await this.#writes.runExclusive(() =>
      this.#write(batch, { records, entries, missing: withBlocksFilled(this.#missing, heights) }),
    )
  }

  async fillLists(election: number, changes: readonly StateChange[]): Promise<void> {
    const batch = new HistoryBatch()
    const replaced = addStateChanges(batch, changes)
    await this.#writes.runExclusive(async () => {
      const lists = new Set(this.#missing.lists)
      if (lists.delete(election)) await this.#write(batch, { replaced, missing: { ...this.#missing, lists } })
    })
  }

  saveHeader(height: number, signedHeader: Uint8Array): Promise<void> {
    return this.#writes.runExclusive(async () => {
      if (findGap(this.#missing, height) === undefined) return
      await this.#database.write([{ type: 'put', key: buildHeaderKey(height), value: signedHeader }])
    })
  }

  loadHeader(height: number): Promise<Uint8Array | undefined> {
    return this.#database.get(buildHeaderKey(height))
  }

  rewrite<T>(work: (parts: StoreParts) => Promise<T>): Promise<T> {
    return this.#writes.runExclusive(() =>
      work({
        database: this.#database,
        segments: this.#segments,
        index: this.#index,
        candidate: this.#candidate?.location,
        commit: (batch, replaced, writeRecords) => this.#commit(batch, replaced, writeRecords),
      }),
    )
  }

  async saveCandidate(block: Uint8Array): Promise<boolean> {
    assert(!this.#isAppending, 'a candidate is saved between two heights')
    const { candidateBytes } = this.#database.sizes ?? STORE_SIZES
    if (block.length < candidateBytes || this.#candidate !== undefined) return false
    // A faulty proposer must not fill the disk with candidates that lose.
    if (this.#wastedBytes > 0) return false

    const batch = new HistoryBatch()
    const write = () => this.#segments.appendCandidate(this.#height + 1, compressBlock(block), batch)
    await this.#writes.runExclusive(async () => {
      this.#candidate = { location: await this.#commit(batch, [], write), block }
    })
    return true
  }

  candidate(): Uint8Array | undefined {
    return this.#candidate?.block
  }

  /** Writes records, and then the batch. `replaced` has the history's keys that it may overwrite. */
  async #commit<T>(
    batch: HistoryBatch,
    replaced: readonly Uint8Array[],
    writeRecords: () => Promise<T>,
  ): Promise<T> {
    // A failed batch may be on the disk or not, so the end of the segments is no longer known.
    if (this.#failure !== undefined) throw this.#failure.error
    try {
      const replacedTerms = await hashStoredEntries(this.#database, replaced)
      const written = await writeRecords()
      const digest = this.#digest + batch.digestChange - replacedTerms
      const operations = [...batch.operations, buildHistoryDigestWrite(digest)]
      await this.#database.write(operations)
      this.#digest = digest
      return written
    } catch (error) {
      this.#failure = { error }
      throw error
    }
  }

  proofsVerifiedTo(): number {
    return this.#verifiedTo
  }

  async markProofsVerified(height: number): Promise<void> {
    assert(height <= this.#height, 'only stored blocks have verified proofs')
    if (height <= this.#verifiedTo) return

    await this.#database.write([{ type: 'put', key: VERIFIED_KEY, value: encodeUint64(height) }])
    this.#verifiedTo = Math.max(height, this.#verifiedTo)
  }

  async loadBlock(
    height: number,
  ): Promise<{ readonly block: Uint8Array; readonly certificate: Uint8Array } | undefined> {
    if (!Number.isSafeInteger(height) || height < 1 || height > this.#height) return undefined
    if (findGap(this.#missing, height) !== undefined)
      throw new StorageError('lacking', `the node has not fetched block ${height} yet`)

    const { packed, certificate } = await this.#segments.read(height)
    const block = decompressBlock(packed)
    if (block === undefined)
      throw createDamagedDatabaseError(`the block of height ${height} cannot be unpacked`)
    return { block, certificate }
  }

  async *scanBlocks(): ReturnType<ChainStore['scanBlocks']> {
    // A block that is stored during the scan may be missed, so the gaps of the start count.
    const missing = this.#missing
    let next = 1
    for await (const { height, isSound } of this.#segments.scan()) {
      if (height > this.#height) return
      // These heights have no location.
      for (; next < height; next++) {
        const gap = findGap(missing, next)
        if (gap === undefined) yield { height: next, isSound: false }
        else next = Math.min(gap.to, height - 1)
      }
      yield { height: next++, isSound }
    }
  }

  async replaceBlock(height: number, stored: Replacement): Promise<void> {
    assert(
      height >= 1 && height <= this.#height && !findGap(this.#missing, height),
      'only a stored block is replaced',
    )
    const { otherIds = [], subjects = [] } = stored
    const replaced = [
      buildLocationKey(height),
      ...subjects.map((subject) => buildSubjectKey(subject, height)),
    ]

    await this.#writes.runExclusive(async () => {
      const newIds: IndexedId[] = []
      for (const [index, id] of otherIds) {
        await this.#index.loadRecent()
        const found = await this.#index.find(id.subarray(0, INDEXED_BYTES))
        if (!found.some((one) => one.height === height && one.index === index)) newIds.push([index, id])
      }
      const [batch, block] = [
        new HistoryBatch(),
        { ...stored, height, transactionIds: [], otherIds: newIds, subjects },
      ]
      await this.#write(batch, {
        records: [toRecord(block)],
        entries: addToIndexes(batch, [block]),
        replaced,
      })
    })
  }

  async findTransactionLocations(id: Uint8Array): Promise<readonly TransactionLocation[]> {
    return id.length === ID_BYTES ? this.#findByPrefix(id.subarray(0, INDEXED_BYTES)) : []
  }

  async findHeightsByIdPrefix(prefix: Uint8Array, limit: number): Promise<readonly number[]> {
    return (await this.#findByPrefix(prefix)).slice(0, limit).map(({ height }) => height)
  }

  async #findByPrefix(prefix: Uint8Array): Promise<readonly TransactionLocation[]> {
    if (!this.#index.isRecentLoaded()) await this.#writes.runExclusive(() => this.#index.loadRecent())
    return this.#index.find(prefix)
  }

  async scanIndex(): ReturnType<ChainStore['scanIndex']> {
    const hasExactly = await this.#writes.runExclusive(() => this.#index.scan(this.#height))
    return ({ height, transactionIds, otherIds }) =>
      hasExactly(height, encodeEntries(height, transactionIds, otherIds))
  }

  async findHeightsBySubject(subject: Uint8Array, from: number, limit: number): Promise<readonly number[]> {
    if (subject.length !== ID_BYTES) return []
    const range = {
      from: buildSubjectKey(subject, from),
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

function toRecord({
  height,
  block,
  certificate,
}: Pick<FinalisedHeight, 'height' | 'block' | 'certificate'>): BlockRecord {
  return { height, packed: compressBlock(block), certificate }
}

function buildSubjectKey(subject: Uint8Array, height: number): Uint8Array {
  return buildBucketKey(BUCKET.subject, subject, encodeUint64(height))
}

/** Adds the blocks' subjects to a batch, and returns their entries for the index of transactions. */
function addToIndexes(batch: HistoryBatch, blocks: readonly IndexedBlock[]): Uint8Array {
  for (const { height, subjects } of blocks)
    for (const subject of subjects) {
      assert(subject.length === ID_BYTES, 'a subject has 32 bytes')
      batch.add(buildSubjectKey(subject, height), NO_VALUE)
    }
  return concatAll(blocks.map((one) => encodeEntries(one.height, one.transactionIds, one.otherIds)))
}

/** Adds changes of the saved state to a batch, and returns the history's keys that they may overwrite. */
function addStateChanges(batch: HistoryBatch, changes: readonly StateChange[]): readonly Uint8Array[] {
  const toStoredKey = (key: Uint8Array): Uint8Array => buildBucketKey(BUCKET.state, key)
  for (const { key, value } of changes)
    if (value === undefined) batch.remove(toStoredKey(key))
    else batch.put(toStoredKey(key), value)

  const { latest, replaced } = mergeHistoryChanges(changes)
  for (const { key, value } of latest)
    if (value !== undefined) batch.digestChange += hashEntry(toStoredKey(key), value)
  return replaced.map(toStoredKey)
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
