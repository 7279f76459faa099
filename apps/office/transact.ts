/** Sends transactions and waits until they are final. */
import { setTimeout as wait } from 'node:timers/promises'
import { type CertifiedElection, fateOf } from '../../client/index.ts'
import type { ElectionRecord, Transaction } from '../../core/ledger/index.ts'
import { OfficeError, orFail } from './error.ts'
import { LOOK_INTERVAL_MS, PROPAGATION_MS } from './limits.ts'
import type { Connection } from './network.ts'

/**
 * Maximum number of attempts to send transactions while a peer is busy, and how long to wait between
 * attempts.
 */
const BUSY_ATTEMPTS = 20
const BUSY_WAIT_MS = 500
/**
 * Maximum number of attempts to send a transaction that only a minority of the peers refuse for the same
 * reason, while no peer takes it.
 */
const DOUBT_ATTEMPTS = 4

/** A refusal that at most half of the peers give. These peers may be lying. */
export class DoubtfulRefusal extends OfficeError {}

/**
 * Submits transactions. One peer may lie, so a transaction is sent again until two peers have taken it, as
 * long as some peer is busy. Fails with the peers' reason if no peer takes a transaction. The peers' answers
 * prove nothing, so callers must read the outcome from the chain.
 */
export async function send(
  { client }: Pick<Connection, 'client'>,
  transactions: readonly Transaction[],
): Promise<void> {
  let waiting = transactions.map((transaction) => ({ transaction, takers: new Set<string>() }))
  for (let attempt = 1; ; attempt++) {
    const submitted = await client.submit(waiting.map(({ transaction }) => transaction))
    if (!submitted.ok && waiting.every(({ takers }) => takers.size > 0)) return
    const submissions = orFail(submitted)
    waiting = waiting.filter(({ takers }, i) => {
      const fate = fateOf(submissions, i)
      for (const peer of fate.takenBy) takers.add(peer)
      const attempts = fate.isAnyBusy ? BUSY_ATTEMPTS : fate.isAgreed ? 1 : DOUBT_ATTEMPTS
      if (takers.size > 0) return takers.size === 1 && fate.isAnyBusy && attempt < attempts
      if (attempt >= attempts) throw failureOf(fate)
      return true
    })
    if (waiting.length === 0) return
    await wait(BUSY_WAIT_MS)
  }
}

function failureOf({ reason, isAgreed, isAnyBusy }: ReturnType<typeof fateOf>): OfficeError {
  if (reason === undefined) return new OfficeError('busy', 'all peers are too busy; try again later')
  if (isAgreed) return new OfficeError(reason.code, reason.detail)
  const said = `peer ${reason.peer} says: ${reason.detail}. Too few other peers confirm this`
  return isAnyBusy
    ? new OfficeError('busy', `peers are too busy; try again later (${said})`)
    : new DoubtfulRefusal(reason.code, `${said}; try again with more peers`)
}

/** Submits transactions and waits until the election's record satisfies `isDone`. */
export async function sendAndWait(
  connection: Pick<Connection, 'client'>,
  uuid: string,
  transactions: readonly Transaction[],
  isDone: (record: ElectionRecord) => boolean,
  timeoutS: number,
): Promise<CertifiedElection> {
  await send(connection, transactions)
  return orFail(await connection.client.waitFor(uuid, isDone, timeoutS * 1000))
}

/**
 * Repeats a read until `isThere` accepts the value, for a few blocks at most. Another party may just have
 * seen its transaction become final, while the peers that this command asks still lag behind.
 */
export async function lookUntil<T>(read: () => Promise<T>, isThere: (value: T) => boolean): Promise<T> {
  const until = performance.now() + PROPAGATION_MS
  let last = await read()
  while (!isThere(last) && performance.now() < until) {
    await wait(LOOK_INTERVAL_MS)
    last = await read()
  }
  return last
}
