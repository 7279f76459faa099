/**
 * The special kinds of question: rankings, grades, points and lists. The page loads this file only if an
 * election has such a question.
 */
import type { Question } from '../../../../client/pages.ts'
import { loadTexts, TEXTS } from '../../../locales/compiled/vote-kinds.ts'
import { commonTexts, type PageTranslation } from '../../parts/translation.ts'
import { encodeTicks } from '../choices.ts'
import { background } from '../screens/parts.ts'
import { createGradesKind } from './grades.ts'
import type { MethodOf, QuestionRenderer, QuestionRenderers } from './kind.ts'
import { createListsKind } from './lists.ts'
import { createPointsKind } from './points.ts'
import { createRankingKind } from './ranking.ts'
// This import is only for the bundler. The page's entry script shares some code with the client. Without this
// import, the bundler would split that shared code into more files.
import '../../parts/errors.ts'

const refusal = (): string => commonTexts().errors['upgrade-needed']

/** Offers nothing to choose, because the page cannot know what its numbers would mean to an unknown method. */
const UNKNOWN: QuestionRenderer = {
  hint: refusal,
  controls: () => [],
  mistake: () => ({ text: refusal(), field: 'range' }),
  numbers: () => [],
}

/** Loads the texts for the special kinds of question in the page's language, and returns those kinds. */
export async function openKinds(
  addTexts: PageTranslation<unknown>['add'],
  methodOf: MethodOf,
): Promise<QuestionRenderers> {
  const texts = await addTexts(TEXTS, loadTexts)
  const kinds = {
    lists: createListsKind(texts),
    ranking: createRankingKind(texts),
    grades: createGradesKind(texts, methodOf),
    points: createPointsKind(texts, methodOf),
    approval: {
      hint: () => texts().approve,
      below: () => background(texts().answersPublic),
      numbers: encodeTicks,
    },
    unknown: UNKNOWN,
  }

  const nameOf = (question: Question): keyof typeof kinds | undefined => {
    if (question.kind !== 'numbers') return question.kind
    const method = methodOf(question)
    // A question that states no method is a ranking, in which 1 is the best number.
    if (method === undefined) return question.extra === undefined ? 'ranking' : 'unknown'
    const { numbers, most } = method
    return numbers === 'points' && most === 1 ? 'approval' : numbers
  }

  return {
    secrecy: (questions) => (questions.some(({ kind }) => kind === 'numbers') ? texts().secrecy : undefined),
    of: (question): QuestionRenderer | undefined => {
      const name = nameOf(question)
      return name && kinds[name]
    },
    allowed: (question) => {
      const name = nameOf(question)
      if (name === undefined) return question
      if (name === 'unknown') return { ...question, min: 1, blank: false }
      const max = question.answers.length
      // The minimum number of answers that the voter must choose. It is two for lists (the list and one
      // candidate), all answers for grades, and one otherwise.
      const min = name === 'lists' ? 2 : name === 'grades' ? max : 1
      return {
        ...question,
        min,
        max,
        blank: name !== 'lists' && (methodOf(question)?.isBlankAllowed ?? true),
      }
    },
  }
}
