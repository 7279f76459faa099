/**
 * Finds a `HeaderProof`: the data that is needed to verify a head offline (see `verify-sequential.ts`). The
 * store might not have a complete `HeaderProof`, because a peer can prove a head without sending the blocks
 * at which the validator set changed. If the stored `HeaderProof` is incomplete, the client asks peers for
 * the part above its checkpoint.
 */
import { ok, type Result } from '../../core/base/result.ts'
import type { PeerName } from '../../network/types.ts'
import type { ClientError } from '../error.ts'
import { createNoResponseError, type PeerQuery, type PeerSet } from '../rpc/peer-set.ts'
import type { SignedHead, TrustRoot } from '../types.ts'
import { checkpointHeadOrGenesis } from './checkpoint.ts'
import { STORED_ENDS_MAX } from './limits.ts'
import {
  buildHeaderProof,
  encodeTrimmedHead,
  type HeaderProof,
  verifySequential,
} from './verify-sequential.ts'
import {
  createLightBlockQuery,
  decodeLightTrace,
  headOfTrace,
  type LightBlockProvider,
  verifySkipping,
} from './verify-skipping.ts'

/**
 * Returns `stored` if it leads from the genesis to the head. Otherwise asks peers for a `HeaderProof` that
 * does.
 */
export async function completeHeaderProof(
  head: SignedHead,
  stored: HeaderProof,
  trust: TrustRoot,
  peers: Pick<PeerSet, 'query'>,
  providerFor: (peer: PeerName) => LightBlockProvider,
): Promise<Result<HeaderProof, ClientError>> {
  const leadsToHead = (headerProof: HeaderProof): boolean =>
    headerProof.path.length <= STORED_ENDS_MAX &&
    verifySequential(headerProof, encodeTrimmedHead(head, headerProof, trust), trust).ok
  if (leadsToHead(stored)) return ok(stored)

  const start = checkpointHeadOrGenesis(trust)
  const checkpointChanges = trust.checkpoint?.changes ?? []
  const request = { from: start.height, to: head.header.height }
  const query: PeerQuery<HeaderProof> = {
    ...createLightBlockQuery(request),
    check: async (chunks, peer) => {
      const response = decodeLightTrace(chunks, request)
      const path = response.ok ? await verifySkipping(start, response.value, providerFor(peer)) : response
      if (!path.ok) return path

      const headerProof = buildHeaderProof(
        [...checkpointChanges, ...path.value.slice(0, -1)],
        head,
        headOfTrace(path.value).validators,
        trust,
      )
      // The peer has not lied, so throw instead of returning a refusal. The peer is then treated as if it had
      // not answered, and may be asked again.
      if (!leadsToHead(headerProof))
        throw new Error('shows no way from the genesis that can be verified offline')
      return ok(headerProof)
    },
  }

  const responses = await peers.query(query, 1)
  const [first] = responses.answers
  return first === undefined ? { ok: false, error: createNoResponseError(responses) } : ok(first.value)
}
