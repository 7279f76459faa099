/**
 * Serves `api/events` as Server-Sent Events. One feed reads each block for all listeners, and each event is
 * serialised once. A listener is only a position in the shared log, so nothing piles up behind a slow one. The
 * table of connections drops a listener that stops reading.
 */

import { PsephosError } from '../../../client/index.ts'
import {
  advanceCursor,
  type EventBatch,
  type EventCursor,
  type EventFeed,
  type EventSelection,
  FIRST_CURSOR,
  formatCursor,
  type NamedEvent,
  type NetworkEvent,
  selectEvents,
} from '../../../client/records/index.ts'
import { RequestQueue } from '../../system/request-queue.ts'
import type { HttpCall } from '../connections/call.ts'
import { DATA_HEADERS } from '../headers.ts'
import { LISTENER_PART_EVENTS, LISTENER_PING_MS, LISTENER_TURN, LISTENERS, RETRY_AFTER_S } from '../limits.ts'
import type { RpcOutcome } from '../rpc.ts'
import { type ApiResponse, createErrorResponse, createUnavailableResponse } from './routes.ts'

const HEADERS = {
  ...DATA_HEADERS,
  'content-type': 'text/event-stream',
  'cache-control': 'no-store, no-transform',
  // Without this, nginx holds events back until its buffer is full.
  'x-accel-buffering': 'no',
}
const PING = Buffer.from(':\n\n')

/** The last serialisation of each event. Listeners that have caught up have the same cursor, and so share it. */
const frames = new WeakMap<NetworkEvent, { readonly cursor: string; readonly bytes: Buffer }>()

function frameOf(event: NetworkEvent, cursor: string): Buffer {
  const known = frames.get(event)
  if (known?.cursor === cursor) return known.bytes
  const bytes = Buffer.from(`id: ${cursor}\ndata: ${JSON.stringify({ ...event, cursor })}\n\n`)
  frames.set(event, { cursor, bytes })
  return bytes
}

export class EventStreams {
  readonly #feed: Pick<EventFeed, 'read'>
  readonly #network: string
  readonly #onFault: (error: unknown) => void
  readonly #slots = new RequestQueue(LISTENERS)
  /** Each listener's function that ends its wait. */
  readonly #listeners = new Map<HttpCall, () => void>()
  /** The listeners that wait for their turn to get news, the earliest first. */
  readonly #due = new Set<HttpCall>()
  #nextTurn: NodeJS.Timeout | undefined
  readonly #log: EventBatch['events'][number][] = []
  /** The present turnouts, with the number of the read that brought each. */
  #turnouts = new Map<NamedEvent<NetworkEvent>, number>()
  #reads = 0
  #pings = 0
  #isStale = true
  /** Whether the last read has failed, so that the log may be old. */
  #hasFailed = false
  #reading: Promise<void> | undefined

  /** `feed` has all events from the genesis on. */
  constructor(feed: Pick<EventFeed, 'read'>, network: string, onFault: (error: unknown) => void) {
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

    const after = call.headers['last-event-id']
    let selection: EventSelection
    try {
      selection = selectEvents(this.#network, {
        ...Object.fromEntries(query),
        ...(after && { after: String(after) }),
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
    // The stream only ends with an error, when the listener has left.
    await call.stream(HEADERS, this.#listen(call, selection)).catch(() => undefined)
    return 'done'
  }

  /** Reads until the feed has the newest block, or fails. */
  #catchUp(): Promise<void> {
    const readAll = async (): Promise<void> => {
      while (this.#isStale) {
        this.#isStale = false
        const { events, turnouts } = await this.#feed.read()
        this.#hasFailed = false
        for (const placed of events) this.#log.push(placed)
        const read = ++this.#reads
        const numbered = turnouts.map((turnout) => [turnout, this.#turnouts.get(turnout) ?? read] as const)
        this.#turnouts = new Map(numbered.sort((a, b) => b[1] - a[1]))
        if (events.length > 0 || numbered[0]?.[1] === read) this.#wakeListeners()
      }
    }
    this.#reading ??= readAll()
      .catch((error) => {
        // A fault here must not end the thread, which also serves the voters.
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
    let [read, ping] = [0, this.#pings]
    // A browser that is cut off before its first event resumes from this id.
    yield Buffer.from(`retry: ${1000 * RETRY_AFTER_S}\nid: ${formatCursor(this.#network, cursor)}\n\n`)

    while (!call.isClosed) {
      const parts: Buffer[] = []
      const add = ({ event, names }: NamedEvent<NetworkEvent>): void => {
        if (wants(names)) parts.push(frameOf(event, formatCursor(this.#network, cursor)))
      }
      while (next < log.length && parts.length < LISTENER_PART_EVENTS) {
        const placed = log[next++]!
        const advanced = advanceCursor(cursor, placed, placed.overdue)
        if (advanced === undefined) continue
        cursor = advanced
        add(placed)
      }

      if (next === log.length) {
        for (const [turnout, since] of this.#turnouts) {
          if (since <= read) break
          add(turnout)
        }
        read = this.#reads
      }
      if (ping < this.#pings) parts.push(PING)
      ping = this.#pings

      if (parts.length > 0) yield parts.length === 1 ? parts[0]! : Buffer.concat(parts)
      else await new Promise<void>((resolve) => this.#listeners.set(call, resolve))
    }
  }
}
