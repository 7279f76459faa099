/**
 * Says whether the votes of two elections can be added up. Votes are added by the position of their answers.
 * The ledger compares the copy of an electorate with its original only if the poll is complete at that time,
 * so each reader of a poll must compare them again.
 */

import { indexBy } from '../../core/base/collections.ts'
import { countDistinct, unique } from '../../core/base/lists.ts'
import { anyQuestionsJson } from '../../core/election/formats/questions-json.ts'
import { companionOf, shownDraft } from '../../core/ledger/record/companion.ts'
import { isCorrectedElectionCopy } from '../../core/ledger/record/group.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { ElectionFigures } from '../result/figures.ts'

type Asking = ElectionRecord | Pick<ElectionFigures, 'questions' | 'rules'>

/** Whether all these elections have the same questions, the same order of answers and the same rules. */
export function haveSameQuestions(elections: readonly Asking[]): boolean {
  if (countDistinct(elections, askedText) > 1) return false
  return !isReorderedInTranslation(elections.filter((election) => 'draft' in election))
}

/** Returns the electorates, as last corrected, because of which a poll has no sum. */
export function withOtherQuestions(
  records: readonly ElectionRecord[],
  model: ElectionRecord = records.find((record) => !isCorrectedElectionCopy(record)) ?? records[0]!,
): readonly ElectionRecord[] {
  if (haveSameQuestions(records)) return []
  const differing = records.filter((record) => !haveSameQuestions([model, record]))
  // Two copies can contradict each other in a language that the model lacks.
  return differing.length > 0 ? differing : records.filter(isCorrectedElectionCopy)
}

/**
 * Whether readers of some language find one answer at different positions. A copy may reword a translation.
 */
function isReorderedInTranslation(records: readonly ElectionRecord[]): boolean {
  const each = records.map((record) => companionOf(record).translations ?? {})
  const distinct = [...indexBy(each, (translations) => JSON.stringify(translations)).values()]
  if (distinct.length < 2) return false

  return unique(distinct.flatMap(Object.keys)).some((language) =>
    shownDraft(records[0]!).questions.some(({ answers }) => {
      const positions = new Map<string, number>()
      for (const translations of distinct) {
        const shown = answers.flat().map((answer) => translations[language]?.[answer] ?? answer)
        for (const [at, text] of shown.entries()) {
          // Namesakes have no position of their own.
          if (shown.indexOf(text) !== shown.lastIndexOf(text)) continue
          if ((positions.get(text) ?? at) !== at) return true
          positions.set(text, at)
        }
      }
      return false
    }),
  )
}

function askedText(election: Asking): string {
  const [{ questions }, { rules }] =
    'draft' in election ? [election.draft, companionOf(election)] : [election, election]
  return anyQuestionsJson(questions) + JSON.stringify(rules)
}
