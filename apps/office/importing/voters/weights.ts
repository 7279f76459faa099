/**
 * Reads a column of weights. Belenios counts whole votes, so decimals and fractions are all multiplied by one
 * number. Nothing is rounded. The whole column decides whether 1.250 has decimals or a thousands separator.
 */

import { maxOf } from '../../../../core/base/collections.ts'
import { countDistinct } from '../../../../core/base/lists.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import { expandExponent, listWholeReadings, normaliseSigns, wholeNumberIn } from '../tables/numbers.ts'

export type DecimalSign = '.' | ','

export interface WeightColumn {
  readonly weights: readonly bigint[]
  /** The number by which the typed values were multiplied. */
  readonly scale: bigint
}

/** The cell at `index` cannot be read. If it is `ambiguous`, the decimal sign settles it. */
type WeightFault = { readonly index: number } & ({ readonly code: 'ambiguous' } | CodedError<'invalid'>)

type Fraction = readonly [numerator: bigint, denominator: bigint]

/** Maximum of a weight and of the scale, far above what an election counts. It bounds the arithmetic. */
const NUMBER_MAX = 10n ** 15n

/** Reads numbers that are not negative. A unit is ignored if every cell has it. */
export function readWeights(cells: readonly string[], sign?: DecimalSign): Result<WeightColumn, WeightFault> {
  if (cells.every((cell) => /^\d{1,9}$/.test(cell))) return ok({ weights: cells.map(BigInt), scale: 1n })

  const hasOneUnit = countDistinct(cells, (cell) => UNIT.exec(cell)?.[0].trim()) === 1
  const texts = cells.map(
    (cell) => expandExponent(normaliseSigns(hasOneUnit ? withoutUnit(cell) : cell)) ?? cell,
  )
  const fault = (index: number, detail: string): Result<never, WeightFault> => ({
    ok: false,
    error: { index, detail, code: 'invalid' },
  })

  const wholes = texts.map(wholeNumberIn)
  if (wholes.every((whole) => whole !== undefined)) return ok({ weights: wholes, scale: 1n })

  const signs: readonly DecimalSign[] = sign ? [sign] : ['.', ',']
  const readings = signs.map((decimalSign) => texts.map((text) => parseFraction(text, decimalSign)))
  const [first, second] = readings.filter(
    (fractions): fractions is Fraction[] => !fractions.includes(undefined),
  )
  if (!first) {
    const index = maxOf(readings, (fractions) => fractions.indexOf(undefined))
    return fault(index, explainFault(cells[index]!))
  }

  const unclear = second?.findIndex(([n, d], i) => n * first[i]![1] !== d * first[i]![0]) ?? -1
  if (unclear >= 0) return { ok: false, error: { index: unclear, code: 'ambiguous' } }

  let scale = 1n
  for (const [index, [, denominator]] of first.entries()) {
    scale = commonMultiple(scale, denominator)
    if (scale > NUMBER_MAX) return fault(index, `"${cells[index]}" has too many decimals; round the votes`)
  }
  return ok({ weights: first.map(([n, d]) => (n * scale) / d), scale })
}

function explainFault(cell: string): string {
  if (cell === '') return 'the number of votes is missing'
  if (expandExponent(cell) === undefined) return `the spreadsheet program has shortened the number to ${cell}`
  return isWeight(cell)
    ? `"${cell}" is written unlike the other numbers of votes`
    : `"${cell}" is not a number of votes`
}

/** Matches a currency, a percent sign, or a short unit such as m². */
const UNIT = /^\p{Sc}|[%‰\p{Sc}]$|\s\p{L}{1,3}[²2]?$/u

export function withoutUnit(cell: string): string {
  return cell.replace(UNIT, '').trim()
}

/** Whether a cell is a weight in the notation of some region. */
export function isWeight(cell: string): boolean {
  const text = expandExponent(normaliseSigns(withoutUnit(cell))) ?? cell
  return (parseFraction(text, '.') ?? parseFraction(text, ',')) !== undefined
}

function parseFraction(text: string, sign: DecimalSign): Fraction | undefined {
  const parts = text.split('/')
  if (parts.length === 2) {
    // "1 125/500" can be a mixed number.
    const [above, below] = parts.map((part) =>
      /\d \d/.test(part) ? undefined : parseFraction(part.trim(), sign),
    )
    return above && below?.[0] ? [above[0] * below[1], above[1] * below[0]] : undefined
  }

  const [before = '', after, ...more] = text.split(sign)
  if (more.length > 0 || (after !== undefined && !/^\d{1,30}$/.test(after))) return undefined
  const digits = before === '' && after !== undefined ? '0' : before
  const [whole] = listWholeReadings(digits)
  // `listWholeReadings` also drops zero decimals after the other sign, which here separates thousands.
  if (whole === undefined || whole !== BigInt(digits.replace(/\D/g, ''))) return undefined
  const decimals = after?.replace(/0+$/, '') ?? ''
  return [BigInt(`${whole}${decimals}`), 10n ** BigInt(decimals.length)]
}

/**
 * Reads one typed number of votes, such as 125.5, 125,5 or 4/3, as a weight. Undefined unless that is whole.
 * 1.250 may mean thousands, so it is read only if the scale has three decimal places.
 */
export function weightIn(typed: unknown, scale: bigint | number = 1): number | undefined {
  const plain = typeof typed === 'string' || typeof typed === 'number' ? normaliseSigns(`${typed}`) : ''
  // In a list of numbers, 000 is the rest of 1,000.
  if (/^0\d/.test(plain)) return undefined

  const text = `${wholeNumberIn(expandExponent(plain) ?? '') ?? plain}`
  if (!/^(?:0|[1-9]\d*)(?:[.,/]\d+)?$/.test(text)) return undefined
  if (canBeThousands(text) && BigInt(scale) % 1000n !== 0n) return undefined

  const [above, below] = parseFraction(text.replace(',', '.'), '.') ?? [NUMBER_MAX, 1n]
  const scaled = above * BigInt(scale)
  return scaled % below === 0n && scaled / below < NUMBER_MAX ? Number(scaled / below) : undefined
}

/** Reads a sum of votes like {@link weightIn}. It never reads 1.250, because no list confirms a sum. */
export function totalIn(typed: unknown, scale: bigint | number): number | undefined {
  return typeof typed === 'string' && canBeThousands(typed) ? undefined : weightIn(typed, scale)
}

/** Whether a number such as 1.250 or 1,250 has decimals for some people, and thousands for others. */
export function canBeThousands(text: string): boolean {
  return /^[1-9]\d{0,2}[.,]\d{3}$/.test(normaliseSigns(text))
}

export function commonMultiple(a: bigint, b: bigint): bigint {
  return (a * b) / commonDivisor(a, b)
}

function commonDivisor(a: bigint, b: bigint): bigint {
  return b === 0n ? a : commonDivisor(b, a % b)
}
