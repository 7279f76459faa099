/**
 * The pool's transactions by election. A busy election must not take all space in the pool or in the blocks from the others.
 *
 * Space: an election may use up to ROOM_SHARE times the free space (Choudhury and Hahne, "Dynamic queue length thresholds for shared-memory packet switches",
 * 1998). So a single election can use nearly all of it, and there is always space for another one.
 *
 * Blocks: the elections take turns with one transaction each, the oldest first. The election that waited longest for a place in a block begins, so that each
 * gets a turn even if a block has no space for all.
 */
import type { Transaction } from '../../ledger/index.ts'
import { ROOM_SHARE } from '../limits.ts'
import type { PoolEntry } from './entry.ts'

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
  /** Transactions that wait for a block, by id, the oldest first. */
  readonly waiting: Map<string, PoolEntry>
}

/** What is left in the whole pool. */
export type Space = Readonly<Omit<Part, 'waiting'>>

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
    const part = this.#parts.get(election) ?? { count: 0, bytes: 0, arriving: 0, waiting: new Map() }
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

  add(entry: PoolEntry): void {
    this.#parts.get(electionIn(entry.transaction))?.waiting.set(entry.id, entry)
  }

  remove({ transaction, id }: PoolEntry): void {
    this.#parts.get(electionIn(transaction))?.waiting.delete(id)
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
    let lines = [...this.#parts.values()].map(({ waiting }) => waiting.values())
    while (lines.length > 0) {
      const longer: typeof lines = []
      for (const line of lines) {
        const { value, done } = line.next()
        if (done === true) continue
        yield value
        longer.push(line)
      }
      lines = longer
    }
  }
}
