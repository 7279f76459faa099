/**
 * Reads how many ballots arrived on each day, if the voting lasts several days. A court may want to see that
 * the voting went normally, but the table must not show when a voter voted (T34). So the table has at most
 * one row per day, and each row has at least `DAY_BALLOTS_MIN` ballots: quiet days are merged with their
 * neighbours. The table identifies no individual ballot.
 *
 * The daily figures are not signed. The client works them out by searching certified blocks for the last
 * ballot before each midnight. That ballot's certified position on the board says how many ballots came
 * before it.
 */
import { ballotId } from '../../core/election/index.ts'
import { closingOf, decodeTransaction, isEncodedBallot, openingOf } from '../../core/ledger/index.ts'
import { MAX_BLOCKS_PER_REQUEST } from '../../network/index.ts'
import { DAY_BALLOTS_MIN, DAY_ROWS_MAX, QUIET_BLOCKS_MAX } from '../limits.ts'
import { readOldBlocks, type VerifiedBlock } from '../queries/blocks.ts'
import { type ChainReader, readBallot } from '../queries/certified-reads.ts'
import { firstBlockAt } from './proving-block.ts'
import type { BallotDays, ElectionRecords } from './types.ts'

const DAY_MS = 86_400_000

/**
 * Reads the number of ballots for each day. Returns no rows if there would be only one, because a single row
 * only repeats the total. `opening` is the height at which the voting began.
 */
export async function readDays(
  reader: ChainReader,
  { read, genesis }: Pick<ElectionRecords, 'read' | 'genesis'>,
  opening: number,
): Promise<readonly BallotDays[]> {
  const { draft, ballots, course } = read.record
  const end = Math.min(course?.cancelledAt ?? read.time, closingOf(read.record))

  const rows: BallotDays[] = []
  let from = openingOf(read.record)
  let listed = 0
  let before = { height: opening, ballots: 0 }
  if (ballots >= 2 * DAY_BALLOTS_MIN)
    for (const to of listMidnights(from, end)) {
      const { height } = await firstBlockAt(reader, to, { above: before.height, upTo: read.height }, genesis)
      const count = await fetchBallotsBefore(reader, draft.uuid, before, height)
      // No ballot was found within `QUIET_BLOCKS_MAX` blocks before this midnight; merge this day into the
      // next row.
      if (count === undefined) continue
      before = { height, ballots: count }
      if (count - listed < DAY_BALLOTS_MIN) continue
      rows.push({ from, to, ballots: count - listed })
      from = to
      listed = count
    }

  const last = rows.at(-1)
  const rest = ballots - listed
  if (last === undefined) return []
  if (rest >= DAY_BALLOTS_MIN) return [...rows, { from, to: end, ballots: rest }]
  const merged = [...rows.slice(0, -1), { ...last, to: end, ballots: last.ballots + rest }]
  return merged.length > 1 ? merged : []
}

/**
 * Returns the midnights (UTC) between two times. For a long period, returns only every n-th midnight, so that
 * there are at most `DAY_ROWS_MAX` rows.
 */
function listMidnights(from: number, to: number): readonly number[] {
  const first = Math.floor(from / DAY_MS) + 1
  const count = Math.max(0, Math.ceil(to / DAY_MS) - first)
  const step = Math.ceil((count + 1) / DAY_ROWS_MAX)
  const times: number[] = []
  for (let day = first; day < first + count; day += step) times.push(day * DAY_MS)
  return times
}

/**
 * Counts the ballots below height `upTo`, by searching backwards for the last ballot. The search stops at
 * `before`, a lower height whose count is already known. Returns undefined if it finds no ballot within
 * `QUIET_BLOCKS_MAX` blocks.
 */
async function fetchBallotsBefore(
  reader: ChainReader,
  uuid: string,
  before: { readonly height: number; readonly ballots: number },
  upTo: number,
): Promise<number | undefined> {
  for (let end = upTo; end > before.height;) {
    if (upTo - end >= QUIET_BLOCKS_MAX) return undefined
    const from = Math.max(before.height, end - MAX_BLOCKS_PER_REQUEST)
    let last: Uint8Array | undefined
    for await (const block of readOldBlocks(reader, { from, count: end - from }))
      last = findLastBallot(block, uuid) ?? last
    if (last !== undefined) {
      const { value } = await readBallot(reader, { uuid, ballotId: last })
      return value?.onBoard && value.onBoard.position + 1
    }
    end = from
  }
  return before.ballots
}

/**
 * Returns the id of an election's last ballot in a block. A block lists its ballots after all other
 * transactions, in the same order as on the board.
 */
function findLastBallot({ transactions }: VerifiedBlock, uuid: string): Uint8Array | undefined {
  for (const bytes of transactions.toReversed()) {
    if (!isEncodedBallot(bytes)) return undefined
    const decoded = decodeTransaction(bytes)
    if (decoded.ok && decoded.value.kind === 'ballot' && decoded.value.ballot.uuid === uuid)
      return ballotId(decoded.value.ballot)
  }
  return undefined
}
