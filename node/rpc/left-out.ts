/**
 * Serves the ballots that were left out of a closed election's bulletin board. A ballot is left out if its
 * voter was struck off the roll, or if it stayed sealed.
 */

import { leftOutBallots } from '../../core/ledger/count/board.ts'
import { countBoardRebuildProgress } from '../../core/ledger/count/sorting.ts'
import { countLeftOutBallots } from '../../core/ledger/record/course.ts'
import { electionRecord } from '../../core/ledger/state/state.ts'
import { decodeLeftOutRequest, encodeIndexedBallot } from '../../network/messages/queries.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { BoardArchive } from '../chain/ballot-archive.ts'
import type { Chain } from '../chain/chain.ts'
import type { Clock } from '../system/time/clock.ts'
import { requireWellFormed } from './election-queries.ts'

export interface LeftOutSource {
  readonly chain: Pick<Chain, 'state' | 'loadStateWithElection'>
  readonly ballots: Pick<BoardArchive, 'loadTransaction'>
  readonly clock: Pick<Clock, 'pause'>
}

/** Maximum number of ballots searched between two pauses. Searching them takes about a millisecond. */
const BALLOTS_AT_ONCE = 2048

/**
 * Yields the left-out ballots, starting at the requested position. Each ballot comes with its
 * position among the election's ballots. A long search pauses now and then, so that other work can run.
 */
export async function* streamLeftOutBallots(
  request: Uint8Array,
  { chain, ballots, clock }: LeftOutSource,
  signal: AbortSignal,
  host: string,
  ballotsAtOnce: number = BALLOTS_AT_ONCE,
): AsyncGenerator<Uint8Array> {
  const { uuid, from } = requireWellFormed(decodeLeftOutRequest(request))
  const record = electionRecord(chain.state(), uuid)
  if (record === undefined || countLeftOutBallots(record) === 0) return

  // Take a snapshot for each search, so that a slow reader keeps no lists in memory.
  const findLeftOutFrom = async (start: number) => {
    const state = (await chain.loadStateWithElection(uuid, host)).state()
    return [
      ...leftOutBallots(
        state,
        uuid,
        start,
        Math.min(start + ballotsAtOnce, countBoardRebuildProgress(record)),
      ),
    ]
  }

  for (let start = from; start < record.ballots; start += ballotsAtOnce) {
    for (const { position, id } of await findLeftOutFrom(start)) {
      if (signal.aborted) return
      const transaction = await ballots.loadTransaction(id)
      if (transaction === undefined)
        throw new NetworkError('refused', 'this node does not have a ballot of the board')
      yield encodeIndexedBallot({ position, transaction })
      await clock.pause()
    }
    await clock.pause()
    if (signal.aborted) return
  }
}
