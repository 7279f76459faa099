/** The pages and texts in which the practice differs from the real desk. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { sampleVoters } from '../../model/practice/town.ts'
import { savedFile } from '../frame/downloads.ts'
import { messageScreen } from '../frame/patterns.ts'
import { PAGES } from '../index.ts'
import type { DeskPage } from '../page.ts'
import { overviewPage } from './overview.ts'

/** The pages that take or give out keys and cards, or choose a network. */
const WITHHELD = [
  'keys',
  'key',
  'key-file',
  'card',
  'backup',
  'invitation',
  'reply',
  'reply-file',
  'try',
  'operator',
]

export const PRACTICE_PAGES: readonly DeskPage[] = [
  ...PAGES.filter(({ path }) => !WITHHELD.includes(path)),
  overviewPage,
  {
    path: 'keys',
    show: async ({ texts }) => messageScreen(texts.keys.title, texts.practice.keys),
  },
  {
    path: 'sample-voters',
    show: async () => savedFile('practice-voters.csv', sampleVoters(), 'csv'),
  },
]

/** Adds the advice that applies only in the practice: on dates and letters. */
export function practiceTexts(texts: Texts): Texts {
  const { draft, letters } = texts
  const { datesHint, lettersHint } = texts.practice
  return {
    ...texts,
    draft: {
      ...draft,
      ownClocks: (place) => `${draft.ownClocks(place)} ${datesHint}`,
      otherClocks: (place) => `${draft.otherClocks(place)} ${datesHint}`,
    },
    letters: { ...letters, story: `${letters.story} ${lettersHint}` },
  }
}
