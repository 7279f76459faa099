/**
 * Removes the ballots of struck-off voters from the Belenios board when an election closes. This is needed
 * because an audit of the archive counts every ballot on the board. The list of all ballots (`ballotsRoot`)
 * does not change, so anyone can see which ballots were removed.
 *
 * The board is rebuilt ballot by ballot in the phase `sorting`. Each ballot takes 10 to 20 microseconds, so a
 * block handles at most MAX_BLOCK_SORTED ballots. The rebuilding starts only after the trustees have
 * decrypted all tickets of voters who voted on paper (tickets.ts).
 */

import { assert } from '../../base/assert.ts'
import { nextEvent } from '../../election/archive/events.ts'
import { beginTallying } from '../mixing/mixing.ts'
import { revocationOf } from '../record/course.ts'
import { isCancelledAfterCount } from '../record/status.ts'
import { type ElectionState, isStruckOff, withElectionRecordFields } from '../state/election-state.ts'
import { rollEntryAt } from '../state/roll.ts'
import { withPlanChanges } from '../state/update.ts'
import { voterIndexAt } from '../state/voter-indexes.ts'
import { copyListValueAt } from '../trees/list-tree.ts'
import type { BlockMoment, ElectionRecord } from '../types.ts'

/**
 * Counts the ballots that the `sorting` phase has processed so far: those on the rebuilt board plus those
 * left out. The board's height equals its number of ballots, because the Setup event has height 0.
 */
export function countBoardRebuildProgress(record: ElectionRecord): number {
  const { phase, ballots, board, paper, course, ending } = record
  // A cancellation or a failure can interrupt the sorting.
  const isUnfinished =
    (ending?.failedIn ?? phase) === 'sorting' ||
    (course?.cancelledAt !== undefined && !isCancelledAfterCount(record))
  return isUnfinished ? (board?.height ?? 0) + (paper?.leftOut ?? 0) : ballots
}

/**
 * Continues rebuilding the board with up to `maxBallots` more ballots. After the last ballot, appends the closing
 * events (`EndBallots` and `EncryptedTally`).
 */
export function continueRebuildingBoard(
  election: ElectionState,
  maxBallots: number,
  moment: BlockMoment,
): ElectionState {
  const { record, ballots, voters, roll } = election
  const { board, paper } = record
  assert(board !== undefined && paper !== undefined, 'what is sorted has a board, and voters struck off')

  let head = board
  let { leftOut } = paper
  const from = countBoardRebuildProgress(record)
  const end = Math.min(from + maxBallots, ballots.length)
  let revoked = 0
  for (let position = from; position < end; position++) {
    const rollIndex = voterIndexAt(voters, position)
    if (isStruckOff(election, rollIndex)) {
      leftOut += 1
      if (revocationOf(record, rollEntryAt(roll!, rollIndex).credential) !== undefined) revoked += 1
    } else head = nextEvent(head, 'Ballot', copyListValueAt(ballots, position)).head
  }

  const noted =
    revoked === 0
      ? election
      : withPlanChanges(election, (changes) => ({ leftOut: changes.leftOut + revoked }))
  const next = withElectionRecordFields(noted, { board: head, paper: { ...paper, leftOut } })
  return end === ballots.length ? beginTallying(next, moment) : next
}
