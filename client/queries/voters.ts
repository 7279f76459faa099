/** Reads many credentials of one election with one request, for a registrar who checks a long list. */
import { ok } from '../../core/base/result.ts'
import type { VotersProof } from '../../core/ledger/proofs/queries.ts'
import { decodeVotersProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { verifyVoters } from '../../core/ledger/proofs/verify-queries.ts'
import { encodeVotersRequest } from '../../network/messages/queries.ts'
import type { CertifiedVoter } from '../types.ts'
import { certifiedVoterIn } from './ballots.ts'
import {
  type ChainReader,
  confirmDisposal,
  type ProofCheck,
  type ProvedBallot,
  type ProvedValue,
  queryProved,
  requireUuid,
  retryWhileLoading,
} from './certified-reads.ts'

/** One peer's response. */
type ProvedVoters = ProvedValue<readonly Omit<ProvedBallot, 'proof'>[]>

/** Like `readVoter`, for 1 to `MAX_PROVED_VOTERS` public credentials. Keeps their order. */
export async function readVoters(
  reader: ChainReader,
  uuid: string,
  credentials: readonly Uint8Array[],
): Promise<readonly CertifiedVoter[]> {
  requireUuid(uuid)
  const check: ProofCheck<VotersProof, ProvedVoters['value']> = {
    decode: decodeVotersProof,
    verify: (head, proof) => {
      const verified = verifyVoters(head.header.stateRoot, uuid, credentials, proof)
      return verified.ok ? ok(credentials.map((_, i) => ({ head, value: verified.value?.[i] }))) : verified
    },
  }

  const request = encodeVotersRequest({ uuid, credentials })
  const reading = retryWhileLoading(reader, () => queryProved(reader, 'voters', request, check))
  const { value } = await confirmDisposal(reader, uuid, reading)
  return value.map((proved) => certifiedVoterIn(uuid, proved))
}
