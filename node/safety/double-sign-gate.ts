/**
 * Treats every start of a validator as a recovery, because its disk may have been put back to an earlier
 * moment. Until the validator's first signature, these rules decide whether it may sign and decrypt. No
 * timeout replaces an answer.
 *
 * 1. If the node learns of a later signature of its own key, it marks its home as restored, and goes on
 *    through `signing-recovery.ts`. That happens at most once in a run. Any further unknown signature comes
 *    from a running twin, and stops the node (`./twin-detection.ts`).
 * 2. One of several validators waits until a peer has told it its last statement, and until it has that
 *    peer's blocks. It gives the other validators a moment to answer, too, because the first peer may have an
 *    old disk. After a recovery's silent height it asks again, because a twin would have voted there.
 * 3. The only validator waits until it has the blocks of all its live copies, or the operator consents. If it
 *    goes on without a copy's answer, its trustee counts as restored. The same holds if all copies may
 *    have lost blocks (`clean-stop.ts`), and a restored home then needs consent.
 * 4. A validator that every block needs cannot skip a height to listen for a twin. So it ends a recovery only
 *    after the chain has stood still for a while.
 * 5. Rule 4 misses a resting twin. Twins also share a peer id, so a live copy may get the blocks of neither.
 *    So the only validator with a copy or a restored home dials its own addresses before it listens there.
 * 6. If a validator may not vote at the next height and no block comes, its operator can confirm the last one.
 *
 * Remaining risks (docs/security/risks.md):
 * - Old disks that make a quorum go on by themselves if no node with a later signature of theirs answers.
 * - A machine that resumes with its memory does not start. It stops at the first later signature that it
 *   hears, but the only validator may have signed other blocks by then.
 * - Rule 5 misses a twin that cannot be dialled, as behind a sentry. Both may then sign a chain each.
 */
import type { Statement } from '../../consensus/index.ts'
import { MAX_ROUND } from '../../consensus/index.ts'
import { assert, listText, Mutex, toHex } from '../../core/base/index.ts'
import type { Random } from '../../core/crypto/index.ts'
import { computeHeartbeatMs, type Genesis } from '../../core/ledger/index.ts'
import type { PeerName } from '../../network/index.ts'
import { requirePeerIdInAddress, selectDialableAddressesOfOnePeer } from '../../network/multiaddrs.ts'
import type { SigningSlot } from '../../storage/index.ts'
import type { PeerHead } from '../block-sync/block-sync.ts'
import { START_WAIT_MS, STATUS_INTERVAL_MS } from '../block-sync/limits.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { signingSlotOf } from '../chain/validators/consensus-message.ts'
import { isPeerOfValidator } from '../chain/validators/validator-peers.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import { isVotingBarredByWal } from '../chain/validators/wal-record.ts'
import { type ConsentWait, formatShortBlockName, listElectionsTakingBallots } from './consent.ts'
import { MAX_NAMED_ELECTIONS, MAX_UNEXPLAINED_GROWTHS, PATIENCE_MS } from './limits.ts'
import type { LiveCopies, LiveCopy } from './live-copies.ts'
import type { HomeGuards, VotingStart } from './restored-home.ts'
import { COMMIT_STEP } from './signed-slots.ts'
import { canOthersFormQuorum, planVotingAfterBlock, SigningRecovery } from './signing-recovery.ts'
import type { DecryptionRecords, MarkCause } from './trustee-decryptions.ts'
import { createKeyInUseError } from './twin-detection.ts'

/** The methods of `consensus/reactor.ts` that the gate calls. */
interface GuardedConsensus {
  fetchOwnLastVoteFromPeer(peer: PeerName, signal: AbortSignal, isAgain: boolean): Promise<boolean>
  checkVoteForTwin(bytes: Uint8Array): void
  highestOwnVote(): Statement | undefined
  abandonCurrentHeight(): Promise<void>
  resumeAfterWalUnlock(): void
}

interface Dependencies extends CommonDependencies {
  /** Without guards, the gate is always open. */
  readonly guards: HomeGuards | undefined
  /** Undefined if the node has no trustee. */
  readonly decryptions: DecryptionRecords | undefined
  readonly copies: LiveCopies
  readonly findRunning: ((addresses: readonly string[]) => Promise<string | undefined>) | undefined
  readonly consensus: GuardedConsensus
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
  /** Rule 2: when the first peer answered, and the names of the validators that have answered. */
  #firstAnswerAt = Number.POSITIVE_INFINITY
  readonly #answered = new Set<string>()
  /** Rules 3 and 6: the wait on disk, which can be of an earlier run, and the name of this run. */
  #wait: ConsentWait | undefined
  #run: string | undefined
  #consentedAt: number | undefined
  #isCleared = false
  #hasWarned = false
  /** Rule 4: since when the chain stands at which height, and how often it has grown. */
  #standstill: { readonly height: number; readonly since: number; readonly growths: number } | undefined
  #isCaughtUp = false
  #mayAct = false
  #isStopped = false

  constructor(options: ConsensusOptions, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /** Call it before the transport starts. Rejects with `key-in-use`. */
  async start(): Promise<void> {
    const { guards, copies, logger } = this.#dependencies
    if (guards === undefined) return

    this.#wait = await guards.consent.loadRequest()
    if (this.listLiveChainCopies().length > 0 || (copies.isOnlyValidator && guards.isLocked))
      await this.#dialOwnAddressesForTwin(guards)

    if (!guards.isLocked) return
    logger.warn('this home was restored: no vote until it knows the last block')
    this.#beginRecovery(guards)
  }

  async #dialOwnAddressesForTwin(guards: HomeGuards): Promise<void> {
    const { findRunning, transport } = this.#dependencies
    const [validator] = this.#validators
    assert(validator !== undefined, 'a network has a validator')
    const published = selectDialableAddressesOfOnePeer(validator.addresses)
    const twin = await findRunning?.(
      published.filter((address) => requirePeerIdInAddress(address) === transport.self),
    )

    if (twin === undefined) return
    await guards.markKeyUsedElsewhere()
    throw createKeyInUseError(`another process answers as this validator at ${twin}`)
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#mutex.waitForUnlock()
  }

  listLiveChainCopies(): readonly LiveCopy[] {
    return this.#dependencies.copies.list()
  }

  /** Whether the node has all known blocks, and no rule keeps it from signing and decrypting. */
  get mayAct(): boolean {
    return this.#mayAct
  }

  /** Whether the peers must be polled even during a rest. */
  get needsPeerPolling(): boolean {
    return (
      this.#dependencies.guards?.isLocked === true || !this.#isOpen || this.listLiveChainCopies().length > 0
    )
  }

  /** Whether the validator waits for something that `psephos repair --confirm-block` can replace. */
  get awaitsConsent(): boolean {
    const isShown = this.#run !== undefined && this.#wait?.height === this.#dependencies.chain.height()
    return isShown && (this.#describeWaitForChainCopies() !== undefined || this.#isStalledWhileBarred)
  }

  /** Says why the validator has no vote, unless it only waits for its first peer. */
  get waitReason(): string | undefined {
    const { guards } = this.#dependencies
    const waitForCopies = this.#describeWaitForChainCopies()
    if (waitForCopies !== undefined) return waitForCopies

    if (guards?.isLocked !== true)
      return this.#isStalledWhileBarred
        ? 'this validator may have signed after its last block, and no block comes'
        : undefined
    if (this.#standstill === undefined && this.listLiveChainCopies().length === 0)
      return this.#recovery?.waitReason
    return 'this home was restored: it votes again in a moment, unless another machine signs with its key'
  }

  /** Says why the live copies cannot end the wait, if they cannot. */
  #describeWaitForChainCopies(): string | undefined {
    if (this.#isOpen || this.listLiveChainCopies().length === 0) return undefined
    const missing = this.#listChainCopiesYetToConfirm()
      .filter(({ hasOtherChain, silentMs }) => hasOtherChain || silentMs >= PATIENCE_MS)
      .map(({ peer, hasOtherChain }) => `${peer} ${hasOtherChain ? 'has another chain' : 'does not answer'}`)

    if (missing.length > 0)
      return `no vote until the live copy has confirmed that this disk is not an old one: ${listText(missing)}`
    if (this.#listChainCopiesYetToConfirm().length > 0 || this.#recovery === undefined) return undefined
    if (this.#highestMissingFinalHeight !== undefined)
      return 'this validator has signed blocks that its live copy lacks'
    return this.#haveAllChainCopiesLagged
      ? 'this validator may have signed blocks that its live copy lacks'
      : undefined
  }

  /** Rule 6. One of several validators first needs a peer, which may have later blocks. */
  get #isStalledWhileBarred(): boolean {
    const { guards, chain, clock, copies } = this.#dependencies
    const { validatorSets } = this.#options
    if (guards === undefined || !this.#isCaughtUp || !isVotingBarredByWal(guards.wal, chain.height()))
      return false
    if (validatorSets.ownSeatAt(chain.height() + 1) === undefined) return false
    if (
      copies.isOnlyValidator
        ? guards.isLocked && this.listLiveChainCopies().length > 0
        : this.#firstAnswerAt > clock.monotonic()
    )
      return false
    // The others may need a few rounds to pass a silent height.
    const { heartbeatMs, roundTimeoutMs } = validatorSets.currentAmendedGenesis().parameters
    const usualMs = guards.isLocked ? 0 : heartbeatMs + this.#validators.length * roundTimeoutMs
    return clock.monotonic() - chain.lastCommittedAt() >= usualMs + PATIENCE_MS
  }

  /** Takes the word of `BlockSync` on whether the node has all blocks that it knows of. */
  setCaughtUp(isCaughtUp: boolean): void {
    this.#isCaughtUp = isCaughtUp
    this.reevaluate()
  }

  /** Begins a recovery because of an unknown signature of this key. Returns false if it is too late. */
  tryRecoverFromUnknownVote(slot: SigningSlot): boolean {
    const { guards, logger } = this.#dependencies
    if (guards === undefined || guards.hasSigned || this.#recovery !== undefined) return false
    logger.warn('this home is older than a signature of its key: it recovers as a restored one', { ...slot })
    this.#isOld = true

    this.#lockGuardsAndBeginRecovery(guards)
    this.#enqueue(() => this.#markHomeRestored(guards, 'rolled-back'))
    return true
  }

  #lockGuardsAndBeginRecovery(guards: HomeGuards): void {
    guards.lockSigningInMemory()
    this.#isCleared = false
    this.#isMarking = true
    this.#beginRecovery(guards)
    this.#updateMayAct()
  }

  async #markHomeRestored(guards: HomeGuards, cause: MarkCause): Promise<void> {
    // The trustee comes first, because a home with the other mark does not get here again.
    await this.#markTrusteeRestored(cause)
    await guards.markRestored()
    await this.#dependencies.consensus.abandonCurrentHeight()
    this.#isMarking = false
  }

  /** Asks a peer that has just named its head for all else that the rules need. */
  async queryPeerForOwnVotes(peer: PeerName, head: PeerHead, signal: AbortSignal): Promise<void> {
    const { consensus, copies, guards, clock } = this.#dependencies
    const isRecovering = guards !== undefined && !guards.hasSigned && this.#recovery !== undefined
    if (!(await consensus.fetchOwnLastVoteFromPeer(peer, signal, isRecovering && !this.#isCleared))) return

    if (head.height >= this.#silentHeight) this.#lowestHead = Math.min(head.height, this.#lowestHead)
    this.#firstAnswerAt = Math.min(clock.monotonic(), this.#firstAnswerAt)
    for (const validator of this.#validators)
      if (isPeerOfValidator(validator, peer)) this.#answered.add(validator.name)
    copies.recordHead(peer, head)

    if (guards?.isLocked && !copies.isOnlyValidator && !this.#isMarking)
      await this.#recovery?.fetchPeerHeight(peer, signal)
    this.reevaluate()
  }

  /** Applies the rules again. After a commit, call it before consensus begins the next height. */
  reevaluate(): void {
    const { copies, guards, chain, onCopied } = this.#dependencies
    this.#updateMayAct()

    if (guards === undefined) return
    if (
      !copies.isOnlyValidator &&
      this.#wait === undefined &&
      !isVotingBarredByWal(guards.wal, chain.height())
    )
      return

    this.#enqueue(async () => {
      if (await copies.compareHeadsWithOwnChain()) onCopied()
      await this.#tryResumeSigning(guards)
    })
  }

  #enqueue(work: () => Promise<void>): void {
    if (this.#isStopped) return
    void this.#mutex.runExclusive(work).then(() => this.#updateMayAct(), this.#dependencies.onFailure)
  }

  #updateMayAct(): void {
    const mayAct = this.#isCaughtUp && this.#isOpen
    if (mayAct === this.#mayAct || this.#isStopped) return
    this.#mayAct = mayAct
    this.#dependencies.onMayAct(mayAct)
  }

  get #isOpen(): boolean {
    const { guards, copies, chain, clock } = this.#dependencies
    if (guards === undefined || guards.hasSigned) return true
    if (this.#isMarking) return false
    if (copies.isOnlyValidator) return this.#isCleared
    if (guards.lastSigned.lastSlot() === undefined) return true

    const haveAllAnswered = this.#answered.size >= this.#validators.length - 1
    if (!haveAllAnswered && clock.monotonic() - this.#firstAnswerAt < START_WAIT_MS) return false
    // In the first two cases the guards prevent any vote, and the trustee follows a chain that others certify.
    return guards.isLocked || chain.height() < this.#silentHeight || this.#lowestHead <= chain.height()
  }

  get #validators(): Genesis['validators'] {
    return this.#options.validatorSets.currentAmendedGenesis().validators
  }

  /** The last slots in which this key is known to have signed, by the peers and by the own record. */
  get #signedSlots(): readonly SigningSlot[] {
    const { consensus, guards } = this.#dependencies
    const heard = consensus.highestOwnVote()
    const recorded = guards?.isLocked ? guards.lastSignedSlotAtLock : guards?.lastSigned.lastSlot()
    return [heard && signingSlotOf(heard), recorded].filter((slot) => slot !== undefined)
  }

  /** The last block that is known to have been final, if the chain lacks it. */
  get #highestMissingFinalHeight(): number | undefined {
    const { chain, copies } = this.#dependencies
    const finals = this.#signedSlots.map(({ height, round, step }) => {
      if (copies.isOnlyValidator) return step === COMMIT_STEP ? height : height - 1
      return height - (round === MAX_ROUND ? 2 : 1)
    })
    const upTo = Math.max(this.#recovery?.highestFinalHeight ?? 0, ...finals)
    return upTo > chain.height() ? upTo : undefined
  }

  #listChainCopiesYetToConfirm(): readonly LiveCopy[] {
    return this.listLiveChainCopies().filter(({ height, isAhead }) => height === undefined || isAhead)
  }

  #listLaggedChainCopies(): readonly string[] {
    const { copies } = this.#dependencies
    return this.listLiveChainCopies()
      .filter(({ peer, address }) => copies.mayHaveLostBlocks(peer) || this.#wait?.lagged?.includes(address))
      .map(({ address }) => address)
  }

  get #haveAllChainCopiesLagged(): boolean {
    return (
      this.listLiveChainCopies().length > 0 &&
      this.#listLaggedChainCopies().length === this.listLiveChainCopies().length
    )
  }

  /** Ends the wait of a start or a recovery, if the rules allow it. */
  async #tryResumeSigning(guards: HomeGuards): Promise<void> {
    const { copies, chain } = this.#dependencies
    if (this.#isMarking) return

    const awaitsCopies = copies.isOnlyValidator && !this.#isOpen
    const hasConsent = await this.#pollOperatorConsent(guards, awaitsCopies)
    if (hasConsent) await this.#markTrusteeRestored(awaitsCopies ? 'without-copy' : 'restored')
    if (awaitsCopies && !(await this.#tryEndChainCopyWait(guards, hasConsent))) return

    // The new recovery has no answers yet. Those of validators that make no blocks would only bar it again.
    if (hasConsent && !guards.isLocked && isVotingBarredByWal(guards.wal, chain.height())) {
      this.#lockGuardsAndBeginRecovery(guards)
      await this.#markHomeRestored(guards, 'restored')
    }

    if (this.#isMarking) return
    if (guards.isLocked) {
      const start = this.#findVotingStart(hasConsent)
      if (start === undefined) return
      await this.#unlockGuards(guards, start)
    } else if (!awaitsCopies && this.#isStalledWhileBarred) return

    this.#isCleared ||= copies.isOnlyValidator || (hasConsent && this.#silentHeight === 0)
    if (this.#wait !== undefined) await guards.consent.removeRequestAndConsent()
    this.#wait = undefined
  }

  /** Rule 3: returns whether the node has all that its copies can give. */
  async #tryEndChainCopyWait(guards: HomeGuards, hasConsent: boolean): Promise<boolean> {
    // A consent gives up no block that a copy offers.
    const isAwaited = ({ isAhead, silentMs }: LiveCopy): boolean =>
      !hasConsent || (isAhead && silentMs < PATIENCE_MS)
    if (!this.#isCaughtUp || this.#listChainCopiesYetToConfirm().some(isAwaited)) return false
    if (!this.#haveAllChainCopiesLagged || hasConsent) return true
    if (guards.isLocked) return false

    this.#dependencies.logger.warn('the live copy was behind this disk: the trustee asks before it decrypts')
    await this.#markTrusteeRestored('copy-behind')
    return true
  }

  /** Returns the start that the other validators or the copies prove, or else the one after a consent. */
  #findVotingStart(hasConsent: boolean): VotingStart | undefined {
    const resumed = planVotingAfterBlock(this.#dependencies.chain.height(), this.#signedSlots)
    const isProvedByCopies =
      this.listLiveChainCopies().length > 0 && this.#highestMissingFinalHeight === undefined
    const proved = isProvedByCopies ? resumed : this.#recovery?.findVotingStart(this.#signedSlots)
    if (hasConsent) return proved ?? resumed
    return proved && (canOthersFormQuorum(this.#validators.length) || this.#checkStandstillRulesOutTwin())
      ? proved
      : undefined
  }

  /** Returns whether the operator has confirmed the last block, and the peers were polled again since then. */
  async #pollOperatorConsent(guards: HomeGuards, awaitsCopies: boolean): Promise<boolean> {
    const { clock, chain } = this.#dependencies
    const hasCopies = awaitsCopies && (this.listLiveChainCopies().length > 0 || this.#wait !== undefined)
    const wait =
      hasCopies || this.#isStalledWhileBarred ? await this.#updateConsentRequest(guards) : undefined
    const isGiven =
      wait !== undefined &&
      (await guards.consent.isLastBlockConfirmed(wait)) &&
      wait.height === chain.height()

    this.#consentedAt = isGiven ? (this.#consentedAt ?? clock.monotonic()) : undefined
    return this.#consentedAt !== undefined && clock.monotonic() - this.#consentedAt >= STATUS_INTERVAL_MS
  }

  /** Keeps the wait on disk up to date, and returns it. */
  async #updateConsentRequest({ consent }: HomeGuards): Promise<ConsentWait> {
    const { chain, clock, random, logger } = this.#dependencies
    const copyAddresses = this.listLiveChainCopies().map(({ address }) => address)
    // An operator who takes an awaited copy out of the settings goes on without its answer, too.
    if (this.#wait?.copies.some((address) => !copyAddresses.includes(address)))
      await this.#markTrusteeRestored('without-copy')

    const { height, time, id } = chain.state().head
    const block = formatShortBlockName(height, toHex(id))
    const self = this.#options.validatorSets.ownSeatAt(height + 1)?.index
    this.#run ??= toHex(random(16))
    const wait = {
      run: `${this.#run} ${block} ${this.#highestMissingFinalHeight ?? 0}`,
      copies: this.#listChainCopiesYetToConfirm().map(({ address }) => address),
      lagged: this.#listLaggedChainCopies(),
      height,
      time,
      block,
      validators: this.#validators.filter((_, index) => index !== self).map(({ name }) => name),
      lostUpTo: this.#highestMissingFinalHeight,
      elections: listElectionsTakingBallots(chain.state(), clock.now()).slice(0, MAX_NAMED_ELECTIONS),
    }
    if (JSON.stringify(wait) !== JSON.stringify(this.#wait)) await consent.saveRequest(wait)
    this.#wait = wait

    if (this.awaitsConsent && !this.#hasWarned) {
      this.#hasWarned = true
      logger.warn('no vote yet: psephos status says what to do', { reason: this.waitReason })
    }
    return wait
  }

  #beginRecovery({ isFirstToResumeVoting }: HomeGuards): void {
    const onOwnVote = (bytes: Uint8Array): void => this.#dependencies.consensus.checkVoteForTwin(bytes)
    this.#recovery = new SigningRecovery(this.#options, {
      ...this.#dependencies,
      goesFirst: isFirstToResumeVoting,
      onOwnVote,
    })
  }

  async #unlockGuards(guards: HomeGuards, start: VotingStart): Promise<void> {
    const { consensus, copies, logger, onUnlocked } = this.#dependencies

    // The chain's time is up to date now.
    if (this.#isOld || copies.isOnlyValidator)
      await this.#markTrusteeRestored(this.#isOld ? 'rolled-back' : 'restored')
    await guards.saveGuardsAndUnlockSigning(start)
    this.#silentHeight = start.isSilent ? guards.wal.height() : 0
    if (start.isSilent) this.#lowestHead = Number.POSITIVE_INFINITY
    this.#updateMayAct()

    consensus.resumeAfterWalUnlock()
    onUnlocked()

    const { height, round } = start.recorded.slot
    const fields = { signedUpTo: height, round: round === MAX_ROUND ? undefined : round }
    logger.info('this validator votes again above everything that it may have signed', fields)
  }

  #checkStandstillRulesOutTwin(): boolean {
    const { chain, clock, onFailure } = this.#dependencies
    if (!this.#isCaughtUp) return false

    const [height, now] = [chain.height(), clock.monotonic()]
    if (this.#standstill?.height !== height)
      this.#standstill = { height, since: now, growths: (this.#standstill?.growths ?? -1) + 1 }
    if (this.#standstill.growths > MAX_UNEXPLAINED_GROWTHS) {
      onFailure(
        createKeyInUseError('blocks become final without this node, although each of them needs its key'),
      )
      return false
    }

    const { heartbeatMs, roundTimeoutMs } = this.#options.validatorSets.currentAmendedGenesis().parameters
    const blockMs = Math.max(heartbeatMs + roundTimeoutMs, computeHeartbeatMs(chain.state()))
    return now - this.#standstill.since >= blockMs + roundTimeoutMs
  }

  /** The trustee dates the mark again, once the clock is checked. */
  async #markTrusteeRestored(cause: MarkCause): Promise<void> {
    const { decryptions, chain } = this.#dependencies
    await decryptions?.markRestored(chain.state().head.time, cause)
  }
}
