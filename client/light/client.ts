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
 */
import { equalBytes, ok, type Refusal, type Result, refuse } from '../../core/base/index.ts'
import type { CertifiedHead, PeerName } from '../../network/index.ts'
import type { ReadAt } from '../api.ts'
import type { ClientError } from '../error.ts'
import { HEADS_REMEMBERED, LIGHT_PEERS_MAX, LIGHT_TIMEOUT_MS, READ_PEERS, STALE_AFTER_MS } from '../limits.ts'
import type { ClientDependencies, ClientOptions } from '../options.ts'
import { type Answer, type Answers, createPeers, type Peers, type Question, unanswered } from '../peers.ts'
import { within } from '../request.ts'
import { type LightBlock, type LightHead, type SignedHead, type SignedHeader, signedHead } from './block.ts'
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
  /** Verified headers, by block id, with their encoded certificates. The oldest are dropped first. */
  readonly #verified = new Map<string, { readonly whole: SignedHeader; readonly certificate: Uint8Array }>()
  /** Number of requests answered so far, and the total bytes of the answers. */
  #requests = 0
  #bytes = 0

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
    this.#witnesses = createWitnesses(
      this.#store,
      peers,
      (peer, known) => this.#show(peer, known),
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
    const { heartbeatMs, roundTimeoutMs } = this.#options.trust.genesis.parameters
    const now = Math.max((wallClock ?? timeOfDay)?.() ?? 0, this.head().time, this.#witnesses.latest())
    return now - heartbeatMs - roundTimeoutMs
  }

  /** The proof of a fork, if one was found. */
  fork(): Fork | undefined {
    return this.#store.fork()
  }

  /**
   * Follows the chain to the newest head that the peers report, and stores that head. Asks at least two
   * peers. Fails with `fork` if the peers contradict each other or the store. Fails with `expired` if the
   * trusted head is older than the trusting period. Rejects if the signal is aborted.
   */
  async sync({ signal }: { readonly signal?: AbortSignal } = {}): Promise<Result<Followed, ClientError>> {
    const trusted = this.#store.newest()
    const refused = this.#refusal(trusted)
    if (refused !== undefined) return { ok: false, error: refused }
    const [requests, bytes] = [this.#requests, this.#bytes]
    let blocks = 0
    const request = { from: trusted.height, to: 0 }
    const question: Question<Shown> = {
      ...lightQuestion(request, signal),
      settles: this.settlesIfFresh(({ target }) => target),
      check: async (chunks, peer) => {
        this.#count(chunks)
        const answer = lightBlocksOf(chunks, request)
        const shown = answer.ok ? await this.#follow(trusted, answer.value, peer, signal) : answer
        if (shown.ok) blocks += shown.value.path.length
        return shown
      },
    }
    let found = await this.#peers.ask(question, READ_PEERS)
    // If even the newest reported head is stale, the first two peers may be withholding blocks, so ask more
    // peers.
    if (this.#isStale(highestFirst(found)[0])) found = await this.#peers.ask(question, LIGHT_PEERS_MAX)
    signal?.throwIfAborted()
    const fork = this.fork()
    if (fork !== undefined) return { ok: false, error: forkError(fork) }
    const shown = highestFirst(found)
    const [best] = shown
    if (best === undefined) return { ok: false, error: unanswered(found) }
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
    if (known !== undefined && equalBytes(known.certificate, head.certificate)) {
      await this.#witnesses.hold(known.whole, peer, false)
      return signed
    }
    const whole = await this.#verifyHead(signed.value, peer)
    if (!whole.ok) return whole
    if (!isCompared) {
      await this.#witnesses.hold(whole.value, peer, false)
      return signed
    }
    if (this.#verified.size >= HEADS_REMEMBERED) this.#verified.delete(this.#verified.keys().next().value!)
    this.#verified.set(id, { whole: whole.value, certificate: head.certificate })
    const held = await this.#witnesses.hold(whole.value, peer)
    return held.ok ? signed : held
  }

  /**
   * Starts comparing this peer's chain with the heads of other peers, so that {@link verify} need not wait
   * for the comparison. Call it when you send this peer a request and will rely on the answer.
   */
  expect(peer: PeerName): void {
    this.#witnesses.expect(peer)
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

  /**
   * Verifies the path to `target` from the highest trusted block below it. Ignores the trusting period,
   * because that trusted block may be old.
   */
  #climbTo(target: LightBlock, peer: PeerName, signal?: AbortSignal): Promise<Result<Path, LightRefusal>> {
    const from = this.#store.below(target.header.height)
    return climb(from, [target], this.#asks(peer, signal), this.#pastTiming(), this.#options.overlap)
  }

  #pastTiming(): Timing | undefined {
    const timing = this.#timing()
    return timing && { now: timing.now }
  }

  /**
   * Verifies a certified head and returns it with its validators' keys. If the head cannot be verified
   * directly from a trusted block, asks the peer for the light blocks in between.
   */
  async #verifyHead(signed: SignedHead, peer: PeerName): Promise<Result<SignedHeader, Refusal>> {
    const store = this.#store
    const { networkId } = this.#options.trust
    const { header, id } = signed
    const from = store.below(header.height)
    const keys = store.keysOf(header.validatorsRoot)
    if (keys !== undefined) {
      const whole = { ...signed, validators: keys }
      const step = verifyStep(from, whole, this.#pastTiming(), this.#options.overlap)
      if (step.ok) return ok(whole)
      if (step.error.code !== 'not-enough-trust') {
        // The validators may have signed a second block at the trusted height. Ask this peer for its block at
        // that height.
        const trusted = store.at(from.height)
        if (step.error.code === 'not-adjacent' && trusted) await this.#witnesses.compare(trusted, peer)
        return step
      }
    } else if (!equalBytes(header.networkId, networkId)) {
      return refuse('wrong-network', 'a head of another network')
    }
    const answer = await this.#blocks(peer, from.height, header.height)
    // Start at `from`, not at the newest trusted head. While this request was pending, other peers' answers
    // may have advanced the trusted head.
    const path = answer.ok
      ? await climb(from, answer.value, this.#asks(peer), this.#pastTiming(), this.#options.overlap)
      : answer
    if (!path.ok) return path
    const target = path.value.at(-1)!
    if (target.id !== id) return refuse('bad-proof', 'answers under one head and shows another of its height')
    const whole = { ...signed, validators: target.validators }
    const own = verifyOwn(whole, networkId)
    if (!own.ok) return own
    await this.#keep(path.value)
    return ok(whole)
  }

  /** Fetches a peer's block at the height of `known`, and verifies the block if it differs from `known`. */
  async #show(peer: PeerName, known: SignedHeader): Promise<Result<SignedHeader, Refusal>> {
    const { height } = known.header
    const answer = await this.#blocks(peer, height - 1, height)
    if (!answer.ok) return answer
    const target = answer.value.at(-1)!
    if (target.id === known.id) return ok(known)
    const path = await this.#climbTo(target, peer)
    return path.ok ? ok(target) : path
  }

  /** Asks a peer for the light block at height `to` and the blocks that lead to it. Verifies nothing. */
  async #blocks(peer: PeerName, from: number, to: number): Promise<Result<Path, LightRefusal>> {
    return lightBlocksOf(await this.#asks(peer)({ from, to }), { from, to })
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
    for (const block of path) {
      const known = store.at(block.header.height)
      if (known !== undefined && known.id !== block.id) return store.addFork({ first: known, second: block })
    }
    await store.add(path)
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
