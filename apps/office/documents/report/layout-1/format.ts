/** Writes the numbers, lists and plural forms of layout 1 without `Intl`, whose data changes with Node.js. */

export type Layout1Language = 'ar' | 'de' | 'en' | 'es' | 'fr' | 'ja' | 'ru'

type Whole = number | bigint
type Form = 'zero' | 'one' | 'two' | 'few' | 'many' | 'other'

interface Fraction {
  readonly numerator: number
  readonly denominator: number
}

const SIGNS = {
  ar: { group: ',', point: '.', percent: '%', comma: '، ', and: ' و' },
  de: { group: '.', point: ',', percent: '\u00a0%', comma: ', ', and: ' und ' },
  en: { group: ',', point: '.', percent: '%', comma: ', ', and: ' and ' },
  es: { group: '.', point: ',', percent: '\u00a0%', comma: ', ', and: ' y ' },
  fr: { group: '\u202f', point: ',', percent: '\u00a0%', comma: ', ', and: ' et ' },
  ja: { group: ',', point: '.', percent: '%', comma: '、', and: '、' },
  ru: { group: '\u00a0', point: ',', percent: '\u00a0%', comma: ', ', and: ' и ' },
} as const

export interface Layout1Format {
  number(value: Whole, places?: number): string
  /** Writes `weight / scale` exactly: `125.50` for a power of ten, otherwise a fraction such as `4/3`. */
  votes(weight: Whole, scale: Whole | undefined): string
  /** Writes a percentage with the fewest decimal places that keep it on its side of each threshold. */
  share(part: Whole, whole: Whole, thresholds?: readonly Fraction[]): string
  /** Writes `2.5%` for 25/1000, and other fractions as `2/3`. */
  fraction(fraction: Fraction): string
  /** Writes `A, B, C`. */
  names(names: readonly string[]): string
  /** Writes `A, B and C`. */
  all(names: readonly string[]): string
}

export function createLayoutFormat(language: Layout1Language): Layout1Format {
  const { group, point, percent, comma, and } = SIGNS[language]
  const localised = (decimal: string): string => {
    const [whole = '', ...places] = decimal.split('.')
    const isGrouped = language !== 'es' || /\d{5}/.test(whole)
    return [isGrouped ? whole.replace(/\B(?=(?:\d{3})+$)/g, group) : whole, ...places].join(point)
  }

  const number: Layout1Format['number'] = (value, places = 0) =>
    localised(places === 0 ? `${value}` : Number(value).toFixed(places))
  return {
    number,
    votes: (weight, scale = 1) => {
      const places = /^1(0*)$/.exec(`${scale}`)?.[1]?.length
      if (places === 0) return number(weight)
      const votes = Number(weight) / Number(scale)
      return places !== undefined || Number.isInteger(votes) ? number(votes, places) : `${weight}/${scale}`
    },
    share: (part, whole, thresholds = []) =>
      BigInt(whole) === 0n ? '' : localised(percentage(BigInt(part), BigInt(whole), thresholds)) + percent,
    fraction: ({ numerator, denominator }) =>
      /^100+$/.test(`${denominator}`)
        ? localised(`${Math.round((numerator * 1e8) / denominator) / 1e6}`) + percent
        : `${numerator}/${denominator}`,
    names: (names) => names.join(comma),
    all: (names) => {
      const parts = names.map((name) => (RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name))
      if (language === 'ar' || parts.length < 2) return parts.join(and)
      return parts.slice(0, -1).join(comma) + and + parts.at(-1)
    },
  }
}

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/

const USUAL_THRESHOLDS: readonly Fraction[] = [
  { numerator: 0, denominator: 1 },
  { numerator: 1, denominator: 2 },
  { numerator: 2, denominator: 3 },
  { numerator: 1, denominator: 1 },
]

/** Maximum decimal places of a percentage. */
const PLACES_MAX = 13

function percentage(part: bigint, whole: bigint, thresholds: readonly Fraction[]): string {
  const unequal = [...USUAL_THRESHOLDS, ...thresholds].filter(
    (threshold) => sideOf(part, whole, threshold) !== 0,
  )
  for (let places = 1; ; places++) {
    const unit = 100n * 10n ** BigInt(places)
    const rounded = (2n * part * unit + whole) / (2n * whole)
    const keepsSides = unequal.every(
      (threshold) => sideOf(rounded, unit, threshold) === sideOf(part, whole, threshold),
    )
    if (keepsSides || places === PLACES_MAX) return (Number(rounded) / Number(unit / 100n)).toFixed(places)
  }
}

/** Returns -1 if `part / whole` is below the fraction, 0 if it is exactly on it, and 1 if it is above. */
export function sideOf(part: bigint, whole: bigint, { numerator, denominator }: Fraction): number {
  return Math.sign(Number(part * BigInt(denominator) - whole * BigInt(numerator)))
}

type Forms = Readonly<Partial<Record<Form | number, string>> & { other: string }>

/** Returns a function that chooses the text for a count, by the plural rules of Unicode's CLDR. */
export function pluralIn(language: Layout1Language): (count: number, forms: Forms) => string {
  return (count, forms) => forms[count] ?? forms[pluralForm(language, count)] ?? forms.other
}

function pluralForm(language: Layout1Language, count: number): Form {
  if (language === 'ja' || !Number.isInteger(count)) return 'other'
  const lastDigit = count % 10
  const lastTwo = count % 100
  if (language === 'ar') {
    if (count < 3) return (['zero', 'one', 'two'] as const)[count]!
    if (lastTwo < 3) return 'other'
    return lastTwo <= 10 ? 'few' : 'many'
  }
  if (language === 'ru') {
    if (lastDigit === 0 || lastDigit > 4 || lastTwo - lastDigit === 10) return 'many'
    return lastDigit === 1 ? 'one' : 'few'
  }
  return count === 1 || (language === 'fr' && count === 0) ? 'one' : 'other'
}
