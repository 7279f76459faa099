/** Sends transactions and waits until they are final. */
import { setTimeout as wait } from 'node:timers/promises'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { summariseSubmission } from '../../../client/voting/submit.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { OfficeError, orFail, toError } from '../base/error.ts'
import { POLL_INTERVAL_MS, PROPAGATION_MS } from '../base/limits.ts'
import type { NetworkConnection } from './connection.ts'

/**
 * Maximum number of attempts to send transactions while a peer is busy, and how long to wait between
 * attempts.
 */
const BUSY_ATTEMPTS = 20
const BUSY_WAIT_MS = 500
/**
 * Maximum number of attempts to send a transaction when no peer accepts it and the refusal is doubtful. A
 * refusal is doubtful if at most half of the peers give the same reason.
 */
const DOUBT_ATTEMPTS = 4

/**
 * Thrown when a transaction is refused, but at most half of the peers give the same reason. Those peers may
 * be lying.
 */
export class UnconfirmedRejectionError extends OfficeError {}

/**
 * Submits transactions. A single peer may lie about accepting a transaction. So while any peer is busy, the
 * transaction is resent until two peers have accepted it or the attempts run out. If no peer accepts a
 * transaction, fails with the reason that the peers gave.
 *
 * The peers' answers prove nothing, so callers must read the outcome from the chain.
 */
export async function send(
  { client }: Pick<NetworkConnection, 'client'>,
  transactions: readonly Transaction[],
): Promise<void> {
  let waiting = transactions.map((transaction) => ({ transaction, takers: new Set<string>() }))
  for (let attempt = 1; ; attempt++) {
    const submitted = await asResult(client.submit(waiting.map(({ transaction }) => transaction)))
    if (!submitted.ok && waiting.every(({ takers }) => takers.size > 0)) return
    const submissions = orFail(submitted)

    waiting = waiting.filter(({ takers }, i) => {
      const fate = summariseSubmission(submissions, i)
      for (const peer of fate.takenBy) takers.add(peer)
      const attempts = fate.isAnyBusy ? BUSY_ATTEMPTS : fate.isAgreed ? 1 : DOUBT_ATTEMPTS
      if (takers.size > 0) return takers.size === 1 && fate.isAnyBusy && attempt < attempts
      if (attempt >= attempts) throw toFailure(fate)
      return true
    })

    if (waiting.length === 0) return
    await wait(BUSY_WAIT_MS)
  }
}

function toFailure({ reason, isAgreed, isAnyBusy }: ReturnType<typeof summariseSubmission>): OfficeError {
  if (reason === undefined) return new Refusal('busy', say.connection.busy)
  if (isAgreed) return toError(reason)

  return isAnyBusy
    ? new Refusal('busy', say.connection.busyOrRefused({ peer: reason.peer, detail: reason.detail }))
    : new UnconfirmedRejectionError(
        reason.code,
        `peer ${reason.peer} says: ${reason.detail}. Too few other peers confirm this; try again with more peers`,
      )
}

/** Submits transactions and waits until the election's record satisfies `isDone`. */
export async function sendAndWait(
  connection: Pick<NetworkConnection, 'client'>,
  uuid: string,
  transactions: readonly Transaction[],
  isDone: (record: ElectionRecord) => boolean,
  timeoutS: number,
): Promise<CertifiedElection> {
  await send(connection, transactions)
  return connection.client.waitFor(uuid, isDone, timeoutS * 1000)
}

/**
 * Repeats a read until `isThere` accepts the value, but for no longer than a few blocks take. The wait is
 * needed because peers can lag behind. Another user's transaction may already be final before the peers that
 * this command asks have seen it.
 */
export async function pollUntil<T>(read: () => Promise<T>, isThere: (value: T) => boolean): Promise<T> {
  const until = performance.now() + PROPAGATION_MS
  let last = await read()
  while (!isThere(last) && performance.now() < until) {
    await wait(POLL_INTERVAL_MS)
    last = await read()
  }
  return last
}

/** Like {@link pollUntil}, for the record of an election. */
export function pollRecord(
  client: Client,
  uuid: string,
  isThere: (record: ElectionRecord) => boolean,
): Promise<ElectionRecord> {
  return pollUntil(async () => (await client.election(uuid)).record, isThere)
}
