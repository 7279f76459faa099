/**
 * Builds and verifies the proofs that receipt files and challenge files have in common. They prove the status
 * of a credential, and optionally of a ballot. They can be verified offline, given only the genesis file.
 *
 * The JSON keys are, in this order:
 * - path: the light blocks at which the validator set changed
 * - header, certificate, validators: see light/verify-sequential.ts
 * - proof: see core/ledger/proofs/queries-ssz.ts
 *
 * Public keys are hexadecimal, and the other values are base64.
 *
 * These fields hold only data that the verifier checks. The builder leaves out signatures beyond a quorum and
 * any extra data from a peer, and the verifier refuses a file that contains either.
 */

import { type CodedError, ok, type Result, refuse, refusePart } from '../../core/base/result.ts'
import { arrayShape, type Shape } from '../../core/election/formats/json.ts'
import { base64Shape, hashShape } from '../../core/election/formats/json-values.ts'
import type { BallotQuestion } from '../../core/ledger/proofs/queries.ts'
import { decodeBallotProof, encodeBallotProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { type BallotStanding, verifyBallot } from '../../core/ledger/proofs/verify-queries.ts'
import type { BlockHeader } from '../../core/ledger/types.ts'
import {
  MAX_CERTIFICATE_BYTES,
  MAX_HEADER_BYTES,
  MAX_SMALL_PROOF_BYTES,
  MAX_VALIDATOR_KEYS,
} from '../../network/limits.ts'
import { decodeLightBlock, encodeLightBlock, type SentLightBlock } from '../../network/messages/blocks.ts'
import { LIGHT_RESPONSE_BYTES_MAX, STORED_ENDS_MAX } from '../light/limits.ts'
import { encodeTrimmedHead, type HeaderProof, verifySequential } from '../light/verify-sequential.ts'
import type { ProvedBallot } from '../queries/certified-reads.ts'
import type { SignedHead, TrustRoot } from '../types.ts'

/** The proofs in a receipt or challenge file, each encoded as bytes. */
export interface CertifiedPart {
  readonly path: readonly Uint8Array[]
  readonly header: Uint8Array
  readonly certificate: Uint8Array
  readonly validators: readonly Uint8Array[]
  readonly proof: Uint8Array
}

/** Describes how each field of a `CertifiedPart` is written in JSON. */
export const CERTIFIED_PART: { readonly [K in keyof CertifiedPart]: Shape<CertifiedPart[K]> } = {
  path: arrayShape(base64Shape(LIGHT_RESPONSE_BYTES_MAX), STORED_ENDS_MAX),
  header: base64Shape(MAX_HEADER_BYTES),
  certificate: base64Shape(MAX_CERTIFICATE_BYTES),
  validators: arrayShape(hashShape, MAX_VALIDATOR_KEYS),
  proof: base64Shape(MAX_SMALL_PROOF_BYTES),
}

/**
 * Why the proofs in a receipt or challenge file are refused. `Malformed` is that file's error code for
 * malformed content.
 */
export type CertifiedPartRejection<Malformed extends string> = CodedError<
  Malformed | 'wrong-network' | 'no-quorum' | 'bad-proof' | 'upgrade-needed'
>

/**
 * Builds the proofs for a receipt or challenge file. The inputs are a peer's verified response and
 * `headerProof`, the changes to the validator set since genesis.
 */
export function certifiedPart(
  { head, proof }: Pick<ProvedBallot, 'head' | 'proof'>,
  headerProof: HeaderProof,
  trust: TrustRoot,
): CertifiedPart {
  const { absence, notOnBoard, notOnRoll, ...needed } = proof
  return partWith(encodeBallotProof(needed), head, headerProof, trust)
}

/** Joins any encoded proof with the head and the header proof that certify it. */
export function partWith(
  proof: Uint8Array,
  head: SignedHead,
  headerProof: HeaderProof,
  trust: TrustRoot,
): CertifiedPart {
  const { header, certificate } = encodeTrimmedHead(head, headerProof, trust)
  return {
    path: headerProof.path.map(encodeLightBlock),
    header,
    certificate,
    validators: headerProof.validators,
    proof,
  }
}

/** Verifies that the head of a part descends from the genesis. The caller verifies the part's proof. */
export function verifyPartHead<Malformed extends string>(
  { path, header, certificate, validators }: CertifiedPart,
  trust: TrustRoot,
  malformed: Malformed,
): Result<SignedHead, CertifiedPartRejection<Malformed>> {
  const blocks: SentLightBlock[] = []
  for (const bytes of path) {
    const block = decodeLightBlock(bytes)
    if (!block.ok) return refusePart(malformed, 'path', block)
    blocks.push(block.value)
  }

  const head = verifySequential({ path: blocks, validators }, { header, certificate }, trust)
  if (head.ok) return head
  const { code, detail } = head.error
  if (code === 'malformed') return refuse(malformed, detail)
  return refuse(code === 'wrong-network' || code === 'upgrade-needed' ? code : 'no-quorum', detail)
}

/**
 * Verifies the proofs in a receipt or challenge file. Returns the proved status of the ballot or credential,
 * and the block header that certifies it.
 */
export function verifyCertifiedPart<Malformed extends string>(
  part: CertifiedPart,
  query: BallotQuestion,
  trust: TrustRoot,
  malformed: Malformed,
): Result<
  { readonly header: BlockHeader; readonly standing: BallotStanding },
  CertifiedPartRejection<Malformed>
> {
  const proof = decodeBallotProof(part.proof)
  if (!proof.ok) return refusePart(malformed, 'proof', proof)
  const { absence, notOnBoard, notOnRoll } = proof.value
  if (absence !== undefined || notOnBoard !== undefined || notOnRoll !== undefined)
    return refuse(malformed, 'proof: it has more than is needed')

  const head = verifyPartHead(part, trust, malformed)
  if (!head.ok) return head

  const verified = verifyBallot(head.value.header.stateRoot, query, proof.value)
  if (!verified.ok) return verified
  if (verified.value === undefined) return refuse('bad-proof', 'it proves no election')
  return ok({ header: head.value.header, standing: verified.value })
}
