/** The sentences of acts in languages other than English, whose sentences come with the records. */
import type { Act } from '../../../../client/index.ts'

/**
 * A sentence for each kind of act, without its subject if somebody did it. `voters` goes before a number of
 * voters.
 */
export type ActTexts = Readonly<Record<Act['kind'] | 'voters', string>>

/** Kinds whose English sentence names people or reasons, and so follows in brackets. */
const DETAILED: ReadonlySet<Act['kind']> = new Set([
  'ceremonyComplaint',
  'evidence',
  'leftOut',
  'passedOver',
  'abandoned',
])

/** Returns the sentence of an act. */
export function actText({ kind, text, roll, struck }: Act, texts: ActTexts): string {
  if (DETAILED.has(kind)) return `${texts[kind]} (${text})`
  const voters = struck?.length ?? roll?.voters
  return voters === undefined ? texts[kind] : `${texts[kind]} (${texts.voters} ${voters})`
}
