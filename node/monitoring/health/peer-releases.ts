/**
 * Learns which release each validator and configured peer runs. It reads their status reports, which all
 * releases serve, once for each connection: a new release needs a restart, and so a new connection. The
 * answer is the peer's own word, and only people act on it. A peer that lacks history is asked again until it has it.
 */
import * as z from 'zod'
import { fromJson } from '../../../core/base/bytes.ts'
import { Mutex } from '../../../core/base/mutex.ts'
import { present } from '../../../core/base/present.ts'
import type { PeerName, Transport } from '../../../network/types.ts'
import { lacksHistory } from '../../state-sync/peer-history.ts'
import type { Clock } from '../../system/time/clock.ts'
import { RELEASE_RETRY_MS } from './limits.ts'

export interface PeerRelease {
  /** The name of the release, if the peer tells it. */
  readonly release?: string
  /** The newest protocol version that the release knows. */
  readonly knownTo?: number
}

const REPORT = z.object({
  release: z
    .string()
    .regex(/^[\w.+-]{1,64}$/)
    .optional(),
  protocol: z.object({ knownTo: z.int().positive() }),
})

interface ReleaseQuery {
  readonly connectedAt: number | undefined
  answer: PeerRelease | undefined
  lacksHistory?: boolean | undefined
  /** When the request may be repeated, by the monotonic clock. */
  retryAt?: number
}

interface Dependencies {
  readonly transport: Pick<Transport, 'peers' | 'isPersistent' | 'request'>
  readonly clock: Clock
}

export class PeerReleases {
  readonly #dependencies: Dependencies
  readonly #mutex = new Mutex()
  #queries = new Map<PeerName, ReleaseQuery>()

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies
  }

  /** Returns what a connected peer has told, or undefined. */
  releaseOf(peer: PeerName): PeerRelease | undefined {
    return this.#queries.get(peer)?.answer
  }

  /** Whether a peer lacks history, and no other peer has told that it has all. */
  get isHistoryNeeded(): boolean {
    const answered = [...this.#queries.values()].filter(({ answer }) => answer !== undefined)
    return answered.length > 0 && answered.every((query) => query.lacksHistory)
  }

  /** Asks in the background, one peer at a time. `height` is this node's own. */
  queryNewPeers(height = 0): void {
    const { transport, clock } = this.#dependencies
    const now = clock.monotonic()
    const before = this.#queries
    this.#queries = new Map()

    for (const { id, connectedAt } of transport.peers()) {
      if (transport.isPersistent?.(id) !== true) continue
      const known = before.get(id)
      const isCurrent = known !== undefined && known.connectedAt === connectedAt
      const isSettled = isCurrent && (known.retryAt === undefined || now < known.retryAt)
      // The last answer holds until the request ends, because a peer can open a second connection.
      const query = isSettled
        ? known
        : { connectedAt, answer: known?.answer, lacksHistory: known?.lacksHistory }
      this.#queries.set(id, query)
      if (query !== known) void this.#mutex.runExclusive(() => this.#fetchRelease(id, query, height))
    }
  }

  async #fetchRelease(peer: PeerName, query: ReleaseQuery, height: number): Promise<void> {
    const { transport, clock } = this.#dependencies
    if (this.#queries.get(peer) !== query) return

    try {
      for await (const chunk of transport.request(peer, 'diagnostics', new Uint8Array(0))) {
        const report = fromJson(chunk)
        const { data } = REPORT.safeParse(report)
        query.answer = data && present({ release: data.release, knownTo: data.protocol.knownTo })
        query.lacksHistory = lacksHistory(report, height)
        if (query.lacksHistory) query.retryAt = clock.monotonic() + RELEASE_RETRY_MS
      }
    } catch {
      query.answer = undefined
      query.retryAt = clock.monotonic() + RELEASE_RETRY_MS
    }
  }
}
