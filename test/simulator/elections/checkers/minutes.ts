/**
 * Takes the minutes of an election whose plans change, from its transactions alone: who has signed what, who
 * holds which code, and when the voting ends. The minutes accept every transaction in a block. Checkers say
 * whether it should be there.
 */
import type { Provisions } from '../../../../core/election/rules/index.ts'
import type {
  ChangeRequest,
  ElectionRecord,
  PlanChange,
  Transaction,
  TransactionOf,
} from '../../../../core/ledger/index.ts'
import type { Contest, CreateChecker, Final, Truth } from '../types.ts'
import { WAITING_MS } from '../world/cast.ts'
import { electionIn, hex } from './chain.ts'

/** These numbers are those of docs/protocol.md, written down again. */
const STANDSTILL_MS = 15_000 + WAITING_MS
const NOTICE_MS = 1000

export interface Voter {
  readonly name: string
  readonly weight: bigint
  /** The registrars that have struck off any of the voter's credentials. */
  readonly strikers: Set<string>
  /** The valid credential; undefined after a removal. */
  credential: string | undefined
  /** The id of the last ballot with the valid credential. */
  ballot: string | undefined
}

export class Minutes {
  readonly contest: Contest
  readonly provisions: Provisions
  /** The voter of each credential that is or was valid. */
  readonly holders: Map<string, Voter> = new Map()
  /** The changes that enough registrars have signed, or the administrator's withdrawal of the draft. */
  readonly made: PlanChange[] = []
  opening: number
  closing: number
  reopenUntil = 0
  /** The time of the last block. */
  time = 0
  readonly #requests = new Map<
    string,
    { readonly kind: PlanChange['kind']; readonly supporters: Set<string> }
  >()

  constructor(contest: Contest) {
    this.contest = contest
    this.provisions = contest.provisions ?? {}
    this.opening = this.provisions.opensByHand ? Number.POSITIVE_INFINITY : contest.draft.opensAt
    this.closing = contest.draft.closesAt
    for (const { name, credential } of contest.people) this.#admit(name, credential)
  }

  get isCancelled(): boolean {
    return this.made.some(({ kind }) => kind === 'cancel')
  }

  get eligible(): readonly Voter[] {
    return [...new Set(this.holders.values())].filter(({ credential }) => credential !== undefined)
  }

  /** The voters whose electronic ballots count. */
  get counting(): readonly Voter[] {
    return this.eligible.filter((voter) => voter.ballot !== undefined && !this.#isOnPaper(voter))
  }

  /** Whether trustees must ask their operators before they decrypt. */
  get hasTooFewBallots(): boolean {
    const isShortened = this.closing < this.contest.draft.closesAt || this.provisions.opensByHand === true
    return isShortened && this.counting.length < (this.provisions.closing?.leastVoters ?? 0)
  }

  isVotingAt(time: number): boolean {
    return !this.isCancelled && this.opening <= time && time < this.closing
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

  /** Adds a block. `before` sees each of the election's transactions, and the change that it completes. */
  add(final: Final, before?: (transaction: Transaction, change: PlanChange | undefined) => void): void {
    const { reopenMs = 0, latest = 0 } = this.provisions.closing ?? {}
    if (final.time - this.time >= STANDSTILL_MS && final.time >= this.opening) {
      this.reopenUntil = Math.min(latest, final.time + reopenMs)
      this.#voidSignatures('close')
    }
    this.time = final.time
    for (const { transaction, id } of final.transactions) {
      if (uuidOf(transaction) !== this.contest.draft.uuid) continue
      const change = this.#completedBy(transaction)
      before?.(transaction, change)
      if (change !== undefined) this.#make(change)
      if (transaction.kind === 'rollStrike')
        for (const one of transaction.credentials)
          this.holders.get(hex(one))?.strikers.add(hex(transaction.registrar))
      if (transaction.kind === 'ballot' && this.faultOf(transaction.ballot.credential) === undefined)
        this.holders.get(hex(transaction.ballot.credential))!.ballot = id
    }
  }

  #isOnPaper({ strikers }: Voter): boolean {
    return strikers.size >= this.contest.draft.registrarThreshold
  }

  #admit(name: string, code: Uint8Array): void {
    const [credential, weight] = [hex(code), this.weightOf(code) ?? 0n]
    this.holders.set(credential, { name, weight, credential, strikers: new Set(), ballot: undefined })
  }

  #completedBy(transaction: Transaction): PlanChange | undefined {
    if (transaction.kind === 'draftWithdrawal') return { kind: 'cancel' }
    return transaction.kind === 'change' && this.#sign(transaction) ? transaction.request.change : undefined
  }

  /** Notes a signature or retraction. Returns whether the request now has enough signatures. */
  #sign({ request, registrar, isRetraction }: TransactionOf<'change'>): boolean {
    const supporters = this.#requests.get(textOf(request))?.supporters ?? new Set()
    this.#requests.set(textOf(request), { kind: request.change.kind, supporters })
    if (isRetraction) supporters.delete(hex(registrar))
    else if (this.time < request.expiresAt) supporters.add(hex(registrar))
    return supporters.size >= this.contest.draft.registrarThreshold
  }

  /** Voids the signatures under waiting requests, because their signers meant another situation. */
  #voidSignatures(...kinds: readonly PlanChange['kind'][]): void {
    for (const { kind, supporters } of this.#requests.values()) if (kinds.includes(kind)) supporters.clear()
  }

  #make(change: PlanChange): void {
    this.made.push(change)
    this.closing = this.closingAfter(change)
    if (change.kind === 'move' || change.kind === 'close') {
      this.reopenUntil = 0
      this.#voidSignatures('close', 'move')
    }
    if (change.kind === 'open') this.opening = this.time
    if (change.kind === 'add') this.#admit(hex(change.person), change.spare)
    const voter = 'credential' in change ? this.holders.get(hex(change.credential)) : undefined
    if (voter === undefined) return
    voter.ballot = undefined
    voter.credential = 'spare' in change ? hex(change.spare) : undefined
    if (voter.credential !== undefined) this.holders.set(voter.credential, voter)
  }
}

export function textOf(value: ChangeRequest | readonly PlanChange[]): string {
  return JSON.stringify(value, (_, part) => (part instanceof Uint8Array ? hex(part) : part))
}

function uuidOf(transaction: Transaction): string | undefined {
  if (transaction.kind === 'ballot') return transaction.ballot.uuid
  return 'uuid' in transaction ? transaction.uuid : undefined
}

/** Starts the minutes of each election of a run whose plans change. */
export function minutesOf({ contests }: Truth): ReadonlyMap<Contest, Minutes> {
  return new Map(contests.filter((one) => one.provisions).map((one) => [one, new Minutes(one)]))
}

/** The rules for one election. Each returns a violation, or undefined. */
interface Rules {
  /** Judges a final transaction, before the minutes have it. */
  transaction?(transaction: Transaction): string | undefined
  /** Judges a change, before the minutes have it. */
  change?(change: PlanChange): string | undefined
  /** Judges the record after a block. */
  record?(record: ElectionRecord): string | undefined
  /** Judges that an honest trustee shuffles or decrypts. */
  count?(kind: 'shuffle' | 'decryption'): string | undefined
  /** Judges the pool's answer to a ballot. */
  answer?(credential: Uint8Array, code: string, time: number): string | undefined
}

/** Makes a checker that applies rules to each election whose plans change. */
export function byMinutes(rulesFor: (minutes: Minutes, all: readonly Minutes[]) => Rules): CreateChecker {
  return ({ truth, fail }) => {
    const all = [...minutesOf(truth).values()]
    const judged = all.map((minutes) => {
      const { uuid } = minutes.contest.draft
      const report = (fault: string | undefined): void => {
        if (fault !== undefined) fail(`election ${uuid}: ${fault}`)
      }
      return { uuid, minutes, rules: rulesFor(minutes, all), report }
    })
    const about = (transaction: Transaction) => judged.find(({ uuid }) => uuid === uuidOf(transaction))
    return {
      block: (final) => {
        for (const { minutes, rules, report } of judged)
          minutes.add(final, (one, change) =>
            report(rules.transaction?.(one) ?? (change && rules.change?.(change))),
          )
        for (const { uuid, rules, report } of judged) {
          const record = electionIn(final, uuid)?.record
          report(record && rules.record?.(record))
        }
      },
      act: ({ transaction, shown }) => {
        const one = about(transaction)
        if (transaction.kind === 'partialDecryption' || transaction.kind === 'mixingPart')
          one?.report(one.rules.count?.(shown?.record.mixing?.turn ? 'shuffle' : 'decryption'))
      },
      answer: (transaction, code, time) => {
        const one = about(transaction)
        if (transaction.kind === 'ballot')
          one?.report(one.rules.answer?.(transaction.ballot.credential, code, time))
      },
    }
  }
}
