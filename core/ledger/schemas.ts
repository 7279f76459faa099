/** The compound SSZ schemas that the ledger's formats have in common. */
import * as ssz from '../base/ssz/index.ts'

/** Declares a list of hashes or public keys. */
export function hashesUpTo(limit: number): ssz.SszSchema<readonly Uint8Array[]> {
  return ssz.listOf(ssz.BYTES32, limit)
}

/** Declares a list of records. */
export function recordsUpTo<T extends object>(
  limit: number,
  fields: ssz.SszFields<NoInfer<T>>,
): ssz.SszSchema<readonly T[]> {
  return ssz.listOf(ssz.container<T>(fields), limit)
}

/** Declares a record that can be missing. */
export function optionalRecord<T extends object>(
  fields: ssz.SszFields<NoInfer<T>>,
): ssz.SszSchema<T | undefined> {
  return ssz.optional(ssz.container<T>(fields))
}

/** Makes the codec of a record. Its `decode` refuses more than `maxBytes`. */
export function recordCodec<T extends object>(
  maxBytes: number,
  fields: ssz.SszFields<NoInfer<T>>,
): ssz.SszCodec<T> {
  return ssz.codecOf(ssz.container<T>(fields), maxBytes)
}
