/**
 * Checks, file by file, that an archive holds a board whose last event was certified by a quorum.
 *
 * The events form a hash chain, so each event must link to the previous one. The files between two events
 * must be exactly the data files that the later event refers to. The check therefore only has to remember the
 * files since the most recent event.
 */

import { equalBytes, fromHex, fromUtf8, jsonOf, toHex } from '../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { type ArchivePart, isNamedByHash } from '../../core/election/archive/read-archive.ts'
import { followingEvent } from '../../core/election/archive/read-events.ts'
import type { BoardHead, EventType } from '../../core/election/types.ts'
import { EVENT_DATA_BYTES_MAX, EVENT_DATA_MAX } from '../limits.ts'

type BoardError = CodedError<'archive-malformed' | 'other-board'>

/** Checks one archive, file by file. */
export interface BoardCheck {
  /** Checks the next file. */
  take(part: ArchivePart): Result<void, BoardError>
  /** The number of events so far. */
  events(): number
  /** Checks that the archive ends where it should. Call it after the last file. */
  end(): Result<void, BoardError>
}

/**
 * Creates a check that an archive's last event is the `certified` board head.
 *
 * No hash covers the archive's timestamp, or the order and number of its data files, so a peer could change
 * them without breaking a hash. The check therefore compares them with what an honest node writes. Otherwise
 * someone who audits or compares archives would blame the validators for a peer's changes.
 */
export function createBoardCheck(certified: BoardHead, timestamp?: number): BoardCheck {
  /**
   * The data files that the next event must refer to, keyed by hash. The text of a short file is kept,
   * because the file may be the event's payload, and a payload can refer to other files.
   */
  const waiting = new Map<string, string | undefined>()
  let head: BoardHead | undefined

  const takeEvent = (content: Uint8Array): Result<void, BoardError> => {
    const json = fromUtf8(content) ?? ''
    const next = followingEvent(head, json)
    if (!next.ok) return next

    const { type, payload } = next.value
    head = next.value.head
    if (head.height > certified.height)
      return refuse('other-board', `the archive goes on, but a quorum certified event ${certified.height}`)

    const named = listDataHashes(type, payload, waiting)
    const isInOrder = [...waiting.keys()].every((hash, i) => hash === named[i])
    for (const hash of named)
      if (!waiting.delete(hash))
        return refuse('other-board', `the data ${hash} is missing before event ${head.height}`)
    if (isInOrder || waiting.size > 0) return checkNoneWaiting()
    return refuse('other-board', `the data of event ${head.height} are in another order`)
  }

  const checkNoneWaiting = (): Result<void, BoardError> => {
    const [surplus] = waiting.keys()
    return surplus === undefined ? ok(undefined) : refuse('other-board', `no event names the data ${surplus}`)
  }

  return {
    events: () => (head === undefined ? 0 : head.height + 1),
    take: (part) => {
      if (part.kind === 'header')
        return timestamp === undefined || part.timestamp === timestamp
          ? ok(undefined)
          : refuse('other-board', `the timestamp is ${part.timestamp}, not ${timestamp}`)

      if (!isNamedByHash(part))
        return refuse('archive-malformed', `the name of ${part.hash}.${part.kind}.json is not its hash`)
      if (part.kind === 'event') return takeEvent(part.content)

      if (waiting.has(part.hash)) return refuse('other-board', `the data ${part.hash} comes twice`)
      const isShort = part.content.length <= EVENT_DATA_BYTES_MAX
      waiting.set(part.hash, isShort ? fromUtf8(part.content) : undefined)
      return waiting.size > EVENT_DATA_MAX ? checkNoneWaiting() : ok(undefined)
    },
    end: () => {
      const checked = checkNoneWaiting()
      if (!checked.ok || (head?.height === certified.height && equalBytes(head.hash, certified.hash)))
        return checked

      const last = head === undefined ? 'has no event' : `ends at event ${head.height} (${toHex(head.hash)})`
      const text = `the archive ${last}, but a quorum certified event ${certified.height} (${toHex(certified.hash)})`
      return refuse('other-board', text)
    },
  }
}

/**
 * Lists the hashes of an event's data files in the archive's order: first the files that the payload refers
 * to, then the payload itself.
 */
function listDataHashes(
  type: EventType,
  payload: Uint8Array | undefined,
  data: ReadonlyMap<string, string | undefined>,
): readonly string[] {
  if (payload === undefined) return []
  const hash = toHex(payload)
  // The payloads of ballots and results can be long, and they never refer to other files.
  const text = type === 'Ballot' || type === 'Result' ? undefined : data.get(hash)
  const values = Object.values(Object(jsonOf(text ?? '{}'))).map(String)
  return [...values.filter((value) => fromHex(value, 32) !== undefined), hash]
}
