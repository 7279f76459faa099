/** Parses a voter's number of votes, in the various notations that people and spreadsheets use. */
import { normalised, ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { asciiDigits } from '../reading/numbers.ts'

/**
 * Converts scientific notation, such as 2E+00 or 1.001E+03, to a plain number. Spreadsheets sometimes write
 * numbers that way. Returns undefined if digits were lost, as in 1.2E+11. Returns any other text unchanged.
 */
export function withoutExponent(text: string): string | undefined {
  const [, whole, fraction = '', exponent] = /^(\d)(?:[.,](\d+))?E\+?(\d{1,2})$/i.exec(text) ?? []
  if (whole === undefined) return text
  return Number(exponent) <= fraction.length ? String(Number(text.replace(',', '.'))) : undefined
}

/** Parses a positive whole number of votes, or says what is wrong with the text. */
export function readVotes(text: string): Result<bigint, Refusal<'votes-unclear'>> {
  const wrong = (detail: string): Result<never, Refusal<'votes-unclear'>> => refuse('votes-unclear', detail)
  const plain = asciiDigits(normalised(text, 'NFKC')).replace(/[٬']/g, "'").replace(/٫/g, '.').trim()
  if (plain === '') return wrong('the number of votes is missing')
  // First expand scientific notation. Then remove spaces and apostrophes that serve as thousands separators.
  const exact = withoutExponent(plain)
  if (exact === undefined) return wrong(`the spreadsheet program has shortened the number to ${text}`)
  const joined = /^\d{1,3}(?:[\s'’]\d{3})+(?![\d])/u.test(exact) ? exact.replace(/[\s'’]/gu, '') : exact
  if (/^[1-9]\d{0,2}[.,]\d{3}$/.test(joined)) {
    const digits = joined.replace(/[.,]/, '')
    return wrong(
      `"${text}" can be ${digits}, or ${joined.replace(/[.,].*/, '')} and a fraction; ` +
        `write it as ${digits} if it is that`,
    )
  }
  const whole = /^(\d+|\d{1,3}(?:,\d{3})+|\d{1,3}(?:\.\d{3})+)(?:[.,]0+)?$/
    .exec(joined)?.[1]
    ?.replace(/[.,]/g, '')
  if (whole === undefined) return wrong(`"${text}" is not a whole number of votes`)
  if (whole.length > 15) return wrong(`"${text}" is too large`)
  const votes = BigInt(whole)
  return votes === 0n ? wrong('0 votes: delete the line of a voter who has none') : ok(votes)
}
