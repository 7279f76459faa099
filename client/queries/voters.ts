/** Reads many credentials of one election with one request, for a registrar who checks a long list. */
import { ok } from '../../core/base/index.ts'
import {
  type BallotQuestion,
  decodeVotersProof,
  type VotersProof,
  verifyVoters,
} from '../../core/ledger/index.ts'
import { encodeBallotRequest, encodeVotersRequest } from '../../network/index.ts'
import { RESPONSE_BYTES_MAX } from '../limits.ts'
import type { PeerQuery } from '../rpc/peer-set.ts'
import type { CertifiedVoter } from '../types.ts'
import { certifiedVoterIn } from './ballots.ts'
import {
  ballotCheck,
  type ChainReader,
  checkProof,
  type ProofCheck,
  type ProvedBallot,
  type ProvedValue,
  queryNewest,
  queryPeer,
  requireUuid,
  retryWhileLoading,
} from './certified-reads.ts'

/** Maximum number of requests that an older node gets at once. */
const AT_ONCE = 8

/** One peer's response. An older node proves the voters under several heads, and `head` is the lowest one. */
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

  const query: PeerQuery<ProvedVoters> = {
    protocol: 'voters',
    request: encodeVotersRequest({ uuid, credentials }),
    chunksMax: 1,
    bytesMax: RESPONSE_BYTES_MAX,
    check: ([chunk], peer) => checkProof(reader, chunk, peer, check),
    ofOlderNode: async (peer, signal, onProgress) => {
      const ask = (question: BallotQuestion) =>
        queryPeer(reader, peer, 'ballot', encodeBallotRequest(question), ballotCheck(question), signal)
      const value: ProvedBallot[] = []
      while (value.length < credentials.length) {
        const next = credentials.slice(value.length, value.length + AT_ONCE)
        for (const response of await Promise.all(next.map((credential) => ask({ uuid, credential })))) {
          if (!response.ok) return response
          value.push(response.value)
        }
        onProgress()
      }
      const { head } = value.reduce((a, b) => (b.head.header.height < a.head.header.height ? b : a))
      return ok({ head, value })
    },
  }

  const { value } = await retryWhileLoading(reader, () => queryNewest(reader, query))
  return value.map((proved) => certifiedVoterIn(uuid, proved))
}
