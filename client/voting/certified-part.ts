/**
 * The part that receipts and challenges have in common. It proves the status of a credential, and optionally
 * of a ballot, offline and from the genesis file alone. Its JSON keys, in this order: path (the light blocks
 * at which the validator set changed), header, certificate, validators (see light/way.ts), proof
 * (core/ledger/proofs/answers-ssz.ts). Encoded values are base64, and public keys are hexadecimal.
 *
 * The part contains only what is verified. Signatures beyond a quorum and additional data from a peer are
 * left out, and a file that has them is refused.
 */
import { ok, type Refusal, type Result, refuse } from '../../core/base/index.ts'
import { arrayShape, base64Shape, hashShape, type Shape } from '../../core/election/index.ts'
import {
  type BallotQuestion,
  type BallotStanding,
  type BlockHeader,
  decodeBallotProof,
  encodeBallotProof,
  verifyBallot,
} from '../../core/ledger/index.ts'
import {
  decodeLightBlock,
  encodeLightBlock,
  MAX_CERTIFICATE_BYTES,
  MAX_HEADER_BYTES,
  MAX_SMALL_PROOF_BYTES,
  MAX_VALIDATOR_KEYS,
  type SentLightBlock,
} from '../../network/index.ts'
import { verifyWay, type Way, withQuorum } from '../light/way.ts'
import { LIGHT_ANSWER_BYTES_MAX, STORED_ENDS_MAX } from '../limits.ts'
import type { ProvedBallot } from '../reads.ts'
import type { Trust } from '../types.ts'

/** The encoded fields. */
export interface CertifiedPart {
  readonly path: readonly Uint8Array[]
  readonly header: Uint8Array
  readonly certificate: Uint8Array
  readonly validators: readonly Uint8Array[]
  readonly proof: Uint8Array
}

/** The JSON shapes of the fields. */
export const CERTIFIED_PART: { readonly [K in keyof CertifiedPart]: Shape<CertifiedPart[K]> } = {
  path: arrayShape(base64Shape(LIGHT_ANSWER_BYTES_MAX), STORED_ENDS_MAX),
  header: base64Shape(MAX_HEADER_BYTES),
  certificate: base64Shape(MAX_CERTIFICATE_BYTES),
  validators: arrayShape(hashShape, MAX_VALIDATOR_KEYS),
  proof: base64Shape(MAX_SMALL_PROOF_BYTES),
}

/**
 * Why the proofs in a receipt or challenge file are refused. `Malformed` is that file's error code for
 * malformed content.
 */
export type CertifiedRefusal<Malformed extends string> = Refusal<
  Malformed | 'wrong-network' | 'no-quorum' | 'bad-proof' | 'upgrade-needed'
>

/**
 * Builds the proofs for a receipt or challenge file from a verified answer, and from the validator changes
 * since the genesis.
 */
export function certifiedPart(
  { head, proof }: Pick<ProvedBallot, 'head' | 'proof'>,
  way: Way,
  trust: Trust,
): CertifiedPart {
  const { absence, notOnBoard, notOnRoll, ...needed } = proof
  const { header, certificate } = withQuorum(head, way, trust)
  return {
    path: way.path.map(encodeLightBlock),
    header,
    certificate,
    validators: way.validators,
    proof: encodeBallotProof(needed),
  }
}

/**
 * Verifies the proofs in a receipt or challenge file. Returns the proved status of the ballot or credential,
 * and the block header that certifies it.
 */
export function verifyCertifiedPart<Malformed extends string>(
  { path, header, certificate, validators, proof: encoded }: CertifiedPart,
  question: BallotQuestion,
  trust: Trust,
  malformed: Malformed,
): Result<{ readonly header: BlockHeader; readonly standing: BallotStanding }, CertifiedRefusal<Malformed>> {
  const blocks: SentLightBlock[] = []
  for (const bytes of path) {
    const block = decodeLightBlock(bytes)
    if (!block.ok) return refuse(malformed, `path: ${block.error.detail}`)
    blocks.push(block.value)
  }
  const proof = decodeBallotProof(encoded)
  if (!proof.ok) return refuse(malformed, `proof: ${proof.error.detail}`)
  const { absence, notOnBoard, notOnRoll } = proof.value
  if (absence !== undefined || notOnBoard !== undefined || notOnRoll !== undefined)
    return refuse(malformed, 'proof: it has more than is needed')
  const head = verifyWay({ path: blocks, validators }, { header, certificate }, trust)
  if (!head.ok) {
    const { code, detail } = head.error
    if (code === 'malformed') return refuse(malformed, detail)
    return refuse(code === 'wrong-network' || code === 'upgrade-needed' ? code : 'no-quorum', detail)
  }
  const verified = verifyBallot(head.value.header.stateRoot, question, proof.value)
  if (!verified.ok) return verified
  if (verified.value === undefined) return refuse('bad-proof', 'it proves no election')
  return ok({ header: head.value.header, standing: verified.value })
}
