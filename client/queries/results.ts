/** Recomputes the results of an election group on this device, and adds up those of a poll. */

import { sumOf } from '../../core/base/collections.ts'
import { collect, compact } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { splitDescription } from '../../core/election/rules/companion.ts'
import { addCounts } from '../../core/election/tally/result.ts'
import type { Counts } from '../../core/election/types.ts'
import { agreedTotals, lacksRequiredPaperTotals } from '../../core/ledger/paper/paper-totals.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import { isPollId } from '../../core/ledger/record/poll.ts'
import { hasResult, isCancelledAfterCount } from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { Votes } from '../api.ts'
import { PsephosError } from '../error.ts'
import type { gapInSum } from '../result/figures.ts'
import { loadProjectFields } from './api-election.ts'
import { votesOf } from './api-votes.ts'
import type { ChainReader } from './certified-reads.ts'
import { allRecords, contestsIn, currentRecords, type ElectionGroup, readGroup } from './group.ts'
import type { CountedMember, GroupResult } from './group-result.ts'
import { groupSource } from './group-source.ts'
import { loadKernelFor, notTallied, resultOf } from './result.ts'
import { withOtherQuestions } from './same-questions.ts'

/** Recomputes the electronic votes of all electorates of a poll, or of the election that had its id first. */
export async function readPollVotes(reader: ChainReader, id: string): Promise<Votes> {
  const { members, sum } = requireResult(await readGroupResult(reader, id))
  const lacking = members.filter(({ result }) => result === undefined).map(({ name }) => name)
  if (lacking.length === 0)
    return (
      (await loadProjectFields(currentRecords({ members }))).result ?? votesOf(sum ?? members[0]!.result!)
    )
  throw new PsephosError('not-tallied', `poll ${id} lacks the result of ${lacking.join(', ')}`)
}

/** Returns the group. Fails with `not-tallied` if no member has a result, or if a poll can have no sum. */
export function requireResult(group: GroupResult): GroupResult {
  const { id, kind, members, otherQuestions } = group
  if (otherQuestions !== undefined) {
    const why = `the questions, rules or order of answers differ in ${otherQuestions.join(', ')}`
    throw new PsephosError('not-tallied', `poll ${id} will have no result: ${why}`)
  }
  if (members.some(({ result }) => result !== undefined)) return group
  if (kind === 'election') throw notTallied(members[0]!.read)
  const member = { poll: 'electorate of poll', papers: 'ballot paper of', meeting: 'motion of meeting' }[kind]
  throw new PsephosError('not-tallied', `no ${member} ${id} has a result`)
}

/** Reads what an id names, and recomputes its results. */
export async function readGroupResult(reader: ChainReader, id: string): Promise<GroupResult> {
  return countGroup(await readGroup(groupSource(reader), id))
}

/** Like {@link readGroupResult}, but fails with `unknown-election` unless the id is that of a poll. */
export async function readPollResult(reader: ChainReader, id: string): Promise<GroupResult> {
  if (!isPollId(id))
    throw new PsephosError('unknown-election', `"${id.slice(0, 64)}" is not the id of a poll`)
  const group = await readGroupResult(reader, id)
  if (group.kind === 'poll') return group
  throw new PsephosError('unknown-election', `${id} is no poll: an election had this id first`)
}

/**
 * Recomputes the members' results, and adds up those of a poll. Fails with `result-wrong`. Skips the uuids in
 * `recomputed`, and adds the others to it.
 */
export async function countGroup(
  group: ElectionGroup,
  recomputed: Set<string> = new Set(),
): Promise<GroupResult> {
  const fresh = group.members
    .map(({ read }) => read)
    .filter(({ record }) => record.result !== undefined && !recomputed.has(record.draft.uuid))
  await loadKernelFor(fresh)
  for (const read of fresh) {
    resultOf(read)
    recomputed.add(read.record.draft.uuid)
  }
  return sumGroup(group)
}

/** Like {@link countGroup}, but takes each result as the validators have certified it. */
export function sumGroup(group: ElectionGroup): GroupResult {
  // Voided figures stay public, but they are never added to those of a repeated vote.
  const isRepeated = group.kind === 'poll' && currentRecords(group).some(hasResult)
  const members = group.members.map((member): CountedMember => {
    const { record } = member.read
    if (isRepeated && isCancelledAfterCount(record)) return member
    return { ...member, ...present({ result: record.result, paper: agreedTotals(record) }) }
  })
  const isComplete =
    group.missing.length === 0 &&
    !contestsIn({ ...group, members })
      .flat()
      .some(
        (member) =>
          gapOf(member) || (group.series !== undefined && isCancelledAfterCount(member.read.record)),
      )
  const counted = { ...group, members, isComplete }
  if (group.kind !== 'poll') return counted

  const differences = pollDifferences(group)
  if (differences.otherQuestions !== undefined) return { ...counted, ...differences, isComplete: false }
  const sum = totalCounts(compact(members.map(({ result }) => result)))
  const papers = collect(members, ({ paper }) => paper)
  const counts = totalCounts(papers.map((paper) => paper.counts))
  const ballots = sumOf(papers, (paper) => paper.ballots)
  return { ...counted, ...differences, ...present({ sum, paper: counts && { ballots, counts } }) }
}

/** Names the electorates that differ from the others. A poll's id covers neither copies nor descriptions. */
export function pollDifferences(
  group: ElectionGroup,
): Pick<GroupResult, 'otherQuestions' | 'otherDescriptions'> {
  if (group.kind !== 'poll') return {}
  const records = currentRecords(group)
  const namesOf = (some: readonly ElectionRecord[]): readonly string[] =>
    group.members.filter(({ read }) => some.includes(read.record)).map(({ name }) => name)

  const otherQuestions = namesOf(withOtherQuestions(records, allRecords(group)[0]))
  if (otherQuestions.length > 0) return { otherQuestions }
  const wordings = records.map(wordingOf)
  const otherDescriptions = namesOf(records.filter((_, i) => wordings[i] !== wordings[0]))
  return otherDescriptions.length > 0 ? { otherDescriptions } : {}
}

/** Returns what an electorate tells its voters beside the questions. A copy has a companion of its own. */
function wordingOf(record: ElectionRecord): string {
  return JSON.stringify([splitDescription(record.draft.description).text, companionOf(record).translations])
}

/** Adds up vote counts for the same questions. Undefined if the list is empty. */
function totalCounts([first, ...others]: readonly Counts[]): Counts | undefined {
  return first && others.reduce(addCounts, first)
}

/** Says what a group's result lacks of a member. */
export function gapOf({
  read: { record },
  result,
}: Pick<CountedMember, 'read' | 'result'>): ReturnType<typeof gapInSum> {
  if ((isCancelledAfterCount(record) ? result : record.result) === undefined) return 'result'
  return lacksRequiredPaperTotals(record) ? 'paper' : undefined
}
