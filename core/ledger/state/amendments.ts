/**
 * Computes the office holders and the parameters at each height, by applying the validators' decisions
 * (*amendments*) to the genesis file. The file itself never changes, because its hash is the network id. The
 * amendments are stored in the state.
 */

import { equalBytes } from '../../base/bytes.ts'
import { getOrInsert } from '../../base/collections.ts'
import { memoize } from '../../base/memoize.ts'
import { type CodedError, ok, type Result } from '../../base/result.ts'
import * as ssz from '../../base/ssz/index.ts'
import { includesKey } from '../checks.ts'
import { MAX_AMENDMENTS, MAX_AMENDMENTS_BYTES, MAX_AMENDMENTS_EVER } from '../limits.ts'
import { ZERO_ROOT } from '../trees/merkle.ts'
import type { Genesis, Party } from '../types.ts'
import { encodeAmendmentsDbKey } from './image.ts'
import { type Amending, MEASURE, type Office, type OfficeChange } from './measure.ts'

/**
 * Minimum number of blocks from the last block that can affect an amendment to the block in which the
 * amendment takes effect. The gap is needed because each header already names the validators of the next
 * height.
 */
export const SETTLED_AHEAD = 2

/** A decided change to the genesis file. It may not be in force yet. */
export interface Amendment {
  readonly measure: Amending
  readonly decided: number
  /**
   * Whether the new validator has accepted its seat. True from the start if the measure adds no validator.
   */
  readonly isAccepted: boolean
}

const AMENDMENT: ssz.SszSchema<Amendment> = ssz.container({
  measure: ssz.converted(
    MEASURE,
    (measure) => measure,
    (measure) => {
      if (measure.kind === 'upgrade') throw new ssz.SszDecodeError('an upgrade amends nothing')
      return measure
    },
  ),
  decided: ssz.UINT64,
  isAccepted: ssz.BOOLEAN,
})
const createAmendmentsCodec = (max: number): ssz.SszCodec<readonly Amendment[]> =>
  ssz.codecOf(ssz.listOf(AMENDMENT, max), MAX_AMENDMENTS_BYTES)
const amendmentsCodec = createAmendmentsCodec(MAX_AMENDMENTS_EVER)

export const encodeAmendments: ssz.SszEncode<readonly Amendment[]> = amendmentsCodec.encode
export const decodeAmendments: ssz.SszDecode<readonly Amendment[]> = amendmentsCodec.decode

/**
 * Reads the amendments from the entries of a stored state. The amendments' key sorts first, so only the first
 * entry is read.
 */
export async function amendmentsIn(
  entries: AsyncIterable<readonly [Uint8Array, Uint8Array]>,
): Promise<Result<readonly Amendment[], CodedError<'malformed'>>> {
  for await (const [key, value] of entries)
    return equalBytes(key, encodeAmendmentsDbKey()) ? decodeAmendments(value) : ok([])
  return ok([])
}

/**
 * Computes the SSZ root of the amendments. Without amendments the root is all zeros, as if the state had no
 * such field. A list that fits the limit of older protocol versions keeps the root that it has there.
 */
export const amendmentsRoot: (list: readonly Amendment[]) => Uint8Array = memoize((list) =>
  list.length === 0
    ? ZERO_ROOT
    : (list.length > MAX_AMENDMENTS ? amendmentsCodec : createAmendmentsCodec(MAX_AMENDMENTS)).root(list),
)

/** The part of a state that determines who holds an office. */
export interface Amended {
  readonly genesis: Genesis
  /** The amendments, in the order in which they take effect. */
  readonly inside: { readonly amendments: readonly Amendment[] }
}

/**
 * Caches amended genesis files. Each list of amendments has its own map, keyed by the number of amendments in
 * force.
 */
const amendedFilesOf = memoize((_: readonly Amendment[]) => new Map<number, Genesis>())

/**
 * Returns the amended genesis file at a height. Up to two heights above the state's head, the result is
 * final. For later heights, it reflects only the decisions made so far.
 */
export function genesisAt({ genesis, inside }: Amended, height: number): Genesis {
  return amendedAt(genesis, inside.amendments, height)
}

export function amendedAt(genesis: Genesis, list: readonly Amendment[], height: number): Genesis {
  if (list.length === 0) return genesis

  const inForce = list.filter(({ measure, isAccepted }) => isAccepted && measure.from <= height)
  return getOrInsert(amendedFilesOf(list), inForce.length, () =>
    inForce.reduce((amended, { measure }) => withMeasure(amended, measure), genesis),
  )
}

export function withMeasure(genesis: Genesis, measure: Amending): Genesis {
  if (measure.kind === 'parameters')
    return { ...genesis, parameters: { ...genesis.parameters, ...measure.values } }
  if (measure.kind === 'offices') return measure.changes.reduce(applyOfficeChange, genesis)
  if (measure.kind !== 'addresses') return genesis

  const validators = genesis.validators.map((validator) =>
    equalBytes(validator.publicKey, measure.validator)
      ? { ...validator, addresses: measure.addresses }
      : validator,
  )
  return { ...genesis, validators }
}

function applyOfficeChange(genesis: Genesis, { office, leaving, joining }: OfficeChange): Genesis {
  const seats = holdersOf(genesis, office)
  // Only validators have addresses.
  const seated =
    office === 'validator' ? joining : joining && { name: joining.name, publicKey: joining.publicKey }
  const newcomer = seated === undefined ? [] : [seated]
  const holders =
    leaving === undefined
      ? [...seats, ...newcomer]
      : seats.flatMap((seat) => (equalBytes(seat.publicKey, leaving) ? newcomer : [seat]))
  return { ...genesis, [`${office}s`]: holders }
}

export function holdersOf(genesis: Genesis, office: Office): readonly Party[] {
  return genesis[`${office}s`]
}

/**
 * Whether a key belongs or ever belonged to a validator. Accepted seats count even before they take effect.
 */
export function hasBeenValidator({ genesis, inside }: Amended, key: Uint8Array): boolean {
  return (
    includesKey(validatorKeysOf(genesis), key) ||
    inside.amendments.some(
      ({ measure, isAccepted }) => isAccepted && includesKey(listAddedValidatorKeys(measure), key),
    )
  )
}

/** Returns the keys of the validators that a measure adds. */
export function listAddedValidatorKeys(measure: Amending): readonly Uint8Array[] {
  if (measure.kind !== 'offices') return []
  return measure.changes.flatMap(({ office, joining }) =>
    office === 'validator' && joining !== undefined ? [joining.publicKey] : [],
  )
}

export function changesValidators(measure: Amending): boolean {
  return measure.kind === 'offices' && measure.changes.some(({ office }) => office === 'validator')
}

/** Finds the amendment that offers this key a validator's seat, if the offer is not accepted yet. */
export function awaitedSeat({ inside }: Amended, key: Uint8Array): Amendment | undefined {
  return inside.amendments.find(
    ({ measure, isAccepted }) => !isAccepted && includesKey(listAddedValidatorKeys(measure), key),
  )
}

/**
 * Returns the public keys, in order, of the validators that decide on a height. `height` may be at most two
 * above the state's head.
 */
export function validatorsAt(state: Amended, height: number): readonly Uint8Array[] {
  return validatorKeysOf(genesisAt(state, height))
}

/**
 * Returns the public keys, in order, of the validators in a genesis file, amended or not. The same genesis
 * object always gives the same array.
 */
export const validatorKeysOf: (genesis: Genesis) => readonly Uint8Array[] = memoize(({ validators }) =>
  validators.map(({ publicKey }) => publicKey),
)

/**
 * Returns the heights from `from` to `to` inclusive whose headers announce a new validator set. The list is
 * ascending, and is cut off after `max` heights.
 */
export function setEnds(
  { inside }: Pick<Amended, 'inside'>,
  from: number,
  to: number,
  max: number,
): readonly number[] {
  return inside.amendments
    .filter(({ measure, isAccepted }) => isAccepted && changesValidators(measure))
    .map(({ measure }) => measure.from - 1)
    .filter((height) => height >= from && height <= to)
    .slice(0, max)
}
