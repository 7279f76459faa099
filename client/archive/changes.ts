/**
 * Verifies the changes of plans in a certified record without trusting the validators: enough registrars have
 * signed each change and the spares, the draft allows them, and the number of eligible voters follows from
 * them. Only the times, and the order of ballots and changes, rest on the validators' word.
 */
import { fromHex, toHex } from '../../core/base/index.ts'
import type { RollEntry } from '../../core/election/index.ts'
import type { Provisions } from '../../core/election/rules/index.ts'
import {
  CLOSING_NOTICE_MS,
  cancellationOf,
  closingOf,
  type ElectionRecord,
  eligibleOf,
  isVoterChange,
  type MadeChange,
  madeChanges,
  provisionsOf,
  type TransactionOf,
  verifyAuthor,
} from '../../core/ledger/index.ts'
import { PsephosError } from '../error.ts'
import { type Reader, readTransaction } from '../reads.ts'
import { actsOfChanges } from '../records/changes.ts'
import type { Act } from '../records/types.ts'

/** For each spare in hexadecimal, the number of ballots before it was given out; infinite if it is unused. */
export type Spares = ReadonlyMap<string, number>

const NAMES = {
  rollStrike: 'list of struck-off voters',
  rollSignature: 'signature under the roll',
  change: 'request for a change',
} as const

export function wrongUrn(detail: string): PsephosError {
  return new PsephosError('urn-wrong', detail)
}

/** Fetches the transaction of an act, and verifies that one of the election's registrars has signed it. */
export async function signedAct<K extends keyof typeof NAMES>(
  reader: Reader,
  { draft }: ElectionRecord,
  kind: K,
  { transaction: id = '', height, by }: Act,
): Promise<TransactionOf<K>> {
  const name = `${NAMES[kind]} in block ${height}`
  const found = await readTransaction(reader, fromHex(id, 32) ?? new Uint8Array(32))
  if (found === undefined || found.kind !== kind)
    throw new PsephosError('untrusted-answer', `no peer shows the ${name}`)
  const isRegistrar = draft.registrars.some((key) => toHex(key) === by?.publicKey)
  if (!isRegistrar || !verifyAuthor(reader.trust.networkId, found as TransactionOf<K>).ok)
    throw wrongUrn(`the ${name} is not signed by its registrar`)
  return found as TransactionOf<K>
}

/** Verifies each change of an election that has opened, and its closing. Fails with `urn-wrong`. */
export async function verifyChanges(
  reader: Reader,
  record: ElectionRecord,
  acts: readonly Act[],
): Promise<void> {
  const used = new Set<number>()
  for (const [i, [made, places]] of [...actsOfChanges(record, acts)].entries()) {
    const name = `change ${i + 1} (${made.request.change.kind})`
    if (!isProvidedFor(made, provisionsOf(record))) throw wrongUrn(`the draft does not allow ${name}`)
    if (made.time >= made.request.expiresAt) throw wrongUrn(`${name} was made after its request had expired`)
    const [signed, retracted] = [new Set<string>(), new Set<string>()]
    for (const place of places.filter((one) => !used.has(one))) {
      used.add(place)
      const { registrar, isRetraction } = await signedAct(reader, record, 'change', acts[place]!)
      const group = isRetraction ? retracted : signed
      group.add(toHex(registrar))
    }
    if ([...signed].filter((key) => !retracted.has(key)).length < record.draft.registrarThreshold)
      throw wrongUrn(`too few registrars have signed ${name}`)
  }
  if (closingOf(record) !== madeChanges(record).reduce(closingAfter, record.draft.closesAt))
    throw wrongUrn('the closing in the record does not follow from the draft and the signed changes')
  if (record.course?.cancelledAt !== cancellationOf(record)?.time)
    throw wrongUrn('the record and the signed changes disagree on whether the election is cancelled')
}

function isProvidedFor({ request: { change }, time }: MadeChange, provisions: Provisions): boolean {
  const { closing, opensByHand, spares, withdrawals } = provisions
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
    default:
      return spares !== undefined
  }
}

function closingAfter(closing: number, { request: { change }, time }: MadeChange): number {
  if (change.kind === 'close') return Math.min(closing, time + CLOSING_NOTICE_MS)
  return change.kind === 'move' ? change.to : closing
}

/** Verifies the spares and the eligible voters against the archive's roll. Fails with `urn-wrong`. */
export async function verifySpares(
  reader: Reader,
  record: ElectionRecord,
  acts: readonly Act[],
  roll: readonly RollEntry[],
): Promise<Spares> {
  const credentials = roll.map(({ credential }) => toHex(credential))
  const unused = record.changes?.unusedSpares ?? []
  const spares = new Map(unused.map((place) => [credentials[place] ?? '', Number.POSITIVE_INFINITY]))
  for (const { request, ballots } of madeChanges(record))
    if ('spare' in request.change) spares.set(toHex(request.change.spare), ballots)
  if (spares.size > (provisionsOf(record).spares ?? 0))
    throw wrongUrn('the record has more spare codes than the draft allows')
  const places = credentials.flatMap((credential, place) => (spares.has(credential) ? [place] : [])).join()
  const hash = record.roll && toHex(record.roll.hash)
  const signers = new Set<string>()
  for (const act of acts.filter(({ kind, roll: part }) => kind === 'rollSignature' && part?.hash === hash)) {
    const signature = await signedAct(reader, record, 'rollSignature', act)
    if ((signature.spares ?? []).join() === places) signers.add(toHex(signature.registrar))
  }
  if (signers.size < record.draft.registrarThreshold)
    throw wrongUrn('too few registrars have signed the spare codes that the record names')
  const weights = credentials.map((credential, place) => [credential, roll[place]!.weight] as const)
  verifyEligible(
    record,
    new Map(weights.filter(([credential]) => !spares.has(credential))),
    new Map(weights.filter(([credential]) => spares.has(credential))),
  )
  return spares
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
      if (from.get(key) !== weight) throw wrongUrn(`change ${i + 1} (${change.kind}) does not fit the roll`)
      from.delete(key)
      return key
    }
    if ('credential' in change) take(voters, change.credential)
    if ('spare' in change) voters.set(take(spares, change.spare), weight)
  }
  const total = [...voters.values()].reduce((sum, weight) => sum + weight, 0n)
  const stated = eligibleOf(record)
  if (stated?.voters !== voters.size || stated.totalWeight !== total)
    throw wrongUrn(
      `${voters.size} voters with the weight ${total} are eligible, ` +
        `but the record counts ${stated?.voters} with the weight ${stated?.totalWeight}`,
    )
}
