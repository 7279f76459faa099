/** Reads the ballot papers of a series from the network, or from a file for commands that work offline. */

import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import type { Client } from '../../../../client/connection/client.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import {
  currentRecords,
  type ElectionGroup,
  type GroupMember,
  readOriginals,
} from '../../../../client/queries/group.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { maxOf, minOf } from '../../../../core/base/collections.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { checkedJson } from '../../../../core/base/json/strict.ts'
import { splitDescription } from '../../../../core/election/rules/companion.ts'
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'
import { type PaperSeries, requireSeries } from '../../../../core/election/rules/provisions.ts'
import { companionOf, publishesBallots } from '../../../../core/ledger/record/companion.ts'
import {
  closingOf,
  eligibleOf,
  madeChanges,
  openingOf,
  provisionsOf,
} from '../../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../../core/ledger/record/group.ts'
import { isPollId } from '../../../../core/ledger/record/poll.ts'
import { pollIdIn } from '../../../../core/ledger/record/poll-id.ts'
import { countsEveryBallot } from '../../../../core/ledger/record/secrecy.ts'
import { isSeriesId, membershipOf, memberUuid } from '../../../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { ofFile } from '../../base/error.ts'
import { findLookalike } from '../../importing/drafts/labels.ts'
import { isYes } from '../../importing/drafts/provisions.ts'
import { loadShown } from '../../importing/tables/election-json.ts'
import { fetchModel } from './members.ts'
import { canHaveResult, draftNames, recordsIn, recordsRead, uuidsOf } from './records.ts'

/** What a registrar must know of a series to make its codes. A saved file has it, too. */
export interface PapersPlan {
  readonly id: string
  readonly series: PaperSeries
  readonly spares: number
  readonly returnCodes?: boolean
}

/** A group of the kind `papers`. */
export type PaperGroup = ElectionGroup & { readonly series: PaperSeries }

export function isPaperGroup<G extends ElectionGroup>(group: G): group is G & PaperGroup {
  return group.kind === 'papers'
}

/** Returns the group if it has ballot papers and all of them are drafted. Throws `unknown-election` otherwise. */
export function requirePapers<G extends ElectionGroup>(group: G): G & PaperGroup {
  const { id, kind, members, missing } = group
  if (kind === 'meeting')
    throw new Refusal('unknown-election', say.connection.noPapers({ id, kind }), 'use-meeting', {
      roster: memberUuid(id, 0),
    })
  if (!isPaperGroup(group)) throw new Refusal('unknown-election', say.connection.noPapers({ id, kind }))
  if (missing.length === 0) return group
  throw new Refusal(
    'unknown-election',
    say.network.papersMissing({ count: members.length, election: id }),
    'repeat-draft',
  )
}

/** Reads the elections that share one set of codes: all ballot papers of a series, or exactly one election. */
export async function fetchCodeGroup(client: Pick<Client, 'group'>, id: string): Promise<GroupModel> {
  const group = await fetchModel(client, id)
  if (group.kind === 'poll') throw new Refusal('unknown-election', say.connection.isPoll({ id }))
  return group.kind === 'election' ? group : requirePapers(group)
}

/** Whether an id may name ballot papers. Only for commands that have no network; the others read the group. */
export function mayNamePapers(id: string): boolean {
  return isSeriesId(id)
}

/** Whether an id may name a poll. Only the network knows, because an election's id can have the same form. */
export function mayNamePoll(id: string): boolean {
  return isPollId(id)
}

/** Whether a uuid may be that of a poll's electorate. */
export function mayNameElectorate(uuid: string): boolean {
  return pollIdIn(uuid) !== undefined
}

/** Whether an election is a ballot paper as first drafted. It then has the codes of its series. */
export function isFirstPaper(record: ElectionRecord): boolean {
  return companionOf(record).series?.kind === 'papers' && !isCorrectedElectionCopy(record)
}

/** Returns the member whose place an election holds or has held. */
export function findMember({ members }: ElectionGroup, { draft }: ElectionRecord): GroupMember | undefined {
  return members.find((member) => uuidsOf(recordsIn(versionsOf(member))).includes(draft.uuid))
}

/** Reads the group of a ballot paper or of its copy. For any other election, it reads no other members. */
export async function fetchPapersAround(
  client: Pick<Client, 'election' | 'group'>,
  record: ElectionRecord,
): Promise<(GroupModel & PaperGroup) | undefined> {
  const [first] = await readOriginals(client, record)
  const membership = membershipOf(first?.record ?? record)
  if (membership?.series.kind !== 'papers') return undefined
  const group = await fetchModel(client, membership.id)
  return isPaperGroup(group) ? group : undefined
}

/** Returns the terms under which one set of codes is made for all papers. */
export function papersPlan(group: PaperGroup): PapersPlan {
  const spares = minOf(currentRecords(group), (record) => provisionsOf(record).spares ?? 0)
  // A corrected copy can differ from the other papers, but has codes of its own then.
  const returnCodes = group.members.some((member) => provisionsOf(versionsOf(member)[0]!.record).returnCodes)
  return { id: group.id, series: group.series, spares, returnCodes }
}

/** Returns the cancelled papers and copies that gave out spares. */
export function cancelledWithSpares({ members }: ElectionGroup): readonly CertifiedElection[] {
  return members
    .flatMap(versionsOf)
    .filter(({ record }) => hasEndedWithoutResult(record))
    .filter(({ record }) => madeChanges(record).some(({ request }) => 'spare' in request.change))
}

/**
 * Refuses a series if its papers have different provisions, if one claims to be a corrected copy, or if two
 * papers with return codes have the same name. The ledger compares only their times. This check skips ended
 * papers and real copies.
 */
export function requireSameTerms({ members }: Pick<ElectionGroup, 'members'>): void {
  const records = recordsRead(members.filter(({ corrected }) => corrected.length === 0)).filter(canHaveResult)
  for (const record of records) {
    const fault = findFault(record, records)
    if (fault === undefined) continue
    const [name, first] = draftNames([record, records[0]!]) as [string, string]
    throw new Refusal('papers-unlike', say.connection.papersUnlike({ name, fault, first }))
  }
}

function findFault(
  paper: ElectionRecord,
  papers: readonly ElectionRecord[],
): 'copy' | 'terms' | 'name' | undefined {
  if (isCorrectedElectionCopy(paper)) return 'copy'
  if (!isDeepStrictEqual(provisionsOf(paper), provisionsOf(papers[0]!))) return 'terms'
  return provisionsOf(paper).returnCodes && findLookalike(draftNames(papers)) === paper.draft.name
    ? 'name'
    : undefined
}

/** Returns the output of `election show --json`. Its times are those at which all papers are open. */
export function papersJson(group: PaperGroup): object {
  const { id, series, spares, returnCodes } = papersPlan(group)
  const records = currentRecords(group)
  const live = records.filter(canHaveResult)
  const timed = live.length > 0 ? live : records

  return {
    election: id,
    name: series.name,
    description: splitDescription(timed[0]!.draft.description).text,
    opensAt: isoTime(maxOf(timed, openingOf)),
    closesAt: isoTime(minOf(timed, closingOf)),
    timeZone: companionOf(records[0]!).timeZone,
    series,
    spares,
    provisions: companionOf(timed[0]!).provisions,
    // The letters say so if any paper has it. A corrected copy can differ from the others.
    ...(live.some((record) => provisionsOf(record).oneBallot) && { oneBallot: true }),
    ...(live.some(countsEveryBallot) && { countsEveryBallot: true }),
    ...(live.some(publishesBallots) && { publicBallots: true }),
    ...(returnCodes && { returnCodes: true }),
    papers: records.map((record) => ({
      election: record.draft.uuid,
      name: record.draft.name,
      phase: record.phase,
      status: statusOf(record),
      ...(record.roll && { roll: toHex(record.roll.hash), voters: eligibleOf(record)?.voters }),
      voted: record.voted,
    })),
  }
}

const SHOWN = z.looseObject({
  election: z.string().refine(isSeriesId),
  series: z.unknown(),
  spares: z.coerce.number().int().min(0).max(MAX_SPARES),
  returnCodes: z.unknown().optional(),
  papers: z.array(z.looseObject({ election: z.string(), roll: z.string().optional() })),
})

export interface ShownPapers extends PapersPlan {
  /** The hashes of the accepted rolls, by uuid. */
  readonly rolls: ReadonlyMap<string, string | undefined>
}

/** Loads the saved output of `election show --json`; undefined if it is not about ballot papers. */
export async function loadPapers(file: string): Promise<ShownPapers | undefined> {
  const { data } = SHOWN.safeParse(await loadShown(file))
  if (data === undefined) return undefined

  const series = ofFile(
    file,
    checkedJson('election-invalid', () => requireSeries(data.series)),
  )
  const rolls = new Map(data.papers.map(({ election, roll }) => [election, roll]))
  if (series.kind !== 'papers') return undefined
  return { id: data.election, series, spares: data.spares, returnCodes: isYes(data.returnCodes), rolls }
}

/** Returns the elections that have held a member's place, the first one first. */
export function versionsOf<R>({
  corrected,
  read,
}: {
  readonly corrected: readonly R[]
  readonly read: R
}): readonly R[] {
  return [...corrected, read]
}
