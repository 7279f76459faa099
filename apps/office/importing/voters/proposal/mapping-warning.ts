/**
 * This folder proposes the fields of a mapping that the user has not stated. It first goes by the words in
 * the headings, and then lets the data complete and correct that. Elections without a stored mapping rely on
 * the first step alone (`isByWords`), so its outcome for an accepted list must never change.
 */

import type { TranslatableMessage } from '../../../base/diagnostics/message.ts'
import { say } from '../../../base/diagnostics/message.ts'
import type { Problem } from '../../../base/diagnostics/problem.ts'
import type { Remedy } from '../../../base/diagnostics/refusal.ts'
import type { ReadingOption } from '../../../base/files/ambiguous-list.ts'
import { columnLetter, type TableRow } from '../../tables/table.ts'

/** A reason to check a proposal. Its remedy sets the option that settles it. */
export interface MappingWarning extends Problem {
  readonly remedy: Remedy
  readonly option: ReadingOption
  /** The rows that the warning is about. */
  readonly lines?: readonly number[]
  /** Whether the list is refused until the warning is settled. Other warnings let released scripts go on. */
  readonly isBlocking?: boolean
}

/** Names columns for a message, such as `C "Fee"`. */
export function columnsText(columns: readonly number[], headings: readonly string[]): string {
  return columns.map((i) => `${columnLetter(i)}${headings[i] ? ` "${headings[i]}"` : ''}`).join(', ')
}

/** Returns the cells of a row as one text. */
export function rowText({ cells }: TableRow): string {
  return cells.filter(Boolean).join(' ')
}

/** Maximum number of characters that a message quotes of a row. */
const QUOTE_LENGTH_MAX = 60

export function rowMessage(
  key: 'maybeHeading' | 'maybeVoter' | 'maybeSum' | 'maybeNote',
  row: TableRow,
): TranslatableMessage {
  return say.mapping[key]({ line: row.number, text: rowText(row).slice(0, QUOTE_LENGTH_MAX) })
}
