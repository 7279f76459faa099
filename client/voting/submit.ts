/**
 * Submits transactions to several peers, so that no single peer can suppress them (T27). A peer's response
 * proves nothing, so the client checks later, with proofs, whether a transaction is final.
 *
 * Remaining risks (docs/security/risks.md):
 * - A node can deliver a signature at any time until its request expires, or deliver a refused ballot after
 *   voting reopens.
 * - It can reorder two ballots that a voter casts by command or program within 15 seconds, unless the voter
 *   uses `--replaces`.
 * - It can drop a ballot that reached no other node before the page or the election closed.
 * - It sees a voter's address and downloads, and can link that voter's ballot papers.
 */

import { countWhere, sortBy } from '../../core/base/lists.ts'
import { type CodedError, type Result, refuse } from '../../core/base/result.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import {
  decodeOutcomes,
  encodeTransactionBatch,
  type OfferedTransaction,
  type SubmitOutcome,
} from '../../network/messages/transactions.ts'
import { errorOf } from '../error.ts'
import { RESPONSE_BYTES_MAX, SUBMIT_BATCH_BYTES_MAX, SUBMIT_BATCH_MAX, SUBMIT_PEERS_MAX } from '../limits.ts'
import { type ChainReader, oneChunk } from '../queries/certified-reads.ts'
import { createNoResponseError, type PeerQuery } from '../rpc/peer-set.ts'
import type { SubmitResponse } from '../types.ts'

/**
 * The outcome recorded for a transaction if the peer gave no response for it. A large submission takes
 * several requests, and a peer might answer only some of them.
 */
const NO_ANSWER: SubmitOutcome = { code: 'busy', detail: 'the peer did not answer' }

/**
 * Submits transactions to at most SUBMIT_PEERS_MAX peers. Fails only if no peer answers.
 */
export async function submit(
  { peers }: ChainReader,
  transactions: readonly (Transaction | OfferedTransaction)[],
): Promise<readonly SubmitResponse[]> {
  const byPeer = new Map<string, SubmitOutcome[]>()
  let position = 0
  let silent = 0

  for (const batch of splitBatches(transactions.map(toOffered))) {
    const query: PeerQuery<readonly SubmitOutcome[]> = {
      protocol: 'submit',
      request: encodeTransactionBatch(batch),
      chunksMax: 1,
      bytesMax: RESPONSE_BYTES_MAX,
      settles: (answers) => answers.length > 1 || answers.some((outcomes) => outcomes.every(isTaken)),
      check: ([chunk]) => outcomesIn(chunk, batch.length),
    }
    const responses = await peers.query(query, SUBMIT_PEERS_MAX)
    // If no peer gave a valid response, report `no-peer` as long as at least one was silent, even if another
    // lied. The silent peer might answer next time.
    if (responses.answers.length === 0)
      throw errorOf(
        createNoResponseError(responses.silent.length > 0 ? { ...responses, lies: [] } : responses),
      )

    silent = Math.max(silent, responses.silent.length)
    for (const { peer, value } of responses.answers) {
      const outcomes = byPeer.get(peer) ?? transactions.map(() => NO_ANSWER)
      outcomes.splice(position, value.length, ...value)
      byPeer.set(peer, outcomes)
    }
    position += batch.length
  }

  return [...byPeer].map(([peer, outcomes]) => ({ peer, outcomes, ...(silent > 0 && { silent }) }))
}

/** Decodes a peer's response about `count` transactions. */
export function outcomesIn(
  chunk: Uint8Array | undefined,
  count: number,
): Result<readonly SubmitOutcome[], CodedError> {
  const outcomes = oneChunk(chunk, decodeOutcomes)
  if (!outcomes.ok || outcomes.value.length === count) return outcomes
  return refuse('malformed', `${outcomes.value.length} outcomes for ${count} transactions`)
}

/** Whether a peer accepted the transaction, or already had it. */
export function isTaken(outcome: SubmitOutcome): boolean {
  return outcome.code === 'accepted' || outcome.code === 'known'
}

/** The reason that a peer gives for refusing a transaction. It comes without proof. */
export type PeerRejection = SubmitOutcome & { readonly peer: string }

/** The peers' responses about one transaction. */
export interface SubmitSummary {
  readonly takenBy: readonly string[]
  /** The responses of the peers that did not accept the transaction, including `busy`. */
  readonly refusals: readonly PeerRejection[]
  readonly isAnyBusy: boolean
  /** The most frequent refusal other than `busy`. */
  readonly reason: PeerRejection | undefined
  /** Whether more than half of the peers that were asked give `reason`. Silent peers count as asked. */
  readonly isAgreed: boolean
}

/** Summarises the peers' responses about one transaction. `position` is its index in the submission. */
export function summariseSubmission(submissions: readonly SubmitResponse[], position: number): SubmitSummary {
  const responses = submissions.flatMap(({ peer, outcomes }) => {
    const outcome = outcomes[position]
    return outcome === undefined ? [] : [{ ...outcome, peer }]
  })
  const refusals = responses.filter((response) => !isTaken(response))
  const reasons = refusals.filter(({ code }) => code !== 'busy')
  const support = (refusal: PeerRejection | undefined): number =>
    countWhere(reasons, ({ code }) => code === refusal?.code)
  const [reason] = sortBy(reasons, (refusal) => -support(refusal))

  return {
    takenBy: responses.filter(isTaken).map(({ peer }) => peer),
    refusals,
    isAnyBusy: reasons.length < refusals.length,
    reason,
    isAgreed: 2 * support(reason) > responses.length + (submissions[0]?.silent ?? 0),
  }
}

/** Encodes a transaction, or returns it unchanged if it is already encoded. */
function toOffered(transaction: Transaction | OfferedTransaction): OfferedTransaction {
  return 'kind' in transaction ? { bytes: encodeTransaction(transaction) } : transaction
}

/**
 * Splits the transactions into batches, one per request, and keeps their order. Each batch stays within
 * `SUBMIT_BATCH_MAX` and `SUBMIT_BATCH_BYTES_MAX`.
 */
function* splitBatches(
  transactions: readonly OfferedTransaction[],
): Generator<readonly OfferedTransaction[]> {
  let batch: OfferedTransaction[] = []
  let bytes = 0
  for (const transaction of transactions) {
    const size = transaction.bytes.length + (transaction.accelerator?.length ?? 0)
    if (batch.length === SUBMIT_BATCH_MAX || (batch.length > 0 && bytes + size > SUBMIT_BATCH_BYTES_MAX)) {
      yield batch
      batch = []
      bytes = 0
    }
    batch.push(transaction)
    bytes += size
  }
  if (batch.length > 0) yield batch
}
