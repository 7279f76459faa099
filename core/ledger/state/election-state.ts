/**
 * The state of one election: its record, and the full data that the record's Merkle roots commit to. It is
 * immutable, and a new version shares everything that did not change. While a block is being executed, the
 * record's roots, counters and tally are out of date. The function `sealed` updates them once, at the end of
 * the block.
 */
import { assert, changed, equalBytes, present } from '../../base/index.ts'
import { decodePoint, type Point } from '../../crypto/index.ts'
import * as belenios from '../../election/index.ts'
import type { Shuffle } from '../../election/internal.ts'
import { newCeremony } from '../ceremony/ceremony.ts'
import { ceremonyRoot } from '../ceremony/ceremony-ssz.ts'
import type { CeremonyMoment } from '../ceremony/ceremony-time.ts'
import { trusteesOf } from '../elections/trustees.ts'
import { BOARD_DEPTH, ROLL_DEPTH } from '../limits.ts'
import { type CastNumbers, NO_NUMBERS } from '../mixing/cast-numbers.ts'
import { ZERO_ROOT } from '../proofs/merkle.ts'
import { type PendingRoll, progressOf } from '../roll/pending-roll.ts'
import { hasPlace, NO_PLACES, type PlaceSet, withPlaces } from '../roll/place-set.ts'
import type { Roll } from '../roll/roll.ts'
import { NO_VOTERS, withVoters } from '../roll/voter-places.ts'
import { emptyBook, type TicketBook } from '../tickets/ticket-book.ts'
import { NO_RECENT_BALLOTS, type RecentBallots } from '../transactions/ballot-rate.ts'
import type { Ceremony, ElectionDraft, ElectionRecord } from '../types.ts'
import { EMPTY_TRIE, type IdTrie, positionOf, trieRoot, withIds } from './id-trie.ts'
import {
  type ListTree,
  listRoot,
  valueAt,
  viewAt,
  withValues,
  withValuesFrom,
  zeroList,
} from './list-tree.ts'

/** Marks a struck-off voter in the list of ballots that count (`counting`). No ballot has this id. */
export const STRUCK_OFF: Uint8Array = new Uint8Array(32).fill(255)

/** The ciphertexts, shuffles and decryptions of an election's mixnet. The record has only their hashes. */
export interface Mixnet {
  /** The ciphertexts as they were when voting closed, with one row for each ranking or grading question. */
  readonly rows: readonly (readonly belenios.EncodedCiphertext[])[]
  readonly shuffles: readonly Shuffle[]
  /**
   * The parts that have arrived so far for shuffles and decryptions that are still incomplete. The key is the
   * trustee's owner number in Belenios (trustees.ts).
   */
  readonly parts: ReadonlyMap<number, readonly Uint8Array[]>
  /** The accepted partial decryptions, in the same order as the record's `decryptions`. */
  readonly decryptions: readonly belenios.PartialDecryption[]
}

export interface ElectionState {
  /** The index of this election in the state's list of elections. */
  readonly index: number
  readonly record: ElectionRecord
  readonly ceremony: Ceremony
  /**
   * The rolls that registrars are publishing, in the order in which their first chunks arrived. Empty once a
   * roll is accepted.
   */
  readonly rolls: readonly PendingRoll[]
  readonly roll?: Roll
  /** The Belenios election. Present from the phase `frozen` on. */
  readonly election?: belenios.AnyElection
  /** Ballot ids in board order. */
  readonly ballots: ListTree
  /**
   * Maps a ballot id to its position on the board. Has every ballot ever accepted, including replaced ones
   * (T14).
   */
  readonly seen: IdTrie
  /** For each place on the roll, the id of the ballot that counts, or zeros if no ballot counts. */
  readonly counting: ListTree
  /** For each ballot on the board, its voter's place on the roll; see voter-places.ts. */
  readonly voters: ListTree
  /**
   * The places on the roll of all voters who have cast a ballot. Most ballots are a voter's first, and for
   * these ballots the set avoids the slower lookups in `seen` and `counting`.
   */
  readonly voted: PlaceSet
  /**
   * How many ballots each voter has cast in the minute in which the latest ballot was cast; see
   * ballot-rate.ts.
   */
  readonly recent: RecentBallots
  /** For each place on the roll, the registrars that have struck off that voter; see paper.ts. */
  readonly strikes: ListTree
  /** The encrypted sum of the ballots that count. Present from the phase `open` on. */
  readonly tally?: belenios.EncryptedTally
  /**
   * The encrypted rankings and grades of each voter's last ballot, by place on the roll. Empty if no question
   * asks for rankings or grades.
   */
  readonly numbers: CastNumbers
  /** The SHA-256 of each entry of `numbers`, by place. */
  readonly numbersHashes: ListTree
  /** The mixnet. Present once voting has closed, if blocks verify the shuffles. */
  readonly mixnet?: Mixnet
  /** The tickets that registrars have named for striking off; see tickets.ts. */
  readonly tickets: TicketBook
}

/**
 * The changes that a block makes to an election's tally. They are collected and applied together, which is
 * cheaper than applying them one by one.
 */
export interface TallyChanges {
  add(ballot: belenios.AnyBallot, weight: bigint, accelerator?: Uint8Array): void
  /** Removes a ballot that an earlier block added. */
  withdraw(id: Uint8Array, weight: bigint): void
}

/** Finds an election by uuid, in a state or in a block that is being executed. */
export type Find = (uuid: string) => ElectionState | undefined

export function newElection(
  index: number,
  draft: ElectionDraft,
  administrator: Uint8Array,
  at: CeremonyMoment,
): ElectionState {
  const ballots = zeroList(BOARD_DEPTH)
  const counting = zeroList(ROLL_DEPTH)
  const ceremony = newCeremony(draft, at)
  const record: ElectionRecord = {
    draft,
    administrator,
    phase: 'draft',
    ceremonyRoot: ceremonyRoot(ceremony),
    rolls: [],
    ballotsRoot: listRoot(ballots),
    ballots: 0,
    idsRoot: ZERO_ROOT,
    countingRoot: listRoot(counting),
    voted: 0,
    votedWeight: 0n,
    decryptions: [],
  }
  return {
    index,
    record,
    ceremony,
    rolls: [],
    ballots,
    seen: EMPTY_TRIE,
    counting,
    voters: NO_VOTERS,
    voted: NO_PLACES,
    recent: NO_RECENT_BALLOTS,
    strikes: zeroList(ROLL_DEPTH),
    numbers: NO_NUMBERS,
    numbersHashes: zeroList(ROLL_DEPTH),
    tickets: emptyBook(),
  }
}

export function withRecord(election: ElectionState, fields: Partial<ElectionRecord>): ElectionState {
  return changed(election, { record: changed(election.record, fields) })
}

export function electionWith(draft: ElectionDraft, publicKey: Point): belenios.AnyElection {
  return belenios.createAnyElection(
    present({
      description: draft.description,
      name: draft.name,
      publicKey,
      questions: draft.questions,
      uuid: draft.uuid,
      administrator: draft.administratorName,
      credentialAuthority: draft.credentialAuthorityName,
    }),
  )
}

/**
 * Computes the head of a frozen election's board at the point when the board has only its first event, Setup.
 */
export function setupHead({ record, ceremony, election }: ElectionState): belenios.BoardHead {
  assert(election !== undefined && record.roll !== undefined, 'a frozen election has its key and roll')
  const trustees = belenios.payloadHash(belenios.trusteesJson(trusteesOf(record.draft, ceremony)))
  const setup = belenios.setupJson(election.hash, trustees, record.roll.hash)
  return belenios.nextEvent(undefined, 'Setup', belenios.payloadHash(setup)).head
}

/**
 * Caches Belenios elections. The draft serves as the key, because all versions of an election's record share
 * the same draft object.
 */
const electionsByDraft = new WeakMap<ElectionDraft, belenios.AnyElection>()

/**
 * Returns the Belenios election of a record. Returns undefined before the phase `frozen`, or if the record is
 * inconsistent.
 */
export function electionOf(record: ElectionRecord): belenios.AnyElection | undefined {
  const { draft, electionKey, electionHash } = record
  if (electionHash === undefined || electionKey === undefined) return undefined
  const known = electionsByDraft.get(draft)
  if (known !== undefined && equalBytes(known.hash, electionHash)) return known
  const key = decodePoint(electionKey)
  if (!key.ok || key.value.is0()) return undefined
  const election = electionWith(draft, key.value)
  if (!equalBytes(election.hash, electionHash)) return undefined
  electionsByDraft.set(draft, election)
  return election
}

/**
 * Like {@link electionOf}, but returns undefined if a question has lists of candidates, rankings or grades.
 */
export function choiceElectionOf(record: ElectionRecord): belenios.Election | undefined {
  const election = electionOf(record)
  return election !== undefined && belenios.isHomomorphic(election) ? election : undefined
}

export function boardPosition(election: ElectionState, ballotId: Uint8Array): number | undefined {
  return positionOf(election.seen, ballotId)
}

export function countingBallot(election: ElectionState, place: number): Uint8Array | undefined {
  if (!hasPlace(election.voted, place)) return undefined
  const id = valueAt(election.counting, place)
  return equalBytes(id, STRUCK_OFF) ? undefined : id
}

/** Whether the credential at this place is struck off or revoked. */
export function isStruckOff({ counting, strikes, record }: ElectionState, place: number): boolean {
  // If no voter was ever struck off or changed, skip the slow lookup in `counting`.
  const isPossible = strikes.tree !== undefined || record.course?.eligible !== undefined
  return isPossible && equalBytes(viewAt(counting, place), STRUCK_OFF)
}

/** Appends ballots to the election's board. Each voter's last ballot counts from now on. */
export function withBallots(
  election: ElectionState,
  ids: readonly Uint8Array[],
  places: readonly number[],
): ElectionState {
  const { ballots, seen, counting, voters, voted } = election
  // Pack each voter's place and the ballot's index into one number, because sorting numbers is much faster
  // than sorting pairs.
  const sorted = Float64Array.from(places, (place, i) => place * ids.length + i).sort()
  const last: [number, Uint8Array][] = []
  for (const number of sorted) {
    const i = number % ids.length
    if (last.at(-1)?.[0] === places[i]) last.pop()
    last.push([places[i]!, ids[i]!])
  }
  return {
    ...election,
    ballots: withValuesFrom(ballots, ballots.length, ids),
    seen: withIds(seen, ids, ballots.length),
    counting: withValues(counting, last),
    voters: withVoters(voters, ballots.length, places),
    voted: withPlaces(voted, places),
  }
}

export function sealed(election: ElectionState): ElectionState {
  const { paper, mixing, tickets, safeguards } = election.record
  const { minute, from: minuteFrom } = election.recent
  return withRecord(election, {
    ceremonyRoot: ceremonyRoot(election.ceremony),
    rolls: election.rolls.map(progressOf),
    ballotsRoot: listRoot(election.ballots),
    ballots: election.ballots.length,
    idsRoot: trieRoot(election.seen),
    countingRoot: listRoot(election.counting),
    ...(paper === undefined ? {} : { paper: { ...paper, strikesRoot: listRoot(election.strikes) } }),
    ...(mixing === undefined ? {} : { mixing: { ...mixing, numbersRoot: listRoot(election.numbersHashes) } }),
    ...(tickets === undefined
      ? {}
      : { tickets: { ...tickets, entriesRoot: listRoot(election.tickets.hashes) } }),
    ...(safeguards === undefined ? {} : { safeguards: { ...safeguards, minute, minuteFrom } }),
    ...(election.tally === undefined ? {} : { tally: belenios.encodeTally(election.tally) }),
  })
}
