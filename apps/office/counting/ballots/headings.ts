/** Recognises the headings of columns that describe a ballot, rather than what it chooses. */

import { includesAll, without } from '../../../../core/base/lists.ts'
import { kindOf } from '../../importing/tables/headings.ts'
import { wordKey } from './cells.ts'

const splitWords = (text: string): readonly string[] => text.match(/[\p{L}\p{M}]+|#/gu) ?? []

const IDS =
  splitWords(`# ballot paper row line response respondent submission entry record cvr serial index id no
  nr number voter unnamed stimmzettel bulletin papeleta бюллетень`)
const REMARKS =
  splitWords(`precinct ward district station polling batch box tabulator scanner style type group
  region county zip postcode age year class department time timestamp date start completion comment comments
  note notes remarks overvote undervote duplicate skipped valid invalid spoiled status username login
  total sum score contest portion position modified zeitpunkt änderung bezirk unit klasse
  wahlbezirk wahlkreis urne zeitstempel bemerkung bureau distrito mesa участок 投票区`)
const FILLERS = splitWords('has is of cast vote rank name code your last der letzten')

/** Says whether a heading stands for something that identifies a ballot or voter, or for another remark. */
export function classifyHeading(heading: string): 'id' | 'remark' | undefined {
  if (kindOf(heading) === 'id' || kindOf(heading) === 'person') return 'id'

  const spaced = heading.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
  const words = without(splitWords(wordKey(spaced)), FILLERS)
  if (words.length === 0) return undefined
  if (includesAll(IDS, words)) return 'id'
  return words.every((word) => IDS.includes(word) || REMARKS.includes(word)) ? 'remark' : undefined
}

/** Whether a heading is a usual label for facts about a ballot or its voter, such as "Ward" or "E-mail". */
export function isLabel(heading: string): boolean {
  return (
    classifyHeading(heading) !== undefined ||
    (kindOf(heading.replace(/^your /i, '')) ?? 'weight') !== 'weight'
  )
}

/** Whether a heading stands for an id and cannot be an answer, as "Key", "No" or "Line 5" can. */
export function isOnlyId(heading: string): boolean {
  return (
    classifyHeading(heading) === 'id' &&
    /^(?:nr\.?|member|voter|\D+ \D{2,}|\D*(?:#|id|nummer))$/i.test(heading)
  )
}

/** Whether a heading stands for the number of equal ballots in a row. */
export function isCopiesHeading(heading: string): boolean {
  return (
    kindOf(heading) === 'weight' ||
    /^(?:count|frequency|anzahl|(?:(?:number|no\.?|#) of )?(?:ballots|papers|copies|voters))$/.test(
      wordKey(heading),
    )
  )
}

/** Whether a heading asks for a ranking. */
export function isRankingHeading(heading: string): boolean {
  if (/\b(?:any|no|particular|beliebiger?|cualquier) (?:order|reihenfolge|orden)|in order to/i.test(heading))
    return false
  return /\b(?:rank(?:ings?|ed)?|order|preferences?|rangfolge|reihenfolge|classement|orden)\b/i.test(heading)
}

/** Whether a text can be the heading of a column that has the whole ballot in each cell. */
export function isBallotHeading(text: string): boolean {
  return isRankingHeading(text) || /[?？:]$|^(?:ballot|vote|choice|answer|candidate)s?$/i.test(text)
}
