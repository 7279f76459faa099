/**
 * Verifies the registrars' acts in a certified record without trusting the validators. Enough registrars have
 * signed each change of plans, the spares, each succession, the release, the paper totals and the
 * declaration. The draft allows them, and the number of eligible voters follows from them. Only the times,
 * the order of ballots and changes, and the holders of offices rest on the validators' word.
 */

import { fromHex, toHex } from '../../core/base/bytes.ts'
import { sumBigInts } from '../../core/base/collections.ts'
import { indexesWhere, itemsAt, without } from '../../core/base/lists.ts'
import type { RollEntry } from '../../core/election/types.ts'
import { isVoterChange } from '../../core/ledger/changes/allowed.ts'
import { CLOSING_NOTICE_MS } from '../../core/ledger/limits.ts'
import { agreedTotals, areSameTotals } from '../../core/ledger/paper/paper-totals.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { closingOf, eligibleOf, madeChanges, provisionsOf } from '../../core/ledger/record/course.ts'
import { MAKER_SEAT } from '../../core/ledger/record/maker.ts'
import { findBallotShortage } from '../../core/ledger/record/preconditions.ts'
import { isAgreedAsWhole, isSameRegistrarAct } from '../../core/ledger/record/requests-ssz.ts'
import { standsInForRegistrars } from '../../core/ledger/requests/succession.ts'
import { countMissingSignatures } from '../../core/ledger/requests/waiting.ts'
import { listVacantSeatsAt } from '../../core/ledger/state/offices.ts'
import { verifyAuthor } from '../../core/ledger/transactions/sign.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord, MadeChange } from '../../core/ledger/types.ts'
import { PsephosError } from '../error.ts'
import type { ChainReader } from '../queries/certified-reads.ts'
import { readGovernance } from '../queries/offices.ts'
import { readTransaction } from '../queries/transactions.ts'
import {
  agreementsIn,
  isChange,
  type RegistrarAgreement,
  type RegistrarSignature,
  type SignatureTransaction,
  seatOfAuthor,
  signatureIn,
  withSuccessions,
} from '../records/registrars.ts'
import type { RecordedAct } from '../records/types.ts'

/** For each spare in hexadecimal, the number of ballots before it was given out; infinite if it is unused. */
export type SpareIssues = ReadonlyMap<string, number>

export function urnError(detail: string): PsephosError {
  return new PsephosError('urn-wrong', detail)
}

/**
 * Fetches the transaction of a registrar's act, and verifies that one of the election's registrars signed it.
 */
export async function fetchSignedAct(
  reader: ChainReader,
  record: ElectionRecord,
  act: RecordedAct,
): Promise<Transaction> {
  const transaction = await fetchTransaction(reader, act)
  if (seatOfAuthor(record, act) < 0) throw unsignedError(act)
  return transaction
}

async function fetchTransaction(reader: ChainReader, act: RecordedAct): Promise<Transaction> {
  // The transaction's id is its hash, so the transaction is the one from which the act was made.
  const transaction = await readTransaction(reader, fromHex(act.transaction ?? '', 32) ?? new Uint8Array(32))
  if (transaction === undefined || !('registrar' in transaction))
    throw new PsephosError('untrusted-answer', `no peer shows the ${actName(act)}`)
  if (!verifyAuthor(reader.trust.networkId, transaction).ok) throw unsignedError(act)
  return transaction
}

const actName = ({ kind, height }: RecordedAct): string =>
  `${ACT_NAMES[kind] ?? 'request'} in block ${height}`
const unsignedError = (act: RecordedAct): PsephosError =>
  urnError(`the ${actName(act)} is not signed by its registrar`)

const ACT_NAMES: Readonly<Partial<Record<RecordedAct['kind'], string>>> = {
  rollStrike: 'list of struck-off voters',
  rollSignature: 'signature under the roll',
  change: 'request for a change',
}

/** Verifies all that registrars have agreed in an election that has opened. Fails with `urn-wrong`. */
export async function verifyChanges(
  reader: ChainReader,
  record: ElectionRecord,
  acts: readonly RecordedAct[],
): Promise<void> {
  for (const [i, made] of madeChanges(record).entries()) {
    const name = `change ${i + 1} (${made.request.change.kind})`
    if (!isProvidedFor(made, record)) throw urnError(`the draft does not allow ${name}`)
  }

  const used = new Set<number>()
  let successions = 0
  for (const agreement of agreementsIn(record, acts)) {
    const name = isChange(agreement) ? `${agreement.name} (${agreement.act.kind})` : agreement.name
    const unusedIndexes = without(agreement.places, used)
    for (const index of unusedIndexes) used.add(index)
    const then = withSuccessions(record, agreement.act.kind === 'succeed' ? successions++ : 0)
    await verifyAgreement(reader, { record, then }, { ...agreement, name }, itemsAt(acts, unusedIndexes))
  }

  if (closingOf(record) !== madeChanges(record).reduce(closingAfter, record.draft.closesAt))
    throw urnError('the closing in the record does not follow from the draft and the signed changes')
  const cancel = madeChanges(record).find(({ request }) => request.change.kind === 'cancel')
  const isGivenUp = record.ending?.cause?.code === 'countGivenUp'
  if (isGivenUp ? cancel === undefined : record.course?.cancelledAt !== cancel?.time)
    throw urnError('the record and the signed changes disagree on whether the election is cancelled')

  const isCounted = record.result !== undefined
  if (isCounted && provisionsOf(record).reconcile && !(record.ending?.release && record.ending.totals))
    throw urnError('the ballots were counted without the paper totals and the release that the draft demands')
  if (isCounted && findBallotShortage(record) !== undefined)
    throw urnError('fewer ballots were decrypted than the draft allows')
  if (provisionsOf(record).paper === false && agreedTotals(record) !== undefined)
    throw urnError('the record has paper totals, but the draft allows no paper ballots')
}

/**
 * `then` is the record with the seats as they were, because a succession needs no signature of its own seat.
 * From protocol version 6 on it needs none of a vacant seat, and the administrator's if all seats are vacant.
 */
async function verifyAgreement(
  reader: ChainReader,
  { record, then }: { readonly record: ElectionRecord; readonly then: ElectionRecord },
  { name, act, terms, time }: RegistrarAgreement,
  acts: readonly RecordedAct[],
): Promise<void> {
  const expiresAt = terms.expiresAt ?? acts[0]?.request?.expiresAt ?? Number.POSITIVE_INFINITY
  if (time >= expiresAt) throw urnError(`${name} was made after its request had expired`)

  const supporters = new Map<number, RegistrarSignature>()
  let isShown = act.kind !== 'totals'
  // A poll's request can also have the signatures of registrars who sit only in other electorates.
  for (const signingAct of acts.filter((candidate) => seatOfAuthor(record, candidate) >= 0)) {
    const transaction = (await fetchSignedAct(reader, record, signingAct)) as SignatureTransaction
    const signature = signatureIn(transaction, record.draft.uuid)
    // Hidden totals have the request's id, which ties them to the totals that another signature shows.
    const shown = signature.act.kind === 'totals' ? signature.act.totals : undefined
    if (act.kind === 'totals' && shown !== undefined) isShown = areSameTotals(act.totals, shown)
    const isAlike = act.kind === 'release' || act.kind === 'totals' || isSameRegistrarAct(act, signature.act)
    const seat = seatOfAuthor(record, signingAct)
    if (signature.isRetraction) supporters.delete(seat)
    else if (isAlike) supporters.set(seat, signature)
  }

  const signed = [...supporters.values()][0]?.act

  const areEnough = (vacant: readonly number[]): boolean =>
    isShown &&
    signed !== undefined &&
    isAgreedAsWhole(signed) &&
    countMissingSignatures(then, { act: signed, signers: [...supporters.keys()], retracted: [] }, vacant) ===
      0
  if (areEnough([])) return

  const last = acts.at(-1)
  if (act.kind === 'succeed' && last?.height !== undefined) {
    const { amendments, governance } = await readGovernance(reader)
    const network = { genesis: reader.trust.genesis, inside: { amendments } }
    const vacant = applies('vacantSeats', governance.version)
      ? listVacantSeatsAt(network, then, last.height)
      : []
    if (areEnough(vacant)) return

    const transaction = await fetchTransaction(reader, last)
    const isAlike =
      transaction.kind === 'request' &&
      !transaction.isRetraction &&
      isSameRegistrarAct(act, signatureIn(transaction, record.draft.uuid).act)
    if (isAlike && standsInForRegistrars(then, act, vacant, transaction.registrar)) return
  }
  throw urnError(`too few registrars have signed ${name}`)
}

function isProvidedFor({ request: { change }, time }: MadeChange, record: ElectionRecord): boolean {
  const { closing, opensByHand, spares, withdrawals } = provisionsOf(record)
  switch (change.kind) {
    case 'cancel':
      return true
    case 'open':
      return opensByHand === true
    case 'close':
      return closing !== undefined && time + CLOSING_NOTICE_MS >= closing.earliest
    case 'move':
      return closing !== undefined && change.to >= closing.earliest && change.to <= closing.latest
    case 'withdraw':
      return withdrawals === true
    case 'remove':
      return spares !== undefined || applies('reconciliation', record)
    default:
      return spares !== undefined
  }
}

function closingAfter(closing: number, { request: { change }, time }: MadeChange): number {
  if (change.kind === 'close') return Math.min(closing, time + CLOSING_NOTICE_MS)
  return change.kind === 'move' ? change.to : closing
}

/**
 * Verifies the spares and the eligible voters against the archive's roll, and that its signers named a
 * maker's register. Fails with `urn-wrong`.
 */
export async function verifySpares(
  reader: ChainReader,
  record: ElectionRecord,
  acts: readonly RecordedAct[],
  roll: readonly RollEntry[],
): Promise<SpareIssues> {
  const credentials = roll.map(({ credential }) => toHex(credential))
  const unused = record.changes?.unusedSpares ?? []
  const spares = new Map(unused.map((index) => [credentials[index] ?? '', Number.POSITIVE_INFINITY]))
  for (const { request, ballots } of madeChanges(record))
    if ('spare' in request.change) spares.set(toHex(request.change.spare), ballots)
  if (spares.size > (provisionsOf(record).spares ?? 0))
    throw urnError('the record has more spare codes than the draft allows')

  const spareIndexes = indexesWhere(credentials, (credential) => spares.has(credential)).join()
  const hash = record.roll && toHex(record.roll.hash)
  const signers = new Map<number, string | undefined>()
  for (const act of acts) {
    if (act.request?.kind === 'roll') signers.delete(seatOfAuthor(record, act))
    if (act.kind !== 'rollSignature' || act.roll?.hash !== hash) continue
    const signature = await fetchSignedAct(reader, record, act)
    if (signature.kind === 'rollSignature' && (signature.spares ?? []).join() === spareIndexes)
      signers.set(seatOfAuthor(record, act), signature.fingerprint && toHex(signature.fingerprint))
  }
  if (signers.size < record.draft.registrarThreshold)
    throw urnError('too few registrars have signed the spare codes that the record names')

  if (provisionsOf(record).maker) verifyRegister(record, signers)

  const weights = credentials.map((credential, index) => [credential, roll[index]!.weight] as const)
  verifyEligible(
    record,
    new Map(weights.filter(([credential]) => !spares.has(credential))),
    new Map(weights.filter(([credential]) => spares.has(credential))),
  )
  return spares
}

/** Fails unless the maker and enough others signed one register. `signers` has each seat's fingerprint. */
function verifyRegister({ draft }: ElectionRecord, signers: ReadonlyMap<number, string | undefined>): void {
  const register = signers.get(MAKER_SEAT)
  const agreeing = [...signers.values()].filter(
    (fingerprint) => fingerprint !== undefined && fingerprint === register,
  )
  if (agreeing.length < draft.registrarThreshold)
    throw urnError('too few registrars have signed the register that the maker of the codes has signed')
}

/** Applies the changes to the weights of the first voters and spares, and compares them with the record. */
function verifyEligible(
  record: ElectionRecord,
  voters: Map<string, bigint>,
  spares: Map<string, bigint>,
): void {
  for (const [i, { request, weight }] of madeChanges(record).entries()) {
    const { change } = request
    if (!isVoterChange(change)) continue
    const take = (from: Map<string, bigint>, credential: Uint8Array): string => {
      const key = toHex(credential)
      if (from.get(key) !== weight) throw urnError(`change ${i + 1} (${change.kind}) does not fit the roll`)
      from.delete(key)
      return key
    }

    if ('credential' in change) take(voters, change.credential)
    if ('spare' in change) voters.set(take(spares, change.spare), weight)
  }

  const total = sumBigInts(voters.values())
  const stated = eligibleOf(record)
  if (stated?.voters !== voters.size || stated.totalWeight !== total)
    throw urnError(
      `${voters.size} voters with the weight ${total} are eligible, ` +
        `but the record counts ${stated?.voters} with the weight ${stated?.totalWeight}`,
    )
}
