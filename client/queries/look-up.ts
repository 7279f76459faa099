/**
 * Looks a voter up: reads the election and the status of a credential with one
 * `voter` request.
 *
 * One peer's response is enough if the light client relies on its head (`LightClient.createSinglePeerTrustCheck`) and the
 * response has no bad news for the voter. Otherwise a second peer is asked, and the newer proofs win. So a
 * peer cannot keep a voter out with an old block. If it hides a recent change, the network refuses the ballot
 * with a proof.
 */

import { toHex } from '../../core/base/bytes.ts'
import { sortBy } from '../../core/base/lists.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { memoize } from '../../core/base/memoize.ts'
import { type CodedError, ok, type Result } from '../../core/base/result.ts'
import { countedBallotIn } from '../../core/ledger/proofs/verify-proofs.ts'
import { closingOf, isUnusedSpare, provisionsOf } from '../../core/ledger/record/course.ts'
import { membershipOf } from '../../core/ledger/record/series.ts'
import { isDraft, takesBallots } from '../../core/ledger/record/status.ts'
import type { ElectionWithCeremony } from '../../core/ledger/types.ts'
import { encodeBallotRequest, encodeUuid } from '../../network/messages/queries.ts'
import { encodeVoterRequest } from '../../network/messages/voting.ts'
import type { PeerName } from '../../network/types.ts'
import type { OwnPaper } from '../api.ts'
import {
  CACHED_LOOK_UPS_MAX,
  CLOSING_NEAR_MS,
  LOOK_UP_CACHE_MS,
  READ_PEERS,
  RESPONSE_BYTES_MAX,
} from '../limits.ts'
import type { PeerQuery, PeerSet } from '../rpc/peer-set.ts'
import type { ChangeHint } from '../rpc/query.ts'
import type { CertifiedElection, SignedHead } from '../types.ts'
import { fetchApiElection } from './api-election.ts'
import { certifiedVoterIn, statusFrom } from './ballots.ts'
import {
  ballotCheck,
  type ChainReader,
  checkProof,
  confirmDisposal,
  credibleResponses,
  electionCheck,
  oneChunk,
  type ProvedBallot,
  type ProvedValue,
  queryCertified,
  queryPeer,
  requireElection,
  requireUuid,
  retryWhileBusy,
  withVotes,
} from './certified-reads.ts'

/** An election, and the status of a credential in it. */
export interface VoterLookUp {
  readonly read: CertifiedElection
  readonly voter: ProvedBallot
  /** The encoded proof of the network's offices under the head of `voter`. It is not verified yet. */
  readonly offices?: Uint8Array | undefined
}

/** One peer's response. An older node proves its parts under two heads, and `head` is the lower one. */
interface Shown extends ProvedValue<undefined>, Omit<VoterLookUp, 'read'> {
  readonly election: ProvedValue<ElectionWithCeremony | undefined>
}

interface CachedLookUp {
  readonly lookUp: VoterLookUp
  readonly credential: string
  readonly at: number
}

/** The latest look-up in each election, if it allowed the voter to cast. */
const cacheOf = memoize((_: PeerSet) => new LruMap<CachedLookUp>(CACHED_LOOK_UPS_MAX))

/** Reads an election and the status of a public credential. Waits in line if peers are busy. */
export async function lookUp(
  reader: ChainReader,
  uuid: string,
  credential: Uint8Array,
  { wantsOffices = false, since = 0, ...hints }: ChangeHint & { readonly wantsOffices?: boolean } = {},
): Promise<VoterLookUp> {
  requireUuid(uuid)
  const query = buildVoterQuery(reader, uuid, credential, wantsOffices)
  const reading = retryWhileBusy(reader, async () => {
    reader.light.preferPeerWithHighestHead()
    const isTrusted = reader.light.createSinglePeerTrustCheck()
    const suffices =
      isTrusted &&
      (({ head, election, voter }: Shown, peer: PeerName): boolean =>
        head.header.height >= since && isTrusted(head, peer) && !hasBadNews(election.value, voter))
    return credibleResponses(
      reader,
      await queryCertified(reader, { ...query, ...hints, suffices }, READ_PEERS),
    )
  })

  const responses = await confirmDisposal(reader, uuid, reading)
  const { voter, offices } = newest(responses, (response) => response.voter.head)
  const read = requireElection(uuid, newest(responses, (response) => response.election.head).election)
  const lookedUp = { read, voter, offices }

  forgetLookUp(reader, uuid)
  if (takesBallots(read.record) && !hasBadNews(read, voter) && !hasUsedOnlyBallot(read, voter))
    cacheOf(reader.peers).set(uuid, { lookUp: lookedUp, credential: toHex(credential), at: reader.now() })
  return lookedUp
}

/** Looks a voter up for a page, which also tells the voter who can decrypt. */
export async function lookUpPaper(
  reader: ChainReader,
  uuid: string,
  credential: Uint8Array,
  news: ChangeHint = {},
): Promise<OwnPaper> {
  const { read: bare, voter } = await lookUp(reader, uuid, credential, { ...news, wantsOffices: true })
  const read = await withVotes(reader, bare)
  const election = await fetchApiElection(reader, read)
  return { election, status: await statusFrom(reader, certifiedVoterIn(uuid, voter), credential, read) }
}

/** Returns the latest look-up in an election, if it still holds. Pass `credential` to need that voter's. */
export function recentLookUp(
  reader: ChainReader,
  uuid: string,
  credential?: Uint8Array,
): VoterLookUp | undefined {
  const cached = cacheOf(reader.peers).get(uuid)
  if (cached === undefined || (credential !== undefined && toHex(credential) !== cached.credential)) return
  // The opening of a refused ballot would stay on the device, so return codes need the newest status.
  if (credential !== undefined && provisionsOf(cached.lookUp.read.record).returnCodes) return
  const isNear = reader.light.estimateNetworkTime() >= closingOf(cached.lookUp.read.record) - CLOSING_NEAR_MS
  return isNear || reader.now() - cached.at > LOOK_UP_CACHE_MS ? undefined : cached.lookUp
}

/** Drops the latest look-up in an election, for example because a ballot was sent since. */
export function forgetLookUp(reader: ChainReader, uuid: string): void {
  cacheOf(reader.peers).delete(uuid)
}

/** Whether a response would keep the voter from voting. */
function hasBadNews(election: ElectionWithCeremony | undefined, voter: ProvedBallot): boolean {
  if (election === undefined) return true
  const { record } = election
  const counting = voter.value?.counting
  // Most motions of a meeting are not open, or have the voter's ballot already. That is no news.
  const isMeeting = membershipOf(record)?.series.kind === 'meeting'
  if (counting === undefined) return !isMeeting || !isDraft(record)
  if (countedBallotIn(counting).isStruckOff || isUnusedSpare(record, counting.place)) return true
  return !isMeeting && (!takesBallots(record) || hasUsedOnlyBallot(election, voter))
}

function hasUsedOnlyBallot({ record }: ElectionWithCeremony, { value }: ProvedBallot): boolean {
  const counting = value?.counting && countedBallotIn(value.counting)
  return counting?.ballotId !== undefined && provisionsOf(record).oneBallot === true
}

/** Returns the first of the responses with the highest head. */
function newest(responses: readonly Shown[], headOf: (response: Shown) => SignedHead): Shown {
  return sortBy(responses, (response) => -headOf(response).header.height)[0]!
}

function buildVoterQuery(
  reader: ChainReader,
  uuid: string,
  credential: Uint8Array,
  wantsOffices: boolean,
): PeerQuery<Shown> {
  const ofVoter = ballotCheck({ uuid, credential })
  const ofElection = electionCheck(uuid)

  return {
    protocol: 'voter',
    request: encodeVoterRequest({ uuid, credential, wantsOffices }),
    chunksMax: 3,
    bytesMax: RESPONSE_BYTES_MAX,
    check: async ([first, second, offices], peer) => {
      const voter = await checkProof(reader, first, peer, ofVoter)
      if (!voter.ok) return voter
      const { head } = voter.value
      const proof = oneChunk(second, ofElection.decode)
      const election = proof.ok ? ofElection.verify(head, proof.value) : proof
      if (!election.ok) return election
      const shown = { voter: voter.value, election: { head, value: election.value }, offices }
      return ok({ ...shown, head, value: undefined })
    },
    fallBack: async (peer, signal): Promise<Result<Shown, CodedError>> => {
      const [voter, election] = await Promise.all([
        queryPeer(reader, peer, 'ballot', encodeBallotRequest({ uuid, credential }), ofVoter, signal),
        queryPeer(reader, peer, 'election', encodeUuid(uuid), ofElection, signal),
      ])
      if (!voter.ok) return voter
      if (!election.ok) return election
      const [head] = sortBy([voter.value.head, election.value.head], ({ header }) => header.height)
      return ok({ voter: voter.value, election: election.value, head: head!, value: undefined })
    },
  }
}
