/** Chooses the elections of a group that an act of the registrars is about. */

import type { Client } from '../../../../client/connection/client.ts'
import { currentRecords, type ElectionGroup } from '../../../../client/queries/group.ts'
import { haveSameQuestions } from '../../../../client/queries/same-questions.ts'
import { faultOfChange } from '../../../../core/ledger/changes/allowed.ts'
import { shownDraft } from '../../../../core/ledger/record/companion.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import { isRoster } from '../../../../core/ledger/record/series.ts'
import { hasResult, isBeforeCount } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, PlanChange, Withdrawal } from '../../../../core/ledger/types.ts'
import { namesOn } from '../../importing/drafts/labels.ts'
import { recordsIn } from '../../network/queries/records.ts'
import type { ProposedChange } from './requests.ts'

/** Returns a group as acts see it. A selected election without a place, such as a copy without a roll, is alone. */
export function groupForActs(group: ElectionGroup): ElectionGroup {
  const { members } = group
  const [read, ...others] = group.selected
  if (read === undefined || others.length > 0)
    return { ...group, selected: members.map((member) => member.read) }

  const { uuid, name } = read.record.draft
  if (members.some((member) => member.read.record.draft.uuid === uuid)) return group
  const alone = [{ number: 0, name, read, corrected: [] }]
  return { id: uuid, name, kind: 'election', members: alone, missing: [], selected: [read] }
}

/** Reads all elections that one request can name with those of an id. Throws if one cannot be read. */
export async function readGroupForActs(
  client: Pick<Client, 'wholeGroup'>,
  id: string,
): Promise<ElectionGroup> {
  return groupForActs(await client.wholeGroup(id))
}

/** Returns the election that a group's id names, or the members of its poll or series as last corrected. */
export function selectedRecords(group: ElectionGroup): readonly ElectionRecord[] {
  return recordsIn(groupForActs(group).selected)
}

/** Returns a group with only the members that have one of these records. */
export function narrowGroup(group: ElectionGroup, records: readonly ElectionRecord[]): ElectionGroup {
  return { ...group, members: group.members.filter(({ read }) => records.includes(read.record)) }
}

export function isChangeable(record: ElectionRecord, now: number): boolean {
  return !hasResult(record) && faultOfChange(record, { kind: 'cancel' }, now) === undefined
}

/**
 * Returns the elections that must change with the selected ones. Electorates and ballot papers share their closing,
 * but a ballot paper has its own text and candidates. A roster brings its motions, and a motion changes alone.
 */
export function affectedBy(
  kind: PlanChange['kind'],
  group: ElectionGroup,
  now: number,
): readonly ElectionRecord[] {
  const members = currentRecords(group)
  const selected = selectedRecords(group)
  if (group.kind !== 'meeting')
    return group.kind === 'papers' && (kind === 'cancel' || kind === 'withdraw') ? selected : members
  if (!selected.some(isRoster)) return selected
  return members.filter((record) => isRoster(record) || (isBeforeCount(record) && isChangeable(record, now)))
}

type Wish = ProposedChange & { readonly change: Withdrawal }

/** An answer, a list or a candidate on a list, with its withdrawal from each election that has it. */
export interface WithdrawableCandidate {
  readonly id: string
  readonly name: string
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
          candidates.getOrInsert(id, { id, name, wishes: [] }).wishes.push({ record, change })
        }
  return [...candidates.values()]
}

/** What a registrar wants to happen to some elections. */
export type ChangeIntent =
  | { readonly kind: 'cancel' | 'close' }
  | { readonly kind: 'move'; readonly to: number }
  | { readonly kind: 'withdraw'; readonly candidate: WithdrawableCandidate }

/** Returns the change that an intent means in each election. */
export function wishesOf(
  records: readonly ElectionRecord[],
  intent: ChangeIntent,
): readonly ProposedChange[] {
  if (intent.kind === 'withdraw') return intent.candidate.wishes
  if (intent.kind === 'move')
    return records.map((record) => ({ record, change: { ...intent, from: closingOf(record) } }))
  return records
    .filter((record) => intent.kind === 'cancel' || records.length === 1 || !isRoster(record))
    .map((record) => ({ record, change: { kind: intent.kind } }))
}
