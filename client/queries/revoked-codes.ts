/**
 * Finds the codes that were revoked elsewhere in a series, but stayed valid in one of its elections:
 *
 * - on a meeting's roster, between a motion's opening and its count;
 * - on a ballot paper, between the draft and the opening of another paper's copy;
 * - by a replacement that discarded a ballot on one paper, while another was closed and not yet counted.
 *
 * A code has another credential in each election, and only registers link them. So the record shows neither
 * whether such a code has voted here, nor whether its voter had this paper. Each one counts as a ballot that may be
 * too many, unless this election has a revocation that can be its repetition.
 *
 * Only a provisional result has such ballots, because a declared one keeps its verdict.
 *
 * Remaining risks (docs/security/risks.md):
 * - A revocation is not found if it precedes the copy's draft and the maker of the codes has ignored it, or if
 *   another program made it on only some open papers.
 * - The revocation of another voter's code with the same weight can pass for a repetition.
 */
import { addTo, indexBy } from '../../core/base/collections.ts'
import { flatMapAsync, without } from '../../core/base/lists.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { memoize } from '../../core/base/memoize.ts'
import { draftedAt } from '../../core/ledger/protocol-version.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import { closingOf, madeChanges, openingOf, provisionsOf } from '../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../core/ledger/record/group.ts'
import { isMeetingMotion, membershipOf, memberUuid, memberUuids } from '../../core/ledger/record/series.ts'
import { statusOf } from '../../core/ledger/record/status.ts'
import type { ElectionRecord, MadeChange } from '../../core/ledger/types.ts'
import { unlessUnknown } from '../error.ts'
import type { RevokedBallots } from '../result/figures.ts'

/**
 * Maximum number of ballot papers and rosters that a client keeps. An import from `limits.ts` would split what
 * pages load at first.
 */
const CACHED_MEMBERS_MAX = 256

/** A record as the client reads it. `revoked` is no part of the ledger's state. */
export type RecordWithRevoked = ElectionRecord & { readonly revoked?: RevokedBallots }

type FetchRecord = (uuid: string) => Promise<ElectionRecord>

interface Revocation extends MadeChange {
  readonly record: ElectionRecord
  /** Is the same for the parts of one request in several elections. */
  readonly mark: string
}

/** For each client, the other members that it has read, with the beginning of the count for which it read them. */
const membersOf = memoize(
  (_: object) =>
    new LruMap<{ readonly time: number; readonly record: Promise<ElectionRecord> }>(CACHED_MEMBERS_MAX),
)

/** Adds to a provisional result the ballots that revoked codes may have cast. `client` owns the cache. */
export async function addRevokedBallots(
  client: object,
  fetchRecord: FetchRecord,
  record: ElectionRecord,
): Promise<RecordWithRevoked> {
  const time = record.ending?.count?.begunAt
  if (time === undefined || statusOf(record) !== 'tallied') return record

  // No later revocation matters, so any read from after the beginning of the count will do.
  const cache = membersOf(client)
  const fetchOnce: FetchRecord = (uuid) => {
    const known = cache.get(uuid)
    if (known !== undefined && known.time >= time) return known.record
    const read = fetchRecord(uuid)
    cache.set(uuid, { time, record: read })
    read.catch(() => cache.delete(uuid))
    return read
  }

  const revoked = countRevokedBallots(record, await fetchOtherMembers(fetchOnce, record))
  return revoked === undefined ? record : { ...record, revoked }
}

/** Reads a motion's roster, or the other ballot papers with their copies. */
async function fetchOtherMembers(
  fetchRecord: FetchRecord,
  record: ElectionRecord,
): Promise<ElectionRecord[]> {
  const { corrects } = companionOf(record)
  if (corrects !== undefined) return fetchOtherMembers(fetchRecord, await fetchRecord(corrects))

  const member = membershipOf(record)
  if (member === undefined) return []

  const { id, series } = member
  const uuids = series.kind === 'meeting' ? [memberUuid(id, 0)] : memberUuids(id, series)
  const fetchWithCopies = async (uuid: string | undefined): Promise<ElectionRecord[]> => {
    const other = uuid === undefined ? undefined : await unlessUnknown(fetchRecord(uuid))
    return other === undefined ? [] : [other, ...(await fetchWithCopies(other.course?.successor))]
  }
  return await flatMapAsync(without(uuids, [record.draft.uuid]), fetchWithCopies)
}

/** Bounds the ballots of a counted election that revoked codes may have cast; undefined if there are none. */
export function countRevokedBallots(
  record: ElectionRecord,
  others: readonly ElectionRecord[],
): RevokedBallots | undefined {
  const here = listRevocations(record)
  const elsewhere = indexBy(others.flatMap(listRevocations), (revocation) => revocation.mark)
  const repetitions = new Set(here.filter(({ mark }) => !elsewhere.has(mark)))
  for (const { mark } of here) elsewhere.delete(mark)

  let ballots = 0
  let weight = 0n
  for (const revocation of elsewhere.values()) {
    if (!isMissedBy(record, revocation)) continue
    const repetition = [...repetitions].find((candidate) => canRepeat(candidate, revocation))
    if (repetition !== undefined) {
      repetitions.delete(repetition)
      continue
    }
    ballots++
    weight += revocation.weight
  }

  const { voted, votedWeight } = record
  if (ballots === 0 || voted === 0) return undefined
  return { ballots: Math.min(ballots, voted), weight: weight < votedWeight ? weight : votedWeight }
}

function listRevocations(record: ElectionRecord): readonly Revocation[] {
  const counts = new Map<string, number>()
  return madeChanges(record)
    .filter(({ request }) => 'credential' in request.change)
    .map((made) => {
      const { change, expiresAt, reason } = made.request
      const request = [made.time, change.kind, expiresAt, reason].join()
      addTo(counts, request)
      return { ...made, record, mark: `${counts.get(request)},${request}` }
    })
}

/** Whether a revocation came at a time when it could not reach this election. */
function isMissedBy(record: ElectionRecord, { time, request, hadBallot }: MadeChange): boolean {
  if (time >= (record.ending?.count?.begunAt ?? 0)) return false
  if (isMeetingMotion(record)) return openingOf(record) <= time

  const isRemoval = request.change.kind === 'remove'
  // With return codes, a copy has letters of its own.
  if (!isRemoval && provisionsOf(record).returnCodes) return false
  if (time < openingOf(record)) return isCorrectedElectionCopy(record) && draftedAt(record) <= time
  // Without a ballot, this is a voter who lost the letter after voting on the closed papers.
  return !isRemoval && hadBallot && closingOf(record) <= time
}

/** Once one of the two elections has closed, any revocation is made in only one. The reason must then agree. */
function canRepeat(own: Revocation, other: Revocation): boolean {
  const areBothOpen =
    Math.max(own.time, other.time) < Math.min(closingOf(own.record), closingOf(other.record))
  const isRemoval = own.request.change.kind === 'remove'
  return (
    own.weight === other.weight && (areBothOpen || isRemoval || own.request.reason === other.request.reason)
  )
}
