/**
 * Describes how a list of voters was parsed, so that the user can check the result before the list is used.
 */
import { count } from '../text.ts'
import type { VoterList } from './voter-list.ts'

/** Maximum number of skipped lines that the description quotes. */
const LEFT_OUT_MAX = 5

/**
 * Describes the list in short phrases, such as `heading in line 3` and `1204 voters, 1204 votes`. The phrases
 * have no full stop.
 */
export function accountOf(list: VoterList): readonly string[] {
  const { layout, voters, encoding, leftOut, otherColumns } = list
  const { sheet, heading, columns } = layout
  const named = (column: number): string =>
    heading === undefined ? `column ${column + 1}` : `"${heading.cells[column]}"`
  const from = (what: string, column: number | undefined): readonly string[] =>
    column === undefined ? [] : [`${what} from ${named(column)}`]
  const total = voters.reduce((sum, { weight }) => sum + weight, 0n)
  return [
    [
      ...(sheet.name === undefined ? [] : [`sheet "${sheet.name}"`]),
      ...(encoding === undefined ? [] : [`encoding ${encoding}`]),
      heading === undefined ? 'no heading' : `heading in line ${heading.number}`,
    ].join(', '),
    [
      `name from ${columns.name.map(named).join(' and ')}`,
      ...from('votes', columns.weight),
      ...from('number', columns.id),
      ...from('e-mail', columns.email),
      ...(otherColumns.length === 0 ? [] : [`also ${otherColumns.map((name) => `"${name}"`).join(', ')}`]),
    ].join(', '),
    `${count(voters.length, 'voter')}, ${count(Number(total), 'vote')}; ` +
      `the first is "${voters[0]?.name}", the last "${voters.at(-1)?.name}"`,
    ...(leftOut.length === 0 ? [] : [`left out: ${leftOutText(list)}`]),
  ]
}

function leftOutText({ leftOut }: VoterList): string {
  const lines = leftOut.slice(0, LEFT_OUT_MAX).map(({ line, text }) => `line ${line} "${text.slice(0, 60)}"`)
  return [...lines, ...(leftOut.length > LEFT_OUT_MAX ? [`${leftOut.length - LEFT_OUT_MAX} more`] : [])].join(
    ', ',
  )
}
