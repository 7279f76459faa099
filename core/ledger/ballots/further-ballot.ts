/**
 * Decides whether a voter who has voted may cast a *further* ballot.
 *
 * From protocol version 5 on:
 * - The ballot must name the ballot that counts. An id never returns, so a ballot that was held back or is
 *   sent again cannot override a later one (T27).
 * - After `FREE_BALLOTS`, a credential is slowed down to one ballot in each period. Its total has no limit,
 *   because a thief of the credential could use it up and lock the voter out.
 * - The board never outgrows an archive that can be audited. It has room for each credential's first ballot.
 *   Further ballots share the rest, and slowed credentials get none of its second half.
 *
 * Elections that were drafted earlier get only the last rule, and keep their limit for each minute.
 *
 * Remaining risks (docs/security/risks.md):
 * - Within a week, 2,000 voters who keep voting can use up the room of slowed credentials, which limits
 *   everybody to 20 ballots. 210,000 such voters can use up the room of all further ballots.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { isoTime } from '../../base/iso-time.ts'
import { refuse } from '../../base/result.ts'
import type { BallotReplacement } from '../../election/ballots/replacement.ts'
import { tracker } from '../../election/ballots/tracker.ts'
import { MAX_ARCHIVE_BALLOTS } from '../../election/limits.ts'
import { PASSED } from '../checks.ts'
import { FREE_BALLOTS, MAX_BALLOTS_PER_MINUTE, SLOW_PERIOD_MS } from '../limits.ts'
import { applies } from '../protocol-version.ts'
import { closingOf, provisionsOf } from '../record/course.ts'
import { type ElectionState, findBoardPosition, findCountingId } from '../state/election-state.ts'
import { countRevotesOfVoter } from '../state/further-ballots.ts'
import { countRecentBallots, isInRatePeriod, MINUTE_MS } from '../state/recent-ballots.ts'
import type { BlockBallots, CheckContext } from '../transactions/kind.ts'
import type { Checked } from '../transactions/transaction.ts'
import type { ElectionRecord } from '../types.ts'

/**
 * Checks a further ballot of the voter at `rollIndex`. `cast` has the block's earlier ballots, if there is a
 * block.
 */
export function checkFurtherBallot(
  election: ElectionState,
  rollIndex: number,
  replacement: BallotReplacement | undefined,
  at: CheckContext,
  cast?: BlockBallots,
): Checked {
  if (!applies('limits', at)) return PASSED
  if (provisionsOf(election.record).oneBallot)
    return refuse('already-voted', 'this credential has a ballot, and the election allows only one')

  const ballotsInBlock = cast?.counts.get(rollIndex) ?? 0
  const furtherTotal = election.further.total + (cast?.further ?? 0)
  if (!applies('replacements', election.record)) {
    const room = applies('auditableBoards', at)
      ? checkBallotRoom(furtherTotal, maxFurtherBallotsOf(election))
      : PASSED
    return room.ok
      ? checkMinuteLimit(ballotsInBlock + countRecentBallots(election.recent, rollIndex, at.time))
      : room
  }

  if (ballotsInBlock > 0) return refuse('other-ballot', 'the block has another ballot of this credential')
  const counting = findCountingId(election, rollIndex)
  assert(counting !== undefined, 'a voter with a further ballot has a ballot that counts')
  if (replacement === undefined || !equalBytes(replacement.replaced, counting))
    return refuse(
      'other-ballot',
      `ballot ${tracker(counting)} counts for this credential, and the new ballot does not name it. To ` +
        'replace it, vote again; if that fails, reload the page or install a newer psephos',
    )

  if (1 + countRevotesOfVoter(election.further, rollIndex) < FREE_BALLOTS)
    return checkBallotRoom(furtherTotal, maxFurtherBallotsOf(election))
  const room = checkBallotRoom(furtherTotal, maxFurtherBallotsOf(election) / 2)
  return room.ok ? checkBallotRate(election, counting, at.time) : room
}

/** Returns how many further ballots fit. The roll includes its spares, so no first ballot lacks room. */
function maxFurtherBallotsOf({ roll }: ElectionState): number {
  return MAX_ARCHIVE_BALLOTS - (roll?.voters ?? 0)
}

function checkBallotRoom(furtherTotal: number, room: number): Checked {
  return furtherTotal < room
    ? PASSED
    : refuse(
        'board-full',
        'the board has no room for a further ballot of this credential; the last one counts',
      )
}

function checkMinuteLimit(recent: number): Checked {
  if (recent < MAX_BALLOTS_PER_MINUTE) return PASSED
  return refuse(
    'too-often',
    `this credential has cast ${MAX_BALLOTS_PER_MINUTE} ballots in this minute; send the ballot again in a minute`,
  )
}

function checkBallotRate(election: ElectionState, counting: Uint8Array, time: number): Checked {
  const { from, to } = ratePeriodAt(election.record, time)
  const position = findBoardPosition(election, counting)
  assert(position !== undefined, 'a ballot that counts is on the board')
  if (!isInRatePeriod(election.recent, position, from)) return PASSED

  const next = to < closingOf(election.record) ? `from ${isoTime(to)} on` : 'only if the closing is moved'
  return refuse(
    'slowed-down',
    `this credential has cast ${FREE_BALLOTS} ballots or more. Its last one counts, and it can cast another ${next}`,
  )
}

/**
 * Returns the period of the clock that includes `time`. Periods last only a minute shortly before the
 * closing, so that a thief or coercer cannot have the last word ten minutes early. In older elections, all
 * last a minute.
 */
export function ratePeriodAt(
  record: ElectionRecord,
  time: number,
): { readonly from: number; readonly to: number } {
  const from = time - (time % SLOW_PERIOD_MS)
  const to = from + SLOW_PERIOD_MS
  if (applies('replacements', record) && to + SLOW_PERIOD_MS <= closingOf(record)) return { from, to }

  const minute = time - (time % MINUTE_MS)
  return { from: minute, to: minute + MINUTE_MS }
}
