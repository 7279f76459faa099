/** Implements `psephos count FILE... --method NAME`. */

import { extname } from 'node:path'
import { collect, compact } from '../../../core/base/lists.ts'
import { usageError } from '../../office/base/error.ts'
import { requireFree, writeNewFile } from '../../office/base/files/read-write.ts'
import { count, oneLine } from '../../office/base/format/text.ts'
import {
  type CountedFile,
  countFileBallots,
  countFiles,
  type FileCount,
} from '../../office/counting/ballots/count-file.ts'
import { countText, fileCountView } from '../../office/counting/ballots/count-text.ts'
import {
  BALLOT_MAPPING,
  type BallotMapping,
  type MappedSheet,
} from '../../office/counting/ballots/mapping.ts'
import type { CountOptions } from '../../office/counting/ballots/settings.ts'
import { formatBallotsBlt, formatBallotsCsv } from '../../office/counting/ballots/write.ts'
import { budgetText, budgetView } from '../../office/counting/budgets/budget-text.ts'
import {
  type BudgetOptions,
  countBudgetFile,
  isBudgetFile,
} from '../../office/counting/budgets/count-budget.ts'
import { PERCENT_FIELDS } from '../../office/counting/budgets/fundings.ts'
import { formatCountedBudget } from '../../office/counting/budgets/write.ts'
import { loadMapping, saveMapping } from '../../office/importing/tables/mapping-file.ts'
import { drawMappingTable } from '../../office/importing/tables/mapping-table.ts'
import type { RepeatedOptions } from '../advice.ts'
import type { CommandContext } from '../context.ts'
import { type Prompter, requireYes } from '../prompter.ts'
import { flag } from '../remedies.ts'

interface Options extends Omit<CountOptions, 'mapping'>, BudgetOptions {
  /** The file of a mapping, and a new file for the one that was used. */
  readonly mapping?: string
  readonly saveMapping?: string
  /** A new file for the ballots. Its ending chooses the format. */
  readonly out?: string
}

const BUDGET_OPTIONS: readonly string[] = ['funding', 'minimumVotes', 'exclusive', ...PERCENT_FIELDS]
const SHARED_OPTIONS: readonly string[] = ['tieOrder', 'withdraw', 'encoding', 'out', 'yes', 'json']

export async function runCount(
  files: readonly string[],
  { paper, usesHomeVariable: _, ...typed }: Options & RepeatedOptions & { readonly paper?: boolean },
  context: CommandContext,
): Promise<void> {
  // Commander sets `paper` to true unless --no-paper is given.
  const options = paper === false ? { ...typed, noPaper: true } : typed
  const { out, mapping: mappingFile, saveMapping: savedFile, ...rest } = options
  const isBudget = files.some(isBudgetFile)
  await checkOptions(files, isBudget, options)

  if (isBudget) {
    const counted = await countBudgetFile(files[0]!, options, context)
    if (out !== undefined) await writeNewFile(out, formatCountedBudget(counted), 0o644)
    context.say(budgetText(counted), out !== undefined && `\nWrote ${out}.`)
    return context.end({ ...budgetView(counted), out })
  }

  const mapping = mappingFile === undefined ? undefined : await loadMapping(mappingFile, BALLOT_MAPPING)
  const isPreviewed = context.ask !== undefined
  const counted = await countFiles(files, { ...rest, mapping, isPreviewed })
  await confirmFiles(counted.files, context)
  if (savedFile !== undefined) await saveMapping(savedFile, requireOneMapping(counted))

  context.say(countText(counted), out !== undefined && `\n${await writeBallots(out, counted)}`)
  context.end({ ...fileCountView(counted), out })
}

async function checkOptions(files: readonly string[], isBudget: boolean, options: Options): Promise<void> {
  if (isBudget && files.length > 1) throw usageError('a budget is counted from one .pb file; give only that')
  const unused = Object.keys(options).find(
    (name) => !SHARED_OPTIONS.includes(name) && BUDGET_OPTIONS.includes(name) !== isBudget,
  )
  if (unused)
    throw usageError(
      `${flag(unused)} is ${isBudget ? 'not' : 'only'} for a budget in a .pb file; leave it out`,
    )

  if (options.saveMapping !== undefined) await requireFree(options.saveMapping)
  if (options.out === undefined) return
  const endings = isBudget ? ['.pb'] : ['.blt', '.csv']
  if (!endings.includes(extname(options.out).toLowerCase()))
    throw usageError(`--out: the name must end in ${endings.join(' or ')}`)
  await requireFree(options.out)
}

/** Writes the ballots, and returns sentences that say what the file has and what it lacks. */
async function writeBallots(out: string, counted: FileCount): Promise<string> {
  const isBlt = extname(out).toLowerCase() === '.blt'
  const text = isBlt ? formatBallotsBlt(counted) : formatBallotsCsv(counted)
  if (text === undefined) throw usageError('--out: a BLT file has only rankings; write a .csv file')
  await writeNewFile(out, text, 0o644)

  const { valid, blank, invalid } = counted.outcome
  const written = isBlt ? valid + blank : counted.ballots.length
  const lacking = valid + blank + invalid.length - written
  return compact([
    `Wrote ${count(written, 'ballot')} to ${out}.`,
    lacking > 0 && `It leaves out ${count(lacking, 'invalid ballot')}.`,
    counted.grades.length > 0 && `In it, 1 stands for the best grade, "${counted.grades[0]}".`,
    'Another program needs the rules of this count, which the file has only as a note.',
  ]).join(' ')
}

function requireOneMapping({ files }: FileCount): BallotMapping {
  const mappings = collect(files, ({ table }) => table?.mapping)
  if (mappings.length === 1) return mappings[0]!
  throw usageError(`--save-mapping needs exactly one spreadsheet, but this count has ${mappings.length}`)
}

/** Shows each column with its role. Places are numbered, because their order decides the count. */
function mappingLines({ headings, roles, rows, mapping }: MappedSheet): readonly string[] {
  const { place = [], answer = [], copies = [] } = roles
  const named: Record<string, readonly number[]> = {}
  for (const [i, at] of place.entries())
    named[mapping.nameSeparator && place.length === 1 ? 'all places' : `place ${i + 1}`] = [at]
  for (const [i, at] of answer.entries()) named[`answer ${mapping.answers?.[i] ?? i + 1}`] = [at]
  return drawMappingTable(headings, { ...named, copies }, rows)
}

/** Shows how files of ballots were read. If something was left out, asks the user to check that. */
async function confirmFiles(files: readonly CountedFile[], prompter: Prompter): Promise<void> {
  const isSingle = files.length === 1
  const collectLines = (lines: (file: CountedFile) => readonly string[]): readonly string[] =>
    files.flatMap((counted) =>
      lines(counted).map((line) => oneLine(isSingle ? line : `${counted.file}: ${line}`)),
    )
  const account = collectLines((counted) =>
    isSingle ? counted.account : [count(countFileBallots(counted), 'ballot'), ...counted.account],
  )
  const warnings = collectLines((counted) => counted.warnings)
  const tables = files.flatMap(({ file, table }) =>
    table ? compact([!isSingle && oneLine(`${file}:`), ...mappingLines(table), '']) : [],
  )

  if (tables.length > 0) prompter.show(tables.join('\n'))
  for (const line of warnings) prompter.warn(line)
  const isDoubtful =
    warnings.length > 0 || files.some((counted) => counted.isDoubtful || counted.leftOut.length > 0)
  if (!isDoubtful) for (const line of account) prompter.show(line)
  else {
    const names = files.map(({ file }) => file).join(' or ')
    await requireYes(
      prompter,
      account,
      'Count the ballots as they were read?',
      `nothing was counted; correct ${names}, then repeat the  command`,
    )
  }
}
