/**
 * Describes how a list of voters was parsed, so that the user can check the result before the list is used.
 */

import { votesText } from '../../../../client/format/votes.ts'
import { sumBigInts } from '../../../../core/base/collections.ts'
import { compact } from '../../../../core/base/lists.ts'
import { textOf } from '../../base/diagnostics/message.ts'
import { describeEncoding } from '../../base/files/decode-text.ts'
import { count } from '../../base/format/text.ts'
import { drawMappingTable } from '../tables/mapping-table.ts'
import type { VoterListLayout } from './layout.ts'
import { ownVotes } from './scale.ts'
import { selectionMessage } from './selection.ts'
import type { VoterList } from './voter-list.ts'

/** Maximum number of skipped lines that the description quotes. */
const LEFT_OUT_MAX = 5

/** Describes a mapping: the sheet and the heading, and a table of all columns. */
export function describeLayout({
  sheet,
  heading,
  headings,
  roles,
  rows,
  mapping,
}: VoterListLayout): readonly string[] {
  const source = compact([
    sheet.name !== undefined && `sheet "${sheet.name}"`,
    mapping.encoding !== undefined &&
      describeEncoding(
        mapping.encoding,
        rows.flatMap(({ cells }) => cells),
      ),
    heading ? `heading in line ${heading.number}` : 'no heading',
  ])
  return [source.join(', '), ...drawMappingTable(headings, roles, rows)]
}

/** Describes the voters in phrases without a full stop, such as `1204 voters, 1204 votes`. */
export function listSummary({ voters, leftOut, weightScale, layout }: VoterList): readonly string[] {
  const { selection, headings } = layout
  const first = voters[0]!
  const quoted = leftOut.slice(0, LEFT_OUT_MAX).map(({ line, text }) => `line ${line} "${text.slice(0, 60)}"`)
  if (leftOut.length > LEFT_OUT_MAX) quoted.push(`${leftOut.length - LEFT_OUT_MAX} more`)
  const total = sumBigInts(voters, ({ weight }) => weight)
  return compact([
    `${count(voters.length, 'voter')}, ${weightScale === 1n ? count(Number(total), 'vote') : `${votesText(total, weightScale)} votes`}; ` +
      `the first is "${voters[0]?.name}", the last "${voters.at(-1)?.name}"`,
    weightScale !== 1n &&
      `all votes are multiplied by ${weightScale}: ${first.typedWeight ?? ownVotes(first)} counts as ${first.weight}; ` +
        `state weightScale: ${weightScale} in the draft`,
    selection && textOf(selectionMessage(selection, headings)),
    leftOut.length > 0 && `left out: ${quoted.join(', ')}`,
  ])
}
