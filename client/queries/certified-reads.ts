/**
 * Reads certified data from peers. The client asks two peers, if there are two, and uses the response with
 * the newest certified head (signed block header). A peer can always prove either that something exists or
 * that it does not, so one honest peer is enough. A peer whose response proves neither has lied, and is
 * banned for a minute. No read is older than a head that the client has verified before
 * (`client/light/reached-heights.ts`).
 *
 * All reads throw a `PsephosError` if they fail.
 *
 * Remaining risks (docs/security/risks.md):
 * - The client stops waiting for a slow node only if another node shows a *fresh* block, by default at most 9
 *   seconds old (4 before protocol version 6). So a quick node can hide those seconds. The age counts from
 *   the heads of two nodes (`client/light/network-clock.ts`). If the network was idle when they answered and
 *   the device's clock is slow, too, a node can hide up to one rest (ten minutes), or the length of a
 *   standstill.
 * - If all other nodes fail, a client that has seen no higher head uses one node's response, however old it
 *   is.
 * - If two nodes agree on an old block, the client believes them. `light sync` shows the block's age.
 * - An idle network has no fresh block. If the client then knows only two nodes, either can delay every read.
 * - One node's fresh response suffices to learn that a voter may vote, if the client has compared that node's
 *   chain with another node's block from the last hour. The voters' page skips this comparison for the
 *   node that served it, if their clocks agree, because that node could serve false code anyway.
 */

import { concatAll, equalBytes } from '../../core/base/bytes.ts'
import { sumOf } from '../../core/base/collections.ts'
import { isoTime } from '../../core/base/iso-time.ts'
import { sortBy } from '../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { isNumbers } from '../../core/election/question-types.ts'
import { isUuid } from '../../core/election/setup/election.ts'
import type { BallotProof, BallotQuestion, ElectionProof } from '../../core/ledger/proofs/queries.ts'
import { decodeBallotProof, decodeElectionProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { type BallotStanding, verifyBallot, verifyElection } from '../../core/ledger/proofs/verify-queries.ts'
import { electionOf } from '../../core/ledger/record/belenios-election.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import type { ElectionRecord, ElectionWithCeremony } from '../../core/ledger/types.ts'
import { decodeCertifiedResponse, encodeBallotRequest, encodeUuid } from '../../network/messages/queries.ts'
import { BUSY_LOADING, DISPOSED_OF } from '../../network/network-error.ts'
import type { PeerName, Protocol } from '../../network/types.ts'
import type { ReadAt } from '../api.ts'
import { errorOf, PsephosError } from '../error.ts'
import type { HeaderClient } from '../light/light-client.ts'
import { queryUntilCurrent } from '../light/reached-heights.ts'
import { READ_AWAY_MS, READ_IN_LINE_MS, READ_PEERS, RESPONSE_BYTES_MAX } from '../limits.ts'
import { createNoResponseError, type PeerQuery, type PeerResponses, type PeerSet } from '../rpc/peer-set.ts'
import type { CertifiedElection, SignedHead, TrustRoot } from '../types.ts'
import { backOffMs } from './back-off.ts'

/**
 * Everything needed to read from a network: its peers, and the light client that verifies the block headers
 * in their responses.
 */
export interface ChainReader {
  readonly trust: TrustRoot
  readonly peers: PeerSet
  readonly light: HeaderClient
  /** Monotonic time in milliseconds. */
  readonly now: () => number
  readonly sleep: (ms: number) => Promise<void>
  readonly onBusy?: (() => void) | undefined
  readonly onAway?: (() => void) | undefined
  /** How long a voter's read is repeated while peers are busy. Default: `READ_IN_LINE_MS`. */
  readonly inLineMs?: number | undefined
  /** A height that reads must reach, such as that of a receipt. Set it only in a copy for one call. */
  readonly minHeight?: number | undefined
  /** The time of the block at `minHeight`. A read that is not older need not reach that height. */
  readonly minTime?: number | undefined
  /** Whether reads may be older than earlier ones. Only the search for further peers needs that. */
  readonly mayGoBack?: boolean
  /** Once it is aborted, no further read or attempt to cast begins. Set it only in a copy for one call. */
  readonly signal?: AbortSignal | undefined
}

/** The functions that decode a proof and verify it against a certified block header. */
export interface ProofCheck<P, T> {
  readonly decode: (bytes: Uint8Array) => Result<P, CodedError>
  readonly verify: (head: SignedHead, proof: P) => Result<T, CodedError>
  /**
   * Whether the caller will rely on this response. If not, the client verifies the response's head, but does
   * not compare it with other peers' heads.
   */
  readonly matters?: (proof: P) => boolean
}

/** A proved value, and the signed block header that certifies it. */
export interface ProvedValue<T> {
  readonly head: SignedHead
  readonly value: T
}

/** A proved value together with its proof. Receipts are made from the proof. */
export interface ProvedResponse<P, T> extends ProvedValue<T> {
  readonly proof: P
}

/** Asks two peers for a proof, and returns the response from the newer block. */
export function queryProved<P, T>(
  reader: ChainReader,
  protocol: Protocol,
  request: Uint8Array,
  check: ProofCheck<P, T>,
): Promise<ProvedResponse<P, T>> {
  return queryNewest(reader, provedQuery(reader, protocol, request, check))
}

/** Returns the query whose response is a proof under a certified header. */
export function provedQuery<P, T>(
  reader: ChainReader,
  protocol: Protocol,
  request: Uint8Array,
  check: ProofCheck<P, T>,
): PeerQuery<ProvedResponse<P, T>> {
  return {
    protocol,
    request,
    chunksMax: 1,
    bytesMax: RESPONSE_BYTES_MAX,
    check: ([chunk], peer) => checkProof(reader, chunk, peer, check),
  }
}

/** Asks one given peer for a proof. Returns a refusal if the peer lies, and rejects if it is silent. */
export async function queryPeer<P, T>(
  reader: ChainReader,
  peer: PeerName,
  protocol: Protocol,
  request: Uint8Array,
  check: ProofCheck<P, T>,
  signal: AbortSignal | undefined,
): Promise<Result<ProvedResponse<P, T>, CodedError>> {
  const query = provedQuery(reader, protocol, request, check)
  return query.check(await reader.peers.collect(peer, { ...query, signal }), peer)
}

/** Verifies a peer's response: first its signed block header, then its proof. */
export async function checkProof<P, T>(
  reader: ChainReader,
  chunk: Uint8Array | undefined,
  peer: PeerName,
  { decode, verify, matters }: ProofCheck<P, T>,
): Promise<Result<ProvedResponse<P, T>, CodedError>> {
  const response = oneChunk(chunk, decodeCertifiedResponse)
  if (!response.ok) return response
  const proof = decode(response.value.proof)
  if (!proof.ok) return proof
  const head = await reader.light.verifyReceivedCurrentHead(response.value.head, peer, matters?.(proof.value))
  if (!head.ok) return head
  const value = verify(head.value, proof.value)
  return value.ok ? ok({ head: head.value, value: value.value, proof: proof.value }) : value
}

/**
 * Asks peers until `enough` of them have given a certified response. Gives up on slow peers only after it has
 * a response from a recent block. The newest response reaches `minHeight`, and each head that the client
 * verified before the call.
 */
export function queryCertified<T extends ProvedValue<unknown>>(
  reader: ChainReader,
  query: PeerQuery<T>,
  enough: number,
): Promise<PeerResponses<T>> {
  reader.signal?.throwIfAborted()
  const timed = { ...query, ...reader.light.createQueryWaitRules<T>(({ head }) => head) }
  if (reader.mayGoBack) return reader.peers.query(timed, enough)
  return queryUntilCurrent(reader, timed, enough, ({ head }) => head.header)
}

/** Asks `enough` peers, and returns the response from the newest block. */
export async function queryNewest<T extends ProvedValue<unknown>>(
  reader: ChainReader,
  query: PeerQuery<T>,
  enough: number = READ_PEERS,
): Promise<T> {
  const responses = credibleResponses(reader, await queryCertified(reader, query, enough))
  return sortBy(responses, ({ head }) => -head.header.height)[0]!
}

/** Returns the first response that passes the query's check. Its block, if it has one, may be old. */
export async function queryFirst<T>(reader: ChainReader, query: PeerQuery<T>): Promise<T> {
  return credibleResponses(reader, await reader.peers.query(query, 1))[0]!
}

/**
 * Returns the responses to a query. Throws if there are none. Also throws if the client has seen a fork,
 * because then nothing that it verified earlier can be trusted.
 */
export function credibleResponses<T>({ light }: ChainReader, found: PeerResponses<T>): T[] {
  const fork = light.forkError()
  if (fork !== undefined) throw errorOf(fork)
  if (found.answers.length > 0) return found.answers.map(({ value }) => value)
  const error = errorOf(createNoResponseError(found))
  if (found.silent.some(({ isBusy }) => isBusy)) busyErrors.add(error)
  else if (found.silent.some(({ isAway }) => isAway)) awayErrors.add(error)
  if (found.silent.some(({ detail }) => detail.includes(BUSY_LOADING))) loadingErrors.add(error)
  if (found.silent.some(({ detail }) => detail.includes(DISPOSED_OF))) disposalErrors.add(error)
  throw error
}

/** The errors of queries that a peer was too busy to answer. */
const busyErrors = new WeakSet<object>()
/** Those for which a peer may have been restarting. */
const awayErrors = new WeakSet<object>()
/** Those for which a peer was loading the lists of an ended election. */
const loadingErrors = new WeakSet<object>()
/** Those for which a peer claims a disposal. */
const disposalErrors = new WeakSet<object>()

/** Awaits a read of an election's lists. It fails with `disposed` only if the certified record confirms that. */
export async function confirmDisposal<T>(reader: ChainReader, uuid: string, reading: Promise<T>): Promise<T> {
  try {
    return await reading
  } catch (error) {
    if (disposalErrors.has(error as object))
      requireUndisposed((await electionWithoutVotes(reader, uuid)).record)
    throw error
  }
}

/** Throws `disposed` if an election's ballots, rolls and files are gone. */
export function requireUndisposed({ draft, disposal }: ElectionRecord): void {
  if (disposal?.doneAt === undefined) return
  throw new PsephosError(
    'disposed',
    `election ${draft.uuid} was disposed of at ${isoTime(disposal.doneAt)}: the nodes have deleted its ballots, ` +
      'rolls and files, and only a saved dossier has them',
  )
}

/** Repeats a read while it fails because peers are busy or away, until the reader's time limit. */
export function retryWhileBusy<T>(reader: ChainReader, read: () => Promise<T>): Promise<T> {
  return retryOn(busyErrors, reader, () => retryWhileAway(reader, read))
}

/** Repeats a read for the time of a restart. The wait is short, because the node may be down for long. */
export function retryWhileAway<T>(reader: ChainReader, read: () => Promise<T>): Promise<T> {
  const inLineMs = Math.min(reader.inLineMs ?? READ_AWAY_MS, READ_AWAY_MS)
  return retryOn(awayErrors, { ...reader, inLineMs, onBusy: reader.onAway }, read)
}

/**
 * Like {@link retryWhileBusy}, but only while peers load an ended election, which can outlast one request.
 */
export function retryWhileLoading<T>(reader: ChainReader, read: () => Promise<T>): Promise<T> {
  return retryOn(loadingErrors, reader, read)
}

async function retryOn<T>(errors: WeakSet<object>, reader: ChainReader, read: () => Promise<T>): Promise<T> {
  const until = reader.now() + (reader.inLineMs ?? READ_IN_LINE_MS)
  for (let pauses = 0; ; pauses++) {
    try {
      return await read()
    } catch (error) {
      if (!errors.has(error as object) || reader.now() >= until) throw error
    }
    reader.onBusy?.()
    await reader.sleep(Math.max(1, Math.min(backOffMs(pauses, Math.random), until - reader.now())))
  }
}

/** Throws if the id is not well-formed. */
export function requireUuid(uuid: string): void {
  if (!isUuid(uuid))
    throw new PsephosError('unknown-election', `"${uuid.slice(0, 64)}" is not the id of an election`)
}

/**
 * Returns a proved value with its height and time. Throws `unknown-election` if the value is undefined, which
 * means that the peer proved the election's absence.
 */
export function requireElection<T extends object>(
  uuid: string,
  { head, value }: ProvedValue<T | undefined>,
): T & ReadAt {
  const { height, time } = head.header
  if (value !== undefined) return { ...value, height, time }
  throw new PsephosError('unknown-election', `there is no election ${uuid} at height ${height}`)
}

/**
 * Returns the functions that decode and verify the proof of an election. Verification rebuilds the Belenios
 * election from the record, and compares its hash with the record's `electionHash`.
 */
export function electionCheck(uuid: string): ProofCheck<ElectionProof, ElectionWithCeremony | undefined> {
  return {
    decode: decodeElectionProof,
    verify: ({ header }, proof) => {
      const proved = verifyElection(header.stateRoot, uuid, proof)
      if (!proved.ok || proved.value?.record.electionHash === undefined) return proved
      const { record } = proved.value
      return equalBytes(electionOf(record)?.hash ?? new Uint8Array(0), record.electionHash!)
        ? proved
        : refuse('bad-proof', 'the election that follows from the record has another hash than the record')
    },
  }
}

/**
 * Reads an election as certified by a quorum. Asks two peers if there are two, and returns the response from
 * the newer block.
 */
export async function readElection(reader: ChainReader, uuid: string): Promise<CertifiedElection> {
  return withVotes(reader, await electionWithoutVotes(reader, uuid))
}

/** Like {@link readElection}, but omits what only a verdict needs ({@link withVotes}). */
export async function electionWithoutVotes(reader: ChainReader, uuid: string): Promise<CertifiedElection> {
  requireUuid(uuid)
  return requireElection(uuid, await queryProved(reader, 'election', encodeUuid(uuid), electionCheck(uuid)))
}

/**
 * Adds what a verdict needs to a record: the ballots of revoked codes, and the votes of a large count. Checks each
 * piece of those against its certified id.
 */
export async function withVotes<T extends Pick<ElectionWithCeremony, 'record'>>(
  reader: ChainReader,
  read: T,
): Promise<T> {
  if (read.record.result === undefined) return read
  const fetchRecord = async (uuid: string) => (await electionWithoutVotes(reader, uuid)).record
  // Only members of a series and their copies share codes. A plain vote's page does not load that comparison.
  const { series, corrects } = companionOf(read.record)
  const comparison = (series ?? corrects) && (await import('./revoked-codes.ts'))
  const record = comparison
    ? await comparison.addRevokedBallots(reader.peers, fetchRecord, read.record)
    : read.record

  const ids = votesPiecesOf(read.record)
  const ask = async (query: PeerQuery<Uint8Array>): Promise<Uint8Array> => {
    reader.signal?.throwIfAborted()
    return queryFirst(reader, query)
  }
  const pieces =
    ids.length === 0 ? [] : await (await import('./vote-pieces.ts')).fetchPieces(reader.peers, ask, ids)
  return { ...read, record: withPieces(record, pieces) }
}

/** Returns the ids of the transactions that hold the votes of a large count. */
export function votesPiecesOf({ review }: ElectionRecord): readonly Uint8Array[] {
  return review?.accepted.at(-1)?.outcome?.pieces ?? []
}

/** Adds the contents of those transactions to the record, if it has the result of a large count. */
export function withPieces(record: ElectionRecord, pieces: readonly Uint8Array[]): ElectionRecord {
  const { review, result, draft, voted } = record
  if (review === undefined || result === undefined) return record
  const votes = concatAll(pieces)
  const answers = sumOf(draft.questions.filter(isNumbers), (one) => one.answers.length)
  if (votes.length !== voted * answers)
    throw new PsephosError('result-wrong', `the certified votes of ${draft.uuid} are not ${voted} ballots`)
  return { ...record, review: { ...review, votes } }
}

/**
 * The status of a ballot and a credential, with the proof that goes into a receipt. The value is undefined if
 * there is no such election.
 */
export type ProvedBallot = ProvedResponse<BallotProof, BallotStanding | undefined>

/** Reads the status of a ballot and a credential. Waits while peers load the election. */
export function readBallot(reader: ChainReader, query: BallotQuestion): Promise<ProvedBallot> {
  return retryWhileLoading(reader, () => queryBallot(reader, query))
}

/** Like {@link readBallot}, for a caller that has its own deadline and asks again by itself. */
export function queryBallot(reader: ChainReader, query: BallotQuestion): Promise<ProvedBallot> {
  const reading = queryProved(reader, 'ballot', encodeBallotRequest(query), ballotCheck(query))
  return confirmDisposal(reader, query.uuid, reading)
}

/** Returns the functions that decode and verify the proof about a ballot and a credential. */
export function ballotCheck(query: BallotQuestion): ProofCheck<BallotProof, BallotStanding | undefined> {
  return {
    decode: decodeBallotProof,
    verify: ({ header }, proof) => verifyBallot(header.stateRoot, query, proof),
  }
}

/** Decodes the only chunk of a response. */
export function oneChunk<T, Code extends string = 'malformed'>(
  chunk: Uint8Array | undefined,
  decode: (bytes: Uint8Array) => Result<T, CodedError<Code>>,
): Result<T, CodedError<Code | 'malformed'>> {
  return chunk === undefined ? refuse('malformed', 'an empty answer') : decode(chunk)
}
