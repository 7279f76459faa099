/**
 * Encodes and decodes SSZ with the library @chainsafe/ssz. Each format has one {@link SszCodec}, and each
 * value has exactly one encoding. `schema.ts` says how to declare a format.
 *
 * Source: the SimpleSerialize (SSZ) specification of Ethereum's consensus layer. Deviation: decoding is
 * strict. The codec encodes each decoded value again, and refuses the input if the bytes differ.
 *
 * Merkle trees are hashed with the library's WebAssembly SHA-256. We measured it to be six times as fast as
 * the library's default hasher for many tree nodes at once, and twice as fast for a single node. The trees
 * contain only public data.
 */
import { setHasher } from '@chainsafe/persistent-merkle-tree'
import { hasher } from '@chainsafe/persistent-merkle-tree/hasher/as-sha256'
import {
  ByteVectorType,
  type CompositeType,
  ContainerType,
  type Type,
  UintNumberType,
  type ValueOf,
} from '@chainsafe/ssz'
import { AssertionFailure, assert } from '../assert.ts'
import { equalBytes } from '../bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../result.ts'
import { ByteListType, ListBasicType, ListCompositeType } from './lists.ts'

try {
  hasher.hashInto(new Uint8Array(64), new Uint8Array(32))
  setHasher(hasher)
} catch {
  // The browser has no WebAssembly, so the default hasher stays (`scripts/build/optional-webassembly.ts`).
}

/** Encodes a value. Each value has exactly one encoding. */
export type SszEncode<V> = (value: V) => Uint8Array
/** Decodes a value, or refuses the bytes as `malformed` with the reason. Never throws. */
export type SszDecode<V> = (bytes: Uint8Array) => Result<V, CodedError<'malformed'>>

export interface SszCodec<V> {
  readonly encode: SszEncode<V>
  readonly decode: SszDecode<V>
  /** SSZ `hash_tree_root`, 32 bytes. */
  readonly root: (value: V) => Uint8Array
}

/**
 * Describes the format of a value. It holds an SSZ type and two functions that convert the value to and from
 * the plain form that the library encodes.
 */
export interface SszSchema<V> {
  // biome-ignore lint/suspicious/noExplicitAny: only the two functions know the type of the plain value
  readonly type: Type<any>
  readonly toSsz: (value: V) => unknown
  /** May throw {@link SszDecodeError}. */
  // biome-ignore lint/suspicious/noExplicitAny: as above
  readonly fromSsz: (plain: any) => V
  /**
   * If this is set on the schema passed to `codecOf`, decoded byte arrays are views into the input instead of
   * copies. Each view keeps the whole input in memory, and the input must not change.
   */
  readonly reuseBytes?: true
}

/**
 * Thrown during decoding if the bytes encode no valid value. The codec converts this error to the refusal
 * `malformed`.
 */
export class SszDecodeError extends Error {
  override readonly name = 'Unreadable'
}

/**
 * Makes the codec of a schema. `decode` refuses any input longer than `maxBytes`. `encode` checks no limits;
 * see {@link checkedCodecOf}.
 */
export function codecOf<V>(
  { type, toSsz, fromSsz, ...options }: SszSchema<V>,
  maxBytes: number,
): SszCodec<V> {
  return {
    encode: (value) => type.serialize(toSsz(value)),
    decode: (bytes) => {
      if (bytes.length > maxBytes) return refuse('malformed', `${bytes.length} bytes, at most ${maxBytes}`)
      try {
        const plain = type.deserialize(bytes, options)
        return equalBytes(type.serialize(plain), bytes)
          ? ok(fromSsz(plain))
          : refuse('malformed', 'not the canonical encoding')
      } catch (error) {
        if (error instanceof AssertionFailure) throw error
        return refuse('malformed', error instanceof Error ? error.message : 'not decodable')
      }
    },
    // Copy the root, because the library returns a view of an 8 kB pool, which a stored root would keep in
    // memory.
    root: (value) => type.hashTreeRoot(toSsz(value)).slice(),
  }
}

/**
 * Like {@link codecOf}, but `encode` asserts that the value is within all limits of the schema. `what` names
 * the value in error messages.
 */
export function checkedCodecOf<V>(what: string, schema: SszSchema<V>, maxBytes: number): SszCodec<V> {
  const { type, toSsz } = schema
  return {
    ...codecOf(schema, maxBytes),
    encode: (value) => {
      const plain = toSsz(value)
      assert(isWithin(type, plain), `a ${what} is within the limits of its format`)
      const bytes = type.serialize(plain)
      assert(bytes.length <= maxBytes, `a ${what} has at most ${maxBytes} bytes`)
      return bytes
    },
  }
}

/**
 * Whether a plain value is within the limits of its type. The library does not check these limits when it
 * encodes, but silently truncates or pads the value.
 */
// biome-ignore lint/suspicious/noExplicitAny: the plain value of any type
function isWithin(type: Type<unknown>, plain: any): boolean {
  if (type instanceof ContainerType)
    return type.fieldsEntries.every(({ fieldName, fieldType }) => isWithin(fieldType, plain[fieldName]))
  if (type instanceof ByteVectorType) return plain.length === type.lengthBytes
  if (type instanceof ByteListType) return plain.length <= type.limitBytes
  if (type instanceof ListCompositeType || type instanceof ListBasicType)
    return (
      plain.length <= type.limit && plain.every((element: unknown) => isWithin(type.elementType, element))
    )
  if (type instanceof UintNumberType)
    return Number.isSafeInteger(plain) && plain >= 0 && plain < 256 ** type.byteLength
  return true
}

/** Makes a codec directly from one of the library's types, without conversions. */
// biome-ignore lint/suspicious/noExplicitAny: the library's own bound on views
export function codec<S extends Type<any> | CompositeType<any, any, any>, T = ValueOf<S>>(
  type: S,
  maxBytes: number,
): SszCodec<T> {
  return codecOf<T>({ type, toSsz: (value) => value, fromSsz: (plain) => plain }, maxBytes)
}
