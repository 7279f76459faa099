/** Rankings and grades: who wins, and how the ballots were counted, in the language of the texts. */
import { type CountPart, type CountWords, explainNumbers } from '../../../client/counting/index.ts'
import { type Figures, hasPaperBallots } from '../../../client/index.ts'
import { isNumbers } from '../../../core/election/index.ts'
import { loadTexts as countTexts } from '../../locales/compiled/counting.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { namesText } from '../names.ts'

/**
 * The explained counts, by the number of the question from 0. Questions whose votes are added up have none.
 */
export type Explained = ReadonlyMap<number, readonly CountPart[]>

export async function explained(texts: Texts, figures: Figures): Promise<Explained> {
  const { questions, numbers = [] } = figures
  const found = new Map<number, readonly CountPart[]>()
  if (!questions.some(isNumbers)) return found
  const words = await countWords(texts)
  for (const [i, question] of questions.entries())
    if (isNumbers(question))
      found.set(i, explainNumbers(question, numbers[i] ?? [], words, hasPaperBallots(figures)))
  return found
}

/** The sentences that say who wins, or why that is open. */
export function winnerLines(parts: readonly CountPart[]): readonly string[] {
  return parts.flatMap((part) => (part.kind === 'text' && part.isResult === true ? part.lines : []))
}

/** The texts of counts in the desk's language. */
export async function countWords(texts: Texts): Promise<CountWords> {
  return {
    texts: await countTexts(texts.tag),
    number: (value, places = 0) =>
      new Intl.NumberFormat(texts.tag, {
        numberingSystem: 'latn',
        minimumFractionDigits: places,
        maximumFractionDigits: places,
      })
        .format(value)
        .replace(/[\u200e\u200f]/g, ''),
    name: (name) => name,
    all: (names) => namesText(texts, names),
  }
}
