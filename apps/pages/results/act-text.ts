/** Says what an act was, in the language of the page. */
import type { Act } from '../../../client/index.ts'
import type { Texts } from '../../locales/compiled/results.ts'

/** Kinds whose English sentence names people or reasons, and so follows the translation in brackets. */
const DETAILED: ReadonlySet<Act['kind']> = new Set([
  'ceremonyComplaint',
  'evidence',
  'leftOut',
  'passedOver',
  'abandoned',
])

/** Returns the sentence of an act, without its subject. The English sentence comes with the act. */
export function actText({ tag, records }: Texts, { kind, text, roll, struck }: Act): string {
  if (tag === 'en') return text
  const sentence = records.acts[kind]
  if (DETAILED.has(kind)) return `${sentence} (${text})`
  const voters = struck?.length ?? roll?.voters
  return voters === undefined ? sentence : `${sentence} (${records.actVoters} ${voters})`
}
