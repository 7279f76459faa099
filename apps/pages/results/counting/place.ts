/**
 * Creates the placeholder for an explained count. The code that counts, and its texts, are only loaded for
 * elections with rankings or grades.
 */
import type { NumbersResult } from '../../../../client/index.ts'
import type { NumbersQuestion } from '../../../../core/election/internal.ts'
import { element, foreign } from '../../parts/element.ts'
import { errorText, PageError } from '../../parts/problem.ts'
import { commonTexts } from '../../parts/translation.ts'
import type { Words } from '../words.ts'

/** Shows a question with its count. */
export function countPlace(words: Words, result: NumbersResult): HTMLElement {
  const heading = element('h3', {}, foreign(result.question.question))
  return element('div', { class: 'count' }, heading, countOf(words, result))
}

/**
 * Shows the count of a result, or only the method of a question. The element fills once the code has loaded.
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
