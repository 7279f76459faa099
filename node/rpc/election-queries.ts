/**
 * Answers requests about elections. Each response contains a certified block header and Merkle proofs against
 * that header, so clients need not trust this node. The cost of a response does not grow with the amount of
 * unrelated data in the state.
 */

import { getOrInsert } from '../../core/base/collections.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { memoize } from '../../core/base/memoize.ts'
import type { CodedError, Result } from '../../core/base/result.ts'
import { encodeHeader } from '../../core/ledger/blocks/block.ts'
import { proveListing } from '../../core/ledger/proofs/listing.ts'
import { proveGovernance, proveValidators } from '../../core/ledger/proofs/proofs.ts'
import {
  proveBallot,
  proveBoardGrowth,
  proveElection,
  proveSummary,
  proveVoters,
} from '../../core/ledger/proofs/queries.ts'
import {
  encodeBallotProof,
  encodeBoardGrowthProof,
  encodeElectionProof,
  encodeGovernanceProof,
  encodeSummaryProof,
  encodeValidatorsProof,
  encodeVotersProof,
} from '../../core/ledger/proofs/queries-ssz.ts'
import type { State } from '../../core/ledger/state/state.ts'
import {
  decodeBallotRequest,
  decodeElectionsRequest,
  decodeGrowthRequest,
  decodeUuid,
  decodeVotersRequest,
  encodeCertifiedResponse,
} from '../../network/messages/queries.ts'
import { decodeVoterRequest, type VoterRequest } from '../../network/messages/voting.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { Protocol, Transport } from '../../network/types.ts'
import type { Chain, ChainSnapshot } from '../chain/chain.ts'
import type { Clock } from '../system/time/clock.ts'
import { LISTED_AT_ONCE, MAX_CACHED_ELECTION_PROOFS, MAX_ENCLOSED_OFFICES_BYTES } from './limits.ts'

export interface QuerySource {
  readonly chain: Pick<Chain, 'state' | 'head' | 'loadStateWithElection' | 'pinElectionInCache'>
  readonly clock: Pick<Clock, 'pause'>
}

/** Serves all requests about elections except archives. */
export function serveElectionQueries(transport: Pick<Transport, 'handle'>, source: QuerySource): void {
  const { chain } = source
  const serveProof = (protocol: Protocol, prove: (request: Uint8Array) => Uint8Array): void =>
    transport.handle(protocol, async function* (_from, request) {
      yield encodeWithCertifiedHead(chain, prove(request))
    })

  serveProof('election', (request) => getElectionProof(chain.state(), requireWellFormed(decodeUuid(request))))
  serveProof('summary', (request) =>
    encodeSummaryProof(proveSummary(chain.state(), requireWellFormed(decodeUuid(request)))),
  )

  // These proofs need the election's lists, which the node may first have to load from its disk.
  const serveListProof = <Q extends { readonly uuid: string }>(
    protocol: Protocol,
    decode: (request: Uint8Array) => Result<Q, CodedError<string>>,
    prove: (state: State, question: Q) => Uint8Array,
  ): void =>
    transport.handle(protocol, async function* (from, request, _signal, host = from) {
      const question = requireWellFormed(decode(request))
      const snapshot = await chain.loadStateWithElection(question.uuid, host)
      yield encodeWithCertifiedHead(snapshot, prove(snapshot.state(), question))
    })
  serveListProof('ballot', decodeBallotRequest, (state, question) =>
    encodeBallotProof(proveBallot(state, question)),
  )
  serveListProof('voters', decodeVotersRequest, (state, { uuid, credentials }) =>
    encodeVotersProof(proveVoters(state, uuid, credentials)),
  )
  serveListProof('growth', decodeGrowthRequest, (state, { uuid, ballots }) =>
    encodeBoardGrowthProof(proveBoardGrowth(state, uuid, ballots)),
  )

  serveProof('validators', () => encodeValidatorsProof(proveValidators(chain.state())))
  serveProof('governance', () => getGovernanceProof(chain.state()))
  transport.handle('elections', (_from, request) => streamElectionList(source, request))

  transport.handle('voter', async function* (from, request, _signal, host = from) {
    const voter = requireWellFormed(decodeVoterRequest(request))
    yield* buildVoterProofChunks(await chain.loadStateWithElection(voter.uuid, host), voter)
  })
}

/** Returns the chunks of the response to `voter`. They all come from one state. */
export function buildVoterProofChunks(
  chain: ChainSnapshot,
  { uuid, credential, wantsOffices }: VoterRequest,
): readonly Uint8Array[] {
  const state = chain.state()
  const ballotProof = encodeWithCertifiedHead(
    chain,
    encodeBallotProof(proveBallot(state, { uuid, credential })),
  )
  const officesProof = wantsOffices ? getGovernanceProof(state) : undefined

  const chunks = [ballotProof, getElectionProof(state, uuid)]
  if (officesProof !== undefined && officesProof.length <= MAX_ENCLOSED_OFFICES_BYTES)
    chunks.push(officesProof)
  return chunks
}

// All voters get the following alike, so each is computed once a block.
const getEncodedHeader = memoize(encodeHeader)
const getGovernanceProof = memoize((state: State) => encodeGovernanceProof(proveGovernance(state)))
const getElectionProofCache = memoize((_: State) => new LruMap<Uint8Array>(MAX_CACHED_ELECTION_PROOFS))

function getElectionProof(state: State, uuid: string): Uint8Array {
  return getOrInsert(getElectionProofCache(state), uuid, () =>
    encodeElectionProof(proveElection(state, uuid)),
  )
}

/**
 * Lists the elections, starting at the requested index. The first chunk also has the certified block header
 * against which all elections are proved.
 */
async function* streamElectionList(
  { chain, clock }: QuerySource,
  request: Uint8Array,
): AsyncGenerator<Uint8Array> {
  const { from } = requireWellFormed(decodeElectionsRequest(request))

  let listed = 0
  // Use one snapshot of the state for the whole list, so that new blocks do not change the list midway.
  for (const proof of proveListing(chain.state(), from)) {
    const bytes = encodeSummaryProof(proof)
    yield listed === 0 ? encodeWithCertifiedHead(chain, bytes) : bytes
    listed += 1
    if (listed % LISTED_AT_ONCE === 0) await clock.pause()
  }

  if (listed === 0) throw new NetworkError('refused', `there are fewer than ${from + 1} elections`)
}

export function encodeWithCertifiedHead(chain: Pick<Chain, 'head'>, proof: Uint8Array): Uint8Array {
  const head = chain.head()
  if (head === undefined) throw new NetworkError('refused', 'there is no block yet: try again in a moment')

  const { header, certificate } = head
  return encodeCertifiedResponse({ head: { header: getEncodedHeader(header), certificate }, proof })
}

/** Returns the decoded request. Throws `refused` if it is malformed. */
export function requireWellFormed<T>(decoded: Result<T, CodedError<string>>): T {
  if (!decoded.ok) throw new NetworkError('refused', `malformed request: ${decoded.error.detail}`)
  return decoded.value
}
