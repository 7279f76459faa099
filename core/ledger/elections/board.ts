/**
 * Presents an election's bulletin board as a Belenios archive (specification 4.4): all data and events so
 * far, in order. The board is append-only (T25), with one exception: when the election closes, the ballots of
 * struck-off voters are removed (sorting.ts).
 */

import { assert, equalBytes, toHex, unwrap } from '../../base/index.ts'
import * as belenios from '../../election/index.ts'
import { anyDecryptionJson, anyResultJson, shuffleJson } from '../../election/internal.ts'
import { hasFinalTally } from '../changes/course.ts'
import { BOARD_DEPTH, ROLL_DEPTH } from '../limits.ts'
import { castTallyJson } from '../mixing/mixnet.ts'
import { rollTextLength, rollTexts } from '../roll/roll.ts'
import { voterAt } from '../roll/voter-places.ts'
import { type ElectionState, isStruckOff } from '../state/election-state.ts'
import { EMPTY_TRIE } from '../state/id-trie.ts'
import { listFrom, listRoot, valueAt, valuesOf, zeroList } from '../state/list-tree.ts'
import { findElection, type State } from '../state/state.ts'
import type { ElectionRecord } from '../types.ts'
import { resultOf } from './result.ts'
import { sortedBallots } from './sorting.ts'
import { trusteesOf } from './trustees.ts'

/** Returns the timestamp for an archive's header: the election's opening time in whole seconds since 1970. */
export function archiveTimestamp(record: ElectionRecord): number {
  return Math.floor(record.draft.opensAt / 1000)
}

/** Returns the ids of all ballots in board order, including those of voters struck off. */
export function boardIds(state: State, uuid: string): Iterable<Uint8Array> {
  const election = findElection(state, uuid)
  return election === undefined ? [] : valuesOf(election.ballots)
}

/**
 * Yields the ballots that were removed from the board when the election closed, because their voters are
 * struck off. Searches the list of all ballots from position `from` up to, but not including, `to`.
 */
export function* leftOutBallots(
  state: State,
  uuid: string,
  from = 0,
  to: number = Number.POSITIVE_INFINITY,
): Iterable<{ readonly position: number; readonly id: Uint8Array }> {
  const found = findElection(state, uuid)
  if (found === undefined || (found.record.paper?.leftOut ?? 0) === 0) return
  const end = Math.min(to, sortedBallots(found.record))
  for (let position = from; position < end; position++)
    if (isStruckOff(found, voterAt(found.voters, position)))
      yield { position, id: valueAt(found.ballots, position) }
}

export function ballotsRootOf(ids: Pick<readonly Uint8Array[], 'length' | 'at'>): Uint8Array {
  return listRoot(listFrom(BOARD_DEPTH, ids.length, (position) => ids.at(position)))
}

/**
 * Yields an election's whole board as archive entries. Yields nothing if the election has not opened yet. The
 * callback `ballot` loads a ballot by its id.
 */
export async function* boardEntries(
  state: State,
  uuid: string,
  ballot: (id: Uint8Array) => Promise<belenios.AnyBallot>,
): AsyncIterable<belenios.ArchiveEntry> {
  const text = async (id: Uint8Array): Promise<string> => {
    const content = await ballot(id)
    assert(equalBytes(belenios.ballotId(content), id), `the ballot given is the one asked for: ${toHex(id)}`)
    return belenios.anyBallotJson(content)
  }
  for await (const entry of boardStream(state, uuid, text))
    yield entry.kind === 'long'
      ? { kind: 'data', json: [...entry.texts].join('') }
      : { kind: entry.kind, json: entry.json }
}

/**
 * Streams the same entries as {@link boardEntries}, but yields the roll in pieces, for slow readers. `text`
 * returns a ballot's JSON, given its id.
 */
export function boardStream(
  state: State,
  uuid: string,
  text: (id: Uint8Array) => Promise<string>,
): AsyncIterable<belenios.HashedEntry | belenios.LongEntry> {
  const found = findElection(state, uuid)
  return found?.record.board === undefined ? NO_ENTRIES : entriesOf(withoutVotes(found), text)
}

const NO_ENTRIES: AsyncIterable<never> = {
  [Symbol.asyncIterator]: () => ({ next: async () => ({ done: true, value: undefined }) }),
}

/**
 * If the election is open, returns a copy without the tables of ballot ids and struck-off voters. The ledger
 * makes new versions of these tables as ballots arrive. A slow stream that held on to the old versions would
 * keep them in memory.
 */
function withoutVotes(found: ElectionState): ElectionState {
  return found.record.phase === 'open'
    ? { ...found, seen: EMPTY_TRIE, counting: zeroList(ROLL_DEPTH), strikes: zeroList(ROLL_DEPTH) }
    : found
}

async function* entriesOf(
  found: ElectionState,
  text: (id: Uint8Array) => Promise<string>,
): AsyncGenerator<belenios.HashedEntry | belenios.LongEntry> {
  const { board } = found.record
  const chain = eventChain()
  yield* setupEntries(found, chain)
  for (const id of keptBallots(found)) {
    yield data(await text(id), id)
    yield chain.event('Ballot', id)
  }
  if (hasFinalTally(found.record)) yield* tallyEntries(found, chain)
  const head = chain.head()
  assert(
    head !== undefined && board !== undefined && equalBytes(head.hash, board.hash),
    'the board ends in the head that the record has',
  )
}

/**
 * Yields the ballots on the Belenios board. A closed board omits the ballots of voters who are struck off.
 */
function* keptBallots(found: ElectionState): Iterable<Uint8Array> {
  const { record, ballots, voters } = found
  const isWhole = (record.paper?.leftOut ?? 0) === 0
  const length = sortedBallots(record)
  for (let position = 0; position < length; position++)
    if (isWhole || !isStruckOff(found, voterAt(voters, position))) yield valueAt(ballots, position)
}

interface EventChain {
  event(type: belenios.EventType, payload?: Uint8Array): belenios.HashedEntry
  head(): belenios.BoardHead | undefined
}

function eventChain(): EventChain {
  let head: belenios.BoardHead | undefined
  return {
    event: (type, payload) => {
      const next = belenios.nextEvent(head, type, payload)
      head = next.head
      return { kind: 'event', json: next.json, hash: next.head.hash }
    },
    head: () => head,
  }
}

function data(json: string, hash: Uint8Array = belenios.payloadHash(json)): belenios.HashedEntry {
  return { kind: 'data', json, hash }
}

function* setupEntries(
  found: ElectionState,
  chain: EventChain,
): Iterable<belenios.HashedEntry | belenios.LongEntry> {
  const { election, roll, record, ceremony } = found
  assert(
    election !== undefined && roll !== undefined && record.roll !== undefined,
    'an election that was opened has its key and roll',
  )
  const trustees = belenios.trusteesJson(trusteesOf(record.draft, ceremony))
  yield data(election.json)
  yield data(trustees)
  const { hash, isWeighted } = record.roll
  yield { kind: 'long', hash, length: rollTextLength(roll, isWeighted), texts: rollTexts(roll, isWeighted) }
  const setup = belenios.setupJson(election.hash, belenios.payloadHash(trustees), record.roll.hash)
  yield data(setup)
  yield chain.event('Setup', belenios.payloadHash(setup))
}

function* tallyEntries(election: ElectionState, chain: EventChain): Iterable<belenios.HashedEntry> {
  const { record, mixnet } = election
  const { questions } = record.draft
  yield chain.event('EndBallots')
  const json = castTallyJson(election)
  yield data(json)
  const sized = belenios.sizedTallyJson(record.voted, record.votedWeight, belenios.payloadHash(json))
  yield data(sized)
  yield chain.event('EncryptedTally', belenios.payloadHash(sized))
  for (const [i, shuffle] of (mixnet?.shuffles ?? []).entries())
    yield* ownedEntries('Shuffle', record.mixing!.shuffles[i]!.owner, shuffleJson(shuffle), chain)
  if (record.mixing?.turn === 0) yield chain.event('EndShuffles')
  for (const [i, { owner, decryption }] of record.decryptions.entries()) {
    const partial = mixnet?.decryptions[i] ?? unwrap(belenios.decodePartialDecryption(decryption))
    yield* ownedEntries('PartialDecryption', owner, anyDecryptionJson(questions, partial), chain)
  }
  const counted = resultOf(record)
  if (counted === undefined) return
  const result = anyResultJson(questions, counted)
  yield data(result)
  yield chain.event('Result', belenios.payloadHash(result))
}

/**
 * Yields the archive entries for a trustee's shuffle or decryption: its JSON, a payload that names the
 * trustee, and the event.
 */
function* ownedEntries(
  type: belenios.EventType,
  owner: number,
  json: string,
  chain: EventChain,
): Iterable<belenios.HashedEntry> {
  yield data(json)
  const owned = belenios.ownedDecryptionJson(owner, belenios.payloadHash(json))
  yield data(owned)
  yield chain.event(type, belenios.payloadHash(owned))
}
