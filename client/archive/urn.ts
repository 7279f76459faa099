/**
 * Verifies that every ballot cast in a closed election either is in the archive or belongs to a struck-off
 * voter or a revoked credential, and that the archive has none of theirs. Also verifies that no spare voted
 * before it was given out, and that no credential voted twice if the draft forbids it. The check uses:
 * - The draft's minimum of ballots. Below it, all ballots may stay sealed outside the archive.
 * - The registrars' signed changes of plans. These are verified in `changes.ts`.
 * - The certified record, which has the total number of ballots and the Merkle root over all of them.
 * - The ballots that were left out of the archive, as fetched from a peer.
 * - The registrars' signed lists of struck-off voters. The signatures are verified here.
 * - The tickets that trustees have opened. These are verified in `records/opened-tickets.ts`.
 */

import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { setOf, sumBigInts } from '../../core/base/collections.ts'
import { countWhere } from '../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { type ByteSource, sourceOf } from '../../core/election/archive/read-tar.ts'
import { ballotId, tracker } from '../../core/election/ballots/tracker.ts'
import type { RollEntry } from '../../core/election/types.ts'
import {
  equalVoters,
  isDisclosure,
  type WeightGroup,
  weightGroups,
} from '../../core/election/voters/secrecy.ts'
import { ballotsRootOf } from '../../core/ledger/count/board.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import {
  countLeftOutBallots,
  hasFinalTally,
  madeChanges,
  provisionsOf,
} from '../../core/ledger/record/course.ts'
import { countsEveryBallot, leastToDecrypt } from '../../core/ledger/record/secrecy.ts'
import { decodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { decodeIndexedBallot, encodeLeftOutRequest } from '../../network/messages/queries.ts'
import { PsephosError } from '../error.ts'
import { LEFT_OUT_BYTES_MAX, LEFT_OUT_CHUNKS_MAX } from '../limits.ts'
import {
  type ChainReader,
  queryFirst,
  requireUndisposed,
  retryWhileLoading,
} from '../queries/certified-reads.ts'
import { needsUrn } from '../records/compare-audit.ts'
import { readActs } from '../records/read.ts'
import { namedByEnough } from '../records/strikes.ts'
import type { ElectionRecords, RecordedAct } from '../records/types.ts'
import type { PeerQuery } from '../rpc/peer-set.ts'
import type { BufferedQuery } from '../rpc/query.ts'
import { type ArchivedBallot, archivedBallots, archivedRoll } from './ballots.ts'
import { fetchSignedAct, type SpareIssues, urnError, verifyChanges, verifySpares } from './changes.ts'
import type { CertifiedExport } from './export.ts'

/** How many ballots and struck-off voters a closed election has. */
export interface UrnCounts {
  readonly ballots: number
  /** Number of ballots that are not in the archive because of a strike or a revocation. */
  readonly leftOut: number
  /** The part of `leftOut` that was cast with revoked credentials. Missing if 0. */
  readonly revoked?: number
  /** Number of voters whose ballots stayed sealed. These ballots are not part of `leftOut`. Missing if 0. */
  readonly sealed?: number
  /** The public credentials of these voters, in hexadecimal. */
  readonly sealedCredentials?: readonly string[]
  /** Number of struck-off voters. */
  readonly struck: number
}

/** An archive, its certified record, and the height of that record. */
interface Exported extends Pick<CertifiedExport, 'record'>, Partial<Pick<CertifiedExport, 'height'>> {
  readonly archive: Uint8Array | ByteSource
}

/**
 * Verifies the changes of plans and the ballots that are missing from the archive, and counts those ballots.
 * Returns undefined if no ballot was left out of a tally.
 */
export async function readUrn(
  reader: ChainReader,
  { archive, record, height }: Exported,
): Promise<UrnCounts | undefined> {
  if (!needsUrn(record)) return undefined

  const source = archive instanceof Uint8Array ? sourceOf(archive) : archive
  // Older acts would lack signatures, so that one peer could make an honest record look forged.
  const records = await readActs({ ...reader, minHeight: height }, record.draft.uuid)
  requireUndisposed(records.read.record)
  await verifyChanges(reader, record, records.acts)
  const spares = await fetchSpareIssues(reader, record, records.acts, source)

  const isFinal = hasFinalTally(record)
  const hasLeftOut = countLeftOutBallots(record) > 0
  // A cancellation or failure has interrupted the sorting, so the archive is incomplete. None of its ballots
  // counts.
  if (hasLeftOut && !isFinal) return undefined

  const struck = isFinal ? await verifyStrikes(reader, record, records) : new Set<string>()
  const revoked = new Set(isFinal ? listRevokedCredentials(record) : [])
  const archived = collectArchivedIds(source, record.ballots, struck, revoked)
  const leftOut: LeftOut = hasLeftOut ? await readLeftOut(reader, record, archived) : new Map()

  const unexplained = [...leftOut.values()].filter(
    ({ credential }) => !struck.has(credential) && !revoked.has(credential),
  )
  const undecrypted = verifyUndecryptedVoters(record, unexplained)
  if (isFinal) verifyWeights(record, source, struck, undecrypted)
  verifyAdmission(record, spares, positionedBallots(source, leftOut))

  const revokedBallots = countWhere([...leftOut.values()], ({ credential }) => revoked.has(credential))
  const stated = record.changes?.leftOut ?? 0
  if (revokedBallots !== stated)
    throw urnError(
      `${revokedBallots} ballots of revoked codes were left out, but the record counts ${stated}`,
    )
  if (!hasLeftOut) return undefined

  return {
    ballots: record.ballots,
    leftOut: leftOut.size - unexplained.length,
    struck: struck.size,
    ...(revokedBallots > 0 && { revoked: revokedBallots }),
    ...(undecrypted.size > 0 && { sealed: undecrypted.size, sealedCredentials: [...undecrypted] }),
  }
}

/** Returns the credentials of the ballots that were left out without a strike, if they had to stay sealed. */
function verifyUndecryptedVoters(
  record: ElectionRecord,
  ballots: readonly ArchivedBallot[],
): ReadonlySet<string> {
  const voters = setOf(ballots, ({ credential }) => credential)
  const stated = record.reconciliation?.sealed?.ballots
  if (stated === undefined) {
    const [first] = ballots
    if (first === undefined) return voters
    throw urnError(
      `ballot ${tracker(first.id)} was left out, although too few registrars have struck off its voter`,
    )
  }

  if (voters.size !== stated)
    throw urnError(`${voters.size} ballots stayed sealed, but the record counts ${stated}`)
  return voters
}

/** Verifies the weights of the struck-off and the sealed credentials, on which a verdict can depend. */
function verifyWeights(
  record: ElectionRecord,
  archive: ByteSource,
  struck: ReadonlySet<string>,
  undecrypted: ReadonlySet<string>,
): void {
  const { reconciliation, roll, tickets } = record
  if (reconciliation === undefined) return

  const entries = roll?.isWeighted && struck.size + undecrypted.size > 0 && requireRoll(archive)
  const weightOf = (voters: ReadonlySet<string>): bigint =>
    entries
      ? sumBigInts(entries, ({ credential, weight }) => (voters.has(toHex(credential)) ? weight : 0n))
      : BigInt(voters.size)
  const weights = entries ? entries.filter(({ credential }) => undecrypted.has(toHex(credential))) : undefined
  const groups = weights ? weightGroups(weights.map(({ weight }) => weight)) : equalVoters(undecrypted.size)
  if (undecrypted.size > 0 && !couldStaySealed(record, groups))
    throw urnError(`${undecrypted.size} ballots stayed sealed, although they are enough for a count`)
  if (weightOf(undecrypted) !== (reconciliation.sealed?.weight ?? 0n))
    throw urnError('the sealed ballots have another weight than the record states')

  // Tickets without a credential are not on the roll, so their weight rests on the validators' word.
  const offRoll = reconciliation.struckWeight - weightOf(struck)
  if (tickets?.absent ? offRoll < BigInt(tickets.absent) : offRoll !== 0n)
    throw urnError('the struck-off voters have another weight than the record states')
}

/** Paper totals can change after the count, so the record does not show whether the ballots were a whole result. */
function couldStaySealed(record: ElectionRecord, voters: readonly WeightGroup[]): boolean {
  const isFew = (record.reconciliation?.sealed?.ballots ?? 0) < leastToDecrypt(record)
  return isFew || (applies('secrecy', record) && !countsEveryBallot(record) && isDisclosure(voters, false))
}

function requireRoll(archive: ByteSource): readonly RollEntry[] {
  const roll = archivedRoll(archive)
  if (roll.ok) return roll.value
  throw urnError(roll.error.detail)
}

async function fetchSpareIssues(
  reader: ChainReader,
  record: ElectionRecord,
  acts: readonly RecordedAct[],
  archive: ByteSource,
): Promise<SpareIssues> {
  const { spares, maker } = provisionsOf(record)
  if ((spares ?? maker ?? record.course?.eligible) === undefined) return new Map()
  return verifySpares(reader, record, acts, requireRoll(archive))
}

function listRevokedCredentials(record: ElectionRecord): readonly string[] {
  return madeChanges(record).flatMap(({ request: { change } }) =>
    'credential' in change ? [toHex(change.credential)] : [],
  )
}

/** Returns the current credentials, in hexadecimal, of the voters whom enough registrars have struck off. */
async function verifyStrikes(
  reader: ChainReader,
  record: ElectionRecord,
  history: Pick<ElectionRecords, 'read' | 'genesis' | 'acts'>,
): Promise<ReadonlySet<string>> {
  for (const act of history.acts)
    if (act.kind === 'rollStrike' || act.kind === 'strikeRetraction')
      await fetchSignedAct(reader, record, act)

  const struck = namedByEnough(record, history)
  if (record.tickets !== undefined) {
    const { readOpened } = await import('../records/opened-tickets.ts')
    for (const credential of await readOpened(reader, history)) struck.add(credential)
  }

  const stated = record.paper?.struck ?? 0
  if (struck.size === stated) return struck
  throw urnError(`registrars have struck off ${struck.size} voters, but the record counts ${stated}`)
}

type PositionedBallot = readonly [position: number, ballot: ArchivedBallot]

/** Verifies that no spare voted before it was given out, and that no code voted more often than allowed. */
function verifyAdmission(
  record: ElectionRecord,
  spares: SpareIssues,
  ballots: Iterable<PositionedBallot>,
): void {
  const { oneBallot } = provisionsOf(record)
  if (spares.size === 0 && !oneBallot) return

  const voted = new Set<string>()
  for (const [position, { id, credential }] of ballots) {
    if (position < (spares.get(credential) ?? 0))
      throw urnError(`ballot ${tracker(id)} was cast with a spare code that had not been given out`)
    if (voted.has(credential))
      throw urnError(`the code of ballot ${tracker(id)} voted twice, but the draft allows one ballot only`)
    if (oneBallot) voted.add(credential)
  }
}

/** Yields the ballots of the archive, and then those left out, with their positions among all ballots. */
function* positionedBallots(
  archive: ByteSource,
  leftOut: LeftOut = new Map(),
): Generator<PositionedBallot, void> {
  let position = 0
  for (const ballot of archivedBallots(archive)) {
    if (!ballot.ok) throw new PsephosError('untrusted-answer', ballot.error.detail)
    while (leftOut.has(position)) position++
    yield [position++, ballot.value]
  }
  yield* leftOut
}

const ID_BYTES = 32

/**
 * Returns the ids of the ballots in a verified archive, concatenated into one array. Keeps at most `cast + 1`
 * ids, which is enough to detect an archive with more ballots than were cast.
 */
function collectArchivedIds(
  archive: ByteSource,
  cast: number,
  struck: ReadonlySet<string>,
  revoked: ReadonlySet<string>,
): Uint8Array {
  const ids = new Uint8Array((cast + 1) * ID_BYTES)
  let count = 0
  for (const [, { id, credential }] of positionedBallots(archive)) {
    if (struck.has(credential))
      throw urnError(`ballot ${tracker(id)} is on the board, although its voter was struck off`)
    if (revoked.has(credential))
      throw urnError(`ballot ${tracker(id)} is on the board, although its code was revoked`)
    if (count <= cast) ids.set(id, count++ * ID_BYTES)
  }
  return ids.subarray(0, count * ID_BYTES)
}

/**
 * Whether the archived ballots plus the left-out ballots are exactly the ballots cast, according to the
 * certified Merkle root.
 */
function matchesBallotsRoot(
  { ballots, ballotsRoot }: ElectionRecord,
  archived: Uint8Array,
  leftOut: LeftOut,
): boolean {
  if (archived.length / ID_BYTES + leftOut.size !== ballots) return false

  const ids = new Uint8Array(ballots * ID_BYTES)
  const idIn = (row: Uint8Array, i: number): Uint8Array => row.subarray(i * ID_BYTES, (i + 1) * ID_BYTES)
  let next = 0
  for (let position = 0; position < ballots; position++)
    ids.set(leftOut.get(position)?.id ?? idIn(archived, next++), position * ID_BYTES)

  return equalBytes(ballotsRootOf({ length: ballots, at: (position) => idIn(ids, position) }), ballotsRoot)
}

/** The ballots that were left out of the board, keyed by their position in the list of all ballots. */
type LeftOut = ReadonlyMap<number, ArchivedBallot>

/**
 * Reads the ballots that were left out. All of them must come from the same peer, because the list can only
 * be verified as a whole. If that peer lies, the next one is asked.
 */
async function readLeftOut(
  reader: ChainReader,
  record: ElectionRecord,
  archived: Uint8Array,
): Promise<LeftOut> {
  const { draft, ballots } = record
  const { uuid } = draft
  const stop = new AbortController()
  const pageAt = (from: number): BufferedQuery => ({
    protocol: 'left-out',
    request: encodeLeftOutRequest({ uuid, from }),
    chunksMax: LEFT_OUT_CHUNKS_MAX,
    bytesMax: LEFT_OUT_BYTES_MAX,
    signal: stop.signal,
  })

  const check: PeerQuery<LeftOut>['check'] = async (first, peer) => {
    const leftOut = new Map<number, ArchivedBallot>()
    for (let from = 0; leftOut.size < countLeftOutBallots(record);) {
      const chunks = from === 0 ? first : await reader.peers.collect(peer, pageAt(from))
      const page = checkPage(chunks, { uuid, from, ballots })
      if (!page.ok) return page
      for (const [position, ballot] of page.value) {
        leftOut.set(position, ballot)
        from = position + 1
      }
    }

    return matchesBallotsRoot(record, archived, leftOut)
      ? ok(leftOut)
      : refuse('bad-proof', 'its ballots and those of the archive are not all that were cast')
  }

  try {
    return await retryWhileLoading(reader, () => queryFirst(reader, { ...pageAt(0), check }))
  } finally {
    stop.abort()
  }
}

/**
 * Checks one page of left-out ballots. The ballots must be in order. The page must not be empty, because the
 * client asks only while ballots are still missing.
 */
function checkPage(
  chunks: readonly Uint8Array[],
  { uuid, from, ballots }: { readonly uuid: string; readonly from: number; readonly ballots: number },
): Result<LeftOut, CodedError> {
  const page = new Map<number, ArchivedBallot>()
  let min = from
  for (const chunk of chunks) {
    const indexed = decodeIndexedBallot(chunk)
    if (!indexed.ok) return indexed

    const { position, transaction: bytes } = indexed.value
    const transaction = decodeTransaction(bytes)
    if (!transaction.ok) return transaction
    if (transaction.value.kind !== 'ballot' || transaction.value.ballot.uuid !== uuid)
      return refuse('bad-proof', 'shows something else than a ballot of this election')
    if (position < min || position >= ballots) return refuse('bad-proof', 'shows ballots out of order')

    const { ballot } = transaction.value
    page.set(position, { id: ballotId(ballot), credential: toHex(ballot.credential) })
    min = position + 1
  }
  return page.size > 0 ? ok(page) : refuse('bad-proof', 'withholds ballots that are not on the board')
}
