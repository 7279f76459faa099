/**
 * Answers `cast`: takes a voter's ballot, and holds the answer back until the ballot has left the pool. So a
 * voter needs one request for the ballot and its proof.
 */
import { toHex } from '../../core/base/index.ts'
import { encodeBallotProof, isOnBoard, proveBallot } from '../../core/ledger/index.ts'
import {
  decodeCastRequest,
  encodeOutcomes,
  MAX_CAST_WAIT_MS,
  type RequestHandler,
} from '../../network/index.ts'
import type { CommonParts } from '../chain/chain.ts'
import type { Pool } from '../pool/pool.ts'
import type { Submissions } from '../pool/submissions.ts'
import { accepted, certified } from './answers.ts'
import { CAST_LOOK_MS } from './limits.ts'

export interface CastDependencies extends Pick<CommonParts, 'chain' | 'clock' | 'transport'> {
  readonly pool: Pick<Pool, 'find'>
  readonly submissions: Pick<Submissions, 'take'>
}

export function castAnswer(dependencies: CastDependencies): RequestHandler {
  const { chain, clock, transport, pool, submissions } = dependencies
  const nextLook = createLooks(dependencies)
  return async function* (from, request, signal) {
    const cast = accepted(decodeCastRequest(request))
    const { uuid, ballotId, credential } = cast
    const until = clock.monotonic() + Math.min(cast.waitMs, MAX_CAST_WAIT_MS)
    const outcomes = await submissions.take([cast], from, signal)
    const id = toHex(ballotId)
    while (pool.find(id) !== undefined && clock.monotonic() < until && !signal.aborted) await nextLook()
    await transport.takeTurn?.(from, 'transactions', signal)
    yield encodeOutcomes(outcomes)
    if (!isOnBoard(chain.state(), uuid, ballotId)) return
    yield certified(chain, encodeBallotProof(proveBallot(chain.state(), { uuid, ballotId, credential })))
  }
}

/** Returns a function that waits for the next block, or `CAST_LOOK_MS`. All callers share one timer. */
function createLooks({ chain, clock }: CastDependencies): () => Promise<void> {
  let next: Promise<void> | undefined
  let look = (): void => undefined
  chain.onCommit(() => look())
  return () => {
    next ??= new Promise((resolve) => {
      const timer = clock.setTimer(CAST_LOOK_MS, () => look())
      look = () => {
        timer.cancel()
        next = undefined
        resolve()
      }
    })
    return next
  }
}
