/**
 * Encodes, decodes and verifies certificates. A certificate is a quorum of commits for one block, and proves
 * to any third party that the block is final. Decoding a certificate does not verify it.
 */

import { toHex } from '../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../core/base/result.ts'
import * as ssz from '../core/base/ssz/index.ts'
import { SIGNATURE_BYTES } from '../core/crypto/signatures.ts'
import { verifySigned } from './authenticate.ts'
import { MAX_VALIDATORS } from './limits.ts'
import { quorum } from './quorum.ts'
import { blockIdBytes, findStatementFormError } from './statement.ts'
import type { Certificate, StatementOf, ValidatorSet } from './types.ts'

/**
 * Maximum size of a certificate: the height, round and block id, one SSZ offset, and an index and a signature
 * for each validator.
 */
export const MAX_CERTIFICATE_BYTES: number = 8 + 4 + 32 + 4 + MAX_VALIDATORS * (2 + SIGNATURE_BYTES)

const certificates: ssz.SszCodec<Certificate> = ssz.codecOf(
  ssz.container<Certificate>({
    height: ssz.UINT64,
    round: ssz.UINT32,
    blockId: ssz.converted(ssz.BYTES32, blockIdBytes, toHex),
    signatures: ssz.listOf(
      ssz.container<Certificate['signatures'][number]>({
        validator: ssz.UINT16,
        signature: ssz.fixedBytes(SIGNATURE_BYTES),
      }),
      MAX_VALIDATORS,
    ),
  }),
  MAX_CERTIFICATE_BYTES,
)

/** Encodes a certificate. Its fields must be valid, as they are after `finalise` or `verifyCertificate`. */
export const encodeCertificate: ssz.SszEncode<Certificate> = certificates.encode
export const decodeCertificate: ssz.SszDecode<Certificate> = certificates.decode

/**
 * Verifies that a quorum signed a commit for this block in this round [R1] [R11]. The signers' indexes must
 * be in ascending order, so that no validator counts twice.
 */
export function verifyCertificate(
  certificate: Certificate,
  validators: ValidatorSet,
  networkId: Uint8Array,
): Result<void, CodedError<'no-quorum' | 'unknown-validator' | 'bad-signature' | 'not-ascending'>> {
  const { height, round, blockId, signatures } = certificate
  const needed = quorum(validators.keys.length)
  if (signatures.length < needed)
    return refuse('no-quorum', `${signatures.length} signatures, ${needed} needed`)

  let previous = -1
  for (const { validator } of signatures) {
    if (validator <= previous) return refuse('not-ascending', `validator ${validator} follows ${previous}`)
    previous = validator
  }

  const statement: StatementOf<'commit'> = { kind: 'commit', height, round, blockId }
  const error = findStatementFormError(statement)
  if (error !== undefined) return refuse('bad-signature', error)
  for (const { validator, signature } of signatures) {
    const checked = verifySigned({ statement, validator, signature }, validators, networkId)
    if (!checked.ok) return checked
  }
  return ok(undefined)
}
