/**
 * Presents an election's bulletin board as a Belenios archive (specification 4.4): all data and events so
 * far, in order. The board is append-only (T25), with one exception: when the election closes, the ballots of
 * struck-off voters are removed (sorting.ts), and all others if they stay sealed (mixing/sealing.ts).
 */

import { assert } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { unwrap } from '../../base/result.ts'
import type { HashedEntry, LongEntry } from '../../election/archive/archive.ts'
import { nextEvent, ownedDecryptionJson, payloadHash, setupJson } from '../../election/archive/events.ts'
import { trusteesJson } from '../../election/dkg/trustee-keys.ts'
import { decodePartialDecryption } from '../../election/formats/decryption-ssz.ts'
import { anyDecryptionJson, anyResultJson } from '../../election/formats/tally-json.ts'
import { shuffleJson } from '../../election/mixnet/shuffle.ts'
import { sizedTallyJson } from '../../election/tally/encrypted-tally.ts'
import type { BoardHead, EventType } from '../../election/types.ts'
import { BOARD_DEPTH, ROLL_DEPTH } from '../limits.ts'
import { formatUnshuffledTally } from '../mixing/mixnet.ts'
import { loadReviewedFiles } from '../mixing/review-files.ts'
import type { LoadPiece } from '../mixing/review-job.ts'
import { countLeftOutBallots, hasFinalTally } from '../record/course.ts'
import { resultOf } from '../record/result.ts'
import { buildBeleniosTrustees } from '../record/trustees.ts'
import { type ElectionState, isVoterLeftOut } from '../state/election-state.ts'
import { iterateRollJsonChunks, measureRollJsonLength } from '../state/roll.ts'
import { requireElectionLists, type State } from '../state/state.ts'
import { voterIndexAt } from '../state/voter-indexes.ts'
import { EMPTY_TRIE } from '../trees/id-trie.ts'
import {
  buildListFromGetter,
  computeMerkleListRoot,
  copyListValueAt,
  createZeroMerkleList,
} from '../trees/list-tree.ts'
import type { ElectionRecord, ReviewedWork } from '../types.ts'
import { countBoardRebuildProgress } from './sorting.ts'

/** Returns the timestamp for an archive's header: the election's opening time in whole seconds since 1970. */
export function archiveTimestamp(record: ElectionRecord): number {
  return Math.floor(record.draft.opensAt / 1000)
}

/**
 * Yields the ballots that were removed from the board when the election closed, because they are struck off
 * or sealed. Searches the list of all ballots from position `from` up to, but not including, `to`.
 */
export function* leftOutBallots(
  state: State,
  uuid: string,
  from = 0,
  to: number = Number.POSITIVE_INFINITY,
): Iterable<{ readonly position: number; readonly id: Uint8Array }> {
  const election = requireElectionLists(state, uuid)
  if (election === undefined || countLeftOutBallots(election.record) === 0) return

  const end = Math.min(to, countBoardRebuildProgress(election.record))
  for (let position = from; position < end; position++)
    if (isVoterLeftOut(election, voterIndexAt(election.voters, position)))
      yield { position, id: copyListValueAt(election.ballots, position) }
}

export function ballotsRootOf(ids: Pick<readonly Uint8Array[], 'length' | 'at'>): Uint8Array {
  return computeMerkleListRoot(buildListFromGetter(BOARD_DEPTH, ids.length, (position) => ids.at(position)))
}

/**
 * Streams the board as archive entries, and long files in chunks, for slow readers. `text`
 * returns a ballot's JSON, given its id.
 */
export function boardStream(
  state: State,
  uuid: string,
  text: (id: Uint8Array) => Promise<string>,
  piece?: LoadPiece,
): AsyncIterable<HashedEntry | LongEntry> {
  const election = requireElectionLists(state, uuid)
  return election?.record.board === undefined
    ? streamNothing()
    : streamBoardEntries(withoutBallotLookupTables(election), text, piece)
}

async function* streamNothing(): AsyncIterable<never> {}

/**
 * If the election is open, returns a copy without the tables of ballot ids and struck-off voters. The ledger
 * makes new versions of these tables as ballots arrive. A slow stream that held on to the old versions would
 * keep them in memory.
 */
function withoutBallotLookupTables(election: ElectionState): ElectionState {
  return election.record.phase === 'open'
    ? {
        ...election,
        seen: EMPTY_TRIE,
        counting: createZeroMerkleList(ROLL_DEPTH),
        strikes: createZeroMerkleList(ROLL_DEPTH),
      }
    : election
}

async function* streamBoardEntries(
  election: ElectionState,
  loadBallotJson: (id: Uint8Array) => Promise<string>,
  loadPiece: LoadPiece | undefined,
): AsyncGenerator<HashedEntry | LongEntry> {
  const { board } = election.record
  const chain = createEventChain()
  yield* iterateSetupEntries(election, chain)
  for (const id of iterateArchiveBallotIds(election)) {
    yield createDataEntry(await loadBallotJson(id), id)
    yield chain.event('Ballot', id)
  }
  if (hasFinalTally(election.record)) yield* streamTallyingEntries(election, chain, loadPiece)

  const head = chain.head()
  assert(
    head !== undefined && board !== undefined && equalBytes(head.hash, board.hash),
    'the board ends in the head that the record has',
  )
}

/**
 * Yields the ballots on the Belenios board. A closed board omits the ballots of voters who are struck off.
 */
function* iterateArchiveBallotIds(election: ElectionState): Iterable<Uint8Array> {
  const { record, ballots, voters } = election
  const isWhole = countLeftOutBallots(record) === 0
  const length = countBoardRebuildProgress(record)
  for (let position = 0; position < length; position++)
    if (isWhole || !isVoterLeftOut(election, voterIndexAt(voters, position)))
      yield copyListValueAt(ballots, position)
}

interface EventChain {
  event(type: EventType, payload?: Uint8Array): HashedEntry
  head(): BoardHead | undefined
}

function createEventChain(from?: BoardHead): EventChain {
  let head = from
  return {
    event: (type, payload) => {
      const next = nextEvent(head, type, payload)
      head = next.head
      return { kind: 'event', json: next.json, hash: next.head.hash }
    },
    head: () => head,
  }
}

function createDataEntry(json: string, hash: Uint8Array = payloadHash(json)): HashedEntry {
  return { kind: 'data', json, hash }
}

function* iterateSetupEntries(election: ElectionState, chain: EventChain): Iterable<HashedEntry | LongEntry> {
  const { election: prepared, roll, record, ceremony } = election
  assert(
    prepared !== undefined && roll !== undefined && record.roll !== undefined,
    'an election that was opened has its key and roll',
  )

  const trustees = trusteesJson(buildBeleniosTrustees(record.draft, ceremony))
  yield createDataEntry(prepared.json)
  yield createDataEntry(trustees)

  const { hash, isWeighted } = record.roll
  yield {
    kind: 'long',
    hash,
    length: measureRollJsonLength(roll, isWeighted),
    texts: iterateRollJsonChunks(roll, isWeighted),
  }

  const setup = setupJson(prepared.hash, payloadHash(trustees), record.roll.hash)
  yield createDataEntry(setup)
  yield chain.event('Setup', payloadHash(setup))
}

type Work = Pick<ReviewedWork, 'kind' | 'owner'>

/** Yields the files of the tally, the shuffles, the decryptions and the result, each with its events. */
async function* streamTallyingEntries(
  election: ElectionState,
  chain: EventChain,
  loadPiece: LoadPiece | undefined,
): AsyncIterable<HashedEntry | LongEntry> {
  const { record } = election
  const files =
    record.review === undefined
      ? iterateTallyingFiles(election)
      : loadPiece && loadReviewedFiles(election, loadPiece)
  assert(files !== undefined, 'the board of a large count is read with a loader for its pieces')

  for await (const [work, file] of files) {
    if (work.kind === 'tally') yield chain.event('EndBallots')
    yield file
    yield* appendTallyingEvents(record, work, file.hash, chain)
  }
}

function* iterateTallyingFiles(election: ElectionState): Iterable<readonly [Work, HashedEntry]> {
  const { record, mixnet } = election
  const { questions } = record.draft
  yield [{ kind: 'tally', owner: 0 }, createDataEntry(formatUnshuffledTally(election))]

  for (const [i, shuffle] of (mixnet?.shuffles ?? []).entries())
    yield [
      { kind: 'shuffle', owner: record.mixing!.shuffles[i]!.owner },
      createDataEntry(shuffleJson(shuffle)),
    ]

  for (const [i, { owner, decryption }] of record.decryptions.entries()) {
    const partial = mixnet?.decryptions[i] ?? unwrap(decodePartialDecryption(decryption))
    yield [{ kind: 'decryption', owner }, createDataEntry(anyDecryptionJson(questions, partial))]
  }

  const counted = resultOf(record)
  if (counted !== undefined)
    yield [{ kind: 'result', owner: 0 }, createDataEntry(anyResultJson(questions, counted))]
}

const EVENT_OF = { tally: 'EncryptedTally', shuffle: 'Shuffle', decryption: 'PartialDecryption' } as const

/** Extends `chain`, and returns the entries that follow a work's file: its payload and its events. */
function appendTallyingEvents(
  { voted, votedWeight, mixing }: ElectionRecord,
  { kind, owner }: Work,
  file: Uint8Array,
  chain: EventChain,
): readonly HashedEntry[] {
  if (kind === 'result') return [chain.event('Result', file)]

  const payload = createDataEntry(
    kind === 'tally' ? sizedTallyJson(voted, votedWeight, file) : ownedDecryptionJson(owner, file),
  )
  const entries = [payload, chain.event(EVENT_OF[kind], payload.hash)]

  const isLastShuffle = kind === 'shuffle' && mixing?.turn === 0 && mixing.shuffles.at(-1)?.owner === owner
  return isLastShuffle ? [...entries, chain.event('EndShuffles')] : entries
}

/** Computes the head of a reviewed count's board from its event `EndBallots` and the accepted work. */
export function headAfterReview(record: ElectionRecord, endOfBallots: BoardHead): BoardHead {
  const chain = createEventChain(endOfBallots)
  for (const work of record.review?.accepted ?? [])
    if (work.outcome !== undefined) appendTallyingEvents(record, work, work.outcome.hash, chain)
  return chain.head() ?? endOfBallots
}
