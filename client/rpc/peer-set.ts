/**
 * Manages a client's peers. The client dials peers when it needs them, and asks several at once. If a peer
 * lies, the client does not ask it for `BAN_MS`.
 *
 * Two addresses of the same peer count as one peer, so that a peer cannot confirm its own answer. A peer that
 * does not answer goes to the back of the queue for the next query. If the peer also kept the client
 * waiting, it stays at the back for `LATE_FOR_MS`.
 */

import { groupBy } from '../../core/base/collections.ts'
import { rotate, sortBy, unique } from '../../core/base/lists.ts'
import type { CodedError, Result } from '../../core/base/result.ts'
import { reasonOf } from '../../core/base/text.ts'
import { ignoreError } from '../../core/base/unknown.ts'
import { type DeadlineTimer, setSystemTimer } from '../../network/deadline.ts'
import { isConnectionLost, NetworkError } from '../../network/network-error.ts'
import { PROTOCOL_LIMITS } from '../../network/protocol-limits.ts'
import type { PeerName, Transport } from '../../network/types.ts'
import type { ClientError } from '../error.ts'
import { ADDRESSES_MAX, BAN_MS, ENDING_REQUESTS, GRACE_MS, LATE_FOR_MS, SHORT_GRACE_MS } from '../limits.ts'
import { sendHedged } from './hedged-request.ts'
import {
  type BufferedQuery,
  combineSignals,
  fetchResponseChunks,
  fetchResponseIntoReader,
  monotonicNow,
  type PeerQuery,
  type StreamingQuery,
  TOO_SLOW,
} from './query.ts'
import { createSemaphore } from './semaphore.ts'

export type { PeerQuery, StreamingQuery }

/** A peer, and why its response was not accepted. */
export interface PeerFailure {
  readonly peer: string
  readonly detail: string
  /** Set if the peer said that it has too much to do. */
  readonly isBusy?: true
  /** Set if the peer may be restarting: it has answered before, or its gateway says that it is down. */
  readonly isAway?: true
  /** Set if the peer answered from below a height that the client requires. */
  readonly isBehind?: true
}

/** A response that passed its check. */
export interface PeerResponse<T> {
  readonly peer: PeerName
  readonly value: T
}

/**
 * The outcome of asking peers: the responses that passed their check, the peers that lied, and the peers that
 * did not answer.
 */
export interface PeerResponses<T> {
  readonly answers: readonly PeerResponse<T>[]
  readonly lies: readonly PeerFailure[]
  readonly silent: readonly PeerFailure[]
  /**
   * Set if the network uses a protocol version that this release does not know. In that case, none of the
   * answers count.
   */
  readonly unknownVersion?: string
}

/** The peers that a client talks to. */
export interface PeerSet {
  /**
   * Asks up to `enough` peers in parallel. Ends when `enough` responses have passed their check, or when no
   * remaining peer answers in time.
   */
  query<T>(query: PeerQuery<T> | StreamingQuery<T>, enough: number): Promise<PeerResponses<T>>
  /** Returns the peers' addresses, in the order in which to ask them now. */
  addresses(): readonly string[]
  /** Asks the peer at one of these addresses, unless its name is in `asked`. Adds its name to `asked`. */
  queryAt<T>(address: string, query: PeerQuery<T>, asked: Set<PeerName>): Promise<PeerResult<T>>
  /** Looks for further addresses, if the client may do so. Never fails. */
  learn(): Promise<unknown>
  /** Asks this peer first from now on, unless the client rotates through its peers. */
  prefer(peer: PeerName): void
  /**
   * Collects the response of one peer. Queues the request if too many requests to this peer are already
   * running.
   */
  collect(peer: PeerName, query: BufferedQuery): Promise<readonly Uint8Array[]>
  /**
   * Connects to this many peers, so that a later query need not wait for the connections. Returns at once
   * and never fails.
   */
  preconnect(count: number): void
  /** Excludes this peer from all queries for `BAN_MS`. */
  ban(peer: PeerName, detail: string): void
  /**
   * Discards this peer's response to the current query, because the peer did not send what is needed to
   * verify that response. Returns a function that makes the response count again.
   */
  discardResponse(peer: PeerName, detail: string): () => void
  /**
   * Waits for a short response from one peer. The client needs such a response when it checks what another
   * peer has sent. Rejects after `GRACE_MS` plus twice the recent response time, but does not abort the
   * request.
   */
  awaitPromptly<T>(response: Promise<T>): Promise<T>
}

interface KnownPeer {
  readonly address: string
  name?: PeerName
  /** Whether the peer did not answer the last query. It is then asked after the others. */
  isSilent?: boolean
  hasAnswered?: boolean
  /** When the peer last kept the client waiting without answering. */
  lateAt?: number
  /** Whether the last request that ended has failed after a long wait. */
  hasTimedOut?: boolean
  /** Set if the client has found the address itself. */
  readonly isLearned?: true
}

interface Ban {
  readonly detail: string
  readonly until: number
}

export interface PeerSetOptions {
  /** Whether each query starts with a different peer. */
  readonly rotates?: boolean | undefined
  /**
   * Finds more addresses when there are too few known peers for a query. Normally called at most once.
   * With `rotates`, it may be called again after each full rotation through the peers.
   */
  readonly more?: (() => Promise<readonly string[]>) | undefined
  readonly now?: (() => number) | undefined
  readonly setTimer?: DeadlineTimer | undefined
}

/**
 * The outcome of asking one peer. `ahead` means that the peer's certified head has an unknown protocol
 * version. `again` means that the peer was already asked, at another address or before.
 */
export type PeerResult<T> =
  | ({ readonly kind: 'answer' } & PeerResponse<T>)
  | { readonly kind: 'lie' | 'silent' | 'ahead'; readonly fault: PeerFailure }
  | { readonly kind: 'again' }

/** Creates a `PeerSet` object for these addresses. The peers are asked in the given order. */
export function createPeerSet(
  addresses: readonly string[],
  transport: Transport,
  warn: ((warning: string) => void) | undefined,
  { rotates = false, more, now = monotonicNow, setTimer = setSystemTimer }: PeerSetOptions = {},
): PeerSet {
  const list = createPeerList(addresses, rotates, more, now)
  const penalties = createPenalties(warn, now)
  const { collect, fetchChecked } = createFetcher(transport, now)
  const askPeer = createAsker(transport, penalties, fetchChecked)
  /**
   * How long the latest request waited for its first sufficient response. Used to estimate the speed of the
   * connection.
   */
  let paceMs = 0
  const parts: QueryParts = [list, penalties, askPeer, now, setTimer, (ms) => (paceMs = ms)]

  const awaitPromptly = <T>(response: Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      const timer = setTimer(GRACE_MS + 2 * paceMs, () => reject(new Error(TOO_SLOW)))
      response.then(resolve, reject).finally(() => timer.cancel())
    })

  return {
    query: (query, enough) => queryPeers(parts, query, enough),
    queryAt: (address, query, asked) => {
      const entry = list.entries().find((known) => known.address === address) ?? { address }
      return askPeer(entry, query, asked, () => {})
    },
    addresses: () => list.order().map(({ address }) => address),
    learn: list.learn,
    prefer: list.prefer,
    collect,
    preconnect: (count) => {
      for (const entry of list.entries().slice(0, count)) connect(transport, entry).catch(ignoreError)
    },
    ban: penalties.ban,
    awaitPromptly,
    discardResponse: penalties.discardResponse,
  }
}

function wasLate({ lateAt }: KnownPeer, now: () => number): boolean {
  return lateAt !== undefined && now() - lateAt < LATE_FOR_MS
}

/** Keeps the known peers, and the order in which to ask them. */
function createPeerList(
  addresses: readonly string[],
  rotates: boolean,
  more: PeerSetOptions['more'],
  now: () => number,
) {
  let entries: KnownPeer[] = unique(addresses)
    .slice(0, ADDRESSES_MAX)
    .map((address) => ({ address }))
  let turn = 0
  let hasLearned = false
  let isLearning = false

  /**
   * Returns the peers in the order in which to ask them the next query. With `rotates`, silent peers get
   * another chance whenever the rotation starts over.
   */
  const orderPeers = (askedLast: ReadonlySet<PeerName> = new Set()): KnownPeer[] => {
    const first = rotates && entries.length > 0 ? turn++ % entries.length : 0
    if (rotates && first === 0) {
      for (const entry of entries) entry.isSilent = false
      if (!isLearning) hasLearned = false
    }
    const order = rotate(entries, first)
    const lateness = (entry: KnownPeer): number =>
      (entry.isSilent ? 1 : 0) + (askedLast.has(entry.name ?? '') ? 2 : 0) + (wasLate(entry, now) ? 4 : 0)
    return sortBy(order, lateness)
  }

  /**
   * Finds, adds and returns further peers. The search itself asks only the peers that are already
   * known. Forgets learned addresses that are no longer listed, so that a validator cannot fill the list.
   */
  const learn = async (): Promise<readonly KnownPeer[]> => {
    if (more === undefined || hasLearned) return []
    hasLearned = true
    isLearning = true
    try {
      const found = new Set(await more())
      if (found.size > 0)
        entries = entries.filter(({ address, isLearned }) => found.delete(address) || !isLearned)
      const learned = [...found]
        .slice(0, ADDRESSES_MAX - entries.length)
        .map((address): KnownPeer => ({ address, isLearned: true }))
      entries.push(...learned)
      return learned
    } finally {
      isLearning = false
    }
  }

  const prefer = (peer: PeerName): void => {
    const index = entries.findIndex(({ name }) => name === peer)
    if (!rotates && index > 0) entries.unshift(...entries.splice(index, 1))
  }

  return { entries: () => entries, order: orderPeers, learn, prefer }
}

type Penalties = ReturnType<typeof createPenalties>

/** Keeps the peers that have lied, and those whose response to the current query does not count. */
function createPenalties(warn: ((warning: string) => void) | undefined, now: () => number) {
  const bans = new Map<PeerName, Ban>()
  const doubted = new Map<PeerName, Set<string>>()

  const findActiveBan = (peer: PeerName): Ban | undefined => {
    if (now() >= (bans.get(peer)?.until ?? 0)) bans.delete(peer)
    return bans.get(peer)
  }

  const ban = (peer: PeerName, detail: string): void => {
    if (findActiveBan(peer) !== undefined) return
    bans.set(peer, { detail, until: now() + BAN_MS })
    warn?.(`peer ${peer} is left out: ${detail}`)
  }

  const discardResponse = (peer: PeerName, detail: string): (() => void) => {
    const details = doubted.get(peer) ?? new Set()
    doubted.set(peer, details.add(detail))
    return () => details.delete(detail)
  }

  return { bans, doubted, findActiveBan, ban, discardResponse }
}

/** Fetches whole responses. It limits the requests to each peer, and runs a query's fall-back. */
function createFetcher(transport: Transport, now: () => number) {
  const runInTurn = createSemaphore()

  const collect = (peer: PeerName, query: BufferedQuery): Promise<readonly Uint8Array[]> => {
    const { protocol, signal } = query
    const max = Math.max(1, PROTOCOL_LIMITS[protocol].streamsPerPeer - ENDING_REQUESTS)
    return runInTurn(
      `${peer} ${protocol}`,
      max,
      () => fetchResponseChunks(transport, peer, query, now),
      signal,
    )
  }

  const fetchChecked = async <T>(
    peer: PeerName,
    query: PeerQuery<T>,
    onArrival: () => void,
  ): Promise<Result<T, CodedError>> => {
    const { fallBack, received, signal } = query
    let chunks: readonly Uint8Array[]
    try {
      chunks = received?.peer === peer ? received.chunks : await collect(peer, query)
    } catch (error) {
      // A browser hides the status with which another site's proxy refuses, so that can look unreachable.
      const isRefused =
        error instanceof NetworkError &&
        error.why !== 'busy' &&
        ['unreachable', 'refused'].includes(error.code)
      if (fallBack === undefined || !isRefused) throw error
      return fallBack(peer, signal)
    }

    onArrival()
    return query.check(chunks, peer)
  }

  return { collect, fetchChecked }
}

async function connect(transport: Transport, entry: KnownPeer, signal?: AbortSignal): Promise<PeerName> {
  const known = entry.name
  if (known !== undefined && transport.peers().some((peer) => peer.id === known)) return known
  entry.name = await transport.dial(entry.address, signal)
  return entry.name
}

/** Returns the function that asks one peer, and bans it if it lies. */
function createAsker(
  transport: Transport,
  penalties: Penalties,
  fetchChecked: ReturnType<typeof createFetcher>['fetchChecked'],
) {
  return async <T>(
    entry: KnownPeer,
    query: PeerQuery<T> | StreamingQuery<T>,
    asked: Set<PeerName>,
    onArrival: () => void,
  ): Promise<PeerResult<T>> => {
    let peer = entry.name ?? entry.address
    try {
      peer = await connect(transport, entry, query.signal)

      const ban = penalties.findActiveBan(peer)
      if (ban !== undefined) return { kind: 'lie', fault: { peer, detail: ban.detail } }
      if (asked.has(peer)) return { kind: 'again' }
      asked.add(peer)
      penalties.doubted.delete(peer)
      query.onAsk?.(peer)

      if ('read' in query) onArrival()
      const checked = await ('read' in query
        ? fetchResponseIntoReader(transport, peer, query)
        : fetchChecked(peer, query, onArrival))

      entry.hasAnswered = true
      if (checked.ok) return { kind: 'answer', peer, value: checked.value }
      const { code, detail } = checked.error
      if (code === 'upgrade-needed') return { kind: 'ahead', fault: { peer, detail } }
      if (code === 'behind') return { kind: 'silent', fault: { peer, detail, isBehind: true } }
      penalties.ban(peer, detail)
      return { kind: 'lie', fault: { peer, detail } }
    } catch (error) {
      return { kind: 'silent', fault: describeFailure(error, entry, peer, query.protocol) }
    }
  }
}

function describeFailure(error: unknown, entry: KnownPeer, peer: string, protocol: string): PeerFailure {
  // Strip the address, peer and protocol prefixes from the transport's error message. The fault already
  // names the peer, and the protocol's name means nothing to users.
  const detail = [entry.address, peer, protocol].reduce(
    (text, name) => text.replace(`${name}: `, ''),
    reasonOf(error),
  )

  const fault: PeerFailure = { peer, detail }
  const why = error instanceof NetworkError && error.why
  if (why === 'busy') return { ...fault, isBusy: true }
  const isAway = why === 'away' || (entry.hasAnswered && isConnectionLost(error))
  return isAway ? { ...fault, isAway: true } : fault
}

type QueryParts = readonly [
  list: ReturnType<typeof createPeerList>,
  penalties: Penalties,
  askPeer: ReturnType<typeof createAsker>,
  now: () => number,
  setTimer: DeadlineTimer,
  /** Receives how long the first sufficient response took. */
  onPace: (ms: number) => void,
]

async function queryPeers<T>(
  [list, { bans, doubted }, askPeer, now, setTimer, onPace]: QueryParts,
  query: PeerQuery<T> | StreamingQuery<T>,
  enough: number,
): Promise<PeerResponses<T>> {
  /** The outcome for each peer, in the order of asking; undefined until the peer has answered. */
  const outcomes = new Map<KnownPeer, PeerResult<T> | undefined>()
  const asked = new Set(query.except)
  const sender = 'read' in query ? undefined : query.received?.peer
  const isSender = ({ name }: KnownPeer): number => Number(sender !== undefined && name === sender)
  const waiting = sortBy(list.order(query.askedLast), (entry) => -isSender(entry))
  const { settles = (values) => values.length > 0 } = query

  const found = (): PeerResponses<T> => groupOutcomes([...outcomes.values()], bans, doubted)
  const isSettled = (): boolean => settles(found().answers.map(({ value }) => value))
  const wantedCount = (): number => countWanted(query, enough, found().answers)

  const askedAt = new Map<KnownPeer, number>()
  /**
   * How long the first sufficient response took. Another peer counts as late only if it takes longer than
   * that.
   */
  let firstMs: number | undefined
  const late = await sendHedged({
    waiting,
    setTimer,
    isSerial: 'read' in query,
    missing: () => (found().unknownVersion === undefined ? wantedCount() - found().answers.length : 0),
    isSettled,
    isAwaited: (entry) => query.awaitsLate === true && !entry.hasTimedOut,
    graceMs: (entry) => (wasLate(entry, now) ? SHORT_GRACE_MS : GRACE_MS) + 2 * (firstMs ?? 0),
    learn: async () => waiting.push(...(await list.learn())) > 0,
    run: async (entry, stop, onArrival) => {
      const since = now()
      askedAt.set(entry, since)
      outcomes.set(entry, undefined)
      const signal = combineSignals(stop, query.signal)
      const outcome = await askPeer(entry, { ...query, signal }, asked, onArrival)
      if (stop.aborted) return
      outcomes.set(entry, outcome)
      entry.isSilent = outcome.kind === 'silent'
      entry.hasTimedOut = entry.isSilent && now() - since > GRACE_MS
      if (entry.hasTimedOut) entry.lateAt = now()
      if (outcome.kind !== 'answer' || firstMs !== undefined) return
      if (!isSettled() && found().answers.length < wantedCount()) return
      firstMs = now() - since
      if (!('read' in query)) onPace(firstMs)
    },
  })

  for (const entry of late) {
    if (firstMs !== undefined && now() - (askedAt.get(entry) ?? 0) > firstMs) entry.lateAt = now()
    if (outcomes.get(entry) === undefined)
      outcomes.set(entry, {
        kind: 'silent',
        fault: { peer: entry.name ?? entry.address, detail: TOO_SLOW },
      })
  }

  for (const entry of list.entries()) if (doubted.get(entry.name ?? '')?.size) entry.isSilent = true
  return found()
}

/** Returns how many responses a query needs, after these have come. */
function countWanted<T>(
  { suffices, isCurrent = () => true }: PeerQuery<T> | StreamingQuery<T>,
  enough: number,
  answers: readonly PeerResponse<T>[],
): number {
  if (suffices && answers.every(({ value, peer }) => isCurrent(value) && suffices(value, peer))) return 1
  const areBehind = answers.length > 0 && !answers.some(({ value }) => isCurrent(value))
  return areBehind ? Math.max(enough, answers.length + 1) : enough
}

/**
 * Groups the outcomes so far into responses, lies and silent peers. A response does not count if its peer was
 * later found to be at fault.
 */
function groupOutcomes<T>(
  outcomes: readonly (PeerResult<T> | undefined)[],
  bans: ReadonlyMap<PeerName, Ban>,
  doubted: ReadonlyMap<PeerName, ReadonlySet<string>>,
): PeerResponses<T> {
  const [answers, lies, silent]: [PeerResponse<T>[], PeerFailure[], PeerFailure[]] = [[], [], []]
  for (const outcome of outcomes) {
    if (outcome?.kind === 'ahead')
      return { answers: [], lies: [], silent: [], unknownVersion: outcome.fault.detail }
    if (outcome?.kind === 'lie') lies.push(outcome.fault)
    if (outcome?.kind === 'silent') silent.push(outcome.fault)
    if (outcome?.kind !== 'answer') continue

    const { peer, value } = outcome
    const [doubt] = doubted.get(peer) ?? []
    const ban = bans.get(peer)
    if (ban !== undefined) lies.push({ peer, detail: ban.detail })
    else if (doubt !== undefined) silent.push({ peer, detail: doubt })
    else answers.push({ peer, value })
  }
  return { answers, lies, silent }
}

/** Explains why no peer gave a response that passed its check. */
export function createNoResponseError({ lies, silent, unknownVersion }: PeerResponses<unknown>): ClientError {
  if (unknownVersion !== undefined) return { code: 'upgrade-needed', detail: unknownVersion }
  if (lies.length > 0)
    return {
      code: 'untrusted-answer',
      detail: `no peer gave an answer with valid proofs: ${formatPeerFailures(lies)}`,
    }
  const tried = formatPeerFailures(silent) || 'no address was given'
  if (silent.some(({ isBehind }) => isBehind))
    return {
      code: 'untrusted-answer',
      detail: `the peers are behind; try again in a moment, or name other peers: ${tried}`,
    }
  return { code: 'no-peer', detail: `no peer answers; check the connection and the addresses: ${tried}` }
}

/**
 * Formats faults for people, in one line. Groups peers with the same fault, and omits the peer ids at the end
 * of addresses.
 */
export function formatPeerFailures(faults: readonly PeerFailure[]): string {
  const nameOf = ({ peer }: PeerFailure): string => peer.replace(/(?<=.)\/p2p\/\w+$/, '')
  return [...groupBy(faults, ({ detail }) => detail)]
    .map(([detail, alike]) => `${alike.map(nameOf).join(', ')}: ${detail}`)
    .join('; ')
}
