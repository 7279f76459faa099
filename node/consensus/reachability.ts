/**
 * Finds the validators that this node has lost contact with [R25]. It is the fastest of the signs from which
 * `presence.ts` tells who is absent.
 *
 * Silence alone proves little: a proposer may lack our transaction, wait for its disk, or keep a slower pace. Such a
 * proposer still answers a request for its status, in every release. So while a proposal is overdue, this node *doubts*
 * each validator whose connections have closed, and the proposer from when it asks until the answer comes. A doubt
 * becomes a loss after the patience of `consensus/absence.ts`. Patience is counted in looks, and not by the clock, so that
 * a pause of our own process is not held against a peer.
 *
 * A doubt is void if the validator's signatures keep arriving through other nodes. A validator that was never
 * connected, such as one behind a sentry, is never doubted.
 */
import { computePatienceMs, type Timing } from '../../consensus/index.ts'
import { isConnectionLost, NetworkError, type PeerName } from '../../network/index.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { ABSENCE_LOOK_MS, MIN_QUESTION_GAP_MS, SLOW_ANSWER_MEMORY_MS } from './limits.ts'

export type ReachabilityDependencies = Pick<
  CommonDependencies,
  'clock' | 'transport' | 'logger' | 'onFailure'
>

/** What this node knows of its connections to one validator. All times are on the monotonic clock. */
interface Link {
  isOpen: boolean
  isAsking: boolean
  answeredAt: number
  slowestAnswer: { readonly ms: number; readonly at: number }
  doubt: { readonly since: number; waitedMs: number; isLoss: boolean } | undefined
}

/** One look for an overdue proposal. */
export interface Look {
  /** The validators' peers in the order of their turns, from the awaited proposer on. */
  readonly proposers: readonly (PeerName | undefined)[]
  /** Infinite if a running proposer may have reason to leave its connections unattended. */
  readonly slowestRoundMs: number
  readonly timing: Timing
}

export class Reachability {
  readonly #dependencies: ReachabilityDependencies
  readonly #links = new Map<PeerName, Link>()
  readonly #stopping = new AbortController()

  constructor(dependencies: ReachabilityDependencies) {
    this.#dependencies = dependencies
  }

  /** Whether contact with a peer is lost. `signedAt` is when its validator's last signature arrived. */
  isLost(peer: PeerName | undefined, signedAt: number): boolean {
    const doubt = this.#linkOf(peer)?.doubt
    // A signature may still wait in a queue when its connection closes.
    return doubt?.isLoss === true && signedAt <= doubt.since + ABSENCE_LOOK_MS
  }

  /** Notes which of the validators' peers are connected, and forgets all other peers. */
  refreshLinks(peers: readonly (PeerName | undefined)[]): void {
    const connected = new Set(this.#dependencies.transport.peers().map(({ id }) => id))
    for (const peer of peers) {
      if (peer === undefined || !connected.has(peer) || this.#links.get(peer)?.isOpen) continue
      const slowestAnswer = this.#links.get(peer)?.slowestAnswer ?? { ms: 0, at: 0 }
      this.#links.set(peer, { isOpen: true, isAsking: false, answeredAt: 0, slowestAnswer, doubt: undefined })
    }

    const seated = new Set(peers)
    for (const [peer, link] of this.#links) {
      link.isOpen = connected.has(peer)
      if (!seated.has(peer)) this.#links.delete(peer)
      else if (!link.isOpen) this.#raiseDoubt(link)
      // Only an answer ends a doubt, so a failed question is repeated.
      else if (link.doubt !== undefined) this.#ask(peer, link)
    }
  }

  /** Lets each doubt grow by one look, and asks the first proposer that is not in doubt yet. */
  look({ proposers, slowestRoundMs, timing }: Look): void {
    const { clock, logger } = this.#dependencies
    const now = clock.monotonic()
    this.refreshLinks(proposers)

    for (const { isOpen, doubt, slowestAnswer } of this.#links.values()) {
      if (doubt === undefined || doubt.isLoss) continue
      const answerMs = now - slowestAnswer.at < SLOW_ANSWER_MEMORY_MS ? slowestAnswer.ms : 0
      doubt.waitedMs += ABSENCE_LOOK_MS
      doubt.isLoss =
        !isOpen || doubt.waitedMs >= computePatienceMs(Math.max(slowestRoundMs, answerMs), timing)
      if (doubt.isLoss) logger.debug('step', { input: 'look', rules: ['R25'] })
    }

    const peer = proposers.find((proposer) => this.#linkOf(proposer)?.doubt === undefined)
    const link = this.#linkOf(peer)
    if (peer !== undefined && link !== undefined && now - link.answeredAt >= MIN_QUESTION_GAP_MS)
      this.#ask(peer, link)
  }

  stop(): void {
    this.#stopping.abort()
  }

  #ask(peer: PeerName, link: Link): void {
    if (link.isAsking) return
    const { clock, onFailure } = this.#dependencies
    const since = this.#raiseDoubt(link)

    link.isAsking = true
    this.#fetchAnswer(peer).then((hasAnswered) => {
      link.isAsking = false
      if (!hasAnswered) return
      const at = clock.monotonic()
      link.answeredAt = at
      link.doubt = undefined
      if (at - since >= link.slowestAnswer.ms || at - link.slowestAnswer.at >= SLOW_ANSWER_MEMORY_MS)
        link.slowestAnswer = { ms: at - since, at }
    }, onFailure)
  }

  /** Whether a peer answers a request for its status. A refusal is an answer, too. */
  async #fetchAnswer(peer: PeerName): Promise<boolean> {
    const { transport } = this.#dependencies
    try {
      await Array.fromAsync(transport.request(peer, 'status', new Uint8Array(0), this.#stopping.signal))
      return true
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      return !isConnectionLost(error)
    }
  }

  /** Returns when the doubt began. */
  #raiseDoubt(link: Link): number {
    link.doubt ??= { since: this.#dependencies.clock.monotonic(), waitedMs: 0, isLoss: false }
    return link.doubt.since
  }

  #linkOf(peer: PeerName | undefined): Link | undefined {
    return peer === undefined ? undefined : this.#links.get(peer)
  }
}
