/**
 * Finds the validators that are cut off from all others [R25]. It is the fastest of the signs from which `presence.ts`
 * tells who is absent. It asks peers one question, the request `lost`: which validators have you lost contact with?
 *
 * 1. *Doubt*. A late proposer may lack our transaction, wait for its disk, or keep a slower pace. It still answers.
 *    So this node doubts a validator from a question until its answer, and when its connections have closed.
 * 2. *Loss*. Closed connections are a loss at once, and silence after the patience of `consensus/absence.ts`.
 *    Patience is counted in looks, and not by the clock, so that our own pause is not held against a peer. A
 *    validator whose signatures keep arriving through other nodes is not lost.
 * 3. *Cut off*. Our link may be the only broken one. So every other validator is a *witness*, and must name all
 *    that we have lost. A witness that lies, cannot be asked or runs an older release only prevents the verdict.
 *    Only a signature ends it, because a node that has restarted answers long before it can propose.
 */
import { computePatienceMs, quorum, type Timing } from '../../consensus/index.ts'
import { toHex, utf8 } from '../../core/base/index.ts'
import { NetworkError, type PeerName } from '../../network/index.ts'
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

export interface ReachabilityDependencies
  extends Pick<CommonDependencies, 'clock' | 'transport' | 'logger' | 'onFailure'> {
  /** Lists the validators of the next height. */
  readonly listContacts: () => readonly Contact[]
  readonly onCutOff: () => void
}

/** What this node knows of its connections to one validator. */
interface Link {
  readonly openedAt: number
  isOpen: boolean
  isAsking: boolean
  isOlderRelease: boolean
  answeredAt: number
  slowestAnswer: { readonly ms: number; readonly at: number }
  doubt: { readonly since: number; waitedMs: number; isLoss: boolean } | undefined
  cutOffAt: number
  /** The peers that its last answer at this height has named, in hexadecimal. */
  named: readonly string[]
}

/** One look for an overdue proposal. */
export interface Look {
  /** The validators in the order of their turns, from the awaited proposer on. */
  readonly proposers: readonly Contact[]
  /** The other validators that are not absent yet. */
  readonly present: readonly Contact[]
  /** Infinite if a running proposer may have reason to leave its connections unattended. */
  readonly slowestRoundMs: number
  readonly timing: Timing
}

export class Reachability {
  readonly #dependencies: ReachabilityDependencies
  readonly #links = new Map<PeerName, Link>()
  readonly #stopping = new AbortController()
  /** The validators that the last look at this height has found lost, and their witnesses. */
  #inquiry: { readonly lost: readonly Contact[]; readonly witnesses: readonly Contact[] } | undefined

  constructor(dependencies: ReachabilityDependencies) {
    this.#dependencies = dependencies
    const answer = (from: PeerName): readonly Uint8Array[] => this.#answer(from)
    dependencies.transport.handle('lost', async function* (from) {
      yield* answer(from)
    })
  }

  isCutOff(contact: Contact): boolean {
    return contact.signedAt < (this.#linkOf(contact)?.cutOffAt ?? 0)
  }

  afterCommit(): void {
    this.#inquiry = undefined
    for (const link of this.#links.values()) link.named = []
    this.#refreshLinks()
  }

  /** Lets each doubt grow by one look. Then asks the first proposer that is not in doubt, and the witnesses of a loss. */
  look({ proposers, present, slowestRoundMs, timing }: Look): void {
    const now = this.#dependencies.clock.monotonic()
    this.#refreshLinks()

    for (const { openedAt, doubt, slowestAnswer } of this.#links.values()) {
      if (doubt === undefined || now - openedAt < 2 * NEW_LINK_MS) continue
      const answerMs = now - slowestAnswer.at < SLOW_ANSWER_MEMORY_MS ? slowestAnswer.ms : 0
      doubt.waitedMs += ABSENCE_LOOK_MS
      doubt.isLoss ||= doubt.waitedMs >= computePatienceMs(Math.max(slowestRoundMs, answerMs), timing)
    }

    const next = proposers.find((proposer) => this.#linkOf(proposer)?.doubt === undefined)
    if (next && now - (this.#linkOf(next)?.answeredAt ?? now) >= MIN_QUESTION_GAP_MS) this.#ask(next)

    const lost = present.filter((contact) => this.#isLost(contact))
    const witnesses = present.filter((contact) => !lost.includes(contact))
    const isProposerLost = lost.some(({ peer }) => peer === proposers[0]?.peer)
    const isQuorum = witnesses.length + 1 >= quorum(proposers.length)
    this.#inquiry = isProposerLost && isQuorum ? { lost, witnesses } : undefined
    for (const witness of this.#weighAnswers()) this.#ask(witness)
  }

  stop(): void {
    this.#stopping.abort()
  }

  /** Tells a validator which others we have lost. Other peers learn nothing. */
  #answer(from: PeerName): readonly Uint8Array[] {
    const contacts = this.#dependencies.listContacts()
    if (!contacts.some(({ peer }) => peer === from)) return []
    this.#refreshLinks()
    return contacts.filter((contact) => this.#isLost(contact) || this.isCutOff(contact)).map(encodePeer)
  }

  /** Returns the witnesses that have not named all lost validators. If there are none, those are cut off. */
  #weighAnswers(): readonly Contact[] {
    if (this.#inquiry === undefined) return []
    const { lost, witnesses } = this.#inquiry
    const names = lost.map((contact) => toHex(encodePeer(contact)))
    const missing = witnesses.filter((one) => !names.every((name) => this.#linkOf(one)?.named.includes(name)))
    if (missing.length > 0) return missing

    this.#inquiry = undefined
    const { clock, logger, listContacts, onCutOff } = this.#dependencies
    // One of them may have answered or signed since the look.
    const stillLost = listContacts().filter((contact) => this.#isLost(contact))
    if (!lost.every(({ peer }) => stillLost.some((contact) => contact.peer === peer))) return []

    for (const link of lost.flatMap((contact) => this.#linkOf(contact) ?? []))
      link.cutOffAt = clock.monotonic()
    logger.debug('step', { input: 'look', rules: ['R25'] })
    onCutOff()
    return []
  }

  #isLost(contact: Contact): boolean {
    const doubt = this.#linkOf(contact)?.doubt
    return doubt?.isLoss === true && contact.signedAt <= doubt.since + LAST_SIGNATURE_LAG_MS
  }

  /** Notes which of the validators' peers are connected, and forgets all other peers. */
  #refreshLinks(): void {
    const { clock, transport, listContacts } = this.#dependencies
    const connected = new Set(transport.peers().map(({ id }) => id))
    const seated = new Set(listContacts().flatMap(({ peer }) => peer ?? []))
    for (const peer of seated.intersection(connected)) {
      const link = this.#links.get(peer)
      if (!link?.isOpen) this.#links.set(peer, createLink(clock.monotonic(), link))
    }

    for (const [peer, link] of this.#links) {
      link.isOpen = connected.has(peer)
      if (!seated.has(peer)) this.#links.delete(peer)
      else if (!link.isOpen) this.#raiseDoubt(link).isLoss = true
      // Only an answer ends a doubt, so a failed question is repeated.
      else if (link.doubt !== undefined) this.#ask({ peer })
    }
  }

  #ask({ peer }: Pick<Contact, 'peer'>): void {
    const link = this.#linkOf({ peer })
    if (peer === undefined || !link?.isOpen || link.isAsking || link.isOlderRelease) return
    const { clock, onFailure } = this.#dependencies
    const { since } = this.#raiseDoubt(link)

    const noteAnswer = (named: readonly string[] | undefined): void => {
      link.isAsking = false
      if (named === undefined || !link.isOpen) return
      const at = clock.monotonic()
      link.answeredAt = at
      link.named = named
      link.doubt = undefined

      const isSlowest =
        at - since >= link.slowestAnswer.ms || at - link.slowestAnswer.at >= SLOW_ANSWER_MEMORY_MS
      if (isSlowest && since - link.openedAt >= NEW_LINK_MS) link.slowestAnswer = { ms: at - since, at }
      this.#weighAnswers()
    }
    link.isAsking = true
    this.#fetchAnswer(peer, link).then(noteAnswer).catch(onFailure)
  }

  /** Returns the peers that an answer names, or undefined after a timeout. Other failures count as naming none. */
  async #fetchAnswer(peer: PeerName, link: Link): Promise<readonly string[] | undefined> {
    const { transport } = this.#dependencies
    try {
      const chunks = transport.request(peer, 'lost', new Uint8Array(0), this.#stopping.signal)
      return await Array.fromAsync(chunks, (chunk) => toHex(chunk))
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      link.isOlderRelease = error.why === 'unsupported'
      return error.code === 'timeout' ? undefined : []
    }
  }

  #raiseDoubt(link: Link): NonNullable<Link['doubt']> {
    link.doubt ??= { since: this.#dependencies.clock.monotonic(), waitedMs: 0, isLoss: false }
    return link.doubt
  }

  #linkOf({ peer }: Pick<Contact, 'peer'>): Link | undefined {
    return peer === undefined ? undefined : this.#links.get(peer)
  }
}

function createLink(openedAt: number, earlier: Link | undefined): Link {
  return {
    openedAt,
    isOpen: true,
    isAsking: false,
    isOlderRelease: false,
    answeredAt: 0,
    slowestAnswer: earlier?.slowestAnswer ?? { ms: 0, at: 0 },
    doubt: undefined,
    cutOffAt: earlier?.cutOffAt ?? 0,
    named: [],
  }
}

function encodePeer({ peer = '' }: Contact): Uint8Array {
  return utf8(peer)
}
