/**
 * Replaces connections that a firewall has forgotten, long before `pings.ts` would close them.
 *
 * Silence alone proves nothing, because the peer may be overloaded. So a silent connection is closed only if
 * the peer answers on another one, which this host dials for that purpose. An overloaded peer answers on both
 * or on neither, and keeps its connection.
 *
 * On a slow line, a ping may wait behind a long upload while the new connection answers at once. Then only the
 * peer's own ping shows that the old one works. Older releases send none, so their connections are left alone.
 *
 * A peer's connections are examined in three cases. None of them occurs in a healthy network that rests.
 * - This host has published a transaction or a vote, and a persistent peer stays silent.
 * - A persistent peer is late with the answer to a regular ping.
 * - A peer opens another connection. So both ends give up a dead one, even if only one end can dial.
 */

import type { Connection, Libp2p } from '@libp2p/interface'
import { awaitUnlessAborted, createDeadline, sleep } from '../deadline.ts'
import * as limits from '../limits.ts'
import { lastReceivedAt } from '../patches/connection-pacing.ts'
import { muxerOf } from '../patches/muxer.ts'
import { isOpen } from '../sockets/connection-pruning.ts'
import { monotonicNowMs } from '../tuning.ts'
import type { PeerName, Topic } from '../types.ts'
import { listConnectionsTo } from './addresses.ts'

export interface DeadConnectionDependencies {
  readonly libp2p: Libp2p
  readonly persistentPeers: () => Iterable<PeerName>
  /** Whether a peer pings its old connections when it sees a new one. */
  readonly examinesToo: (peer: PeerName) => boolean
  /** Opens a further connection to a peer. */
  readonly dialAgain: (peer: PeerName, signal: AbortSignal) => Promise<Connection>
  readonly close: (connection: Connection, reason: string) => void
  readonly onReplaced: (peer: PeerName) => void
  readonly stopping: AbortSignal
}

/** How many checks follow a message. The validators answer a transaction only with the next block. */
const CHECKS_AFTER: Readonly<Record<Topic, number>> = { transactions: 2, consensus: 1, blocks: 0, pulses: 0 }

export class DeadConnectionWatch {
  readonly #dependencies: DeadConnectionDependencies
  readonly #examined = new Set<PeerName>()
  readonly #closed = new WeakSet<Connection>()
  #checksLeft = 0

  constructor(dependencies: DeadConnectionDependencies) {
    this.#dependencies = dependencies
    dependencies.libp2p.addEventListener('connection:open', ({ detail }) => {
      const peer = detail.remotePeer.toString()
      if (this.#connectionsTo(peer).some((other) => other !== detail)) this.examine(peer)
    })
  }

  /** Notes that this host has published a message, after which it expects to hear the persistent peers. */
  expectAnswers(topic: Topic): void {
    const isChecking = this.#checksLeft > 0
    this.#checksLeft = Math.max(this.#checksLeft, CHECKS_AFTER[topic])
    if (!isChecking) this.#checkForSilentPeers().catch(() => undefined)
  }

  /** Closes the peer's dead connections, in the background. */
  examine(peer: PeerName): void {
    if (this.#examined.has(peer) || !this.#dependencies.examinesToo(peer)) return
    this.#examined.add(peer)

    const deadline = createDeadline(limits.DIAL_TIMEOUT_MS, peer, this.#dependencies.stopping)
    this.#replaceIfDead(peer, deadline.signal)
      .catch(() => undefined)
      .finally(() => {
        deadline.stop()
        this.#examined.delete(peer)
      })
  }

  /** Whether an examination has closed this connection. */
  hasClosed(connection: Connection): boolean {
    return this.#closed.has(connection)
  }

  async #checkForSilentPeers(): Promise<void> {
    const { persistentPeers, stopping } = this.#dependencies
    while (this.#checksLeft > 0) {
      await sleep(limits.LATE_ANSWER_MS, stopping)
      this.#checksLeft--

      const since = monotonicNowMs() - limits.SUSPECT_SILENCE_MS
      for (const peer of persistentPeers()) {
        const connections = this.#connectionsTo(peer)
        if (connections.length > 0 && connections.every((one) => lastReceivedAt(one) < since))
          this.examine(peer)
      }
    }
  }

  async #replaceIfDead(peer: PeerName, signal: AbortSignal): Promise<void> {
    const { dialAgain, onReplaced } = this.#dependencies
    const close = (connection: Connection, reason: string): void => {
      this.#closed.add(connection)
      this.#dependencies.close(connection, reason)
    }
    const since = monotonicNowMs()
    const suspects = this.#connectionsTo(peer)
    // Any byte counts, because the answer to a ping may wait behind a block.
    const isHeard = (connection: Connection): boolean => lastReceivedAt(connection) > since
    const listSilent = (): readonly Connection[] => suspects.filter((one) => isOpen(one) && !isHeard(one))
    const findWitness = (): Connection | undefined => this.#connectionsTo(peer).find(isHeard)

    const pings = Promise.allSettled(suspects.map((connection) => muxerOf(connection).ping()))
    await Promise.race([pings, sleep(limits.LATE_ANSWER_MS, signal)])
    if (listSilent().length === 0) return

    const dialling = new AbortController()
    const spare = findWitness() ? undefined : dialAgain(peer, dialling.signal).catch(() => undefined)
    try {
      // The witness may also be a connection that the peer dials.
      while (listSilent().length > 0 && findWitness() === undefined)
        await sleep(limits.RECONNECT_LOOK_MS, signal)

      const witness = findWitness()
      for (let trip = 0; witness && trip < limits.WITNESS_ROUND_TRIPS && listSilent().length > 0; trip++)
        await awaitUnlessAborted(muxerOf(witness).ping(), signal)

      const dead = listSilent()
      for (const connection of dead) close(connection, 'the peer answers only on another connection')
      if (dead.length > 0) onReplaced(peer)
    } finally {
      dialling.abort()
      const opened = await spare
      if (opened && suspects.some((one) => isOpen(one) && isHeard(one)))
        close(opened, 'the older connection works')
    }
  }

  #connectionsTo(peer: PeerName): readonly Connection[] {
    return listConnectionsTo(this.#dependencies.libp2p, peer).filter(isOpen)
  }
}
