/**
 * Answers requests about elections. Each response contains a certified block header and Merkle proofs against
 * that header, so clients need not trust this node. The cost of a response does not grow with the amount of
 * unrelated data in the state.
 */
import { type CodedError, LruMap, memoize, type Result } from '../../core/base/index.ts'
import {
  encodeBallotProof,
  encodeBoardGrowthProof,
  encodeElectionProof,
  encodeGovernanceProof,
  encodeHeader,
  encodeSummaryProof,
  encodeValidatorsProof,
  proveBallot,
  proveBoardGrowth,
  proveElection,
  proveGovernance,
  proveListing,
  proveSummary,
  proveValidators,
  type State,
} from '../../core/ledger/index.ts'
import type { Protocol, Transport, VoterRequest } from '../../network/index.ts'
import {
  decodeBallotRequest,
  decodeElectionsRequest,
  decodeGrowthRequest,
  decodeUuid,
  decodeVoterRequest,
  encodeCertifiedResponse,
  NetworkError,
} from '../../network/index.ts'
import type { Chain, ChainSnapshot } from '../chain/chain.ts'
import type { Clock } from '../system/time/clock.ts'
import { LISTED_AT_ONCE, MAX_CACHED_ELECTION_PROOFS, MAX_ENCLOSED_OFFICES_BYTES } from './limits.ts'

export interface QuerySource {
  readonly chain: Pick<Chain, 'state' | 'head' | 'snapshot' | 'pinLists'>
  readonly clock: Pick<Clock, 'pause'>
}

/** Serves all requests about elections except archives. */
export function serveElectionQueries(transport: Pick<Transport, 'handle'>, source: QuerySource): void {
  const serve = (protocol: Protocol, prove: (request: Uint8Array) => Uint8Array): void =>
    transport.handle(protocol, async function* (_from, request) {
      yield certified(source.chain, prove(request))
    })
  const state = (): ReturnType<Chain['state']> => source.chain.state()
  serve('election', (request) => electionProof(state(), accepted(decodeUuid(request))))
  serve('summary', (request) => encodeSummaryProof(proveSummary(state(), accepted(decodeUuid(request)))))
  transport.handle('ballot', async function* (from, request, _signal, host = from) {
    const question = accepted(decodeBallotRequest(request))
    const snapshot = await source.chain.snapshot(question.uuid, host)
    yield certified(snapshot, encodeBallotProof(proveBallot(snapshot.state(), question)))
  })
  transport.handle('growth', async function* (from, request, _signal, host = from) {
    const { uuid, ballots } = accepted(decodeGrowthRequest(request))
    const snapshot = await source.chain.snapshot(uuid, host)
    yield certified(snapshot, encodeBoardGrowthProof(proveBoardGrowth(snapshot.state(), uuid, ballots)))
  })
  serve('validators', () => encodeValidatorsProof(proveValidators(state())))
  serve('governance', () => governanceProof(state()))
  transport.handle('elections', (_from, request) => electionsResponse(source, request))
  transport.handle('voter', async function* (from, request, _signal, host = from) {
    const voter = accepted(decodeVoterRequest(request))
    yield* voterResponse(await source.chain.snapshot(voter.uuid, host), voter)
  })
}

/** Returns the chunks of the response to `voter`. They all come from one state. */
export function voterResponse(
  chain: ChainSnapshot,
  { uuid, credential, wantsOffices }: VoterRequest,
): readonly Uint8Array[] {
  const state = chain.state()
  const standing = certified(chain, encodeBallotProof(proveBallot(state, { uuid, credential })))
  const offices = wantsOffices ? [governanceProof(state)] : []
  return [
    standing,
    electionProof(state, uuid),
    ...offices.filter(({ length }) => length <= MAX_ENCLOSED_OFFICES_BYTES),
  ]
}

// All voters get the following alike, so each is computed once a block.
const encodedHeader = memoize(encodeHeader)
const governanceProof = memoize((state: State) => encodeGovernanceProof(proveGovernance(state)))
const electionProofs = memoize((_: State) => new LruMap<Uint8Array>(MAX_CACHED_ELECTION_PROOFS))

function electionProof(state: State, uuid: string): Uint8Array {
  const known = electionProofs(state)
  const proof = known.get(uuid) ?? encodeElectionProof(proveElection(state, uuid))
  known.set(uuid, proof)
  return proof
}

/**
 * Lists the elections, starting at the requested index. The first chunk also has the certified block header
 * against which all elections are proved.
 */
async function* electionsResponse(
  { chain, clock }: QuerySource,
  request: Uint8Array,
): AsyncGenerator<Uint8Array> {
  const { from } = accepted(decodeElectionsRequest(request))
  let listed = 0
  // Use one snapshot of the state for the whole list, so that new blocks do not change the list midway.
  for (const proof of proveListing(chain.state(), from)) {
    const bytes = encodeSummaryProof(proof)
    yield listed === 0 ? certified(chain, bytes) : bytes
    listed += 1
    if (listed % LISTED_AT_ONCE === 0) await clock.pause()
  }
  if (listed === 0) throw new NetworkError('refused', `there are fewer than ${from + 1} elections`)
}

export function certified(chain: Pick<Chain, 'head'>, proof: Uint8Array): Uint8Array {
  const head = chain.head()
  if (head === undefined) throw new NetworkError('refused', 'there is no block yet: try again in a moment')
  const { header, certificate } = head
  return encodeCertifiedResponse({ head: { header: encodedHeader(header), certificate }, proof })
}

/** Returns the decoded request. Throws `refused` if it is malformed. */
export function accepted<T>(decoded: Result<T, CodedError<string>>): T {
  if (!decoded.ok) throw new NetworkError('refused', `malformed request: ${decoded.error.detail}`)
  return decoded.value
}
