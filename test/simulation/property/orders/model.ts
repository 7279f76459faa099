/**
 * Keeps an account of what people have done, by persons and signatures. It is told which transactions the
 * ledger has taken, but never what the ledger made of them, and it uses no code of the product.
 */
import type { Request } from '../../../../core/ledger/types.ts'
import { BALLOTS, CLOSING_HOUR, CODES, FIRST_BALLOTS, LATER_HOUR, type TestBallotName } from './poll.ts'

export type ModelSubject =
  | 'cancellation'
  | 'later closing'
  | 'new code'
  | 'strike'
  | 'strike by the spare code'
  | 'taking back'
  | 'totals'
  | 'totals of Hill'
  | 'release'
  | 'declaration'
  | 'succession'

/** The subjects that make no sense once the count has begun. */
export const BEFORE_COUNT: readonly ModelSubject[] = [
  'cancellation',
  'later closing',
  'new code',
  'strike',
  'strike by the spare code',
  'taking back',
  'release',
]

export interface ModelSignature {
  /**
   * The registrars 1 to 3 are in the draft. Number 4 joins for the first that leaves, and 5 for the second.
   */
  readonly signer: number
  readonly subject: ModelSubject
  /** Signatures with the same id add up. */
  readonly id: string
  readonly request: Request
  /** The facts that hold once two registrars have signed, such as `cancellation in Hill`. */
  readonly effects: readonly string[]
  readonly isRetraction: boolean
  /** Set for a release whose ballots or plans have changed since. It then counts no more. */
  readonly isStale?: true
}

export interface OrderModel {
  /** Whether the poll follows the rules that protocol version 6 added. */
  readonly isReconciled: boolean
  /** From version 7 on, a district of under ten ballots stays sealed. */
  readonly hasSecrecy: boolean
  /** The ballots that were accepted. */
  readonly cast: readonly TestBallotName[]
  /** Each person's last ballot with a valid code. */
  readonly last: readonly TestBallotName[]
  /** The signatures that are neither retracted nor used. */
  readonly standing: readonly ModelSignature[]
  /** The effects on which two registrars have agreed. */
  readonly agreed: readonly string[]
  /** Whether the mempool has accepted enough signatures to cancel both electorates. */
  readonly isCancelled: boolean
  /** Set from version 6 on, once the trustee has decrypted. A cancellation then only voids the result. */
  readonly hasResult: boolean
  /** The registrars that the validators have removed, in order. */
  readonly removed: readonly number[]
  /** The hours for which the network has run since the last closing. */
  readonly waited: number
}

export function firstModel(version: number): OrderModel {
  return {
    isReconciled: version >= 6,
    hasSecrecy: version >= 7,
    cast: FIRST_BALLOTS,
    last: FIRST_BALLOTS,
    standing: [],
    agreed: [],
    isCancelled: false,
    hasResult: false,
    removed: [],
    waited: 0,
  }
}

export const SEATS: readonly number[] = [1, 2, 3]
export const FIRST_NEWCOMER = 4

/** Returns the registrars whose signatures count. */
export function officersOf({ removed, agreed }: OrderModel): readonly number[] {
  const successors = agreed.includes('succession in Harbour') ? [FIRST_NEWCOMER] : []
  return [...SEATS.filter((seat) => !removed.includes(seat)), ...successors]
}

export function lastClosingOf({ agreed }: OrderModel): number {
  return agreed.includes('later closing in Harbour') ? LATER_HOUR : CLOSING_HOUR
}

/** Returns the ballots that must count. Ann's does not while she is struck off. */
export function countingOf({ last, agreed }: OrderModel): readonly TestBallotName[] {
  return agreed.includes('strike in Harbour') ? without('Ann', last) : last
}

export function withBallot(model: OrderModel, name: TestBallotName): OrderModel {
  const { person, code } = BALLOTS[name]
  const annsCode = model.agreed.includes('new code in Harbour') ? CODES.spare : CODES.ann
  const isValid = person !== 'Ann' || (code === annsCode && !model.agreed.includes('strike in Harbour'))
  const last = isValid ? [...without(person, model.last), name] : model.last
  return { ...model, cast: [...model.cast, name], last }
}

export function without(person: string, ballots: readonly TestBallotName[]): readonly TestBallotName[] {
  return ballots.filter((name) => BALLOTS[name].person !== person)
}

/** Before version 6, even a list of strikes that lacks signatures ends a release. */
function withoutRelease(model: OrderModel, { subject, isRetraction }: ModelSignature): OrderModel {
  if (model.isReconciled || isRetraction || !subject.startsWith('strike')) return model
  return { ...model, agreed: model.agreed.filter((fact) => fact !== 'release in Harbour') }
}

export function withSignature(before: OrderModel, signature: ModelSignature): OrderModel {
  const model = withoutRelease(before, signature)
  const { id, signer, effects } = signature
  const others = model.standing.filter((one) => one.id !== id || one.signer !== signer)
  if (signature.isRetraction) return { ...model, standing: others }
  const standing = [...others, signature]
  const officers = officersOf(model)
  // From version 6 on, the last registrar in office can seat a successor alone.
  const needed = model.isReconciled && signature.subject === 'succession' && officers.length === 1 ? 1 : 2
  if (
    standing.filter((one) => one.id === id && !one.isStale && officers.includes(one.signer)).length < needed
  )
    return { ...model, standing }
  // A release is for the ballots and plans that its signers have seen.
  const dropsRelease = BEFORE_COUNT.includes(signature.subject) && !model.hasResult
  const isChange = dropsRelease && signature.subject !== 'release'
  const left = standing.map(
    (one): ModelSignature => (isChange && one.subject === 'release' ? { ...one, isStale: true } : one),
  )
  const isReplaced = (fact: string): boolean =>
    effects.includes(fact) ||
    (dropsRelease && fact.startsWith('release') && effects.some((one) => placeOf(one) === placeOf(fact)))
  const kept = model.agreed.filter((fact) => !isReplaced(fact))
  // No signature that is left may take back a later strike.
  if (signature.subject === 'taking back')
    return {
      ...model,
      standing: left.filter(({ subject }) => subject !== 'taking back'),
      agreed: kept.filter((fact) => fact !== 'strike in Harbour'),
    }
  return {
    ...model,
    standing: left.filter((one) => one.id !== id),
    agreed: [...kept, ...effects].sort(),
    last: effects.includes('new code in Harbour') ? without('Ann', model.last) : model.last,
  }
}

/** A signature under a cancellation cannot void a result that its signer has not seen. */
export function withResult(model: OrderModel): OrderModel {
  if (!model.isReconciled) return model
  return {
    ...model,
    hasResult: true,
    standing: model.standing.filter(({ subject }) => subject !== 'cancellation'),
  }
}

const placeOf = (fact: string): string | undefined => fact.split(' ').at(-1)

/**
 * Notes whether these signatures in the mempool would cancel the poll, whatever the blocks then do with them.
 */
export function withMempool(model: OrderModel, signatures: readonly ModelSignature[]): OrderModel {
  const { agreed } = signatures.reduce(withSignature, model)
  const isCancelled = agreed.includes('cancellation in Harbour') && agreed.includes('cancellation in Hill')
  return isCancelled ? { ...model, isCancelled } : model
}
