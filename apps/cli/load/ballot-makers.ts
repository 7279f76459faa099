/** Makes ballots for many voters, using one thread per core. */

import { type ElectionRecord, encodeRecord } from '../../../core/ledger/index.ts'
import { startThread } from '../../../node/thread.ts'
import { onThreads } from '../../../node/thread-pool.ts'
import { BALLOTS_PER_ORDER } from '../limits.ts'
import type { Made, Order } from './ballot-worker.ts'

/**
 * Makes a ballot with random answers for each private credential. Yields encoded transactions in batches, in
 * any order.
 */
export function makeBallots(record: ElectionRecord, credentials: readonly string[]): AsyncGenerator<Made> {
  const encoded = encodeRecord(record)
  return onThreads(() => startThread('ballot-worker', import.meta.url, encoded), ordersOf(credentials))
}

function* ordersOf(credentials: readonly string[]): Generator<Order> {
  for (let from = 0; from < credentials.length; from += BALLOTS_PER_ORDER)
    yield credentials.slice(from, from + BALLOTS_PER_ORDER)
}
