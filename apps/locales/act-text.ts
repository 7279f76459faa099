/** Says what an act of an election was, for the observers' pages and for reports. */
import type { Texts } from './compiled/results.ts'

/** The parts of the client's `Act` that its sentence needs. */
interface Act {
  readonly kind: keyof Texts['records']['acts']
  readonly text: string
  readonly roll?: { readonly voters?: number }
  readonly struck?: readonly string[]
}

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
