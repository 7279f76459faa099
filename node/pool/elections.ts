/**
 * The pool's verified transactions by share. Each election has a share for its ballots, and each administrator,
 * registrar, trustee and validator has one. One of them must not take all space in the pool or in the blocks from the others. A transaction counts
 * here only after its verification, because until then any stranger may have written its names (`arrivals.ts`).
 *
 * Space: a share may use up to ROOM_SHARE times the free space (Choudhury and Hahne, "Dynamic queue length thresholds
 * for shared-memory packet switches", 1998). So a single one can use nearly all of it, and leaves space for another.
 *
 * Blocks: the shares take turns with one transaction each, the oldest first. The share that waited longest for a place
 * in a block begins, so that each gets a turn even if a block has no space for all. An administrator can invent any
 * number of trustees, so the trustees of one administrator's elections also take turns as a group.
 */
import { assert, toHex } from '../../base/index.ts'
import type { Transaction } from '../../ledger/index.ts'
import { ROOM_SHARE } from '../limits.ts'
import type { PoolEntry } from './entry.ts'
import { Line, type Link } from './line.ts'

/** Returns the key of the administrator who drafted an election. */
export type AdministratorOf = (uuid: string) => Uint8Array | undefined

/** Returns the share of a transaction. That of an election's ballots is its uuid. */
function shareOf(transaction: Transaction, administratorOf: AdministratorOf): string {
  if (transaction.kind === 'ballot') return transaction.ballot.uuid
  // The validator in evidence is the accused, not the author.
  if (transaction.kind === 'evidence') return '/evidence'
  if ('validator' in transaction) return `/validator/${toHex(transaction.validator)}`
  if ('administrator' in transaction) return `/administrator/${toHex(transaction.administrator)}`
  if ('registrar' in transaction) return `/registrar/${toHex(transaction.registrar)}`
  const administrator = toHex(administratorOf(transaction.uuid) ?? new Uint8Array(0))
  return `${TRUSTEES}${administrator}/${toHex(transaction.trustee)}`
}

const TRUSTEES = '/trustees/'

/** Returns the beginning of the shares of all trustees in the same group; undefined for the share of another party. */
function groupOf(share: string): string | undefined {
  return share.startsWith(TRUSTEES) ? share.slice(0, share.lastIndexOf('/') + 1) : undefined
}

/** A number of transactions, and their bytes. */
export interface Space {
  readonly count: number
  readonly bytes: number
}

/** Whether a transaction of this size fits into the space that is left, and a party that uses `own` may have it. */
export function fits(own: Space | undefined, size: number, { count, bytes }: Space): boolean {
  return (
    count >= 1 &&
    bytes >= size &&
    (own?.count ?? 0) + 1 <= ROOM_SHARE * count &&
    (own?.bytes ?? 0) + size <= ROOM_SHARE * bytes
  )
}

interface Part {
  count: number
  bytes: number
  /** Transactions that wait for a block, the oldest first. */
  readonly waiting: Line<PoolEntry>
  /** How many of them are not ballots. */
  others: number
}

export class PoolShares {
  /** The shares with transactions in the pool, in the order of their turns. */
  readonly #parts = new Map<string, Part>()
  readonly #administratorOf: AdministratorOf

  constructor(administratorOf: AdministratorOf) {
    this.#administratorOf = administratorOf
  }

  /** Whether the share of a transaction of this size has space for it. */
  hasRoom(transaction: Transaction, size: number, left: Space): boolean {
    return fits(this.#parts.get(shareOf(transaction, this.#administratorOf)), size, left)
  }

  /** Lets a verified transaction wait for a block. Returns its place, for `remove`. */
  add(entry: PoolEntry): Link<PoolEntry> {
    return this.#count(entry, 1).waiting.add(entry)
  }

  remove(link: Link<PoolEntry>): void {
    this.#count(link.value, -1).waiting.remove(link)
  }

  /** Counts a transaction that begins (1) or ends (-1) to wait, and returns its part. */
  #count({ transaction, bytes }: PoolEntry, change: 1 | -1): Part {
    const share = shareOf(transaction, this.#administratorOf)
    let part = this.#parts.get(share)
    if (part === undefined) {
      assert(change === 1, 'a transaction is counted while it waits')
      part = { count: 0, bytes: 0, waiting: new Line(), others: 0 }
      this.#parts.set(share, part)
    }
    part.count += change
    part.bytes += change * bytes.length
    if (transaction.kind !== 'ballot') part.others += change
    if (part.count === 0) this.#parts.delete(share)
    return part
  }

  /** The waiting transactions, without the ballots of elections that still take ballots. */
  doubtful(takesBallots: (election: string) => boolean): readonly PoolEntry[] {
    const found: PoolEntry[] = []
    for (const [share, { count, waiting, others }] of this.#parts) {
      const isOpen = count > others && takesBallots(share)
      if (isOpen && others === 0) continue
      for (let link = waiting.first; link !== undefined; link = link.after)
        if (!isOpen || link.value.transaction.kind !== 'ballot') found.push(link.value)
    }
    return found
  }

  /** Moves the shares of these transactions to the end of the order, behind the other shares of their groups. */
  served(transactions: readonly Transaction[]): void {
    const shares = new Set(transactions.map((transaction) => shareOf(transaction, this.#administratorOf)))
    const groups = new Set([...shares].flatMap((share) => groupOf(share) ?? []))
    const related =
      groups.size === 0 ? [] : [...this.#parts.keys()].filter((share) => groups.has(groupOf(share) ?? ''))
    for (const share of [...related, ...shares]) {
      const part = this.#parts.get(share)
      if (part === undefined) continue
      this.#parts.delete(share)
      this.#parts.set(share, part)
    }
  }

  /** All transactions that wait for a block, in turns of one for each share. */
  *inTurn(): Generator<PoolEntry> {
    const links = [...this.#parts.values()].flatMap(({ waiting }) => waiting.first ?? [])
    // The loop also reaches the places that it adds.
    for (const { value, after } of links) {
      yield value
      if (after !== undefined) links.push(after)
    }
  }
}
