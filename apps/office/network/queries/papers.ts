/** Reads the ballot papers of a series from the network, or from a file for commands that work offline. */

import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import type { Client } from '../../../../client/connection/client.ts'
import { type CertifiedMember, type Member, memberOf } from '../../../../client/group/member.ts'
import { type GroupModel, modelOf } from '../../../../client/group/model.ts'
import { type ElectionGroup, type GroupMember, readOriginals } from '../../../../client/queries/group.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { maxOf, minOf } from '../../../../core/base/collections.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { checkedJson } from '../../../../core/base/json/strict.ts'
import { compact } from '../../../../core/base/lists.ts'
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'
import { type PaperSeries, requireSeries } from '../../../../core/election/rules/provisions.ts'
import { companionOf, publishesBallots } from '../../../../core/ledger/record/companion.ts'
import { isCorrectedElectionCopy } from '../../../../core/ledger/record/group.ts'
import { isPollId } from '../../../../core/ledger/record/poll.ts'
import { countsEveryBallot } from '../../../../core/ledger/record/secrecy.ts'
import { isSeriesId, membershipOf, memberUuid } from '../../../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, isBeforeClosing } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { ofFile } from '../../base/error.ts'
import { findLookalike } from '../../importing/drafts/labels.ts'
import { isYes } from '../../importing/drafts/provisions.ts'
import { loadShown } from '../../importing/tables/election-json.ts'
import { fetchModel } from './members.ts'
import { canHaveResult, recordsIn, uuidsOf } from './records.ts'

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
  const { id, series, members } = modelOf(group)
  const spares = minOf(members, ({ terms }) => terms.spares ?? 0)
  // A corrected copy can differ from the other papers, but has codes of its own then.
  const returnCodes = members.some(({ first }) => first.terms.returnCodes)
  return { id, series: series as PaperSeries, spares, returnCodes }
}

/** Returns the cancelled papers and copies that gave out spares. */
export function cancelledWithSpares(group: ElectionGroup): readonly CertifiedMember[] {
  return modelOf(group).lineage.filter(
    (member) =>
      hasEndedWithoutResult(member) && member.changes.some(({ request }) => 'spare' in request.change),
  )
}

/**
 * Refuses a series if its papers have different provisions, if one claims to be a corrected copy, or if two
 * papers with return codes have the same name. The ledger compares only their times. This check skips ended
 * papers and real copies.
 */
export function requireSameTerms({ members }: Pick<ElectionGroup, 'members'>): void {
  const papers = members
    .flatMap(({ corrected, read }) => (corrected.length === 0 ? memberOf(read) : []))
    .filter(canHaveResult)
  for (const { record, title: name, terms } of papers) {
    const { title: first, terms: firstTerms } = papers[0]!
    const [fault] = compact([
      isCorrectedElectionCopy(record) && 'copy',
      !isDeepStrictEqual(terms, firstTerms) && 'terms',
      terms.returnCodes && findLookalike(papers.map(({ title }) => title)) === name && 'name',
    ] as const)
    if (fault) throw new Refusal('papers-unlike', say.connection.papersUnlike({ name, fault, first }))
  }
}

/** Returns the papers whose times voters are told: those that will still take ballots, or else those that count. */
export function announcedPapers(papers: readonly Member[]): readonly Member[] {
  const choices = [papers.filter(isBeforeClosing), papers.filter(canHaveResult)]
  return choices.find(({ length }) => length > 0) ?? papers
}

/** Returns the output of `election show --json`. Its times are those at which all remaining papers are open. */
export function papersJson(group: PaperGroup): object {
  const { id, series, spares, returnCodes } = papersPlan(group)
  const { members, live } = modelOf(group)
  const timed = announcedPapers(members)

  return {
    election: id,
    name: series.name,
    description: timed[0]!.description,
    opensAt: isoTime(maxOf(timed, ({ opensAt }) => opensAt)),
    closesAt: isoTime(minOf(timed, ({ closesAt }) => closesAt)),
    timeZone: members[0]!.timeZone,
    series,
    spares,
    provisions: companionOf(timed[0]!.record).provisions,
    // The letters say so if any paper has it. A corrected copy can differ from the others.
    ...(live.some(({ terms }) => terms.oneBallot) && { oneBallot: true }),
    ...(recordsIn(live).some(countsEveryBallot) && { countsEveryBallot: true }),
    ...(recordsIn(live).some(publishesBallots) && { publicBallots: true }),
    ...(returnCodes && { returnCodes: true }),
    papers: members.map(({ uuid, title, phase, status, roll, voters, voted }) => ({
      election: uuid,
      name: title,
      phase,
      status,
      ...(roll && { roll: toHex(roll.hash), voters }),
      voted,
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
