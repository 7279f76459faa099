/** Rebuilds one election's lists from its stored entries, and checks them against the roots in its record. */

import { concat, equalBytes, toHex } from '../../base/bytes.ts'
import { decodeTally } from '../../election/tally/encrypted-tally.ts'
import { checkDraftForm } from '../drafts/draft.ts'
import { BOARD_DEPTH, CHUNK_ENTRIES, MAX_TOTAL_WEIGHT, ROLL_DEPTH } from '../limits.ts'
import { unpackStrikeEntry } from '../paper/paper.ts'
import { electionOf } from '../record/belenios-election.ts'
import { currentCredential, madeChanges } from '../record/course.ts'
import { hashElectionRecordCached } from '../record/field-roots.ts'
import { EMPTY_BIT_SET, withBits } from '../state/bit-set.ts'
import {
  createDraftElectionState,
  type ElectionEntry,
  type ElectionState,
  STRUCK_OFF,
  updateRoots,
} from '../state/election-state.ts'
import { NO_FURTHER_BALLOTS, withRevotesCounted } from '../state/further-ballots.ts'
import { addPendingChunk, newPendingRoll, type PendingRoll } from '../state/pending-roll.ts'
import { rebuildRecentBallots } from '../state/recent-ballots.ts'
import {
  buildChunkTree,
  buildRollFromChunks,
  ENTRY_BYTES,
  findIndexOnRoll,
  type HashedChunk,
  rollEntryAt,
  type StoredRoll,
} from '../state/roll.ts'
import {
  decodeNamedTicket,
  emptyTicketBook,
  type NamedTicket,
  type TicketBook,
  withTicketBookEntries,
} from '../state/ticket-book.ts'
import { buildVoterIndexes } from '../state/voter-indexes.ts'
import { EMPTY_TRIE, findStoredPosition, type IdTrie, trieRoot, withIdInTrie } from '../trees/id-trie.ts'
import { countBits } from '../trees/list-nodes.ts'
import type { ElectionRecord, RollProgress } from '../types.ts'
import { type BoardParts, type ElectionParts, requireUndamaged, throwDamagedState } from './image-parts.ts'
import { rebuildMixnet, rebuildVoterMixnetCiphertexts } from './load-mixnet.ts'
import { buildListInSlices, SLICE_VALUES, type SlicedWork } from './slices.ts'

/** Size of the weight, with which a packed entry of a roll ends. */
const WEIGHT_BYTES = 8

/** Returns the election with its lists. Throws `DamagedImageError` if they are not those of its record. */
export function* rebuildElectionLists(
  { index, record, ceremony }: ElectionEntry,
  parts: ElectionParts,
): SlicedWork<ElectionState> {
  const { draft, administrator, tally } = record
  requireUndamaged('the draft', checkDraftForm(draft))

  const rolls = yield* rebuildRolls(record, parts)
  const lists: ElectionState = {
    ...createDraftElectionState(index, draft, administrator, ceremony),
    record,
    ...rolls,
    ...(yield* rebuildBoard(rolls.roll, parts, record)),
    ...(yield* rebuildVoterMixnetCiphertexts(rolls.roll, parts)),
    tickets: yield* rebuildTicketBook(parts),
  }
  const decodedTally = tally && requireUndamaged('the tally', decodeTally(draft.questions, tally))
  const loaded = withBeleniosElection(decodedTally === undefined ? lists : { ...lists, tally: decodedTally })

  if (record.tickets === undefined && parts.tickets.size > 0)
    throwDamagedState('tickets are stored, but the record has none')
  if (record.mixing === undefined && parts.numbers.size + parts.ciphertexts.size > 0)
    throwDamagedState('rankings are stored, but the record has none')
  // `updateRoots` recomputes the record's roots and counts from the loaded data, so this one comparison
  // checks them all.
  if (!equalBytes(hashElectionRecordCached(record), hashElectionRecordCached(updateRoots(loaded).record)))
    throwDamagedState('the record does not follow from the lists')
  return yield* rebuildMixnet(loaded, parts)
}

function* rebuildRolls(
  record: ElectionRecord,
  parts: ElectionParts,
): SlicedWork<Pick<ElectionState, 'rolls' | 'roll'>> {
  const expected = (record.roll === undefined ? 0 : 1) + record.rolls.length
  if (parts.chunks.size !== expected) throwDamagedState(`${parts.chunks.size} rolls, not ${expected}`)
  const rolls = record.rolls.map((progress) => rebuildPendingRoll(progress, parts))
  if (record.roll === undefined) return { rolls }

  const { registrar, isWeighted } = record.roll
  const chunks = parts.chunks.get(toHex(registrar)) ?? throwDamagedState('the roll is missing')
  const ordered = Array.from(
    { length: chunks.size },
    (_, i) => chunks.get(i) ?? throwDamagedState(`chunk ${i} of the roll is missing`),
  )
  const hashed: HashedChunk[] = []
  for (const [i, chunk] of ordered.entries()) {
    validateStoredRollChunk(chunk, i, { count: ordered.length, isWeighted })
    hashed.push(buildChunkTree(chunk))
    yield
  }

  const roll = buildRollFromChunks(hashed)
  if (!equalBytes(roll.root, record.roll.root)) throwDamagedState('the roll has another root')
  return { rolls, roll }
}

/**
 * Checks the size and the weights of a roll's chunk. Every chunk must be full, except that the last may be
 * shorter but not empty. Each weight must be 1, or from 1 to `MAX_TOTAL_WEIGHT` on a weighted roll.
 */
function validateStoredRollChunk(
  bytes: Uint8Array,
  index: number,
  { count, isWeighted }: { readonly count: number; readonly isWeighted: boolean },
): void {
  const { length } = bytes
  const fullBytes = CHUNK_ENTRIES * ENTRY_BYTES
  const isShortLast = index === count - 1 && length > 0 && length < fullBytes && length % ENTRY_BYTES === 0
  if (index >= count || !(length === fullBytes || isShortLast))
    throwDamagedState(`chunk ${index} of ${count} of a roll has ${length} bytes`)

  const maxWeight = isWeighted ? MAX_TOTAL_WEIGHT : 1n
  const view = new DataView(bytes.buffer, bytes.byteOffset, length)
  for (let end = ENTRY_BYTES; end <= length; end += ENTRY_BYTES) {
    const weight = view.getBigUint64(end - WEIGHT_BYTES, true)
    if (weight < 1n || weight > maxWeight) throwDamagedState(`a weight of ${weight} on a roll`)
  }
}

function rebuildPendingRoll(progress: RollProgress, parts: ElectionParts): PendingRoll {
  const { registrar, hash, isWeighted, chunks: count, signers } = progress
  const chunks = parts.chunks.get(toHex(registrar)) ?? throwDamagedState('a roll without chunks')
  let pending: PendingRoll = { ...newPendingRoll({ registrar, rollHash: hash, isWeighted, count }), signers }
  for (const [index, bytes] of chunks) {
    validateStoredRollChunk(bytes, index, { count, isWeighted })
    pending = requireUndamaged('a roll', addPendingChunk(pending, index, bytes))
  }
  return pending
}

function* rebuildBoard(
  roll: StoredRoll | undefined,
  { board, strikes: strikers }: ElectionParts,
  record: ElectionRecord,
): SlicedWork<
  Pick<
    ElectionState,
    'ballots' | 'seen' | 'counting' | 'voters' | 'voted' | 'further' | 'recent' | 'strikes' | 'withdrawn'
  >
> {
  const { paper, safeguards } = record
  const voters = roll?.voters ?? 0

  /** By index on the roll: the position of the voter's last ballot plus one, or 0 if there is none. */
  const lastPositions = new Uint32Array(voters)
  const rollIndexes = new Uint32Array(board.countBallots())
  const repeatVoters: number[] = []
  const ballots = yield* buildListInSlices(BOARD_DEPTH, board.countBallots(), (position) => {
    const ballot = board.findBallotAt(position) ?? throwDamagedState(`ballot ${position} is missing`)
    if (ballot.rollIndex >= voters) throwDamagedState('a ballot has a voter beyond the roll')
    if (lastPositions[ballot.rollIndex] !== 0) repeatVoters.push(ballot.rollIndex)
    lastPositions[ballot.rollIndex] = position + 1
    rollIndexes[position] = ballot.rollIndex
    return ballot.id
  })
  const idAt = (position: number): Uint8Array => board.findBallotAt(position)!.id
  const seen = yield* rebuildIdTrie(board)

  if (strikers.size > 0 && paper === undefined)
    throwDamagedState('strikes are stored, but the record has none')
  for (const voter of strikers.keys())
    if (voter >= voters) throwDamagedState('a strike has a voter beyond the roll')
  const strikes = yield* buildListInSlices(ROLL_DEPTH, voters, (voter) => {
    const strike = strikers.get(voter)
    return strike && concat(strike, new Uint8Array(32 - strike.length))
  })

  const struckOff = new Set<number>()
  for (const rollIndex of roll ? iterateStruckOffIndexes(roll, record, strikers) : [])
    if (struckOff.add(rollIndex).size % SLICE_VALUES === 0) yield
  const lastBallotOf = (voter: number) =>
    lastPositions[voter] === 0 ? undefined : idAt(lastPositions[voter]! - 1)
  const counting = yield* buildListInSlices(ROLL_DEPTH, voters, (voter) =>
    struckOff.has(voter) ? STRUCK_OFF : lastBallotOf(voter),
  )

  const voterAt = (position: number): number => rollIndexes[position]!
  return {
    ballots,
    seen,
    counting,
    voters: buildVoterIndexes(board.countBallots(), voterAt),
    recent: rebuildRecentBallots(
      safeguards?.minute ?? 0,
      safeguards?.minuteFrom ?? 0,
      board.countBallots(),
      voterAt,
    ),
    voted: withBits(EMPTY_BIT_SET, iterateVotedIndexes(lastPositions)),
    further: withRevotesCounted(NO_FURTHER_BALLOTS, repeatVoters),
    strikes,
    withdrawn: yield* buildListInSlices(ROLL_DEPTH, voters, (voter) =>
      struckOff.has(voter) ? lastBallotOf(voter) : undefined,
    ),
  }
}

/** Builds the trie of a complete board. It adds ids by their first byte, so each part is hashed only once. */
function* rebuildIdTrie(board: BoardParts): SlicedWork<IdTrie> {
  const byFirstByte: (number[] | undefined)[] = []
  for (let position = 0; position < board.countBallots(); position++) {
    const firstByte = board.findBallotAt(position)!.id[0]!
    byFirstByte[firstByte] ??= []
    byFirstByte[firstByte].push(position)
    if (position % SLICE_VALUES === 0) yield
  }

  let seen = EMPTY_TRIE
  for (const positions of byFirstByte) {
    if (positions === undefined) continue
    for (const [i, position] of positions.entries()) {
      const { id } = board.findBallotAt(position)!
      if (findStoredPosition(seen, id) !== undefined)
        throwDamagedState(`ballot ${position} is on the board twice`)
      seen = withIdInTrie(seen, id, position)
      if (i % SLICE_VALUES === 0) yield
    }
    trieRoot(seen)
  }
  return seen
}

/** Yields the indexes of all credentials that are revoked, or whose voters are struck off. */
function* iterateStruckOffIndexes(
  roll: StoredRoll,
  record: ElectionRecord,
  strikers: ReadonlyMap<number, Uint8Array>,
): Generator<number> {
  const findRollIndex = (credential: Uint8Array | undefined): number =>
    (credential && findIndexOnRoll(roll, credential)) ??
    throwDamagedState('a change of voters does not fit the roll')
  for (const { request } of madeChanges(record))
    if ('credential' in request.change) yield findRollIndex(request.change.credential)
  for (const [firstIndex, strike] of strikers)
    if (countBits(unpackStrikeEntry(strike).seats) >= record.draft.registrarThreshold)
      yield findRollIndex(currentCredential(record, rollEntryAt(roll, firstIndex).credential))
}

function* iterateVotedIndexes(lastPositions: Uint32Array): Generator<number> {
  for (let rollIndex = 0; rollIndex < lastPositions.length; rollIndex++)
    if (lastPositions[rollIndex] !== 0) yield rollIndex
}

function* rebuildTicketBook({ tickets }: ElectionParts): SlicedWork<TicketBook> {
  const knownTickets = new Set<string>()
  let book = emptyTicketBook()
  for (let from = 0; from < tickets.size; from += SLICE_VALUES) {
    const entries: [number, NamedTicket][] = []
    for (let number = from; number < Math.min(tickets.size, from + SLICE_VALUES); number++) {
      const bytes = tickets.get(number) ?? throwDamagedState(`named ticket ${number} is missing`)
      const entry = requireUndamaged(`named ticket ${number}`, decodeNamedTicket(bytes))
      const ticketHex = toHex(entry.ticket)
      if (knownTickets.has(ticketHex)) throwDamagedState(`ticket ${number} is there twice`)
      knownTickets.add(ticketHex)
      entries.push([number, entry])
    }
    book = withTicketBookEntries(book, entries)
    yield
  }
  return book
}

function withBeleniosElection(election: ElectionState): ElectionState {
  const { record, roll, ceremony } = election
  if (record.electionHash === undefined) return election
  if (roll === undefined || ceremony.step !== 'done')
    throwDamagedState('frozen without all keys and the roll')
  return { ...election, election: electionOf(record) ?? throwDamagedState('another election hash') }
}
