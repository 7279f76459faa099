/** Orders events, and says how far a listener has come. */

import { setOf } from '../../core/base/collections.ts'
import { compact, unique } from '../../core/base/lists.ts'
import { isUuid } from '../../core/election/setup/election.ts'
import { MAX_LIVE_ELECTIONS } from '../../core/ledger/limits.ts'
import type { EventOptions } from '../api.ts'
import { PsephosError } from '../error.ts'

/** An event's place in the stream. Subject 0 is the network, and n + 1 the election with index n. */
export type EventPlace = readonly [time: number, subject: number, rank: number]

export interface EventCursor {
  readonly place: EventPlace
  /** The subjects that may still fail at an earlier place (`events.ts`). */
  readonly owed: readonly number[]
}

export const FIRST_CURSOR: EventCursor = { place: [0, 0, 0], owed: [] }
const NETWORK_DIGITS = 16
/** Only a live election can be owed. */
const CURSOR = new RegExp(`^[0-9a-f]{16}(?:-\\d{1,15}){3}(?:-\\d{1,7}){0,${MAX_LIVE_ELECTIONS}}$`)

export function comparePlaces(a: EventPlace, b: EventPlace): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2]
}

/** An event with the names by which filters select it: ids of elections and groups, and the organiser's key. */
export interface NamedEvent<T> {
  readonly event: T
  readonly names: readonly string[]
}

/** An event with its place. `isLate` marks one that can become known after later ones. */
export interface PlacedEvent<T> extends NamedEvent<T> {
  readonly place: EventPlace
  readonly isLate?: boolean
}

/**
 * Returns the cursor after an event; undefined if the listener has had it. `overdue` has the places of the failures
 * that could still come when the event was read. The listener may have had some of them from another node.
 */
export function advanceCursor(
  cursor: EventCursor,
  { place, isLate }: Pick<PlacedEvent<unknown>, 'place' | 'isLate'>,
  overdue: readonly EventPlace[],
): EventCursor | undefined {
  const isOwed = (late: EventPlace): boolean =>
    comparePlaces(late, place) < 0 && (comparePlaces(late, cursor.place) > 0 || cursor.owed.includes(late[1]))
  if (comparePlaces(place, cursor.place) > 0)
    return { place, owed: overdue.filter(isOwed).map(([, subject]) => subject) }
  if (!isLate || !cursor.owed.includes(place[1])) return undefined
  return { ...cursor, owed: cursor.owed.filter((subject) => subject !== place[1]) }
}

/** Whether a block is older than the cursor. Its turnouts would then take the listener back in time. */
export function isBeforeCursor(blockTime: number, { place }: EventCursor): boolean {
  return blockTime < place[0]
}

/** Drops the owed subjects that cannot fail late. `overdue` must be of a block that is not before the cursor. */
export function trimCursor({ place, owed }: EventCursor, overdue: readonly EventPlace[]): EventCursor {
  const subjects = setOf(overdue, ([, subject]) => subject)
  return { place, owed: owed.filter((subject) => subjects.has(subject)) }
}

export function formatCursor(network: string, { place, owed }: EventCursor): string {
  return [network.slice(0, NETWORK_DIGITS), ...place, ...owed].join('-')
}

/** The checked options of a listener. */
export interface EventSelection {
  readonly after: EventCursor | 'now'
  readonly wants: (names: readonly string[]) => boolean
}

/** Checks a listener's options. Throws a `RangeError`, or `wrong-network`. */
export function selectEvents(network: string, { after, election, organiser }: EventOptions): EventSelection {
  const ids = election === undefined ? undefined : [election].flat()
  if (ids?.length === 0 || ids?.some((id) => !isUuid(id)))
    throw new RangeError('"election" is not the id of an election, poll or series')
  const keys = organiser === undefined ? undefined : [organiser].flat()
  if (keys?.length === 0 || keys?.some((key) => !/^[0-9a-f]{64}$/.test(key)))
    throw new RangeError(`"organiser" is not an administrator's public key; give its 64 hexadecimal digits`)

  const filters = compact([ids, keys?.map(organiserName)]).map((names) => new Set(names))
  return {
    after: after === 'now' ? after : parseCursor(network, after),
    wants: (names) => filters.every((filter) => names.some((name) => filter.has(name))),
  }
}

/** Returns a name that no election's id can equal. */
export function organiserName(key: string): string {
  return `by ${key}`
}

function parseCursor(network: string, text: string | undefined): EventCursor {
  if (text === undefined) return FIRST_CURSOR
  if (!CURSOR.test(text))
    throw new RangeError('"after" is not a cursor; give the cursor of an event, or "now"')

  const [prefix = '', ...fields] = text.split('-')
  if (!network.startsWith(prefix))
    throw new PsephosError(
      'wrong-network',
      `the cursor is of network ${prefix}, not ${network.slice(0, NETWORK_DIGITS)}`,
    )
  const [time = 0, subject = 0, rank = 0, ...owed] = fields.map(Number)
  return { place: [time, subject, rank], owed: unique(owed) }
}
