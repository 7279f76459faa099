/** Reads an election before a voter is known. `look-up.ts` says when one peer's response is enough. */
import { takesBallots } from '../../core/ledger/record/status.ts'
import { encodeUuid } from '../../network/messages/queries.ts'
import type { CertifiedElection } from '../types.ts'
import {
  type ChainReader,
  electionCheck,
  provedQuery,
  queryNewest,
  requireElection,
  requireUuid,
  retryWhileBusy,
} from './certified-reads.ts'

/**
 * Reads the election that a voter has come for. Asks two peers, unless a page's own node is enough. Waits in
 * line if peers are busy.
 */
export async function lookUpElection(reader: ChainReader, uuid: string): Promise<CertifiedElection> {
  requireUuid(uuid)
  const query = provedQuery(reader, 'election', encodeUuid(uuid), electionCheck(uuid))
  const proved = await retryWhileBusy(reader, () => {
    const isTrusted = reader.light.canTrustServingNode ? reader.light.createSinglePeerTrustCheck() : undefined
    const suffices: typeof query.suffices = ({ head, value }, peer) =>
      reader.light.isFreshHeadOfServingNode(head, peer) &&
      isTrusted!(head, peer) &&
      value !== undefined &&
      takesBallots(value.record)
    return queryNewest(reader, { ...query, suffices: isTrusted && suffices })
  })
  return requireElection(uuid, proved)
}
