/** The stores for pending ballots. Every client opens one, so they know nothing of a ballot's format. */
import { concat, fromUtf8, utf8 } from '../../core/base/bytes.ts'
import type { Database } from '../../storage/types.ts'

/**
 * A key-value store for encoded ballots, keyed by name. Any method can reject, for example when the disk is
 * full.
 */
export interface BallotStore {
  /** Returns the entries whose names begin with `prefix`, at most `limit` of them. */
  entries(prefix: string, limit: number): Promise<readonly (readonly [name: string, value: Uint8Array])[]>
  /** Stores an entry. The entry is durable when the promise resolves. */
  put(name: string, value: Uint8Array): Promise<void>
  remove(name: string): Promise<void>
}

/** Creates a `BallotStore` that stores ballots in memory. */
export function memoryBallotStore(): BallotStore {
  const values = new Map<string, Uint8Array>()
  return {
    entries: async (prefix, limit) => [...values].filter(([name]) => name.startsWith(prefix)).slice(0, limit),
    put: async (name, value) => void values.set(name, value),
    remove: async (name) => void values.delete(name),
  }
}

/**
 * First byte of the keys under which ballots are stored in a light client's database. The light client's own
 * keys begin with 0 to 2.
 */
const SHELF = 16

/** Creates a `BallotStore` that stores ballots in a light client's database. */
export function databaseBallotStore(database: Database): BallotStore {
  const keyOf = (name: string): Uint8Array => concat(Uint8Array.of(SHELF), utf8(name))
  return {
    entries: async (prefix, limit) => {
      const found: (readonly [string, Uint8Array])[] = []
      // Names are ASCII, so every name with this prefix sorts before the prefix followed by 0xff.
      const range = { from: keyOf(prefix), to: concat(keyOf(prefix), Uint8Array.of(255)), limit }
      for await (const [key, value] of database.entries(range))
        found.push([fromUtf8(key.subarray(1)) ?? '', value])
      return found
    },
    put: (name, value) => database.write([{ type: 'put', key: keyOf(name), value }]),
    remove: (name) => database.write([{ type: 'remove', key: keyOf(name) }]),
  }
}
