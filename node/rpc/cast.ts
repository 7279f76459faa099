/**
 * Answers `cast`: takes a voter's ballot, and holds the response back until the ballot has left the mempool.
 * So a voter needs one request for the ballot and its proof.
 */
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { proveBallot } from '../../core/ledger/proofs/queries.ts'
import { encodeBallotProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { areElectionListsEvicted } from '../../core/ledger/state/eviction.ts'
import { isOnBoard } from '../../core/ledger/state/state.ts'
import { computeWrappedTransactionId } from '../../core/ledger/transactions/transaction-ssz.ts'
import { MAX_CAST_WAIT_MS } from '../../network/limits.ts'
import { encodeOutcomes } from '../../network/messages/transactions.ts'
import { decodeCastRequest } from '../../network/messages/voting.ts'
import type { RequestHandler } from '../../network/types.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import type { Mempool } from '../mempool/mempool.ts'
import type { SubmissionQueue } from '../mempool/submission-queue.ts'
import type { Timer } from '../system/time/clock.ts'
import { type CastBatchDependencies, createCastBatcher } from './cast-batches.ts'
import { encodeWithCertifiedHead, requireWellFormed } from './election-queries.ts'
import { CAST_LOOK_MS, PROOFS_AT_ONCE } from './limits.ts'

export interface CastDependencies
  extends Pick<CommonDependencies, 'chain' | 'clock'>,
    Omit<CastBatchDependencies, 'chain' | 'clock'> {
  readonly mempool: Pick<Mempool, 'findWaiting' | 'nextBlockNeededAt'>
  readonly submissions: Pick<SubmissionQueue, 'submit'>
}

export function createCastHandler(dependencies: CastDependencies): RequestHandler {
  const { chain, clock, mempool, submissions } = dependencies
  const waitUntil = createConditionWaiter(dependencies)
  const joinBatch = createCastBatcher(dependencies)

  return async function* (from, request, signal, host = from) {
    const cast = requireWellFormed(decodeCastRequest(request))
    const { uuid, ballotId, credential } = cast
    const receivedAt = clock.monotonic()
    const deadline = receivedAt + Math.min(cast.waitMs, MAX_CAST_WAIT_MS)

    const outcomes = await joinBatch(() => submissions.submit([cast], from, signal, receivedAt))

    const id = toHex(computeWrappedTransactionId(cast.bytes) ?? ballotId)
    const isOver = (): boolean =>
      mempool.findWaiting(id) === undefined || clock.monotonic() >= deadline || signal.aborted
    // Wait only if this request's ballot can go into the next block. Otherwise a stranger could occupy slots
    // by naming a ballot that stays in the mempool.
    const entry = mempool.findWaiting(id)
    const isDue =
      entry !== undefined && equalBytes(entry.bytes, cast.bytes) && mempool.nextBlockNeededAt([entry]) === 0
    if (isDue && !isOver()) await waitUntil(isOver)
    yield encodeOutcomes(outcomes)

    // A refused ballot must not make the node load an ended election.
    const isTaken = outcomes.some(({ code }) => code === 'accepted' || code === 'known')
    if (signal.aborted || (!isTaken && areElectionListsEvicted(chain.state(), uuid))) return

    // Without a proof, the client asks again.
    const snapshot = await chain.loadStateWithElection(uuid, host).catch(() => undefined)
    if (snapshot === undefined || !isOnBoard(snapshot.state(), uuid, ballotId)) return
    yield encodeWithCertifiedHead(
      snapshot,
      encodeBallotProof(proveBallot(snapshot.state(), { uuid, ballotId, credential })),
    )
  }
}

/**
 * Returns a function that waits for a condition, which is checked after each block and every `CAST_LOOK_MS`.
 * These voters take no further turn on the thread, so that ballots that were taken come before new visitors.
 */
function createConditionWaiter({ chain, clock }: CastDependencies): (isOver: () => boolean) => Promise<void> {
  const waiting = new Map<() => boolean, () => void>()
  let timer: Timer | undefined

  const scheduleCheck = (afterMs: number): void => {
    timer?.cancel()
    timer = waiting.size > 0 ? clock.setTimer(afterMs, wakeFinished) : undefined
  }

  const wakeFinished = (): void => {
    let wakesLeft = PROOFS_AT_ONCE
    for (const [isOver, resolve] of waiting) {
      if (!isOver()) continue
      waiting.delete(isOver)
      resolve()
      if (--wakesLeft === 0) break
    }
    scheduleCheck(wakesLeft === 0 ? 0 : CAST_LOOK_MS)
  }

  chain.onCommit(() => scheduleCheck(0))
  return (isOver) =>
    new Promise((resolve) => {
      waiting.set(isOver, resolve)
      if (timer === undefined) scheduleCheck(CAST_LOOK_MS)
    })
}
