/**
 * Converts a draft into the election that the voters' page shows in a trial run. Missing parts get
 * placeholders.
 */

import { toApiQuestion } from '../../../../client/queries/api-question.ts'
import { methodOf } from '../../../../client/queries/counting-method.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { present } from '../../../../core/base/present.ts'
import type { AnyQuestion } from '../../../../core/election/question-types.ts'
import { returnLinesError } from '../../../../core/election/return-codes/lines.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { isYes } from '../../../office/importing/drafts/provisions.ts'
import { type RuledQuestions, splitRule } from '../../../office/importing/drafts/rules.ts'
import { wholeIn } from '../../../office/importing/drafts/shares.ts'
import type { TrialElection, TrialQuestion } from '../../../pages/trial/file.ts'
import { timeIn } from '../../model/draft-editing.ts'
import {
  accessOf,
  answersOf,
  bareOf,
  type DraftAnswer,
  type DraftContent,
  type DraftQuestion,
  fieldsIn,
  finishedQuestions,
  groupNames,
  isCounted,
  namesOf,
  profileOf,
  withAnswers,
} from '../../store/draft.ts'

const DAY_MS = 86_400_000

export function trialElection(draft: DraftContent, now: number, texts: Texts): TrialElection {
  const { uuid, name, description, questions, opensAt, closesAt, telephone } = draft
  const [group] = groupNames(draft)
  const title = name || texts.elections.unnamed
  // A missing date is midnight a week from now. Without rounding, the date would differ on each request, and the
  // preview would treat the draft as changed.
  const timeOf = (text: string): number => timeIn(draft, text, now) || (Math.floor(now / DAY_MS) + 7) * DAY_MS

  const read = questions.map((question, i) => readUnfinished(question, i, texts))
  const asked = read.flatMap((ruled) => ruled.questions)
  // The trial can show check numbers only for questions that can have them.
  const hasDigits = isYes(draft.returnCodes) && returnLinesError(asked) === undefined

  // The quorum is left out while it is wrong.
  const placeholder = { question: '?', answers: ['?'], blank: false, min: 1, max: 1 }
  const { rules } = finishedQuestions({ ...draft, questions: [placeholder] })
  const ofQuestions = read.flatMap(
    (ruled) => ruled.rules?.questions ?? ruled.questions.map(() => ({ kind: 'none' }) as const),
  )

  return {
    uuid,
    description,
    ...(telephone && { telephone }),
    name: group === undefined ? title : `${title}: ${group}`,
    questions: asked.map(trialQuestion),
    ...((rules || read.some((ruled) => ruled.rules)) && { rules: { ...rules, questions: ofQuestions } }),
    opensAt: timeOf(opensAt),
    closesAt: timeOf(closesAt),
    ...(draft.oneBallot === true && { provisions: { oneBallot: true } }),
    ...(hasDigits && { provisions: { oneBallot: true, returnCodes: true } }),
    hasKeys: accessOf(draft) !== 'letters',
  }
}

/** Reads one question with placeholders for its missing texts. Leaves out its rule while that is wrong. */
function readUnfinished(written: DraftQuestion, i: number, { draft: t }: Texts): RuledQuestions {
  const question = written.question || t.questionOf({ number: i + 1 })
  const named = (answers: readonly DraftAnswer[], list = ''): readonly DraftAnswer[] => {
    const names = namesOf(answers).map((name, k) => name || t.answer({ number: `${list}${k + 1}` }))
    return names.map((typed, k) => {
      // Two answers may be equal while the clerk types.
      const name = names.indexOf(typed) < k ? `${typed} ${k + 1}` : typed
      const { candidates } = profileOf(answers[k]!)
      return candidates ? { name, candidates: named(candidates, `${k + 1}.`) } : name
    })
  }

  // The draft keeps a number that does not fit its answers, but the preview needs one that does.
  const typed = fieldsIn(written)
  const counts = (isCounted(bareOf(written)) ? ['seats'] : ['min', 'max']).filter((key) => key in typed)
  const most = Math.min(wholeIn(typed.max) || Infinity, answersOf(written).length)
  const fitted = objectFrom(counts, (key) =>
    key === 'min' && typed.min === 0 ? 0 : Math.min(wholeIn(typed[key]) || 1, most),
  )

  const filled = withAnswers({ ...written, ...fitted, question }, named(answersOf(written)))
  // Points can outnumber the answers.
  const points = typed.ballot === 'points' && { min: typed.min, max: typed.max }
  const read = finishedQuestions({ questions: [{ ...filled, ...points } as DraftQuestion] })
  return read.questions.length > 0
    ? read
    : finishedQuestions({ questions: [splitRule(filled).question as DraftQuestion] })
}

/** Returns a question as voters will see it, with its counting method if it has one. */
export function trialQuestion(question: AnyQuestion): TrialQuestion {
  const shown = toApiQuestion(question)
  return { ...shown, ...present({ method: methodOf(shown) }) }
}
