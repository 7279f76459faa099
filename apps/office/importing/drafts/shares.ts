/**
 * Reads the majorities, thresholds and quorums of a draft file, such as "at least 2/3 of valid votes". Each
 * must say all that a verdict depends on, because bylaws mean different things by "a majority".
 *
 * The functions that take `where` throw a `throwJsonError`, so call them only inside `checkedJson`.
 */

import { votesText } from '../../../../client/format/votes.ts'
import { throwJsonError } from '../../../../core/base/json/strict.ts'
import { statedBase } from '../../../../core/election/rules/base.ts'
import { BASE_PARTS } from '../../../../core/election/rules/keywords.ts'
import { MAX_DENOMINATOR } from '../../../../core/election/rules/limits.ts'
import type {
  BasePart,
  Majority,
  RequiredShare,
  StatedBase,
  TurnoutQuorum,
} from '../../../../core/election/rules/types.ts'
import { canBeThousands, weightIn } from '../voters/weights.ts'

/** The words with which a share begins. */
export const COMPARISON_WORDS: Readonly<Record<RequiredShare['comparison'], string>> = {
  'more-than': 'more than',
  'at-least': 'at least',
}

/** The words with which a base begins. */
export const BASE_WORDS = {
  valid: 'of valid votes',
  perSeat: 'of valid votes per seat',
  ballots: 'of all ballots',
  eligible: 'of eligible voters',
} as const

/** The words that add a part to a base. */
export const PART_WORDS: Readonly<Record<BasePart, string>> = {
  abstentions: 'plus abstentions',
  blank: 'plus blank ballots',
  invalid: 'plus invalid ballots',
}

/** Writes a base as {@link requireMajority} reads it. */
export function writtenBase(base: StatedBase): string {
  if (typeof base === 'string') return BASE_WORDS[base]
  const first = base.counts === 'votes-per-seat' ? BASE_WORDS.perSeat : BASE_WORDS.valid
  return [first, ...base.plus.map((part) => PART_WORDS[part])].join(' ')
}

/** The words with which a quorum ends, after a share or after a fixed number. */
export const QUORUM_WORDS: Readonly<
  Record<'share' | 'fixed', Readonly<Record<TurnoutQuorum['counts'], string>>>
> = {
  share: { people: 'of eligible voters', weights: 'of total weight' },
  fixed: { people: 'voters', weights: 'weight' },
}

/** The parts of a written share. Missing words are empty. */
export interface SharePhrase {
  readonly comparison: string
  readonly amount: string
  readonly ending: string
  /** What the words after the ending add to the base. */
  readonly plus: readonly BasePart[]
}

const ENDINGS = [BASE_WORDS, QUORUM_WORDS.share, QUORUM_WORDS.fixed].flatMap((words) => Object.values(words))

/** Splits a written share into its parts, without checking the amount. */
export function splitPhrase(written: unknown): SharePhrase {
  const text = typeof written === 'string' ? written.trim().replace(/\s+/g, ' ').toLowerCase() : ''
  const part = BASE_PARTS.find((name) => text.endsWith(` ${PART_WORDS[name]}`))
  if (part) {
    const phrase = splitPhrase(text.replaceAll(` ${PART_WORDS[part]}`, ''))
    return { ...phrase, plus: [...phrase.plus, part] }
  }

  const comparison = Object.values(COMPARISON_WORDS).find((words) => text.startsWith(words)) ?? ''
  const ending = ENDINGS.find((words) => text.endsWith(` ${words}`)) ?? ''
  return {
    comparison,
    amount: text.slice(comparison.length, text.length - ending.length).trim(),
    ending,
    plus: [],
  }
}

/**
 * Reads a whole number. Returns undefined for separators, because 1.000 has two meanings, and for leading
 * zeros, because YAML splits [1,000] into 1 and 000.
 */
export function wholeIn(written: unknown): number | undefined {
  if (typeof written !== 'string' && typeof written !== 'number') return undefined
  const digits = plainDigits(String(written))
  return /^(?:0|[1-9]\d{0,14})$/.test(digits) ? Number(digits) : undefined
}

/** Returns a reader of a whole number within these limits. */
export function whole(written: unknown, min: number, max = Infinity): (where: string) => number {
  const number = wholeIn(written) ?? -1
  const range = max === Infinity ? `from ${min} on` : `from ${min} to ${max}`
  return (where) =>
    number >= min && number <= max
      ? number
      : throwJsonError(where, `must be a whole number ${range}, in digits only`)
}

/** Returns a reader of a number of votes. It gives their weight, which must be at least `min`. */
export function votes(written: unknown, min: number, scale: number): (where: string) => number {
  if (scale === 1) return whole(written, min)
  if (typeof written === 'string' && canBeThousands(written))
    return (where) =>
      throwJsonError(
        where,
        `${written} has two meanings; write thousands in digits only, or decimals as ${written}0`,
      )
  const weight = weightIn(written, scale) ?? -1
  const range = `from ${votesText(min, scale)} on, in steps of ${votesText(1, scale)}`
  return (where) => (weight >= min ? weight : throwJsonError(where, `must be a number ${range}`))
}

/** Writes a weight as a draft file has it, so that {@link votes} reads it again. */
export function writtenVotes(weight: number, scale = 1): number | string {
  if (scale === 1) return weight
  const text = votesText(weight, scale)
  return canBeThousands(text) ? `${text}0` : text
}

/** Replaces the digits and signs of Japanese and Arabic keyboards. NFKC would also turn 10² into 102. */
export function plainDigits(text: string): string {
  return text
    .replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize('NFKC'))
    .replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) => String(digit.charCodeAt(0) % 16))
    .replace('\u066a', '%')
}

/** Reads a threshold. Without a base, as in "at least 5%", it is a share of the valid votes. */
export function requireThreshold(written: unknown, where: string): Majority {
  const phrase = splitPhrase(written)
  const isBare = phrase.ending === '' && phrase.plus.length === 0 && !phrase.amount.includes(' of ')
  return isBare ? { ...requireShare(phrase, where), base: 'valid' } : requireMajority(written, where)
}

/** Reads a share with its base, such as "more than 1/2 of valid votes plus blank ballots". */
export function requireMajority(written: unknown, where: string): Majority {
  const phrase = splitPhrase(written)
  const base = requireBase(phrase, where)
  return { ...requireShare(phrase, where), base }
}

function requireBase({ ending, plus }: SharePhrase, where: string): StatedBase {
  if (ending === BASE_WORDS.valid) return statedBase('ballots', plus)
  if (ending === BASE_WORDS.perSeat) return statedBase('votes-per-seat', plus)
  // These two bases have all parts already.
  if (ending === BASE_WORDS.ballots) return 'ballots'
  if (ending === BASE_WORDS.eligible) return 'eligible'
  return throwJsonError(
    where,
    'must end with "of valid votes", "of all ballots" or "of eligible voters", ' +
      'as in "more than 1/2 of valid votes". After "of valid votes" you can add "per seat", ' +
      'and then "plus blank ballots", "plus invalid ballots" or "plus abstentions"',
  )
}

/** Reads a quorum, such as "at least 1/4 of eligible voters" or "at least 30 voters". */
export function requireQuorum(written: unknown, where: string, scale = 1): TurnoutQuorum {
  const phrase = splitPhrase(written)
  if (phrase.plus.length > 0)
    throwJsonError(where, 'counts all ballots already; leave out the words from "plus" on')

  const isScaled = phrase.ending === QUORUM_WORDS.fixed.weights && scale > 1
  const number = isScaled ? votes(phrase.amount, 1, scale)(where) : wholeIn(phrase.amount)
  for (const counts of ['people', 'weights'] as const) {
    if (phrase.ending === QUORUM_WORDS.share[counts]) return { counts, needs: requireShare(phrase, where) }
    if (phrase.ending === QUORUM_WORDS.fixed[counts] && number)
      return { counts, needs: requireComparison(phrase, where) === 'more-than' ? number + 1 : number }
  }
  return throwJsonError(
    where,
    'write it like "at least 1/4 of eligible voters", "more than 50% of total weight", ' +
      '"at least 30 voters" or "at least 500 weight"',
  )
}

function requireComparison({ comparison }: SharePhrase, where: string): RequiredShare['comparison'] {
  if (!comparison) throwJsonError(where, 'must begin with "more than" or "at least"')
  return comparison === COMPARISON_WORDS['more-than'] ? 'more-than' : 'at-least'
}

function requireShare(phrase: SharePhrase, where: string): RequiredShare {
  const comparison = requireComparison(phrase, where)
  const [numerator, denominator] = requireFraction(plainDigits(phrase.amount), where)
  const max = comparison === 'more-than' ? denominator - 1 : denominator
  if (denominator > MAX_DENOMINATOR)
    throwJsonError(where, `the denominator can be at most ${MAX_DENOMINATOR}`)
  if (numerator === 0) throwJsonError(where, 'the share must be above 0')
  if (numerator > max) throwJsonError(where, `${phrase.comparison} ${phrase.amount} can never be reached`)
  return { comparison, numerator, denominator }
}

function requireFraction(text: string, where: string): readonly [number, number] {
  const fraction = /^(\d+) ?\/ ?(\d+)$/.exec(text)
  if (fraction) return [Number(fraction[1]), Number(fraction[2])]

  const [, whole, decimals = ''] = /^(\d+)(?:[.,](\d+))? ?%$/.exec(text) ?? []
  if (!whole) throwJsonError(where, `"${text}" is no fraction such as 2/3, and no percentage such as 60%`)
  const numerator = Number(whole + decimals)
  const denominator = 100 * 10 ** decimals.length
  if (/^(?:33\.3|66\.[67])/.test(`${whole}.${decimals}`)) {
    const third = whole === '33' ? '1/3' : '2/3'
    throwJsonError(
      where,
      `${text} is not ${third}; write ${third}, or ${numerator}/${denominator} if you mean that`,
    )
  }
  return [numerator, denominator]
}
