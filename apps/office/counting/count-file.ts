/** Counts the rankings, grades or points in a file, after showing how the file was read. */
import type { Counted } from '../../../client/counting/index.ts'
import { type CountSettings, countBallots, type Method } from '../../../core/election/counting/index.ts'
import { OfficeError, usageError } from '../error.ts'
import { readBytesAs } from '../files.ts'
import { ARCHIVE_BYTES_MAX } from '../limits.ts'
import type { Prompter } from '../prompter.ts'
import { wordKey } from './places.ts'
import type { Rankings } from './rankings.ts'
import { type ReadRankingsOptions, readRankings } from './read.ts'

export interface CountOptions extends ReadRankingsOptions {
  /** The counting method. Optional if the file is an archive whose question names a method. */
  readonly method?: Method
  readonly seats?: number
  /**
   * The first tie-breaker for methods that count in rounds: either `tieOrder`, or the votes in earlier
   * rounds.
   */
  readonly ties?: 'order' | 'earlier-rounds'
  /** All answers in the order in which they win ties. */
  readonly tieOrder?: readonly string[]
  /** Maximum number of points that a ballot may give one answer. */
  readonly points?: number
}

export interface FileCount extends Counted {
  readonly rankings: Rankings
}

/** Counts the ballots in a file. If the file is ambiguous, first asks the user to check how it was read. */
export async function countFile(file: string, options: CountOptions, prompter: Prompter): Promise<FileCount> {
  const rankings = await readBytesAs(file, ARCHIVE_BYTES_MAX, (bytes) => readRankings(bytes, options))
  const method = options.method ?? rankings.method
  if (method === undefined)
    throw usageError('say with --method how to count; psephos count --help explains the methods')
  const grades = options.grades ?? rankings.grades ?? []
  const settings = settingsOf(rankings, method, grades, options)
  if (!rankings.isDoubtful) for (const line of rankings.account) prompter.progress(line)
  else if (!(await prompter.confirms(rankings.account)))
    throw new OfficeError('not-confirmed', `nothing was counted; correct ${file}, then repeat the command`)
  const outcome = countBallots(method, rankings.ballots, settings)
  return { rankings, answers: rankings.answers, method, settings, grades, outcome }
}

function settingsOf(
  { answers, ...rankings }: Rankings & Pick<CountOptions, 'method'>,
  method: Method,
  grades: readonly string[],
  options: CountOptions,
): CountSettings {
  const { seats = rankings.seats ?? 1 } = options
  if (seats > answers.length)
    throw usageError(`--seats: there are only ${answers.length} answers: ${answers.join(', ')}`)
  // The grades must be listed explicitly. If they were derived from the ballots, a single typo could add a
  // grade.
  if (method.startsWith('majority-judgment') && grades.length === 0)
    throw usageError('name the grades, best first: --grades "Excellent, Good, Fair, Poor"')
  // Use the election's own counting rules, unless an option overrides them.
  const stated = method === rankings.method ? rankings.settings : undefined
  return {
    ...stated,
    answers: answers.length,
    seats: method === 'instant-runoff' ? 1 : seats,
    looksBack: options.ties === undefined ? stated?.looksBack === true : options.ties === 'earlier-rounds',
    ...(options.tieOrder !== undefined && { tieOrder: orderOf(options.tieOrder, answers) }),
    grades: grades.length,
    ...(options.points !== undefined && { most: options.points }),
  }
}

function orderOf(names: readonly string[], answers: readonly string[]): readonly number[] {
  const keys = answers.map(wordKey)
  const order = names.map((name) => keys.indexOf(wordKey(name)))
  const unknown = names.find((_, i) => order[i] === -1)
  const missing = answers.filter((_, answer) => !order.includes(answer))
  if (unknown === undefined && missing.length === 0 && names.length === answers.length) return order
  const fault =
    unknown !== undefined
      ? `there is no answer "${unknown}"`
      : missing.length > 0
        ? `${missing.join(', ')} missing`
        : 'an answer stands twice'
  throw usageError(`--tie-order: ${fault}; name every answer once: ${answers.join(', ')}`)
}
