/**
 * Building blocks for declaring SSZ formats. Each format is declared once, as a {@link SszSchema}. A schema
 * holds the SSZ type of a value, and converts the value for both encoding and decoding:
 *
 *     import * as ssz from '../base/ssz/index.ts'
 *     interface Party { readonly name: string; readonly publicKey: Uint8Array; readonly weight?: bigint }
 *     const PARTY: ssz.Schema<Party> = ssz.container({
 *       name: ssz.textUpTo(64),
 *       publicKey: ssz.BYTES32,
 *       weight: ssz.optional(ssz.BIG_UINT64),
 *     })
 *     const parties: ssz.Codec<readonly Party[]> = ssz.codecOf(ssz.listOf(PARTY, 100), MAX_PARTIES_BYTES)
 *     export const encodeParties: ssz.Encode<readonly Party[]> = parties.encode
 *     export const decodeParties: ssz.Decode<readonly Party[]> = parties.decode
 *
 * Fields are encoded in the order in which they are declared. The compiler checks them against the interface.
 * If a value has a different shape from its encoding, use {@link converted} to add a conversion function for
 * each direction. The function for decoding can refuse a value by throwing {@link SszDecodeError}.
 *
 * A text is encoded as a list of its UTF-8 bytes. An optional value is encoded as a list of at most one
 * element, because the SSZ specification has not finalised its own optional type.
 */
import {
  BooleanType,
  ByteVectorType,
  type ByteViews,
  ContainerType,
  type Type,
  UintBigintType,
  UintNumberType,
  VectorCompositeType,
} from '@chainsafe/ssz'
import { assert } from '../assert.ts'
import { fromUtf8, utf8 } from '../bytes.ts'
import { memoize } from '../memoize.ts'
import { SszDecodeError, type SszSchema } from './codec.ts'
import { ByteListType, ListBasicType, ListCompositeType } from './lists.ts'

/** A schema for each property of `T`, in encoding order. An absent property is treated as `undefined`. */
export type SszFields<T> = { readonly [K in keyof T]-?: SszSchema<T[K]> }

const same = <V>(value: V): V => value
const plain = <V>(type: Type<V>): SszSchema<V> => ({ type, toSsz: same, fromSsz: same })

/**
 * Reads numbers above 2^53 - 1, which the library refuses. Each release must accept the same transactions, and
 * the ledger's own rules limit these numbers.
 */
class WideNumberType extends UintNumberType {
  override value_deserializeFromBytes({ dataView }: ByteViews, start: number, end: number): number {
    this.assertValidSize(end - start)
    return dataView.getUint32(start + 4, true) * 2 ** 32 + dataView.getUint32(start, true)
  }
}

export const BOOLEAN: SszSchema<boolean> = plain(new BooleanType())
export const UINT8: SszSchema<number> = plain(new UintNumberType(1))
export const UINT16: SszSchema<number> = plain(new UintNumberType(2))
export const UINT32: SszSchema<number> = plain(new UintNumberType(4))
/**
 * A number of 8 bytes. Unlike {@link SAFE_UINT64}, it also decodes values above 2^53 - 1, although they lose
 * precision.
 */
export const UINT64: SszSchema<number> = plain(new WideNumberType(8))
export const BIG_UINT64: SszSchema<bigint> = plain(new UintBigintType(8))
/** A number of 8 bytes. Values above 2^53 - 1 are refused. */
export const SAFE_UINT64: SszSchema<number> = converted(UINT64, same, (value) => {
  if (!Number.isSafeInteger(value)) throw new SszDecodeError('a number is out of range')
  return value
})
/** A hash or a public key. */
export const BYTES32: SszSchema<Uint8Array> = fixedBytes(32)

export function fixedBytes(length: number): SszSchema<Uint8Array> {
  return plain<Uint8Array>(new ByteVectorType(length))
}

export function bytesUpTo(limit: number): SszSchema<Uint8Array> {
  return plain<Uint8Array>(new ByteListType(limit))
}

/** Declares a text of at most `limit` bytes of UTF-8. */
export function textUpTo(limit: number): SszSchema<string> {
  return converted(bytesUpTo(limit), utf8, (bytes) => {
    const text = fromUtf8(bytes)
    if (text === undefined) throw new SszDecodeError('a text is not UTF-8')
    return text
  })
}

/**
 * Declares a value that is one of `names`, encoded as one byte: the name's index plus `first`. `what` names
 * the value in error messages.
 */
export function oneOf<N extends string>(what: string, names: readonly N[], first = 0): SszSchema<N> {
  return converted(
    UINT8,
    (name: N) => names.indexOf(name) + first,
    (number) => {
      const name = names[number - first]
      if (name === undefined) throw new SszDecodeError(`no ${what} is numbered ${number}`)
      return name
    },
  )
}

export function listOf<V>({ type, toSsz, fromSsz }: SszSchema<V>, limit: number): SszSchema<readonly V[]> {
  return {
    type: type.isBasic
      ? new ListBasicType(type as never, limit)
      : new ListCompositeType(type as never, limit),
    toSsz: toSsz === same ? same : (values) => values.map(toSsz),
    fromSsz: fromSsz === same ? same : (values) => values.map(fromSsz),
  }
}

/** Declares a vector of exactly `length` elements. The elements must not be numbers. */
export function vectorOf<V>(element: SszSchema<V>, length: number): SszSchema<readonly V[]> {
  return { ...listOf(element, length), type: new VectorCompositeType(element.type as never, length) }
}

export function optional<V>(element: SszSchema<V>): SszSchema<V | undefined> {
  return converted(
    listOf(element, 1),
    (value) => (value === undefined ? [] : [value]),
    ([value]) => value,
  )
}

/**
 * Declares a record. TypeScript infers its type from the context; otherwise write `container<Party>({...})`.
 */
export function container<T extends object>(fields: SszFields<NoInfer<T>>, isRootKept = false): SszSchema<T> {
  const entries = Object.entries(fields) as [keyof T & string, SszSchema<unknown>][]
  const types = Object.fromEntries(entries.map(([name, { type }]) => [name, type]))

  return {
    // Errors show this name. The library's default name would list all fields.
    type: new ContainerType(types, { typeName: 'record', cachePermanentRootStruct: isRootKept }),
    toSsz: entries.every(([, { toSsz }]) => toSsz === same)
      ? same
      : (value) => {
          const encoded: Record<string, unknown> = {}
          for (const [name, { toSsz }] of entries) encoded[name] = toSsz(value[name])
          return encoded
        },
    fromSsz: entries.every(([, { fromSsz }]) => fromSsz === same)
      ? same
      : (decoded) => {
          const value: Partial<Record<keyof T, unknown>> = {}
          for (const [name, { fromSsz }] of entries) {
            const property = fromSsz(decoded[name])
            if (property !== undefined) value[name] = property
          }
          return value as T
        },
  }
}

/**
 * Declares an immutable record whose Merkle root is computed only once for each object.
 *
 * At least one field must need a conversion, as a text field does. The library caches the root in the object
 * that it hashes, which is the converted copy. Without a conversion there is no copy, so the library would
 * write into the original object.
 */
export function constant<T extends object>(fields: SszFields<NoInfer<T>>): SszSchema<T> {
  const schema = container<T>(fields, true)
  assert(schema.toSsz !== same, 'the root is not stored in the value itself')
  return { ...schema, toSsz: memoize(schema.toSsz) }
}

/**
 * Declares a value that is converted with `to` and then encoded with another schema. `back` reverses the
 * conversion, and may throw {@link SszDecodeError}.
 */
export function converted<V, W>(
  schema: SszSchema<W>,
  to: (value: V) => W,
  back: (encoded: W) => V,
): SszSchema<V> {
  const { type, toSsz, fromSsz } = schema
  return { type, toSsz: (value) => toSsz(to(value)), fromSsz: (decoded) => back(fromSsz(decoded)) }
}
