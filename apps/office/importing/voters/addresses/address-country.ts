/**
 * Orders the parts of a postal address as its country does. The orders are those of Google's libaddressinput,
 * from the package `localized-address-format`. The names of countries come from `Intl`.
 */
import { formatAddress } from 'localized-address-format'
import { LANGUAGES } from '../../../../locales/languages.ts'
import { headingKey } from '../../tables/headings.ts'
import type { AddressPart } from './address-roles.ts'

/** The texts of one address. A text can be empty, or have several lines. */
export type AddressTexts = Readonly<Record<AddressPart, string>>

/** A language does not tell the country, so it borrows a plain order that has all parts. */
const ORDER_OF_LANGUAGE: Readonly<Record<string, string>> = { en: 'CA', ru: 'RU', ja: 'JP' }
const POSTCODE_FIRST = 'AR'
/** The countries that write the house number first, besides those that speak English or French. */
const NUMBER_FIRST: readonly string[] = ['DZ', 'HK', 'IN', 'LK', 'MA', 'MY', 'PH', 'PK', 'TH', 'TN', 'VN']

/** Returns the lines of an address. If it names no known country, the letter's language tag decides. */
export function orderAddress(name: string, texts: AddressTexts, tag: string): readonly string[] {
  const locale = new Intl.Locale(tag)
  const country = findCountry(texts.country, tag) ?? findCountry(locale.region ?? '', tag)
  const language = country ? languageOf(country) : locale.language
  const order = country ?? ORDER_OF_LANGUAGE[language] ?? POSTCODE_FIRST
  const isLatin = !/[^\P{L}\p{Script=Latin}]/u.test(texts.line + texts.street + texts.city)
  const isNumberFirst = ['en', 'fr'].includes(language) || NUMBER_FIRST.includes(order)

  const lines =
    order === 'JP' && (!isLatin || locale.language === 'ja')
      ? orderJapanese(name, texts)
      : [orderParts(order, isLatin, name, joinStreetLines(texts, isNumberFirst), texts), texts.country]
  return lines.flatMap((text) => text.split('\n').map((line) => line.trim())).filter(Boolean)
}

/** Joins all parts but the place. Without a street, the house number belongs to the first line. */
function joinStreetLines(
  { extra, line, street, number, apartment, box }: AddressTexts,
  isNumberFirst: boolean,
): string {
  const [above, road = '', ...below] = street === '' ? ['', ...line.split('\n')] : [line, street]
  const house = joinFilled(isNumberFirst ? [number, road] : [road, number], ' ')
  return joinFilled([extra, above, joinFilled([house, apartment], ', '), ...below, box], '\n')
}

/**
 * Lets the package order digits that stand for the parts. With the real texts, it would drop each part that
 * the country's post does not need, and add prefixes such as "CH-" that a cell may already have.
 */
function orderParts(
  postalCountry: string,
  isLatin: boolean,
  name: string,
  street: string,
  { city, region, postcode }: AddressTexts,
): string {
  const parts = [name, street, city, region, postcode]
  const digits = {
    postalCountry,
    name: '0',
    addressLines: ['1'],
    locality: city && '2',
    administrativeArea: region && '3',
    postalCode: postcode && '4',
  }
  let pattern = formatAddress(digits, isLatin ? 'latin' : 'local').join('\n')
  if (city && !pattern.includes('2')) pattern = pattern.replace('1', '1\n2')
  if (!pattern.includes('3')) pattern = pattern.replace(/2.*|$/, '$&\n3')
  if (!pattern.includes('4')) pattern += '\n4'
  return pattern.replace(/\p{L}+[- ]?/gu, '').replace(/\d/g, (digit) => parts[Number(digit)]!)
}

/**
 * Returns a Japanese address: the postcode first, and the name with an honorific last. The parts of the place
 * go from large to small, and are joined without spaces if they contain kanji.
 */
function orderJapanese(name: string, texts: AddressTexts): readonly string[] {
  const postcode = texts.postcode.replace(/^(\d{3})(\d{4})$/, '$1-$2')
  const [first = '', ...others] = texts.line.split('\n')
  const place = [texts.region, texts.city, first, texts.street, texts.number]
    .filter(Boolean)
    // Numbers from two columns must not run together: block 2 and house 3 are 2-3.
    .map((text, i, parts) =>
      /\p{Nd}$/u.test(text) && /^\p{Nd}/u.test(parts[i + 1] ?? '') ? `${text}-` : text,
    )
  return [
    postcode === '' || postcode.startsWith('〒') ? postcode : `〒${postcode}`,
    place.join(/\p{Script=Han}/u.test(place.join('')) ? '' : ' '),
    joinFilled([others.join('\n'), texts.extra, texts.apartment], ' '),
    texts.box,
    texts.country,
    `${name} 様`,
  ]
}

function joinFilled(texts: readonly string[], separator: string): string {
  return texts.filter(Boolean).join(separator)
}

function languageOf(country: string): string {
  return new Intl.Locale(`und-${country}`).maximize().language
}

let cached: { readonly tag: string; readonly countries: ReadonlyMap<string, string> } | undefined

function findCountry(text: string, tag: string): string | undefined {
  if (text === '') return undefined
  if (cached?.tag !== tag) cached = { tag, countries: indexCountries(tag) }
  return cached.countries.get(headingKey(text))
}

/** Indexes the countries by code, and by name in their own language, the letter's, and those of psephos. */
function indexCountries(tag: string): ReadonlyMap<string, string> {
  const createNamers = (language: string): readonly Intl.DisplayNames[] =>
    (['long', 'short'] as const).map(
      (style) => new Intl.DisplayNames([language, 'en'], { type: 'region', style }),
    )
  const namers = [...Object.keys(LANGUAGES), tag].flatMap(createNamers)

  const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']
  // A former code, such as DD, has the name of today's country.
  const codes = letters
    .flatMap((first) => letters.map((second) => first + second))
    .filter((code) => namers[0]!.of(code) !== code && new Intl.Locale(`und-${code}`).region === code)

  return new Map(
    codes.flatMap((code) => {
      const names = [...namers, ...createNamers(languageOf(code))].map((namer) => namer.of(code)!)
      return [code, ...names].map((name) => [headingKey(name), code] as const)
    }),
  )
}
