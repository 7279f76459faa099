/** Parses the events that `events.ts` defines, and checks that they form a chain. */

import { utf8 } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { decodeJson, integerShape, objectShape, optional, type Shape, textShape } from '../formats/json.ts'
import { hashShape } from '../formats/json-values.ts'
import { MAX_ARCHIVE_FILES } from '../limits.ts'
import type { BoardHead, EventType } from '../types.ts'
import {
  type ArchiveHeader,
  type BoardEvent,
  hasPayload,
  headerShape,
  nextEvent,
  type OwnedPayload,
  ownedShape,
  type SetupPayload,
  setupShape,
} from './events.ts'

const EVENT_TYPES =
  /^(?:Setup|Ballot|EndBallots|EncryptedTally|Shuffle|EndShuffles|PartialDecryption|Result)$/
const SMALL_JSON = 4096

const eventShape: Shape<BoardEvent> = objectShape({
  parent: optional(hashShape),
  height: integerShape(0, MAX_ARCHIVE_FILES),
  type: textShape(32, EVENT_TYPES) as Shape<EventType>,
  payload: optional(hashShape),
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
