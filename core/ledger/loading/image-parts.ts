/**
 * Groups the entries of a stored state (image.ts) by kind while the state is loaded. Each board is kept in
 * flat byte arrays, because one object per ballot would use many times more memory than the board's data.
 */

import { fromUtf8, toHex } from '../../base/bytes.ts'
import { getOrInsert } from '../../base/collections.ts'
import type { CodedError, Result } from '../../base/result.ts'
import { MAX_COMPANION_BYTES } from '../../election/rules/limits.ts'
import { STRIKERS_BYTES, WAITING_STRIKE_BYTES } from '../paper/paper.ts'
import { decodeCeremony } from '../record/ceremony-ssz.ts'
import { decodeRecord } from '../record/record.ts'
import { turnoutCodec, withTurnoutFields } from '../record/turnout.ts'
import { BOARD_ENTRY_BYTES, headCodec, type StoredHead } from '../state/image.ts'
import type { Ceremony, ElectionRecord } from '../types.ts'

/** The error for a stored state that is invalid. It is thrown and caught only inside the ledger. */
export class DamagedImageError extends Error {
  override readonly name = 'Damage'
}

export function throwDamagedState(detail: string): never {
  throw new DamagedImageError(detail)
}

export function requireUndamaged<T>(subject: string, decoded: Result<T, CodedError>): T {
  return decoded.ok ? decoded.value : throwDamagedState(`${subject}: ${decoded.error.detail}`)
}

/** The stored entries of an election besides its lists. */
export interface EntryParts {
  record?: Uint8Array | undefined
  turnout?: Uint8Array | undefined
  companion?: string | undefined
  ceremony?: Uint8Array | undefined
}

export function decodeStoredRecord({ record, turnout, companion }: EntryParts): ElectionRecord {
  const older = requireUndamaged('record', decodeRecord(record ?? throwDamagedState('no record')))
  if (turnout !== undefined && older.phase !== 'open')
    throwDamagedState('an election that is not open has a turnout')

  const stored = turnout
    ? withTurnoutFields(older, requireUndamaged('turnout', turnoutCodec.decode(turnout)))
    : older
  // The companion is not checked again, because the state root covers it.
  return companion === undefined ? stored : { ...stored, companion }
}

export function decodeStoredCeremony({ ceremony }: EntryParts): Ceremony {
  return requireUndamaged('the ceremony', decodeCeremony(ceremony ?? throwDamagedState('no ceremony')))
}

export interface ElectionParts extends EntryParts {
  /** The chunks of rolls, by the registrar's key in hexadecimal, then by the chunk's index. */
  readonly chunks: Map<string, Map<number, Uint8Array>>
  readonly board: BoardParts
  /** For each index on the roll, the entry that says which registrars have struck off that voter. */
  readonly strikes: Map<number, Uint8Array>
  /** Packed ciphertexts for rankings and grades, by the position of their block's ballots on the board. */
  readonly ciphertexts: Map<number, Uint8Array>
  /** Such ciphertexts from releases up to 0.10, by the voter's index on the roll. */
  readonly numbers: Map<number, Uint8Array>
  /** The accepted shuffles, followed by the decryptions, numbered from 0. */
  readonly mixed: Map<number, Uint8Array>
  /**
   * The parts of shuffles and decryptions that are still incomplete, by trustee and then by the part's index.
   */
  readonly parts: Map<number, Map<number, Uint8Array>>
  /** The encoded tickets that registrars have named for striking off, numbered from 0. */
  readonly tickets: Map<number, Uint8Array>
}

/**
 * Size of one ballot's slot in a page: a byte that marks the slot as used, the ballot's id and the voter's
 * index.
 */
const SLOT_BYTES: number = BOARD_ENTRY_BYTES + 1
const PAGE_SLOTS = 1024

export class BoardParts {
  readonly #pages = new Map<number, Uint8Array>()
  #length = 0

  countBallots(): number {
    return this.#length
  }

  putBallots(position: number, ballots: Uint8Array): void {
    const { length } = ballots
    if (length === 0 || length % BOARD_ENTRY_BYTES !== 0)
      throwDamagedState(`ballots on a board of ${length} bytes`)
    for (let i = 0; i < length / BOARD_ENTRY_BYTES; i++)
      this.#putBallot(position + i, ballots.subarray(i * BOARD_ENTRY_BYTES, (i + 1) * BOARD_ENTRY_BYTES))
  }

  #putBallot(position: number, ballot: Uint8Array): void {
    const pageIndex = Math.floor(position / PAGE_SLOTS)
    const page = this.#pages.get(pageIndex) ?? new Uint8Array(PAGE_SLOTS * SLOT_BYTES)
    this.#pages.set(pageIndex, page)

    const offset = (position % PAGE_SLOTS) * SLOT_BYTES
    if (page[offset] === 1) throwDamagedState(`two ballots at position ${position} of a board`)
    this.#length += 1
    page[offset] = 1
    page.set(ballot, offset + 1)
  }

  findBallotAt(position: number): { readonly id: Uint8Array; readonly rollIndex: number } | undefined {
    const page = this.#pages.get(Math.floor(position / PAGE_SLOTS))
    const offset = (position % PAGE_SLOTS) * SLOT_BYTES
    if (page === undefined || page[offset] === 0) return undefined

    const rollIndex = new DataView(page.buffer).getUint32(offset + SLOT_BYTES - 4)
    return { id: page.subarray(offset + 1, offset + 33), rollIndex }
  }
}

/** The length of each kind of key. The first byte of a key names its kind. */
const KEY_BYTES: Readonly<Record<string, number>> = {
  h: 1,
  g: 1,
  a: 1,
  v: 5,
  r: 5,
  u: 5,
  o: 5,
  k: 5,
  b: 9,
  s: 9,
  n: 9,
  q: 9,
  t: 9,
  m: 9,
  p: 13,
  c: 41,
}

/** The parts of an election whose keys end in one number, by their kinds. */
const NUMBERED_PARTS: Readonly<Record<string, 'strikes' | 'numbers' | 'ciphertexts' | 'tickets' | 'mixed'>> =
  {
    s: 'strikes',
    n: 'numbers',
    q: 'ciphertexts',
    t: 'tickets',
    m: 'mixed',
  }

function hasValidLength(kind: string, { length }: Uint8Array): boolean {
  if (kind === 'o') return length <= MAX_COMPANION_BYTES
  return kind !== 's' || length === STRIKERS_BYTES || length === WAITING_STRIKE_BYTES
}

/** Adds an entry whose key has the right length. The key's numbers follow the election's index. */
function addElectionPart(election: ElectionParts, kind: string, key: Uint8Array, value: Uint8Array): void {
  const numberAt = (offset: number): number => new DataView(key.buffer, key.byteOffset).getUint32(offset)
  const addNested = <K>(map: Map<K, Map<number, Uint8Array>>, owner: K, index: number): unknown =>
    getOrInsert(map, owner, () => new Map()).set(index, value)
  const list = NUMBERED_PARTS[kind]

  if (kind === 'r') election.record = value
  else if (kind === 'u') election.turnout = value
  else if (kind === 'o') election.companion = fromUtf8(value) ?? throwDamagedState('a companion is not UTF-8')
  else if (kind === 'k') election.ceremony = value
  else if (kind === 'b') election.board.putBallots(numberAt(5), value)
  else if (list !== undefined) election[list].set(numberAt(5), value)
  else if (kind === 'p') addNested(election.parts, numberAt(5), numberAt(9))
  else addNested(election.chunks, toHex(key.subarray(5, 37)), numberAt(37))
}

/** The entries of the stored state that have been read so far. Discarded after loading. */
export class ImageParts {
  head: StoredHead | undefined
  readonly elections: Map<number, ElectionParts> = new Map()
  readonly convictions: Map<number, Uint8Array> = new Map()
  governance: Uint8Array | undefined
  amendments: Uint8Array | undefined

  /** Throws {@link DamagedImageError} if the entry cannot occur in a valid stored state. */
  addStoredKeyValue(key: Uint8Array, value: Uint8Array): void {
    const kind = String.fromCharCode(key[0] ?? 0)
    if (key.length !== KEY_BYTES[kind] || !hasValidLength(kind, value))
      throwDamagedState(`an unknown key ${toHex(key)}`)

    const view = new DataView(key.buffer, key.byteOffset, key.length)
    if (kind === 'h') this.head = requireUndamaged('the head is malformed', headCodec.decode(value))
    else if (kind === 'g') this.governance = value
    else if (kind === 'a') this.amendments = value
    else if (kind === 'v') this.convictions.set(view.getUint32(1), value)
    else addElectionPart(this.ensureElectionParts(view.getUint32(1)), kind, key, value)
  }

  /** Returns the parts of an election that have been read so far. */
  ensureElectionParts(index: number): ElectionParts {
    return getOrInsert(this.elections, index, () => ({
      chunks: new Map(),
      board: new BoardParts(),
      strikes: new Map(),
      ciphertexts: new Map(),
      numbers: new Map(),
      mixed: new Map(),
      parts: new Map(),
      tickets: new Map(),
    }))
  }
}
