/** Recognises headings that are put together from known words, such as `vote_weight` and `Member name`. */
import { type ColumnKind, kindOf } from '../../tables/headings.ts'

/** Maximum length of a heading that is taken apart. */
const HEADING_LENGTH_MAX = 60

function splitWords(heading: string): readonly string[] {
  if (heading.length > HEADING_LENGTH_MAX || heading.includes('@')) return []
  return heading.split(/[\s_]+|(?<=\p{Ll})(?=\p{Lu})/u).filter(Boolean)
}

/** Returns the kind of a heading whose words are all known, apart from short ones such as "of". */
export function guessCompoundKind(heading: string): ColumnKind | undefined {
  const words = splitWords(heading)
  const joined = kindOf(heading) ?? kindOf(words.join('')) ?? kindOf(words.toReversed().join(''))
  if (joined) return joined

  const kinds = words.filter((word) => word.length > 2 || kindOf(word)).map(kindOf)
  if (kinds.length < 2 || kinds.includes(undefined)) return undefined
  // "Number of shares" says no more than "Shares", but "Member units" and "Share number" can be anything.
  if (kinds.includes('weight') && (kinds.includes('person') || kinds.at(-1) === 'id')) return undefined
  return kinds.findLast((kind) => kind !== 'person')
}

/** Whether some word of a heading has this kind. That is only a hint, which the data must confirm. */
export function mentions(heading: string, kind: ColumnKind): boolean {
  return guessCompoundKind(heading) === kind || splitWords(heading).some((word) => kindOf(word) === kind)
}
