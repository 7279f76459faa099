/** Sends transactions and waits until they are final. */
import { setTimeout as wait } from 'node:timers/promises'
import { type CertifiedElection, fateOf } from '../../client/index.ts'
import type { ElectionRecord, Transaction } from '../../core/ledger/index.ts'
import { OfficeError, orFail } from './error.ts'
import { LOOK_INTERVAL_MS, ON_ITS_WAY_MS } from './limits.ts'
import type { Connection } from './network.ts'

/** How often transactions are sent while a peer is busy, and the wait between two attempts. */
const BUSY_ATTEMPTS = 20
const BUSY_WAIT_MS = 500
/**
 * How often a transaction is sent if a few peers refuse it, and the others are silent or give other reasons.
 */
const DOUBT_ATTEMPTS = 4

/** A refusal that at most half of the peers give. It may be a lie. */
export class DoubtfulRefusal extends OfficeError {}

/**
 * Submits transactions. While a peer is busy, it sends each again until two peers have taken it, because one
 * may lie. It fails with the peers' reason if none takes a transaction. No answer is a proof, so callers read
 * the outcome back.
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
 * Reads until `isThere` accepts the value, for some blocks at most, because the peers asked here may not have
 * what others just made final.
 */
export async function lookUntil<T>(read: () => Promise<T>, isThere: (value: T) => boolean): Promise<T> {
  const until = performance.now() + ON_ITS_WAY_MS
  let last = await read()
  while (!isThere(last) && performance.now() < until) {
    await wait(LOOK_INTERVAL_MS)
    last = await read()
  }
  return last
}
