/**
 * Finds acts that the peers left out. Each act is certified by its block, but there is no signed list of all
 * acts. However, the election's certified record implies which acts must exist: it says who published which
 * part of the key, who signed the roll and who decrypted.
 *
 * The following acts leave no trace in the record, so this module cannot detect that they are missing:
 * - rolls and signatures that were replaced before a roll was accepted
 * - paper totals that their registrar has since corrected, before protocol version 5
 * - signatures under a poll's request by registrars who have a seat only in other electorates
 * - holds against a disposal, because the record does not say which member of its group they name
 * - key shares from a ceremony attempt that was ended by a complaint
 */

import { assert } from '../../core/base/assert.ts'
import { toHex } from '../../core/base/bytes.ts'
import { setOf, sumOf } from '../../core/base/collections.ts'
import { compact, countFrom, countWhere } from '../../core/base/lists.ts'
import { CHUNK_ENTRIES } from '../../core/ledger/limits.ts'
import { madeChanges } from '../../core/ledger/record/course.ts'
import { isDisposed } from '../../core/ledger/record/disposal.ts'
import { registrarsOf } from '../../core/ledger/record/registrars.ts'
import { allTrustees, placeOfOwner } from '../../core/ledger/record/trustees.ts'
import type {
  Ceremony,
  CeremonyFault,
  CeremonyFaultKind,
  ElectionDraft,
  ElectionRecord,
  Party,
} from '../../core/ledger/types.ts'
import type { CertifiedElection } from '../types.ts'
import { workParts } from './mixing.ts'
import { agreementsIn, seatOfAuthor } from './registrars.ts'
import type { ActKind, RecordedAct } from './types.ts'

/**
 * Declares that an act must exist. `name` describes the act in error messages. `of` tells apart acts of the
 * same kind and author: it is, for example, the ceremony attempt or the roll's hash.
 */
type Expect = (kind: ActKind, author: Uint8Array, name: string, of?: string | number) => void

/**
 * The kind of act that a trustee publishes in each step of a key ceremony. Mandatory trustees take part only
 * in the two middle steps.
 */
const PARTS = ['ceremonyCertificate', 'ceremonyCommitment', 'ceremonyDealing', 'ceremonyKey'] as const
const MANDATORY_PARTS = [undefined, 'ceremonyCommitment', 'trusteeKey', undefined] as const
const NAMES: Readonly<Partial<Record<ActKind, string>>> = {
  ceremonyCertificate: 'certificate',
  ceremonyCommitment: 'commitment',
  ceremonyDealing: 'dealing',
  ceremonyKey: 'key share',
  trusteeKey: 'key',
  ceremonyComplaint: 'complaint',
}
/** For each kind of fault, the ceremony step in which it occurs, as an index into {@link PARTS}. */
const STEP_OF_FAULT: Readonly<Record<CeremonyFaultKind, number>> = {
  'no-certificate': 0,
  'no-commitment': 1,
  'no-dealing': 2,
  'no-key': 3,
  'bad-share': 3,
  'false-complaint': 3,
  'late-commitment': 1,
  'late-key': 2,
}

/** Describes each act that must exist according to the record but is missing from `acts`. */
export function findMissingActs(read: CertifiedElection, acts: readonly RecordedAct[]): readonly string[] {
  const { record, ceremony } = read
  const { draft, roll, rolls, paper } = record
  const keyOf = (kind: ActKind, author = '', of: string | number = ''): string => `${kind} ${author} ${of}`
  const present = setOf(acts, ({ kind, by, attempt, roll, work }) =>
    keyOf(kind, by?.publicKey, attempt ?? roll?.hash ?? (work && `${work.hash} ${work.index}`)),
  )
  const missing: string[] = []
  const expect: Expect = (kind, author, name, of) => {
    if (!present.has(keyOf(kind, toHex(author), of))) missing.push(name)
  }

  expect('draft', record.administrator, 'the draft')
  expectCeremony(draft, ceremony, expect)
  for (const { hash, signers } of roll === undefined ? rolls : [...rolls, roll])
    for (const signer of signers)
      expect('rollSignature', signer, `the signature of ${registrarOf(signer)} under the roll`, toHex(hash))

  // The authors of the following acts may be successors, so their keys are not compared.
  const expectAny = (name: string, isAct: (act: RecordedAct) => boolean): void => {
    if (!acts.some(isAct)) missing.push(name)
  }
  if (record.returnKey !== undefined)
    expectAny('the key of the return codes', ({ kind }) => kind === 'returnKey')

  const trusteeOf = (owner: number): Party => {
    const trustee = allTrustees(draft)[placeOfOwner(draft, ceremony, owner)]
    assert(trustee !== undefined, 'an owner number is that of a trustee')
    return trustee
  }
  for (const { owner } of record.mixing === undefined ? record.decryptions : []) {
    const { publicKey, name } = trusteeOf(owner)
    expect('partialDecryption', publicKey, `the partial decryption of ${name}`)
  }
  for (const { owner, what, hash, index } of workParts(record)) {
    if (what === 'shuffle' && isDisposed(record) && record.review === undefined) continue
    const { publicKey, name } = trusteeOf(owner)
    expect('mixingPart', publicKey, `part ${index + 1} of the ${what} of ${name}`, `${hash} ${index}`)
  }

  for (const { registrar, number } of paper?.totals ?? [])
    expectAny(
      `what ${holderOf(record, registrar)} says of the paper ballots`,
      (act) => act.kind === 'paperTotals' && act.number === number && seatOfAuthor(record, act) === registrar,
    )
  if (madeChanges(record).some(({ signers }) => signers.length === 0))
    expectAny('the withdrawal of the draft', ({ kind }) => kind === 'draftWithdrawal')

  return [
    ...missing,
    ...findMissingRequests(record, acts),
    ...(isDisposed(record) ? [] : findMissingRollParts(record, acts)),
    ...findMissingStrikes(record, acts),
    ...findMissingBatches(record, acts),
  ]
}

/** Whether nodes keep an act's transaction after a disposal (`core/ledger/disposal/subjects.ts`). */
export function outlivesDisposal(
  { review, decryptions }: ElectionRecord,
  { kind, work }: RecordedAct,
): boolean {
  if (kind !== 'mixingPart') return kind !== 'rollChunk' && kind !== 'ticketShuffle'
  return review !== undefined || decryptions.some(({ decryption }) => toHex(decryption) === work?.hash)
}

function registrarOf(key: Uint8Array): string {
  return `registrar ${toHex(key).slice(0, 16)}`
}

function holderOf(record: ElectionRecord, seat: number): string {
  return registrarOf(registrarsOf(record)[seat] ?? new Uint8Array(0))
}

function expectCeremony(draft: ElectionDraft, ceremony: Ceremony, expectAct: Expect): void {
  const trustees = allTrustees(draft)
  const expect = (kind: ActKind | undefined, place: number, attempt: number): void => {
    const trustee = trustees[place]
    if (kind === undefined || trustee === undefined) return
    const name = `the ${NAMES[kind]} of ${trustee.name} in attempt ${attempt} at the key`
    expectAct(kind, trustee.publicKey, name, attempt)
  }

  const mandatory = draft.mandatoryTrustees.map((_, place) => place)
  let members = draft.trustees.map((_, i) => mandatory.length + i)
  for (let attempt = 1; attempt <= ceremony.attempt; attempt++) {
    const faults = ceremony.faults.filter((fault) => fault.attempt === attempt)
    const [first] = faults
    if (first === undefined) break
    const last = STEP_OF_FAULT[first.kind]
    for (let step = 0; step < last; step++) {
      for (const place of members) expect(PARTS[step], place, attempt)
      for (const place of mandatory) expect(MANDATORY_PARTS[step], place, attempt)
    }
    members = members.filter((place) => !faults.some((fault) => fault.place === place))
    const accuser = accuserOf(first)
    if (accuser !== undefined) expect('ceremonyComplaint', accuser, attempt)
    else for (const place of members) expect(PARTS[last], place, attempt)
  }

  if (ceremony.faults.some(({ attempt }) => attempt === ceremony.attempt)) return
  for (const { place, certificate, commitment, dealing, key } of ceremony.members)
    for (const [step, published] of [certificate, commitment, dealing, key].entries())
      if (published !== undefined) expect(PARTS[step], place, ceremony.attempt)
  for (const [place, { commitment, key }] of ceremony.mandatory.entries())
    for (const [step, published] of [undefined, commitment, key].entries())
      if (published !== undefined) expect(MANDATORY_PARTS[step], place, ceremony.attempt)
}

/** Returns the position of the trustee that complained, if a complaint ended the ceremony attempt. */
export function accuserOf({ kind, place, other }: CeremonyFault): number | undefined {
  if (kind === 'bad-share') return other
  return kind === 'false-complaint' ? place : undefined
}

/**
 * Describes the lists of struck-off voters that exist according to the record but are missing from `acts`.
 */
function findMissingStrikes(record: ElectionRecord, acts: readonly RecordedAct[]): readonly string[] {
  const lists = acts.filter(({ kind }) => ['rollStrike', 'ticketStrike', 'strikeRetraction'].includes(kind))
  const findMissing = (areTickets: boolean, numbers: readonly number[] = []): readonly string[] =>
    numbers.flatMap((stated, seat) => {
      const sent = lists.filter(
        (act) => (act.tickets !== undefined) === areTickets && seatOfAuthor(record, act) === seat,
      )
      return sent.length === stated
        ? []
        : [`${countNoun(stated - sent.length, 'list')} of voters that ${holderOf(record, seat)} struck off`]
    })
  return [...findMissing(false, record.paper?.lists), ...findMissing(true, record.tickets?.lists)]
}

/**
 * Describes the signatures and retractions under requests, other than strikes, that are missing from `acts`.
 */
function findMissingRequests(record: ElectionRecord, acts: readonly RecordedAct[]): readonly string[] {
  const agreements = agreementsIn(record, acts)
  const seats = acts.map((act) => (act.request === undefined ? -1 : seatOfAuthor(record, act)))
  const unsigned = agreements.find(
    ({ act, signers, places }) => act.kind === 'succeed' && signers.length + places.length === 0,
  )
  if (unsigned !== undefined) return [`the signature of the administrator under ${unsigned.name}`]

  return record.draft.registrars.flatMap((_, seat) => {
    const registrar = holderOf(record, seat)
    const lacking = (record.changes?.acts[seat] ?? 0) - countWhere(seats, (author) => author === seat)
    if (lacking > 0)
      return [`${countNoun(lacking, 'act')} of ${registrar} about changes of plans or other requests`]
    return agreements.flatMap(({ name, signers, places }) =>
      signers.includes(seat) && !places.some((place) => seats[place] === seat)
        ? [`the signature of ${registrar} under ${name}`]
        : [],
    )
  })
}

/** Describes the shuffles and decryptions of finished ticket batches that are missing from `acts`. */
function findMissingBatches(record: ElectionRecord, acts: readonly RecordedAct[]): readonly string[] {
  const { tickets } = record
  if (tickets === undefined) return []
  const isOpen = setOf(tickets.open, ({ number }) => number)
  const batches = countFrom(1, tickets.batches)

  const decrypted = new Set(acts.flatMap(({ kind, batch }) => (kind === 'ticketDecryption' ? [batch] : [])))
  const shown = sumOf(acts, ({ batch, tickets: count = 0 }) =>
    batch === undefined || isOpen.has(batch) ? 0 : count,
  )
  return compact([
    ...batches
      .filter((number) => !isOpen.has(number) && !decrypted.has(number))
      .map((number) => `the decryptions of batch ${number} of tickets`),
    shown !== tickets.opened &&
      !isDisposed(record) &&
      `the shuffles of ${countNoun(tickets.opened - shown, 'ticket')}`,
  ])
}

/**
 * Describes the parts of the accepted roll that are missing from `acts`. A part counts only if it has the
 * right size, because the registrar may earlier have sent other parts under the same hash.
 */
function findMissingRollParts({ roll }: ElectionRecord, acts: readonly RecordedAct[]): readonly string[] {
  if (roll === undefined) return []

  const hash = toHex(roll.hash)
  const registrar = toHex(roll.registrar)
  const parts = new Map<number, number>()
  for (const { by, roll: part } of acts) {
    if (by?.publicKey !== registrar || part?.hash !== hash || part.index === undefined) continue
    const voters = Math.min(CHUNK_ENTRIES, roll.voters - part.index * CHUNK_ENTRIES)
    if (part.voters === voters) parts.set(part.index, voters)
  }

  const missing = roll.voters - sumOf(parts.values())
  return missing === 0 ? [] : [`parts of the roll with ${countNoun(missing, 'voter')}`]
}

function countNoun(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? '' : 's'}`
}
