/** Settles which rows of a polling station's list are meant, before any voter is struck off. */

import { ok } from '../../../core/base/result.ts'
import {
  type MarkedList,
  requireNoOpenMarks,
  unclearRowsError,
} from '../../office/acts/strike/marked-list.ts'
import { textOf } from '../../office/base/diagnostics/message.ts'
import { oneLine, table } from '../../office/base/format/text.ts'
import type { VoterListLayout } from '../../office/importing/voters/layout.ts'
import type { MappingOptions } from '../../office/importing/voters/mapping.ts'
import {
  openColumns,
  openColumnWarning,
  toRowSelection,
  type ValueColumn,
} from '../../office/importing/voters/open-columns.ts'
import { columnsText } from '../../office/importing/voters/proposal/mapping-warning.ts'
import { valueKey } from '../../office/importing/voters/values.ts'
import { mapVoters, type VoterList } from '../../office/importing/voters/voter-list.ts'
import type { VotersFile } from '../../office/importing/voters/voters-file.ts'
import { readForRegisters } from '../../office/register/turnout/registered-list.ts'
import type { CommandContext } from '../context.ts'
import { confirmReading, type ListPrompter, type ListSource, type VoterListOption } from '../voters.ts'

type Asker = Pick<CommandContext, 'ask' | 'show' | 'confirms'>
type Answer = Pick<MappingOptions, 'only' | 'allRows'>

/**
 * Returns the meant rows of a station's list, as the user has confirmed them. `compare` matches its columns with
 * the registers. Fails if the user stops, or if a column of marks stays open.
 */
export async function confirmStationList(
  source: ListSource,
  listOptions: VoterListOption,
  prompter: ListPrompter,
  compare: (list: VoterList) => VoterListLayout,
): Promise<VotersFile> {
  const { path, bytes, options } = source
  const plain = await readForRegisters(bytes, options, listOptions.register ?? [])
  const read = plain.ok ? ok({ ...plain.value, layout: compare(plain.value) }) : plain
  // A list can be unreadable because of rows that are not meant.
  const mapped = read.ok ? ok(read.value.layout) : mapVoters(bytes, options)
  const answer = mapped.ok && (await settleRows({ path, layout: mapped.value }, prompter))
  if (!answer) return confirmReading(source, read, listOptions, prompter, 'paper')

  // The choice in one column leaves the other columns open.
  return confirmStationList({ ...source, options: { ...options, ...answer } }, listOptions, prompter, compare)
}

/** Returns the user's answer as options; undefined if nothing was asked. */
async function settleRows(list: MarkedList, prompter: Asker): Promise<Answer | undefined> {
  const { path, layout } = list
  // A mapping without `allRows` settles nothing here. It can be that of the list of all voters.
  const open = openColumns(layout)
  if (open.length === 0) return undefined
  if (!prompter.ask) return void requireNoOpenMarks(list)
  if (layout.selection === undefined) return askForRows(path, layout, open, prompter)

  for (const column of open) prompter.show(oneLine(textOf(openColumnWarning(column, layout).message)))
  if (await prompter.confirms([], 'Are all the selected lines meant?'))
    return { only: layout.selection.only, allRows: true }
  throw unclearRowsError(list, open[0]!, 'nothing was signed')
}

async function askForRows(
  path: string,
  { headings }: VoterListLayout,
  open: readonly ValueColumn[],
  { ask, show }: Asker,
): Promise<Answer> {
  const choices = open.flatMap(({ column, choices }) => choices.map((choice) => ({ column, ...choice })))
  const rows = choices.map(({ column, value = '(filled)', places }, i) => [
    `#${i + 1}`,
    oneLine(columnsText([column], headings)),
    oneLine(value) || '(empty)',
    places.length,
  ])
  const shown = table([['choice', 'column', 'value', 'lines'], ...rows])
  show(`A column of ${path} may say who voted on paper:\n${shown}`)

  for (;;) {
    const typed = await ask!(
      'Which lines are meant? Type values or choices with commas between them, or all: ',
    )
    if (typed.trim().toLowerCase() === 'all') return { allRows: true }
    // A bare number is never a choice, because values can be numbers, too.
    const matches = typed
      .split(',')
      .map((word) =>
        choices.filter(
          ({ value = 'filled' }, i) =>
            word.trim() === `#${i + 1}` || (value !== '' && valueKey(value) === valueKey(word)),
        ),
      )
    const only = matches.every(({ length }) => length === 1) ? toRowSelection(matches.flat()) : undefined
    if (only) return { only }
    show('Type choices of one column, such as #1, or type all.')
  }
}
