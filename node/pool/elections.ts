/**
 * The pool's transactions by election. A busy election must not take all space in the pool or in the blocks from the others.
 *
 * Space: an election may use up to ROOM_SHARE times the free space (Choudhury and Hahne, "Dynamic queue length thresholds for shared-memory packet switches",
 * 1998). So a single election can use nearly all of it, and there is always space for another one.
 *
 * Blocks: the elections take turns with one transaction each, the oldest first. The election that waited longest for a place in a block begins, so that each
 * gets a turn even if a block has no space for all.
 */
import { assert } from '../../base/index.ts'
import type { Transaction } from '../../ledger/index.ts'
import { ROOM_SHARE } from '../limits.ts'
import type { PoolEntry } from './entry.ts'
import { Line, type Link } from './line.ts'

/** Key for transactions without an election, for example drafts, evidence and governance. They take turns like an election. */
const NONE = ''

export function electionIn(transaction: Transaction): string {
  if (transaction.kind === 'ballot') return transaction.ballot.uuid
  return 'uuid' in transaction ? transaction.uuid : NONE
}

interface Part {
  /** Number of transactions that wait for a block or are being verified. */
  count: number
  bytes: number
  arriving: number
  /** Transactions that wait for a block, the oldest first. */
  readonly waiting: Line<PoolEntry>
  /** How many of them are not ballots. */
  others: number
}

/** What is left in the whole pool. */
export type Space = Readonly<Omit<Part, 'waiting' | 'others'>>

/** Whether there is space for `more`, and an election that already uses `own` may have it. */
function fits(own: number, more: number, left: number): boolean {
  return more <= left && own + more <= ROOM_SHARE * left
}

export class PoolElections {
  /** The elections with transactions in the pool, in the order of their turns. */
  readonly #parts = new Map<string, Part>()

  /** Whether an election may add one transaction of this size. */
  hasRoom(election: string, size: number, { count, bytes, arriving }: Space): boolean {
    const part = this.#parts.get(election)
    return (
      fits(part?.count ?? 0, 1, count) &&
      fits(part?.bytes ?? 0, size, bytes) &&
      fits(part?.arriving ?? 0, 1, arriving)
    )
  }

  /** Counts a transaction that arrives (1) or leaves (-1). */
  count({ transaction, bytes }: PoolEntry, change: 1 | -1): void {
    const election = electionIn(transaction)
    const part = this.#parts.get(election) ?? {
      count: 0,
      bytes: 0,
      arriving: 0,
      waiting: new Line(),
      others: 0,
    }
    part.count += change
    part.bytes += change * bytes.length
    if (part.count > 0) this.#parts.set(election, part)
    else this.#parts.delete(election)
  }

  /** Counts a transaction whose verification begins (1) or ends (-1), in addition to `count`. */
  countArriving({ transaction }: PoolEntry, change: 1 | -1): void {
    const part = this.#parts.get(electionIn(transaction))
    if (part !== undefined) part.arriving += change
  }

  /** Lets a counted transaction wait for a block. Returns its place, for `remove`. */
  add(entry: PoolEntry): Link<PoolEntry> {
    return this.#partOf(entry, 1).waiting.add(entry)
  }

  remove(link: Link<PoolEntry>): void {
    this.#partOf(link.value, -1).waiting.remove(link)
  }

  /** The part of a transaction that begins (1) or ends (-1) to wait. */
  #partOf({ transaction }: PoolEntry, change: 1 | -1): Part {
    const part = this.#parts.get(electionIn(transaction))
    assert(part !== undefined, 'a transaction is counted while it waits')
    if (transaction.kind !== 'ballot') part.others += change
    return part
  }

  /** The waiting transactions, without the ballots of elections that still take ballots. */
  doubtful(takesBallots: (election: string) => boolean): readonly PoolEntry[] {
    const found: PoolEntry[] = []
    for (const [election, { waiting, others }] of this.#parts) {
      const isOpen = takesBallots(election)
      if (isOpen && others === 0) continue
      for (let link = waiting.first; link !== undefined; link = link.after)
        if (!isOpen || link.value.transaction.kind !== 'ballot') found.push(link.value)
    }
    return found
  }

  /** Moves elections to the end of the order, because a block contains transactions of theirs. */
  served(elections: Iterable<string>): void {
    for (const election of elections) {
      const part = this.#parts.get(election)
      if (part === undefined) continue
      this.#parts.delete(election)
      this.#parts.set(election, part)
    }
  }

  /** All transactions that wait for a block, in turns of one for each election. */
  *inTurn(): Generator<PoolEntry> {
    const links = [...this.#parts.values()].flatMap(({ waiting }) => waiting.first ?? [])
    // The loop also reaches the places that it adds.
    for (const { value, after } of links) {
      yield value
      if (after !== undefined) links.push(after)
    }
  }
}
