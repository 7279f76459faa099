/**
 * Learns which nodes are connected to each other. A node tells its neighbours its own *row* whenever that
 * changes, so a resting network sends nothing. It adds the rows of the neighbours to which the receiver has no
 * link. A row ends with the connection that brought it. Older releases refuse the request, and are asked once
 * for each connection.
 *
 * A machine that loses power closes no connection. So before an act, a command asks for a *check*: the node
 * requests the status of each neighbour, and stops counting on those that do not answer.
 *
 * Only *known* nodes are believed and named: those of present, former and decided validators, and the peers
 * of the settings. So a stranger can neither pose as a relay nor make the validators tell each other anything.
 *
 * Remaining risks: rows are not signed, and a known node can lie. Only operators and their scripts act on them.
 */
import { equalBytes, toHex, utf8 } from '../../../core/base/bytes.ts'
import { MAX_LINK_ROWS, MAX_LINKS, MAX_PEER_NAME_BYTES } from '../../../network/limits.ts'
import { decodeLinksRequest, encodeLinksRequest, type LinkRow } from '../../../network/messages/links.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { PeerName, Transport } from '../../../network/types.ts'
import { requireWellFormed } from '../../rpc/election-queries.ts'
import { createLinkedAbortController } from '../../system/linked-abort.ts'
import { type Clock, sleep } from '../../system/time/clock.ts'
import {
  CHECK_TIMEOUT_MS,
  LINKS_RETRY_MS,
  LINKS_SETTLE_MS,
  MAX_TOLD_STRANGERS,
  MIN_CHECK_GAP_MS,
} from './limits.ts'

interface Neighbour {
  readonly connectedAt: number | undefined
  /** What it has told: its own row first. */
  rows?: readonly LinkRow[]
  /** The encoded rows that it has got from this node. */
  told?: Uint8Array | undefined
  /** It is told nothing before this time on the monotonic clock. */
  quietUntil: number
  /** The last request that told it rows. */
  telling?: Promise<void>
  isOlderRelease?: boolean
  /** Set if it did not answer the last check: when it is asked again, on the monotonic clock. */
  recheckAt?: number | undefined
  /**
   * Set if it does not sign: when it is asked for its row again. A twin may have told that row under the same
   * peer id, and the original does not know that it must correct it.
   */
  askAgainAt?: number | undefined
}

export interface PeerLinksDependencies {
  readonly transport: Pick<Transport, 'self' | 'peers' | 'handle' | 'request'>
  readonly clock: Clock
  readonly isKnown: (peer: PeerName) => boolean
  /** Whether a known node is also believed about its neighbours. A former validator is not. */
  readonly mayRelay: (peer: PeerName) => boolean
  readonly isNode: (peer: PeerName) => boolean
  /** Whether no guard holds back this node's signatures. */
  readonly maySign: () => boolean
}

export interface LinkLoss {
  readonly agoMs: number
  readonly isBack: boolean
}

export class PeerLinks {
  readonly #findTrustee: () => Uint8Array | undefined
  readonly #dependencies: PeerLinksDependencies
  #neighbours = new Map<PeerName, Neighbour>()
  /** When each known node's connection was found to have ended, on the monotonic clock. */
  readonly #lostAt = new Map<PeerName, number>()
  readonly #stopping = new AbortController()
  /** The check that has not begun yet, and when the next may begin. */
  #comingCheck: Promise<void> | undefined
  #checkableAt = 0
  /** The rows from which the neighbours' messages were last built. */
  #toldRows: readonly LinkRow[] = []
  #changedAt = Number.NEGATIVE_INFINITY

  constructor(findTrustee: () => Uint8Array | undefined, dependencies: PeerLinksDependencies) {
    this.#findTrustee = findTrustee
    this.#dependencies = dependencies
    const receive = (from: PeerName, request: Uint8Array): Promise<void> => this.#receive(from, request)
    dependencies.transport.handle('links', async function* (from, request) {
      await receive(from, request)
      yield* []
    })
  }

  /** Tells the neighbours at once that this node signs no more. */
  stop(): void {
    this.#stopping.abort()
    this.tellNeighbours()
  }

  /** Returns the rows by their nodes, this node's included. A node's own word comes before a relayed one. */
  collectRows(): ReadonlyMap<PeerName, LinkRow> {
    this.#updateNeighbours()
    const relayed = this.#listAnswering().flatMap(([, { rows = [] }]) => rows.slice(1))
    const rows = [...relayed, ...this.#listNeighboursRows(), this.#buildOwnRow()]
    return new Map(rows.map((row) => [row.peer, row]))
  }

  /** Whether a connected node has failed the last check, or has yet to tell its row. */
  isInDoubt(peer: PeerName): boolean {
    const neighbour = this.#neighbours.get(peer)
    if (neighbour === undefined) return false
    return neighbour.recheckAt !== undefined || (neighbour.rows === undefined && !neighbour.isOlderRelease)
  }

  /** Says when a connection to a known node last ended, and whether there is a new one. */
  lastLoss(peer: PeerName): LinkLoss | undefined {
    const lostAt = this.#lostAt.get(peer)
    if (lostAt === undefined) return undefined
    return { agoMs: this.#dependencies.clock.monotonic() - lostAt, isBack: this.#neighbours.has(peer) }
  }

  /** Whether a row has just changed, so that the others may still be old. */
  isSettling(): boolean {
    const isRecent = this.#dependencies.clock.monotonic() - this.#changedAt < LINKS_SETTLE_MS
    return isRecent || this.#differFromTold([this.#buildOwnRow(), ...this.#listNeighboursRows()])
  }

  #differFromTold(rows: readonly LinkRow[]): boolean {
    return rows.length !== this.#toldRows.length || rows.some((row, i) => !isSameRow(row, this.#toldRows[i]))
  }

  /** Tells each neighbour the rows that have changed for it, in the background. */
  tellNeighbours(): void {
    const { clock, isKnown } = this.#dependencies
    this.#updateNeighbours()
    const own = this.#buildOwnRow()
    const others = this.#listNeighboursRows()

    const current = [own, ...others]
    const hasChanged = this.#differFromTold(current)
    if (hasChanged) this.#changedAt = clock.monotonic()
    this.#toldRows = current

    const peers = [...this.#neighbours.keys()]
    const strangers = new Set(peers.filter((peer) => !isKnown(peer)).slice(MAX_TOLD_STRANGERS))
    for (const [peer, neighbour] of this.#neighbours) {
      if (clock.monotonic() >= (neighbour.recheckAt ?? Infinity)) void this.#probe(peer, neighbour)
      if (this.#isDueForAsking(neighbour)) neighbour.told = undefined
      if (strangers.has(peer) || neighbour.isOlderRelease || (!hasChanged && neighbour.told)) continue
      const unseen = others.filter((row) => row.peer !== peer && !row.links.includes(peer))
      const rows = [own, ...unseen].slice(0, MAX_LINK_ROWS)
      const told = encodeLinksRequest({ rows, isAsking: false })
      if (neighbour.told !== undefined && equalBytes(neighbour.told, told)) continue

      const isFree = clock.monotonic() >= neighbour.quietUntil
      neighbour.told = isFree ? told : undefined
      if (isFree) neighbour.telling = this.#tell(peer, neighbour, rows)
    }
  }

  #isDueForAsking({ askAgainAt = Infinity }: Neighbour): boolean {
    return this.#dependencies.clock.monotonic() >= askAgainAt
  }

  async #tell(peer: PeerName, neighbour: Neighbour, rows: readonly LinkRow[]): Promise<void> {
    const { transport, clock, isKnown } = this.#dependencies
    const isAgain = this.#isDueForAsking(neighbour)
    if (isAgain) neighbour.askAgainAt = clock.monotonic() + LINKS_RETRY_MS
    const isAsking = isAgain || (neighbour.rows === undefined && isKnown(peer))
    const request = encodeLinksRequest({ rows, isAsking })

    // One request at a time keeps the rows in order.
    neighbour.quietUntil = Number.POSITIVE_INFINITY
    try {
      for await (const _ of transport.request(peer, 'links', request));
      neighbour.quietUntil = 0
    } catch (error) {
      neighbour.isOlderRelease = error instanceof NetworkError && error.why === 'unsupported'
      neighbour.told = undefined
      neighbour.quietUntil = clock.monotonic() + LINKS_RETRY_MS
    }
  }

  /** Checks the links. If `isDeep`, so do the neighbours that name nodes beyond this node's own links. */
  async #check(asker: PeerName, isDeep: boolean): Promise<void> {
    this.#comingCheck ??= this.#probeNeighbours()
    await this.#comingCheck

    const own = this.#buildOwnRow()
    const isBeyond = (peer: PeerName): boolean => peer !== own.peer && !own.links.includes(peer)
    const relays = isDeep
      ? this.#listAnswering().filter(([, { rows }]) => rows?.[0]?.links.some(isBeyond))
      : []
    await Promise.all(relays.map(([peer, neighbour]) => this.#probe(peer, neighbour, true)))

    await this.#neighbours.get(asker)?.telling
    this.tellNeighbours()
    await this.#neighbours.get(asker)?.telling
  }

  async #probeNeighbours(): Promise<void> {
    const { clock, isKnown } = this.#dependencies
    await sleep(clock, Math.max(0, this.#checkableAt - clock.monotonic()), this.#stopping.signal)
    this.#comingCheck = undefined
    this.#checkableAt = clock.monotonic() + MIN_CHECK_GAP_MS

    this.#updateNeighbours()
    const known = [...this.#neighbours].filter(([peer]) => isKnown(peer))
    await Promise.all(known.map(([peer, neighbour]) => this.#probe(peer, neighbour)))
  }

  /** Asks a neighbour for its status, or to check its own links. */
  async #probe(peer: PeerName, neighbour: Neighbour, isDeep = false): Promise<void> {
    const { transport, clock } = this.#dependencies
    const probing = createLinkedAbortController(this.#stopping.signal)
    const timer = clock.setTimer((isDeep ? 3 : 1) * CHECK_TIMEOUT_MS, probing.abort)
    const request = isDeep ? encodeLinksRequest({ rows: [], isAsking: false }) : new Uint8Array(0)

    if (neighbour.recheckAt !== undefined) neighbour.recheckAt = Infinity
    try {
      for await (const _ of transport.request(peer, isDeep ? 'links' : 'status', request, probing.signal));
      neighbour.recheckAt = undefined
    } catch {
      neighbour.recheckAt = clock.monotonic() + LINKS_RETRY_MS
    } finally {
      timer.cancel()
      probing.letGo()
    }
  }

  async #receive(from: PeerName, request: Uint8Array): Promise<void> {
    const { isKnown, mayRelay, clock } = this.#dependencies
    const { rows, isAsking } = requireWellFormed(decodeLinksRequest(request))
    if (rows.length === 0) return this.#check(from, isAsking)
    if (rows[0]?.peer !== from)
      throw new NetworkError('malformed', "links: the first row is not the sender's")

    this.#updateNeighbours()
    const neighbour = this.#neighbours.get(from)
    if (neighbour === undefined) {
      // A known node tells again, because its connection will be listed in a moment.
      if (isKnown(from)) throw new NetworkError('refused', 'busy: try again later', undefined, 'busy')
      return
    }

    neighbour.isOlderRelease = false
    if (isAsking) neighbour.told = undefined
    if (!isKnown(from)) return
    neighbour.rows = mayRelay(from) ? rows : rows.slice(0, 1)
    neighbour.askAgainAt = rows[0].isSigning ? undefined : clock.monotonic() + LINKS_RETRY_MS
  }

  /** Forgets all that came over a connection that has ended. */
  #updateNeighbours(): void {
    const { transport, clock, isKnown, isNode } = this.#dependencies
    const before = this.#neighbours
    this.#neighbours = new Map()
    for (const { id, connectedAt } of transport.peers()) {
      if (!isKnown(id) && !isNode(id)) continue
      const neighbour = before.get(id)
      const isCurrent = neighbour !== undefined && neighbour.connectedAt === connectedAt
      this.#neighbours.set(id, isCurrent ? neighbour : { connectedAt, quietUntil: 0 })
    }

    for (const peer of before.keys())
      if (!this.#neighbours.has(peer) && isKnown(peer)) this.#lostAt.set(peer, clock.monotonic())
  }

  #listAnswering(): readonly (readonly [PeerName, Neighbour])[] {
    return [...this.#neighbours].filter(([, { recheckAt }]) => recheckAt === undefined)
  }

  #listNeighboursRows(): readonly LinkRow[] {
    return this.#listAnswering().flatMap(([, { rows }]) => rows?.[0] ?? [])
  }

  #buildOwnRow(): LinkRow {
    const { transport, isKnown, maySign } = this.#dependencies
    const links = this.#listAnswering()
      .map(([peer]) => peer)
      .filter((peer) => isKnown(peer) && utf8(peer).length <= MAX_PEER_NAME_BYTES)
      .sort()
      .slice(0, MAX_LINKS)
    const isSigning = !this.#stopping.signal.aborted && maySign()
    return { peer: transport.self, links, isSigning, trustee: this.#findTrustee() ?? new Uint8Array(0) }
  }
}

function isSameRow(row: LinkRow, other: LinkRow | undefined): boolean {
  const describe = ({ trustee, ...rest }: LinkRow): string => JSON.stringify([rest, toHex(trustee)])
  return row === other || (other !== undefined && describe(row) === describe(other))
}
