/**
 * Merges queues ("lines" in the code) so that each queue gets an equal part of a resource, whatever the sizes
 * of its values. This is fair queueing (Demers, Keshav and Shenker, 1989). The next value always comes from
 * the queue that will have the lowest total cost after that value is taken.
 */

export interface Fairness<T> {
  costOf(value: T): number
  /**
   * A value that goes first regardless of its cost, if it is at the front of its queue. Without this
   * exception, a costly value might never get a turn.
   */
  readonly lead: T | undefined
}

interface Turn<T> {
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
export function inFairOrder<T>(lines: readonly Generator<T>[], fairness: Fairness<T>): Generator<T> {
  return lines.length === 1 ? lines[0]! : merged(lines, fairness)
}

function* merged<T>(lines: readonly Iterator<T>[], { costOf, lead }: Fairness<T>): Generator<T> {
  const nextOf = (line: Iterator<T>, before: number): Turn<T> | undefined => {
    const { done, value } = line.next()
    if (done === true) return undefined
    const used = before + costOf(value)
    return { line, value, used, rank: value === lead ? 0 : used }
  }
  // `turns` is sorted by descending rank, so the next turn is at its end.
  const turns = lines.flatMap((line) => nextOf(line, 0) ?? [])
  turns.sort((a, b) => a.rank - b.rank).reverse()
  for (let turn = turns.pop(); turn !== undefined; turn = turns.pop()) {
    yield turn.value
    const next = nextOf(turn.line, turn.used)
    if (next !== undefined) turns.splice(placeOf(next.rank, turns), 0, next)
  }
}

/**
 * Returns the index at which to insert a turn with this rank into `turns`, which is sorted by descending
 * rank.
 */
function placeOf(rank: number, turns: readonly Turn<unknown>[]): number {
  let [from, to] = [0, turns.length]
  while (from < to) {
    const middle = (from + to) >>> 1
    if (turns[middle]!.rank > rank) from = middle + 1
    else to = middle
  }
  return from
}
