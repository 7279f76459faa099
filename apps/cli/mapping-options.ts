/** Defines the options that state the mapping of a table (`apps/office/importing/tables/mapping.ts`). */

import { type Command, InvalidArgumentError } from 'commander'
import type { RowSelection } from '../office/importing/voters/mapping.ts'

/** Maximum number of a row in a spreadsheet. */
const ROW_MAX = 1 << 20

/** Parses `none`, or line numbers and ranges such as `4,17-19`. A repeated option adds to its lines. */
function parseLineNumbers(typed: string, earlier: readonly number[] = []): readonly number[] {
  if (typed === 'none') return earlier
  const lines = new Set(earlier)
  for (const part of typed.split(',')) {
    const [from = 0, to = from] = /^\s*\d+(?:-\d+)?\s*$/.test(part) ? part.split('-').map(Number) : []
    if (from < 1 || to < from || to > ROW_MAX)
      throw new InvalidArgumentError('Give numbers of lines, such as 4,17-19, or none.')
    for (let line = from; line <= to; line++) lines.add(line)
  }
  return [...lines]
}

function parseLineNumber(typed: string): number {
  if (!/^(?:none|\d{1,7})$/.test(typed)) throw new InvalidArgumentError('Give the number of a line, or none.')
  return typed === 'none' ? 0 : Number(typed)
}

/** Parses `COLUMN` or `COLUMN=VALUE`. A repeated option adds a value. */
function parseRowSelection(typed: string, earlier?: RowSelection): RowSelection {
  const [, column, value] = /^([^=]+)(?:=(.*))?$/s.exec(typed)?.map((part) => part?.trim()) ?? []
  if (!column)
    throw new InvalidArgumentError('Give a column, or a column and a value, such as Status=Active.')
  if (earlier && earlier.column !== column) throw new InvalidArgumentError('Name the same column each time.')
  if (earlier && (earlier.values === undefined || value === undefined))
    throw new InvalidArgumentError('Give the column once for its filled lines, or each time with a value.')
  return value === undefined ? { column } : { column, values: [...(earlier?.values ?? []), value] }
}

function parseWeightScale(typed: string): number {
  if (!/^[1-9]\d{0,12}$/.test(typed)) throw new InvalidArgumentError('Give a whole number, such as 100.')
  return Number(typed)
}

/** Adds the options that lists of voters and sheets of ballots share. */
export function addMappingOptions<C extends Command>(command: C): C {
  return command
    .option('--mapping <file>', 'a saved mapping, which says what the rows and columns mean')
    .option('--save-mapping <file>', 'write the mapping that was used to a new file')
    .option('--heading-row <line>', 'the number of the line with the headings, or none', parseLineNumber)
    .option('--skip-rows <lines>', 'the numbers of the lines to leave out, such as 4,17-19', parseLineNumbers)
}

const COLUMNS = {
  name: 'the names; for several parts, given names first, as in B+C',
  id: 'the voter numbers, which tell two people of one name apart',
  email: 'the e-mail addresses',
  weight: 'the numbers of votes; none gives each voter one vote',
  papers: 'the ward or group that decides about the ballot papers',
  address: 'the lines of the postal address in their order, as in D+E',
  street: 'the street, if the house number has its own column',
  'house-number': 'the house number',
  postcode: 'the postcode',
  city: 'the city',
  region: 'the state or province',
  country: 'the country',
} as const

interface CommandWithChoices extends Command {
  choice(flags: string, text: string, values: readonly string[]): this
}

/** Adds the options of a command that reads a list of people. */
export function addListOptions(command: CommandWithChoices): void {
  const joined = (typed: string, earlier?: string): string =>
    earlier === undefined ? typed : `${earlier}+${typed}`

  command.optionsGroup('Options for reading the list (a column is a heading, a letter, a number, or none):')
  for (const [field, text] of Object.entries(COLUMNS))
    command.option(`--${field}-column <column>`, text, joined)
  addMappingOptions(command)
    .option(
      '--only <column[=value]>',
      'take only the lines in which this column is filled, or has this value; repeat it for more values',
      parseRowSelection,
    )
    .option('--all-rows', 'confirm that no column selects lines, apart from that of --only')
    .option(
      '--keep-rows <lines>',
      'lines that are voters, although they look like sums or notes',
      parseLineNumbers,
    )
    .choice('--decimal-sign <sign>', 'the decimal sign in numbers of votes', ['.', ','])
    .option(
      '--weight-scale <n>',
      "the draft's weightScale, if this list has fewer decimals",
      parseWeightScale,
    )
    .option('--sheet <name>', 'the sheet of a workbook')
    .choice('--hidden-rows <what>', 'rows that a filter hides in a workbook', ['keep', 'skip'])
    .option('--encoding <name>', 'the encoding of a text file, such as windows-1252')
    .choice('--separator <sign>', 'the sign between the cells of a text file', [',', ';', '|', '\t'])
    .optionsGroup('')
}
