/**
 * Collects the facts for `rules.ts`, carries out its steps, and keeps its answer, which the rest of the node
 * only reads. It has no timer: the node calls `reevaluate` at each poll of its peers, and after each commit.
 *
 * It also acts on two signs of a second machine with this key:
 * - If the node learns of a later signature of its key before its own first one, it marks its home as
 *   restored. That happens at most once in a run. Any further one stops the node (`twin-detection.ts`).
 * - A resting twin does not vote. So a restored home, and the only validator with a copy, dial their own
 *   addresses before they listen. Any home that may be a copy also asks through its peers (`twin-probe.ts`).
 */
import { MAX_ROUND } from '../../consensus/limits.ts'
import type { Signed, Statement } from '../../consensus/types.ts'
import { toHex } from '../../core/base/bytes.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { Mutex } from '../../core/base/mutex.ts'
import type { Random } from '../../core/crypto/random.ts'
import { computeHeartbeatMs } from '../../core/ledger/blocks/idle.ts'
import { selectDialableAddressesOfOnePeer } from '../../network/peers/addresses.ts'
import type { PeerName } from '../../network/types.ts'
import type { SigningSlot } from '../../storage/types.ts'
import type { PeerHead } from '../block-sync/block-sync.ts'
import { STATUS_INTERVAL_MS } from '../block-sync/limits.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { isPeerOfValidator } from '../chain/validators/validator-peers.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import { isVotingBarred } from '../chain/validators/wal-record.ts'
import { type ConsentWait, formatShortBlockName, listElectionsTakingBallots } from '../home/consent.ts'
import { createTwinError } from '../home/marks.ts'
import { signingSlotOf } from '../keys/signing-rules.ts'
import type { CleanStop } from './clean-stop.ts'
import type { ClockCheck } from './clock-check.ts'
import type { ClockDoubt } from './clock-rule.ts'
import { MAX_AWAITED_DECRYPTIONS, TWIN_WATCH_MS } from './limits.ts'
import type { HomeGuards, VotingStart } from './restored-home.ts'
import {
  type Answer,
  type CountFacts,
  consentMarksTrustee,
  decide,
  findLostHeight,
  listMissingValidators,
  type NodeFacts,
  type OtherValidator,
} from './rules.ts'
import { SigningRecovery } from './signing-recovery.ts'
import type { DecryptionRecords, MarkCause } from './trustee-decryptions.ts'
import { TwinProbe } from './twin-probe.ts'
import type { Witness, Witnesses } from './witnesses.ts'

/** The methods of `consensus/reactor.ts` that the guards call. */
interface GuardedConsensus {
  fetchOwnLastVote(peer: PeerName, signal: AbortSignal, isAgain: boolean): Promise<boolean>
  checkVoteForTwin(bytes: Uint8Array): void
  highestOwnVote(): Statement | undefined
  highestVoteOf(publicKey: Uint8Array): Signed | undefined
  lastHeardByValidator(): ReadonlyMap<string, unknown>
  abandonCurrentHeight(): Promise<void>
  resumeAfterWalUnlock(): void
}

interface Options extends ConsensusOptions {
  /** A node without keys signs nothing, so it reports no doubt about its clock. */
  readonly hasKeys: boolean
  readonly lastStop: CleanStop | undefined
}

interface Dependencies extends CommonDependencies {
  /** Without guards, the node trusts its disk. Without `clockCheck`, it trusts its clock. */
  readonly guards: HomeGuards | undefined
  readonly clockCheck: ClockCheck | undefined
  /** Undefined if the node has no trustee. */
  readonly decryptions: DecryptionRecords | undefined
  readonly witnesses: Witnesses
  readonly findRunning: ((addresses: readonly string[]) => Promise<string | undefined>) | undefined
  readonly consensus: GuardedConsensus
  readonly random: Random
  /** Called when the node may begin to sign and decrypt, or must pause. */
  readonly onMayAct: (mayAct: boolean) => void
  readonly onUnlocked: () => void
  /** Called when a witness has further blocks of this chain. */
  readonly onWitnessed: () => void
}

export class Safety {
  readonly twinProbe: TwinProbe
  readonly #options: Options
  readonly #dependencies: Dependencies
  readonly #mutex = new Mutex()
  readonly #startedAt: number
  readonly #diskTime: number
  #answer: Answer = { verdict: 'wait', waits: [{ rule: 'blocks' }] }
  #loggedWait: string | undefined
  #lastStop: 'clean' | 'unclean' | 'unchecked'
  #recovery: SigningRecovery | undefined
  /** Whether the node is writing the marks of a recovery. */
  #isLocking = false
  #isMarked = false
  /** Whether the node has all that its peers can tell, so that it asks no more. */
  #isCleared = false
  #isCaughtUp = false
  #isStopped = false
  #silentHeight = 0
  #lowestHead = Number.POSITIVE_INFINITY
  #firstAnswerAt: number | undefined
  /** When the node was last unlocked, or had not signed yet. A rest can lie between the two. */
  #unsignedAt = Number.NEGATIVE_INFINITY
  /** The names of the validators that were heard voting for a block of this chain. */
  readonly #voters = new Set<string>()
  /** The request for consent on disk, which can be of an earlier run, and the name of this run. */
  #request: ConsentWait | undefined
  #run: string | undefined
  #consent: { readonly run: string; readonly at: number } | undefined
  #standstill = { height: -1, since: 0, growths: -1 }
  readonly #wanted = new LruMap<{ readonly height: number; readonly at: number }>(MAX_AWAITED_DECRYPTIONS)

  constructor(options: Options, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.twinProbe = new TwinProbe(options, dependencies)
    this.#startedAt = dependencies.clock.monotonic()
    this.#diskTime = dependencies.chain.state().head.time

    const [{ lastStop }, { guards }] = [options, dependencies]
    const hasVoted = this.#seat !== undefined && (guards?.isLocked || guards?.savedSlot !== undefined)
    this.#lastStop = lastStop?.isUnchecked ? 'unchecked' : hasVoted && !lastStop ? 'unclean' : 'clean'
  }

  /** Call it before the transport starts. Rejects with `key-in-use`. */
  async start(): Promise<void> {
    const { guards, clockCheck, witnesses, logger } = this.#dependencies
    await clockCheck?.start(() => this.reevaluate())
    this.#request = await guards?.consent.loadRequest()
    if (guards && (guards.isLocked || witnesses.listCopies().length > 0)) await this.#dialOwnAddresses(guards)

    if (guards?.isLocked) {
      logger.warn('this home was restored: no vote until it knows the last block')
      this.#beginRecovery()
    }
    this.#update()
  }

  async #dialOwnAddresses(guards: HomeGuards): Promise<void> {
    const { findRunning, transport } = this.#dependencies
    const { validators } = this.#options.validatorSets.currentAmendedGenesis()
    const own = validators.find((validator) => isPeerOfValidator(validator, transport.self))
    const twin = own && (await findRunning?.(selectDialableAddressesOfOnePeer(own.addresses)))

    if (twin === undefined) return
    await guards.markKeyUsedElsewhere()
    throw createTwinError(`another process answers as this validator at ${twin}`)
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#mutex.waitForUnlock()
  }

  /** Records the shutdown, unless the run has left its start unfinished. Call it after the last commit. */
  async saveCleanStop(): Promise<void> {
    const { guards, chain } = this.#dependencies
    const facts = this.#collectFacts()
    if (facts.disk === 'new' || facts.disk === 'restored') return
    if (!guards?.hasSigned && (facts.isOnlyValidator || facts.disk === 'unclean')) return

    const copies = facts.copies.flatMap(({ peer, height }) => (height === undefined ? [] : [[peer, height]]))
    const stop = { height: chain.height(), copies: Object.fromEntries(copies), isUnchecked: this.isUnchecked }
    await guards?.saveCleanStop(stop)
  }

  /** The answer to the question whether this node may sign. */
  get answer(): Answer {
    return this.#answer
  }

  /** Whether the node may do more than follow the chain. Its guards may still bar its vote. */
  get mayAct(): boolean {
    return this.#answer.verdict !== 'wait'
  }

  /** Whether no rule waits, and the guards allow a vote on the next block. */
  get maySign(): boolean {
    return this.#answer.verdict === 'sign' && !this.#isBarred
  }

  /**
   * Whether the node has gone on without a validator that could show its disk to be old. Counts then wait.
   */
  get isUnchecked(): boolean {
    return this.#lastStop === 'unchecked'
  }

  get clockDoubt(): ClockDoubt | undefined {
    return this.#options.hasKeys ? this.#answer.waits.find(({ doubt }) => doubt)?.doubt : undefined
  }

  /**
   * Whether the node still asks its peers for its key's last vote. A twin has the same peer id, so this node's
   * connections can silence it for a while, and gossip may reach only one of the two.
   */
  get #watchesTwin(): boolean {
    return this.#dependencies.clock.monotonic() - this.#unsignedAt < TWIN_WATCH_MS
  }

  /** Whether the peers must be polled even during a rest. */
  get needsPeerPolling(): boolean {
    const isWaiting = this.#answer.waits.some(({ rule }) => rule !== 'blocks' && this.#options.hasKeys)
    return isWaiting || this.#dependencies.witnesses.listCopies().length > 0
  }

  /** Whether `psephos repair --confirm-block` would end the wait now. */
  get awaitsConsent(): boolean {
    const isSaved = this.#run !== undefined && this.#request?.height === this.#dependencies.chain.height()
    return isSaved && this.#answer.waits.some(({ asks }) => asks)
  }

  /** Answers whether the trustee may decrypt the data with this name. */
  decideCount(name: string, count: CountFacts): Answer {
    const { chain, clock } = this.#dependencies
    const { height, at } = this.#wanted.get(name) ?? { height: chain.height(), at: clock.monotonic() }
    this.#wanted.set(name, { height, at })
    return decide({ node: this.#collectFacts(), count, wanted: { height, ms: clock.monotonic() - at } })
  }

  /** Takes the word of `BlockSync` on whether the node has all blocks that it knows of. */
  setCaughtUp(isCaughtUp: boolean): void {
    this.#isCaughtUp = isCaughtUp
    this.reevaluate()
  }

  /** Asks a peer that has just told its status for all else that the rules need. */
  async queryPeer(peer: PeerName, status: PeerHead & { time: number }, signal: AbortSignal): Promise<void> {
    const { consensus, witnesses, guards, clock, onFailure } = this.#dependencies
    const isStarting = guards?.hasSigned === false
    const mayBeCopy = isStarting && (this.#recovery !== undefined || this.#lastStop !== 'clean')
    if (mayBeCopy && (await this.twinProbe.findTwinThrough(peer, signal)))
      return onFailure(createTwinError(`another process answers as this validator through ${peer}`))

    if (isStarting) this.#unsignedAt = clock.monotonic()
    const isAgain = this.#recovery !== undefined && !this.#isCleared && this.#watchesTwin
    witnesses.recordTime(peer, status.time)
    if (!(await consensus.fetchOwnLastVote(peer, signal, isAgain))) return
    if (guards && this.#lastStop !== 'clean') await witnesses.askAboutOutage(peer, guards, signal)

    if (status.height >= this.#silentHeight) this.#lowestHead = Math.min(status.height, this.#lowestHead)
    this.#firstAnswerAt ??= clock.monotonic()
    witnesses.recordHead(peer, status)

    if (guards?.isLocked && !witnesses.isOnlyValidator && !this.#isLocking)
      await this.#recovery?.fetchPeerHeight(peer, signal)
    this.reevaluate()
  }

  /** Begins a recovery because of an unknown signature of this key. Returns false if it is too late. */
  tryRecoverFromVote(slot: SigningSlot): boolean {
    const { guards, logger } = this.#dependencies
    if (guards === undefined || guards.hasSigned || this.#recovery !== undefined) return false
    logger.warn('this home is older than a signature of its key: it recovers as a restored one', { ...slot })

    this.#lock(guards, 'rolled-back')
    return true
  }

  /** Applies the rules again. After a commit, call it before consensus begins the next height. */
  reevaluate(): void {
    const { guards, witnesses, clockCheck, onWitnessed } = this.#dependencies
    if (this.#isStopped) return
    clockCheck?.recheck()
    this.#update()

    const isIdle =
      this.#answer.waits.length === 0 && this.#request === undefined && this.#lastStop === 'clean'
    if (guards === undefined || (isIdle && !witnesses.isOnlyValidator)) return
    this.#enqueue(async () => {
      if (await witnesses.compareHeads()) onWitnessed()
      await this.#takeSteps(guards)
      if (!this.#isLocking) await this.#exchangeConsent(guards)
    })
  }

  #enqueue(work: () => Promise<void>): void {
    if (this.#isStopped) return
    void this.#mutex.runExclusive(work).then(() => this.#update(), this.#dependencies.onFailure)
  }

  /** Gets a new answer, remembers the checks that have passed, and tells the node and the log. */
  #update(): void {
    if (this.#isStopped) return
    const { clock, clockCheck, onMayAct } = this.#dependencies
    const [facts, couldAct] = [this.#collectFacts(), this.mayAct]
    this.#answer = decide({ node: facts })

    const { height, growths } = this.#standstill
    if (this.#answer.waits[0]?.rule === 'twin' && height !== facts.height)
      this.#standstill = { height: facts.height, since: clock.monotonic(), growths: growths + 1 }
    if (this.#hasPassedDiskRules) {
      this.#isCleared ||= facts.isOnlyValidator
      this.#lastStop = listMissingValidators(facts).length > 0 ? 'unchecked' : 'clean'
    }

    this.#logWait()
    if (this.mayAct) clockCheck?.believeAtStart()
    if (this.mayAct !== couldAct) onMayAct(this.mayAct)
  }

  get #hasPassedDiskRules(): boolean {
    return this.#answer.waits.every(({ rule }) => rule === 'clock')
  }

  /** Logs a doubt only after the other rules, which wait for the answers that bring the witnesses' times. */
  #logWait(): void {
    const { logger } = this.#dependencies
    const doubt = this.#hasPassedDiskRules ? this.clockDoubt : undefined
    const asking = this.awaitsConsent ? this.#answer.waits.find(({ asks }) => asks) : undefined
    const name = doubt?.reason ?? asking?.rule
    if (name === undefined || name === this.#loggedWait) return

    this.#loggedWait = name
    if (doubt)
      logger.warn('the node signs nothing until its clock is checked: see psephos status', { ...doubt })
    else logger.warn('no vote yet: psephos status says what to do', { reason: asking?.text })
  }

  get #seat(): number | undefined {
    return this.#options.validatorSets.ownSeatAt(this.#dependencies.chain.height() + 1)?.index
  }

  get #isBarred(): boolean {
    const { guards, chain } = this.#dependencies
    return guards !== undefined && this.#seat !== undefined && isVotingBarred(guards.wal, chain.height())
  }

  #collectFacts(): NodeFacts {
    const { guards, witnesses, consensus, chain, clock, clockCheck } = this.#dependencies
    const [height, now, { isOnlyValidator }] = [chain.height(), clock.monotonic(), witnesses]
    const known = witnesses.list()
    const copies = witnesses.listCopies(this.#request?.lagged)
    const heard = consensus.highestOwnVote()
    const recorded = guards?.savedSlot
    const { since, growths } = this.#standstill
    const { parameters } = this.#options.validatorSets.currentAmendedGenesis()

    const facts: NodeFacts = {
      height,
      isCaughtUp: this.#isCaughtUp && !this.#isLocking,
      isStarting: guards?.hasSigned === false && !(isOnlyValidator && this.#isCleared),
      disk: guards?.isLocked ? 'restored' : recorded === undefined ? 'new' : this.#lastStop,
      isBarred: this.#isBarred,
      silentHeight: this.#silentHeight,
      signed: [heard && signingSlotOf(heard), recorded].filter((slot) => slot !== undefined),
      isOnlyValidator,
      others: this.#listOtherValidators(known),
      lowestHead: this.#lowestHead,
      hasLastingWitness: known.some((witness) => witness.hasLasted && witness.height !== undefined),
      hasUncheckedWitness: known.some(({ isUnchecked }) => isUnchecked),
      copies,
      awaitedCopies: this.#request?.copies ?? [],
      hasConsent: false,
      isMarked: this.#isMarked,
      clock: clockCheck?.collectEvidence(known.flatMap(({ clockOffset }) => clockOffset ?? [])),
      diskTime: this.#diskTime,
      runMs: now - this.#startedAt,
      stallMs: now - chain.lastCommittedAt(),
      answeredMs: this.#firstAnswerAt === undefined ? undefined : now - this.#firstAnswerAt,
      standstill: { ms: this.#standstill.height === height ? now - since : 0, growths },
      timing: { ...parameters, idleMs: guards?.isLocked ? computeHeartbeatMs(chain.state()) : 0 },
    }

    // A consent counts once the peers were polled again, and lapses with any news of a further block.
    const consent = this.#consent
    const isDue = consent !== undefined && now - consent.at >= STATUS_INTERVAL_MS
    return { ...facts, hasConsent: isDue && consent.run === this.#nameRequest(facts) }
  }

  #listOtherValidators(known: readonly Witness[]): readonly OtherValidator[] {
    const { consensus, chain, transport } = this.#dependencies
    const headId = toHex(chain.state().head.id)
    const { validators } = this.#options.validatorSets.currentAmendedGenesis()
    // A home from before a rotation lacks the key of its own seat. It must still recover, to accept other keys.
    const own =
      this.#seat ?? validators.findIndex((validator) => isPeerOfValidator(validator, transport.self))
    return validators
      .filter((_, index) => index !== own)
      .map((validator) => {
        const { name, publicKey } = validator
        // A validator behind a sentry answers no question, but its votes arrive.
        const vote = this.#lastStop === 'clean' ? undefined : consensus.highestVoteOf(publicKey)?.statement
        const isForHead = vote !== undefined && 'blockId' in vote && vote.blockId === headId
        if (isForHead && consensus.lastHeardByValidator().has(toHex(publicKey))) this.#voters.add(name)

        const witness = known.find(({ peer }) => isPeerOfValidator(validator, peer))
        const isPresent = witness?.height !== undefined || this.#voters.has(name)
        const isOnChain = isPresent || (witness?.hasOtherChain ? false : undefined)
        return { name, isOnChain, height: this.#recovery?.heightOf(publicKey) }
      })
  }

  async #takeSteps(guards: HomeGuards): Promise<void> {
    while (!this.#isLocking && !this.#isStopped) {
      this.#update()
      const step = this.#answer.waits[0]?.step
      if (step === undefined) return
      if (step.type === 'mark') await this.#markTrustee(step.cause)
      else if (step.type === 'unlock') await this.#unlock(guards, step.start)
      else if (step.type === 'lock') this.#lock(guards, 'restored')
      else throw createTwinError('blocks become final without this node, although each of them needs its key')
    }
  }

  /** The trustee dates the mark again, once the clock is checked. */
  async #markTrustee(cause: MarkCause): Promise<void> {
    const { decryptions, chain } = this.#dependencies
    await decryptions?.markRestored(chain.state().head.time, cause)
    this.#isMarked = true
  }

  /** The new recovery has no answers yet. Those of validators that make no blocks would only bar it again. */
  #lock(guards: HomeGuards, cause: MarkCause): void {
    guards.lockSigningInMemory()
    this.#isCleared = false
    this.#isLocking = true
    this.#beginRecovery()
    this.#update()

    this.#enqueue(async () => {
      // The trustee comes first, because a home with the other mark does not get here again.
      await this.#markTrustee(cause)
      await guards.markRestored()
      await this.#dependencies.consensus.abandonCurrentHeight()
      this.#isLocking = false
      await this.#takeSteps(guards)
    })
  }

  #beginRecovery(): void {
    const onOwnVote = (bytes: Uint8Array): void => this.#dependencies.consensus.checkVoteForTwin(bytes)
    this.#recovery = new SigningRecovery(this.#options, { ...this.#dependencies, onOwnVote })
    this.#lastStop = 'clean'
  }

  async #unlock(guards: HomeGuards, start: VotingStart): Promise<void> {
    const { consensus, logger, onUnlocked } = this.#dependencies
    const { isOnlyValidator, hasConsent } = this.#collectFacts()
    await guards.unlockSigning(start)
    this.#unsignedAt = this.#dependencies.clock.monotonic()
    this.#consent = undefined
    this.#isCleared = isOnlyValidator || (hasConsent && !start.isSilent)
    this.#silentHeight = start.isSilent ? guards.wal.height() : 0
    if (start.isSilent) this.#lowestHead = Number.POSITIVE_INFINITY
    this.#update()

    consensus.resumeAfterWalUnlock()
    onUnlocked()

    const { height, round } = start.recorded.slot
    const fields = { signedUpTo: height, round: round === MAX_ROUND ? undefined : round }
    logger.info('this validator votes again above everything that it may have signed', fields)
    await this.#removeRequest(guards)
  }

  /**
   * Keeps the request on disk up to date, and looks for the consent. The request also remembers the copies.
   */
  async #exchangeConsent(guards: HomeGuards): Promise<void> {
    const { chain, clock, random } = this.#dependencies
    if (this.#hasPassedDiskRules) return this.#removeRequest(guards)
    const isOpen = this.#answer.waits.some(({ rule, asks }) => asks || rule === 'copies')
    if (!isOpen && this.#consent === undefined) return

    const facts = this.#collectFacts()
    const { height, time, id } = chain.state().head
    this.#run ??= toHex(random(16))
    const request = {
      run: this.#nameRequest(facts),
      copies: facts.copies.flatMap((copy) => (copy.height === undefined || copy.isAhead ? copy.address : [])),
      lagged: facts.copies.flatMap((copy) => (copy.hasLagged ? copy.address : [])),
      height,
      time,
      block: formatShortBlockName(height, toHex(id)),
      validators: facts.others.map(({ name }) => name),
      lostUpTo: findLostHeight(facts),
      elections: listElectionsTakingBallots(chain.state(), clock.now()),
      keepsTrustee: !consentMarksTrustee(facts),
    }
    if (JSON.stringify(request) !== JSON.stringify(this.#request)) await guards.consent.saveRequest(request)
    this.#request = request

    if (!(await guards.consent.isLastBlockConfirmed(request))) this.#consent = undefined
    else if (this.#consent?.run !== request.run) {
      this.#consent = { run: request.run, at: clock.monotonic() }
      this.#isMarked = false
    }
  }

  #nameRequest(facts: NodeFacts): string {
    const block = formatShortBlockName(facts.height, toHex(this.#dependencies.chain.state().head.id))
    return `${this.#run} ${block} ${findLostHeight(facts) ?? 0}`
  }

  async #removeRequest(guards: HomeGuards): Promise<void> {
    if (this.#request !== undefined) await guards.consent.removeRequestAndConsent()
    this.#request = undefined
    this.#consent = undefined
  }
}
