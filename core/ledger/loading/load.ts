/**
 * Rebuilds the state from its stored entries (image.ts). Every root is recomputed and compared with its
 * stored value. An election's roots are stored in its record, and the state root is stored in the entry for
 * the last block. If any root differs, loading fails with `state-damaged`.
 */

import { concat, equalBytes, ok, type Refusal, type Result, refuse, toHex } from '../../base/index.ts'
import { decodeTally } from '../../election/index.ts'
import { checkDraftForm } from '../drafts/draft.ts'
import { convictionOf } from '../governance/evidence.ts'
import { genesisState, RELEASE } from '../kinds/release.ts'
import { BOARD_DEPTH, CHUNK_ENTRIES, MAX_TOTAL_WEIGHT, MAX_VALIDATORS, ROLL_DEPTH } from '../limits.ts'
import { strikeIn } from '../paper/paper.ts'
import { strikersCount } from '../paper/waiting-strikes.ts'
import type { Release } from '../protocol-version.ts'
import { electionOf } from '../record/belenios-election.ts'
import { ceremonyRoot, decodeCeremony } from '../record/ceremony-ssz.ts'
import { currentCredential, madeChanges } from '../record/course.ts'
import { decodeRecord, recordRoot } from '../record/record.ts'
import { decodeAmendments } from '../state/amendments.ts'
import { type ElectionState, newElection, STRUCK_OFF, sealed } from '../state/election-state.ts'
import { decodeConviction } from '../state/evidence-ssz.ts'
import { NO_FURTHER_BALLOTS, withFurther } from '../state/further-ballots.ts'
import { decodeGovernance } from '../state/governance-ssz.ts'
import { newPendingRoll, type PendingRoll, withChunk } from '../state/pending-roll.ts'
import { NO_PLACES, withPlaces } from '../state/place-set.ts'
import { loadRecent } from '../state/recent-ballots.ts'
import {
  buildRoll,
  ENTRY_BYTES,
  hashedChunk,
  placeOf,
  type Roll,
  rollEntry,
  weightIn,
} from '../state/roll.ts'
import { type State, stateRoot, withConvicted, withElection, withKeysAt } from '../state/state.ts'
import {
  decodeNamedTicket,
  emptyBook,
  type NamedTicket,
  type TicketBook,
  withTickets,
} from '../state/ticket-book.ts'
import { votersFrom } from '../state/voter-places.ts'
import { EMPTY_TRIE, type IdTrie, positionOf, withId } from '../trees/id-trie.ts'
import { listFrom } from '../trees/list-tree.ts'
import type { Ceremony, ElectionRecord, Genesis, RollProgress } from '../types.ts'
import { Damage, damaged, type ElectionParts, ImageParts, sound } from './image-parts.ts'
import { loadNumbers, withMixnet } from './load-mixnet.ts'

type Loaded = Result<State, Refusal<'state-damaged'>>

/**
 * Loads the state from its stored entries. For each key, `entries` has the last value that a finalised block
 * wrote.
 */
export function loadState(
  genesis: Genesis,
  networkId: Uint8Array,
  entries: Iterable<readonly [Uint8Array, Uint8Array]>,
  release: Release = RELEASE,
): Loaded {
  const parts = new ImageParts()
  try {
    for (const [key, value] of entries) parts.take(key, value)
    return ok(load(genesisState(genesis, networkId, release), parts))
  } catch (error) {
    return refusalOf(error)
  }
}

/**
 * Loads the state like {@link loadState}, from entries that arrive one by one, so that they are never all in
 * memory. Errors thrown by `entries` are not caught.
 */
export async function loadStateFrom(
  genesis: Genesis,
  networkId: Uint8Array,
  entries: AsyncIterable<readonly [Uint8Array, Uint8Array]>,
  release: Release = RELEASE,
): Promise<Loaded> {
  const parts = new ImageParts()
  try {
    for await (const [key, value] of entries) parts.take(key, value)
    return ok(load(genesisState(genesis, networkId, release), parts))
  } catch (error) {
    return refusalOf(error)
  }
}

function refusalOf(error: unknown): Loaded {
  if (error instanceof Damage) return refuse('state-damaged', error.message)
  throw error
}

function load(before: State, { head, elections, convicted, governance, amendments }: ImageParts): State {
  let state = before
  if (head === undefined) {
    if (elections.size > 0 || convicted.size > 0 || governance !== undefined || amendments !== undefined)
      damaged('there are elections, convictions or motions and no head')
    return state
  }
  for (let index = 0; index < head.elections; index++) {
    const parts = elections.get(index) ?? damaged(`election ${index} is missing`)
    try {
      state = withElection(state, loadElection(index, parts))
    } catch (error) {
      throw error instanceof Damage ? new Damage(`election ${index}: ${error.message}`) : error
    }
  }
  if (elections.size !== head.elections) damaged(`${elections.size} elections, not ${head.elections}`)
  const { height, id, time } = head
  if (amendments !== undefined)
    state = withInside(state, { amendments: sound('amendments', decodeAmendments(amendments)) })
  state = loadConvictions(withKeysAt(state, height + 1), convicted)
  // Motions and approvals are not checked again, because the state root covers them.
  if (governance !== undefined)
    state = withInside(state, { governance: sound('governance', decodeGovernance(governance)) })
  if (height < 1 || time <= before.genesis.time) damaged('the head is not after the genesis')
  if (!equalBytes(stateRoot(state), head.stateRoot))
    damaged(`the state root is ${toHex(stateRoot(state))}, not ${toHex(head.stateRoot)}`)
  return { ...state, head: { height, id, time } }
}

function withInside(state: State, changes: Partial<State['inside']>): State {
  return { ...state, inside: { ...state.inside, ...changes } }
}

/**
 * Loads the convictions without verifying the evidence again, because the state root covers them. A convicted
 * key may be in no amendment, because a decision can drop an accepted admission [M6].
 */
function loadConvictions(state: State, convicted: ReadonlyMap<number, Uint8Array>): State {
  if (convicted.size > MAX_VALIDATORS) damaged(`there are ${convicted.size} convictions`)
  let next = state
  for (let place = 0; place < convicted.size; place++) {
    const bytes = convicted.get(place) ?? damaged(`conviction ${place} is missing`)
    const conviction = sound(`conviction ${place}`, decodeConviction(bytes))
    if (convictionOf(next, conviction.validator) !== undefined)
      damaged(`conviction ${place} is of a key that is convicted already`)
    next = withConvicted(next, conviction)
  }
  return next
}

function loadElection(index: number, parts: ElectionParts): ElectionState {
  const stored = sound('record', decodeRecord(parts.record ?? damaged('no record')))
  // The companion is not checked again, because the state root covers it.
  const record = parts.companion === undefined ? stored : { ...stored, companion: parts.companion }
  const { draft, administrator } = record
  sound('the draft', checkDraftForm(draft))
  const rolls = loadRolls(record, parts)
  const base: ElectionState = {
    ...newElection(index, draft, administrator, loadCeremony(record, parts)),
    record,
    ...rolls,
    ...loadBoard(rolls.roll, parts, record),
    ...loadNumbers(rolls.roll, parts),
    tickets: loadTickets(parts),
  }
  const keyed = withBelenios(base)
  const counted =
    record.tally === undefined
      ? keyed
      : { ...keyed, tally: sound('the tally', decodeTally(draft.questions, record.tally)) }
  const loaded = withMixnet(counted, parts)
  if (record.tickets === undefined && parts.tickets.size > 0) damaged('tickets are named by nobody')
  // `sealed` recomputes the record's roots and counts from the loaded data, so this one comparison checks
  // them all.
  if (!equalBytes(recordRoot(sealed(loaded).record), recordRoot(record)))
    damaged('the record does not follow from the lists')
  return loaded
}

/** Loads the ceremony without verifying its content again, because the state root covers it. */
function loadCeremony(record: ElectionRecord, parts: ElectionParts): Ceremony {
  const ceremony = sound('the ceremony', decodeCeremony(parts.ceremony ?? damaged('no ceremony')))
  return equalBytes(ceremonyRoot(ceremony), record.ceremonyRoot)
    ? ceremony
    : damaged('the ceremony has another root')
}

function loadRolls(
  record: ElectionRecord,
  parts: ElectionParts,
): { readonly rolls: readonly PendingRoll[]; readonly roll?: Roll } {
  const expected = (record.roll === undefined ? 0 : 1) + record.rolls.length
  if (parts.chunks.size !== expected) damaged(`${parts.chunks.size} rolls, not ${expected}`)
  const rolls = record.rolls.map((progress) => loadPending(progress, parts))
  if (record.roll === undefined) return { rolls }
  const { registrar, isWeighted } = record.roll
  const chunks = parts.chunks.get(toHex(registrar)) ?? damaged('the roll is missing')
  const ordered = Array.from(
    { length: chunks.size },
    (_, i) => chunks.get(i) ?? damaged(`chunk ${i} of the roll is missing`),
  )
  for (const [i, chunk] of ordered.entries()) checkChunk(chunk, i, { count: ordered.length, isWeighted })
  const roll = buildRoll(ordered.map(hashedChunk))
  if (!equalBytes(roll.root, record.roll.root)) damaged('the roll has another root')
  return { rolls, roll }
}

/**
 * Checks the size and the weights of a roll's chunk. Every chunk must be full, except that the last may be
 * shorter but not empty. Each weight must be 1, or from 1 to `MAX_TOTAL_WEIGHT` on a weighted roll.
 */
function checkChunk(
  bytes: Uint8Array,
  index: number,
  { count, isWeighted }: { readonly count: number; readonly isWeighted: boolean },
): void {
  const { length } = bytes
  const full = CHUNK_ENTRIES * ENTRY_BYTES
  const isLast = index === count - 1 && length > 0 && length < full && length % ENTRY_BYTES === 0
  if (index >= count || !(length === full || isLast))
    damaged(`chunk ${index} of ${count} of a roll has ${length} bytes`)
  const most = isWeighted ? MAX_TOTAL_WEIGHT : 1n
  for (let entry = 0; entry < length / ENTRY_BYTES; entry++) {
    const weight = weightIn(bytes, entry)
    if (weight < 1n || weight > most) damaged(`a weight of ${weight} on a roll`)
  }
}

function loadPending(progress: RollProgress, parts: ElectionParts): PendingRoll {
  const { registrar, hash, isWeighted, chunks: count, signers } = progress
  const found = parts.chunks.get(toHex(registrar)) ?? damaged('a roll without chunks')
  let pending: PendingRoll = { ...newPendingRoll({ registrar, rollHash: hash, isWeighted, count }), signers }
  for (const [index, bytes] of found) {
    checkChunk(bytes, index, { count, isWeighted })
    pending = sound('a roll', withChunk(pending, index, bytes))
  }
  return pending
}

function loadBoard(
  roll: Roll | undefined,
  { board, strikes: strikers }: ElectionParts,
  record: ElectionRecord,
): Pick<
  ElectionState,
  'ballots' | 'seen' | 'counting' | 'voters' | 'voted' | 'further' | 'recent' | 'strikes' | 'withdrawn'
> {
  const { paper, safeguards } = record
  const voters = roll?.voters ?? 0
  /** By place on the roll: the position of the voter's last ballot plus one, or 0 if there is none. */
  const last = new Uint32Array(voters)
  const again: number[] = []
  const ballots = listFrom(BOARD_DEPTH, board.length(), (position) => {
    const ballot = board.at(position) ?? damaged(`ballot ${position} is missing`)
    if (ballot.place >= voters) damaged('a ballot is from nobody on the roll')
    if (last[ballot.place] !== 0) again.push(ballot.place)
    last[ballot.place] = position + 1
    return ballot.id
  })
  const idAt = (position: number): Uint8Array => board.at(position)!.id
  let seen: IdTrie = EMPTY_TRIE
  for (let position = 0; position < board.length(); position++) {
    const id = idAt(position)
    if (positionOf(seen, id) !== undefined) damaged(`ballot ${position} is on the board twice`)
    seen = withId(seen, id, position)
  }
  if (strikers.size > 0 && paper === undefined) damaged('voters are struck off by nobody')
  for (const voter of strikers.keys()) if (voter >= voters) damaged('nobody on the roll is struck off')
  const strikes = listFrom(ROLL_DEPTH, voters, (voter) => {
    const by = strikers.get(voter)
    return by && concat(by, new Uint8Array(32 - by.length))
  })
  const marked = new Set(roll && markedPlaces(roll, record, strikers))
  const lastOf = (voter: number) => (last[voter] === 0 ? undefined : idAt(last[voter]! - 1))
  const counting = listFrom(ROLL_DEPTH, voters, (voter) => (marked.has(voter) ? STRUCK_OFF : lastOf(voter)))
  const voterAt = (position: number): number => board.at(position)!.place
  return {
    ballots,
    seen,
    counting,
    voters: votersFrom(board.length(), voterAt),
    recent: loadRecent(safeguards?.minute ?? 0, safeguards?.minuteFrom ?? 0, board.length(), voterAt),
    voted: withPlaces(NO_PLACES, placesIn(last)),
    further: withFurther(NO_FURTHER_BALLOTS, again),
    strikes,
    withdrawn: listFrom(ROLL_DEPTH, voters, (voter) => (marked.has(voter) ? lastOf(voter) : undefined)),
  }
}

/** Yields the places of all credentials that are revoked, or whose voters are struck off. */
function* markedPlaces(
  roll: Roll,
  record: ElectionRecord,
  strikers: ReadonlyMap<number, Uint8Array>,
): Generator<number> {
  const place = (credential: Uint8Array | undefined): number =>
    (credential && placeOf(roll, credential)) ?? damaged('a change of voters does not fit the roll')
  for (const { request } of madeChanges(record))
    if ('credential' in request.change) yield place(request.change.credential)
  for (const [first, by] of strikers)
    if (strikersCount(strikeIn(by).seats) >= record.draft.registrarThreshold)
      yield place(currentCredential(record, rollEntry(roll, first).credential))
}

function* placesIn(last: Uint32Array): Generator<number> {
  for (let place = 0; place < last.length; place++) if (last[place] !== 0) yield place
}

function loadTickets({ tickets }: ElectionParts): TicketBook {
  const known = new Set<string>()
  const entries = Array.from({ length: tickets.size }, (_, number): readonly [number, NamedTicket] => {
    const bytes = tickets.get(number) ?? damaged(`named ticket ${number} is missing`)
    const entry = sound(`named ticket ${number}`, decodeNamedTicket(bytes))
    const text = toHex(entry.ticket)
    if (known.has(text)) damaged(`ticket ${number} is there twice`)
    known.add(text)
    return [number, entry]
  })
  return withTickets(emptyBook(), entries)
}

function withBelenios(election: ElectionState): ElectionState {
  const { record, roll, ceremony } = election
  if (record.electionHash === undefined) return election
  if (roll === undefined || ceremony.step !== 'done') damaged('frozen without all keys and the roll')
  return { ...election, election: electionOf(record) ?? damaged('another election hash') }
}
