/**
 * Encodes points and proofs in their compact binary form, one after the other. A point takes 32 bytes. A
 * proof takes 64: the challenge, then the response, both big-endian. Each value has only one encoding,
 * because points must be canonical and scalars must be less than the group order. Decoding checks that points
 * are in the group, but does not verify proofs.
 */
import { bigEndian, concat, concatAll, toBigEndian } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { encodePoint, ORDER, POINT_BYTES, type Point, SCALAR_BYTES } from '../../crypto/group.ts'
import { decodePoint } from '../../crypto/points.ts'
import type { Proof } from '../types.ts'

export const PROOF_BYTES: number = 2 * SCALAR_BYTES

export function encodeProof({ challenge, response }: Proof): Uint8Array {
  return concat(toBigEndian(challenge, SCALAR_BYTES), toBigEndian(response, SCALAR_BYTES))
}

/**
 * Decodes a proof. Returns undefined unless there are 64 bytes and both scalars are less than the group
 * order.
 */
export function decodeProof(bytes: Uint8Array): Proof | undefined {
  if (bytes.length !== PROOF_BYTES) return undefined
  const challenge = bigEndian(bytes.subarray(0, SCALAR_BYTES))
  const response = bigEndian(bytes.subarray(SCALAR_BYTES))
  return challenge < ORDER && response < ORDER ? { challenge, response } : undefined
}

export type CompactEncode<T> = (value: T) => Uint8Array
/** A decoder that refuses invalid bytes with the code C. Never throws. */
export type CompactDecode<T, C extends string> = (bytes: Uint8Array) => Result<T, CodedError<C>>

type Fields = Readonly<Record<string, 'point' | 'proof'>>
type Value<F extends Fields> = { readonly [K in keyof F]: F[K] extends 'point' ? Point : Proof }

/**
 * Builds an encoder and a decoder for a record of points and proofs. If the decoder refuses its input, the
 * refusal has the given `code`, and its message calls the record `what`.
 */
export function compactForm<const F extends Fields, C extends string>(
  what: string,
  code: C,
  fields: F,
): {
  readonly bytes: number
  readonly encode: CompactEncode<Value<F>>
  readonly decode: CompactDecode<Value<F>, C>
} {
  let length = 0
  const parts = Object.entries(fields).map(([name, kind]) => {
    const from = length
    length += kind === 'point' ? POINT_BYTES : PROOF_BYTES
    return { name, kind, from, to: length }
  })

  return {
    bytes: length,
    encode: (value: Readonly<Record<string, Point | Proof>>) =>
      concatAll(
        parts.map(({ name }) => {
          const part = value[name]!
          return 'challenge' in part ? encodeProof(part) : encodePoint(part)
        }),
      ),
    decode: (bytes) => {
      if (bytes.length !== length) return refuse(code, `a ${what} has ${length} bytes, not ${bytes.length}`)
      const value: Record<string, Point | Proof> = {}
      for (const { name, kind, from, to } of parts) {
        const part = bytes.subarray(from, to)
        const point = kind === 'point' ? decodePoint(part) : undefined
        if (point?.ok === false) return refuse(code, `${name}: ${point.error.detail}`)
        const decoded = point?.value ?? decodeProof(part)
        if (decoded === undefined) return refuse(code, `${name}: a scalar is not reduced modulo the order`)
        value[name] = decoded
      }
      return ok(value as Value<F>)
    },
  }
}
