/**
 * Merges queues so that each queue gets an equal part of a resource, whatever the sizes of its values. This
 * is fair queueing (Demers, Keshav and Shenker, 1989). The next value always comes from the queue that will
 * have the lowest total cost after that value is taken.
 */

import { assert } from '../../core/base/assert.ts'

export interface FairQueueingRules<T> {
  costOf(value: T): number
  /**
   * A value that goes first regardless of its cost, if it is at the front of its queue. Without this
   * exception, a costly value might never get a turn.
   */
  readonly lead: T | undefined
}

interface QueueHead<T> {
  readonly queue: Iterator<T>
  readonly value: T
  /** The total cost of this value and all values before it in its queue. */
  readonly totalCost: number
  readonly rank: number
}

/**
 * Merges the values of all queues in fair order. If costs are equal, the queue that comes first in `queues`
 * goes first. Reads one value ahead in each queue.
 */
export function mergeQueuesFairly<T>(
  queues: readonly Generator<T>[],
  rules: FairQueueingRules<T>,
): Generator<T> {
  const onlyQueue = queues.length === 1 ? queues[0] : undefined
  return onlyQueue ?? mergeQueuesByCost(queues, rules)
}

function* mergeQueuesByCost<T>(
  queues: readonly Iterator<T>[],
  { costOf, lead }: FairQueueingRules<T>,
): Generator<T> {
  const pullHead = (queue: Iterator<T>, costSoFar: number): QueueHead<T> | undefined => {
    const { done, value } = queue.next()
    if (done === true) return undefined
    const totalCost = costSoFar + costOf(value)
    return { queue, value, totalCost, rank: value === lead ? 0 : totalCost }
  }

  // `heads` is sorted by descending rank, so the next turn is at its end.
  const heads = queues.flatMap((queue) => pullHead(queue, 0) ?? [])
  heads.sort((a, b) => a.rank - b.rank).reverse()

  for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
    yield head.value
    const next = pullHead(head.queue, head.totalCost)
    if (next !== undefined) heads.splice(findInsertionIndex(next.rank, heads), 0, next)
  }
}

/** Does a binary search in `heads`, which is sorted by descending rank. */
function findInsertionIndex(rank: number, heads: readonly QueueHead<unknown>[]): number {
  let [low, high] = [0, heads.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    const head = heads[middle]
    assert(head !== undefined, 'the search stays within the list')
    if (head.rank > rank) low = middle + 1
    else high = middle
  }
  return low
}
