/** Reads a list of voters, and lets the user check that it was interpreted correctly. */

import { present } from '../../core/base/present.ts'
import type { Result } from '../../core/base/result.ts'
import { choicesIn } from '../../core/election/rules/choice.ts'
import type { PaperSeries } from '../../core/election/rules/provisions.ts'
import { keepHeapSmall } from '../../node/system/process/garbage-collection.ts'
import { textOf, warn } from '../office/base/diagnostics/message.ts'
import { OfficeError, ofFile } from '../office/base/error.ts'
import { offerEncoding } from '../office/base/files/decode-text.ts'
import { readInput } from '../office/base/files/read-write.ts'
import { count, indent, oneLine, table } from '../office/base/format/text.ts'
import { VOTERS_BYTES_MAX } from '../office/base/limits.ts'
import { saveMapping } from '../office/importing/tables/mapping-file.ts'
import type { VoterListLayout } from '../office/importing/voters/layout.ts'
import { describeLayout, listSummary } from '../office/importing/voters/list-summary.ts'
import type { MappingOptions } from '../office/importing/voters/mapping.ts'
import { openColumns, openColumnWarning } from '../office/importing/voters/open-columns.ts'
import type { MappingWarning } from '../office/importing/voters/proposal/mapping-warning.ts'
import { rescaleList } from '../office/importing/voters/scale.ts'
import {
  mapVoters,
  type VoterList,
  type VoterListRejection,
  type VoterOptions,
} from '../office/importing/voters/voter-list.ts'
import {
  loadVoterOptions,
  type VoterFileOptions,
  type VotersFile,
} from '../office/importing/voters/voters-file.ts'
import { cellWarnings, checkPostalAddresses, listWarnings } from '../office/importing/voters/warnings.ts'
import { type CredentialsOptions, tableOf, type VoterTable } from '../office/register/codes/credentials.ts'
import {
  allot,
  audienceColumns,
  audienceOf,
  audienceText,
  requireAllotment,
} from '../office/register/rolls/series/allot.ts'
import { readForRegisters } from '../office/register/turnout/registered-list.ts'
import type { CommandContext } from './context.ts'
import { type Prompter, requireYes } from './prompter.ts'
import { withRemedy } from './remedies.ts'

/** The options of a command that can take a list of voters. */
export interface VoterListOption extends VoterFileOptions {
  readonly voters?: string | undefined
  readonly register?: readonly string[]
  readonly saveMapping?: string
  readonly weightScale?: number
  /** The ballot papers whose columns are in use, although they have no role in the mapping. */
  readonly series?: PaperSeries | undefined
}

export type ListPrompter = Pick<CommandContext, 'ask' | 'confirms' | 'warn' | 'show' | 'include'>

/** The options whose warnings matter in a station's list. It gives no voter a code, votes or a letter. */
const PAPER_DOUBTS: readonly MappingWarning['option'][] = [
  'nameColumn',
  'separator',
  'headingRow',
  'skipRows',
  'only',
]

function listDoubts(
  layout: VoterListLayout,
  { mapping, series }: MappingOptions & Pick<VoterListOption, 'series'>,
  isPaper: boolean,
): readonly MappingWarning[] {
  // The mapping of a list of voters settles the columns that its own file had.
  const known = mapping && !isPaper ? (mapping.headings ?? layout.headings) : []
  const open = openColumns(layout, [...known, ...audienceColumns(series)])
    // The layout has its own doubt about the selecting column.
    .filter(({ column }) => column !== layout.selection?.column)
  const doubts = [...layout.doubts, ...open.map((column) => openColumnWarning(column, layout))]
  // A heading that is taken for a paper voter is in no register, and so causes an error of its own.
  return doubts.filter(
    ({ code, option, isBlocking }) =>
      !isPaper || isBlocking || (PAPER_DOUBTS.includes(option) && code !== 'heading-possible'),
  )
}

/** A list's file, and the options for reading it. */
export interface ListSource {
  readonly path: string
  readonly bytes: Uint8Array
  readonly options: VoterOptions
}

/** Reads a list's file, and its mapping. A person gets the best guess of its encoding, which the preview shows. */
export async function loadListSource(
  path: string,
  listOptions: VoterListOption,
  { ask }: Pick<ListPrompter, 'ask'>,
): Promise<ListSource> {
  keepHeapSmall()
  const bytes = await readInput(path, VOTERS_BYTES_MAX)
  const options = await loadVoterOptions(path, listOptions)
  const encoding = options.encoding ?? (ask && !options.mapping?.encoding ? offerEncoding(bytes) : undefined)
  return { path, bytes, options: { ...options, ...present({ encoding }) } }
}

/** Returns the voters in a file. Throws if the file is ambiguous, or if the user says that it was misread. */
export async function confirmVoters(
  path: string,
  listOptions: VoterListOption,
  prompter: ListPrompter,
): Promise<VotersFile> {
  const source = await loadListSource(path, listOptions, prompter)
  const read = await readForRegisters(source.bytes, source.options, listOptions.register ?? [])
  return confirmReading(source, read, listOptions, prompter)
}

/** Like {@link confirmVoters}, for a list that has been read. */
export async function confirmReading(
  { path, bytes, options }: ListSource,
  read: Result<VoterList, VoterListRejection>,
  listOptions: VoterListOption,
  prompter: ListPrompter,
  kind: 'voters' | 'paper' = 'voters',
): Promise<VotersFile> {
  const isPaper = kind === 'paper'
  const show = (lines: readonly string[], layout: VoterListLayout): void => {
    const doubts = listDoubts(layout, { ...options, series: listOptions.series }, isPaper)
    // A terminal lays out a table only if it gets all lines together.
    prompter.show([`${path}:`, ...lines.map(indent)].join('\n'))
    const inError = read.ok ? undefined : doubts.find(({ isBlocking }) => isBlocking)
    for (const doubt of doubts)
      if (doubt !== inError)
        prompter.warn(oneLine(withRemedy(textOf(doubt.message), doubt.remedy, { ...doubt.values })))
    if (doubts.length > 0)
      prompter.include({
        listDoubts: doubts.map(({ code, message, remedy, values }) => ({
          code,
          detail: textOf(message),
          advice: withRemedy('', remedy, { ...values }),
        })),
      })
  }

  if (!read.ok) {
    // The table has the letters of the columns, which the options in the error need.
    const layout = mapVoters(bytes, options)
    if (layout.ok) show(describeLayout(layout.value), layout.value)
  }

  const list = rescaleList(ofFile(path, read), listOptions.weightScale)
  show([...describeLayout(list.layout), ...listSummary(list)], list.layout)
  for (const doubt of isPaper ? cellWarnings(list) : listWarnings(list)) warn(prompter, doubt)

  await requireYes(
    prompter,
    [],
    `Go on with ${count(list.voters.length, 'voter')} as shown?`,
    'nothing was done. Correct the reading with options such as --name-column and --weight-column; --help lists them',
  )
  if (listOptions.saveMapping !== undefined) await saveMapping(listOptions.saveMapping, list.layout.mapping)
  return { ...list, path }
}

/** Returns the list from which codes or entries have been made, if the options name one. */
export async function confirmListInUse(
  options: VoterListOption,
  prompter: ListPrompter,
): Promise<VotersFile | undefined> {
  return options.voters === undefined
    ? undefined
    : confirmVoters(options.voters, { ...options, isInUse: true }, prompter)
}

/** Returns the voters who are to get codes. Without a person to ask, their numbers of votes must be no guess. */
export async function confirmNewVoters(
  options: VoterListOption & { readonly voters: string },
  prompter: ListPrompter,
): Promise<VotersFile> {
  const list = await confirmVoters(options.voters, options, prompter)
  const guess = list.layout.doubts.find(({ code }) => code === 'weight-guessed')
  if (guess === undefined || prompter.ask !== undefined) return list
  throw new OfficeError('voters-invalid', `no codes were made. ${oneLine(textOf(guess.message))}`).withRemedy(
    guess.remedy,
    guess.values,
  )
}

/** Returns the voters who are to get letters, and warns of their postal addresses. */
export async function confirmLetterVoters(
  options: CredentialsOptions & Pick<VoterListOption, 'series'>,
  prompter: ListPrompter,
): Promise<VoterTable> {
  const list = await confirmNewVoters(options, prompter)
  for (const doubt of checkPostalAddresses(list)) warn(prompter, doubt)
  return tableOf(list)
}

/** Shows how many voters get each ballot paper. Throws if the list does not fit, or if the user declines. */
export async function confirmAllotment(
  series: PaperSeries,
  list: Pick<VoterTable, 'voters' | 'otherColumns'>,
  prompter: Prompter,
): Promise<void> {
  for (const doubt of allot(series, list).doubts) warn(prompter, doubt)
  const indexes = requireAllotment(series, list)
  const rows = series.papers.map((name, i) => [
    name,
    audienceText(audienceOf(series, i)),
    choicesIn(series).includes(i) ? '' : indexes[i]!.length,
  ])
  const facts = table([['ballot paper', 'for', 'voters'], ...rows]).split('\n')
  await requireYes(
    prompter,
    facts,
    'Give the voters these ballot papers?',
    'nothing was done. Correct the list of voters, then repeat the command',
  )
}
