/**
 * Reads how many ballots arrived on each day, if the voting lasts several days. A court may want to see that
 * the voting went normally, but the table must not show when a voter voted (T34). So the table has at most
 * one row per day, and each row has at least `DAY_BALLOTS_MIN` ballots: quiet days are merged with their
 * neighbours. The table identifies no individual ballot.
 *
 * The daily figures are not signed. The client works them out by searching certified blocks for the last
 * ballot before each midnight. That ballot's certified position on the board says how many ballots came
 * before it. A peer could have cut that ballot from its block, so the first ballot after the midnight confirms a
 * figure that rests on cut blocks.
 */
import { ballotId } from '../../core/election/ballots/tracker.ts'
import { isStub } from '../../core/ledger/blocks/cut-block.ts'
import { closingOf, openingOf } from '../../core/ledger/record/course.ts'
import { isDisposed } from '../../core/ledger/record/disposal.ts'
import { decodeTransaction, isEncodedBallot } from '../../core/ledger/transactions/transaction-ssz.ts'
import { MAX_BLOCKS_PER_REQUEST } from '../../network/limits.ts'
import { errorOf } from '../error.ts'
import { DAY_BALLOTS_MIN, DAY_ROWS_MAX, LIGHT_PEERS_MAX, QUIET_BLOCKS_MAX, READ_PEERS } from '../limits.ts'
import { readOldBlocks } from '../queries/blocks.ts'
import { type ChainReader, readBallot } from '../queries/certified-reads.ts'
import type { CertifiedElection } from '../types.ts'
import { firstBlockAt } from './proving-block.ts'
import type { BallotDays, ElectionRecords } from './types.ts'

const DAY_MS = 86_400_000

/**
 * Reads the number of ballots for each day. Returns no rows if there would be only one, because a single row
 * only repeats the total, and none after a disposal. `opening` is the height at which the voting began.
 */
export async function readDays(
  reader: ChainReader,
  { read, genesis }: Pick<ElectionRecords, 'read' | 'genesis'>,
  opening: number,
): Promise<readonly BallotDays[]> {
  const { ballots, course } = read.record
  const end = Math.min(course?.cancelledAt ?? read.time, closingOf(read.record))

  const rows: BallotDays[] = []
  let from = openingOf(read.record)
  let listed = 0
  let before = { height: opening, ballots: 0 }
  if (ballots >= 2 * DAY_BALLOTS_MIN && !isDisposed(read.record))
    for (const to of listMidnights(from, end)) {
      const { height } = await firstBlockAt(reader, to, { above: before.height, upTo: read.height }, genesis)
      const count = await fetchBallotsBefore(reader, read, before, height)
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

/** A height, and the number of ballots below it. */
interface Mark {
  readonly height: number
  readonly ballots: number
}

/** Counts the ballots below height `upTo`. Returns undefined if the blocks before it are quiet for too long. */
async function fetchBallotsBefore(
  reader: ChainReader,
  read: CertifiedElection,
  before: Mark,
  upTo: number,
): Promise<number | undefined> {
  const { uuid } = read.record.draft
  // Ask two peers for a cut block first. If the figures disagree, ask more peers.
  for (const copies of [READ_PEERS, LIGHT_PEERS_MAX]) {
    const { count, hasStubs } = await searchBackwards(reader, uuid, before, upTo, copies)
    if (!hasStubs || count === undefined || count >= read.record.ballots) return count
    if (count === (await searchForwards(reader, read, upTo, copies))) return count
  }
  throw errorOf({
    code: 'records-incomplete',
    detail: `the peers have cut ballots of ${uuid} from the blocks around height ${upTo}. Name other peers`,
  })
}

/**
 * Counts by the last ballot below `upTo`. The search stops at `before`, or after `QUIET_BLOCKS_MAX` blocks.
 * `hasStubs` says whether it has passed an erased transaction.
 */
async function searchBackwards(
  reader: ChainReader,
  uuid: string,
  before: Mark,
  upTo: number,
  copies: number,
): Promise<{ readonly count: number | undefined; readonly hasStubs: boolean }> {
  let hasStubs = false
  for (let end = upTo; end > before.height;) {
    if (upTo - end >= QUIET_BLOCKS_MAX) return { count: undefined, hasStubs }
    const from = Math.max(before.height, end - MAX_BLOCKS_PER_REQUEST)
    let last: Uint8Array | undefined
    let endsWithStubs = false
    for await (const { transactions } of readOldBlocks(reader, { from, count: end - from }, { copies })) {
      const found = findBallot(transactions.toReversed(), uuid)
      last = found.id ?? last
      endsWithStubs = found.hasStubs || (endsWithStubs && found.id === undefined)
    }

    hasStubs ||= endsWithStubs
    if (last !== undefined) {
      const position = await fetchPosition(reader, uuid, last)
      return { count: position === undefined ? undefined : position + 1, hasStubs }
    }
    end = from
  }
  return { count: before.ballots, hasStubs }
}

/** Counts by the first ballot from height `from` on. A peer that cuts it can only raise this figure. */
async function searchForwards(
  reader: ChainReader,
  { record, height }: CertifiedElection,
  from: number,
  copies: number,
): Promise<number | undefined> {
  const { uuid } = record.draft
  for await (const block of readOldBlocks(reader, { from, count: height - from + 1 }, { copies })) {
    const { id } = findBallot(block.transactions, uuid)
    if (id !== undefined) return fetchPosition(reader, uuid, id)
    if (block.time > closingOf(record)) break
  }
  return undefined
}

async function fetchPosition(reader: ChainReader, uuid: string, id: Uint8Array): Promise<number | undefined> {
  return (await readBallot(reader, { uuid, ballotId: id })).value?.onBoard?.position
}

/** Finds the id of an election's first ballot among these entries, and says whether a stub precedes it. */
function findBallot(
  entries: readonly Uint8Array[],
  uuid: string,
): { readonly id?: Uint8Array; readonly hasStubs: boolean } {
  let hasStubs = false
  for (const bytes of entries) {
    hasStubs ||= isStub(bytes)
    const decoded = isEncodedBallot(bytes) ? decodeTransaction(bytes) : undefined
    if (decoded?.ok && decoded.value.kind === 'ballot' && decoded.value.ballot.uuid === uuid)
      return { id: ballotId(decoded.value.ballot), hasStubs }
  }
  return { hasStubs }
}
