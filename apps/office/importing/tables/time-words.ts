/** The words that a typed time can have. The names of months, weekdays and zones come from `Intl`. */

import { countFrom, without } from '../../../../core/base/lists.ts'
import { zoneForIntl } from '../../base/format/local-time.ts'

const LANGUAGES = 'en en-GB de fr es it pt nl pl cs ru uk tr el sv da fi hu ro ar he fa ja zh ko'.split(' ')

/** Words that only join the parts of a time, such as "at" and "o'clock". */
const JOINING: ReadonlySet<string> = new Set(
  `at on the of o'clock hours hrs time am um den dem der uhr zeit le à a h heure heures el de del la las
  hora horas hs il alle ore às as om op uur o r roku godz godzina v ve hod в г год года ч час часа часов
  по времени о об р року saat στις ώρα kl klo d ora في الساعة يوم בשעה ساعت
  from by until till sharp inclusive einschließlich inclus включительно
  ab bis dès jusqu'à jusqu'au desde hasta с до から まで`.split(/\s+/),
)

/** Splits a text into words, numbers and signs, and drops punctuation and joining words. */
export function tokenizeTime(text: string): readonly string[] {
  const words = text.toLowerCase().match(/\p{L}[\p{L}\p{M}'׳]*|\d+|[^\s.,;،、()[\]/@|·_–—-]/gu) ?? []
  return without(words, JOINING)
}

/** A part of the day: a pattern for its names, and its first and last hour. */
export type DayPart = readonly [names: string, first: number, last: number]

/** The only part of the day in which 12 o'clock means 0:00. */
export const ANTE_MERIDIEM: DayPart = ['a\\.? ?m|π\\.? ?μ|ص|fm|ap|dop|дп', 0, 11]

/** The parts of the day whose names follow the time. */
export const PARTS_AFTER: readonly DayPart[] = [
  ANTE_MERIDIEM,
  ['p\\.? ?m|μ\\.? ?μ|م|ip|odp|пп', 12, 23],
  ['in the morning|morgens|vormittags|früh|du matin|de la mañana|da manhã|утра|صباحًا|صباحاً|صباحا', 0, 11],
  ['noon|midday|mittags|midi|del mediodía', 12, 14],
  ["in the afternoon|nachmittags|de l'après-midi|de la tarde|da tarde|дня", 12, 21],
  ['in the evening|abends|du soir|de la noche|da noite|di sera|вечера|مساءً|مساء', 17, 23],
]

/** The parts of the day whose names precede the time. With most of them, 12 o'clock is ambiguous. */
export const PARTS_BEFORE: readonly DayPart[] = [
  ['午前|朝|上午|早上|오전|öö|\\bam', 0, 11],
  ['ös|\\bpm', 12, 23],
  ['午後|下午|오후', 13, 23],
  ['夜|晚上|저녁', 17, 23],
]

/** Names of the night. It spans two days, so they can only confirm an hour that is clear without them. */
export const NIGHT = 'midnight|at night|mitternacht|nachts|minuit|medianoche|полночь|ночи'

const indexes = new Map<string, ReadonlyMap<string, ReadonlySet<number>>>()

/** Maps each name of a month or weekday to the numbers that it has in any language. */
function indexNames(part: string): ReadonlyMap<string, ReadonlySet<number>> {
  // Format each name with and without a day, because some languages inflect it beside a day.
  const formats = LANGUAGES.flatMap((language) =>
    ['long', 'short'].flatMap((width) =>
      ([undefined, 'numeric'] as const).map(
        (day) =>
          new Intl.DateTimeFormat(language, { timeZone: 'UTC', calendar: 'gregory', [part]: width, day }),
      ),
    ),
  )
  const isMonth = part === 'month'
  const names = new Map<string, Set<number>>()
  for (const format of formats)
    for (const number of isMonth ? countFrom(1, 12) : countFrom(0, 7)) {
      const ms = isMonth ? Date.UTC(2027, number - 1, 15) : Date.UTC(2027, 0, 3 + number)
      for (const word of tokenizeTime(findPart(format, ms, part)))
        if (/^\p{L}/u.test(word)) names.getOrInsert(word, new Set()).add(number)
    }
  return names
}

function findPart(format: Intl.DateTimeFormat, ms: number, part: string): string {
  return format.formatToParts(ms).find(({ type }) => type === part)?.value ?? ''
}

function findNumbers(part: 'month' | 'weekday', word: string): readonly number[] {
  return [...(indexes.getOrInsertComputed(part, indexNames).get(word) ?? [])]
}

/** Returns the months that a word can mean. January is 1. */
export function findMonths(word: string): readonly number[] {
  return findNumbers('month', word)
}

/** Usual names of weekdays that `Intl` writes otherwise. */
const SPELLINGS: ReadonlyMap<string, string> = new Map([
  ['sonnabend', 'samstag'],
  ['miercoles', 'miércoles'],
  ['sabado', 'sábado'],
])

/** Returns the weekdays that a word can mean. Sunday is 0. */
export function findWeekdays(word: string): readonly number[] {
  // "PT" is Pacific Time more often than the Polish Friday.
  if (word === 'pt') return []
  return findNumbers('weekday', SPELLINGS.get(word) ?? word.replace(/^(tue|wed|thu)r?s?$/, '$1'))
}

const LOCAL = ['local', 'locale', 'ortszeit', 'местному', '現地時間']

/** Usual names of zones that `Intl` does not have. */
const MORE_NAMES: Readonly<Record<string, readonly string[]>> = {
  'Europe/Moscow': ['msk', 'мск', 'московскому'],
  'Asia/Seoul': ['kst'],
  'Asia/Tokyo': ['日本時間'],
}

/** Whether words such as "CEST" or "Berlin time" name the time that a zone has at the moment `ms`. */
export function isNameOfZone(words: readonly string[], timeZone: string, ms: number): boolean {
  const isSame = (name = ''): boolean => tokenizeTime(name).join() === words.join()
  if ([...LOCAL, timeZone.split('/').at(-1), ...(MORE_NAMES[timeZone] ?? [])].some(isSame)) return true

  // A name such as "PST" states an offset, which the zone may have left since the data of Node.js was made.
  const withOffset = zoneForIntl(ms, timeZone)
  return [...LANGUAGES, 'en-AU', 'en-CA', 'en-IE', 'en-IN', 'en-SG', 'en-ZA'].some((language) =>
    (['short', 'long', 'shortGeneric', 'longGeneric'] as const).some((timeZoneName) => {
      const zone = timeZoneName.endsWith('Generic') ? timeZone : withOffset
      return isSame(
        findPart(new Intl.DateTimeFormat(language, { timeZone: zone, timeZoneName }), ms, 'timeZoneName'),
      )
    }),
  )
}
