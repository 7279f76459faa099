/** Writes a result as a table for spreadsheet programs, or as a file that other programs count again. */

import { extname } from 'node:path'
import { asStandalone, type ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import type { DecidedQuestion } from '../../../../client/verdict/types.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { OfficeError, usageError } from '../../base/error.ts'
import { requireFree, writeNewFile } from '../../base/files/read-write.ts'
import { writeTable } from '../../base/files/spreadsheet.ts'
import { ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { count } from '../../base/format/text.ts'
import { createBallotWriters } from './ballots-file.ts'
import { formatBudgetFile, isBudget } from './budget-file.ts'
import { resultSheet } from './result-sheet.ts'

export interface SaveOptions {
  /** The path of a new file. Its extension selects the format. */
  readonly save?: string
  /** Whether a CSV file gets the rankings or grades instead of the result. */
  readonly ballots?: boolean
  /** The number of the question whose ballots or budget are written, from 1. */
  readonly question?: number
}

export interface ResultFile {
  readonly path: string
  readonly format: 'table' | 'ballots' | 'blt' | 'pb'
  readonly question: number | undefined
}

type Rows = readonly (readonly string[])[]

/** Returns the file that the options ask for, if any. Fails if they do not fit together, or if it exists. */
export async function resultFileOf(options: SaveOptions): Promise<ResultFile | undefined> {
  const { save: path, ballots = false, question } = options
  if (path === undefined) {
    if (ballots || question !== undefined) throw usageError('no file is named').withRemedy('give-result-file')
    return undefined
  }

  const format = chooseFormat(path, ballots)
  if (format === 'table' && question !== undefined)
    throw usageError('the table has all questions').withRemedy('omit-setting', { setting: 'question' })
  await requireFree(path)
  return { path, format, question }
}

function chooseFormat(path: string, hasBallots: boolean): ResultFile['format'] {
  const extension = extname(path).toLowerCase()
  if (extension === '.blt') return 'blt'
  if (extension === '.csv') return hasBallots ? 'ballots' : 'table'
  if (hasBallots) throw usageError(`${path}: for ballots, the name must end in .csv or .blt`)
  if (extension === '.xlsx') return 'table'
  if (extension === '.pb') return 'pb'
  throw usageError(`${path}: the name must end in .csv or .xlsx for a table, or in .blt or .pb for a recount`)
}

/** Writes the file, and returns a sentence about its content. `table` begins with its heading. */
export async function saveResult(file: ResultFile, figures: ElectionFigures, table: Rows): Promise<string> {
  if (file.format === 'pb') return saveBudget(file, figures)
  if (file.format !== 'table') return saveBallots(file, figures)

  const [heading = [], ...rows] = table
  const cover = resultSheet('Result', figures, resultView(decide(figures), ENGLISH_VERDICTS))
  await writeTable(file.path, heading, rows, 0o644, cover)
  return `${file.path} has this result as a table.`
}

async function saveBallots(file: ResultFile, figures: ElectionFigures): Promise<string> {
  const ranked = decide(asStandalone(figures)).questions.map((decided) =>
    decided.kind === 'numbers' && exchangeIn([decided.question]) === undefined ? decided : undefined,
  )
  const decided = chooseQuestion(ranked, file, 'rankings or grades')
  if (decided.verdict.kind === 'no-quorum')
    throw usageError(
      `${file.path} was not written: the quorum was missed, but a recount of the file would name winners. ` +
        'A table in .csv or .xlsx has the figures, and the archive has all ballots',
    )

  const isBlt = file.format === 'blt'
  const write = createBallotWriters(decided, figures, figures.name)[isBlt ? 'blt' : 'csv']
  if (write === undefined)
    throw usageError(
      isBlt
        ? 'a BLT file needs a method that counts rankings'
        : 'a CSV file of rankings cannot say that a candidate has withdrawn',
    ).withRemedy(isBlt ? 'save-csv' : 'save-blt')
  await writeNewFile(file.path, write(), 0o644)
  return isBlt
    ? `${file.path} has each ranking as far as it counts, and no invalid ballots.`
    : `${file.path} has the rankings or grades of ${count(decided.ballots.length, 'ballot')}.`
}

async function saveBudget(file: ResultFile, figures: ElectionFigures): Promise<string> {
  const budgets = decide(figures).questions.map((decided) => (isBudget(decided) ? decided : undefined))
  const decided = chooseQuestion(budgets, file, 'a budget')
  await writeNewFile(file.path, formatBudgetFile(decided, figures), 0o644)
  const ballots = decided.marks ? 'and each valid ballot' : 'but no single ballots'
  return `${file.path} has the cost and the votes of each project, ${ballots}.`
}

/** Picks the question to write. `questions` has undefined for each question that lacks the `content`. */
function chooseQuestion<T extends DecidedQuestion>(
  questions: readonly (T | undefined)[],
  file: ResultFile,
  content: string,
): T {
  const numbers = questions.flatMap((question, i) => (question === undefined ? [] : [i + 1]))
  if (numbers.length === 0)
    throw usageError(`no question has ${content}; save the result as a table, in .csv or .xlsx`)
  const number = file.question ?? (numbers.length === 1 ? numbers[0] : undefined)
  const chosen = number === undefined ? undefined : questions[number - 1]
  if (chosen === undefined)
    throw usageError(`choose a question with ${content}`).withRemedy('choose-question', { numbers })

  // Another program would name winners from the file, although the verdict is withheld.
  const { verdict } = chosen
  if (verdict.kind !== 'withheld') return chosen
  throw new OfficeError(
    'not-tallied',
    `${file.path} was not written, because a recount of it could name wrong winners. ` +
      `${ENGLISH_VERDICTS.verdict.gaps[verdict.gap]} A table in .csv or .xlsx has the figures so far`,
  )
}
