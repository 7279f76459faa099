/** Counts the rankings, grades or points in one or more files. */

import type { CountedNumbers } from '../../../../client/counting/count-numbers.ts'
import { mistakesOf } from '../../../../client/counting/explain.ts'
import { cutAtTie, withoutWinners } from '../../../../client/verdict/count.ts'
import { collect, compact } from '../../../../core/base/lists.ts'
import { countBallots } from '../../../../core/election/counting/count.ts'
import { findDecisiveTie } from '../../../../core/election/counting/decisive-tie.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { catchRejection } from '../../base/diagnostics/rejection.ts'
import { ofFile, orFail, usageError } from '../../base/error.ts'
import { numberIn } from './cells.ts'
import type { CountNote } from './count-note.ts'
import { KINDS } from './kinds.ts'
import { type KnownBallots, prepareKnownBallots } from './known.ts'
import { isPartOfPoll, type LoadedFile, lacksElectorate, loadFiles } from './load-files.ts'
import { findUnreachedQuorum, type UnreachedQuorum } from './quorum.ts'
import { checkSize, type Lack } from './rankings.ts'
import { type CountOptions, type CountPlan, planCount } from './settings.ts'

export interface CountedFile extends KnownBallots {
  readonly file: string
}

/** A count. In `outcome.invalid`, the indexes beyond `ballots` stand for the files' spoiled ballots. */
export interface FileCount extends CountedNumbers, Pick<CountNote, 'hasLot' | 'elections'> {
  readonly title?: string | undefined
  /** What the files are known to lack. The count has winners only if this is empty. */
  readonly lacks: readonly Lack[]
  /** Set if all ballots are there, but do not reach the quorum of their archives. */
  readonly quorum?: UnreachedQuorum | undefined
  readonly files: readonly CountedFile[]
  /** The ballots of all files, in the order of `files`. */
  readonly ballots: readonly NumbersBallot[]
}

/** Counts the ballots of files together. Each file of the result says how it was read. */
export async function countFiles(paths: readonly string[], options: CountOptions): Promise<FileCount> {
  const loaded = await loadFiles(paths, options)
  const plan = planCount(loaded, options)
  const { method, answers, grades, settings } = plan
  const { mistakes, most: points, withdrawn = [] } = settings
  const known = { ...options, method, answers, grades, withdrawn, mistakes, points }
  const general = checkUnusedOptions(loaded, method, options)
  const files = loaded.map((loadedFile, i) => {
    const { file, seats = settings.seats, warnings = [] } = loadedFile
    const account = compact([
      ...loadedFile.account,
      seats !== settings.seats && `seats: the file states ${seats}, this count has ${settings.seats}`,
    ])
    const noted = { ...loadedFile, account, warnings: i === 0 ? [...general, ...warnings] : warnings }
    return {
      ...ofFile(
        file,
        catchRejection(() => prepareKnownBallots(noted, known)),
      ),
      file,
    }
  })

  const ballots = files.flatMap((file) => file.ballots)
  orFail(catchRejection(() => checkSize(answers.length, ballots.length)))
  const plain = { ...plan, outcome: countBallots(method, ballots, settings) }
  const spoiled = files.flatMap((file) => file.spoiled).map((_, i) => ballots.length + i)

  // Any file that is not from an election can have the paper ballots.
  const lacksPaper =
    !options.noPaper && loaded.every(isFromElection) && loaded.some(({ lacks }) => lacks?.includes('paper'))
  const missing = compact<Lack>([
    lacksElectorate(loaded, options.electorates) && 'part-of-poll',
    lacksPaper && 'paper',
  ])
  const quorum = missing.length > 0 ? undefined : findUnreachedQuorum(loaded, ballots.length + spoiled.length)
  const isQuorumOpen = loaded.some(
    ({ lacks, companion }) => lacks?.includes('quorum') || (missing.length > 0 && companion?.rules?.quorum),
  )
  const lacks: readonly Lack[] = quorum || isQuorumOpen ? [...missing, 'quorum'] : missing

  const isDecided = lacks.length === 0
  const hasLot = !settings.tieOrder && !isListedOrderStated(loaded)
  const tie = isDecided && hasLot ? findDecisiveTie(plain, ballots) : undefined
  const untied = tie ? cutAtTie(plain, tie) : plain
  const { outcome, ...counted } = isDecided ? untied : withoutWinners(plain)

  return {
    ...counted,
    lacks,
    elections: collect(loaded, ({ elections }) => elections),
    hasLot: hasLot || undefined,
    quorum,
    title: files[0]!.title,
    files,
    ballots,
    outcome: { ...outcome, invalid: [...outcome.invalid, ...spoiled] },
  }
}

/** Whether an election has announced that the first of its answers wins a tie. Any other order is an accident. */
function isListedOrderStated(files: readonly LoadedFile[]): boolean {
  return files.some((file) => isFromElection(file) && file.method) && !files.some(({ hasLot }) => hasLot)
}

function isFromElection({ elections }: LoadedFile): boolean {
  return Boolean(elections?.length)
}

/** Returns the number of ballots in a file, valid or not. */
export function countFileBallots({ ballots, spoiled }: CountedFile): number {
  return ballots.length + spoiled.length
}

/** Returns a warning for each option that the count ignores. Refuses `--marks` if it means other marks. */
function checkUnusedOptions(
  files: readonly LoadedFile[],
  method: CountPlan['method'],
  options: CountOptions,
): readonly string[] {
  const { marks, grades, points, ties, question, answers, sheet, encoding, noneWithdrawn, noPaper } = options
  const none = (test: (file: LoadedFile) => unknown): boolean => !files.some(test)
  const hasNoGrades = none(({ kind }) => kind === 'grades')
  if (marks && hasNoGrades) refuseOtherMarks(files, marks, grades)
  const ignoresGrades = KINDS[method] !== 'grades' && none(({ table, kind }) => table && !kind)
  const reasons = {
    '--marks': marks && hasNoGrades && 'no file has grades in words',
    '--grades': grades && hasNoGrades && ignoresGrades && 'no file has grades',
    '--points': points && KINDS[method] !== 'points' && `${method} counts no points`,
    '--ties':
      method === 'scottish-stv'
        ? ties === 'order' && 'scottish-stv always looks at earlier rounds first'
        : ties === 'earlier-rounds' && !mistakesOf(method) && `${method} has no rounds`,
    '--question': question && none(({ archived }) => archived) && 'no file is an archive',
    '--answers':
      answers &&
      none(({ archived }) => !archived) &&
      'an archive names its answers; to omit one, give --withdraw',
    '--sheet': sheet && none(({ isWorkbook }) => isWorkbook) && 'no file is a workbook',

    '--encoding':
      encoding && none(({ isWorkbook, archived }) => !isWorkbook && !archived) && 'no file is a text',
    '--no-paper': noPaper && none(isFromElection) && 'no file is from an election',
    '--electorates': options.electorates && none(isPartOfPoll) && 'no file is a part of a poll',
    '--none-withdrawn':
      noneWithdrawn && !none(({ withdrawn }) => withdrawn?.length) && 'a file itself withdraws an answer',
  }

  return Object.entries(reasons).flatMap(([flag, reason]) =>
    reason ? `${flag} is not used, because ${reason}` : [],
  )
}

/** Refuses marks that differ from those of a file without grades, in which "Yes", "x" and 1 are the marks. */
function refuseOtherMarks(
  files: readonly LoadedFile[],
  marks: readonly string[],
  grades?: readonly string[],
): void {
  const numbers = new Set(collect(marks, (mark) => numberIn(mark, grades)))
  const isOther = (number: number): boolean => number !== 1 && numbers.has(number)
  if (!numbers.has(1) || files.some(({ ballots }) => ballots.some((ballot) => ballot.some(isOther))))
    throw usageError(
      '--marks chooses among grades in words, but no file was read as such. Name the words in the cells, ' +
        'as in --grades "Yes, No". To count each "Yes", x or 1 as a mark, leave out --marks and --grades',
    )
}
