/** Settles which rows of a polling station's list are meant, before any voter is struck off. */

import { problemLine } from '../../office/diagnostics/problem.ts'
import { OfficeError } from '../../office/error.ts'
import { oneLine, table } from '../../office/format/text.ts'
import type { VoterListLayout } from '../../office/reading/voters/layout.ts'
import type { MappingOptions } from '../../office/reading/voters/mapping.ts'
import { openColumns, openColumnWarning, type ValueColumn } from '../../office/reading/voters/open-columns.ts'
import { columnsText } from '../../office/reading/voters/proposal/mapping-warning.ts'
import { valueKey } from '../../office/reading/voters/values.ts'
import { mapVoters } from '../../office/reading/voters/voter-list.ts'
import type { CommandContext } from '../context.ts'

type Asker = Pick<CommandContext, 'ask' | 'progress'>
type Answer = Pick<MappingOptions, 'only' | 'allRows'>

/** Returns the user's answer as options. Fails if a column of marks stays open. */
export async function settleRows(
  path: string,
  bytes: Uint8Array,
  options: MappingOptions,
  prompter: Asker,
): Promise<Answer | undefined> {
  const mapped = mapVoters(bytes, options)
  // The caller reports why the list cannot be read.
  if (!mapped.ok) return undefined
  const layout = mapped.value
  // A mapping without `allRows` settles nothing here. It can be that of the list of all voters.
  const open = openColumns(layout)
  if (open[0] === undefined) return undefined
  if (prompter.ask && layout.selection === undefined) {
    const answer = await askForRows(path, layout, open, prompter)
    // The choice of a station leaves a column of marks open.
    if (answer.only) await settleRows(path, bytes, { ...options, ...answer }, prompter)
    return answer
  }
  if (!open[0].isMark) return undefined
  const doubt = oneLine(problemLine(openColumnWarning(open[0], layout)))
  throw new OfficeError('voters-invalid', `${path}: nothing was signed. ${doubt}`)
}

async function askForRows(
  path: string,
  { headings }: VoterListLayout,
  open: readonly ValueColumn[],
  { ask, progress }: Asker,
): Promise<Answer> {
  const choices = open.flatMap(({ column, groups }) => groups.map((group) => ({ column, ...group })))
  const rows = choices.map(({ column, value, places }, i) => [
    `#${i + 1}`,
    oneLine(columnsText([column], headings)),
    oneLine(value) || '(empty)',
    places.length,
  ])
  const shown = table([['choice', 'column', 'value', 'lines'], ...rows])
  progress(`A column of ${path} may say who voted on paper:\n${shown}`)
  for (;;) {
    const typed = (
      await ask!('Which lines are meant? Type values or choices with commas between them, or all: ')
    ).trim()
    if (typed.toLowerCase() === 'all') return { allRows: true }
    // A bare number is never a choice, because values can be numbers, too.
    const found = typed
      .split(',')
      .map((word) =>
        choices.filter(
          ({ value }, i) =>
            word.trim() === `#${i + 1}` || (value !== '' && valueKey(value) === valueKey(word)),
        ),
      )
    const chosen = found.flat()
    if (
      found.every(({ length }) => length === 1) &&
      chosen.every(({ column }) => column === chosen[0]!.column)
    )
      return {
        only: { column: chosen[0]!.column + 1, values: chosen.map(({ value }) => value) },
      }
    progress('Type choices of one column, such as #1, or type all.')
  }
}
