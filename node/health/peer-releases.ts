/**
 * Learns which release each validator and configured peer runs. It reads their status reports, which all
 * releases serve, once for each connection: a new release needs a restart, and so a new connection. The
 * answer is the peer's own word, and only people act on it.
 */
import * as z from 'zod'
import { fromJson, Mutex, present } from '../../core/base/index.ts'
import type { PeerName, Transport } from '../../network/index.ts'
import type { Clock } from '../system/time/clock.ts'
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

interface Asked {
  readonly connectedAt: number | undefined
  answer: PeerRelease | undefined
  /** When a failed request may be repeated, by the monotonic clock. */
  retryAt?: number
}

interface Dependencies {
  readonly transport: Pick<Transport, 'peers' | 'isPersistent' | 'request'>
  readonly clock: Clock
}

export class PeerReleases {
  readonly #dependencies: Dependencies
  readonly #mutex = new Mutex()
  #asked = new Map<PeerName, Asked>()

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies
  }

  /** Returns what a connected peer has told, or undefined. */
  of(peer: PeerName): PeerRelease | undefined {
    return this.#asked.get(peer)?.answer
  }

  /** Asks newly connected peers in the background, one at a time. */
  look(): void {
    const { transport, clock } = this.#dependencies
    const now = clock.monotonic()
    const before = this.#asked
    this.#asked = new Map()
    for (const { id, connectedAt } of transport.peers()) {
      if (transport.isPersistent?.(id) !== true) continue
      const known = before.get(id)
      const isCurrent = known !== undefined && known.connectedAt === connectedAt
      const isSettled = isCurrent && (known.retryAt === undefined || now < known.retryAt)
      // The last answer holds until the request ends, because a peer can open a second connection.
      const asked = isSettled ? known : { connectedAt, answer: known?.answer }
      this.#asked.set(id, asked)
      if (asked !== known) void this.#mutex.runExclusive(() => this.#ask(id, asked))
    }
  }

  async #ask(peer: PeerName, asked: Asked): Promise<void> {
    const { transport, clock } = this.#dependencies
    if (this.#asked.get(peer) !== asked) return
    try {
      for await (const chunk of transport.request(peer, 'diagnostics', new Uint8Array(0))) {
        const { data } = REPORT.safeParse(fromJson(chunk))
        asked.answer = data && present({ release: data.release, knownTo: data.protocol.knownTo })
      }
    } catch {
      asked.answer = undefined
      asked.retryAt = clock.monotonic() + RELEASE_RETRY_MS
    }
  }
}
