/** Encodes and decodes the compact (SSZ) form of partial decryptions. */
import { type CodedError, type Result, refuse } from '../../base/result.ts'
import { codecOf, SszDecodeError, type SszSchema } from '../../base/ssz/codec.ts'
import { BYTES32, container, converted, fixedBytes, listOf } from '../../base/ssz/schema.ts'
import { MAX_CHOICES, MAX_DECRYPTION_BYTES, MAX_QUESTIONS } from '../limits.ts'
import type { PartialDecryption, Proof } from '../types.ts'
import { type CompactEncode, decodeProof, encodeProof, PROOF_BYTES } from './compact.ts'

const PROOF: SszSchema<Proof> = converted(fixedBytes(PROOF_BYTES), encodeProof, (bytes) => {
  const proof = decodeProof(bytes)
  if (proof === undefined) throw new SszDecodeError('a scalar is not reduced modulo the order')
  return proof
})
const tableSchema = <V>(element: SszSchema<V>): SszSchema<readonly (readonly V[])[]> =>
  listOf(listOf(element, MAX_CHOICES), MAX_QUESTIONS)
const CODEC = codecOf(
  container<PartialDecryption>({ factors: tableSchema(BYTES32), proofs: tableSchema(PROOF) }),
  MAX_DECRYPTION_BYTES,
)

export const encodePartialDecryption: CompactEncode<PartialDecryption> = CODEC.encode

/**
 * Decodes a partial decryption, and checks that its scalars are less than the group order. Checks neither its
 * points nor its proofs.
 */
export function decodePartialDecryption(
  bytes: Uint8Array,
): Result<PartialDecryption, CodedError<'decryption-malformed'>> {
  const decoded = CODEC.decode(bytes)
  return decoded.ok ? decoded : refuse('decryption-malformed', decoded.error.detail)
}
