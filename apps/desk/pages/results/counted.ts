/** Provides the translated texts that explain how rankings or grades were counted. */
import type { CountWords } from '../../../../client/counting/index.ts'
import { loadTexts as countTexts } from '../../../locales/compiled/counting.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { formatOf } from '../frame/format.ts'

/** Loads the texts that explain counting methods, in the language of the desk. */
export async function countWords(texts: Texts): Promise<CountWords> {
  const { number, names } = formatOf(texts)
  return { texts: await countTexts(texts.tag), number, name: (name) => name, all: names }
}
