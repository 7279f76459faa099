/**
 * What the transactions `request` of an election add up to ("Requests of registrars").
 *
 * The transactions alone do not always show whether an act was made: a request may lack signatures in another
 * election, and a standstill voids some. Then the record decides, but its signers must have signed.
 */
import { hexToBytes } from '@noble/hashes/utils.js'
import { ROLL_RETRACTION, SUCCESSION } from './acts.ts'
import { demand, type Hex, hash, hashHex, hexOf } from './basics.ts'
import { provisionsOf } from './provisions.ts'
import {
  type PlainAgreed,
  type PlainChangeRequest,
  type PlainPaperTotals,
  type PlainRecord,
  SEALABLE_TOTALS,
  TOTALS_ACT,
  WHOLE_REQUEST,
} from './record.ts'
import { bytes, container, hexList, list, type PlainSszType, uint } from './ssz.ts'
import { isStandIn, type PlainAct, REGISTRAR } from './transactions.ts'
import { credentialsIn, type PlainDecided } from './voters.ts'

/** The first byte of each act. The changes of plans have the lower ones. */
const [CANCEL, CLOSE, MOVE] = ['01', '03', '04']
const [ROLL, STRIKE, TOTALS, RELEASE, DECLARE, SUCCEED] = ['20', '21', '23', '24', '25', '26']
const UNSTRIKE = '27'
export const ACCEPT = '40'
const [HIDDEN_TOTALS, OPEN_TOTALS] = ['41', '42']
const isTotals = (act: Hex): boolean => [TOTALS, HIDDEN_TOTALS, OPEN_TOTALS].includes(act.slice(0, 2))

const HOUR_MS = 3_600_000
const LAPSE_MS = 96 * HOUR_MS
const STRIKE_BODY = container({ voters: list(bytes(32), 128), step: uint(4) })
const UNSTRIKE_BODY = container({
  voters: list(bytes(32), 128),
  tickets: list(bytes(32), 128),
  step: uint(4),
})
const SUCCESSION_BODY = container({ office: uint(1), leaving: bytes(32), joining: bytes(32) })

/** Decodes the body of an act. */
export const bodyOf = <T>(type: PlainSszType<T>, act: Hex): T => type.decode(hexToBytes(act.slice(2)))

const HIDDEN_BODY = container({ hash: bytes(32), envelope: hexList(262_144) })
const OPEN_BODY = container({ salt: bytes(32), envelopeHash: bytes(32), totals: hexList(262_144) })

/** Returns what stands for an act in its request's id. Hidden totals and open ones that fit them have the same. */
function identify(uuid: string, act: Hex): Hex {
  if (act.startsWith(HIDDEN_TOTALS)) {
    const hidden = bodyOf(HIDDEN_BODY, act)
    return `${HIDDEN_TOTALS}${hidden.hash}24000000${hashHex(hidden.envelope)}`
  }
  if (!act.startsWith(OPEN_TOTALS)) return act
  const { salt, envelopeHash, totals } = bodyOf(OPEN_BODY, act)
  return `${HIDDEN_TOTALS}${hashHex(hexOf('psephos/totals/1') + hash(uuid) + salt + totals)}24000000${envelopeHash}`
}

/** A request with enough signatures. */
export interface PlainMadeRequest {
  readonly act: Hex
  readonly reason: string
  /** The transaction with the last signature. */
  readonly last: PlainAct
  /** The number of acts before it that void a release. */
  readonly revision: number
}

export interface PlainRequested extends PlainDecided {
  /** The election's transactions, with marks for retracted rolls and for successions. */
  readonly acts: readonly PlainAct[]
  readonly revision: number
  readonly struck: number
  readonly isVoided: boolean
  /** The bytes of the agreed totals that a declaration covers. */
  readonly totalsAct: Hex | undefined
  /** The release that the record names. Later strikes or changes have dropped any other. */
  readonly release: PlainMadeRequest | undefined
  readonly declaration: PlainMadeRequest | undefined
}

/** The state of all requests after some transactions. */
class Progress implements PlainRequested {
  readonly acts: PlainAct[] = []
  readonly changes: PlainChangeRequest[] = []
  totalsAct: Hex | undefined
  totals: PlainPaperTotals | undefined
  release: PlainMadeRequest | undefined
  declaration: PlainMadeRequest | undefined
  successions = 0
  unstrikes = 0
  revision = 0
  isVoided = false
  readonly #record: PlainRecord
  readonly #holders: Hex[]
  readonly #strikeSteps: number[]
  readonly #waiting = new Map<Hex, { readonly act: Hex; readonly seats: Set<number>; isMade: boolean }>()
  /**
   * The first credential of the voter who has or had a spare, and the first credentials of removed voters.
   */
  readonly #first = new Map<Hex, Hex>()
  readonly #removed = new Set<Hex>()
  /** The waiting and the made strikes, by first credential. */
  readonly #strikes = new Map<Hex, { readonly seats: Set<number>; readonly lapsesAt: number }>()
  readonly #struck = new Set<Hex>()

  constructor(record: PlainRecord) {
    this.#record = record
    this.#holders = [...record.draft.registrars]
    this.#strikeSteps = this.#holders.map(() => 0)
  }

  get struck(): number {
    return this.#struck.size
  }

  isOnPaper([first]: readonly Hex[]): boolean {
    return this.#struck.has(first!)
  }

  add(signed: PlainAct): void {
    const { kind, author, seat, whole, isRetraction, time } = signed
    this.acts.push(signed)
    demand(this.declaration === undefined || isRetraction, 'the election has changed after its declaration')
    const isSeated = this.#holders[seat] === author
    if (whole === undefined) {
      demand(isSeated || ![3, 4, 16, 17, 29, 34].includes(kind), 'a registrar signed without its seat')
      return
    }
    demand(
      isSeated || whole.parts.length > 1 || isStandIn(signed, this.#record),
      'a registrar signed without its seat',
    )
    demand(time < whole.expiresAt, 'a request was signed after it had expired')
    const { act } = whole.parts.find(({ uuid }) => uuid === this.#record.draft.uuid)!
    if (act.startsWith(ROLL)) this.acts.push({ ...signed, kind: ROLL_RETRACTION, step: bodyOf(uint(4), act) })
    else if (act.startsWith(STRIKE)) this.#strike(signed, act)
    else this.#sign(signed, act, isSeated)
  }

  #strike({ seat, isRetraction, time }: PlainAct, act: Hex): void {
    const { voters, step } = bodyOf(STRIKE_BODY, act)
    demand(step === this.#strikeSteps[seat], 'a strike is signed for another step')
    if (isRetraction) this.#strikeSteps[seat]!++
    const { struck } = this
    for (const voter of voters.map((one) => this.#first.get(one) ?? one)) {
      if (this.#removed.has(voter)) continue
      const before = this.#strikes.get(voter)
      const fresh = { seats: new Set<number>(), lapsesAt: Math.ceil((time + LAPSE_MS) / HOUR_MS) * HOUR_MS }
      const strike = before?.seats.size && time < before.lapsesAt ? before : fresh
      this.#strikes.set(voter, strike)
      if (isRetraction) strike.seats.delete(seat)
      else strike.seats.add(seat)
      if (strike.seats.size >= this.#record.draft.registrarThreshold) this.#struck.add(voter)
    }
    if (this.#record.reconciliation ? this.struck > struck : !isRetraction) this.revision++
  }

  #unstrike(act: Hex): void {
    for (const voter of bodyOf(UNSTRIKE_BODY, act).voters.map((one) => this.#first.get(one) ?? one)) {
      demand(this.#struck.delete(voter), 'a strike was taken back that was not made')
      this.#strikes.delete(voter)
    }
    for (const seat of this.#strikeSteps.keys()) this.#strikeSteps[seat]!++
    this.unstrikes++
    this.revision++
  }

  #sign(signed: PlainAct, act: Hex, isSeated: boolean): void {
    const { seat, whole, isRetraction } = signed
    const id = WHOLE_REQUEST.root({
      ...whole!,
      parts: whole!.parts.map(({ uuid, act }) => ({ uuid, act: identify(uuid, act) })),
    })
    const request = this.#waiting.get(id) ?? { act, seats: new Set<number>(), isMade: false }
    this.#waiting.set(id, request)
    // A registrar supports one set of paper totals at a time.
    if (isTotals(act) && !isRetraction)
      for (const other of this.#waiting.values()) if (isTotals(other.act)) other.seats.delete(seat)
    if (isSeated && isRetraction) request.seats.delete(seat)
    else if (isSeated) request.seats.add(seat)
    if (!isRetraction && !request.isMade) request.isMade = this.#make(signed, act, request.seats)
  }

  /** Makes an act if it is agreed with this signature, and returns whether it is. */
  #make(last: PlainAct, act: Hex, seats: ReadonlySet<number>): boolean {
    const { draft, ending, changes } = this.#record
    const { parts, reason, expiresAt } = last.whole!
    const kind = act.slice(0, 2)
    const isListed = (listed: PlainAgreed | undefined, needed = draft.registrarThreshold): boolean =>
      listed?.time === last.time &&
      new Set(listed.signers).size >= needed &&
      listed.signers.every((seat) => seats.has(seat))
    const isCertain = parts.length === 1 && seats.size >= draft.registrarThreshold
    const made = { act, reason, last, revision: this.revision }
    if (kind === SUCCEED) return this.#makeSuccession(last, act, isListed)
    if (isTotals(act)) {
      // A removed key's signature is void, so only the open form shows that hidden totals are made.
      if (kind === HIDDEN_TOTALS || (kind === TOTALS && !isCertain)) return false
      demand(isCertain, 'too few registrars have signed the totals that a signature shows')
      this.#agreeOnTotals(act)
      if (provisionsOf(this.#record).reconcile && last.time < ending![0]!.count[0]!.begunAt) this.revision++
      for (const other of this.#waiting.values()) if (isTotals(other.act)) other.seats.clear()
    } else if (kind === UNSTRIKE) {
      if (!isCertain) return false
      this.#unstrike(act)
    } else if (kind === RELEASE) {
      if (!isListed(ending?.[0]?.release[0])) return false
      this.release = made
    } else if (kind === DECLARE || kind === ACCEPT) {
      if (!isCertain && !isListed(ending?.[0]?.declaration[0])) return false
      demand(
        isListed(ending?.[0]?.declaration[0]),
        'the record has another declaration than the registrars signed',
      )
      this.declaration = made
    } else {
      const request = { change: act, reason, expiresAt }
      const listed = changes?.[0]?.made[this.changes.length]
      const isNext = JSON.stringify(listed?.request) === JSON.stringify(request) && isListed(listed)
      if (!isNext && (!isCertain || kind === CLOSE || kind === MOVE)) return false
      this.#change(request)
    }
    return true
  }

  #agreeOnTotals(act: Hex): void {
    const isOpen = act.startsWith(OPEN_TOTALS)
    this.totalsAct = isOpen ? bodyOf(OPEN_BODY, act).totals : act
    const { ballots, counts, details } = isOpen
      ? SEALABLE_TOTALS.decode(hexToBytes(this.totalsAct))
      : bodyOf(container({ totals: TOTALS_ACT }), act).totals
    this.totals = { ballots, counts, ...(details[0] && { details: details[0] }) }
  }

  #makeSuccession(
    last: PlainAct,
    act: Hex,
    isListed: (listed: PlainAgreed | undefined, needed: number) => boolean,
  ): boolean {
    const { draft, requests } = this.#record
    const { office, leaving, joining } = bodyOf(SUCCESSION_BODY, act)
    const listed = requests?.[0]?.successions[this.successions]
    const seat = office === REGISTRAR ? this.#holders.indexOf(leaving) : -1
    // If all registrars must sign, all others are enough to replace one of them.
    const others =
      seat < 0 || listed?.signers.includes(seat) ? Infinity : Math.max(1, this.#holders.length - 1)
    const isSame = listed?.office === office && listed.leaving === leaving && listed.joining === joining
    // From version 6 on, the validators may have removed the keys of all seats that have not signed.
    const remaining =
      seat >= 0 && this.#record.reconciliation ? Number(!isStandIn(last, this.#record)) : others
    if (!isSame || !isListed(listed, Math.min(draft.registrarThreshold, remaining))) return false
    this.#succeed(last, seat, joining)
    return true
  }

  #change(request: PlainChangeRequest): void {
    this.changes.push(request)
    if (request.change === CANCEL) this.isVoided = true
    else this.revision++
    const { revoked, spare } = credentialsIn(request.change)
    if (revoked === undefined) return
    const first = this.#first.get(revoked) ?? revoked
    if (spare === undefined) this.#removed.add(first)
    else this.#first.set(spare, first)
  }

  /** Notes a succession. `seat` is -1 unless a registrar leaves, whose waiting signatures are then void. */
  #succeed(last: PlainAct, seat: number, joining: Hex): void {
    this.successions++
    if (seat < 0) return
    this.#holders[seat] = joining
    this.acts.push({ ...last, kind: SUCCESSION, seat })
    for (const { seats } of [...this.#waiting.values(), ...this.#strikes.values()]) seats.delete(seat)
  }
}

/** Follows the requests through an election's transactions, and checks the record's successions. */
export function followRequests(record: PlainRecord, acts: readonly PlainAct[]): PlainRequested {
  const progress = new Progress(record)
  for (const act of acts) progress.add(act)
  const listed = record.requests?.[0]?.successions.length ?? 0
  demand(progress.successions === listed, 'the registrars did not sign a succession')
  const unstrikes = record.unstrikes?.[0]?.length ?? 0
  demand(progress.unstrikes === unstrikes, 'the registrars took back other strikes than the record lists')
  return progress
}
