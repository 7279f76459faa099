/** Runs the ledger's cheap checks, and turns their results into the pool's outcomes. */
import { checkTransaction, type Decoded, isOnBoard, type State } from '../../core/ledger/index.ts'
import type { PoolOutcome } from './entry.ts'

export const MINUTE_MS = 60_000

const TAKEN: PoolOutcome = { code: 'accepted', detail: 'waiting for a block' }

/**
 * The outcome for a ballot whose voter has reached the limit of ballots for this minute. The ballot waits in
 * the pool for the next minute. If it were refused instead, two devices of a voter could resend their ballots
 * in any order, and the earlier ballot could replace the later one.
 */
export const EARLY: PoolOutcome = {
  code: 'accepted',
  detail: 'this credential has cast many ballots in this minute, so this one waits for the next minute',
}

/**
 * The outcome instead of `EARLY` if too many ballots already wait for the next minute. Clients of all
 * releases try again after `busy`.
 */
export const COME_LATER: PoolOutcome = {
  code: 'busy',
  detail:
    'this credential has cast many ballots in this minute; the network takes this one in the next minute',
}

/** The outcome instead of `EARLY` if the election closes in this minute. */
const TOO_MANY: PoolOutcome = {
  code: 'busy',
  detail:
    'this credential has cast too many ballots in the last minute of the election; the last final one counts',
}

/**
 * Returns TAKEN, EARLY or the reason to refuse a transaction. A ballot that is already on the board is
 * `known`.
 */
export function admissionOf({ transaction, hash }: Decoded, state: State, now: number): PoolOutcome {
  const time = Math.max(now, state.head.time + 1)
  const checked = checkTransaction(state, transaction, time)
  if (checked.ok) return TAKEN
  if (transaction.kind !== 'ballot') return checked.error
  if (checked.error.code === 'too-often') {
    const nextMinute = time - (time % MINUTE_MS) + MINUTE_MS
    return checkTransaction(state, transaction, nextMinute).ok ? EARLY : TOO_MANY
  }
  const isKnown = isOnBoard(state, transaction.ballot.uuid, hash)
  return isKnown ? { code: 'known', detail: 'on the board already' } : checked.error
}
