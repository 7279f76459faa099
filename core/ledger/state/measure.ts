/**
 * Defines and encodes the measures that validators can decide. Every measure names the height at which it
 * takes effect, `from`.
 *
 * Other formats embed a measure as opaque bytes (its kind, then its body), so adding a kind of measure does
 * not change those formats.
 */
import { concat } from '../../base/bytes.ts'
import { ok, refuse } from '../../base/result.ts'
import * as ssz from '../../base/ssz/index.ts'
import * as limits from '../limits.ts'
import { PARAMETER_NAMES } from '../parameters.ts'
import { CHANGE_REASON } from '../record/changes-ssz.ts'
import { optionalRecord, recordCodec, recordsUpTo } from '../schemas.ts'
import type { GenesisValidator, Parameters } from '../types.ts'

/**
 * The offices. The genesis file has a list of holders for each. An office is encoded as its index, so never
 * reorder them.
 */
export const OFFICES = ['validator', 'administrator', 'registrar', 'trustee'] as const
export type Office = (typeof OFFICES)[number]

/**
 * A change of one seat: its holder leaves, a new holder joins, or both. A replacement takes the old holder's
 * position in the list.
 */
export interface OfficeChange {
  readonly office: Office
  readonly leaving?: Uint8Array
  /** The new holder. It has network addresses only if the office is that of validator. */
  readonly joining?: GenesisValidator
  /** Set if a trustee only gets a new key, so that the old one finishes the elections that name it. */
  readonly isRotation?: true
}

export type Measure =
  /** Protocol version `version` is in force from height `from` on. */
  { readonly kind: 'upgrade'; readonly version: number; readonly from: number } | Amending

/** Removes pieces of a file from all nodes (record/removals.ts). */
export interface FileRemoval {
  readonly kind: 'removeFile'
  /** An election that names the file, so that the validators can look at it. */
  readonly uuid: string
  /** Its `fileId`. */
  readonly file: Uint8Array
  /** The SHA-256 of each piece to remove, at most `MAX_REMOVED_PIECES`. */
  readonly pieces: readonly Uint8Array[]
  readonly reason: string
  readonly from: number
}

/** Lifts the hold of another party (disposal/holds.ts). */
export interface HoldLifting {
  readonly kind: 'liftHold'
  readonly uuid: string
  readonly holder: Uint8Array
  /** The number of that key's holds on the election, with this one. */
  readonly number: number
  readonly reason: string
  readonly from: number
}

/** Measures that the state keeps as amendments. All but the first two amend the genesis file. */
export type Amending =
  | FileRemoval
  | HoldLifting
  | {
      readonly kind: 'offices'
      readonly changes: readonly OfficeChange[]
      readonly from: number
      /** Set if `from` is only the latest height, and the measure may take effect earlier (rule G7). */
      readonly isLatest?: true
    }
  | { readonly kind: 'parameters'; readonly values: Partial<Parameters>; readonly from: number }
  /** A validator's new addresses. In a motion, `from` is the height of the head that its author has seen. */
  | {
      readonly kind: 'addresses'
      readonly validator: Uint8Array
      readonly addresses: readonly string[]
      readonly from: number
    }

const UUID = ssz.textUpTo(limits.MAX_UUID_LENGTH)
const ADDRESSES = ssz.listOf(ssz.textUpTo(limits.MAX_ADDRESS_LENGTH), limits.MAX_ADDRESSES)

type EncodedChange = Pick<OfficeChange, 'leaving' | 'joining'> & { readonly office: Office | 'rotation' }

/** A trustee's rotation is encoded like a further office. */
const CHANGE: ssz.SszSchema<OfficeChange> = ssz.converted(
  ssz.container<EncodedChange>({
    office: ssz.oneOf('office', [...OFFICES, 'rotation']),
    leaving: ssz.optional(ssz.BYTES32),
    joining: optionalRecord({
      name: ssz.textUpTo(limits.MAX_NAME_BYTES),
      publicKey: ssz.BYTES32,
      addresses: ADDRESSES,
    }),
  }),
  ({ isRotation, ...change }): EncodedChange => (isRotation ? { ...change, office: 'rotation' } : change),
  ({ office, ...seat }): OfficeChange =>
    office === 'rotation' ? { office: 'trustee', ...seat, isRotation: true } : { office, ...seat },
)

/** Parameters are encoded as a list of pairs (index in `PARAMETER_NAMES`, value), ascending by index. */
const PARAMETERS: ssz.SszSchema<Partial<Parameters>> = ssz.converted(
  recordsUpTo<{ readonly parameter: number; readonly value: number }>(PARAMETER_NAMES.length, {
    parameter: ssz.UINT8,
    value: ssz.UINT32,
  }),
  (parameters) =>
    PARAMETER_NAMES.flatMap((name, parameter) => {
      const value = parameters[name]
      return value === undefined ? [] : [{ parameter, value }]
    }),
  (values) => {
    const parameters: { -readonly [K in keyof Parameters]?: number } = {}
    for (const [i, { parameter, value }] of values.entries()) {
      const name = PARAMETER_NAMES[parameter]
      if (name === undefined) throw new ssz.SszDecodeError(`no parameter is numbered ${parameter}`)
      const previous = values[i - 1]
      if (previous !== undefined && previous.parameter >= parameter)
        throw new ssz.SszDecodeError('parameters out of order')
      parameters[name] = value
    }
    return parameters
  },
)

type Body<K extends Measure['kind']> = Omit<Extract<Measure, { readonly kind: K }>, 'kind' | 'isLatest'>
const createMeasureBodyCodec = <T extends object>(fields: ssz.SszFields<NoInfer<T>>): ssz.SszCodec<T> =>
  recordCodec<T>(limits.MAX_MEASURE_BYTES - 1, fields)

const BODIES: { readonly [K in Measure['kind']]: ssz.SszCodec<Body<K>> } = {
  upgrade: createMeasureBodyCodec({ version: ssz.UINT16, from: ssz.SAFE_UINT64 }),
  offices: createMeasureBodyCodec({
    changes: ssz.listOf(CHANGE, limits.MAX_OFFICE_CHANGES),
    from: ssz.SAFE_UINT64,
  }),
  parameters: createMeasureBodyCodec({ values: PARAMETERS, from: ssz.SAFE_UINT64 }),
  addresses: createMeasureBodyCodec({ validator: ssz.BYTES32, addresses: ADDRESSES, from: ssz.SAFE_UINT64 }),
  removeFile: createMeasureBodyCodec({
    uuid: UUID,
    file: ssz.BYTES32,
    pieces: ssz.listOf(ssz.BYTES32, limits.MAX_REMOVED_PIECES),
    reason: CHANGE_REASON,
    from: ssz.SAFE_UINT64,
  }),
  liftHold: createMeasureBodyCodec({
    uuid: UUID,
    holder: ssz.BYTES32,
    number: ssz.UINT16,
    reason: CHANGE_REASON,
    from: ssz.SAFE_UINT64,
  }),
}
/** The order determines a measure's first byte, so add new kinds at the end and never remove one. */
const KINDS: readonly Measure['kind'][] = [
  'upgrade',
  'offices',
  'parameters',
  'addresses',
  'offices',
  'removeFile',
  'liftHold',
]
const FIRST_KIND = 1
/** The first byte of a change of offices with `isLatest`. */
const LATEST_OFFICES = 5

/** Whether a measure may take effect before its height. */
export function canTakeEffectEarly(measure: Measure): boolean {
  return measure.kind === 'offices' && measure.isLatest === true
}

export function encodeMeasure(measure: Measure): Uint8Array {
  const kindByte = canTakeEffectEarly(measure) ? LATEST_OFFICES : KINDS.indexOf(measure.kind) + FIRST_KIND
  return concat(Uint8Array.of(kindByte), BODIES[measure.kind].encode(measure as never))
}

export const decodeMeasure: ssz.SszDecode<Measure> = (bytes) => {
  const kind = KINDS[(bytes[0] ?? 0) - FIRST_KIND]
  if (kind === undefined) return refuse('malformed', `no kind of measure is numbered ${bytes[0] ?? 'so'}`)

  const body = BODIES[kind].decode(bytes.slice(1))
  if (!body.ok) return body

  const measure = { kind, ...body.value }
  return ok((bytes[0] === LATEST_OFFICES ? { ...measure, isLatest: true } : measure) as Measure)
}

export const MEASURE: ssz.SszSchema<Measure> = ssz.converted(
  ssz.bytesUpTo(limits.MAX_MEASURE_BYTES),
  encodeMeasure,
  (bytes) => {
    const measure = decodeMeasure(bytes)
    if (!measure.ok) throw new ssz.SszDecodeError(measure.error.detail)
    return measure.value
  },
)
