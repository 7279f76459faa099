/**
 * Defines the *sections* of an election in a snapshot: one for each list that the state stores. The record says
 * which sections exist, and how many pieces each has. The piece `contents` has the digests of all sections.
 *
 * A section says how a node writes its pieces from the lists in memory, and how another node checks them and turns
 * them into entries of the image (state/image.ts). All other lists follow from these entries.
 */

import { concat, concatAll, equalBytes } from '../../base/bytes.ts'
import { splitBytes } from '../../base/collections.ts'
import { compact, tabulate } from '../../base/lists.ts'
import * as ssz from '../../base/ssz/index.ts'
import { sha256 } from '../../crypto/hash.ts'
import { encodeLongDecryption, encodeShuffle } from '../../election/mixnet/bytes.ts'
import { CIPHERTEXT_BYTES } from '../../election/mixnet/record-list.ts'
import * as limits from '../limits.ts'
import { findStoredMixing } from '../loading/load-mixnet.ts'
import { STRIKERS_BYTES, WAITING_STRIKE_BYTES } from '../paper/paper.ts'
import { countMixnetQuestions } from '../record/preconditions.ts'
import { findVoterCiphertexts } from '../state/cast-numbers.ts'
import type { ElectionEntry, ElectionState } from '../state/election-state.ts'
import * as image from '../state/image.ts'
import { buildChunkTree, ENTRY_BYTES } from '../state/roll.ts'
import { encodeNamedTicket, MAX_NAMED_TICKET_BYTES } from '../state/ticket-book.ts'
import { INDEXES_DEPTH, voterIndexAt } from '../state/voter-indexes.ts'
import { type ListTree, viewListValueAt } from '../trees/list-tree.ts'
import { hashLevels, hashPair, isZeroRoot, ROOT_BYTES, ZERO_ROOT } from '../trees/merkle.ts'
import { elementAt } from '../trees/vector.ts'
import type { Change, Mixing, RollProgress } from '../types.ts'
import {
  computeListRoot,
  countListPieces,
  digestAt,
  hashListPieces,
  type ListShape,
  locateListPiece,
} from './list-pieces.ts'
import type { SnapshotPieceKind } from './request.ts'

export interface Section {
  readonly kind: SnapshotPieceKind
  readonly owner: number
  readonly pieces: number
  /** Size of the section's packed digests. */
  readonly digestsBytes: number
  readonly maxPieceBytes: number
  /** A piece with this digest has only zeros, and is not fetched. */
  readonly emptyDigest?: Uint8Array
  readonly writeDigests: (lists: ElectionState) => Uint8Array
  readonly writePiece: (lists: ElectionState, number: number) => Uint8Array
  /** Whether the record commits to these digests, which have the right size. */
  readonly areDigestsTrue: (digests: Uint8Array) => boolean
  /** Returns the entries of a piece; undefined if it does not match its digest. */
  readonly readPiece: (
    digests: Uint8Array,
    number: number,
    bytes: Uint8Array,
  ) => readonly Change[] | undefined
}

const { PIECE_DEPTH, ROLL_DEPTH } = limits
const NO_BYTES = new Uint8Array(0)
const INDEX_BYTES: number = image.BOARD_ENTRY_BYTES - ROOT_BYTES

/** Lists the sections of an election that have pieces, in the order of its `contents`. */
export function listSections(entry: ElectionEntry): readonly Section[] {
  const { record } = entry
  const mixing = findStoredMixing(record)
  return compact([
    defineRoll(entry),
    ...record.rolls.map((progress, owner) => definePendingRoll(entry, progress, owner)),
    defineBoard(entry),
    defineStrikes(entry),
    defineCiphertexts(entry),
    defineTickets(entry),
    mixing && defineMixnet(entry, mixing),
    ...(mixing?.publications ?? []).map((publication) => defineParts(entry, publication)),
  ]).filter(({ pieces }) => pieces > 0)
}

function hasListRoot(shape: ListShape, digests: Uint8Array, root: Uint8Array): boolean {
  const computed = computeListRoot(shape, digests)
  return computed !== undefined && equalBytes(computed, root)
}

/** Returns the fields of a section that is a Merkle list with this root. */
function defineList(
  kind: SnapshotPieceKind,
  shape: ListShape,
  root: Uint8Array,
): Omit<Section, 'maxPieceBytes' | 'writeDigests' | 'writePiece' | 'readPiece'> {
  const pieces = countListPieces(shape)
  return {
    kind,
    owner: 0,
    pieces,
    digestsBytes: pieces * ROOT_BYTES,
    emptyDigest: hashLevels(NO_BYTES, 0, shape.pieceDepth),
    areDigestsTrue: (digests) => hasListRoot(shape, digests, root),
  }
}

/** Reads a piece that is one entry of the image, and whose digest is its SHA-256. */
function readHashedPiece(keyOf: (number: number) => Uint8Array): Section['readPiece'] {
  return (digests, number, bytes) =>
    equalBytes(sha256(bytes), digestAt(digests, number)) ? [{ key: keyOf(number), value: bytes }] : undefined
}

function defineRoll({ index, record: { roll } }: ElectionEntry): Section | undefined {
  if (roll === undefined) return undefined
  const shape = { depth: ROLL_DEPTH, pieceDepth: limits.CHUNK_DEPTH, length: roll.voters }
  return {
    ...defineList('roll', shape, roll.root),
    maxPieceBytes: limits.CHUNK_ENTRIES * ENTRY_BYTES,
    writeDigests: (lists) => lists.roll!.tops[0]!,
    writePiece: (lists, number) => lists.roll!.chunks[number]!.bytes,
    readPiece: (digests, number, bytes) => {
      if (bytes.length !== locateListPiece(shape, number).count * ENTRY_BYTES) return undefined
      // Node 1 is the root of a chunk's tree.
      if (!equalBytes(digestAt(buildChunkTree(bytes).nodes, 1), digestAt(digests, number))) return undefined
      return [{ key: image.encodeRollChunkDbKey(index, roll.registrar, number), value: bytes }]
    },
  }
}

function definePendingRoll({ index }: ElectionEntry, progress: RollProgress, owner: number): Section {
  const { registrar, chunks, chunksRoot } = progress
  const shape = { depth: limits.ROLL_CHUNKS_DEPTH, pieceDepth: 0, length: chunks }
  return {
    ...defineList('pendingRoll', shape, chunksRoot),
    owner,
    maxPieceBytes: limits.CHUNK_ENTRIES * ENTRY_BYTES,
    writeDigests: ({ rolls }) =>
      concatAll(tabulate(chunks, (number) => viewListValueAt(rolls[owner]!.hashes, number))),
    writePiece: ({ rolls }, number) => rolls[owner]!.chunks.get(number)?.bytes ?? NO_BYTES,
    readPiece: readHashedPiece((number) => image.encodeRollChunkDbKey(index, registrar, number)),
  }
}

/**
 * A piece has ids and voters, which are two lists. The digests of the ids come first. Without a `votersRoot`,
 * nothing certifies those of the voters (unproved-voters.ts).
 */
function defineBoard({ index, record }: ElectionEntry): Section {
  const { ballots, ballotsRoot, votersRoot } = record
  const ids = { depth: limits.BOARD_DEPTH, pieceDepth: limits.BOARD_PIECE_DEPTH, length: ballots }
  const voters = {
    depth: ids.depth - INDEXES_DEPTH,
    pieceDepth: ids.pieceDepth - INDEXES_DEPTH,
    length: Math.ceil(ballots / 2 ** INDEXES_DEPTH),
  }
  const pieces = countListPieces(ids)

  return {
    kind: 'board',
    owner: 0,
    pieces,
    digestsBytes: 2 * pieces * ROOT_BYTES,
    maxPieceBytes: 2 ** ids.pieceDepth * image.BOARD_ENTRY_BYTES,
    writeDigests: (lists) =>
      concat(hashListPieces(lists.ballots, ids.pieceDepth), hashListPieces(lists.voters, voters.pieceDepth)),
    writePiece: (lists, number) => {
      const { first, count } = locateListPiece(ids, number)
      return image.packBoardEntries(
        tabulate(count, (i) => viewListValueAt(lists.ballots, first + i)),
        tabulate(count, (i) => voterIndexAt(lists.voters, first + i)),
      )
    },
    areDigestsTrue: (digests) =>
      hasListRoot(ids, digests.subarray(0, pieces * ROOT_BYTES), ballotsRoot) &&
      (votersRoot === undefined || hasListRoot(voters, digests.subarray(pieces * ROOT_BYTES), votersRoot)),
    readPiece: (digests, number, bytes) => {
      const { first, count } = locateListPiece(ids, number)
      if (bytes.length !== count * image.BOARD_ENTRY_BYTES) return undefined

      const idValues = new Uint8Array(count * ROOT_BYTES)
      const voterValues = new Uint8Array(locateListPiece(voters, number).count * ROOT_BYTES)
      for (const [i, ballot] of splitBytes(bytes, image.BOARD_ENTRY_BYTES).entries()) {
        idValues.set(ballot.subarray(0, ROOT_BYTES), i * ROOT_BYTES)
        voterValues.set(ballot.subarray(ROOT_BYTES), i * INDEX_BYTES)
      }
      const isTrue =
        equalBytes(hashLevels(idValues, 0, ids.pieceDepth), digestAt(digests, number)) &&
        equalBytes(hashLevels(voterValues, 0, voters.pieceDepth), digestAt(digests, pieces + number))
      return isTrue ? [{ key: image.encodeBoardDbKey(index, first), value: bytes }] : undefined
    },
  }
}

/** A list that has one entry of the image for each of its values that is not zero. */
interface EntryList {
  readonly kind: SnapshotPieceKind
  readonly root: Uint8Array
  readonly length: number
  readonly maxEntryBytes: number
  readonly treeOf: (lists: ElectionState) => ListTree
  readonly findEntry: (lists: ElectionState, position: number) => Uint8Array | undefined
  /** Returns the list's value for an entry; undefined if no such entry is ever stored. */
  readonly toValue: (entry: Uint8Array) => Uint8Array | undefined
  readonly keyOf: (position: number) => Uint8Array
}

/** A piece is an SSZ list of the entries. An empty one stands for a value of zeros. */
function defineEntryList(list: EntryList): Section {
  const shape = { depth: ROLL_DEPTH, pieceDepth: PIECE_DEPTH, length: list.length }
  const maxPieceBytes = 2 ** PIECE_DEPTH * (list.maxEntryBytes + 4)
  const codec = ssz.codecOf(ssz.listOf(ssz.bytesUpTo(list.maxEntryBytes), 2 ** PIECE_DEPTH), maxPieceBytes)

  return {
    ...defineList(list.kind, shape, list.root),
    maxPieceBytes,
    writeDigests: (lists) => hashListPieces(list.treeOf(lists), PIECE_DEPTH),
    writePiece: (lists, number) => {
      const { first, count } = locateListPiece(shape, number)
      return codec.encode(tabulate(count, (i) => list.findEntry(lists, first + i) ?? NO_BYTES))
    },
    readPiece: (digests, number, bytes) => {
      const { first, count } = locateListPiece(shape, number)
      const entries = codec.decode(bytes)
      if (!entries.ok || entries.value.length !== count) return undefined

      const values = compact(entries.value.map((entry) => (entry.length ? list.toValue(entry) : ZERO_ROOT)))
      if (values.length !== count) return undefined
      if (!equalBytes(hashLevels(concatAll(values), 0, PIECE_DEPTH), digestAt(digests, number)))
        return undefined
      return entries.value.flatMap((value, i) => (value.length ? { key: list.keyOf(first + i), value } : []))
    },
  }
}

function defineStrikes({ index, record: { paper, roll } }: ElectionEntry): Section | undefined {
  if (paper === undefined || roll === undefined) return undefined
  return defineEntryList({
    kind: 'strikes',
    root: paper.strikesRoot,
    length: roll.voters,
    maxEntryBytes: WAITING_STRIKE_BYTES,
    treeOf: ({ strikes }) => strikes,
    findEntry: ({ strikes }, rollIndex) => toStrikeEntry(viewListValueAt(strikes, rollIndex)),
    toValue: (entry) => {
      const value = concat(entry, ZERO_ROOT.subarray(entry.length))
      return toStrikeEntry(value)?.length === entry.length ? value : undefined
    },
    keyOf: (rollIndex) => image.encodeStrikeDbKey(index, rollIndex),
  })
}

/** Returns the shortest entry for a value of the list of strikes; undefined for zeros. */
function toStrikeEntry(value: Uint8Array): Uint8Array | undefined {
  if (isZeroRoot(value)) return undefined
  const isLong = value.subarray(STRIKERS_BYTES).some((byte) => byte !== 0)
  return value.subarray(0, isLong ? WAITING_STRIKE_BYTES : STRIKERS_BYTES)
}

function defineCiphertexts({ index, record: { draft, mixing, roll } }: ElectionEntry): Section | undefined {
  if (mixing === undefined || roll === undefined) return undefined
  return defineEntryList({
    kind: 'ciphertexts',
    root: mixing.numbersRoot,
    length: roll.voters,
    maxEntryBytes: countMixnetQuestions(draft) * CIPHERTEXT_BYTES,
    treeOf: ({ numbersHashes }) => numbersHashes,
    findEntry: ({ numbers }, rollIndex) => findVoterCiphertexts(numbers, rollIndex),
    toValue: sha256,
    keyOf: (rollIndex) => image.encodeVoterCiphertextsDbKey(index, rollIndex),
  })
}

function defineTickets({ index, record: { tickets } }: ElectionEntry): Section | undefined {
  if (tickets === undefined) return undefined
  return defineEntryList({
    kind: 'tickets',
    root: tickets.entriesRoot,
    length: tickets.named,
    maxEntryBytes: MAX_NAMED_TICKET_BYTES,
    treeOf: (lists) => lists.tickets.hashes,
    findEntry: (lists, position) => encodeNamedTicket(elementAt(lists.tickets.entries, position)),
    toValue: sha256,
    keyOf: (position) => image.encodeTicketDbKey(index, position),
  })
}

/** Each accepted shuffle and decryption is a piece. */
function defineMixnet({ index, record }: ElectionEntry, { shuffles }: Mixing): Section {
  const hashes = [
    ...shuffles.map(({ hash }) => hash),
    ...record.decryptions.map(({ decryption }) => decryption),
  ]
  return {
    kind: 'mixnet',
    owner: 0,
    pieces: hashes.length,
    digestsBytes: hashes.length * ROOT_BYTES,
    maxPieceBytes: limits.MAX_MIXNET_OUTPUT_BYTES,
    writeDigests: () => concatAll(hashes),
    writePiece: ({ mixnet }, number) =>
      number < shuffles.length
        ? encodeShuffle(mixnet!.shuffles[number]!)
        : encodeLongDecryption(mixnet!.decryptions[number - shuffles.length]!),
    areDigestsTrue: (digests) => equalBytes(digests, concatAll(hashes)),
    readPiece: readHashedPiece((number) => image.encodeMixnetOutputDbKey(index, number)),
  }
}

/** Each part of a trustee's incomplete shuffle or decryption is a piece. The record has a chain of their hashes. */
function defineParts(
  { index }: ElectionEntry,
  { owner, parts, digest }: Mixing['publications'][number],
): Section {
  const partsOf = ({ mixnet }: ElectionState): readonly Uint8Array[] => mixnet!.parts.get(owner)!
  return {
    kind: 'parts',
    owner,
    pieces: parts,
    digestsBytes: parts * ROOT_BYTES,
    maxPieceBytes: limits.MAX_MIXING_PART_BYTES,
    writeDigests: (lists) => concatAll(partsOf(lists).map((part) => sha256(part))),
    writePiece: (lists, number) => partsOf(lists)[number]!,
    areDigestsTrue: (digests) =>
      equalBytes(splitBytes(digests, ROOT_BYTES).reduce(hashPair, ZERO_ROOT), digest),
    readPiece: readHashedPiece((number) => image.encodeMixingPartDbKey(index, owner, number)),
  }
}
