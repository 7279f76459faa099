/**
 * Runs the audit's checks A01 to A06, which cover the archive, its files and its chain of events
 * (specification 4.4). These checks do not interpret the events' payloads.
 *
 * The audit is stricter than the official Belenios tool:
 * - Heights must start at 0 and increase by one.
 * - Event types must come in a fixed order, and nothing may follow the Result event.
 * - Exactly one event must refer to each data file, and that event must come after the file. If two events
 *   have equal data, the archive must have a file for each.
 * - An unused file is a fault, just like a missing file, because someone could claim that the unused file is
 *   part of the board.
 */
import { assert } from '../../base/assert.ts'
import { fromUtf8, toHex } from '../../base/bytes.ts'
import { sha256Hex, sha256HexOf } from '../../base/sha256.ts'
import { type ArchiveFile, nameOf } from '../archive/archive.ts'
import { type BoardEvent, hasPayload } from '../archive/events.ts'
import { parseEvent } from '../archive/read-events.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { MAX_ARCHIVE_TEXT_BYTES } from '../limits.ts'
import type { EventType } from '../types.ts'
import type { AuditCheckId, AuditChecklist } from './checklist.ts'
import { type FileLocation, type FileTable, loadFile, readFiles } from './files.ts'
import { createOwners } from './owners.ts'
import { NOT_YET } from './report.ts'

export interface LocatedEvent {
  readonly event: BoardEvent
  /** The event's name in the report, such as "event 3 (Ballot)". */
  readonly place: string
  /** The event's index among the archive's files. */
  readonly index: number
}

/** The board's last event: its height (counted from 0) and its hash in hexadecimal. */
export interface BoardEnd {
  readonly height: number
  readonly hash: string
}

export interface AuditedBoard {
  readonly archive: ByteSource
  readonly files: FileTable
  /** All events except Ballot events, which are left out because there may be millions. */
  readonly events: readonly LocatedEvent[]
  readonly ballotCount: number
  readonly head: BoardEnd | undefined
  /** Reads an event, given its index among the archive's files. */
  eventAt(index: number): LocatedEvent
  /** Reads a ballot's event, given the ballot's index among all ballots. */
  eventOf(ballot: number): LocatedEvent
  /**
   * Marks a ballot's data file as used. Returns false if the ballot is not in the run (`ballot-run.ts`), or
   * if its file is already marked. In that case the caller must call {@link takeFile} instead.
   */
  takeBallot(ballot: number): boolean
  /**
   * Marks the data file that an event refers to as used, and returns the file's index. Check A06 fails if the
   * file is missing, comes after the event, or belongs to another event.
   */
  takeFile(hash: Uint8Array, by: LocatedEvent, what: string): number | undefined
  takeText(hash: Uint8Array, by: LocatedEvent, what: string): string | undefined
  /** Like `takeText`, for a file that must be ASCII and may be too long for memory. */
  takeLongText(hash: Uint8Array, by: LocatedEvent, what: string): Iterable<string>
  /**
   * Checks that the files with indexes from..to-1 are named after the hash of their content. Reports a
   * failure of check A02 for each file that is not. No other check depends on A02.
   */
  checkNames(from: number, to: number): void
  /** Reports a failure of check A06 for every data file that no event refers to. */
  reportUnused(): void
}

export function openBoard(archive: ByteSource, checklist: AuditChecklist): AuditedBoard | undefined {
  const read = readFiles(archive)
  if (!read.ok) {
    checklist.fail('A01', read.error.detail)
    return undefined
  }

  const files = read.value
  const inRun = files.run.headers.length
  const runEnd = files.run.from + 2 * inRun
  const events: LocatedEvent[] = []
  /** The file indexes of the Ballot events outside the run (`ballot-run.ts`). Valid archives have none. */
  const strayBallots: number[] = []
  const chain = createChainCheck(checklist)
  const order = createOrderCheck(checklist)
  let head: BoardEnd | undefined
  const advanceHead = (hash: string, more: number): void => {
    head = { height: (head?.height ?? -1) + more, hash }
  }
  const eventAt = (index: number): LocatedEvent => {
    const event = parseEvent(fromUtf8(loadFile(archive, files, index).content) ?? '')
    assert(event.ok, 'an event that was read can be read again')
    return locatedEvent(event.value, index)
  }

  for (let index = 0; index < files.count; index++) {
    if (inRun > 0 && index === files.run.from) {
      // `readFiles` has already checked the chain of events within the run.
      order.next(eventAt(index + 1))
      index = runEnd - 1
      const last = toHex(files.hash(index))
      chain.follow(last, inRun)
      advanceHead(last, inRun)
      continue
    }

    if (files.isData(index)) continue
    const file = loadFile(archive, files, index)
    advanceHead(file.hash, 1)
    const event = parseEvent(takeFileText(file, checklist) ?? '')
    if (!event.ok) {
      checklist.fail('A03', `${nameOf(file)}: ${event.error.detail}`)
      continue
    }

    const located = locatedEvent(event.value, index)
    if (event.value.type === 'Ballot') strayBallots.push(index)
    else events.push(located)
    chain.next(located, file.hash)
    order.next(located)
  }
  order.end()

  const data = trackDataFiles(archive, files, eventAt, checklist)
  return {
    archive,
    files,
    events,
    ballotCount: inRun + strayBallots.length,
    head,
    eventAt,
    eventOf: (ballot) =>
      eventAt(ballot < inRun ? files.run.from + 2 * ballot + 1 : strayBallots[ballot - inRun]!),
    ...data,
    takeLongText: (hash, by, what) => {
      const index = data.takeFile(hash, by, what)
      if (index === undefined) return []
      const place = files.place(index)
      return place.length > CHUNK_BYTES
        ? readTextChunks(archive, place)
        : [takeFileText(loadFile(archive, files, index), checklist) ?? '']
    },
    takeText: (hash, by, what) => {
      const index = data.takeFile(hash, by, what)
      return index === undefined ? undefined : takeFileText(loadFile(archive, files, index), checklist)
    },
  }
}

function locatedEvent(event: BoardEvent, index: number): LocatedEvent {
  return { event, place: `event ${event.height} (${event.type})`, index }
}

export function takePayload(board: AuditedBoard, by: LocatedEvent): string | undefined {
  return by.event.payload === undefined ? undefined : board.takeText(by.event.payload, by, 'payload')
}

/** Decodes a file as text. Reports a failure of check A02 if the file is too long or not UTF-8. */
export function takeFileText(file: ArchiveFile, checklist: AuditChecklist): string | undefined {
  if (file.content.length > MAX_ARCHIVE_TEXT_BYTES)
    return void checklist.fail('A02', `${nameOf(file)}: more than ${MAX_ARCHIVE_TEXT_BYTES} bytes`)
  const text = fromUtf8(file.content)
  if (text === undefined) checklist.fail('A02', `${nameOf(file)}: not UTF-8`)
  return text
}

/** Checks the heights and parents of events. `hash` is an event's own hash, in hexadecimal. */
interface Chain {
  next(located: LocatedEvent, hash: string): void
  /**
   * Skips the given number of events, which have already been checked. `hash` is the hash of the last one.
   */
  follow(hash: string, events: number): void
}

function createChainCheck(checklist: AuditChecklist): Chain {
  let parent = ''
  let height = 0
  const follow = (hash: string, events: number): void => {
    parent = hash
    height += events
  }
  return {
    follow,
    next: ({ event, place }, hash) => {
      if (event.height !== height) checklist.fail('A04', `${place}: its height should be ${height}`)
      if (toHex(event.parent ?? NO_PARENT) !== parent)
        checklist.fail('A04', `${place}: its parent is not the event before it`)
      follow(hash, 1)
    },
  }
}

const NO_PARENT = new Uint8Array()

/** The required order of the event types. Only the types in `REPEATABLE` may occur more than once. */
const RANKS: Readonly<Record<EventType, number>> = {
  Setup: 0,
  Ballot: 1,
  EndBallots: 2,
  EncryptedTally: 3,
  Shuffle: 4,
  EndShuffles: 5,
  PartialDecryption: 6,
  Result: 7,
}
const REPEATABLE: readonly EventType[] = ['Ballot', 'Shuffle', 'PartialDecryption']
const PREREQUISITES: Readonly<Partial<Record<EventType, EventType>>> = {
  EncryptedTally: 'EndBallots',
  Shuffle: 'EncryptedTally',
  EndShuffles: 'EncryptedTally',
  PartialDecryption: 'EncryptedTally',
  Result: 'EncryptedTally',
}
const STAGES: readonly EventType[] = ['EndBallots', 'EncryptedTally', 'Result']

interface Order {
  next(located: LocatedEvent): void
  end(): void
}

function createOrderCheck(checklist: AuditChecklist): Order {
  const seen = new Set<EventType>()
  let last: EventType | undefined

  return {
    next: ({ event, place }) => {
      const { type, payload } = event
      const fail = checklist.failAt('A05', { place })
      if (last === undefined && type !== 'Setup') checklist.fail('A05', NOT_SETUP)
      last ??= 'Setup'
      if (RANKS[type] < RANKS[last]) fail(`comes after ${last}`)
      else last = type
      if (seen.has(type) && !REPEATABLE.includes(type)) fail('appears a second time')
      const prerequisite = PREREQUISITES[type]
      if (prerequisite !== undefined && !seen.has(prerequisite)) fail(`comes before ${prerequisite}`)
      if ((payload !== undefined) !== hasPayload(type))
        fail(payload === undefined ? 'has no payload' : 'has a payload')
      seen.add(type)
    },
    end: () => {
      if (last === undefined) checklist.fail('A05', NOT_SETUP)
      const missing = STAGES.filter((type) => !seen.has(type))
      if (missing.length > 0) checklist.note('A05', `${NOT_YET}: ${missing.join(', ')}`)
    },
  }
}

const NOT_SETUP = 'the first event is not Setup'

function trackDataFiles(
  archive: ByteSource,
  files: FileTable,
  eventAt: (index: number) => LocatedEvent,
  checklist: AuditChecklist,
): Pick<AuditedBoard, 'takeBallot' | 'takeFile' | 'checkNames' | 'reportUnused'> {
  const id: AuditCheckId = 'A06'
  const { from, headers } = files.run
  /**
   * The event that refers to each data file. If several files have the same hash, the first file's entry
   * holds the latest event that referred to that hash.
   */
  const owners = createOwners(files)
  const more = new Map(files.more)

  return {
    takeBallot: (ballot) => {
      const file = from + 2 * ballot
      if (ballot >= headers.length || owners.get(file) !== undefined) return false
      owners.ownBallots(ballot + 1)
      return true
    },
    takeFile: (hash, by, what) => {
      const index = files.dataOf(hash)
      const fail = (problem: string): void =>
        checklist.fail(id, `${by.place}: ${what} ${toHex(hash)} ${problem}`)
      if (index === undefined) {
        fail('is missing')
        return undefined
      }

      const before = owners.get(index)
      const [next, ...rest] = before === undefined ? [index] : (more.get(toHex(hash)) ?? [])
      if (before !== undefined && next !== undefined) more.set(toHex(hash), rest)
      if ((next ?? index) > by.index) fail('comes after the event')
      if (next === undefined) fail(`belongs to ${eventAt(before!).place}`)
      else owners.set(index, by.index)
      return index
    },
    checkNames: (start, end) => {
      for (let index = start; index < end; index++) {
        const hash = toHex(files.hash(index))
        if (hashContent(archive, files.place(index)) === hash) continue
        const kind = files.isData(index) ? 'data' : 'event'
        checklist.fail('A02', `${nameOf({ hash, kind })}: ${MISNAMED}`)
      }
    },
    reportUnused: () => {
      for (let index = 0; index < files.count; index++) {
        // Skip the run of ballots (`ballot-run.ts`), because each data file in the run is known to have an
        // event that refers to it.
        if (index === from) index += 2 * headers.length
        if (index === files.count || !files.isData(index) || owners.get(index) !== undefined) continue
        const hash = files.hash(index)
        if (files.dataOf(hash) === index)
          checklist.fail(id, `${toHex(hash)}.data.json: no event refers to it`)
      }
      for (const [name, unused] of more)
        if (unused.length > 0)
          checklist.fail(id, `${name}.data.json: appears more often than events refer to it`)
    },
  }
}

/** The error for a file whose name is not the hash of its content. */
export const MISNAMED = 'its content has another hash'

/** Maximum number of bytes hashed or parsed at once. A roll or a shuffle can have a hundred megabytes. */
const CHUNK_BYTES: number = 1024 * 1024

function* readChunks(archive: ByteSource, { at, length }: FileLocation): Generator<Uint8Array, void> {
  for (let done = 0; done < length; done += CHUNK_BYTES)
    yield archive.read(at + done, Math.min(CHUNK_BYTES, length - done))
}

/** Decodes a file chunk by chunk. A chunk that is not UTF-8 becomes a character that the parsers refuse. */
function* readTextChunks(archive: ByteSource, place: FileLocation): Generator<string, void> {
  for (const chunk of readChunks(archive, place)) yield fromUtf8(chunk) ?? '\ufffd'
}

function hashContent(archive: ByteSource, place: FileLocation): string {
  const { at, length } = place
  return length > CHUNK_BYTES ? sha256HexOf(readChunks(archive, place)) : sha256Hex(archive.read(at, length))
}
