/**
 * Takes the minutes of an election: who has signed what, who holds which code, and when the voting ends. They
 * follow from the transactions, apart from the phase and the acceptance of the roll. The minutes accept every
 * transaction in a block. Checkers say whether it should be there.
 */
import type { Provisions } from '../../../../../core/election/rules/provisions.ts'
import type {
  Act,
  DeclarationAct,
  ElectionRecord,
  PaperTotals,
  Phase,
  PlanChange,
} from '../../../../../core/ledger/types.ts'
import type { ElectionRunPlan, SimulatedContest } from '../types.ts'
import { SECRECY_VERSION, WAITING_MS } from '../world/cast.ts'
import { hex } from './chain.ts'

/** These numbers are those of docs/specification/limits.md, written down again. */
const STANDSTILL_MS = 15_000
const NOTICE_MS = 1000
const CHANGES = ['cancel', 'open', 'close', 'move', 'replace', 'proxy', 'add', 'remove', 'withdraw']

export interface MinutedVoter {
  readonly name: string
  readonly weight: bigint
  /** The registrars that have struck off any of the voter's credentials. */
  readonly strikers: Set<string>
  /** The valid credential; undefined after a removal. */
  credential: string | undefined
  /** The id of the last ballot with the valid credential. */
  ballot: string | undefined
}

/** A registrar's signature under a request, or its retraction. */
export interface MinutedSignature {
  /** The same for all signatures under one request. */
  readonly request: string
  readonly registrar: string
  readonly expiresAt: number
  readonly isRetraction: boolean
}

interface Asked {
  readonly kind: Act['kind']
  readonly expiresAt: number
  readonly supporters: Set<string>
  /** The revision and the paper totals at the first signature. */
  readonly revision: number
  readonly totals: PaperTotals | undefined
}

export class Minutes {
  readonly contest: SimulatedContest
  readonly provisions: Provisions
  /** Whether the election is drafted under protocol version 5 or later, and under 6. */
  readonly hasEnding: boolean
  readonly isReconciled: boolean
  /** The voter of each credential that is or was valid. */
  readonly holders: Map<string, MinutedVoter> = new Map()
  /** The changes that enough registrars have signed, or the administrator's withdrawal of the draft. */
  readonly made: PlanChange[] = []
  opening: number
  closing: number
  reopenUntil = 0
  cancelledAt = 0
  isReleased = false
  /** The paper totals that enough registrars have signed in a request. */
  totals: PaperTotals | undefined
  declaration: DeclarationAct | undefined
  /** The phase after the last whole block; undefined before the draft. */
  phase: Phase | undefined
  hasRoll = false
  /** Whether the count has fixed its ballots, and whether it has given a result. */
  isFixed = false
  hasResult = false
  /** Whether the count has begun by the start of the present block, from protocol version 5 on. */
  isCounting = false
  /** The time of the last block, and how much of the time before it the network has lost. */
  time = 0
  stalledMs = 0
  /** Whether the election is drafted under protocol version 7, whose ledger seals a count that reveals votes. */
  readonly #sealsSubtotals: boolean
  /** Whether the count reveals votes, as the election stood when the count fixed its ballots. */
  #isRevealing = false
  /** Counts the strikes and changes that were made. */
  #revision = 0
  readonly #requests = new Map<string, Asked>()

  constructor(contest: SimulatedContest, { hasEndings, isReconciled, version, upgrades }: ElectionRunPlan) {
    this.contest = contest
    this.provisions = contest.provisions
    this.hasEnding = hasEndings
    this.isReconciled = isReconciled
    this.#sealsSubtotals = (upgrades ? version - 1 : version) >= SECRECY_VERSION
    this.opening = this.provisions.opensByHand ? Number.POSITIVE_INFINITY : contest.draft.opensAt
    this.closing = contest.draft.closesAt
    for (const { name, credential } of contest.people) this.#admit(name, credential)
  }

  get isCancelled(): boolean {
    return this.made.some(({ kind }) => kind === 'cancel')
  }

  /** Whether the election is drafted and has not ended. */
  get isLive(): boolean {
    return this.phase !== undefined && this.phase !== 'tallied' && this.phase !== 'abandoned'
  }

  get hasCountBegun(): boolean {
    return this.phase === 'sorting' || this.phase === 'decrypting' || this.phase === 'tallied'
  }

  get hasStoodStill(): boolean {
    return this.stalledMs >= STANDSTILL_MS
  }

  get eligible(): readonly MinutedVoter[] {
    return [...new Set(this.holders.values())].filter(({ credential }) => credential !== undefined)
  }

  /** The voters whose electronic ballots count. */
  get counting(): readonly MinutedVoter[] {
    return this.eligible.filter((voter) => voter.ballot !== undefined && !this.#isOnPaper(voter))
  }

  /** The voters whose ballots are in the tally. Sealed ballots are not. */
  get inTally(): readonly MinutedVoter[] {
    return this.#isSealed ? [] : this.counting
  }

  /** Whether paper or other electorates let a count go on without too few ballots. */
  get canSeal(): boolean {
    const hasPaper = this.provisions.paper === true || this.onPaper.length > 0 || this.totals !== undefined
    return this.isReconciled && (hasPaper || this.contest.part === 'electorate')
  }

  get isUncertain(): boolean {
    const { length } = this.onPaper
    return this.isBelowMinimum || this.#isSealed || (this.totals?.ballots ?? length) !== length
  }

  get onPaper(): readonly MinutedVoter[] {
    return this.eligible.filter((voter) => this.#isOnPaper(voter))
  }

  /** The voters whose strike has signatures, but too few. No run is so long that they lapse. */
  get halfStruck(): readonly MinutedVoter[] {
    return this.eligible.filter((voter) => voter.strikers.size > 0 && !this.#isOnPaper(voter))
  }

  /** Whether trustees must ask their operators before they decrypt. */
  get needsPermission(): boolean {
    return this.isFixed && this.#isRevealing && !this.#isSealed
  }

  /** Whether the draft forbids a count of so few ballots. */
  get isBelowMinimum(): boolean {
    const { length } = this.counting
    return length > 0 && length < (this.provisions.leastBallots ?? 0)
  }

  isVotingAt(time: number): boolean {
    return this.phase !== undefined && !this.isCancelled && this.opening <= time && time < this.closing
  }

  /** Whether a request of this kind has a signature that holds. */
  isAskedFor(kind: Act['kind']): boolean {
    return [...this.#requests.values()].some(
      (one) => one.kind === kind && one.supporters.size > 0 && this.time < one.expiresAt,
    )
  }

  /** Whether the figures have changed since the first signature under a release or a declaration. */
  isOutdated(request: string): boolean {
    const { kind, revision, totals } = this.#requests.get(request)!
    return revision !== this.#revision || (kind === 'declare' && totals !== this.totals)
  }

  weightOf(credential: Uint8Array): bigint | undefined {
    const { people, spares = [] } = this.contest
    return [...people, ...spares].find((code) => hex(code.credential) === hex(credential))?.weight
  }

  /** Says why a credential gives no right to vote; undefined if it does. */
  faultOf(credential: Uint8Array): string | undefined {
    const voter = this.holders.get(hex(credential))
    if (voter === undefined) return 'a code that no voter has got'
    if (voter.credential !== hex(credential)) return `a revoked code of ${voter.name}`
    return this.#isOnPaper(voter) ? `the code of ${voter.name}, who has voted on paper` : undefined
  }

  /** Returns the closing after a change in the present block. */
  closingAfter(change: PlanChange): number {
    if (change.kind === 'move') return change.to
    return change.kind === 'close' ? Math.min(this.closing, this.time + NOTICE_MS) : this.closing
  }

  /** Begins a block. `after` is the record after it. */
  begin(time: number, after: ElectionRecord | undefined): void {
    if (!this.isFixed) this.#isRevealing = this.#wouldRevealVotes()
    this.isCounting = after?.ending?.count !== undefined
    const { reopenMs = 0, latest = 0 } = this.provisions.closing ?? {}
    const isClosed = this.hasEnding && this.time >= this.closing
    this.stalledMs = Math.max(0, time - this.time - WAITING_MS)
    this.time = time
    if (!this.hasStoodStill || time < this.opening || isClosed) return
    this.reopenUntil = Math.min(latest, time + reopenMs)
    this.#voidSignatures('close')
  }

  /** Ends a block. */
  end({ phase, roll, result }: ElectionRecord): void {
    this.hasResult = result !== undefined
    this.isFixed ||= phase === 'decrypting' || this.hasResult
    this.phase = phase
    this.hasRoll = roll !== undefined
  }

  cast(credential: Uint8Array, id: string): void {
    if (this.faultOf(credential) === undefined) this.holders.get(hex(credential))!.ballot = id
  }

  strike(credentials: readonly Uint8Array[], registrar: string, isRetraction: boolean): void {
    const before = this.onPaper.length
    for (const credential of credentials) {
      const voter = this.holders.get(hex(credential))
      if (voter?.credential === undefined || this.#isOnPaper(voter)) continue
      if (isRetraction) voter.strikers.delete(registrar)
      else voter.strikers.add(registrar)
    }
    if (this.isReconciled ? this.onPaper.length > before : !isRetraction) this.#revise()
  }

  /**
   * Notes a signature or retraction. Returns whether the request now has enough signatures in this election.
   */
  sign({ kind }: Act, { request, registrar, expiresAt, isRetraction }: MinutedSignature): boolean {
    const fresh = {
      kind,
      expiresAt,
      supporters: new Set<string>(),
      revision: this.#revision,
      totals: this.totals,
    }
    const { supporters } = this.#requests.get(request) ?? this.#requests.set(request, fresh).get(request)!
    // A registrar supports one set of paper totals at a time.
    if (kind === 'totals' && !isRetraction)
      for (const one of this.#requests.values()) if (one.kind === kind) one.supporters.delete(registrar)
    if (isRetraction) supporters.delete(registrar)
    else if (this.time < expiresAt) supporters.add(registrar)
    return !isRetraction && supporters.size >= this.contest.draft.registrarThreshold
  }

  /** Notes an act that enough registrars have signed. */
  make(act: Act): void {
    if (isChange(act)) this.#change(act)
    if (act.kind === 'totals') {
      this.totals = act.totals
      this.#voidSignatures('totals')
      if (this.provisions.reconcile && !this.isCounting) this.#revise()
    }
    if (act.kind === 'unstrike') {
      for (const credential of act.voters) this.holders.get(hex(credential))?.strikers.clear()
      this.#revise()
    }
    if (act.kind === 'release') this.isReleased = true
    if (act.kind === 'declare') this.declaration = act
  }

  get #isSealed(): boolean {
    if (!this.isFixed) return false
    return this.#sealsSubtotals ? this.#isRevealing : this.isReconciled && this.isBelowMinimum
  }

  /**
   * Whether a count now has too few ballots for a shortened election, or publishes a small subtotal
   * (docs/guides/disclosure.md). No run has ten voters, so every subtotal is small, and no registrar accepts one.
   */
  #wouldRevealVotes(): boolean {
    const { contest, provisions, counting } = this
    if (counting.length === 0) return false
    const isShortened = this.closing < contest.draft.closesAt || provisions.opensByHand === true
    if (isShortened && counting.length < (provisions.closing?.leastVoters ?? 0)) return true
    if (provisions.leastBallots === undefined) return false

    const expectsPaper = this.totals === undefined ? provisions.paper === true : this.totals.ballots > 0
    const hasWeights = new Set(counting.map(({ weight }) => weight)).size > 1
    const isSubtotal = expectsPaper || this.onPaper.length > 0 || hasWeights || contest.part === 'electorate'
    return isSubtotal || this.isBelowMinimum
  }

  #isOnPaper({ strikers }: MinutedVoter): boolean {
    return strikers.size >= this.contest.draft.registrarThreshold
  }

  #admit(name: string, code: Uint8Array): void {
    const [credential, weight] = [hex(code), this.weightOf(code) ?? 0n]
    this.holders.set(credential, { name, weight, credential, strikers: new Set(), ballot: undefined })
  }

  #revise(): void {
    this.#revision += 1
    this.isReleased = false
  }

  /** Voids the signatures under waiting requests, because their signers meant another situation. */
  #voidSignatures(...kinds: readonly Act['kind'][]): void {
    for (const { kind, supporters } of this.#requests.values()) if (kinds.includes(kind)) supporters.clear()
  }

  #change(change: PlanChange): void {
    this.made.push(change)
    if (!this.isReconciled || !this.isCounting) this.#revise()
    this.closing = this.closingAfter(change)
    if (change.kind === 'move' || change.kind === 'close') {
      this.reopenUntil = 0
      this.#voidSignatures('close', 'move')
    }
    if (change.kind === 'close' && this.contest.part === 'motion') this.isReleased = true
    if (change.kind === 'cancel') this.cancelledAt = this.time
    if (change.kind === 'open') this.opening = this.time
    if (change.kind === 'add') this.#admit(hex(change.person), change.spare)
    const voter = 'credential' in change ? this.holders.get(hex(change.credential)) : undefined
    if (voter === undefined) return
    voter.ballot = undefined
    voter.credential = 'spare' in change ? hex(change.spare) : undefined
    if (voter.credential !== undefined) this.holders.set(voter.credential, voter)
  }
}

export function isChange(act: Act): act is PlanChange {
  return CHANGES.includes(act.kind)
}

/** Returns a text that is the same for equal values. */
export function textOf(value: unknown): string {
  const plain = (_: string, part: unknown): unknown => {
    if (part instanceof Uint8Array) return hex(part)
    return typeof part === 'bigint' ? `${part}` : part
  }
  return JSON.stringify(value ?? null, plain)
}
