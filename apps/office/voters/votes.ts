/** Parses a voter's number of votes, in the various notations that people and spreadsheets use. */
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { plainSigns, wholeNumberIn, wholeReadings } from '../reading/numbers.ts'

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
  const exact = withoutExponent(plainSigns(text))
  if (exact === '') return wrong('the number of votes is missing')
  if (exact === undefined) return wrong(`the spreadsheet program has shortened the number to ${text}`)
  const votes = wholeNumberIn(exact)
  if (votes === undefined) {
    const [grouped] = wholeReadings(exact)
    return wrong(
      grouped
        ? `"${text}" can be ${grouped}, or ${grouped / 1000n} and a fraction; write it as ${grouped} if it is that`
        : `"${text}" is not a whole number of votes; correct it, or multiply all votes by the same number`,
    )
  }
  if (votes >= 10n ** 15n) return wrong(`"${text}" is too large`)
  return votes === 0n ? wrong('0 votes: delete the line of a voter who has none') : ok(votes)
}
