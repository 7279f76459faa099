/**
 * Defines the storage interfaces. Their durable and in-memory implementations pass the same contract tests.
 */
import type { CodedError, Result } from '../core/base/result.ts'

/** One operation of a batch. Removing an absent key does nothing. */
export type BatchOperation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'remove'; readonly key: Uint8Array }

/** The keys from `from` up to, but not including, `to`, in lexicographic order of their bytes. */
export interface DatabaseRange {
  readonly from: Uint8Array
  /** Exclusive. */
  readonly to: Uint8Array
  /** Iterates from the highest key to the lowest. */
  readonly reverse?: boolean
  readonly limit?: number
}

/**
 * An ordered key-value store whose keys and values are bytes.
 *
 * On failure, every method rejects with a `StorageError` (code `closed`, `failed` or `damaged`). Opening a
 * database can also fail with `locked`. A database failure stops the node.
 *
 * A key must have 1 to `MAX_KEY_BYTES` bytes, and a value at most `MAX_VALUE_BYTES`. Any other size fails an
 * assertion. The database copies the bytes passed to it, and the caller is free to modify the bytes it gets
 * back.
 */
export interface Database {
  get(key: Uint8Array): Promise<Uint8Array | undefined>
  /**
   * Applies a batch atomically. Operations apply in order, so the last one on a key wins. The batch is
   * durable when the promise resolves.
   */
  write(batch: readonly BatchOperation[]): Promise<void>
  /** Iterates over the entries as they are when the iteration starts; later writes do not appear. */
  entries(range: DatabaseRange): AsyncIterable<readonly [Uint8Array, Uint8Array]>
  /** Ends all running operations and closes the database. Closing it again does nothing. */
  close(): Promise<void>
}

/** Maintenance of a database on disk, for operators' commands. */
export interface DatabaseMaintenance {
  /**
   * Returns the approximate number of bytes on disk used by a range. The latest writes might not be counted
   * yet.
   */
  estimateRangeSize(range: Pick<DatabaseRange, 'from' | 'to'>): Promise<number>
  /**
   * Removes overwritten and deleted entries from the files, or from those of a range. This is slow, and
   * temporarily needs as much free space as these files use.
   */
  compact(range?: Pick<DatabaseRange, 'from' | 'to'>): Promise<void>
  /**
   * Like `compact` for all keys, but promises that no file keeps a value that was overwritten or deleted before
   * the call. Reads and writes may go on meanwhile.
   */
  purge(): Promise<void>
  /** Visits the entries of a range in order. For many entries, this is several times as fast as `entries`. */
  scan(
    range: Pick<DatabaseRange, 'from' | 'to'>,
    visit: (key: Uint8Array, value: Uint8Array) => void,
  ): Promise<void>
}

/** The numbered files that hold a chain's blocks (`segments.ts`). On failure, a method rejects with `failed`. */
export interface SegmentFiles {
  /** Reads a range. The result is shorter if the file ends before, is missing, or has a bad sector. */
  read(segment: number, position: number, length: number): Promise<Uint8Array>
  /**
   * Replaces everything from `position` on by these bytes. Creates a missing file, and fills a gap with zeros. The
   * file is durable when the promise resolves. A power cut before that changes nothing below `position`.
   */
  append(segment: number, position: number, bytes: Uint8Array): Promise<void>
  /** Returns the size of each file, by its number. */
  list(): Promise<ReadonlyMap<number, number>>
  /** Removes a file durably, if it exists. */
  remove(segment: number): Promise<void>
  /** Returns the free bytes of the files' disk. */
  measureFreeSpace(): Promise<number>
}

/** The sizes at which the chain store moves its data. They are not part of the format. */
export interface StoreSizes {
  /** A segment of this size is closed. */
  readonly segmentBytes: number
  /** Maximum bytes of an append whose records wait in the database, and of all waiting records. */
  readonly smallRecordBytes: number
  readonly waitingBytes: number
  /** Minimum size of a candidate. */
  readonly candidateBytes: number
  /** Maximum number of ids in the index's recent list. */
  readonly recentIds: number
}

/** All that holds a chain: a database, and the segments with its blocks. */
export interface ChainDatabase extends Database, Partial<DatabaseMaintenance> {
  readonly segments: SegmentFiles
  /** Smaller sizes than `STORE_SIZES`, with which the short chains of tests and the simulator reach every step. */
  readonly sizes?: StoreSizes | undefined
}

/** An id under which the transaction at this index of a block is found. */
export type IndexedId = readonly [index: number, id: Uint8Array]

/** A change to the saved state. A `value` of undefined removes the key. */
export interface StateChange {
  readonly key: Uint8Array
  readonly value: Uint8Array | undefined
  /**
   * Present if the entry belongs to the history (`history-digest.ts`). `new` promises that the key has no value
   * yet, which saves a read.
   */
  readonly history?: 'new' | 'replacing'
}

/** A final block and its entries in the indexes. The store treats block and certificate as opaque bytes. */
export interface IndexedBlock {
  readonly height: number
  readonly block: Uint8Array
  readonly certificate: Uint8Array
  /**
   * The ids (32 bytes each) of the block's transactions, in order. They are indexed for
   * `ChainStore.findTransactionLocations`.
   */
  readonly transactionIds: readonly Uint8Array[]
  /** Further ids under which transactions are indexed, each after its transaction's index in the block. */
  readonly otherIds?: readonly IndexedId[]
  /**
   * The ids (32 bytes each) of the subjects that the block is about, such as elections. They are indexed for
   * `ChainStore.findHeightsBySubject`.
   */
  readonly subjects: readonly Uint8Array[]
}

/** A block in place of a stored one. */
export type Replacement = Pick<IndexedBlock, 'block' | 'certificate' | 'otherIds'> &
  Partial<Pick<IndexedBlock, 'subjects'>>

/** All the data stored for one finalised height. It is stored atomically and durably. */
export interface FinalisedHeight extends IndexedBlock {
  readonly changes: readonly StateChange[]
  /**
   * True if the node accepted the block because of its certificate, and has not yet verified the ballots'
   * proofs.
   */
  readonly areProofsDeferred?: boolean
}

export interface TransactionLocation {
  readonly height: number
  readonly index: number
}

/** Keys of the saved state, from `from` up to, but not including, `to`. A missing bound is open. */
export interface StateRange {
  readonly from?: Uint8Array | undefined
  readonly to?: Uint8Array | undefined
}

/** Heights whose blocks a chain lacks, `from` and `to` included. */
export interface Gap {
  readonly from: number
  readonly to: number
}

/** The history that a state sync has skipped, and that has not been fetched since. Lacking it is no damage. */
export interface MissingHistory {
  /** In ascending order. The block above each gap is stored. */
  readonly gaps: readonly Gap[]
  /** The numbers of the ended elections whose lists the saved state lacks. */
  readonly lists: ReadonlySet<number>
}

export interface InstalledState {
  readonly height: number
  /** The number of elections in the state. The node has not executed all of their blocks. */
  readonly elections: number
}

/** Opaque entries of an unfinished state sync. They survive a restart, and no other reader sees them. */
export interface Staging {
  /** Applies the changes atomically and durably. */
  write(changes: readonly Pick<StateChange, 'key' | 'value'>[]): Promise<void>
  get(key: Uint8Array): Promise<Uint8Array | undefined>
  /** Iterates over all entries in the order of their keys. */
  entries(): AsyncIterable<readonly [Uint8Array, Uint8Array]>
  /** Removes all entries. A crash may leave some of them. */
  clear(): Promise<void>
}

/**
 * The finalised chain and the state after its last block, stored in a `ChainDatabase`. The indexes cover only
 * the stored blocks. So while there is a gap, a look-up does not show that something is absent.
 */
export interface ChainStore {
  /** Returns the last height, or 0 before the first block. */
  height(): number
  /** Stores the next heights atomically and durably. Calls must not overlap. After a failure, all later ones fail. */
  append(...heights: readonly FinalisedHeight[]): Promise<void>
  /**
   * Like `append`, for any later height. The heights in between become a gap, and stored blocks stay.
   * `missingLists` replaces {@link MissingHistory.lists}. `proofsVerifiedTo` moves to this height, so it says
   * nothing about the elections of an installed state.
   */
  installState(head: FinalisedHeight, elections: number, missingLists: ReadonlySet<number>): Promise<void>
  /** Describes the last `installState`, also after its gap is filled. Both numbers are 0 if there was none. */
  installed(): InstalledState
  readonly staging: Staging
  /** Returns the same object until the missing history changes. */
  missingHistory(): MissingHistory
  /** Stores blocks that descend from the top of a gap, atomically and durably. */
  fillBlocks(blocks: readonly IndexedBlock[]): Promise<void>
  /** Stores the lists of an election that lacks them, atomically and durably. Does nothing for any other. */
  fillLists(election: number, changes: readonly StateChange[]): Promise<void>
  /** Keeps a signed header for a height in a gap, until its block is stored. */
  saveHeader(height: number, signedHeader: Uint8Array): Promise<void>
  loadHeader(height: number): Promise<Uint8Array | undefined>
  /**
   * Stores a proposed block durably as the next height's *candidate*, which `append` does not write again. Returns
   * false if the block is too small, the height has a candidate, or lost ones outweigh the blocks since opening.
   * Calls must not overlap with `append`.
   */
  saveCandidate(block: Uint8Array): Promise<boolean>
  /** Returns the next height's candidate; undefined if it has none, or that is damaged. */
  candidate(): Uint8Array | undefined
  /**
   * Returns the height up to which this node has verified the proofs of all ballots. `append` raises that
   * height only if the proofs of the new block and of all earlier blocks are verified.
   */
  proofsVerifiedTo(): number
  /**
   * Records durably that the proofs are verified up to this height, which must not exceed `height()`. A
   * height below the recorded one changes nothing.
   */
  markProofsVerified(height: number): Promise<void>
  /**
   * Returns a finalised block with its certificate; undefined if the height is above `height()` or below 1.
   * Rejects with `lacking` for a height in a gap.
   */
  loadBlock(
    height: number,
  ): Promise<{ readonly block: Uint8Array; readonly certificate: Uint8Array } | undefined>
  /** Yields each height outside the gaps in order, and whether it still has the record that was written, by its CRC. */
  scanBlocks(): AsyncIterable<{ readonly height: number; readonly isSound: boolean }>
  /** Replaces a stored block and its certificate durably, to mend it. Adds the entries that the indexes lack. */
  replaceBlock(height: number, stored: Replacement): Promise<void>
  /**
   * Returns the positions in the chain where the transaction with this id might be. There is rarely more than
   * one. The caller must check the full id of the transaction at each position, because the index stores only
   * a prefix of each id.
   */
  findTransactionLocations(id: Uint8Array): Promise<readonly TransactionLocation[]>
  /** Reads the whole index. Returns a function that says whether it has exactly the ids of a block. */
  scanIndex(): Promise<(block: Pick<FinalisedHeight, 'height' | 'transactionIds' | 'otherIds'>) => boolean>
  /**
   * Finds up to `limit` transactions whose ids begin with these bytes (2 to 8), and returns their heights
   * in ascending order.
   */
  findHeightsByIdPrefix(prefix: Uint8Array, limit: number): Promise<readonly number[]>
  /**
   * Returns the heights of up to `limit` blocks that are about a subject, such as an election. The heights
   * are in ascending order, starting at `from`.
   */
  findHeightsBySubject(subject: Uint8Array, from: number, limit: number): Promise<readonly number[]>
  /** Iterates over the saved state, or over a range of it, in the order of its keys. */
  stateEntries(range?: StateRange): AsyncIterable<readonly [Uint8Array, Uint8Array]>
  close(): Promise<void>
}

/**
 * The file operations that the WAL and the last-signed record need. On failure, they reject with the
 * operating system's error. `read` rejects with `damaged` if the file is larger than `maxBytes`.
 */
export interface DurableFiles {
  /** Reads a whole file; undefined if it is missing. */
  read(path: string, maxBytes: number): Promise<Uint8Array | undefined>
  /**
   * Creates the directory that contains `path`, if that directory is missing. All entries of the directory
   * are durable when the promise resolves.
   */
  prepare(path: string): Promise<void>
  /**
   * Creates or replaces a file atomically: a crash leaves either the complete old file or the complete new
   * one. The new file is durable when the promise resolves.
   */
  replace(path: string, bytes: Uint8Array): Promise<void>
  /** Removes a file durably, if it exists. */
  remove(path: string): Promise<void>
  /** Opens an existing file for writing. */
  open(path: string): Promise<OpenFile>
}

/** A file that is open for writing. A power cut may undo all or some of the writes since the last `sync`. */
export interface OpenFile {
  /** Writes all bytes, starting at this position. */
  write(bytes: Uint8Array, position: number): Promise<void>
  truncate(length: number): Promise<void>
  sync(): Promise<void>
  /** Whether another program has removed or replaced the file, or linked it into a snapshot. */
  isDetached?(): boolean
  close(): Promise<void>
}

/**
 * A write-ahead log (WAL) that holds the records of one height. Opening the WAL drops the last batch of
 * records if a power cut left that batch incomplete. Any other inconsistency causes a `damaged` error.
 */
export interface WriteAheadLog {
  /** Returns the height that the records belong to, or 0 for a new WAL. */
  height(): number
  /** Returns all records of this height in order, including those from before the WAL was opened. */
  records(): readonly Uint8Array[]
  /**
   * Appends a record of at most `MAX_WAL_RECORD_BYTES`. The record is not durable until `sync`. Rejects
   * with `full` if the WAL would exceed `MAX_WAL_BYTES`.
   */
  append(record: Uint8Array): Promise<void>
  /** Makes the height and all appended records durable. */
  sync(): Promise<void>
  /** Removes all records and moves the WAL to the given height. That is not durable until `sync`. */
  reset(height: number): Promise<void>
  /** Syncs, and removes the records of earlier heights from the disk. */
  dropHistory(): Promise<void>
  /** Syncs, then closes. */
  close(): Promise<void>
}

/**
 * A point in the consensus protocol at which a validator may sign at most one statement. Slots are ordered by
 * height, then round, then step.
 */
export interface SigningSlot {
  readonly height: number
  readonly round: number
  /** The order within a round: roundChange 0, proposal 1, prepare 2, commit 3. */
  readonly step: number
}

/**
 * The second guard against double signing, independent of the WAL. It signs at most one statement in each
 * slot, and saves the slot durably before it signs.
 */
export interface LastSigned {
  /**
   * Signs the bytes in this slot. Calls run one at a time, in order. If the callback `sign` throws, the call
   * rejects with that error and the slot stays used. `following` reserves the next steps of the round for
   * these bytes, unless this slot is reserved itself. Signing them needs no further write.
   */
  sign(
    slot: SigningSlot,
    bytes: Uint8Array,
    sign: (bytes: Uint8Array) => Uint8Array,
    following?: readonly Uint8Array[],
  ): Promise<Result<Uint8Array, CodedError<'slot-regression' | 'conflicting-statement'>>>
  /** Returns the highest slot that is signed or reserved. */
  lastSlot(): SigningSlot | undefined
  /**
   * Returns whether these bytes might have been signed in this slot. In the recorded slot and the reserved ones,
   * the bytes must match their hash. The result is true for any lower slot, and false for any higher one.
   */
  mayHaveSigned(slot: SigningSlot, bytes: Uint8Array): boolean
  /** Waits for running calls, then refuses further ones. */
  close(): Promise<void>
}
