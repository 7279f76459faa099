/** Counts the rankings, grades or points in one or more files. */
import type { MissingVotes } from '../../../../client/archive/index.ts'
import { type CountedNumbers, mistakesOf } from '../../../../client/counting/index.ts'
import { untilTie, withoutWinners } from '../../../../client/verdict/index.ts'
import { countBallots, decisiveTie, type NumbersBallot } from '../../../../core/election/counting/index.ts'
import { electorateUuid, pollIdIn } from '../../../../core/ledger/index.ts'
import { ofFile, orFail, usageError } from '../../error.ts'
import { numberIn } from './cells.ts'
import { KINDS } from './kinds.ts'
import { type KnownBallots, prepareKnownBallots } from './known.ts'
import { type LoadedFile, loadFiles } from './load-files.ts'
import { type UnreachedQuorum, unreachedQuorum } from './quorum.ts'
import { catchRejection, checkSize } from './rankings.ts'
import { type CountOptions, type CountPlan, planOf } from './settings.ts'

export interface CountedFile extends KnownBallots {
  readonly file: string
}

/** A count. In `outcome.invalid`, the indexes beyond `ballots` stand for the files' spoiled ballots. */
export interface FileCount extends CountedNumbers {
  readonly title?: string
  /** The votes that the files are known to lack. The count then has no winners. */
  readonly lacks?: MissingVotes
  /** Set if the ballots do not reach the quorum of their archives. The count then has no winners either. */
  readonly quorum?: UnreachedQuorum
  readonly files: readonly CountedFile[]
  /** The ballots of all files, in the order of `files`. */
  readonly ballots: readonly NumbersBallot[]
}

/** Counts the ballots of files together. Each file of the result says how it was read. */
export async function countFiles(paths: readonly string[], options: CountOptions): Promise<FileCount> {
  const read = await loadFiles(paths, options)
  const plan = planOf(read, options)
  const { method, answers, grades, settings } = plan
  const { mistakes, most: max, withdrawn = [] } = settings
  const known = {
    ...options,
    method,
    answers,
    grades,
    withdrawn,
    ...(mistakes !== undefined && { mistakes }),
    ...(max !== undefined && { points: max }),
  }
  const lacks = lackingVotes(read)
  const general = [...unusedOptions(read, plan, options), ...(lacks ? [] : unknownSizes(read))]
  const files = read.map((one, i) => {
    const { seats = settings.seats } = one
    const note =
      seats === settings.seats ? [] : [`seats: the file states ${seats}, this count has ${settings.seats}`]
    const warnings = [...(i === 0 ? general : []), ...(one.warnings ?? [])]
    const ballots = catchRejection(() =>
      prepareKnownBallots({ ...one, account: [...one.account, ...note], warnings }, known),
    )
    return { ...ofFile(one.file, ballots), file: one.file }
  })
  const ballots = files.flatMap((file) => file.ballots)
  orFail(catchRejection(() => checkSize(answers.length, ballots.length)))
  const plain = { ...plan, outcome: countBallots(method, ballots, settings) }
  const spoiled = files.flatMap((file) => file.spoiled).map((_, i) => ballots.length + i)
  const quorum = lacks ? undefined : unreachedQuorum(read, ballots.length + spoiled.length)
  const isDecided = lacks === undefined && quorum === undefined
  const lacksLot = isDecided && options.tieOrder === undefined && read.some(({ hasLot }) => hasLot)
  const tie = lacksLot ? decisiveTie(plain, ballots) : undefined
  const untied = tie === undefined ? plain : untilTie(plain, tie)
  const { outcome, ...counted } = isDecided ? untied : withoutWinners(plain)
  const { title } = files[0]!
  return {
    ...counted,
    ...(lacks && { lacks }),
    ...(quorum && { quorum }),
    ...(title !== undefined && { title }),
    files,
    ballots,
    outcome: { ...outcome, invalid: [...outcome.invalid, ...spoiled] },
  }
}

/** Names the votes that an archive lacks, unless the other files can have them. */
function lackingVotes(files: readonly LoadedFile[]): MissingVotes | undefined {
  if (lacksElectorate(files)) return 'part-of-poll'
  return files.every(({ archived }) => archived) && files.some(({ lacks }) => lacks?.includes('paper'))
    ? 'paper'
    : undefined
}

/** Whether the files lack an electorate of a poll, which has at least two and numbers them from 0. */
function lacksElectorate(files: readonly LoadedFile[]): boolean {
  return [...groupByPoll(files)].some(([id, parts]) => {
    const length = Math.max(2, parts.length, ...parts.map(({ pollSize = 0 }) => pollSize))
    const uuids = Array.from({ length }, (_, number) => electorateUuid(id, number))
    return uuids.some((uuid) => !parts.some(({ electorate }) => electorate === uuid))
  })
}

function groupByPoll(files: readonly LoadedFile[]): ReadonlyMap<string, readonly LoadedFile[]> {
  const polls = new Map<string, readonly LoadedFile[]>()
  for (const file of files) {
    const id = pollIdIn(file.electorate ?? '')
    if (id !== undefined) polls.set(id, [...(polls.get(id) ?? []), file])
  }
  return polls
}

/** Warns of each poll whose last electorates could be missing. Older exports and downloads lack its size. */
function unknownSizes(files: readonly LoadedFile[]): readonly string[] {
  return [...groupByPoll(files)]
    .filter(([, parts]) => parts.every(({ pollSize }) => pollSize === undefined))
    .map(
      ([id, parts]) =>
        `the result holds only if poll ${id} has exactly ${parts.length} electorates, which archives do not ` +
        'show. psephos export writes their number as NAME.poll beside NAME.bel',
    )
}

/** Returns the number of ballots in a file, valid or not. */
export function sizeOf({ ballots, spoiled }: CountedFile): number {
  return ballots.length + spoiled.length
}

/** Returns a warning for each option that the count ignores. Refuses `--marks` if it means other marks. */
function unusedOptions(
  files: readonly LoadedFile[],
  { method }: CountPlan,
  options: CountOptions,
): readonly string[] {
  const { marks, grades, points, ties, question, answers, sheet, encoding, noneWithdrawn, noPaper } = options
  const none = (test: (file: LoadedFile) => unknown): boolean => !files.some(test)
  const hasNoGrades = none(({ kind }) => kind === 'grades')
  if (marks !== undefined && hasNoGrades) refuseOtherMarks(files, marks, grades)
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
    '--no-paper': noPaper && none(({ archived }) => archived) && 'no file is an archive',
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
  const numbers = new Set(marks.flatMap((mark) => numberIn(mark, grades) ?? []))
  const isOther = (number: number): boolean => number !== 1 && numbers.has(number)
  if (!numbers.has(1) || files.some(({ ballots }) => ballots.some((ballot) => ballot.some(isOther))))
    throw usageError(
      '--marks chooses among grades in words, but no file was read as such. Name the words in the cells, ' +
        'as in --grades "Yes, No". To count each "Yes", x or 1 as a mark, leave out --marks and --grades',
    )
}
