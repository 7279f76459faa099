/**
 * Defines and writes the events on an election's public board (specification 4.4). The events form a hash
 * chain, and each one refers to its payload by hash.
 *
 * An event is `{parent?, height, type, payload?}`; `parent` is the SHA-256 of the previous event's JSON.
 * `EndBallots` and `EndShuffles` have no payload; every other type has one.
 */
import { assert } from '../../base/assert.ts'
import { fromHex, toHex } from '../../base/bytes.ts'
import { TextBuffer } from '../../base/text-buffer.ts'
import { sha256, sha256Hex } from '../../crypto/hash.ts'
import { integerShape, literalShape, objectShape, optional, type Shape } from '../formats/json.ts'
import { hashShape, naturalShape } from '../formats/json-values.ts'
import { MAX_TRUSTEES } from '../limits.ts'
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
export const setupShape: Shape<SetupPayload> = objectShape({
  election: hashShape,
  trustees: hashShape,
  credentials: hashShape,
  credentials_certificate: optional(hashShape),
})
export const ownedShape: Shape<OwnedPayload> = objectShape({
  owner: integerShape(1, MAX_TRUSTEES * MAX_TRUSTEES),
  payload: hashShape,
})
export const headerShape: Shape<ArchiveHeader> = objectShape({
  version: literalShape(1),
  timestamp: naturalShape(BigInt(MAX_TAR_NUMBER)),
})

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
  let length = 0
  // Each event is written over the one before, which differs only in its parent, its height and its payload.
  for (let i = 0; i < ids.length; i++) {
    assert(ids[i]!.length === hash.length, 'an id has 64 digits')
    height += 1
    if (i === 0 || height % 10 === 0) length = EVENT.write(writeEvent(hash, height, 'Ballot', ids[i]), 0)
    else {
      EVENT.write(hash, PARENT_AT)
      EVENT.bytes[length - LAST_DIGIT_BEFORE_END]! += 1
      EVENT.write(ids[i]!, length - PAYLOAD_BEFORE_END)
    }
    hash = sha256Hex(EVENT.start(length))
  }
  return { hash: fromHex(hash)!, height }
}

const EVENT = /* @__PURE__ */ new TextBuffer(256)
const PARENT_AT = '{"parent":"'.length
const PAYLOAD_BEFORE_END = 64 + '"}'.length
const LAST_DIGIT_BEFORE_END = '0,"type":"Ballot","payload":"'.length + PAYLOAD_BEFORE_END

/**
 * Writes the same text as `eventShape.write`, but faster. Speed matters because a board has an event for each
 * ballot.
 */
function writeEvent(parent: string | undefined, height: number, type: EventType, payload?: string): string {
  const before = parent === undefined ? '' : `"parent":"${parent}",`
  const after = payload === undefined ? '' : `,"payload":"${payload}"`
  return `{${before}"height":${height},"type":"${type}"${after}}`
}

export function archiveHeaderJson(timestamp: number): string {
  return headerShape.write({ version: 1, timestamp: BigInt(timestamp) })
}
