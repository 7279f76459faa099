/**
 * Creates a placeholder that is later filled with an explanation of how rankings or grades were counted. The
 * counting code and its texts are loaded only if the election has a question that asks for rankings or
 * grades.
 */
import type { NumbersResult } from '../../../../client/index.ts'
import type { NumbersQuestion } from '../../../../core/election/internal.ts'
import { element, foreign } from '../../parts/element.ts'
import { errorText, PageError } from '../../parts/problem.ts'
import { commonTexts } from '../../parts/translation.ts'
import type { Words } from '../words.ts'

/** Shows a question, and the explanation of how its ballots were counted. */
export function countPlace(words: Words, result: NumbersResult): HTMLElement {
  const heading = element('h3', {}, foreign(result.question.question))
  return element('div', { class: 'count' }, heading, countOf(words, result))
}

/**
 * Returns an element that explains how a result was counted. If `shown` is a question instead of a result,
 * the element explains only the counting method. It is filled in once the counting code has loaded.
 */
export function countOf(words: Words, shown: NumbersResult | NumbersQuestion): HTMLElement {
  const place = element('div', {}, element('p', { class: 'waiting' }, words.texts.counting))
  Promise.all([import('./elements.ts'), import('../../../locales/compiled/counting.ts')])
    .then(async ([{ countElements }, { loadTexts }]) => {
      const texts = await loadTexts(words.language)
      place.replaceChildren(...countElements(words, texts, shown))
    })
    .catch((cause: unknown) => {
      const error = new PageError('no-peer', 'a part of the page did not arrive', cause)
      place.replaceChildren(element('p', {}, errorText(error, commonTexts(words.language))))
    })
  return place
}
