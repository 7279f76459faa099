/**
 * Merges queues ("lines" in the code) so that each queue gets an equal part of a resource, whatever the sizes
 * of its values. This is fair queueing (Demers, Keshav and Shenker, 1989). The next value always comes from
 * the queue that will have the lowest total cost after that value is taken.
 */

export interface FairQueueingRules<T> {
  costOf(value: T): number
  /**
   * A value that goes first regardless of its cost, if it is at the front of its queue. Without this
   * exception, a costly value might never get a turn.
   */
  readonly lead: T | undefined
}

interface QueueHead<T> {
  readonly line: Iterator<T>
  readonly value: T
  /** The total cost of this value and all values before it in its queue. */
  readonly used: number
  readonly rank: number
}

/**
 * Merges the values of all queues in fair order. If costs are equal, the queue that comes first in `lines`
 * goes first. Reads one value ahead in each queue.
 */
export function inFairOrder<T>(lines: readonly Generator<T>[], fairness: FairQueueingRules<T>): Generator<T> {
  return lines.length === 1 ? lines[0]! : merged(lines, fairness)
}

function* merged<T>(lines: readonly Iterator<T>[], { costOf, lead }: FairQueueingRules<T>): Generator<T> {
  const nextOf = (line: Iterator<T>, before: number): QueueHead<T> | undefined => {
    const { done, value } = line.next()
    if (done === true) return undefined
    const used = before + costOf(value)
    return { line, value, used, rank: value === lead ? 0 : used }
  }
  // `heads` is sorted by descending rank, so the next turn is at its end.
  const heads = lines.flatMap((line) => nextOf(line, 0) ?? [])
  heads.sort((a, b) => a.rank - b.rank).reverse()
  for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
    yield head.value
    const next = nextOf(head.line, head.used)
    if (next !== undefined) heads.splice(indexFor(next.rank, heads), 0, next)
  }
}

/**
 * Returns the index at which to insert a turn with this rank into `heads`, which is sorted by descending
 * rank.
 */
function indexFor(rank: number, heads: readonly QueueHead<unknown>[]): number {
  let [from, to] = [0, heads.length]
  while (from < to) {
    const middle = (from + to) >>> 1
    if (heads[middle]!.rank > rank) from = middle + 1
    else to = middle
  }
  return from
}
