/**
 * Extracts the factor proofs from a certified record, so that they can be saved beside the archive. Factor
 * proofs are additional proofs that trustees give for their partial decryptions.
 */
import { concat } from '../../core/base/bytes.ts'
import { encodeProofsFile, type FactorProofs } from '../../core/election/audit/proofs-file.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'

/**
 * Returns the factor proofs of an election's decryptions, or undefined if there are none. Elections before
 * protocol version 4 have none.
 */
export function factorProofsOf({
  draft,
  electionHash,
  safeguards,
}: ElectionRecord): FactorProofs | undefined {
  const proofs = safeguards?.factorProofs ?? []
  return electionHash === undefined || proofs.length === 0
    ? undefined
    : { uuid: draft.uuid, electionHash, proofs }
}

/**
 * Returns the content of the proofs file, which an audit reads along with the archive. Undefined if the
 * election has no proofs. `limitProofs` comes from the export of the archive.
 */
export function proofsFileOf(
  record: ElectionRecord,
  limitProofs: Uint8Array = new Uint8Array(),
): Uint8Array | undefined {
  const { draft, electionHash } = record
  const proofs = factorProofsOf(record)?.proofs ?? []
  if (electionHash === undefined || proofs.length + limitProofs.length === 0) return undefined
  return concat(encodeProofsFile({ uuid: draft.uuid, electionHash, proofs }), limitProofs)
}
