/**
 * The light client decides which headers belong to the network's chain, by checking the validators'
 * signatures on the headers that peers send. It starts from the genesis file, or from the trusted blocks in
 * its store. The client relies on it to verify every certified answer. A *head* is a block header with its
 * certificate.
 *
 * The light client never takes a peer's word for a header. It verifies the header by the rules in
 * `verify.ts`. If necessary, it also verifies blocks between a trusted header and the new one (`climb.ts`).
 *
 * These rules cannot detect a fork, in which more than a third of the validators have signed two chains. So
 * the client compares each head with another peer's head (`witnesses.ts`). Two different certified blocks at
 * the same height prove a fork. The client then stores the proof and fails all later calls, because people
 * must decide which chain is the real one.
 *
 * The stored blocks may be the false ones, because the forger's peer may have answered first. So a head that
 * does not follow from them makes the client look for the stored block at which the peer's chain differs.
 */
import { equalBytes, ok, type Refusal, type Result, refuse } from '../../core/base/index.ts'
import type { CertifiedHead, PeerName } from '../../network/index.ts'
import type { ReadAt } from '../api.ts'
import type { ClientError } from '../error.ts'
import {
  HEADS_REMEMBERED,
  LIGHT_PEERS_MAX,
  LIGHT_TIMEOUT_MS,
  READ_PEERS,
  SAFE_FOUNDERS,
  STALE_AFTER_MS,
  WITNESS_MS,
} from '../limits.ts'
import type { ClientDependencies, ClientOptions } from '../options.ts'
import { type Answer, type Answers, createPeers, type Peers, type Question, unanswered } from '../peers.ts'
import { within } from '../request.ts'
import {
  genesisTrusted,
  type LightBlock,
  type LightHead,
  type SignedHead,
  type SignedHeader,
  signedHead,
  trustedFrom,
} from './block.ts'
import { type AskLight, climb, lightBlocksOf, lightQuestion, type Path } from './climb.ts'
import { findWay } from './find-way.ts'
import { type Fork, type LightStore, memoryLightStore } from './store.ts'
import { isExpired, type LightRefusal, type Timing, verifyOwn, verifyStep } from './verify.ts'
import { type Way, wayTo } from './way.ts'
import { createWitnesses, type Witnesses } from './witnesses.ts'

/** The outcome of {@link LightClient.sync}. */
export interface Followed {
  readonly head: LightHead
  /** The height of the trusted head before the call; 0 is the genesis. */
  readonly from: number
  /** The head that each peer reported. All these heads belong to the same chain. */
  readonly peers: readonly (ReadAt & { readonly peer: PeerName })[]
  /** The cost of the call: light blocks verified, requests sent and bytes received. */
  readonly blocks: number
  readonly requests: number
  readonly bytes: number
}

/** Returns the error with which every call fails once a fork is known. */
export function forkError({ first, second, shownBy }: Fork): ClientError {
  const [one, other] = shownBy?.map((peer) => ` (from ${peer})`) ?? ['', '']
  return {
    code: 'fork',
    detail: `a quorum signed two blocks at height ${first.header.height}: ${first.id}${one} and ${second.id}${other}; more than a third of the validators are faulty, believe neither`,
  }
}

const TWO_HEADS = refuse('bad-proof', 'answers under one head and shows another of its height')

/** A peer's newest head, and the verified light blocks that lead to it. */
interface Shown {
  readonly target: LightBlock
  readonly path: Path
}

/** Follows the block headers of one network. This object must be the only writer to its store. */
export class LightClient {
  readonly #options: ClientOptions
  readonly #dependencies: ClientDependencies
  readonly #store: LightStore
  readonly #peers: Peers
  readonly #witnesses: Witnesses
  /** A head is stale if it lags behind the clock or another peer's head by more than this time. */
  readonly #staleAfterMs: number
  /** Maximum age of a fresh head: a heartbeat and a round. */
  readonly #freshMs: number
  /** Verified headers, by block id, with their encoded certificates. The oldest are dropped first. */
  readonly #verified = new Map<string, { readonly whole: SignedHeader; readonly certificate: Uint8Array }>()
  /** The peer whose answer to a read brought a block into the store. */
  readonly #sources = new WeakMap<LightBlock, PeerName>()
  /** Number of requests answered so far, and the total bytes of the answers. */
  #requests = 0
  #bytes = 0
  /** The highest head of an answer, and the most that such a head's time was ahead of the monotonic clock. */
  #highest = 0
  #timeAhead = Number.NEGATIVE_INFINITY

  /**
   * Pass `peers` to share a `Peers` object with other code. By default, a new one is created from the
   * addresses in `options`.
   */
  constructor(
    options: ClientOptions,
    dependencies: ClientDependencies,
    peers: Peers = createPeers(options.peers, dependencies.transport, dependencies.onWarning, {
      ...options,
      ...dependencies,
    }),
  ) {
    const { trust } = options
    this.#options = options
    this.#dependencies = dependencies
    this.#store = dependencies.store ?? memoryLightStore(trust)
    this.#peers = peers
    this.#staleAfterMs = Math.max(STALE_AFTER_MS, 3 * trust.genesis.parameters.heartbeatMs)
    this.#freshMs = trust.genesis.parameters.heartbeatMs + trust.genesis.parameters.roundTimeoutMs
    this.#witnesses = createWitnesses(
      this.#store,
      peers,
      {
        show: (peer, known) => this.#show(peer, known),
        link: (peer, lower, higher) => this.#link(peer, lower, higher),
        retract: (peer, lower) => this.#retract(peer, lower),
      },
      () => this.#freshFrom(),
    )
  }

  /**
   * The newest trusted head. Before the first {@link sync}, this is the genesis at height 0, or the head in
   * the store.
   */
  head(): LightHead {
    return this.#store.newest()
  }

  /** Returns the light blocks that link the genesis to a verified head, as far as the store has them. */
  way(head: SignedHead): Way {
    return wayTo(head, this.#store, this.#options.trust)
  }

  /**
   * Returns the light blocks that are needed to verify `head` offline, for use in receipts and challenges.
   * `head` must already be verified. Asks peers if the store lacks the blocks.
   */
  verifiedWay(head: SignedHead): Promise<Result<Way, ClientError>> {
    return findWay(head, this.way(head), this.#options.trust, this.#peers, (peer) => this.#asks(peer))
  }

  /**
   * Returns a predicate that tells a read when to stop waiting for more answers. It is true as soon as one
   * answer comes from a recent block (see `#freshFrom`). An answer from an older block is still valid, but
   * the client keeps waiting for other peers. So a wrong clock or a stalled chain only delays a read and does
   * not make it fail.
   */
  settlesIfFresh<T>(headOf: (answer: T) => Pick<SignedHead, 'header'>): (answers: readonly T[]) => boolean {
    const from = this.#freshFrom()
    return (answers) => answers.some((answer) => headOf(answer).header.time >= from)
  }

  /**
   * Returns the earliest timestamp that a head can have and still count as fresh: the current time minus one
   * heartbeat interval and one round timeout. The current time is taken from the clock or from the newest
   * known head, whichever is later.
   */
  #freshFrom(): number {
    const { wallClock, timeOfDay } = this.#dependencies
    const now = Math.max((wallClock ?? timeOfDay)?.() ?? 0, this.head().time, this.#witnesses.latest())
    return now - this.#freshMs
  }

  /** Estimates the network's time: by the clock, or by a verified head and the time since, if that is later. */
  time(): number {
    const { wallClock, timeOfDay } = this.#dependencies
    return Math.max((wallClock ?? timeOfDay)?.() ?? 0, this.#now() + this.#timeAhead)
  }

  /**
   * Returns a predicate that tells whether a verified head of one peer needs no second answer. Such a head is
   * fresh, and is not below a head that the client has seen before this call. It was also compared with a
   * recent head of another peer, or {@link isOwnHead} holds. Returns undefined if no peer's head can be enough.
   */
  reliesOn(): ((head: SignedHead, peer: PeerName) => boolean) | undefined {
    const [time, height] = [this.time(), Math.max(this.#highest, this.head().height)]
    const witnesses = (): readonly PeerName[] => this.#witnesses.since(time - WITNESS_MS)
    const hasTwo = witnesses().length >= READ_PEERS
    if (!hasTwo && !this.hasOwnNode) return undefined
    return (head, peer) =>
      head.header.time >= time - this.#freshMs &&
      head.header.height >= height &&
      (this.isOwnHead(head, peer) || (hasTwo && witnesses().some((other) => other !== peer)))
  }

  /** Whether a node has served the client's code, and no founder's key alone can sign a second chain. */
  get hasOwnNode(): boolean {
    const { trust, ownNode } = this.#options
    return ownNode !== undefined && trust.genesis.validators.length >= SAFE_FOUNDERS
  }

  /** Whether a head comes from that node, and the device's clock agrees with its time. */
  isOwnHead({ header }: SignedHead, peer: PeerName): boolean {
    const { wallClock, timeOfDay } = this.#dependencies
    const isOnTime = Math.abs(header.time - ((wallClock ?? timeOfDay)?.() ?? 0)) <= this.#freshMs
    return this.hasOwnNode && peer === this.#options.ownNode && isOnTime
  }

  /**
   * Makes the client ask the peer with the highest head first. That peer has shown the other peers' heads, so
   * its next head needs no request for a comparison.
   */
  preferFurthest(): void {
    const furthest = this.#witnesses.furthest()
    if (furthest !== undefined) this.#peers.prefer(furthest)
  }

  #now(): number {
    return this.#dependencies.now?.() ?? performance.now()
  }

  /** The proof of a fork, if one was found. */
  fork(): Fork | undefined {
    return this.#store.fork()
  }

  /**
   * Follows the chain to the newest head that the peers report, and stores that head. Asks at least two
   * peers. Fails with `fork` if the peers contradict each other or the store. Fails with `expired` if the
   * trusted head is older than the trusting period. Fails with `untrusted-answer` if the stored head is above
   * all peers' heads and does not follow from the highest. Rejects if the signal is aborted.
   */
  async sync({ signal }: { readonly signal?: AbortSignal } = {}): Promise<Result<Followed, ClientError>> {
    const trusted = this.#store.newest()
    const refused = this.#refusal(trusted)
    if (refused !== undefined) return { ok: false, error: refused }
    const [requests, bytes] = [this.#requests, this.#bytes]
    let blocks = 0
    const request = { from: trusted.height, to: 0 }
    const hasFresh = this.settlesIfFresh<Shown>(({ target }) => target)
    const question: Question<Shown> = {
      ...lightQuestion(request, signal),
      settles: (all) => hasFresh(all.filter(({ target }) => this.#leadsToHead(target))),
      check: async (chunks, peer) => {
        this.#count(chunks)
        const answer = lightBlocksOf(chunks, request)
        const shown = answer.ok ? await this.#follow(trusted, answer.value, peer, signal) : answer
        if (shown.ok) blocks += shown.value.path.length
        return shown
      },
    }
    let found = await this.#peers.ask(question, READ_PEERS)
    // The first two peers may be behind, or may be withholding blocks.
    const [first] = highestFirst(found)
    if (this.#isStale(first) || (first && !this.#leadsToHead(first.value.target)))
      found = await this.#peers.ask(question, LIGHT_PEERS_MAX)
    signal?.throwIfAborted()
    const fork = this.fork()
    if (fork !== undefined) return { ok: false, error: forkError(fork) }
    const shown = highestFirst(found)
    const [best] = shown
    if (best === undefined) return { ok: false, error: unanswered(found) }
    if (!this.#leadsToHead(best.value.target))
      return refuse(
        'untrusted-answer',
        `the stored head of height ${this.head().height} does not follow from the peers' head of height ` +
          `${best.value.target.header.height}; name other peers, or begin again with a new store`,
      )
    await this.#keep(best.value.path)
    this.#warnOfStale(shown)
    return ok({
      head: this.head(),
      from: trusted.height,
      peers: shown.map(({ peer, value: { target } }) => {
        return { peer, height: target.header.height, time: target.header.time }
      }),
      blocks,
      requests: this.#requests - requests,
      bytes: this.#bytes - bytes,
    })
  }

  /**
   * Verifies that a head sent by `peer` belongs to the network's chain. If necessary, asks that peer for the
   * blocks that link the head to a trusted block. If `isCompared` is false, skips the requests that compare
   * the head with other peers' heads. Pass false only if the peer's answer is used for nothing but scheduling
   * the next request.
   */
  async verify(head: CertifiedHead, peer: PeerName, isCompared = true): Promise<Result<SignedHead, Refusal>> {
    const refused = this.#refusal(this.#store.newest())
    if (refused?.code === 'expired') return { ok: false, error: refused }
    const signed = signedHead(head)
    if (!signed.ok) return signed
    const { id } = signed.value
    // Use the cached header only if the certificate is the same. The certificate goes into receipts, so a
    // different one must be verified, too.
    const known = this.#verified.get(id)
    const isKnown = known !== undefined && equalBytes(known.certificate, head.certificate)
    const whole = isKnown ? ok(known.whole) : await this.#verifyHead(signed.value, peer)
    if (!whole.ok) return whole
    if (!isKnown) {
      if (this.#verified.size >= HEADS_REMEMBERED) this.#verified.delete(this.#verified.keys().next().value!)
      this.#verified.set(id, { whole: whole.value, certificate: head.certificate })
    }
    // Compare a cached head, too, because its peer may have evaded the first comparison.
    const held = await this.#witnesses.hold(whole.value, peer, isCompared)
    if (!held.ok) return held
    const { height, time } = signed.value.header
    this.#highest = Math.max(this.#highest, height)
    this.#timeAhead = Math.max(this.#timeAhead, time - this.#now())
    return signed
  }

  /** If a fork is known or the trusted head has expired, returns the error with which calls must fail. */
  #refusal(newest: LightHead): ClientError | undefined {
    const fork = this.fork()
    if (fork !== undefined) return forkError(fork)
    const timing = this.#timing()
    if (timing === undefined || !isExpired(newest, timing)) return undefined
    return {
      code: 'expired',
      detail: `the newest trusted head, of height ${newest.height}, is older than the trusting period; begin again with a new store, and a genesis file that you trust today`,
    }
  }

  #timing(): Timing | undefined {
    const now = this.#dependencies.wallClock?.()
    return now === undefined ? undefined : { now, trustingPeriodMs: this.#options.trustingPeriodMs }
  }

  /**
   * Verifies the path to a peer's newest head, and compares that head with the store and with other peers'
   * heads.
   */
  async #follow(
    trusted: LightHead,
    answer: Path,
    peer: PeerName,
    signal: AbortSignal | undefined,
  ): Promise<Result<Shown, Refusal>> {
    const target = answer.at(-1)!
    const isNewer = target.header.height > trusted.height
    // Also check that the peer's chain contains the trusted block from the store.
    const stored = this.#store.at(trusted.height)
    if (isNewer && stored !== undefined) {
      const same = await this.#witnesses.compare(stored, peer)
      if (!same.ok) return same
    }
    const path = isNewer
      ? await climb(trusted, answer, this.#asks(peer, signal), this.#timing(), this.#options.overlap)
      : await this.#climbTo(target, peer, signal)
    if (!path.ok) return path
    const held = await this.#witnesses.hold(target, peer)
    return held.ok ? ok({ target, path: isNewer ? path.value : [] }) : held
  }

  /** Verifies the path to `target` from a trusted block below it. */
  async #climbTo(target: LightBlock, peer: PeerName, signal?: AbortSignal): Promise<Result<Path, Refusal>> {
    const step = this.#step(target)
    if (step !== undefined) return step.ok ? ok([target]) : step
    const from = await this.#sharedBelow(target.header.height, peer, signal)
    return from.ok ? this.#pathTo(target, from.value, peer, signal) : from
  }

  /**
   * Verifies a header directly from the highest trusted block below it. Returns undefined if the header does
   * not follow from that block, but might follow from another.
   */
  #step(head: SignedHeader): Result<void, LightRefusal> | undefined {
    const from = this.#store.below(head.header.height)
    const step = verifyStep(from, head, this.#pastTiming(), this.#options.overlap)
    if (step.ok || step.error.code === 'upgrade-needed' || step.error.code === 'from-the-future') return step
    if (from.height === 0 && step.error.code !== 'not-enough-trust') return step
    return verifyOwn(head, from.networkId).ok ? undefined : step
  }

  /**
   * Returns the last trusted block below `height` that is on the peer's chain. If the peer has another block
   * in place of the next stored one, verifies the peer's block, stores the fork, and refuses.
   */
  async #sharedBelow(
    height: number,
    peer: PeerName,
    signal?: AbortSignal,
  ): Promise<Result<LightHead, Refusal>> {
    const stored = this.#store.blocks().filter(({ header }) => header.height < height)
    let shared = genesisTrusted(this.#options.trust)
    let fork: Fork | undefined
    // The highest block is nearly always shared. If not, bisect, because a forger can fill the store.
    for (let low = 0, high = stored.length, at = high - 1; low < high; at = (low + high) >> 1) {
      const first = stored[at]!
      const second = await this.#blockAt(peer, first.header.height, signal)
      if (!second.ok) return second
      if (second.value.id === first.id) {
        shared = trustedFrom(first)
        low = at + 1
      } else {
        fork = { first, second: second.value, shownBy: ['the store', peer] }
        high = at
      }
    }
    if (fork === undefined) return ok(shared)
    const path = await this.#pathTo(fork.second, shared, peer, signal)
    if (!path.ok) return path
    await this.#store.addFork({ ...fork, second: path.value.at(-1)! })
    return refuse('not-adjacent', `is on the other side of a fork at height ${fork.first.header.height}`)
  }

  /** Asks a peer for the light blocks that lead from a trusted block to `head`, and verifies them. */
  async #pathTo(
    { header, id }: SignedHead,
    from: LightHead,
    peer: PeerName,
    signal?: AbortSignal,
  ): Promise<Result<Path, Refusal>> {
    const ask = this.#asks(peer, signal)
    const request = { from: from.height, to: header.height }
    const answer = lightBlocksOf(await ask(request), request)
    if (!answer.ok) return answer
    const path = await climb(from, answer.value, ask, this.#pastTiming(), this.#options.overlap)
    return !path.ok || path.value.at(-1)!.id === id ? path : TWO_HEADS
  }

  /** Leaves out the trusting period, because the trusted block below a head may be old. */
  #pastTiming(): Timing | undefined {
    const timing = this.#timing()
    return timing && { now: timing.now }
  }

  /**
   * Verifies a certified head and returns it with its validators' keys. If the head cannot be verified
   * directly from a trusted block, asks the peer for the light blocks in between.
   */
  async #verifyHead(signed: SignedHead, peer: PeerName): Promise<Result<SignedHeader, Refusal>> {
    const { networkId } = this.#options.trust
    const { header } = signed
    const keys = this.#store.keysOf(header.validatorsRoot)
    if (keys !== undefined) {
      const whole = { ...signed, validators: keys }
      const step = this.#step(whole)
      if (step !== undefined) return step.ok ? ok(whole) : step
    } else if (!equalBytes(header.networkId, networkId)) {
      return refuse('wrong-network', 'a head of another network')
    }
    const from = await this.#sharedBelow(header.height, peer)
    const path = from.ok ? await this.#pathTo(signed, from.value, peer) : from
    if (!path.ok) return path
    const whole = { ...signed, validators: path.value.at(-1)!.validators }
    const own = verifyOwn(whole, networkId)
    if (!own.ok) return own
    for (const block of path.value) this.#sources.set(block, peer)
    await this.#keep(path.value)
    return ok(whole)
  }

  /** Fetches a peer's block at the height of `known`, and verifies the block if it differs from `known`. */
  async #show(peer: PeerName, known: SignedHeader): Promise<Result<SignedHeader, Refusal>> {
    const target = await this.#blockAt(peer, known.header.height)
    if (!target.ok) return target
    if (target.value.id === known.id) return ok(known)
    const path = await this.#climbTo(target.value, peer)
    return path.ok ? target : path
  }

  /** Verifies a peer's head from a lower verified header that the peer has shown. */
  async #link(peer: PeerName, lower: SignedHeader, higher: SignedHeader): Promise<Result<Path, Refusal>> {
    const from = await this.#blockAt(peer, lower.header.height)
    if (!from.ok) return from
    return from.value.id === lower.id ? this.#pathTo(higher, trustedFrom(from.value), peer) : TWO_HEADS
  }

  /** Asks a peer for its light block at a height. Verifies nothing. */
  async #blockAt(
    peer: PeerName,
    to: number,
    signal?: AbortSignal,
  ): Promise<Result<LightBlock, LightRefusal>> {
    const request = { from: to - 1, to }
    const answer = lightBlocksOf(await this.#asks(peer, signal)(request), request)
    return answer.ok ? ok(answer.value.at(-1)!) : answer
  }

  /**
   * Returns a function that asks this peer for the light blocks that lead to one head. All requests made
   * through that function share one time limit.
   */
  #asks(peer: PeerName, signal?: AbortSignal): AskLight {
    const limited = within(LIGHT_TIMEOUT_MS, signal)
    return async (request) => {
      const question = { ...lightQuestion(request, limited), timeoutMs: undefined }
      const chunks = await this.#peers.collect(peer, question)
      this.#count(chunks)
      return chunks
    }
  }

  #count(chunks: readonly Uint8Array[]): void {
    this.#requests++
    for (const { length } of chunks) this.#bytes += length
  }

  /** Stores a verified path. If one of its blocks contradicts a trusted block, stores the fork instead. */
  async #keep(path: Path): Promise<void> {
    const store = this.#store
    // The proof of a fork is checked against the stored blocks, so they must stay as they are.
    if (store.fork() !== undefined) return
    for (const block of path) {
      const known = store.at(block.header.height)
      if (known !== undefined && known.id !== block.id) return store.addFork({ first: known, second: block })
    }
    await store.add(path)
  }

  /** Returns the stored blocks above a verified block that the store cannot link to it. */
  #unlinked(lower: LightBlock): readonly LightBlock[] {
    const unlinked: LightBlock[] = []
    let from = lower
    for (const block of this.#store.blocks()) {
      if (block.header.height <= lower.header.height) continue
      if (verifyStep(trustedFrom(from), block).ok) from = block
      else unlinked.push(block)
    }
    return unlinked
  }

  /** Whether the stored head follows from a verified block, or is not above it. */
  #leadsToHead(lower: LightBlock): boolean {
    return this.#unlinked(lower).at(-1)?.id !== this.head().blockId
  }

  /**
   * Removes the blocks that a liar brought and that do not follow from `lower`. All others stay, because a
   * peer could otherwise roll the client back by failing a comparison on purpose.
   */
  async #retract(peer: PeerName, lower: SignedHeader): Promise<void> {
    const store = this.#store
    if (store.fork() !== undefined) return
    const nextValidators = store.keysOf(lower.header.nextValidatorsRoot) ?? lower.validators
    const unlinked = this.#unlinked({ ...lower, nextValidators })
    await store.remove(unlinked.filter((block) => this.#sources.get(block) === peer))
  }

  /** Whether a peer's head lags behind the clock by more than `#staleAfterMs`. False if there is no clock. */
  #isStale(shown: Answer<Shown> | undefined): boolean {
    const now = this.#dependencies.wallClock?.()
    return (
      now !== undefined && shown !== undefined && now - shown.value.target.header.time > this.#staleAfterMs
    )
  }

  #warnOfStale(shown: readonly Answer<Shown>[]): void {
    const { time, height } = this.head()
    for (const { peer, value } of shown) {
      const { header } = value.target
      if (time - header.time > this.#staleAfterMs)
        this.#dependencies.onWarning?.(
          `peer ${peer} is behind: its newest block, of height ${header.height}, is ${Math.round((time - header.time) / 1000)} s older than that of height ${height}`,
        )
    }
  }
}

function highestFirst({ answers }: Answers<Shown>): readonly Answer<Shown>[] {
  return [...answers].sort((a, b) => b.value.target.header.height - a.value.target.header.height)
}
