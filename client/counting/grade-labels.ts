/**
 * Chooses the short labels by which people read and type grades. A ballot stores the position of a grade, but
 * on a scale such as 5, 4, 3, 2, 1, people would take that position for another grade.
 */
import { collect, countDistinct } from '../../core/base/lists.ts'

/** Returns the first number in a text, such as `5` for "5 stars", or `-1`. */
export function numberInName(name: string): string | undefined {
  const plain = name
    .normalize('NFKC')
    .replace(/[–−]/g, '-')
    .replace(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) % 16))
  return /(?:(?<![\p{L}\d])[+-])?\d+(?:[.,]\d+)?/u.exec(plain)?.[0]
}

/**
 * Returns a label for each grade. If each name has a different number, these are the labels. Otherwise they
 * are the positions from 1, or letters if a name has a number that is not its position.
 */
export function gradeLabels(grades: readonly string[]): readonly string[] {
  const numbers = collect(grades, numberInName)
  if (countDistinct(numbers, normaliseLabel) === grades.length) return numbers

  const positions = grades.map((_, i) => String(i + 1))
  const isClear = grades.every((grade, i) => [undefined, positions[i]].includes(numberInName(grade)))
  return isClear ? positions : grades.map((_, i) => letterAt(i))
}

/** Whether the labels are 1, 2, 3 and so on. */
export function arePositions(labels: readonly string[]): boolean {
  return labels.every((label, i) => label === String(i + 1))
}

/** Returns the position from 1 of the label that a text means, or 0. `2`, `+2` and `2.0` mean the same. */
export function labelled(labels: readonly string[], text: string): number {
  return labels.map(normaliseLabel).indexOf(normaliseLabel(text)) + 1
}

function normaliseLabel(label: string): string {
  return /^[+-]?\d+(?:[.,]\d+)?$/.test(label) ? String(Number(label.replace(',', '.'))) : label.toUpperCase()
}

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** Returns A to Z, and then AA, BB and so on. */
export function letterAt(index: number): string {
  return LETTERS[index % LETTERS.length]!.repeat(1 + Math.floor(index / LETTERS.length))
}
