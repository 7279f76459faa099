/**
 * Works out the settings of a count from its options and from what its files state.
 *
 * `--points` is refused for rankings, and `--grades` for points. Either option suggests that the numbers on
 * the ballots run the other way, so the count could elect the least popular answer.
 */

import type { CountedNumbers } from '../../../../client/counting/count-numbers.ts'
import { mistakesOf } from '../../../../client/counting/explain.ts'
import { compact, indexesWhere, unique, without } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import type { CountingMethod } from '../../../../core/election/counting/count.ts'
import type { MistakeRule } from '../../../../core/election/counting/preferences.ts'
import { usageError } from '../../base/error.ts'
import { findRepeat } from '../../base/lists.ts'
import { wordKey } from './cells.ts'
import { KINDS } from './kinds.ts'
import type { BallotLoadOptions, LoadedFile } from './load-files.ts'

export interface CountOptions extends BallotLoadOptions {
  readonly seats?: number
  /**
   * The first tie-breaker for methods that count in rounds: either `tieOrder`, or the votes in earlier
   * rounds.
   */
  readonly ties?: 'order' | 'earlier-rounds'
  /** All answers in the order in which they win ties. Withdrawn ones may be missing. */
  readonly tieOrder?: readonly string[]
  /** Maximum number of points that a ballot may give one answer. */
  readonly points?: number
  /** The grades that count as a mark for `approval`. */
  readonly marks?: readonly string[]
  /** Maximum number of empty places in a row that a ballot passes over. */
  readonly skipAtMost?: number
}

export type CountPlan = Omit<CountedNumbers, 'outcome'>

/** Returns how to count. An option overrides the files, and the files must agree with each other. */
export function planCount(files: readonly LoadedFile[], options: CountOptions): CountPlan {
  const first = files[0]!
  const method = options.method ?? requireAgreement(files, '--method', (file) => file.method)
  if (!method) throw usageError('say with --method how to count; psephos count --help explains the methods')

  const answers = (!first.archived && options.answers) || first.answers
  const twice = findRepeat(options.answers?.map(wordKey) ?? [])
  if (twice !== undefined) throw usageError(`--answers: "${twice}" stands twice; name every answer once`)

  const grades = options.grades ?? files.find((file) => file.grades)?.grades ?? []
  // The grades must be listed explicitly. If they were derived from the ballots, a single typo could add a
  // grade.
  if (KINDS[method] === 'grades' && grades.length === 0)
    throw usageError('name the grades, best first: --grades "Excellent, Good, Fair, Poor"')

  const seats =
    options.seats ??
    (method === 'instant-runoff' ? 1 : requireAgreement(files, '--seats', (file) => file.seats)) ??
    1
  if ((options.seats ?? 0) > answers.length)
    throw usageError(`--seats: there are only ${answers.length} answers: ${answers.join(', ')}`)
  if (method === 'instant-runoff' && seats > 1)
    throw usageError(`instant-runoff fills one seat, not ${seats}; give --method stv, or --seats 1`)

  const stated = files.find((file) => file.method === method)?.settings
  const mistakes =
    options.mistakes ??
    requireAgreement(files, '--mistakes', (file) =>
      file.method === method ? file.settings?.mistakes : undefined,
    )
  refuseUnused(method, mistakes, options)

  const named = findAnswers('--withdraw', options.withdraw ?? [], answers)
  const withdrawn = unique([
    ...files.flatMap((file) => translateIndexes(file, file.withdrawn ?? [], answers)),
    ...named,
  ])
  const tieOrder = options.tieOrder
    ? parseTieOrder(options.tieOrder, answers, withdrawn)
    : findStatedOrder(files, answers)

  const settings = {
    ...stated,
    answers: answers.length,
    seats,
    looksBack: options.ties ? options.ties === 'earlier-rounds' : stated?.looksBack === true,
    ...present({ tieOrder, grades: grades.length, most: options.points, mistakes }),
    ...(withdrawn.length > 0 && { withdrawn }),
  }
  return { method, answers, grades, settings }
}

/** Converts a file's indexes of answers into those of the count. Their positions tell namesakes apart. */
function translateIndexes(
  file: LoadedFile,
  indexes: readonly number[],
  answers: readonly string[],
): readonly number[] {
  return indexes.flatMap((at) =>
    file.answers[at] === answers[at] ? at : findAnswers(file.file, [file.answers[at]!], answers),
  )
}

/** Returns the order for ties that the files state, if any does. Answers that they lack come last. */
function findStatedOrder(
  files: readonly LoadedFile[],
  answers: readonly string[],
): readonly number[] | undefined {
  const [first, ...others] = files.flatMap((file) => {
    const order = file.settings?.tieOrder
    return order ? [unique([...translateIndexes(file, order, answers), ...answers.keys()])] : []
  })
  if (others.some((order) => order.join() !== first?.join()))
    throw usageError('the files state different orders for ties; choose with --tie-order')
  return first
}

/** Returns the one value that the files state, if any does. */
function requireAgreement<T>(
  files: readonly LoadedFile[],
  option: string,
  stated: (file: LoadedFile) => T | undefined,
): T | undefined {
  const values = compact(unique(files.map(stated)))
  if (values.length > 1) throw usageError(`the files state ${values.join(' and ')}; choose with ${option}`)
  return values[0]
}

/** Refuses an option that the count would ignore. */
function refuseUnused(
  method: CountingMethod,
  mistakes: MistakeRule | undefined,
  options: CountOptions,
): void {
  if (options.mistakes && !mistakesOf(method))
    throw usageError('--mistakes is only for instant-runoff, stv and scottish-stv')
  if (options.skipAtMost !== undefined && !mistakes?.startsWith('skip'))
    throw usageError('--skip-at-most needs --mistakes skip-empty or --mistakes skip-all')
  if (options.noneWithdrawn && options.withdraw)
    throw usageError('give either --withdraw or --none-withdrawn')
  if (options.points !== undefined && KINDS[method] === 'places')
    throw usageError(
      `${method} counts places, not points; leave out --points, or give --method score if the ballots have points`,
    )
  if (options.grades && KINDS[method] === 'points')
    throw usageError(
      `${method} counts points, and the highest number is best; leave out --grades, or give --method majority-judgment`,
    )
  if (options.marks && method !== 'approval') throw usageError('--marks is only for approval')
}

function findAnswers(
  option: string,
  names: readonly string[],
  answers: readonly string[],
): readonly number[] {
  return names.map((name) => {
    const [answer, namesake] = indexesWhere(answers, (answer) => wordKey(answer) === wordKey(name))
    if (answer !== undefined && namesake === undefined) return answer
    const fault = answer === undefined ? 'there is no answer' : 'several answers are called'
    throw usageError(`${option}: ${fault} "${name}"; the answers are: ${answers.join('; ')}`)
  })
}

function parseTieOrder(
  names: readonly string[],
  answers: readonly string[],
  withdrawn: readonly number[],
): readonly number[] {
  const named = findAnswers('--tie-order', names, answers)
  const order = [...named, ...without(withdrawn, named)]
  const missing = answers.filter((_, answer) => !order.includes(answer))
  if (missing.length === 0 && order.length === answers.length) return order
  const fault = missing.length > 0 ? `${missing.join(', ')} missing` : 'an answer stands twice'
  throw usageError(`--tie-order: ${fault}; name every answer once: ${answers.join(', ')}`)
}
