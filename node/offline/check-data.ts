/** Finds out whether a home's database, WAL and last-signed record are sound, missing or damaged. */

import { readdir } from 'node:fs/promises'
import type { TrustRoot } from '../../client/types.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import type { StartCacheItem } from '../../core/ledger/loading/start-cache.ts'
import { loadErasedSubjects } from '../../storage/erased-subjects.ts'
import { StorageError } from '../../storage/errors.ts'
import { readLastSigned, type SignedSlot } from '../../storage/last-signed.ts'
import { openChainDatabase, requireWellFormedLevelTables } from '../../storage/level-database.ts'
import { previewChainDatabase } from '../../storage/level-preview.ts'
import { MAX_WAL_BYTES, MAX_WAL_RECORD_BYTES } from '../../storage/limits.ts'
import type { ChainStore, Database } from '../../storage/types.ts'
import { readWal } from '../../storage/wal.ts'
import { openMigratedStore } from '../chain/migration.ts'
import type { DataPaths } from '../home/home.ts'
import { tryEnableNativeHasher } from '../system/process/native-hasher.ts'
import {
  type CheckedChain,
  checkStoredChain,
  describeDamageOrRethrow,
  findDamageMessage,
  type OnHeight,
} from './check-chain.ts'
import type { FileDamage } from './check-keys.ts'
import { deriveLastSigned, describeLastSignedSlot, type Signatory } from './last-signed.ts'
import { type ComparedHistory, compareHistory } from './verified-history.ts'

export type DatabaseCondition =
  /** `height` is 0 if the database has no block yet. */
  | { readonly is: 'sound'; readonly height: number }
  | { readonly is: 'damaged'; readonly what: string }
  /** A chain cannot be checked without its genesis file. */
  | { readonly is: 'unchecked' }

export type WalCondition =
  /** `implies` is the last-signed record that can be derived from this WAL. */
  | { readonly is: 'sound'; readonly height: number; readonly implies: SignedSlot | undefined }
  | { readonly is: 'full'; readonly height: number }
  | { readonly is: 'missing' }
  /** `height` is known only if all checksums fit. */
  | { readonly is: 'damaged'; readonly what: string; readonly height: number | undefined }

export type LastSignedCondition =
  | { readonly is: 'sound'; readonly recorded: SignedSlot | undefined }
  | { readonly is: 'missing' }
  | { readonly is: 'damaged'; readonly what: string }

/** The conditions of the two files that guard against signing twice. */
export interface GuardConditions {
  readonly journal: WalCondition
  readonly lastSigned: LastSignedCondition
}

export interface DataConditions {
  readonly faults: readonly FileDamage[]
  readonly database: DatabaseCondition
  /** Absent in a home without a validator key. */
  readonly guards?: GuardConditions | undefined
  readonly isRestored: boolean
  /** Whether the node has stopped because another process signed with its key. */
  readonly isKeyInUse?: boolean
}

/** A checked database. It stays open until `close`, so that its lock keeps a daemon from starting. */
export interface CheckedDatabase extends CheckedChain {
  /** Absent if there is no database, or if it cannot be opened. */
  readonly store?: ChainStore
  /** The number of disposed elections and removed files that are erased from the database. */
  readonly erased?: number
  /** Whether the database names another network than the genesis file. Either of them may be damaged. */
  readonly isForeign?: boolean
  /** Whether the database exists but is not open, so that a daemon can start in the meantime. */
  readonly isUnlocked?: boolean
  close(): Promise<void>
}

export const NO_DATABASE: CheckedDatabase = { height: 0, faults: [], count: 0, close: async () => undefined }

/**
 * Checks a database. One that cannot be opened counts as damaged. With `since`, the check skips a verified
 * history and tables that are unchanged, and decodes no record that the start cache has. An older release's
 * database is converted only in a copy, unless `mayConvert` is set.
 */
export async function checkDatabase(
  path: string,
  trust: TrustRoot,
  onHeight?: OnHeight,
  since?: {
    readonly digestOffset: string | undefined
    readonly cache?: readonly StartCacheItem[]
    readonly soundTables?: ReadonlySet<string>
  },
  mayConvert = false,
): Promise<CheckedDatabase> {
  // Return early if there is no database, because opening one would create it.
  if (await hasNoFiles(path)) return NO_DATABASE

  await tryEnableNativeHasher()

  let database: Database | undefined
  const close = async (): Promise<void> => database?.close()
  try {
    const { hasWrongChecksum } = await requireWellFormedLevelTables(path, since?.soundTables)
    const opened = await (mayConvert ? openChainDatabase : previewChainDatabase)(path)
    database = opened

    const store = await openMigratedStore(opened, trust.networkId, onHeight)
    const compare = async (): Promise<ComparedHistory> => {
      const history = await compareHistory(opened, store.height(), since?.digestOffset)
      // A table's damaged index or filter can hide an entry from look-ups, although the hash has read it.
      return hasWrongChecksum ? { ...history, isVerified: false } : history
    }
    return {
      ...(await checkStoredChain(store, trust, onHeight, since && compare, since?.cache)),
      store,
      erased: (await loadErasedSubjects(opened)).size,
      close,
    }
  } catch (error) {
    const isForeign = hasErrorCode(error, 'wrong-network')
    const what = isForeign ? 'it names another network than the genesis file' : findDamageMessage(error)
    if (what !== undefined)
      return { height: 0, faults: [what], count: 1, isForeign, isUnlocked: database === undefined, close }
    await close().catch(() => undefined)
    throw error
  }
}

export function toDatabaseCondition({ height, faults, count }: CheckedChain): DatabaseCondition {
  if (count === 0) return { is: 'sound', height }
  const more = count > 1 ? ` (and ${count - 1} more)` : ''
  return { is: 'damaged', what: `${faults[0]}${more}` }
}

export async function checkDoubleSignGuards(
  paths: DataPaths,
  signatory: Signatory,
): Promise<GuardConditions> {
  return {
    journal: await checkWal(paths.journal, signatory),
    lastSigned: await checkLastSigned(paths.lastSigned),
  }
}

async function checkWal(path: string, signatory: Signatory): Promise<WalCondition> {
  try {
    const content = await readWal(path)
    if (content === undefined) return { is: 'missing' }
    if (!content.ok)
      return { is: 'damaged', what: `at byte ${content.offset}: ${content.what}`, height: undefined }

    const { height } = content
    if (content.intactBytes + MAX_WAL_RECORD_BYTES > MAX_WAL_BYTES) return { is: 'full', height }
    const implies = deriveLastSigned(content, signatory)
    return implies === undefined && height > 0
      ? { is: 'damaged', what: 'it has a record that no node writes', height }
      : { is: 'sound', height, implies }
  } catch (error) {
    return { is: 'damaged', what: describeDamageOrRethrow(error), height: undefined }
  }
}

async function checkLastSigned(path: string): Promise<LastSignedCondition> {
  try {
    const content = await readLastSigned(path)
    return content === undefined ? { is: 'missing' } : { is: 'sound', recorded: content.recorded }
  } catch (error) {
    return { is: 'damaged', what: describeDamageOrRethrow(error) }
  }
}

export async function hasNoFiles(path: string): Promise<boolean> {
  const names = await readdir(path).catch((error: unknown) => {
    if (hasErrorCode(error, 'ENOENT')) return []
    throw new StorageError('failed', `${path} cannot be read: check the disk's health and permissions`, error)
  })
  return names.length === 0
}

export function describeDataConditions({
  faults,
  database,
  guards,
  isRestored,
  isKeyInUse,
}: DataConditions): readonly string[] {
  const lines = [...faults.map(({ what }) => what), `database: ${describeDatabaseCondition(database)}`]
  if (isKeyInUse) lines.push('its key has signed something that this home does not know')
  if (isRestored) return [...lines, 'restored from a backup: it does not know what it signed last']
  if (guards === undefined) return lines
  const { journal, lastSigned } = guards
  return [
    ...lines,
    `journal: ${describeWalCondition(journal)}`,
    `last-signed record: ${describeLastSignedCondition(lastSigned)}`,
  ]
}

function describeDatabaseCondition(database: DatabaseCondition): string {
  if (database.is === 'unchecked') return 'not checked, because that needs the genesis file'
  if (database.is === 'damaged') return `damaged: ${database.what}`
  return database.height === 0 ? 'empty' : `sound, a complete chain of height ${database.height}`
}

function describeWalCondition(journal: WalCondition): string {
  const height = 'height' in journal && journal.height !== undefined ? `, of height ${journal.height}` : ''
  return journal.is === 'damaged' ? `damaged${height}: ${journal.what}` : `${journal.is}${height}`
}

function describeLastSignedCondition(record: LastSignedCondition): string {
  if (record.is === 'missing') return 'missing'
  if (record.is === 'damaged') return `damaged: ${record.what}`
  return `sound, ${record.recorded === undefined ? 'nothing was signed' : describeLastSignedSlot(record.recorded)}`
}
