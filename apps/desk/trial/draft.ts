/** Converts a draft for the trial of the voters' page. Missing parts get placeholders. */
import { methodOf, shownQuestion } from '../../../client/index.ts'
import type { AnyQuestion } from '../../../core/election/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { readTime } from '../../office/reading/times.ts'
import type { TrialElection, TrialQuestion } from '../../pages/index.ts'
import { accessOf, type DraftContent, finishedQuestions } from '../draft/content.ts'
import { groupNames } from '../draft/groups.ts'

/** The false voting code of every trial. It has the form of a real one, because people should type it. */
export const TRIAL_CODE = 'TRiAL-7nKw4p-Hx9Qd-m3VbYe'

const DAY_MS = 86_400_000

export function trialElection(draft: DraftContent, now: number, texts: Texts): TrialElection {
  const { uuid, name, description, questions, opensAt, closesAt, timeZone } = draft
  const [group] = groupNames(draft)
  const title = name || texts.elections.unnamed
  const timeOf = (text: string): number => {
    const time = readTime(text, now, timeZone)
    // A missing date is in a week. It stays the same for the whole day, so that the preview only changes with
    // the draft.
    return time.ok ? time.value : (Math.floor(now / DAY_MS) + 7) * DAY_MS
  }
  return {
    uuid,
    description,
    name: group === undefined ? title : `${title}: ${group}`,
    questions: questions.flatMap((one, i) =>
      finishedQuestions({
        questions: [
          {
            ...one,
            question: one.question || texts.draft.questionOf({ number: i + 1 }),
            answers: distinct(
              one.answers.map((answer, k) => answer || texts.draft.answer({ number: k + 1 })),
            ),
          },
        ],
      }).map(trialQuestion),
    ),
    opensAt: timeOf(opensAt),
    closesAt: timeOf(closesAt),
    hasKeys: accessOf(draft) !== 'letters',
  }
}

/** Returns a question as voters will see it, with its counting method if it has one. */
export function trialQuestion(question: AnyQuestion): TrialQuestion {
  const shown = shownQuestion(question)
  const method = methodOf(shown)
  return method === undefined ? shown : { ...shown, method }
}

/** Numbers repeated answers, because two may be the same while the clerk types. */
function distinct(answers: readonly string[]): readonly string[] {
  return answers.map((answer, k) => (answers.indexOf(answer) < k ? `${answer} ${k + 1}` : answer))
}
