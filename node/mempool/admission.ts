/** Runs the ledger's cheap checks, and turns their results into the mempool's outcomes. */

import { checkTransaction } from '../../core/ledger/kinds/check.ts'
import { areElectionListsEvicted } from '../../core/ledger/state/eviction.ts'
import { isOnBoard, type State } from '../../core/ledger/state/state.ts'
import { type Decoded, findWrappedBallotId } from '../../core/ledger/transactions/decoded.ts'
import type { MempoolOutcome } from './entry.ts'

export const MINUTE_MS = 60_000

const ACCEPTED: MempoolOutcome = { code: 'accepted', detail: 'waiting for a block' }
export const ON_BOARD: MempoolOutcome = { code: 'known', detail: 'on the board already' }

/**
 * The outcome for a ballot whose voter has already cast the maximum number of ballots in this minute. The
 * ballot waits in the mempool for the next minute. If it were refused instead, the voter's device would
 * resend it. Two devices of one voter could then resend in either order, so an older ballot could replace a
 * newer one.
 */
export const EARLY: MempoolOutcome = {
  code: 'accepted',
  detail: 'this credential has cast many ballots in this minute, so this one waits for the next minute',
}

/**
 * The outcome for a ballot that would have to wait for the next minute (`EARLY`) when too many such ballots
 * are already waiting. The code is `busy`, because clients of every release retry on that code.
 */
export const COME_LATER: MempoolOutcome = {
  code: 'busy',
  detail:
    'this credential has cast many ballots in this minute; the network takes this one in the next minute',
}

/**
 * The outcome for a ballot that would have to wait for the next minute, when the election will have closed by
 * then.
 */
export const TOO_MANY: MempoolOutcome = {
  code: 'busy',
  detail:
    'this credential has cast too many ballots in the last minute of the election; the last final one counts',
}

/**
 * Runs the ledger's cheap checks on a transaction. Returns `ACCEPTED`, `EARLY`, or the reason to refuse the
 * transaction. A ballot that is already on the bulletin board gets the code `known`.
 */
export function checkMempoolAdmission(
  { transaction, hash }: Decoded,
  state: State,
  now: number,
): MempoolOutcome {
  const time = nextBlockTime(state, now)
  const checked = checkTransaction(state, transaction, time)
  if (checked.ok) return ACCEPTED
  if (transaction.kind !== 'ballot') return checked.error

  if (checked.error.code === 'too-often')
    return checkTransaction(state, transaction, startOfNextMinute(time)).ok ? EARLY : TOO_MANY

  const { uuid } = transaction.ballot
  const ballotId = findWrappedBallotId({ transaction }) ?? hash
  if (areElectionListsEvicted(state, uuid)) return { ...checked.error, unlessFinal: ballotId }
  return isOnBoard(state, uuid, ballotId) ? ON_BOARD : checked.error
}

/** Returns the time that a block would get now. */
export function nextBlockTime({ head }: State, now: number): number {
  return Math.max(now, head.time + 1)
}

export function startOfNextMinute(time: number): number {
  return time - (time % MINUTE_MS) + MINUTE_MS
}
