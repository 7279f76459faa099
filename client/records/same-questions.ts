/**
 * Says whether the votes of two elections can be added up. Votes are added by the position of their answers.
 * The ledger compares the copy of an electorate with its original only if the poll is complete at that time,
 * so each reader of a poll must compare them again.
 */
import { anyQuestionsJson } from '../../core/election/index.ts'
import { companionOf, type ElectionRecord } from '../../core/ledger/index.ts'
import type { Figures } from '../result/figures.ts'

type Asking = ElectionRecord | Pick<Figures, 'questions' | 'rules'>

/** Whether all these elections have the same questions, the same order of answers and the same rules. */
export function haveSameQuestions(elections: readonly Asking[]): boolean {
  return new Set(elections.map(askedText)).size <= 1
}

function askedText(one: Asking): string {
  const [{ questions }, { rules }] = 'draft' in one ? [one.draft, companionOf(one)] : [one, one]
  return anyQuestionsJson(questions) + JSON.stringify(rules)
}
