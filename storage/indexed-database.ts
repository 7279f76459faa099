/**
 * Implements the `Database` interface with IndexedDB (W3C Indexed Database API 3.0), for browsers.
 *
 * Keys are stored as IndexedDB binary keys, which sort in the order that `Database` requires. Each batch is
 * one transaction with durability `strict`. An iteration reads its whole range at once, because IndexedDB
 * ends a transaction as soon as it has no pending request. Pages store little data, so the range fits in
 * memory.
 *
 * A Web Lock ensures that only one page has the database open. Web Locks are unavailable over plain HTTP,
 * except on localhost. In that case, the caller must make sure that the database is not opened twice.
 *
 * A browser may delete the database if the disk is full or the user asks it to, so the program must be able
 * to start again without the stored data.
 */
import { compareBytes } from '../core/base/bytes.ts'
import { reasonOf } from '../core/base/text.ts'
import { assertDatabaseBatch, assertDatabaseKey, assertDatabaseRange } from './argument-checks.ts'
import { StorageError } from './errors.ts'
import { LOCK_TIMEOUT_MS } from './limits.ts'
import type { BatchOperation, Database, DatabaseRange } from './types.ts'

/** The browser interfaces that this file uses, under their usual names. */
export interface IndexedDb extends Pick<typeof globalThis, 'indexedDB' | 'IDBKeyRange'> {
  readonly navigator?: { readonly locks?: LockManager }
}

const STORE = 'bytes'
const VERSION = 1

/**
 * Opens the database with this name, or creates it. Rejects with `locked` if another page has it open, and
 * with `failed` if the browser refuses.
 */
export async function openIndexedDatabase(name: string, browser: IndexedDb = globalThis): Promise<Database> {
  const unlock = await acquireWebLock(name, browser.navigator?.locks)
  try {
    const request = browser.indexedDB.open(name, VERSION)
    request.onupgradeneeded = () => void request.result.createObjectStore(STORE)
    return wrapIndexedDb(name, await awaitIndexedDbRequest(request), browser.IDBKeyRange, unlock)
  } catch (error) {
    unlock()
    throw toIndexedDbStorageError(name, error)
  }
}

/** Opens a database that several pages may use at once. Rejects with `failed` if there is no IndexedDB. */
export async function openSharedIndexedDatabase(name: string): Promise<Database> {
  try {
    return await openIndexedDatabase(name, { indexedDB, IDBKeyRange })
  } catch (error) {
    throw toIndexedDbStorageError(name, error)
  }
}

function acquireWebLock(name: string, locks: LockManager | undefined): Promise<() => void> {
  if (locks === undefined) return Promise.resolve(() => {})
  return new Promise((resolve, reject) => {
    // A page that is being closed may hold its lock for a moment longer, so wait for it.
    const options = { signal: AbortSignal.timeout(LOCK_TIMEOUT_MS) }
    locks
      .request(`psephos:${name}`, options, () => new Promise<void>((unlock) => resolve(unlock)))
      .catch((error: unknown) =>
        reject(
          new StorageError(
            'locked',
            `IndexedDB ${name}: the database is open in another page; close that page`,
            error,
          ),
        ),
      )
  })
}

function wrapIndexedDb(
  name: string,
  indexed: IDBDatabase,
  keyRange: typeof IDBKeyRange,
  unlock: () => void,
): Database {
  let isOpen = true
  const close = async (): Promise<void> => {
    isOpen = false
    indexed.close()
    unlock()
  }
  // Close the database when another page wants to delete it, or when the browser has closed the connection.
  // Later calls then fail with `closed`.
  indexed.onversionchange = close
  indexed.onclose = close

  /** Runs `work` in a transaction and resolves to its result once the transaction is complete. */
  const runInTransaction = async <T>(
    mode: IDBTransactionMode,
    work: (store: IDBObjectStore) => Promise<T>,
  ): Promise<T> => {
    assertOpen()
    try {
      const transaction = indexed.transaction(STORE, mode, { durability: 'strict' })
      const complete = awaitIndexedDbTransaction(transaction)
      const working = work(transaction.objectStore(STORE)).catch((error: unknown) => {
        if (transaction.error === null) transaction.abort()
        throw error
      })
      const [found] = await Promise.all([working, complete])
      return found
    } catch (error) {
      throw toIndexedDbStorageError(name, error)
    }
  }

  const assertOpen = (): void => {
    if (!isOpen) throw new StorageError('closed', `IndexedDB ${name}: the database is closed`)
  }

  return {
    async get(key: Uint8Array): Promise<Uint8Array | undefined> {
      assertDatabaseKey(key)
      return runInTransaction('readonly', (store) =>
        awaitIndexedDbRequest<Uint8Array | undefined>(store.get(copyBytes(key))),
      )
    },

    async write(batch: readonly BatchOperation[]): Promise<void> {
      assertDatabaseBatch(batch)
      await runInTransaction('readwrite', async (store) => {
        for (const operation of batch) {
          if (operation.type === 'put') store.put(copyBytes(operation.value), copyBytes(operation.key))
          else store.delete(copyBytes(operation.key))
        }
      })
    },

    async *entries(range: DatabaseRange): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
      assertDatabaseRange(range)
      assertOpen()
      const { from, to, limit = Number.POSITIVE_INFINITY } = range
      if (limit === 0 || compareBytes(from, to) >= 0) return
      const bounds = keyRange.bound(copyBytes(from), copyBytes(to), false, true)
      const direction = range.reverse === true ? 'prev' : 'next'
      const found = await runInTransaction('readonly', (store) =>
        collectCursorEntries(store.openCursor(bounds, direction), limit),
      )
      for (const entry of found) {
        assertOpen()
        yield entry
      }
    },

    close,
  }
}

function awaitIndexedDbRequest<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })
}

function awaitIndexedDbTransaction(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve()
    transaction.onabort = () => reject(transaction.error)
  })
}

function collectCursorEntries(
  request: IDBRequest<IDBCursorWithValue | null>,
  limit: number,
): Promise<readonly (readonly [Uint8Array, Uint8Array])[]> {
  return new Promise((resolve, reject) => {
    const found: (readonly [Uint8Array, Uint8Array])[] = []
    request.onerror = () => reject(request.error)
    request.onsuccess = () => {
      const cursor = request.result
      if (cursor !== null) found.push([new Uint8Array(cursor.key as ArrayBuffer).slice(), cursor.value])
      if (cursor === null || found.length >= limit) resolve(found)
      else cursor.continue()
    }
  })
}

/** Copies the bytes, because IndexedDB would store the whole buffer behind a view. */
function copyBytes(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return new Uint8Array(bytes)
}

function toIndexedDbStorageError(name: string, error: unknown): StorageError {
  if (error instanceof StorageError) return error
  return new StorageError(
    'failed',
    `IndexedDB ${name}: ${reasonOf(error)}; the browser may have no space left, or may not store data for this page`,
    error,
  )
}
