/**
 * The place of an explained count on a page. The code that counts, and its texts, are only loaded for
 * elections with rankings or grades.
 */
import type { NumbersQuestion } from '../../../../core/election/any/index.ts'
import { element, foreign } from '../../parts/element.ts'
import { errorText, PageError } from '../../parts/problem.ts'
import { commonTexts } from '../../parts/translation.ts'
import type { Words } from '../words.ts'

/** Shows a question with its count. `hasPaper`: whether people also voted on paper, if that is known. */
export function countPlace(
  words: Words,
  question: NumbersQuestion,
  ballots: readonly (readonly number[])[],
  hasPaper: boolean | undefined,
): HTMLElement {
  const heading = element('h3', {}, foreign(question.question))
  return element('div', { class: 'count' }, heading, countOf(words, question, ballots, hasPaper))
}

/** The count of a question, or without ballots only its method. It fills in as soon as the code is there. */
export function countOf(
  words: Words,
  question: NumbersQuestion,
  ballots?: readonly (readonly number[])[],
  hasPaper?: boolean,
): HTMLElement {
  const place = element('div', {}, element('p', { class: 'waiting' }, words.texts.counting))
  Promise.all([import('./elements.ts'), import('../../../locales/compiled/counting.ts')])
    .then(async ([{ countElements }, { loadTexts }]) => {
      const texts = await loadTexts(words.language)
      place.replaceChildren(...countElements({ words, texts, question, ballots, hasPaper }))
    })
    .catch((cause: unknown) => {
      const error = new PageError('no-peer', 'a part of the page did not arrive', cause)
      place.replaceChildren(element('p', {}, errorText(error, commonTexts(words.language))))
    })
  return place
}
