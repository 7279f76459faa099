/**
 * Tells the titles, sums and footers of a list from voters. People choose their own names, such as "Name" or
 * "Total", so the words of a row are not enough to leave it out.
 */
import type { Row } from '../reading/table.ts'
import { isTitle } from './notes.ts'

/** Whether a row has an e-mail address, as no sum has. */
export function hasAddress({ cells }: Row): boolean {
  return cells.some((cell) => cell.includes('@'))
}

/** Returns a test of whether a row has its texts, numbers and addresses where the voters have them. */
export function likenessTo(voters: readonly Row[]): (row: Row) => boolean {
  let counts: Map<string, number> | undefined
  return (row) => {
    if (counts === undefined) {
      counts = new Map()
      for (const shape of voters.map(shapeOf)) counts.set(shape, (counts.get(shape) ?? 0) + 1)
    }
    const count = counts.get(shapeOf(row)) ?? 0
    // Most notes have one cell, and so have a few voters of many lists.
    return filledIn(row) === 1 ? count * 2 >= voters.length : count > 0 || hasAddress(row)
  }
}

function shapeOf({ cells }: Row): string {
  return cells
    .map((cell) => (cell === '' ? ' ' : cell.includes('@') ? '@' : /\p{L}/u.test(cell) ? 'a' : '0'))
    .join('')
}

/** Counts the cells of a row that have text. */
export function filledIn({ cells }: Row): number {
  return cells.filter((cell) => cell !== '').length
}

/** Whether a row above the heading is a title by its words, or is the first line and stands apart. */
export function isClearTitle(row: Row, [first, second]: readonly Row[]): boolean {
  const standsApart = row === first && second !== undefined && second.number > row.number + 1
  return filledIn(row) === 1 && (standsApart || isTitle(row.cells.join(' ').trim()))
}

/** Whether a row has one of these numbers, with any grouping of the digits. */
export function hasNumber({ cells }: Row, numbers: readonly bigint[]): boolean {
  return cells.some((cell) => {
    const digits = cell
      .normalize('NFKC')
      .replace(/[.,]0{1,2}$/, '')
      .replace(/\D/g, '')
    return numbers.some((number) => `${number}` === digits)
  })
}
