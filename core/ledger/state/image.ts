/**
 * Defines the *image* of a state, which is the form in which the state is stored on disk. The image is a
 * key-value map with many small entries, so that a block rewrites only the entries that it affects. Storage
 * keeps the last value of each key, and `load.ts` rebuilds the state from these values.
 *
 * The first byte of a key gives its kind. Sizes are in bytes, and numbers are big-endian:
 *
 *   a                                           amendments, SSZ; absent until a measure amends the genesis
 *                                               file
 *   h                                           the last block's height, id, time and state root, and the
 *                                               number of elections
 *   r <election: 4>                             the election's record without its companion, SSZ
 *   u <election: 4>                             the turnout of an open election (record/turnout.ts), SSZ, if
 *                                               ballots have come since `r` was written. It replaces those
 *                                               fields of `r`
 *   o <election: 4>                             the election's companion, if it has one; written once
 *   k <election: 4>                             the election's key ceremony, SSZ
 *   c <election: 4> <registrar: 32> <chunk: 4>  the packed entries of a roll chunk; stored when the chunk is
 *                                               published, and kept if the roll is accepted
 *   b <election: 4> <position: 4>               the ballots that one block appended to the board, starting
 *                                               at this position. Each has its id (32) and its voter's index
 *                                               on the roll (4). A voter's last ballot counts
 *   s <election: 4> <index: 4>                  the registrars that have struck off the voter at this index
 *                                               on the roll: bit n is registrar n of the draft (4,
 *                                               little-endian). Some have 8 more bytes; see `unpackStrikeEntry`
 *   q <election: 4> <position: 4>               the encrypted rankings and grades in the ballots of that `b`:
 *                                               their size (4), then for each voter the index on the roll (4)
 *                                               and the ciphertexts. A voter's last ones count
 *   n <election: 4> <index: 4>                  the same for one voter, from a snapshot or a release up to
 *                                               0.10. Each `q` is later
 *   p <election: 4> <trustee: 4> <part: 4>      one part of a trustee's incomplete shuffle or decryption
 *   m <election: 4> <number: 4>                 the shuffles and then the decryptions, numbered from 0; only
 *                                               if ballots are shuffled
 *   t <election: 4> <number: 4>                 a ticket that registrars have named for striking off, SSZ,
 *                                               numbered from 0; see ticket-book.ts
 *   v <number: 4>                               a validator's conviction, SSZ, numbered from 0
 *   g                                           governance, SSZ; absent until the first motion
 */
import * as ssz from '../../base/ssz/index.ts'
import { recordCodec } from '../schemas.ts'
import type { Change } from '../types.ts'

export interface StoredHead {
  height: number
  id: Uint8Array
  time: number
  stateRoot: Uint8Array
  elections: number
}

export const headCodec: ssz.SszCodec<StoredHead> = recordCodec(84, {
  height: ssz.UINT64,
  id: ssz.BYTES32,
  time: ssz.UINT64,
  stateRoot: ssz.BYTES32,
  elections: ssz.UINT32,
})

/**
 * Builds a key from the letter for its kind, followed by `parts`. A part is either a number, written as four
 * big-endian bytes, or a registrar's key.
 */
function encodeDbKey(kind: string, ...parts: readonly (number | Uint8Array)[]): Uint8Array {
  const bytes = [kind.charCodeAt(0)]
  for (const part of parts)
    if (typeof part === 'number') bytes.push(part >>> 24, part >>> 16, part >>> 8, part)
    else bytes.push(...part)
  return new Uint8Array(bytes)
}

type EncodeDbKey<Parts extends readonly (number | Uint8Array)[]> = (...parts: Parts) => Uint8Array

/* @__NO_SIDE_EFFECTS__ */
function keysOfKind(kind: string): EncodeDbKey<readonly (number | Uint8Array)[]> {
  return (...parts) => encodeDbKey(kind, ...parts)
}

export const encodeHeadDbKey: EncodeDbKey<[]> = keysOfKind('h')
export const encodeGovernanceDbKey: EncodeDbKey<[]> = keysOfKind('g')
/**
 * Returns the key of the amendments. It sorts first, so that they can be read without the rest of the state.
 */
export const encodeAmendmentsDbKey: EncodeDbKey<[]> = keysOfKind('a')
export const encodeElectionRecordDbKey: EncodeDbKey<[election: number]> = keysOfKind('r')
export const encodeTurnoutDbKey: EncodeDbKey<[election: number]> = keysOfKind('u')
export const encodeCompanionDbKey: EncodeDbKey<[election: number]> = keysOfKind('o')
export const encodeCeremonyDbKey: EncodeDbKey<[election: number]> = keysOfKind('k')
export const encodeRollChunkDbKey: EncodeDbKey<[election: number, registrar: Uint8Array, chunk: number]> =
  keysOfKind('c')
export const encodeBoardDbKey: EncodeDbKey<[election: number, position: number]> = keysOfKind('b')
export const encodeStrikeDbKey: EncodeDbKey<[election: number, rollIndex: number]> = keysOfKind('s')
export const encodeCiphertextsDbKey: EncodeDbKey<[election: number, position: number]> = keysOfKind('q')
export const encodeVoterCiphertextsDbKey: EncodeDbKey<[election: number, rollIndex: number]> = keysOfKind('n')
export const encodeMixingPartDbKey: EncodeDbKey<[election: number, owner: number, part: number]> =
  keysOfKind('p')
export const encodeMixnetOutputDbKey: EncodeDbKey<[election: number, number: number]> = keysOfKind('m')
export const encodeTicketDbKey: EncodeDbKey<[election: number, number: number]> = keysOfKind('t')
export const encodeConvictionDbKey: EncodeDbKey<[number: number]> = keysOfKind('v')

/** The keys from `from` up to, but not including, `to`. Without `to`, the range has no end. */
export interface KeyRange {
  readonly from: Uint8Array
  readonly to?: Uint8Array | undefined
}

/** The kinds of key that hold an election's lists, ascending. */
const LIST_KINDS = ['b', 'c', 'm', 'n', 'p', 'q', 's', 't']

export const buildHeadRange = (): KeyRange => ({ from: encodeHeadDbKey(), to: encodeDbKey('i') })

/** Returns the ranges with the lists of the elections from `first` up to, but not including, `end`. */
export function buildListRanges(
  first: number,
  end: number = first + 1,
): readonly (KeyRange & { readonly to: Uint8Array })[] {
  return LIST_KINDS.map((kind) => ({ from: encodeDbKey(kind, first), to: encodeDbKey(kind, end) }))
}

/** Returns the ranges of all keys that are not in the {@link buildListRanges} of this many elections. */
export function buildNonListRanges(elections: number): readonly KeyRange[] {
  const starts = [new Uint8Array(0), ...LIST_KINDS.map((kind) => encodeDbKey(kind, elections))]
  const ends = LIST_KINDS.map((kind) => encodeDbKey(kind, 0))
  return starts.map((from, i) => ({ from, to: ends[i] }))
}

export const BOARD_ENTRY_BYTES: number = 32 + 4

export function packBoardEntries(ids: readonly Uint8Array[], rollIndexes: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(ids.length * BOARD_ENTRY_BYTES)
  for (let i = 0; i < ids.length; i++) {
    bytes.set(ids[i]!, i * BOARD_ENTRY_BYTES)
    // A `DataView` would make V8 move a short array off its heap, which is slow.
    for (let fromEnd = 1; fromEnd <= 4; fromEnd++)
      bytes[(i + 1) * BOARD_ENTRY_BYTES - fromEnd] = (rollIndexes[i] ?? 0) >>> (8 * fromEnd - 8)
  }
  return bytes
}

/** Packs the ciphertexts of a block's voters, which all have the same size. */
export function packVoterCiphertexts(
  voters: readonly (readonly [rollIndex: number, bytes: Uint8Array])[],
): Uint8Array {
  const size = voters[0]?.[1].length ?? 0
  const packed = new Uint8Array(4 + voters.length * (4 + size))
  const view = new DataView(packed.buffer)
  view.setUint32(0, size)
  for (const [i, [rollIndex, bytes]] of voters.entries()) {
    view.setUint32(4 + i * (4 + size), rollIndex)
    packed.set(bytes, 8 + i * (4 + size))
  }
  return packed
}

/** Unpacks the ciphertexts of a block's voters; undefined if they are malformed. */
export function unpackVoterCiphertexts(
  packed: Uint8Array,
): readonly (readonly [rollIndex: number, bytes: Uint8Array])[] | undefined {
  if (packed.length <= 4) return undefined
  const view = new DataView(packed.buffer, packed.byteOffset)
  const step = 4 + view.getUint32(0)
  if ((packed.length - 4) % step !== 0) return undefined

  const voters: [number, Uint8Array][] = []
  for (let at = 4; at < packed.length; at += step)
    voters.push([view.getUint32(at), packed.subarray(at + 4, at + step)])
  return voters
}

/** Collects a block's changes to the stored state, keeping only the last value of each key. */
export interface ChangeLog {
  put(key: Uint8Array, value: Uint8Array): void
  remove(key: Uint8Array): void
  all(): readonly Change[]
}

export function createChangeLog(): ChangeLog {
  const changes = new Map<string, Change>()
  return {
    put: (key, value) => void changes.set(String.fromCharCode(...key), { key, value }),
    remove: (key) => void changes.set(String.fromCharCode(...key), { key, value: undefined }),
    all: () => [...changes.values()],
  }
}
