/**
 * Links an election without a result to its corrected copy. The copy's draft names the original, but the
 * original names the copy only once registrars have accepted the copy's roll. So the administrator alone
 * cannot lead voters anywhere, and an election has at most one successor.
 *
 * Remaining risks (docs/security/risks.md):
 * - The copy lacks later changes to the original. Only the maker of the codes vouches that the copy has the
 *   old codes.
 */
import { unwrap } from '../../base/result.ts'
import { anyQuestionsJson } from '../../election/formats/questions-json.ts'
import { listQuestionTexts } from '../../election/rules/budget-question.ts'
import { encodeCompanion, splitDescription } from '../../election/rules/companion.ts'
import { companionOf, type WithCompanion } from '../record/companion.ts'
import { hasFinalTally, withdrawalsOf } from '../record/course.ts'
import { isInIncompletePoll } from '../record/electorate.ts'
import {
  findCorrectedElection,
  findFirstOriginalElection,
  INCOMPLETE_POLL,
  listPollElectorates,
} from '../record/group.ts'
import { isCancelledAfterCount, statusOf } from '../record/status.ts'
import { createRecordFinder, type ElectionState, type FindElection } from '../state/election-state.ts'
import { withElectionCourseFields, withElectionEndingFields } from '../state/update.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import type { ElectionRecord } from '../types.ts'

/** Whether an election will never have a result, and its trustees cannot bring one about. */
export function canElectionBeCopied(record: ElectionRecord): boolean {
  return (
    record.phase === 'abandoned' &&
    (!hasFinalTally(record) || statusOf(record) === 'failed' || isCancelledAfterCount(record))
  )
}

/** Describes why a draft cannot be the copy that it claims to be; undefined if it can, or claims nothing. */
export function findCopyError(copy: WithCompanion, find: FindElection): string | undefined {
  const { corrects } = companionOf(copy)
  if (corrects === undefined) return undefined

  const original = find(corrects)?.record
  if (original === undefined || !canElectionBeCopied(original))
    return `election ${corrects} must be cancelled before a copy corrects it`
  const successor = original.course?.successor
  if (successor !== undefined) return `election ${successor} corrects election ${corrects} already`

  const electorates = listPollElectorates(original, createRecordFinder(find))
  if (electorates.some((electorate) => statusOf(electorate) === 'declared'))
    return 'the result of this poll is declared, so no electorate can vote again'
  return electorates.length === 0 || encodeQuestionsAndRules(copy) === encodeQuestionsAndRules(original)
    ? undefined
    : 'the copy of an electorate must have the questions and rules of its poll; to change them, copy the whole poll'
}

/**
 * Refuses the copy of a copy that never had a roll, from protocol version 5 on. That one never took its
 * original's place, so a poll or series would not find the new copy.
 */
export function findUnusedCopyError(copy: WithCompanion, find: FindElection): string | undefined {
  const original = findCorrectedElection(copy, find)?.record
  if (original === undefined || original.roll !== undefined) return undefined

  const earlier = companionOf(original).corrects
  return (
    earlier &&
    `election ${original.draft.uuid} is a copy that never had a roll; correct election ${earlier} instead`
  )
}

/** Describes why a draft cannot be the copy of an electorate, from protocol version 6 on. */
export function findElectorateCopyError(copy: WithCompanion, find: FindElection): string | undefined {
  const original = findCorrectedElection(copy, find)?.record
  if (original === undefined) return undefined

  const origin = findFirstOriginalElection(original, createRecordFinder(find))
  if (isInIncompletePoll(origin)) return INCOMPLETE_POLL
  return origin.ending?.electorates === undefined || haveSameTexts(copy, original)
    ? undefined
    : 'the copy of an electorate must keep its description, translations, statements, pictures and documents'
}

/** Whether two elections explain their answers in the same words and files. Their names may differ. */
export function haveSameTexts(first: WithCompanion, second: WithCompanion): boolean {
  const encodeTexts = (election: WithCompanion): string => {
    const { translations = {}, appearance, rules } = companionOf(election)
    const { text } = splitDescription(election.draft.description)
    const originals = new Set([text, ...listQuestionTexts(election.draft.questions, rules)])
    const translated = Object.entries(translations).flatMap(([language, pairs]) =>
      Object.entries(pairs).flatMap((pair) => (originals.has(pair[0]) ? [[language, ...pair]] : [])),
    )
    return JSON.stringify([text, translated, appearance?.questions, appearance?.booklet])
  }

  return encodeTexts(first) === encodeTexts(second)
}

function encodeQuestionsAndRules(election: WithCompanion): string {
  const { questions } = election.draft
  const { rules } = companionOf(election)
  return anyQuestionsJson(questions) + unwrap(encodeCompanion({ ...(rules && { rules }) }, questions))
}

/**
 * If an election whose roll was just accepted is a copy, puts it in the place of its original. The copy of an
 * electorate takes over the poll's withdrawals, because the poll's verdict needs the same ones in all of
 * them.
 */
export function makeCopySucceedOriginal(copy: ElectionState, { find, touch }: ApplyContext): ElectionState {
  const original = findCorrectedElection(copy.record, find)
  if (original === undefined) return copy

  // Each withdrawal is made in all electorates that are not void, so the longest list has all of them.
  const withdrawalLists = listPollElectorates(original.record, createRecordFinder(find)).map(withdrawalsOf)
  const withdrawals = withdrawalLists.reduce((max, list) => (list.length > max.length ? list : max), [])
  touch(withElectionCourseFields(original, { successor: copy.record.draft.uuid }))
  if (withdrawalLists.length === 0) return copy

  // The copy's own record must show that it is only a part of a poll, and so decides nothing alone.
  const electorates = withdrawalLists.length
  return withElectionEndingFields(
    copy,
    withdrawals.length > 0 ? { electorates, withdrawals } : { electorates },
  )
}
