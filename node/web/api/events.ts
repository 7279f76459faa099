/**
 * Serves `api/events` as Server-Sent Events. One feed reads each block for all listeners, and each event is
 * serialised once. A listener is only a position in the shared log, so nothing piles up behind a slow one. The
 * table of connections drops a listener that stops reading. A listener whose cursor is ahead of this node waits,
 * because `EventSource` gives up after a refusal.
 */

import type { NetworkEvent } from '../../../client/api/events.ts'
import { PsephosError } from '../../../client/error.ts'
import {
  advanceCursor,
  type EventCursor,
  type EventSelection,
  FIRST_CURSOR,
  formatCursor,
  isBeforeCursor,
  type NamedEvent,
  selectEvents,
  trimCursor,
} from '../../../client/records/event-cursor.ts'
import type { EventBatch, EventFeed } from '../../../client/records/event-feed.ts'
import { RequestQueue } from '../../system/request-queue.ts'
import type { HttpCall } from '../connections/call.ts'
import { DATA_HEADERS } from '../headers.ts'
import { LISTENER_PART_BYTES, LISTENER_PING_MS, LISTENER_TURN, LISTENERS, RETRY_AFTER_S } from '../limits.ts'
import type { RpcOutcome } from '../rpc.ts'
import type { UnreadResponses } from '../unread-responses.ts'
import { type ApiResponse, createErrorResponse, createUnavailableResponse } from './routes.ts'

const HEADERS = {
  ...DATA_HEADERS,
  'content-type': 'text/event-stream',
  'cache-control': 'no-store, no-transform',
  // Without this, nginx holds events back until its buffer is full.
  'x-accel-buffering': 'no',
}
const PING = Buffer.from(':\n\n')
const BEHIND = Buffer.from(": this node's newest block is older than the cursor; waiting\n\n")

/** The last serialisation of each event. Listeners that have caught up have the same cursor, and so share it. */
const frames = new WeakMap<NetworkEvent, { readonly cursor: string; readonly bytes: Buffer }>()

function frameOf(event: NetworkEvent, cursor: string, time: number): Buffer {
  const known = frames.get(event)
  if (known?.cursor === cursor) return known.bytes
  const bytes = Buffer.from(`id: ${cursor}\ndata: ${JSON.stringify({ ...event, time, cursor })}\n\n`)
  frames.set(event, { cursor, bytes })
  return bytes
}

export class EventStreams {
  readonly #feed: Pick<EventFeed, 'read'>
  readonly #network: string
  readonly #unread: UnreadResponses
  readonly #onFault: (error: unknown) => void
  readonly #slots = new RequestQueue(LISTENERS)
  /** Each listener's function that ends its wait. */
  readonly #listeners = new Map<HttpCall, () => void>()
  /** The listeners that wait for their turn to get news, the earliest first. */
  readonly #due = new Set<HttpCall>()
  #nextTurn: NodeJS.Timeout | undefined
  readonly #log: EventBatch['events'][number][] = []
  #head: Pick<EventBatch, 'time' | 'overdue'> = { time: 0, overdue: [] }
  /** The present turnouts, numbered and sorted in the order in which they came. */
  #turnouts: (readonly [NamedEvent<NetworkEvent>, number])[] = []
  #lastTurnout = 0
  #pings = 0
  #isStale = true
  /** Whether the last read has failed, so that the log may be old. */
  #hasFailed = false
  #reading: Promise<void> | undefined

  /** `feed` has all events from the genesis on. */
  constructor(
    feed: Pick<EventFeed, 'read'>,
    network: string,
    unread: UnreadResponses,
    onFault: (error: unknown) => void,
  ) {
    this.#unread = unread
    this.#onFault = onFault
    this.#feed = feed
    this.#network = network
    setInterval(() => {
      this.#pings++
      this.#wakeListeners()
      // This also repeats a read that has failed.
      if (this.#isStale) this.afterBlock()
    }, LISTENER_PING_MS).unref()
  }

  /** Call it when a further block is final. Without listeners, it reads nothing. */
  afterBlock(): void {
    this.#isStale = true
    if (this.#listeners.size > 0) void this.#catchUp()
  }

  /** Streams events until the listener leaves, or returns the response that refuses it. */
  async serve(host: string, call: HttpCall): Promise<RpcOutcome | ApiResponse> {
    const query = new URLSearchParams(call.url.split('?')[1])
    // A misspelt filter would give the events of all elections.
    if ([...query.keys()].some((name) => !['after', 'election', 'organiser'].includes(name)))
      return createErrorResponse('invalid-parameter', 'give only "after", "election" and "organiser"')

    if (query.getAll('after').length > 1)
      return createErrorResponse('invalid-parameter', 'give "after" only once')

    const after = call.headers['last-event-id']
    const filter = (name: string): string[] | undefined => (query.has(name) ? query.getAll(name) : undefined)
    let selection: EventSelection
    try {
      selection = selectEvents(this.#network, {
        after: after ? String(after) : (query.get('after') ?? undefined),
        election: filter('election'),
        organiser: filter('organiser'),
      })
    } catch (error) {
      if (!(error instanceof RangeError || error instanceof PsephosError)) throw error
      return createErrorResponse('invalid-parameter', error.message)
    }
    if (call.method === 'HEAD') {
      call.respondToHead(HEADERS)
      return 'done'
    }

    const releaseSlot = this.#slots.tryAcquireSlot(host, call.abort)
    if (releaseSlot === undefined) return createUnavailableResponse()
    call.onClose(releaseSlot)
    call.isListener = true
    if (this.#listeners.size === 0 || this.#hasFailed) await this.#catchUp()
    if (this.#hasFailed) return createUnavailableResponse()

    this.#listeners.set(call, () => undefined)
    call.onClose(() => {
      this.#listeners.get(call)?.()
      this.#listeners.delete(call)
    })
    // The stream fails when the listener has left.
    await call.stream(HEADERS, this.#charge(host, call, this.#listen(call, selection))).catch(() => undefined)
    return 'done'
  }

  /** Reads until the feed has the newest block, or fails. */
  #catchUp(): Promise<void> {
    const readAll = async (): Promise<void> => {
      while (this.#isStale) {
        this.#isStale = false
        const { events, turnouts, time, overdue } = await this.#feed.read()
        this.#hasFailed = false
        for (const placed of events) this.#log.push(placed)
        this.#head = { time, overdue }
        const [numbers, last] = [new Map(this.#turnouts), this.#lastTurnout]
        this.#turnouts = turnouts
          .map((turnout) => [turnout, numbers.get(turnout) ?? ++this.#lastTurnout] as const)
          .sort((a, b) => a[1] - b[1])
        if (events.length > 0 || this.#lastTurnout > last) this.#wakeListeners()
      }
    }
    this.#reading ??= readAll()
      .catch((error) => {
        // A fault here must not end the server, which also serves the voters.
        if (!(error instanceof PsephosError)) this.#onFault(error)
        this.#hasFailed = true
        this.#isStale = true
      })
      .finally(() => {
        this.#reading = undefined
      })
    return this.#reading
  }

  #wakeListeners(): void {
    for (const call of this.#listeners.keys()) this.#due.add(call)
    if (this.#nextTurn === undefined) this.#wakeFirstDue()
  }

  /** Wakes a few listeners. Each gets all its news at once, so more blocks cause no more writes. */
  #wakeFirstDue(): void {
    const { listeners, pauseMs } = LISTENER_TURN
    this.#nextTurn = this.#due.size > 0 ? setTimeout(() => this.#wakeFirstDue(), pauseMs).unref() : undefined

    let woken = 0
    for (const call of this.#due) {
      if (woken++ === listeners) break
      this.#due.delete(call)
      this.#listeners.get(call)?.()
    }
  }

  async *#listen(call: HttpCall, { after, wants }: EventSelection): AsyncGenerator<Uint8Array> {
    const log = this.#log
    let next = after === 'now' ? log.length : 0
    let cursor: EventCursor = after === 'now' ? (log.at(-1)?.cursor ?? FIRST_CURSOR) : after
    let [toldTurnout, ping] = [0, this.#pings]
    // A browser that is cut off before its first event resumes from this id.
    yield Buffer.from(`retry: ${1000 * RETRY_AFTER_S}\nid: ${formatCursor(this.#network, cursor)}\n\n`)
    if (isBeforeCursor(this.#head.time, cursor)) yield BEHIND

    while (!call.isClosed) {
      const parts: Buffer[] = []
      let bytes = 0
      const add = ({ event, names }: NamedEvent<NetworkEvent>, time: number): void => {
        if (!wants(names)) return
        const frame = frameOf(event, formatCursor(this.#network, cursor), time)
        parts.push(frame)
        bytes += frame.length
      }
      while (next < log.length && bytes < LISTENER_PART_BYTES) {
        const placed = log[next++]!
        const advanced = advanceCursor(cursor, placed, placed.overdue)
        if (advanced === undefined) continue
        cursor = advanced
        add(placed, placed.event.time)
      }

      const [head, turnouts] = [this.#head, this.#turnouts]
      if (next === log.length && !isBeforeCursor(head.time, cursor)) {
        if (toldTurnout === 0) cursor = trimCursor(cursor, head.overdue)
        for (const [turnout, number] of turnouts.slice(
          turnouts.findLastIndex(([, n]) => n <= toldTurnout) + 1,
        )) {
          if (bytes >= LISTENER_PART_BYTES) break
          toldTurnout = number
          // The figure may have come long ago, but it is also that of the newest block.
          add(turnout, Math.max(turnout.event.time, head.time))
        }
      }
      if (ping < this.#pings) parts.push(PING)
      ping = this.#pings

      if (parts.length > 0) yield parts.length === 1 ? parts[0]! : Buffer.concat(parts)
      else await new Promise<void>((resolve) => this.#listeners.set(call, resolve))
    }
  }

  /** Counts each part as unread until it is written. Without memory the stream ends, and the listener connects again. */
  async *#charge(host: string, call: HttpCall, parts: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const part of parts) {
      const release = this.#unread.tryHold(host, part.length, call)
      if (release === undefined) return
      try {
        yield part
      } finally {
        release()
      }
    }
  }
}
