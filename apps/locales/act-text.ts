/**
 * Describes an act in words, for the observers' pages and for reports. An act is one step in an election's
 * history.
 */
import type { Texts } from './compiled/results.ts'

/** The fields of the client's `Act` that `actText` needs. */
interface Act {
  readonly kind: keyof Texts['records']['acts']
  readonly text: string
  readonly roll?: { readonly voters?: number; readonly hasSpares?: true; readonly spares?: number }
  readonly struck?: readonly string[]
  readonly retracted?: readonly string[]
  readonly isChangeable?: true
}

/**
 * The kinds of act whose English sentence names people or reasons. The translations lack these details, so
 * the English sentence is appended in brackets.
 */
const DETAILED: ReadonlySet<Act['kind']> = new Set([
  'ceremonyComplaint',
  'evidence',
  'leftOut',
  'passedOver',
  'abandoned',
  'draftWithdrawal',
  'change',
  'retraction',
  'changed',
  'request',
  'succeeded',
  'declared',
  'failed',
])

/** Describes an act in one sentence, without saying who did it. In English, this is the act's own `text`. */
export function actText(
  { tag, records }: Texts,
  { kind, text, roll, struck, retracted, isChangeable }: Act,
): string {
  if (tag === 'en') return text
  if (isChangeable && (kind === 'draft' || kind === 'frozen')) return records.changeable[kind]
  const sentence = records.acts[kind]
  if (roll?.spares !== undefined) return `${sentence} (${records.actSpares} ${roll.spares})`
  if (DETAILED.has(kind)) return `${sentence} (${text})`
  const voters = (struck ?? retracted)?.length ?? (roll?.hasSpares ? undefined : roll?.voters)
  return voters === undefined ? sentence : `${sentence} (${records.actVoters} ${voters})`
}
