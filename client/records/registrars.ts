/**
 * Reads what registrars have signed. Protocol version 5 has one transaction for all their acts, and earlier
 * versions have one for each. {@link signatureIn} gives them one form, so that no other file tells them
 * apart.
 */

import { fromHex, toHex } from '../../core/base/bytes.ts'
import { appendTo, mapValues } from '../../core/base/collections.ts'
import { present } from '../../core/base/present.ts'
import { isSameValue } from '../../core/base/same-value.ts'
import { agreedTotals } from '../../core/ledger/paper/paper-totals.ts'
import { isPlanChange } from '../../core/ledger/record/changes-ssz.ts'
import { madeChanges } from '../../core/ledger/record/course.ts'
import { anyRegistrarSeatOf, successionsOf } from '../../core/ledger/record/registrars.ts'
import { requestId } from '../../core/ledger/record/requests-ssz.ts'
import { resultFigures } from '../../core/ledger/requests/figures.ts'
import type { TransactionOf } from '../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord, HiddenTotalsAct, Act as LedgerAct, WholeAct } from '../../core/ledger/types.ts'
import type { ActRequest, RecordedAct } from './types.ts'

export type SignatureTransaction = TransactionOf<
  'rollStrike' | 'ticketStrike' | 'paperTotals' | 'change' | 'request'
>

/** A registrar's signature under an act in one election, or its retraction. */
export interface RegistrarSignature {
  readonly act: LedgerAct
  readonly isRetraction: boolean
  /** Missing for the strikes and paper totals of earlier versions, which neither expire nor have a reason. */
  readonly terms?: Terms
}

interface Terms {
  readonly reason: string
  readonly expiresAt: number
  /**
   * From protocol version 5 on: the request's id in hexadecimal, and the number of elections that it names.
   */
  readonly id?: string
  readonly elections?: number
}

/** Returns what a transaction signs for this election, which it must name. */
export function signatureIn(transaction: SignatureTransaction, uuid: string): RegistrarSignature {
  switch (transaction.kind) {
    case 'rollStrike':
      return { act: { kind: 'strike', voters: transaction.credentials, step: 0 }, isRetraction: false }
    case 'ticketStrike':
      return { act: { kind: 'ticketStrike', voters: transaction.tickets, step: 0 }, isRetraction: false }
    case 'paperTotals':
      return { act: { kind: 'totals', totals: transaction.totals }, isRetraction: false }
    case 'change': {
      const { change: act, ...terms } = transaction.request
      return { act, isRetraction: transaction.isRetraction, terms }
    }
    case 'request': {
      const { request, isRetraction } = transaction
      const { parts, reason, expiresAt } = request
      const terms = { reason, expiresAt, id: toHex(requestId(request)), elections: parts.length }
      return { act: parts.find((part) => part.uuid === uuid)!.act, isRetraction, terms }
    }
  }
}

/** Returns the fields of an act as plain data. Paper totals keep only their number of ballots, if it is public. */
export function actFields(act: LedgerAct): Pick<ActRequest, 'kind'> {
  const fields = act.kind === 'totals' ? present({ kind: act.kind, ballots: act.totals?.ballots }) : act
  const plain = (value: unknown): unknown => {
    if (value instanceof Uint8Array) return toHex(value)
    return Array.isArray(value) ? value.map(plain) : value
  }
  return {
    ...mapValues(fields, (value) => plain(value)),
    kind: act.kind,
  }
}

/** Returns the seat that the author of an act has or had among the registrars; -1 if there is none. */
export function seatOfAuthor(record: ElectionRecord, { by }: RecordedAct): number {
  return by?.office === 'registrar' ? anyRegistrarSeatOf(record, fromHex(by.publicKey)!) : -1
}

/**
 * Returns a record with only its first successions, so that it shows who held the seats at an earlier time.
 */
export function withSuccessions(record: ElectionRecord, count: number): ElectionRecord {
  const { requests } = record
  return requests
    ? { ...record, requests: { ...requests, successions: successionsOf(record).slice(0, count) } }
    : record
}

/** An act that had enough signatures, according to the record. */
export interface RegistrarAgreement {
  /** Names the act in error messages. */
  readonly name: string
  /** A release has no `figures`, because the count changes the board that they cover. */
  readonly act:
    | Exclude<WholeAct, HiddenTotalsAct | { readonly kind: 'release' }>
    | { readonly kind: 'release' }
  /** The terms of the request, as far as the record keeps them. */
  readonly terms: Partial<Terms>
  readonly signers: readonly number[]
  readonly time: number
  /** Whether the act took a ballot out of the tally. */
  readonly hadBallot?: boolean
  /** The indexes, in the list of acts, of its signatures and retractions. The last one made it. */
  readonly places: readonly number[]
}

/** Lists the acts that a record states as made, apart from strikes and the roll. */
export function agreementsIn(
  record: ElectionRecord,
  acts: readonly RecordedAct[],
): readonly RegistrarAgreement[] {
  const requests = new Map<string, number[]>()
  for (const [index, { request, by }] of acts.entries()) {
    if (request === undefined || by === undefined) continue
    appendTo(requests, request.id ?? JSON.stringify(request), index)
  }

  const byKind = (kind: string): readonly (readonly number[])[] =>
    [...requests.values()].filter(([first]) => acts[first!]!.request!.kind === kind)
  return [...listStatedActs(record), ...listUnstrikes(record, acts)].map((stated) => {
    const { act, terms, signers, time } = stated
    const wanted = Object.entries({ ...(act.kind === 'release' ? act : actFields(act)), ...terms })
    const alike = byKind(act.kind).filter((places) =>
      wanted.every(([field, value]) => isSameValue(acts[places.at(-1)!]!.request![field], value)),
    )

    // Requests can look alike in the record, for example if they differ only in their other elections.
    const signed = alike.filter((places) =>
      signers.every((seat) => places.some((index) => seatOfAuthor(record, acts[index]!) === seat)),
    )
    const timely = signed.findLast((places) => acts[places.at(-1)!]!.signedAt === time)
    return { ...stated, places: timely ?? signed.at(-1) ?? alike.at(-1) ?? [] }
  })
}

function listStatedActs(record: ElectionRecord): readonly Omit<RegistrarAgreement, 'places'>[] {
  const stated = madeChanges(record).map((made, i): Omit<RegistrarAgreement, 'places'> => {
    const { request, signers, time, hadBallot } = made
    const { change: act, ...terms } = request
    return { name: `change ${i + 1}`, act, terms, signers, time, hadBallot }
  })

  for (const [i, { office, leaving, joining, signers, time }] of successionsOf(record).entries()) {
    const act = { kind: 'succeed', office, leaving, joining } as const
    stated.push({ name: `succession ${i + 1}`, act, terms: {}, signers, time })
  }

  const { release, totals, declaration } = record.ending ?? {}
  if (release) stated.push({ name: 'the release', act: { kind: 'release' }, terms: {}, ...release })
  const { opened } = record.secrecy ?? {}
  if (opened) stated.push({ name: 'the opening', act: { kind: 'release' }, terms: {}, ...opened })
  if (totals) {
    const act = { kind: 'totals', totals: agreedTotals(record)! } as const
    stated.push({ name: 'the paper totals', act, terms: {}, ...totals })
  }
  if (declaration) {
    const { lots, reason, ...agreed } = declaration
    const accepting = present({ acceptsDifference: record.reconciliation?.isAccepted })
    const act = { kind: 'declare', figures: resultFigures(record), lots, ...accepting } as const
    stated.push({ name: 'the declaration', act, terms: { reason }, ...agreed })
  }
  return stated
}

/** Lists the acts that took strikes back. The record has only their ids, so the rest comes from `acts`. */
function listUnstrikes(
  { unstrikes }: ElectionRecord,
  acts: readonly RecordedAct[],
): readonly Omit<RegistrarAgreement, 'places'>[] {
  const keysIn = (list: unknown = []) => (list as readonly string[]).map((key) => fromHex(key)!)
  return (unstrikes ?? []).map(({ signers, time, ...made }, i) => {
    const id = toHex(made.id)
    const asked = acts.find(({ request }) => request?.kind === 'unstrike' && request.id === id)?.request
    const voters = keysIn(asked?.voters)
    const tickets = keysIn(asked?.tickets)
    const act = { kind: 'unstrike', voters, tickets, step: Number(asked?.step ?? 0) } as const
    return {
      name: `reversal ${i + 1} of strikes`,
      act,
      terms: { id, reason: asked?.reason ?? '' },
      signers,
      time,
    }
  })
}

/** Whether an agreement is one of the record's list of changes. */
export function isChange({ act }: RegistrarAgreement): boolean {
  return act.kind !== 'release' && isPlanChange(act)
}
