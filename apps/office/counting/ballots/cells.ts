/** Reads places, grades, points and marks as people and scanners write them in cells. */
import { normalised } from '../../../../core/base/unicode.ts'
import { asciiDigits } from '../../importing/tables/numbers.ts'

/** Matches the words that can accompany the number of a place, as in "1st choice" or "Rang 2". */
const CHOICE =
  'choice|preference|pref|ranking|rank|place|wahl|wunsch|präferenz|rang|platz|choix|préférence|opción|' +
  'preferencia|lugar|scelta|preferenza|posto|keuze|voorkeur|выбор|место|希望|位'
const ENDING = '°|st|nd|rd|th|er|re|ère|ème|e|o|a'
const NUMBER = new RegExp(
  `^(?:(?:${CHOICE}) ?)?第?(\\d{1,7})(?:[.,]00?)? ?\\.?(?:${ENDING})?(?: ?(?:${CHOICE}))?$`,
)
const ORDINALS = [
  'first|erst(?:er?)?|premier|première|primera?|prima',
  'second|zweit(?:er?)?|deuxième|segund[ao]|seconda',
  'third|dritt(?:er?)?|troisième|tercera?|terza',
  'fourth|viert(?:er?)?|quatrième|cuart[ao]|quarta',
  'fifth|fünft(?:er?)?|cinquième|quint[ao]',
  ...['sixth', 'seventh', 'eighth', 'ninth', 'tenth'],
].map((words) => new RegExp(`(?<!\\p{L})(?:${words})(?= ?(?:${CHOICE})|$)`, 'u'))
const PLACE_IN_HEADING = new RegExp(
  `(?<!\\d)(\\d{1,3})\\.?(?:${ENDING})? ?(?:${CHOICE})(?!\\p{L})|` +
    `(?<!\\p{L})(?:${CHOICE})[ #.]{0,2}(\\d{1,3})(?!\\d)|^(\\d{1,3})(?:st|nd|rd|th|er|ère|ème|e|°)$`,
  'u',
)
const MARK = /^(?:x|×|✓|[✔☑]\ufe0f?|yes|true|approved?|ja|wahr|oui|vrai|sí|si|sim)$/
const NO_MARK = /^(?:no|false|nein|falsch|non|faux|não|☐)$/
const EMPTY = /^[([<]?(?:[-–—]*|under[ _-]?vot(?:es?|ed)|skipped|blank|#?n\/a|null)[)\]>]?$/
const OVERVOTE = /^[([<]?over[ _-]?vot(?:es?|ed)[)\]>]?$/

/**
 * Returns a key for comparing names that ignores case, spaces, the form of quotes and the script of
 * digits.
 */
export function wordKey(text: string): string {
  return asciiDigits(normalised(text, 'NFKC'))
    .toLowerCase()
    .replace(/\p{Cf}/gu, '')
    .replace(/["“”‘’]/g, "'")
    .replace(/\s+/g, ' ')
    .trim()
}

/**
 * Returns the number that a cell stands for, or undefined if its text is not recognised. An empty cell is 0,
 * and a mark such as "x" is 1. The words in `grades`, best first, stand for 1, 2, 3 and so on.
 */
export function numberIn(cell: string, grades: readonly string[] = []): number | undefined {
  const key = wordKey(cell)
  const grade = grades.findIndex((word) => wordKey(word) === key)
  if (grade !== -1) return grade + 1
  if (EMPTY.test(key) || NO_MARK.test(key)) return 0
  if (MARK.test(key)) return grades.length === 0 ? 1 : undefined

  const [, digits] = NUMBER.exec(replaceOrdinals(key)) ?? []
  if (digits === undefined) return undefined

  // If the grades are numbers such as 5, 4 and 3, a number is the name of a grade and not its position.
  // A spreadsheet stores +2 and 2.0 as 2.
  const number = Number(digits)
  const named = grades.findIndex((name) => Number(name) === number)
  if (named !== -1) return named + 1
  return /^\d+$/.test(grades[number - 1] ?? '') ? undefined : number
}

/** Returns the place that a heading such as "2nd choice" names, and the rest of the heading. */
export function rankIn(heading: string): { readonly place: number; readonly rest: string } | undefined {
  const [, before = '', inner = heading] = /^([^[]*)\[([^\]]+)\]$/.exec(heading) ?? []
  const key = replaceOrdinals(wordKey(inner.replace(/[_-]/g, ' ')))
  const match = PLACE_IN_HEADING.exec(key)
  if (match === null) return undefined

  const rest = (before + key.replace(match[0], '')).replace(/\([^()]*\)|[^\p{L}]/gu, '')
  return { place: Number(match[1] ?? match[2] ?? match[3]), rest }
}

/** Ordinals that only put headings in order, because they also occur in the names of answers. */
const HEADING_ORDINALS = [
  'перв(?:ый|ое|ая)|一|الأولى?|eerste|primeir[ao]|first',
  'втор(?:ой|ое|ая)|二|الثانية?|tweede|segund[ao]|second',
  'трет(?:ий|ье|ья)|三|الثالثة?|derde|terceir[ao]|third',
  'четв[её]рт(?:ый|ое|ая)|四|الرابعة?|vierde|quart[ao]|fourth',
  'пят(?:ый|ое|ая)|五|الخامسة?|vijfde|quint[ao]|fifth',
].map((words) => new RegExp(words))

/** Returns the last number in any heading, and the rest of the heading. "1 of 3" has the number 1. */
export function splitHeadingNumber(heading: string): ReturnType<typeof rankIn> {
  const key = wordKey(heading).replace(/(?<=\d) (?:of|von|de|sur|из) \d+/, '')
  const text = /\d/.test(key)
    ? key
    : HEADING_ORDINALS.reduce((replaced, word, i) => replaced.replace(word, `${i + 1}`), key)
  const [, before, digits, after] = /^(.*?)(\d{1,3})(?:st|nd|rd|th|[rdt][ao])?(\D*)$/.exec(text) ?? []
  return digits === undefined ? undefined : { place: Number(digits), rest: `${before} ${after}` }
}

const PLACE_WORD = new RegExp(`${CHOICE}|priori|приоритет|stimme|vot[eo]|vœu|voeu|escolha|خيار|اختيار`)

/** Whether a heading such as "Priority 2" can stand for a place. */
export function canBeRank(heading: string): boolean {
  return PLACE_WORD.test(splitHeadingNumber(heading)?.rest ?? '')
}

/** Whether a text is a clerk's word for an invalid ballot. */
export function isInvalidWord(text: string): boolean {
  return /^(?:invalid[eo]?|spoil(?:ed|t)|void|rejected|ungültig|nul|nulo|недействител\S+|無効票?|باطلة?)$/.test(
    wordKey(text),
  )
}

function replaceOrdinals(key: string): string {
  return ORDINALS.reduce((text, word, i) => text.replace(word, `${i + 1}th`), key)
}

/** Whether a text is a word such as "yes". */
export function isMark(text: string): boolean {
  return MARK.test(wordKey(text))
}

/** Whether a cell stands for a place without a mark. */
export function isEmptyRank(cell: string): boolean {
  return EMPTY.test(wordKey(cell))
}

/** Whether a cell is a scanner's word for a place with several marks. */
export function isOvervote(cell: string): boolean {
  return OVERVOTE.test(wordKey(cell))
}

/** Whether a cell is an e-mail address, a date or a time. */
export function isStamp(cell: string): boolean {
  return /\S@\S|\d:\d\d|\d[-/.]\d\d?[-/.]\d/.test(cell)
}

/** Whether a cell is a whole number as programs show it, such as "1204", "1,204" or "12.0". */
export function isWholeNumber(cell: string): boolean {
  return /^(?:\d+|\d{1,3}(?:[.,'’\s]\d{3})+)(?:[.,]00?)?$/.test(cell)
}

/** Whether two lists have the same names in the same order. */
export function areSameNames(names: readonly string[], others: readonly string[] = []): boolean {
  return names.map(wordKey).join() === others.map(wordKey).join()
}

/** Whether a name is one of `names`. */
export function isAmong(name: string, names: readonly string[] = []): boolean {
  return names.map(wordKey).includes(wordKey(name))
}

/** Caches the results of a function, because long lists repeat the same cells and ballots. */
export function memoizeCells<K, T>(read: (key: K) => T): (key: K) => T {
  const cache = new Map<K, T>()
  return (key) => cache.getOrInsertComputed(key, read)
}
