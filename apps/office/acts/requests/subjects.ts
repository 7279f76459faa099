/** Chooses the elections that an act of the registrars is about. It has the rules in which the kinds of group differ. */

import { withdrawnName } from '../../../../client/changes/lines.ts'
import type { Client } from '../../../../client/connection/client.ts'
import type { Member } from '../../../../client/group/member.ts'
import { type GroupModel, modelOf, modelOfOne } from '../../../../client/group/model.ts'
import type { ElectionGroup } from '../../../../client/queries/group.ts'
import { haveSameQuestions } from '../../../../client/queries/same-questions.ts'
import { without } from '../../../../core/base/lists.ts'
import { findChangeFault } from '../../../../core/ledger/changes/allowed.ts'
import { canResultBeVoided } from '../../../../core/ledger/paper/uncertain.ts'
import { shownDraft } from '../../../../core/ledger/record/companion.ts'
import { pollIdIn } from '../../../../core/ledger/record/poll-id.ts'
import { seriesIdIn } from '../../../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, hasResult, isBeforeCount } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, PlanChange, Withdrawal } from '../../../../core/ledger/types.ts'
import { namesOn } from '../../importing/drafts/labels.ts'
import { recordsIn, uuidsOf } from '../../network/queries/records.ts'
import { isVerdictUncertain } from '../../network/queries/uncertain-verdict.ts'
import { type ProposedChange, rejectionError } from './faults.ts'

/** Returns a group as acts see it. A selected election without a place, such as a copy without a roll, is alone. */
export function groupForActs(group: ElectionGroup): GroupModel {
  const model = modelOf(group)
  const [read, other] = model.selected
  if (read === undefined || other) return selectAll(model)
  return uuidsOf(model.members).includes(read.uuid) ? model : modelOfOne(read)
}

/** Returns a group as the id of its poll or series names it. */
export function selectAll(group: GroupModel): GroupModel {
  return modelOf<ElectionGroup>({ ...group, selected: group.members.map(({ read }) => read) })
}

/** Reads all elections that one request can name with those of an id. Throws if one cannot be read. */
export async function readGroupForActs(client: Pick<Client, 'wholeGroup'>, id: string): Promise<GroupModel> {
  return groupForActs(await client.wholeGroup(id))
}

/** Returns the election that a group's id names, or the members of its poll or series as last corrected. */
export function selectedRecords(group: ElectionGroup): readonly ElectionRecord[] {
  return recordsIn(groupForActs(group).selected)
}

/** Returns a group with only the members that are among these elections. */
export function narrowGroup(group: GroupModel, kept: Parameters<typeof uuidsOf>[0]): GroupModel {
  const uuids = uuidsOf(kept)
  const members = group.members.filter(({ uuid }) => uuids.includes(uuid))
  return modelOf<ElectionGroup>({ ...group, members })
}

/** Leaves out a meeting's roster, unless it is the only election that was named. */
export function withoutRoster<M extends Member>(members: readonly M[]): readonly M[] {
  return members.filter(({ isVotedOn }) => isVotedOn || members.length === 1)
}

/** Whether an election has no result yet, and registrars can still cancel it. */
export function isChangeable({ record }: Member, now: number): boolean {
  return !hasResult(record) && findChangeFault(record, { kind: 'cancel' }, now) === undefined
}

/** Whether an election is a meeting's roster or motion. Each of these changes by itself. */
export function isOfMeeting({ series }: Member): boolean {
  return series?.kind === 'meeting'
}

/** Counts the electorates or ballot papers of an election's vote. A meeting's motions stand alone. */
export function countParts({ series, record }: Member): number {
  return series?.kind === 'papers' ? series.papers.length : (record.ending?.electorates ?? 1)
}

/** Whether a group has several ballot papers, which share their register and are counted together. */
export function hasPapers(group: ElectionGroup | undefined): boolean {
  return group?.kind === 'papers'
}

/**
 * Returns the elections that must change with the selected ones. Electorates and ballot papers share their closing,
 * but a ballot paper has its own text and candidates. A roster brings its motions, and a motion changes alone.
 */
export function affectedBy(kind: PlanChange['kind'], whole: ElectionGroup, now: number): readonly Member[] {
  const group = groupForActs(whole)
  const { members, selected, roster } = group
  if (roster === undefined)
    return hasPapers(group) && (kind === 'cancel' || kind === 'withdraw') ? selected : members
  if (selected.every(({ isVotedOn }) => isVotedOn)) return selected
  return [roster, ...group.votes.filter((motion) => isBeforeCount(motion) && isChangeable(motion, now))]
}

/**
 * Returns the elections whose verdict depends on uncertain ballots. Give all electorates of a poll. The ledger asks
 * only for an uncertain ballot, because it knows no verdicts. Registrars have seen the figures by then, so plans
 * also ask for a withheld verdict.
 */
export function voidableAmong(records: readonly ElectionRecord[]): readonly ElectionRecord[] {
  const isPoll = records.some(({ ending }) => ending?.electorates !== undefined)
  return (isPoll ? [records] : records.map((record) => [record]))
    .filter(
      (contest) =>
        contest.every((record) => canResultBeVoided(record) || hasEndedWithoutResult(record)) &&
        contest.some(canResultBeVoided) &&
        haveSameQuestions(contest) &&
        isVerdictUncertain(contest),
    )
    .flatMap((contest) => contest.filter(canResultBeVoided))
}

/** Fails if cancelling `cancelled` would void a verdict that stands. `poll` has all their electorates. */
export function requireVoidable(cancelled: readonly ElectionRecord[], poll: readonly ElectionRecord[]): void {
  const counted = cancelled.filter(canResultBeVoided)
  const [standing] = without(counted, counted.length > 0 ? voidableAmong(poll) : [])
  if (standing) throw rejectionError(standing, { code: 'verdictStands' })
}

type Wish = ProposedChange & { readonly change: Withdrawal }

/** An answer, a list or a candidate on a list, with its withdrawal from each election that has it. */
export interface WithdrawableCandidate {
  readonly id: string
  readonly name: string
  /** A candidate on a list is also called "Name (List)". */
  readonly fullName: string
  readonly wishes: readonly Wish[]
}

/** Lists the candidates. A poll's electorates share one ballot, but two papers can have two of one name. */
export function candidatesOf(
  records: readonly ElectionRecord[],
  kind: ElectionGroup['kind'],
): readonly WithdrawableCandidate[] {
  const candidates = new Map<string, WithdrawableCandidate & { wishes: Wish[] }>()
  const isOneBallot = kind === 'poll' && haveSameQuestions(records)
  for (const record of records)
    for (const [question, { answers }] of shownDraft(record).questions.entries())
      for (const [answer, row] of answers.entries())
        for (const [i, name] of namesOn([row].flat()).entries()) {
          const change: Withdrawal = {
            kind: 'withdraw',
            question,
            answer,
            ...(i > 0 && { candidate: i - 1 }),
          }
          const id = [isOneBallot ? 'all' : record.draft.uuid, question, answer, change.candidate].join()
          const fullName = withdrawnName(change, shownDraft(record))
          candidates.getOrInsert(id, { id, name, fullName, wishes: [] }).wishes.push({ record, change })
        }
  return [...candidates.values()]
}

/** Returns the id of the poll or series in which a uuid claims a place; undefined if it claims none. */
export function placeIdOf(uuid: string): string | undefined {
  return seriesIdIn(uuid) ?? pollIdIn(uuid)
}
