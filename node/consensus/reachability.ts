/**
 * Finds the validators that are cut off from all others [R25], as they are after a crash. It is the fastest of the
 * signs from which `presence.ts` tells who is absent.
 *
 * A validator is *lost* if its connections to this node have closed, or if it leaves a question unanswered, unless its
 * signatures keep arriving through other nodes. A proposer that is merely late still answers. The wait for an answer is
 * counted in looks, and not by the clock, so that our own pause is not held against a peer.
 *
 * Our link may be the only broken one. So every other validator is a *witness*, and must name all that we have lost in
 * its answer to the request `lost`. A witness that lies, cannot be asked or runs an older release only prevents the
 * verdict. Only a signature ends it, because a node that restarts connects long before it can propose.
 */
import { computePatienceMs } from '../../consensus/absence.ts'
import { quorum } from '../../consensus/quorum.ts'
import type { Timing } from '../../consensus/types.ts'
import { fromUtf8, utf8 } from '../../core/base/bytes.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { PeerName } from '../../network/types.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import {
  ABSENCE_LOOK_MS,
  LAST_SIGNATURE_LAG_MS,
  MIN_QUESTION_GAP_MS,
  NEW_LINK_MS,
  SLOW_ANSWER_MEMORY_MS,
} from './limits.ts'

/** A validator's published peer id, and when its last signature arrived. All times are on the monotonic clock. */
export interface Contact {
  readonly peer: PeerName | undefined
  readonly signedAt: number
}

export interface ReachabilityDependencies extends Pick<CommonDependencies, 'clock' | 'transport' | 'logger'> {
  /** Lists the validators of the next height. */
  readonly listContacts: () => readonly Contact[]
}

/** What this node knows of a validator to which it has been connected. */
interface Link {
  openedAt: number
  closedAt: number | undefined
  cutOffAt: number
  question: { readonly askedAt: number; waitedMs: number; isOverdue: boolean } | undefined
  answeredAt: number
  slowestAnswer: { readonly ms: number; readonly at: number }
}

export class Reachability {
  readonly #dependencies: ReachabilityDependencies
  readonly #links = new Map<PeerName | undefined, Link>()
  readonly #stopping = new AbortController()

  constructor(dependencies: ReachabilityDependencies) {
    this.#dependencies = dependencies
    const answer = (from: PeerName): readonly Uint8Array[] => this.#answer(from)
    dependencies.transport.handle('lost', async function* (from) {
      yield* answer(from)
    })
  }

  isCutOff({ peer, signedAt }: Contact): boolean {
    return signedAt < (this.#links.get(peer)?.cutOffAt ?? 0)
  }

  /** Notes which of the validators' peers are connected, and forgets all other peers. */
  refreshLinks(): void {
    const { clock, transport, listContacts } = this.#dependencies
    const connected = new Set<PeerName | undefined>(transport.peers().map(({ id }) => id))
    const seated = new Set(listContacts().map(({ peer }) => peer))
    for (const peer of seated.intersection(connected)) {
      const link = this.#links.getOrInsert(peer, createLink(clock.monotonic()))
      if (link.closedAt !== undefined) link.openedAt = clock.monotonic()
      link.closedAt = undefined
    }

    for (const [peer, link] of this.#links) {
      if (!seated.has(peer)) this.#links.delete(peer)
      else if (!connected.has(peer)) link.closedAt ??= clock.monotonic()
    }
  }

  /** Counts one look against each unanswered question. `slowestRoundMs` is infinite if silence proves nothing now. */
  countSilence(slowestRoundMs: number, timing: Timing): void {
    const now = this.#dependencies.clock.monotonic()
    for (const link of this.#links.values()) {
      if (link.question === undefined || now - link.openedAt < 2 * NEW_LINK_MS) continue
      const patienceMs = computePatienceMs(Math.max(slowestRoundMs, recallSlowestMs(link, now)), timing)
      link.question.waitedMs += ABSENCE_LOOK_MS
      link.question.isOverdue = link.question.waitedMs >= patienceMs
    }
  }

  /** Asks the first of these proposers that may still propose, so that frozen neighbours are found together. */
  async probe(proposers: readonly Contact[]): Promise<void> {
    const { peer } = proposers.find(({ peer }) => !this.#links.has(peer) || this.#canAsk(peer)) ?? {}
    const sinceMs = this.#dependencies.clock.monotonic() - (this.#links.get(peer)?.answeredAt ?? 0)
    if (sinceMs >= MIN_QUESTION_GAP_MS) await this.#fetchLost(peer)
  }

  /**
   * Asks the witnesses if a validator is lost, and returns whether it is cut off now. `others` are the other validators
   * that are not absent.
   */
  async inquire(others: readonly Contact[]): Promise<boolean> {
    const { clock, logger, listContacts } = this.#dependencies
    this.refreshLinks()
    const lost = others.filter((contact) => this.#isLost(contact)).map(({ peer }) => peer)
    const witnesses = others.map(({ peer }) => peer).filter((peer) => !lost.includes(peer))
    const isQuorum = witnesses.length + 1 >= quorum(listContacts().length)
    const canAskAll = witnesses.every((peer) => this.#canAsk(peer))
    if (lost.length === 0 || !isQuorum || !canAskAll) return false

    const askedAt = clock.monotonic()
    const answers = await Promise.all(witnesses.map((peer) => this.#fetchLost(peer)))
    if (!answers.every((named) => lost.every((peer) => named.includes(peer)))) return false

    // A signature that has come meanwhile is later than the verdict, and ends it.
    for (const [peer, link] of this.#links) if (lost.includes(peer)) link.cutOffAt = askedAt
    logger.debug('step', { input: 'look', rules: ['R25'] })
    return true
  }

  stop(): void {
    this.#stopping.abort()
  }

  /** Tells a validator which others we have lost. Other peers learn nothing. */
  #answer(from: PeerName): readonly Uint8Array[] {
    const contacts = this.#dependencies.listContacts()
    if (!contacts.some(({ peer }) => peer === from)) return []
    this.refreshLinks()
    return contacts.filter((contact) => this.#isLost(contact)).map(({ peer = '' }) => utf8(peer))
  }

  /** Whether a peer is connected, and owes us no answer. */
  #canAsk(peer: PeerName | undefined): boolean {
    const link = this.#links.get(peer)
    return link !== undefined && link.closedAt === undefined && link.question === undefined
  }

  #isLost({ peer, signedAt }: Contact): boolean {
    const { closedAt, question } = this.#links.get(peer) ?? {}
    const since = closedAt ?? (question?.isOverdue ? question.askedAt : undefined)
    return since !== undefined && signedAt <= since + LAST_SIGNATURE_LAG_MS
  }

  /** Returns the peers that a validator has lost, or none if the request fails. Notes how long that has taken. */
  async #fetchLost(peer: PeerName | undefined): Promise<readonly (PeerName | undefined)[]> {
    const { clock, transport } = this.#dependencies
    const [link, askedAt] = [this.#links.get(peer), clock.monotonic()]
    if (peer === undefined || link === undefined) return []

    link.question = { askedAt, waitedMs: 0, isOverdue: false }
    try {
      const chunks = transport.request(peer, 'lost', new Uint8Array(0), this.#stopping.signal)
      return await Array.fromAsync(chunks, (chunk) => fromUtf8(chunk))
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      return []
    } finally {
      const at = clock.monotonic()
      link.question = undefined
      link.answeredAt = at
      const isSlowest = at - askedAt >= recallSlowestMs(link, at)
      if (isSlowest && askedAt - link.openedAt >= NEW_LINK_MS) link.slowestAnswer = { ms: at - askedAt, at }
    }
  }
}

function createLink(openedAt: number): Link {
  return {
    openedAt,
    closedAt: undefined,
    cutOffAt: 0,
    question: undefined,
    answeredAt: 0,
    slowestAnswer: { ms: 0, at: 0 },
  }
}

function recallSlowestMs({ slowestAnswer }: Link, now: number): number {
  return now - slowestAnswer.at < SLOW_ANSWER_MEMORY_MS ? slowestAnswer.ms : 0
}
