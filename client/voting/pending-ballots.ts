/**
 * Stores each signed ballot that was sent to a peer, until the ballot is seen on the board or its election is
 * over.
 *
 * A ballot is stored with its replacement, so that it can be sent again without the voting code. `cast.ts`
 * says what happens to it if the voter casts another one.
 *
 * A stored ballot contains only what the chain shows. It has no readable answers and no part of the private
 * credential.
 */
import { bigEndian, concat, fromUtf8, toBigEndian, toHex, utf8 } from '../../core/base/index.ts'
import { type AnyBallot, ballotId } from '../../core/election/index.ts'
import { decodeTransaction, encodeTransaction } from '../../core/ledger/index.ts'
import type { Database } from '../../storage/index.ts'
import { PENDING_BALLOTS_MAX } from '../limits.ts'
import type { SignedBallot } from './signed-ballot.ts'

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

/** The ballots that this device has sent to one network and that might still become final. */
export interface PendingBallots {
  /** Returns the stored ballots of one public credential or, without an argument, of all credentials. */
  of(credential?: Uint8Array): Promise<readonly SignedBallot[]>
  /** Keeps a ballot until {@link remove}, or until its election has closed. */
  add(signed: SignedBallot, closesAt: number): Promise<void>
  remove(ballot: AnyBallot): Promise<void>
  /** Removes the ballots of elections whose closing time is at or before `time`. Pass the time of a block. */
  removeClosed(time: number): Promise<void>
}

const TIME_BYTES = 8

/**
 * Returns a view of one network's ballots in `store`. The same store can also hold ballots of other networks.
 */
export function pendingBallots(store: BallotStore, networkId: Uint8Array): PendingBallots {
  const network = toHex(networkId).slice(0, 16)
  const prefixOf = (credential: Uint8Array): string => `${network}-${toHex(credential)}-`
  const nameOf = (ballot: AnyBallot): string =>
    `${prefixOf(ballot.credential)}${toHex(ballotId(ballot)).slice(0, 32)}`

  return {
    of: async (credential) => {
      const prefix = credential === undefined ? `${network}-` : prefixOf(credential)
      const entries = await store.entries(prefix, PENDING_BALLOTS_MAX)
      // Skip an entry that does not decode as a ballot: it could never become final.
      return entries.flatMap(([, value]) => {
        const transaction = decodeTransaction(value.subarray(TIME_BYTES))
        if (!transaction.ok || transaction.value.kind !== 'ballot') return []
        const { kind: _, ...signed } = transaction.value
        return [signed]
      })
    },
    add: (signed, closesAt) =>
      store.put(
        nameOf(signed.ballot),
        concat(toBigEndian(BigInt(closesAt), TIME_BYTES), encodeTransaction({ kind: 'ballot', ...signed })),
      ),
    remove: (ballot) => store.remove(nameOf(ballot)),
    removeClosed: async (time) => {
      for (const [name, value] of await store.entries(`${network}-`, PENDING_BALLOTS_MAX))
        if (bigEndian(value.subarray(0, TIME_BYTES)) <= BigInt(time)) await store.remove(name)
    },
  }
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
