/** Fits an election's description, which can have pages, into a letter or an e-mail. */
import { plainProse } from '../../../../client/drawing/prose.ts'
import { splitTelephone } from '../../../../client/queries/telephone.ts'
import { readDescription } from '../../../../client/queries/translations.ts'
import { LETTER_DESCRIPTION_WIDTH_MAX } from '../../base/limits.ts'
import { widthOf } from './letterhead.ts'

/** Returns the description as plain text. A long one is cut after a sentence, or else a word, and ends with "…". */
export function shortenDescription(published: string): string {
  const text = plainProse(readDescription(splitTelephone(published).description).text)
    .replace(/^\s*[-*] +/gm, '• ')
    .replace(/\s+/g, ' ')
    .trim()
  if (widthOf(text) <= LETTER_DESCRIPTION_WIDTH_MAX) return text

  return `${takeFitting(text, 'sentence') || takeFitting(text, 'word')} …`
}

function takeFitting(text: string, granularity: 'sentence' | 'word'): string {
  let start = ''
  for (const { segment } of new Intl.Segmenter('en', { granularity }).segment(text)) {
    if (widthOf(start + segment) > LETTER_DESCRIPTION_WIDTH_MAX) break
    start += segment
  }
  return start.trimEnd()
}
