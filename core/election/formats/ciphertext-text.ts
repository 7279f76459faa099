/** Writes a ciphertext as the hashes of proofs take it. */
import { toHex } from '../../base/bytes.ts'
import type { EncodedCiphertext } from '../types.ts'

/** Formats a ciphertext as proofs hash it. */
export function formatCiphertext({ alpha, beta }: EncodedCiphertext): string {
  return `${toHex(alpha)},${toHex(beta)}`
}
