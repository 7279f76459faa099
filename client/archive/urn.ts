/**
 * Verifies that every ballot cast in a closed election either is in the archive or belongs to a struck-off
 * voter. Also verifies that the archive has no ballot from a struck-off voter. The check uses:
 * - The certified record, which has the total number of ballots and the Merkle root over all of them.
 * - The ballots that were left out of the archive, as fetched from a peer.
 * - The registrars' signed lists of struck-off voters. The signatures are verified here.
 * - The tickets that trustees have opened. These are verified in `records/opened.ts`.
 */
import { equalBytes, fromHex, ok, type Refusal, type Result, refuse, toHex } from '../../core/base/index.ts'
import { type ByteSource, ballotId, sourceOf, tracker } from '../../core/election/index.ts'
import {
  ballotsRootOf,
  decodeTransaction,
  type ElectionRecord,
  verifyAuthor,
} from '../../core/ledger/index.ts'
import { decodePlacedBallot, encodeLeftOutRequest } from '../../network/index.ts'
import { PsephosError } from '../error.ts'
import { LEFT_OUT_BYTES_MAX, LEFT_OUT_CHUNKS_MAX } from '../limits.ts'
import type { Question } from '../peers.ts'
import { credible, type Reader, readTransaction } from '../reads.ts'
import { readRecords } from '../records/read.ts'
import type { Act } from '../records/types.ts'
import type { ShortQuestion } from '../request.ts'
import { archivedBallots } from './ballots.ts'
import type { CertifiedExport } from './export.ts'

/** How many ballots and struck-off voters a closed election has. */
export interface Urn {
  readonly ballots: number
  /** Number of ballots that are not in the archive because their voters were struck off. */
  readonly leftOut: number
  /** Number of struck-off voters. */
  readonly struck: number
}

/**
 * Verifies that every ballot missing from the archive belongs to a struck-off voter, and counts those
 * ballots. Returns undefined if no ballot was left out.
 */
export async function readUrn(
  reader: Reader,
  { archive, record }: Pick<CertifiedExport, 'record'> & { readonly archive: Uint8Array | ByteSource },
): Promise<Urn | undefined> {
  const { paper, phase, draft, ballots } = record
  if (paper === undefined || paper.leftOut === 0 || phase === 'sorting') return undefined
  const { acts, read } = await readRecords(reader, draft.uuid)
  const struck = await readStruckOff(reader, acts, draft.registrarThreshold)
  if (record.tickets !== undefined) {
    const { readOpened } = await import('../records/opened.ts')
    for (const credential of await readOpened(reader, read, acts)) struck.add(credential)
  }
  if (struck.size !== paper.struck)
    throw new PsephosError(
      'urn-wrong',
      `registrars have struck off ${struck.size} voters, but the record counts ${paper.struck}`,
    )
  const leftOut = await readLeftOut(reader, record, archivedIds(archive, ballots, struck))
  for (const { id, credential } of leftOut.values())
    if (!struck.has(credential))
      throw new PsephosError(
        'urn-wrong',
        `ballot ${tracker(id)} was left out, although too few registrars have struck off its voter`,
      )
  return { ballots, leftOut: leftOut.size, struck: struck.size }
}

/**
 * Returns the credentials, in hexadecimal, that appear in the signed strike-off lists of at least `threshold`
 * registrars.
 */
async function readStruckOff(reader: Reader, acts: readonly Act[], threshold: number): Promise<Set<string>> {
  const strikers = new Map<string, Set<string>>()
  for (const { kind, transaction: id = '', height } of acts) {
    if (kind !== 'rollStrike') continue
    const list = `list of struck-off voters in block ${height}`
    const strike = await readTransaction(reader, fromHex(id, 32) ?? new Uint8Array(32))
    if (strike?.kind !== 'rollStrike') throw new PsephosError('untrusted-answer', `no peer shows the ${list}`)
    if (!verifyAuthor(reader.trust.networkId, strike).ok)
      throw new PsephosError('urn-wrong', `the ${list} is not signed by its registrar`)
    for (const credential of strike.credentials.map(toHex))
      strikers.set(credential, (strikers.get(credential) ?? new Set()).add(toHex(strike.registrar)))
  }
  return new Set([...strikers].filter(([, by]) => by.size >= threshold).map(([credential]) => credential))
}

const ID_BYTES = 32

/**
 * Returns the ids of the ballots in a verified archive, concatenated into one array. Keeps at most `cast + 1`
 * ids, which is enough to detect an archive with more ballots than were cast.
 */
function archivedIds(
  archive: Uint8Array | ByteSource,
  cast: number,
  struck: ReadonlySet<string>,
): Uint8Array {
  const ids = new Uint8Array((cast + 1) * ID_BYTES)
  let count = 0
  for (const ballot of archivedBallots(archive instanceof Uint8Array ? sourceOf(archive) : archive)) {
    if (!ballot.ok) throw new PsephosError('untrusted-answer', ballot.error.detail)
    const { id, credential } = ballot.value
    if (struck.has(credential))
      throw new PsephosError(
        'urn-wrong',
        `ballot ${tracker(id)} is on the board, although its voter was struck off`,
      )
    if (count <= cast) ids.set(id, count++ * ID_BYTES)
  }
  return ids.subarray(0, count * ID_BYTES)
}

/**
 * Whether the archived ballots plus the left-out ballots are exactly the ballots cast, according to the
 * certified Merkle root.
 */
function areAll({ ballots, ballotsRoot }: ElectionRecord, archived: Uint8Array, leftOut: LeftOut): boolean {
  if (archived.length / ID_BYTES + leftOut.size !== ballots) return false
  const ids = new Uint8Array(ballots * ID_BYTES)
  const idIn = (row: Uint8Array, i: number): Uint8Array => row.subarray(i * ID_BYTES, (i + 1) * ID_BYTES)
  for (let [position, next] = [0, 0]; position < ballots; position++)
    ids.set(leftOut.get(position)?.id ?? idIn(archived, next++), position * ID_BYTES)
  return equalBytes(ballotsRootOf({ length: ballots, at: (position) => idIn(ids, position) }), ballotsRoot)
}

interface LeftOutBallot {
  readonly id: Uint8Array
  /** The public credential, in hexadecimal. */
  readonly credential: string
}

/** The ballots that were left out of the board, keyed by their position in the list of all ballots. */
type LeftOut = ReadonlyMap<number, LeftOutBallot>

/**
 * Reads the ballots that were left out. All of them must come from the same peer, because the list can only
 * be verified as a whole. If that peer lies, the next one is asked.
 */
async function readLeftOut(reader: Reader, record: ElectionRecord, archived: Uint8Array): Promise<LeftOut> {
  const { draft, paper, ballots } = record
  const { uuid } = draft
  const stop = new AbortController()
  const pageAt = (from: number): ShortQuestion => ({
    protocol: 'left-out',
    request: encodeLeftOutRequest({ uuid, from }),
    chunksMax: LEFT_OUT_CHUNKS_MAX,
    bytesMax: LEFT_OUT_BYTES_MAX,
    signal: stop.signal,
  })
  const check: Question<LeftOut>['check'] = async (first, peer) => {
    const all = new Map<number, LeftOutBallot>()
    for (let from = 0; all.size < (paper?.leftOut ?? 0); ) {
      const chunks = from === 0 ? first : await reader.peers.collect(peer, pageAt(from))
      const page = checkPage(chunks, { uuid, from, ballots })
      if (!page.ok) return page
      for (const [position, ballot] of page.value) {
        all.set(position, ballot)
        from = position + 1
      }
    }
    return areAll(record, archived, all)
      ? ok(all)
      : refuse('bad-proof', 'its ballots and those of the archive are not all that were cast')
  }
  try {
    return credible(reader, await reader.peers.ask({ ...pageAt(0), check }, 1))[0]!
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
): Result<LeftOut, Refusal> {
  const page = new Map<number, LeftOutBallot>()
  let least = from
  for (const chunk of chunks) {
    const placed = decodePlacedBallot(chunk)
    if (!placed.ok) return placed
    const { position, transaction: bytes } = placed.value
    const transaction = decodeTransaction(bytes)
    if (!transaction.ok) return transaction
    if (transaction.value.kind !== 'ballot' || transaction.value.ballot.uuid !== uuid)
      return refuse('bad-proof', 'shows something else than a ballot of this election')
    if (position < least || position >= ballots) return refuse('bad-proof', 'shows ballots out of order')
    const { ballot } = transaction.value
    page.set(position, { id: ballotId(ballot), credential: toHex(ballot.credential) })
    least = position + 1
  }
  return page.size > 0 ? ok(page) : refuse('bad-proof', 'withholds ballots that are not on the board')
}
