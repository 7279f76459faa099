/**
 * Writes and parses the events on an election's public board (specification 4.4). The events form a hash
 * chain, and each one refers to its payload by hash.
 *
 * An event is `{parent?, height, type, payload?}`; `parent` is the SHA-256 of the previous event's JSON.
 * `EndBallots` and `EndShuffles` have no payload; every other type has one.
 */
import { assert, type CodedError, fromHex, ok, type Result, refuse, toHex, utf8 } from '../../base/index.ts'
import { sha256, sha256Hex } from '../../crypto/index.ts'
import {
  decodeJson,
  integerShape,
  literalShape,
  objectShape,
  optional,
  type Shape,
  textShape,
} from '../formats/json.ts'
import { hashShape, naturalShape } from '../formats/json-values.ts'
import { MAX_ARCHIVE_FILES, MAX_TRUSTEES } from '../limits.ts'
import type { BoardHead, EventType } from '../types.ts'
import { MAX_TAR_NUMBER } from './tar.ts'

export interface BoardEvent {
  readonly parent?: Uint8Array
  readonly height: number
  readonly type: EventType
  readonly payload?: Uint8Array
}

/** The payload of the Setup event (4.10): hashes of data files. */
export interface SetupPayload {
  readonly election: Uint8Array
  readonly trustees: Uint8Array
  readonly credentials: Uint8Array
  /**
   * The hash of the roll's certificate. This field is not in the specification. From release 3.2.0 on, the
   * official server writes it if a credential server made the roll.
   */
  readonly credentials_certificate?: Uint8Array
}

/**
 * The payload of a PartialDecryption event (4.20): the number of the trustee, and the hash of the
 * decryption's data file.
 */
export interface OwnedPayload {
  /**
   * The trustee's number, counted from 1. Single trustees and members of threshold groups share one
   * numbering.
   */
  readonly owner: number
  readonly payload: Uint8Array
}

/** The first file of an archive (4.4). */
export interface ArchiveHeader {
  readonly version: 1
  /** Seconds since 1970. */
  readonly timestamp: bigint
}

const EVENT_TYPES =
  /^(?:Setup|Ballot|EndBallots|EncryptedTally|Shuffle|EndShuffles|PartialDecryption|Result)$/
const SMALL_JSON = 4096

const eventShape: Shape<BoardEvent> = objectShape({
  parent: optional(hashShape),
  height: integerShape(0, MAX_ARCHIVE_FILES),
  type: textShape(32, EVENT_TYPES) as Shape<EventType>,
  payload: optional(hashShape),
})
const setupShape: Shape<SetupPayload> = objectShape({
  election: hashShape,
  trustees: hashShape,
  credentials: hashShape,
  credentials_certificate: optional(hashShape),
})
const ownedShape: Shape<OwnedPayload> = objectShape({
  owner: integerShape(1, MAX_TRUSTEES * MAX_TRUSTEES),
  payload: hashShape,
})
const headerShape: Shape<ArchiveHeader> = objectShape({
  version: literalShape(1),
  timestamp: naturalShape(BigInt(MAX_TAR_NUMBER)),
})

type Parse<T> = (json: string) => Result<T, CodedError<'json-malformed'>>
const createParser =
  <T>(shape: Shape<T>): Parse<T> =>
  (json) =>
    decodeJson(shape, json, SMALL_JSON)

export const parseEvent: Parse<BoardEvent> = createParser(eventShape)
export const parseSetup: Parse<SetupPayload> = createParser(setupShape)
export const parseOwned: Parse<OwnedPayload> = createParser(ownedShape)
export const parseArchiveHeader: Parse<ArchiveHeader> = createParser(headerShape)

export function hasPayload(type: EventType): boolean {
  return type !== 'EndBallots' && type !== 'EndShuffles'
}

/** Computes the SHA-256 of a payload's JSON. The payload's data file is named after this hash. */
export function payloadHash(json: string): Uint8Array {
  return sha256(json)
}

export function setupJson(election: Uint8Array, trustees: Uint8Array, credentials: Uint8Array): string {
  return setupShape.write({ election, trustees, credentials })
}

/**
 * Writes the payload of a PartialDecryption event. `owner` is the trustee's number, counted from 1. `payload`
 * is the hash of the decryption's JSON.
 */
export function ownedDecryptionJson(owner: number, payload: Uint8Array): string {
  assert(owner >= 1, 'trustees are counted from 1')
  return ownedShape.write({ owner, payload })
}

/**
 * Creates the event that follows `parent`. Returns the event's JSON, and a `head` with the event's hash and
 * height. Only the Setup event has no parent.
 */
export function nextEvent(
  parent: BoardHead | undefined,
  type: EventType,
  payload?: Uint8Array,
): { readonly json: string; readonly head: BoardHead } {
  assert((parent === undefined) === (type === 'Setup'), 'only the first event of a board is a Setup')
  assert((payload !== undefined) === hasPayload(type), 'an event has a payload when its type has one')

  const height = parent === undefined ? 0 : parent.height + 1
  const json = writeEvent(parent && toHex(parent.hash), height, type, payload && toHex(payload))
  return { json, head: { hash: sha256(json), height } }
}

/**
 * Computes the hash and height of a board's last event after appending a Ballot event for each id. The ids
 * are hexadecimal.
 */
export function headAfterBallots(parent: BoardHead, ids: readonly string[]): BoardHead {
  let hash = toHex(parent.hash)
  let { height } = parent
  for (const id of ids) hash = sha256Hex(writeEvent(hash, ++height, 'Ballot', id))
  return { hash: fromHex(hash)!, height }
}

/**
 * Writes the same text as `eventShape.write`, but faster. Speed matters because a board has an event for each
 * ballot.
 */
function writeEvent(parent: string | undefined, height: number, type: EventType, payload?: string): string {
  const before = parent === undefined ? '' : `"parent":"${parent}",`
  const after = payload === undefined ? '' : `,"payload":"${payload}"`
  return `{${before}"height":${height},"type":"${type}"${after}}`
}

/**
 * Parses the event after `parent` on a board. Refuses an event whose parent, height, type or payload does not
 * fit this position.
 */
export function followingEvent(
  parent: BoardHead | undefined,
  json: string,
): Result<
  { readonly type: EventType; readonly payload: Uint8Array | undefined; readonly head: BoardHead },
  CodedError<'archive-malformed' | 'other-board'>
> {
  const event = parseEvent(json)
  if (!event.ok) return refuse('archive-malformed', `an event is malformed: ${event.error.detail}`)
  const { type, payload } = event.value
  if ((parent === undefined) !== (type === 'Setup') || (payload !== undefined) !== hasPayload(type))
    return refuse('archive-malformed', `an event of type ${type} cannot stand at this place`)

  const next = nextEvent(parent, type, payload)
  return next.json === json
    ? ok({ type, payload, head: next.head })
    : refuse('other-board', `event ${next.head.height} does not follow from the events before it`)
}

const BALLOT_PARTS = ['{"parent":"', '","height":', ',"type":"Ballot","payload":"', '"}'].map(utf8)
const ZERO = 0x30
const NINE = 0x39

/**
 * Whether `json` is exactly the Ballot event with this parent, height (from 1) and payload. The hashes are
 * given as hexadecimal digits. Comparing is ten times as fast as parsing, which matters because an archive
 * has an event for each ballot.
 */
export function isBallotAfter(
  json: Uint8Array,
  parent: Uint8Array,
  height: number,
  payload: Uint8Array,
): boolean {
  const [start, beforeHeight, beforePayload, end] = BALLOT_PARTS as [
    Uint8Array,
    Uint8Array,
    Uint8Array,
    Uint8Array,
  ]

  let at = 0
  const continuesWith = (part: Uint8Array): boolean => {
    for (let i = 0; i < part.length; i++) if (json[at++] !== part[i]) return false
    return true
  }
  const hasHeight = (): boolean => {
    let value = json[at] === ZERO ? Number.NaN : 0
    while (json[at]! >= ZERO && json[at]! <= NINE) value = 10 * value + json[at++]! - ZERO
    return value === height
  }

  return (
    continuesWith(start) &&
    continuesWith(parent) &&
    continuesWith(beforeHeight) &&
    hasHeight() &&
    continuesWith(beforePayload) &&
    continuesWith(payload) &&
    continuesWith(end) &&
    at === json.length
  )
}

export function archiveHeaderJson(timestamp: number): string {
  return headerShape.write({ version: 1, timestamp: BigInt(timestamp) })
}
