/**
 * Builds and verifies the proof that a printed declaration carries. Like a receipt, it is verified offline
 * with the genesis file. It has the certified records of its elections, the validators' decisions (for the
 * names of the signers), and the transactions with the votes of any large count.
 *
 * The maker of a proof chooses its blocks. So a verifier demands that none is older than a declaration in it:
 * an older block could lack the copy of an electorate, or the name of a successor.
 */

import { equalBytes } from '../../core/base/bytes.ts'
import { maxOf } from '../../core/base/collections.ts'
import { collect } from '../../core/base/lists.ts'
import { ok, type Result, refuse, refusePart } from '../../core/base/result.ts'
import { arrayShape, objectShape, type Shape } from '../../core/election/formats/json.ts'
import { base64Shape } from '../../core/election/formats/json-values.ts'
import { MAX_TRANSACTION_BYTES } from '../../core/ledger/limits.ts'
import type { GovernanceProof } from '../../core/ledger/proofs/proofs.ts'
import {
  decodeElectionProof,
  decodeGovernanceProof,
  encodeElectionProof,
  encodeGovernanceProof,
} from '../../core/ledger/proofs/queries-ssz.ts'
import { verifyGovernance, verifyRecord } from '../../core/ledger/proofs/verify-proofs.ts'
import { verifyElection } from '../../core/ledger/proofs/verify-queries.ts'
import {
  decodeTransaction,
  encodeTransaction,
  transactionId,
} from '../../core/ledger/transactions/transaction-ssz.ts'
import type { Ceremony, ElectionRecord } from '../../core/ledger/types.ts'
import { MAX_PROOF_BYTES } from '../../network/limits.ts'
import { encodeUuid } from '../../network/messages/queries.ts'
import { orThrow, PsephosError } from '../error.ts'
import { DECLARATION_PARTS_MAX } from '../limits.ts'
import {
  type ChainReader,
  electionCheck,
  queryProved,
  requireElection,
  votesPiecesOf,
  withPieces,
} from '../queries/certified-reads.ts'
import { certifiedGenesis } from '../queries/offices.ts'
import { readTransaction } from '../queries/transactions.ts'
import { provingBlock } from '../records/proving-block.ts'
import type { ProvingBlock } from '../records/types.ts'
import type { CertifiedGenesis, SignedHead, TrustRoot } from '../types.ts'
import {
  CERTIFIED_PART,
  type CertifiedPart,
  type CertifiedPartRejection,
  partWith,
  verifyPartHead,
} from '../voting/certified-part.ts'

export interface DeclarationProof {
  readonly elections: readonly CertifiedPart[]
  readonly offices: CertifiedPart
  /** Encoded transactions. */
  readonly votes: readonly Uint8Array[]
}

const PART: Shape<CertifiedPart> = objectShape({ ...CERTIFIED_PART, proof: base64Shape(MAX_PROOF_BYTES) })

export const DECLARATION_PROOF: Shape<DeclarationProof> = objectShape({
  elections: arrayShape(PART, DECLARATION_PARTS_MAX, 1),
  offices: PART,
  votes: arrayShape(base64Shape(MAX_TRANSACTION_BYTES), DECLARATION_PARTS_MAX),
})

/** An election's record, and the block that certifies it. */
export interface ProvedElection {
  readonly record: ElectionRecord
  readonly block: ProvingBlock
  /** The position in the list of all elections. */
  readonly position?: number
  /** Only the proof in a report has it. */
  readonly ceremony?: Ceremony | undefined
}

export interface ProvedElections {
  readonly elections: readonly ProvedElection[]
  readonly genesis: CertifiedGenesis
}

type Verified<T> = Result<T, CertifiedPartRejection<'declaration-malformed'>>

/** Reads these elections with all that is needed to verify them offline. */
export async function readDeclarationProof(
  reader: ChainReader,
  uuids: readonly string[],
  hasCeremonies = false,
): Promise<DeclarationProof> {
  const certifyPart = async (proof: Uint8Array, head: SignedHead): Promise<CertifiedPart> =>
    partWith(proof, head, orThrow(await reader.light.fetchCompleteHeaderProof(head)), reader.trust)

  const elections: CertifiedPart[] = []
  const votes: Uint8Array[] = []
  for (const uuid of uuids) {
    const proved = await queryProved(reader, 'election', encodeUuid(uuid), electionCheck(uuid))
    const { record } = requireElection(uuid, proved)
    const proof = hasCeremonies ? proved.proof : { record: proved.proof.record! }
    elections.push(await certifyPart(encodeElectionProof(proof), proved.head))
    for (const id of votesPiecesOf(record)) {
      const piece = await readTransaction(reader, id)
      if (piece === undefined)
        throw new PsephosError('untrusted-answer', `no peer shows the votes of ${uuid}`)
      votes.push(encodeTransaction(piece))
    }
  }

  const { head, proof } = await queryProved(reader, 'governance', new Uint8Array(0), {
    decode: decodeGovernanceProof,
    verify: ({ header }, answer: GovernanceProof) => verifyGovernance(header, answer),
  })
  return { elections, offices: await certifyPart(encodeGovernanceProof(proof), head), votes }
}

/** Verifies a proof offline, and returns its elections. Safe to call with hostile input. */
export function verifyDeclarationProof(proof: DeclarationProof, trust: TrustRoot): Verified<ProvedElections> {
  const genesis = verifyOffices(proof.offices, trust)
  if (!genesis.ok) return genesis

  const elections: ProvedElection[] = []
  for (const part of proof.elections) {
    const head = verifyPartHead(part, trust, 'declaration-malformed')
    if (!head.ok) return head

    const decoded = decodeElectionProof(part.proof)
    if (!decoded.ok || decoded.value.record === undefined)
      return refuse('declaration-malformed', 'it has no record of an election')
    const bare = verifyRecord(head.value.header.stateRoot, decoded.value.record)
    if (!bare.ok) return refusePart('bad-proof', 'record', bare)

    const record = withVotesFrom(proof.votes, bare.value)
    if (!record.ok) return record
    const whole =
      decoded.value.ceremony &&
      verifyElection(head.value.header.stateRoot, bare.value.draft.uuid, decoded.value)
    elections.push({
      record: record.value,
      block: provingBlock(head.value, genesis.value),
      position: decoded.value.record.index,
      ceremony: whole?.ok ? whole.value?.ceremony : undefined,
    })
  }

  const declaredAt = maxOf(elections, ({ record }) => record.ending?.declaration?.time ?? 0)
  return [genesis.value, ...elections.map(({ block }) => block)].every(({ time }) => time >= declaredAt)
    ? ok({ elections, genesis: genesis.value })
    : refuse('bad-proof', 'a part of it is older than the declaration')
}

function verifyOffices(part: CertifiedPart, trust: TrustRoot): Verified<CertifiedGenesis> {
  const head = verifyPartHead(part, trust, 'declaration-malformed')
  if (!head.ok) return head

  const { header } = head.value
  const decoded = decodeGovernanceProof(part.proof)
  const proved = decoded.ok ? verifyGovernance(header, decoded.value) : decoded
  if (!proved.ok) return refusePart('bad-proof', 'offices', proved)
  return ok(certifiedGenesis(trust.genesis, { ...header, amendments: proved.value.amendments }))
}

function withVotesFrom(votes: readonly Uint8Array[], record: ElectionRecord): Verified<ElectionRecord> {
  const ids = record.result === undefined ? [] : votesPiecesOf(record)
  if (ids.length === 0) return ok(withPieces(record, []))

  const pieces = votes.flatMap((bytes) => {
    const decoded = decodeTransaction(bytes)
    if (!decoded.ok || decoded.value.kind !== 'mixingPiece') return []
    return [{ id: transactionId(decoded.value), content: decoded.value.content }]
  })

  const contents = collect(ids, (id) => pieces.find((piece) => equalBytes(piece.id, id))?.content)
  return contents.length === ids.length
    ? ok(withPieces(record, contents))
    : refuse('bad-proof', `it lacks certified votes of ${record.draft.uuid}`)
}
