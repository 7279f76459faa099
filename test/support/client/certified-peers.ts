/**
 * Peers for tests that answer a client's questions from a {@link TestChain}. The test's validators sign the
 * certificates. Peers can also lie: each lie changes an honest answer.
 */

import { encodeCertificate } from '../../../consensus/certificate.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { concat, equalBytes, fromHex, toHex } from '../../../core/base/bytes.ts'
import { memoize } from '../../../core/base/memoize.ts'
import { unwrap } from '../../../core/base/result.ts'
import { type ArchiveEntry, writeArchive } from '../../../core/election/archive/archive.ts'
import { decodeBlock, decodeHeader, encodeBlock, encodeHeader } from '../../../core/ledger/blocks/block.ts'
import { cutBlock } from '../../../core/ledger/blocks/cut-block.ts'
import { subjectOf, subjectsOf } from '../../../core/ledger/blocks/election-index.ts'
import { archiveTimestamp, leftOutBallots } from '../../../core/ledger/count/board.ts'
import {
  countDisposals,
  isElectionDisposed,
  isTransactionDisposed,
} from '../../../core/ledger/disposal/subjects.ts'
import { proveListing } from '../../../core/ledger/proofs/listing.ts'
import { proveGovernance, proveValidators, type ValidatorsProof } from '../../../core/ledger/proofs/proofs.ts'
import {
  type BallotProof,
  type BoardGrowthProof,
  type ElectionProof,
  proveBallot,
  proveBoardGrowth,
  proveElection,
  proveSummary,
  type SummaryProof,
} from '../../../core/ledger/proofs/queries.ts'
import {
  decodeRecordRangeProof,
  encodeBallotProof,
  encodeBoardGrowthProof,
  encodeElectionProof,
  encodeGovernanceProof,
  encodeRecordRangeProof,
  encodeSummaryProof,
  encodeValidatorsProof,
  encodeVotersProof,
} from '../../../core/ledger/proofs/queries-ssz.ts'
import type { RecordRangeProof } from '../../../core/ledger/proofs/record-range.ts'
import { genesisAt, setEnds, validatorsAt } from '../../../core/ledger/state/amendments.ts'
import { electionRecord, isOnBoard, type State } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  decodeTransaction,
  encodeTransaction,
  transactionId,
} from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Block, BlockHeader } from '../../../core/ledger/types.ts'
import {
  type CertifiedBlock,
  decodeBlocksRequest,
  decodeLightRequest,
  encodeCertifiedBlock,
  encodeLightBlock,
  type LightRequest,
  type SentLightBlock,
} from '../../../network/messages/blocks.ts'
import {
  ARCHIVE_TAGS,
  type BallotRequest,
  type CertifiedHead,
  decodeActsRequest,
  decodeArchiveRequest,
  decodeBallotRequest,
  decodeCertifiedResponse,
  decodeElectionsRequest,
  decodeGrowthRequest,
  decodeLeftOutRequest,
  decodeUuid,
  decodeVotersRequest,
  encodeCertifiedResponse,
  encodeHeights,
  encodeIndexedBallot,
  type GrowthRequest,
  type IndexedBallot,
} from '../../../network/messages/queries.ts'
import {
  decodeIds,
  decodeTransactionBatch,
  encodeOutcomes,
  type OfferedTransaction,
  type SubmitOutcome,
} from '../../../network/messages/transactions.ts'
import { decodeCastRequest, decodeVoterRequest } from '../../../network/messages/voting.ts'
import { DISPOSED_OF, NetworkError } from '../../../network/network-error.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import type { Protocol, RequestHandler, Transport } from '../../../network/types.ts'
import { type EventProofSource, serveEventProofs } from '../../../node/rpc/event-proofs.ts'
import { aCertificate } from '../ledger/certificates.ts'
import type { TestChain } from '../ledger/ledger-builders.ts'
import { pieceLoader } from '../ledger/review-builders.ts'
import { boardEntries } from '../ledger/whole-state.ts'
import { createMemoryHub, type MemoryHub } from '../network/memory-hub.ts'

/**
 * Certifies a header with the commits of a quorum of the validators of its height, or of those named by
 * index. Each validator's key is derived from its name.
 */
export function certify(chain: TestChain, header: BlockHeader, signers?: readonly number[]): CertifiedHead {
  const { validators } = genesisAt(chain.state, header.height)
  const firstQuorum = Array.from({ length: quorum(validators.length) }, (_, i) => i)
  const nameOf = (validator: number): string => validators[validator]?.name ?? ''
  const certificate = aCertificate(chain.networkId, { header }, signers ?? firstQuorum, nameOf)
  return { header: encodeHeader(header), certificate: encodeCertificate(certificate) }
}

/** Returns a copy of the chain that can be extended independently. */
export function aCopy(chain: TestChain): TestChain {
  return {
    ...chain,
    image: new Map(chain.image),
    blocks: [...chain.blocks],
    ballots: new Map(chain.ballots),
  }
}

/** A peer's data: a state, the head that certifies it, the earlier blocks, and the ballots on its boards. */
export interface PeerView {
  readonly state: State
  readonly head: CertifiedHead
  readonly blocks: TestChain['blocks']
  /** The same blocks as sent over the network, from height 1 on. */
  readonly certified: readonly CertifiedBlock[]
  readonly ballots: TestChain['ballots']
  /** Whether the peer has erased what its state disposes of. */
  readonly isErased?: boolean
}

/** Blocks that a quorum has signed. Clients ask for the same chain again and again. */
const alreadyCertified = new WeakMap<Block, CertifiedBlock>()

/** Returns the current state of the chain. Later blocks do not change it. */
export function viewOf(chain: TestChain): PeerView {
  const block = chain.blocks.at(-1)
  if (block === undefined) throw new Error('a chain without blocks has no certified head')
  const blocks = [...chain.blocks]
  const certified = blocks.map((one) => {
    const known = alreadyCertified.get(one) ?? aCertifiedBlock(chain, one)
    alreadyCertified.set(one, known)
    return known
  })
  return {
    state: chain.state,
    head: { header: encodeHeader(block.header), certificate: certified.at(-1)!.certificate },
    blocks,
    certified,
    ballots: new Map(chain.ballots),
  }
}

/** Like {@link viewOf}, for a node that has erased what the state disposes of. */
export function erasedViewOf(chain: TestChain): PeerView {
  const view = viewOf(chain)
  if (countDisposals(view.state) === 0) return view
  const certified = view.certified.map((block) => cutCertified(block, (bytes) => isGone(view.state, bytes)))
  return { ...view, certified, isErased: true }
}

/** Erases transactions from a block as it is sent. */
export function cutCertified(sent: CertifiedBlock, isCut: (bytes: Uint8Array) => boolean): CertifiedBlock {
  return { ...sent, block: encodeBlock(cutBlock(unwrap(decodeBlock(sent.block)), isCut)) }
}

function isGone(state: State, bytes: Uint8Array): boolean {
  const transaction = unwrap(decodeTransaction(bytes))
  return isTransactionDisposed(state, transaction, transactionId(transaction))
}

/** Returns a block as sent over the network, signed by a quorum or by the validators named by index. */
export function aCertifiedBlock(chain: TestChain, block: Block, signers?: readonly number[]): CertifiedBlock {
  return { block: encodeBlock(block), certificate: certify(chain, block.header, signers).certificate }
}

/** A proof with the head that certifies it. */
type Under<T> = T & { readonly head: CertifiedHead }
export type ElectionResponse = Under<ElectionProof>
export type SummaryResponse = Under<SummaryProof>
export type BallotResponse = Under<BallotProof>
export type GrowthResponse = Under<BoardGrowthProof>
export type ValidatorsResponse = Under<ValidatorsProof>
/** A list of elections, all certified by one head. */
export interface ListResponse {
  readonly head: CertifiedHead
  readonly proofs: readonly SummaryProof[]
}

/** The ways in which a peer falsifies its honest answers. */
export interface PeerLies {
  /** The clock on which the peer holds back its answer to `cast`, like a node. Without it, it answers at once. */
  readonly holds?: SleepClock
  readonly elections?: (answer: ListResponse, from: number) => ListResponse
  readonly summary?: (answer: SummaryResponse, uuid: string) => SummaryResponse
  readonly growth?: (answer: GrowthResponse, request: GrowthRequest) => GrowthResponse
  readonly validators?: (answer: ValidatorsResponse) => ValidatorsResponse
  readonly transaction?: (bytes: Uint8Array | undefined, id: Uint8Array) => Uint8Array | undefined
  readonly blocks?: (blocks: readonly CertifiedBlock[], from: number) => readonly CertifiedBlock[]
  /** The heights of the blocks with acts of an election. */
  readonly acts?: (heights: readonly number[], from: number) => readonly number[]
  readonly records?: (proof: RecordRangeProof) => RecordRangeProof
  /** The height above which the peer hides the transactions of counts. */
  readonly countUpTo?: number
  readonly election?: (answer: ElectionResponse, uuid: string) => ElectionResponse
  readonly ballot?: (answer: BallotResponse, request: BallotRequest) => BallotResponse
  readonly archive?: (
    answer: ElectionResponse,
    archive: Uint8Array,
  ) => readonly [ElectionResponse, Uint8Array]
  /** How the archive is split into chunks. Default: one chunk. */
  readonly pieces?: (archive: Uint8Array) => Iterable<Uint8Array> | AsyncIterable<Uint8Array>
  readonly light?: (blocks: readonly SentLightBlock[], request: LightRequest) => Iterable<SentLightBlock>
  readonly leftOut?: (ballots: readonly IndexedBallot[]) => readonly IndexedBallot[]
  /** The answer to a request for envelopes. By default, the peer refuses. */
  readonly envelopes?: (request: Uint8Array) => Uint8Array | Promise<Uint8Array>
  readonly submit?: (
    transactions: readonly Transaction[],
  ) => readonly SubmitOutcome[] | Promise<readonly SubmitOutcome[]>
}

/** A peer for tests. */
export interface TestPeer {
  readonly name: string
  readonly transport: Transport
  /** The submitted transactions, in order. */
  readonly submitted: Transaction[]
  /** The address to dial. */
  readonly address: string
}

/** Starts a peer on the hub. Without lies it is honest: it answers from `view` and accepts everything. */
export function aPeer(
  hub: MemoryHub,
  name: string,
  view: () => PeerView,
  lies?: PeerLies,
): Promise<TestPeer> {
  return startPeer(hub.transport(name), view, lies)
}

/** Starts a peer on any transport that is not started yet. */
export async function startPeer(
  transport: Transport,
  view: () => PeerView,
  lies: PeerLies = {},
): Promise<TestPeer> {
  const submitted: Transaction[] = []
  transport.handle('elections', async function* (_from, request) {
    const { from } = unwrap(decodeElectionsRequest(request))
    const answer = listResponse(view(), from)
    const { head, proofs } = lies.elections?.(answer, from) ?? answer
    for (const [i, proof] of proofs.map((one) => encodeListed(one).slice()).entries())
      yield i === 0 ? encodeCertifiedResponse({ head, proof }) : proof
  })
  transport.handle('summary', async function* (_from, request) {
    const uuid = unwrap(decodeUuid(request))
    const answer = { head: view().head, ...proveSummary(view().state, uuid) }
    yield sent(lies.summary?.(answer, uuid) ?? answer, encodeSummaryProof)
  })
  transport.handle('growth', async function* (_from, bytes) {
    const request = unwrap(decodeGrowthRequest(bytes))
    const answer = growthResponse(view(), request)
    yield sent(lies.growth?.(answer, request) ?? answer, encodeBoardGrowthProof)
  })
  transport.handle('validators', async function* () {
    const answer = { head: view().head, ...proveValidators(view().state) }
    yield sent(lies.validators?.(answer) ?? answer, encodeValidatorsProof)
  })
  transport.handle('governance', async function* () {
    yield sent({ head: view().head, ...proveGovernance(view().state) }, encodeGovernanceProof)
  })
  transport.handle('transactions', async function* (_from, request) {
    const all = view().blocks.flatMap(({ transactions }) => transactions)
    for (const id of unwrap(decodeIds(request))) {
      const ballot = view().ballots.get(toHex(id))
      const stored =
        all.find((bytes) => equalBytes(transactionId(unwrap(decodeTransaction(bytes))), id)) ??
        (ballot && encodeTransaction({ kind: 'ballot', ballot }))
      const honest = stored && view().isErased && isGone(view().state, stored) ? undefined : stored
      const bytes = lies.transaction === undefined ? honest : lies.transaction(honest, id)
      if (bytes !== undefined) yield bytes
    }
  })
  transport.handle('blocks', async function* (_from, request) {
    const { from, count } = unwrap(decodeBlocksRequest(request))
    const honest = view().certified.slice(from - 1, from - 1 + count)
    for (const block of lies.blocks?.(honest, from) ?? honest) yield encodeCertifiedBlock(block)
  })
  transport.handle('acts', async function* (_from, request) {
    const { uuid, from } = unwrap(decodeActsRequest(request))
    const honest = heightsOf(view(), uuid).filter((height) => height >= from)
    yield encodeHeights(lies.acts?.(honest, from) ?? honest)
  })
  transport.handle('left-out', async function* (_from, request) {
    const { uuid, from } = unwrap(decodeLeftOutRequest(request))
    const { state, ballots } = view()
    const honest = [...leftOutBallots(state, uuid, from)].map(({ position, id }) => {
      const ballot = ballots.get(toHex(id))!
      return { position, transaction: encodeTransaction({ kind: 'ballot', ballot }) }
    })
    for (const ballot of lies.leftOut?.(honest) ?? honest) yield encodeIndexedBallot(ballot)
  })
  transport.handle('light', async function* (_from, bytes) {
    const request = unwrap(decodeLightRequest(bytes))
    const honest = lightAnswer(view(), request)
    for (const block of lies.light?.(honest, request) ?? honest) yield encodeLightBlock(block)
  })
  transport.handle('election', async function* (_from, request) {
    const uuid = unwrap(decodeUuid(request))
    const answer = electionResponse(view(), uuid)
    yield sent(lies.election?.(answer, uuid) ?? answer, encodeElectionProof)
  })
  transport.handle('ballot', async function* (_from, bytes) {
    const request = unwrap(decodeBallotRequest(bytes))
    const answer = ballotResponse(view(), request)
    yield sent(lies.ballot?.(answer, request) ?? answer, encodeBallotProof)
  })
  transport.handle('archive', async function* (_from, request) {
    const { uuid, hasLimitProofs } = unwrap(decodeArchiveRequest(request))
    const now = view()
    const honest = [electionResponse(now, uuid), await archiveOf(now, uuid)] as const
    const [answer, archive] = lies.archive?.(...honest) ?? honest
    yield sent(answer, encodeElectionProof)
    if (hasLimitProofs) yield* withLimitProofs(now, archive)
    else if (lies.pieces !== undefined) yield* lies.pieces(archive)
    else if (archive.length > 0) yield archive
  })
  transport.handle('envelopes', async function* (_from, request) {
    if (lies.envelopes === undefined) throw new NetworkError('refused', 'this peer is no trustee')
    yield await lies.envelopes(request)
  })
  const take = async (offered: readonly OfferedTransaction[]): Promise<readonly SubmitOutcome[]> => {
    const batch = offered.map(({ bytes }) => unwrap(decodeTransaction(bytes)))
    submitted.push(...batch)
    return (await lies.submit?.(batch)) ?? batch.map(() => ({ code: 'accepted', detail: '' }))
  }
  transport.handle('submit', async function* (_from, request) {
    yield encodeOutcomes(await take(unwrap(decodeTransactionBatch(request))))
  })
  serveVoters(transport, view, lies, take)
  serveEvents(transport, view, lies)
  await transport.start()
  const name = transport.self
  return { name, transport, submitted, address: transport.addresses()[0] ?? name }
}

/** Serves `voter` and `cast`, with the lies about ballots, elections and submissions. */
function serveVoters(
  transport: Transport,
  view: () => PeerView,
  lies: PeerLies,
  take: (offered: readonly OfferedTransaction[]) => Promise<readonly SubmitOutcome[]>,
): void {
  const ballot = (now: PeerView, request: BallotRequest): BallotResponse => {
    const answer = ballotResponse(now, request)
    return lies.ballot?.(answer, request) ?? answer
  }
  transport.handle('voters', async function* (_from, request) {
    const { uuid, credentials } = unwrap(decodeVotersRequest(request))
    const now = view()
    const voters = credentials.map((credential) => ballot(now, { uuid, credential }))
    yield sent({ ...voters[0]!, voters }, encodeVotersProof)
  })
  transport.handle('voter', async function* (_from, request) {
    const { uuid, credential, wantsOffices } = unwrap(decodeVoterRequest(request))
    const now = view()
    const honest = electionResponse(now, uuid)
    const { head, ...election } = lies.election?.(honest, uuid) ?? honest
    const standing = ballot(now, { uuid, credential })
    // The answer has only one head, so a false head of either part stands for both.
    yield sent(head === now.head ? standing : { ...standing, head }, encodeBallotProof)
    yield encodeElectionProof(election)
    if (wantsOffices) yield encodeGovernanceProof(proveGovernance(now.state))
  })
  transport.handle('cast', async function* (_from, request, signal) {
    const cast = unwrap(decodeCastRequest(request))
    const { uuid, ballotId, credential } = cast
    const { now, sleep } = lies.holds ?? {}
    const until = (now?.() ?? 0) + cast.waitMs
    const outcomes = await take([cast])
    const isPending = (): boolean =>
      outcomes[0]?.code === 'accepted' && !isOnBoard(view().state, uuid, ballotId)
    while (now && sleep && now() < until && !signal.aborted && isPending()) await sleep(HOLD_STEP_MS)
    yield encodeOutcomes(outcomes)
    const answer = ballot(view(), { uuid, ballotId, credential })
    if (answer.onBoard !== undefined || lies.ballot !== undefined) yield sent(answer, encodeBallotProof)
  })
}

/** Serves `records` and `count-end` with a node's handlers, which learn of new blocks at the next request. */
function serveEvents(transport: Transport, view: () => PeerView, lies: PeerLies): void {
  const handlers = new Map<Protocol, RequestHandler>()
  let onCommit = (): void => {}
  const source: EventProofSource = {
    chain: {
      state: () => view().state,
      head: () => ({
        header: unwrap(decodeHeader(view().head.header)),
        certificate: view().head.certificate,
      }),
      onCommit: (listener) => {
        onCommit = listener
      },
    },
    blocks: { loadBlock: async (height) => view().certified[height - 1], requireIndexed: async () => {} },
    store: {
      // The handler looks through these blocks by itself.
      findHeightsBySubject: async (_, from, limit) =>
        view()
          .blocks.map((_, i) => i + 1)
          .filter((height) => height >= from && height <= (lies.countUpTo ?? height))
          .slice(0, limit),
      findTransactionLocations: async () => [],
    },
  }
  for (const protocol of ['records', 'count-end'] as const)
    transport.handle(protocol, async function* (...request) {
      if (handlers.size === 0)
        serveEventProofs({ handle: (name, handler) => handlers.set(name, handler) }, source)
      onCommit()
      for await (const chunk of handlers.get(protocol)!(...request)) {
        if (protocol !== 'records' || lies.records === undefined) return yield chunk
        const { head, proof } = unwrap(decodeCertifiedResponse(chunk))
        yield sent({ head, ...lies.records(unwrap(decodeRecordRangeProof(proof))) }, encodeRecordRangeProof)
      }
    })
}

const HOLD_STEP_MS = 10

/** Returns the heights of the blocks with acts of an election, by searching all blocks. */
function heightsOf({ blocks }: PeerView, uuid: string): readonly number[] {
  return blocks.flatMap(({ header, transactions }) => {
    const all = transactions.map((bytes) => unwrap(decodeTransaction(bytes)))
    const isNamed = uuid.startsWith('id:')
      ? all.some((one) => `id:${toHex(transactionId(one))}`.startsWith(uuid))
      : subjectsOf(all).some((subject) => equalBytes(subject, subjectOf(uuid)))
    return isNamed ? [header.height] : []
  })
}

/**
 * Returns an honest peer's answer to a light client: the blocks at which the validator set changed, and the
 * target. Refuses heights above its head.
 */
function lightAnswer({ certified, state }: PeerView, { from, to }: LightRequest): readonly SentLightBlock[] {
  const target = to === 0 ? certified.length : to
  if (certified[target - 1] === undefined) throw new NetworkError('refused', `no block ${to} yet`)
  return [...setEnds(state, from + 1, target - 1, 9), target].map((height) => {
    const { block, certificate } = certified[height - 1]!
    const ends = setEnds(state, height, height, 1).length > 0
    return {
      header: encodeHeader(unwrap(decodeBlock(block)).header),
      certificate,
      validators: validatorsAt(state, height),
      nextValidators: ends ? validatorsAt(state, height + 1) : [],
    }
  })
}

/** Encodes an answer: its head, and the proof as the ledger encodes it. */
export function sent<T>({ head, ...proof }: Under<T>, encode: (proof: T) => Uint8Array): Uint8Array {
  return encodeCertifiedResponse({ head, proof: encode(proof as T) })
}

/** Returns an honest answer about an election. */
export function electionResponse({ head, state }: PeerView, uuid: string): ElectionResponse {
  return { head, ...proveElection(state, uuid) }
}

/** Returns an honest answer about a ballot. */
export function ballotResponse({ head, state }: PeerView, request: BallotRequest): BallotResponse {
  if (isElectionDisposed(state, request.uuid))
    throw new NetworkError('refused', `election ${request.uuid} ${DISPOSED_OF}`)
  return { head, ...proveBallot(state, request) }
}

/** Returns an honest answer about the growth of a board. */
export function growthResponse({ head, state }: PeerView, { uuid, ballots }: GrowthRequest): GrowthResponse {
  return { head, ...proveBoardGrowth(state, uuid, ballots) }
}

/** The pieces of each state's list by their first place, because all peers prove the same ones. */
const listings = new WeakMap<State, Map<number, ListResponse['proofs']>>()

const encodeListed = memoize(encodeSummaryProof)

/** Returns as many proofs as fit into one response. */
function firstPage(proofs: Iterable<SummaryProof>): readonly SummaryProof[] {
  const page: SummaryProof[] = []
  for (const proof of proofs) if (page.push(proof) === PROTOCOL_LIMITS.elections.chunks) break
  return page
}

/** Returns an honest list of elections. */
export function listResponse({ head, state }: PeerView, from: number): ListResponse {
  const known = listings.get(state) ?? new Map<number, ListResponse['proofs']>()
  const proofs = known.get(from) ?? firstPage(proveListing(state, from))
  listings.set(state, known.set(from, proofs))
  return { head, proofs: [...proofs] }
}

/** Returns the archive of an election; empty before the election opens. */
export async function archiveOf({ state, ballots, blocks }: PeerView, uuid: string): Promise<Uint8Array> {
  const record = electionRecord(state, uuid)
  if (record?.board === undefined) return new Uint8Array(0)
  return writeArchive(archiveTimestamp(record), await entriesOf(state, uuid, ballots, blocks))
}

/** Sends all limit proofs of the chain before the archive. So it must have one election, whose board has all ballots. */
function* withLimitProofs({ blocks = [] }: PeerView, archive: Uint8Array): Iterable<Uint8Array> {
  for (const encoded of blocks.flatMap(({ transactions }) => transactions)) {
    const transaction = unwrap(decodeTransaction(encoded))
    if (transaction.kind === 'ballot' && transaction.limitProof)
      yield concat(Uint8Array.of(ARCHIVE_TAGS.limitProof), transaction.limitProof)
  }
  yield concat(Uint8Array.of(ARCHIVE_TAGS.piece), archive)
}

async function entriesOf(
  state: State,
  uuid: string,
  ballots: PeerView['ballots'],
  blocks: PeerView['blocks'] = [],
): Promise<readonly ArchiveEntry[]> {
  const entries: ArchiveEntry[] = []
  const ballotOf = async (id: Uint8Array) => {
    const ballot = ballots.get(toHex(id))
    if (ballot === undefined) throw new Error(`no ballot ${toHex(id)}`)
    return ballot
  }
  for await (const entry of boardEntries(state, uuid, ballotOf, pieceLoader({ blocks }))) entries.push(entry)
  return entries
}

/** A clock that advances only during `sleep`. */
export interface SleepClock {
  readonly now: () => number
  readonly sleep: (ms: number) => Promise<void>
}

/** Creates a clock on which `sleep` returns at once. `onSleep` can act while the time passes. */
export function aSleepClock(onSleep: (now: number) => void = () => {}): SleepClock {
  let now = 0
  return {
    now: () => now,
    sleep: async (ms) => {
      now += ms
      onSleep(now)
      // Answers that are on their way arrive before the time is over.
      await new Promise((resolve) => setImmediate(resolve))
    },
  }
}

/** Makes a peer hold back its answers to `cast` while a client sleeps on this clock. */
export function holding({ now }: SleepClock): PeerLies {
  return { holds: { now, sleep: () => new Promise((resolve) => setImmediate(resolve)) } }
}

/** Creates a hub with a started transport for a client. */
export async function aHub(): Promise<{ readonly hub: MemoryHub; readonly transport: Transport }> {
  const hub = createMemoryHub()
  const transport = hub.transport('client')
  await transport.start()
  return { hub, transport }
}

/** Returns the bytes with one bit changed. */
export function flipped(bytes: Uint8Array, at: number = bytes.length - 1): Uint8Array {
  return bytes.map((byte, i) => (i === at ? byte ^ 1 : byte))
}

/** Parses hexadecimal text in a test. */
export function hexBytes(text: string): Uint8Array {
  const bytes = fromHex(text)
  if (bytes === undefined) throw new Error('not hexadecimal')
  return bytes
}
