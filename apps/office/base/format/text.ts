/** Formats values as human-readable text, as aligned columns, and as JSON. */

import { assert } from '../../../../core/base/assert.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { batchesOf } from '../../../../core/base/collections.ts'
import type { Counts } from '../../../../core/election/types.ts'
import { printable } from '../../../../node/system/terminal/text.ts'

export { printable }

/**
 * Encodes a value as JSON, with each bigint as a number. All bigints here are far below 2^53. A value with
 * the field `sheets` is written in ASCII, because one character that a shell or an editor recodes would make
 * all check numbers wrong (`apps/office/documents/letters/sheets.ts`).
 */
export function toJson(value: object): string {
  const json = JSON.stringify(value, (_, item: unknown) =>
    typeof item === 'bigint' ? toInteger(item) : item,
  )
  return 'sheets' in value ? json.replace(/[^ -~]/g, jsonEscape) : json
}

export function jsonEscape(codeUnit: string): string {
  return `\\u${codeUnit.charCodeAt(0).toString(16).padStart(4, '0')}`
}

export function toInteger(value: bigint): number {
  assert(value <= BigInt(Number.MAX_SAFE_INTEGER), 'counts and weights stay below 2^53')
  return Number(value)
}

export function toIntegers(counts: Counts): readonly (readonly number[])[] {
  return counts.map((row) => row.map(toInteger))
}

/**
 * Puts untrusted text on one line of a terminal. Otherwise the text after a line break or a long run of
 * blanks could be mistaken for a message from psephos.
 */
export function oneLine(text: string): string {
  return printable(text.replace(/(?<=\S)\s{4,}|[\n\t\u2028\u2029]/g, ' '))
}

type Cell = string | number | bigint

/**
 * Formats rows as a table, with a line of dashes below the first row. Columns of numbers are aligned right.
 */
export function table(rows: readonly (readonly Cell[])[]): string {
  const [head, ...body] = alignColumns(rows, rows.slice(1))
  const rule = measureWidths(rows.map((row) => row.map(cellText))).map((width) => '-'.repeat(width))
  return [head, rule.join('  '), ...body].join('\n')
}

/** Formats pairs of a term and its value, one per line. */
export function pairs(rows: readonly (readonly [string, string])[]): string {
  return alignColumns(rows, rows).join('\n')
}

/** Aligns rows in columns. A column is aligned to the right if all its cells in `body` are numbers. */
function alignColumns(
  rows: readonly (readonly Cell[])[],
  body: readonly (readonly Cell[])[],
): readonly string[] {
  const widths = measureWidths(rows.map((row) => row.map(cellText)))
  const isRight = widths.map((_, i) => body.every((row) => typeof row[i] !== 'string'))
  return rows.map((row) =>
    row
      .map((cell, i) => {
        const text = cellText(cell)
        const space = ' '.repeat((widths[i] ?? 0) - [...text].length)
        return isRight[i] ? space + text : text + space
      })
      .join('  ')
      .trimEnd(),
  )
}

function cellText(cell: Cell): string {
  return oneLine(String(cell))
}

/** Returns the number of characters in the longest cell of each column. */
export function measureWidths(rows: readonly (readonly string[])[]): readonly number[] {
  const widths: number[] = []
  for (const row of rows)
    for (const [i, text] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, [...text].length)
  return widths
}

/** Puts two spaces before each line that is not empty. */
export function indent(text: string): string {
  return text.replace(/^(?=.)/gm, '  ')
}

/** Writes a number with its noun, such as `1 ballot` or `2 ballots`. */
export function count(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? '' : 's'}`
}

/**
 * Formats the network id as sixteen groups of four hex digits on two lines, so that people can read it aloud
 * to each other.
 */
export function idText(networkId: Uint8Array): string {
  const groups = toHex(networkId).match(/.{4}/g) ?? []
  return batchesOf(groups, 8)
    .map((line) => line.join(' '))
    .join('\n')
}
