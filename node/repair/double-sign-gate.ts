/**
 * Treats every start of a validator as a recovery, because its disk may have been put back to an earlier
 * moment. Until the validator's first signature, these rules decide whether it may sign and decrypt. No
 * timeout replaces an answer.
 *
 * 1. If the node learns of a later signature of its own key, it marks its home as restored, and goes on
 *    through `signing-recovery.ts`. That happens at most once in a run. Any further unknown signature comes
 *    from a running twin, and stops the node (`../consensus/twin-detection.ts`).
 * 2. One of several validators waits until a peer has told it its last statement, and until it has that
 *    peer's blocks. After a recovery's silent height it asks again, because a twin would have voted there.
 * 3. The only validator waits until it has the blocks of all its live copies, or the operator consents. If it
 *    goes on without a copy's answer, its trustee counts as restored. The same holds if all copies may
 *    have lost blocks (`clean-stop.ts`), and a restored home then needs consent.
 * 4. A validator that every block needs cannot skip a height to listen for a twin. So it ends a recovery only
 *    after the chain has stood still for a while.
 * 5. Rule 4 misses a resting twin. Twins also share a peer id, so a live copy may get the blocks of neither.
 *    So the only validator with a copy dials its own published addresses before it listens there.
 *
 * Remaining risks (docs/security/risks.md):
 * - A machine that resumes with its memory does not start. It stops at the first later signature that it
 *   hears, but the only validator may have signed other blocks by then.
 * - Rule 5 misses a twin that cannot be dialled, as behind a sentry. Both may then sign a chain each.
 */
import { listText, Mutex, toHex } from '../../core/base/index.ts'
import type { Random } from '../../core/crypto/index.ts'
import { heartbeatAfter } from '../../core/ledger/index.ts'
import type { PeerName } from '../../network/index.ts'
import { peerAt, usableAddresses } from '../../network/multiaddrs.ts'
import { compareSlots, type SigningSlot } from '../../storage/index.ts'
import type { PeerHead } from '../block-sync/block-sync.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { slotOf } from '../consensus/consensus-message.ts'
import type { ConsensusReactor } from '../consensus/reactor.ts'
import { keyInUse } from '../consensus/twin-detection.ts'
import type { ConsensusOptions } from '../consensus/validator-sets.ts'
import type { DecryptionRecords, MarkCause } from '../home/trustee-decryptions.ts'
import type { CopyWait } from './consent.ts'
import { COPY_PATIENCE_MS, MAX_UNEXPLAINED_GROWTHS } from './limits.ts'
import type { LiveCopies, LiveCopy } from './live-copies.ts'
import type { HomeGuards, VotingStart } from './restored-home.ts'
import { SigningRecovery } from './signing-recovery.ts'

interface Dependencies extends CommonDependencies {
  /** Without guards, the gate is always open. */
  readonly guards: HomeGuards | undefined
  /** Undefined if the node has no trustee. */
  readonly decryptions: DecryptionRecords | undefined
  readonly copies: LiveCopies
  readonly findRunning: ((addresses: readonly string[]) => Promise<string | undefined>) | undefined
  readonly consensus: Pick<
    ConsensusReactor,
    'askForOwnVote' | 'hearOwnVote' | 'ownVote' | 'locked' | 'unlocked'
  >
  readonly random: Random
  /** Called when the node may begin to sign and decrypt, or must pause. */
  readonly onMayAct: (mayAct: boolean) => void
  readonly onUnlocked: () => void
  /** Called when a live copy has got further blocks. */
  readonly onCopied: () => void
}

export class DoubleSignGate {
  readonly #options: ConsensusOptions
  readonly #dependencies: Dependencies
  readonly #mutex = new Mutex()
  #recovery: SigningRecovery | undefined
  /** Rule 1: whether the node has found its disk to be old, and whether the marks are being written. */
  #isOld = false
  #isMarking = false
  /** Rule 2: the silent height, or 0, and the lowest head from there on that a peer has named. */
  #silentHeight = 0
  #lowestHead = Number.POSITIVE_INFINITY
  /** Rule 3: the wait on disk, which can be of an earlier run, and the name of this run. */
  #wait: CopyWait | undefined
  #run: string | undefined
  #isCleared = false
  #hasWarned = false
  /** Rule 4: since when the chain stands at which height, and how often it has grown. */
  #still: { readonly height: number; readonly since: number; readonly growths: number } | undefined
  #isCaughtUp = false
  #mayAct = false
  #isStopped = false

  constructor(options: ConsensusOptions, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /** Call it before the transport starts. Rejects with `key-in-use`. */
  async start(): Promise<void> {
    const { guards } = this.#dependencies
    this.#wait = await guards?.consent.loadWait()
    if (guards !== undefined && this.copies().length > 0) await this.#refuseTwin(guards)
    if (guards?.isLocked) this.#recover(guards)
  }

  async #refuseTwin(guards: HomeGuards): Promise<void> {
    const { findRunning, transport } = this.#dependencies
    const published = usableAddresses(this.#options.validatorSets.genesis().validators[0]!.addresses)
    const twin = await findRunning?.(published.filter((address) => peerAt(address) === transport.self))
    if (twin === undefined) return
    await guards.markKeyInUse()
    throw keyInUse(`another process answers as this validator at ${twin}`)
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#mutex.waitForUnlock()
  }

  copies(): readonly LiveCopy[] {
    return this.#dependencies.copies.list()
  }

  /** Whether the peers must be polled even during a rest. */
  get needsAnswers(): boolean {
    return this.#dependencies.guards?.isLocked === true || !this.#isOpen || this.copies().length > 0
  }

  /** Whether the validator waits for something that `psephos repair --without-copy` can replace. */
  get awaitsConsent(): boolean {
    return this.#consentReason() !== undefined
  }

  /** Says why the validator has no vote, unless it only waits for its first peer. */
  get waiting(): string | undefined {
    const reason = this.#consentReason()
    if (reason !== undefined) return `${reason}, run psephos repair --home DIR --without-copy`
    const waiting = this.#recovery?.waiting
    if (waiting === undefined || (this.#still === undefined && this.copies().length === 0)) return waiting
    return 'this home was restored: it votes again in a moment, unless another machine signs with its key'
  }

  #consentReason(): string | undefined {
    if (this.#isOpen || this.copies().length === 0) return undefined
    const missing = this.#unconfirmed().filter((one) => one.hasOtherChain || one.silentMs >= COPY_PATIENCE_MS)
    const texts = missing.map(
      ({ peer, hasOtherChain }) => `${peer} ${hasOtherChain ? 'has another chain' : 'does not answer'}`,
    )
    if (missing.length > 0)
      return (
        'no vote until the live copy has confirmed that this disk is not an old one: ' +
        `${listText(texts)}. Start the copy. Only if it is lost`
      )
    if (this.#unconfirmed().length > 0 || this.#recovery === undefined) return undefined
    const { lacksOwnBlock } = this.#recovery
    if (!lacksOwnBlock && !this.#haveAllLagged) return undefined
    const has = lacksOwnBlock ? 'has' : 'may have'
    return `this validator ${has} signed blocks that its live copy lacks. Only if no other node has them`
  }

  /** Takes the word of `BlockSync` on whether the node has all blocks that it knows of. */
  allow(isCaughtUp: boolean): void {
    this.#isCaughtUp = isCaughtUp
    this.look()
  }

  /** Begins a recovery because of an unknown signature of this key. Returns false if it is too late. */
  takeOver(slot: SigningSlot): boolean {
    const { guards, consensus, logger } = this.#dependencies
    if (guards === undefined || guards.hasSigned || this.#recovery !== undefined) return false
    logger.warn('this home is older than a signature of its key: it recovers as a restored one', { ...slot })
    guards.lock()
    this.#isOld = true
    this.#isMarking = true
    this.#isCleared = false
    this.#recover(guards)
    this.#update()
    this.#post(async () => {
      // The trustee comes first, because a home with the other mark does not get here again.
      await this.#markTrustee('rolled-back')
      await guards.markRestored()
      await consensus.locked()
      this.#isMarking = false
    })
    return true
  }

  /** Asks a peer that has just named its head for all else that the rules need. */
  async ask(peer: PeerName, head: PeerHead, signal: AbortSignal): Promise<void> {
    const { consensus, copies, guards } = this.#dependencies
    const isAgain = guards !== undefined && !guards.hasSigned && this.#recovery !== undefined
    if (!(await consensus.askForOwnVote(peer, signal, isAgain && !this.#isCleared))) return
    if (head.height >= this.#silentHeight) this.#lowestHead = Math.min(head.height, this.#lowestHead)
    copies.hear(peer, head)
    if (!copies.isLone && !this.#isMarking) await this.#recovery?.ask(peer, signal)
    this.look()
  }

  /** Applies the rules again. After a commit, call it before consensus begins the next height. */
  look(): void {
    const { copies, guards, onCopied } = this.#dependencies
    this.#update()
    if (guards === undefined || !copies.isLone) return
    this.#post(async () => {
      if (await copies.compare()) onCopied()
      if (!this.#isOpen) await this.#awaitCopies(guards)
    })
  }

  #post(work: () => Promise<void>): void {
    if (this.#isStopped) return
    void this.#mutex.runExclusive(work).then(() => this.#update(), this.#dependencies.onFailure)
  }

  #update(): void {
    const mayAct = this.#isCaughtUp && this.#isOpen
    if (mayAct === this.#mayAct || this.#isStopped) return
    this.#mayAct = mayAct
    this.#dependencies.onMayAct(mayAct)
  }

  get #isOpen(): boolean {
    const { guards, copies, chain } = this.#dependencies
    if (guards === undefined || guards.hasSigned) return true
    if (this.#isMarking) return false
    if (copies.isLone) return this.#isCleared
    // In these two cases the guards prevent any vote, and the trustee follows a chain that others certify.
    if (guards.isLocked || chain.height() < this.#silentHeight) return true
    const isNew = guards.lastSigned.last() === undefined
    return isNew || this.#lowestHead <= chain.height()
  }

  #unconfirmed(): readonly LiveCopy[] {
    return this.copies().filter(({ height, isAhead }) => height === undefined || isAhead)
  }

  #lagged(): readonly string[] {
    const { copies } = this.#dependencies
    return this.copies()
      .filter(({ peer, address }) => copies.hasLagged(peer) || this.#wait?.lagged?.includes(address))
      .map(({ address }) => address)
  }

  get #haveAllLagged(): boolean {
    return this.copies().length > 0 && this.#lagged().length === this.copies().length
  }

  async #awaitCopies(guards: HomeGuards): Promise<void> {
    const wait = await this.#showWait(guards)
    const hasConsent = wait !== undefined && (await guards.consent.isGiven(wait))
    if (hasConsent) await this.#markTrustee('without-copy')
    // A consent gives up no block that a copy offers.
    const isAwaited = ({ isAhead, silentMs }: LiveCopy): boolean =>
      !hasConsent || (isAhead && silentMs < COPY_PATIENCE_MS)
    if (!this.#isCaughtUp || this.#isMarking || this.#unconfirmed().some(isAwaited)) return
    if (this.#haveAllLagged && !hasConsent) {
      if (guards.isLocked) return
      this.#dependencies.logger.warn(
        'the live copy was behind this disk: the trustee asks before it decrypts',
      )
      await this.#markTrustee('copy-behind')
    } else if (this.copies().length > 0) await this.#recovery?.openAlone(hasConsent)
    if (guards.isLocked) return
    if (hasConsent) this.#dependencies.logger.warn('the operator lets this validator go on without its copy')
    this.#isCleared = true
    if (wait !== undefined) await guards.consent.endWait()
    this.#wait = undefined
  }

  /** Keeps the wait on disk up to date, and returns it. Returns undefined if there never was a copy. */
  async #showWait({ consent }: HomeGuards): Promise<CopyWait | undefined> {
    const { chain, random, logger } = this.#dependencies
    const named = this.copies().map(({ address }) => address)
    if (named.length === 0 && this.#wait === undefined) return undefined
    // An operator who takes an awaited copy out of the settings goes on without its answer, too.
    if (this.#wait?.copies.some((address) => !named.includes(address)))
      await this.#markTrustee('without-copy')
    this.#run ??= toHex(random(16))
    const { height, time } = chain.state().head
    const copies = this.#unconfirmed().map(({ address }) => address)
    const wait = { run: this.#run, copies, lagged: this.#lagged(), height, time }
    if (JSON.stringify(wait) !== JSON.stringify(this.#wait)) await consent.saveWait(wait)
    this.#wait = wait
    if (this.awaitsConsent && !this.#hasWarned) {
      this.#hasWarned = true
      logger.warn('no vote until the live copy has answered', { copies, command: consent.command })
    }
    return wait
  }

  #recover(guards: HomeGuards): void {
    const { consensus, copies } = this.#dependencies
    this.#recovery = new SigningRecovery(this.#options, {
      ...this.#dependencies,
      goesFirst: guards.goesFirst,
      hasCopies: copies.list().length > 0,
      lastSlot: () => {
        const heard = consensus.ownVote()
        const slots = [heard && slotOf(heard), guards.recordedSlot].filter((slot) => slot !== undefined)
        return slots.sort(compareSlots).at(-1)
      },
      onOwnVote: (bytes) => consensus.hearOwnVote(bytes),
      standsStill: () => this.#standsStill(),
      open: (start) => this.#unlock(guards, start),
    })
  }

  async #unlock(guards: HomeGuards, start: VotingStart): Promise<void> {
    const { consensus, copies, onUnlocked } = this.#dependencies
    // The clock may be as old as the disk, but the chain's time is now up to date.
    if (this.#isOld || copies.isLone) await this.#markTrustee(this.#isOld ? 'rolled-back' : 'restored')
    await guards.unlock(start)
    if (start.isSilent) {
      this.#silentHeight = guards.wal.height()
      this.#lowestHead = Number.POSITIVE_INFINITY
    }
    this.#update()
    consensus.unlocked()
    onUnlocked()
  }

  #standsStill(): boolean {
    const { chain, clock, onFailure } = this.#dependencies
    if (!this.#isCaughtUp) return false
    const [height, now] = [chain.height(), clock.monotonic()]
    if (this.#still?.height !== height)
      this.#still = { height, since: now, growths: (this.#still?.growths ?? -1) + 1 }
    if (this.#still.growths > MAX_UNEXPLAINED_GROWTHS) {
      onFailure(keyInUse('blocks become final without this node, although each of them needs its key'))
      return false
    }
    const { heartbeatMs, roundTimeoutMs } = this.#options.validatorSets.genesis().parameters
    const blockMs = Math.max(heartbeatMs + roundTimeoutMs, heartbeatAfter(chain.state()))
    return now - this.#still.since >= blockMs + roundTimeoutMs
  }

  async #markTrustee(cause: MarkCause): Promise<void> {
    const { decryptions, clock, chain } = this.#dependencies
    await decryptions?.markRestored(
      Math.max(clock.wall?.() ?? 0, clock.now(), chain.state().head.time),
      cause,
    )
  }
}
