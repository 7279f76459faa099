/**
 * Finds the validators that are cut off from all others [R25], as they are after a crash. It is the fastest of the
 * signs from which `presence.ts` tells who is absent.
 *
 * A validator is *lost* if its connections to this node have closed, unless its signatures keep arriving through
 * other nodes. Our link may be the only broken one. So every other validator is a *witness*, and must name all that we
 * have lost in its answer to the request `lost`. A witness that lies, cannot be asked or runs an older release only
 * prevents the verdict. Only a signature ends it, because a node that restarts connects long before it can propose.
 *
 * Silence on an open connection is not judged here. A frozen process looks like one that waits for a core, and any
 * patience below the round's timeout would make more rounds fail on a busy machine.
 */
import { quorum } from '../../consensus/index.ts'
import { fromUtf8, utf8 } from '../../core/base/index.ts'
import { NetworkError, type PeerName } from '../../network/index.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { LAST_SIGNATURE_LAG_MS } from './limits.ts'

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
  closedAt: number | undefined
  cutOffAt: number
}

export class Reachability {
  readonly #dependencies: ReachabilityDependencies
  readonly #links = new Map<PeerName | undefined, Link>()
  readonly #stopping = new AbortController()
  #isInquiring = false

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
    for (const peer of seated.intersection(connected))
      this.#links.getOrInsert(peer, { closedAt: undefined, cutOffAt: 0 }).closedAt = undefined

    for (const [peer, link] of this.#links) {
      if (!seated.has(peer)) this.#links.delete(peer)
      else if (!connected.has(peer)) link.closedAt ??= clock.monotonic()
    }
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
    const canAskAll = witnesses.every((peer) => this.#isConnected(peer))
    if (this.#isInquiring || lost.length === 0 || !isQuorum || !canAskAll) return false

    const askedAt = clock.monotonic()
    this.#isInquiring = true
    const answers = await Promise.all(witnesses.map((peer) => this.#fetchLost(peer)))
    this.#isInquiring = false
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

  #isConnected(peer: PeerName | undefined): boolean {
    return this.#links.has(peer) && this.#links.get(peer)?.closedAt === undefined
  }

  #isLost({ peer, signedAt }: Contact): boolean {
    const closedAt = this.#links.get(peer)?.closedAt
    return closedAt !== undefined && signedAt <= closedAt + LAST_SIGNATURE_LAG_MS
  }

  /** Returns the peers that a witness has lost, or none if the request fails. */
  async #fetchLost(witness: PeerName | undefined): Promise<readonly (PeerName | undefined)[]> {
    if (witness === undefined) return []
    try {
      const chunks = this.#dependencies.transport.request(
        witness,
        'lost',
        new Uint8Array(0),
        this.#stopping.signal,
      )
      return await Array.fromAsync(chunks, (chunk) => fromUtf8(chunk))
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      return []
    }
  }
}
