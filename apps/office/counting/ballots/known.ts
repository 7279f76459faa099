/** Prepares the ballots of a file for a count whose answers and method are known. */

import { compact, countWhere, itemsAt, sortDescending } from '../../../../core/base/lists.ts'
import type { Result } from '../../../../core/base/result.ts'
import { isSameValue } from '../../../../core/base/same-value.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { catchRejection, orReject } from '../../base/diagnostics/rejection.ts'
import { hasCodePage, listSpellings, readTextBytes } from '../../base/files/decode-text.ts'
import { findRepeat } from '../../base/lists.ts'
import { listText } from '../../base/terminal/figures.ts'
import { memoizeCells, wordKey } from './cells.ts'
import { type FitOptions, fitToMethod } from './fit.ts'
import { type FileRankings, listSome, quote, type RankingsRejection, rejectFile } from './rankings.ts'
import { type ReadRankingsOptions, readRankings } from './read.ts'
import { type IrregularMarkOptions, type SettledBallots, settleBallots } from './scanned.ts'

export interface KnownOptions extends FitOptions, IrregularMarkOptions {
  readonly answers: readonly string[]
}

export interface KnownBallots extends SettledBallots {
  readonly leftOut: readonly string[]
  readonly warnings: readonly string[]
}

/**
 * Reads a file as ballots with a number for each of `answers`, in their order. Refuses other names, files
 * without names, withdrawals, and ballots that do not fit the method. `account` also names what was left out.
 */
export function readKnownBallots(
  bytes: Uint8Array,
  { grades = [], ...known }: KnownOptions & ReadRankingsOptions,
): Result<KnownBallots, RankingsRejection> {
  const options = { ...known, isInherited: true, ...(grades.length > 0 && { grades }) }
  const encoding =
    options.encoding ?? options.mapping?.encoding ?? chooseSpelling(bytes, [...known.answers, ...grades])
  return catchRejection(() => {
    const read = orReject(readRankings(bytes, { ...options, encoding }))
    const { answers, withdrawn = [], isUnnamed } = read
    if (isUnnamed) rejectFile(`it does not name its answers; they are ${listText(options.answers)}`)
    const names = itemsAt(answers, withdrawn)
    if (names.length > 0)
      rejectFile(
        `it says that ${listText(names)} withdrew; delete that line`,
        say.rankings.withdrawn({ names }),
      )
    return prepareKnownBallots(read, options)
  })
}

/** Returns the code page that spells most of the known names right; undefined if the file is no text in one. */
function chooseSpelling(bytes: Uint8Array, names: readonly string[]): string | undefined {
  const spellings = (hasCodePage(bytes) ? listSpellings(bytes) : []).map(({ encoding }) => {
    const read = readTextBytes(bytes, encoding)
    const text = read.ok ? read.value.text.toLowerCase() : ''
    return { encoding, found: countWhere(names, (name) => text.includes(name.toLowerCase())) }
  })
  return sortDescending(spellings, ({ found }) => found)[0]?.encoding
}

/** Fits ballots to the method and the rule for mistakes, and matches their answers by name. */
export function prepareKnownBallots(read: FileRankings, options: KnownOptions): KnownBallots {
  const { answers } = options
  const sources = matchAnswers(read.answers, answers)
  const missing = answers.filter((_, answer) => sources[answer] === -1)
  const fileOptions = { ...options, withdrawn: itemsAt(sources, options.withdrawn ?? []) }

  const {
    ballots,
    account,
    leftOut = [],
    warnings = [],
    ...rest
  } = settleBallots(fitToMethod(read, options), fileOptions)

  const reorder = memoizeCells((ballot: NumbersBallot): NumbersBallot => sources.map((at) => ballot[at] ?? 0))
  return {
    ...rest,
    answers,
    ballots: sources.every((at, answer) => at === answer) ? ballots : ballots.map(reorder),
    account: leftOut.length === 0 ? account : [...account, `left out: ${leftOutText(leftOut)}`],
    leftOut,
    warnings: missing.length === 0 ? warnings : [...warnings, `it has nothing for ${listText(missing)}`],
  }
}

/** Lists every column that was left out, and the first lines. */
function leftOutText(parts: readonly string[]): string {
  const { lines, columns = [] } = Object.groupBy(parts, (part) =>
    part.startsWith('line') ? 'lines' : 'columns',
  )
  return compact([lines && listSome(lines), ...columns]).join(', ')
}

/** Returns the index in `fileAnswers` of each answer, or -1 if the file does not have it. */
function matchAnswers(fileAnswers: readonly string[], answers: readonly string[]): readonly number[] {
  if (isSameValue(fileAnswers, answers)) return [...fileAnswers.keys()]

  const keys = fileAnswers.map(wordKey)
  const sources = answers.map((name) => keys.indexOf(wordKey(name)))
  const twice = findRepeat(keys) ?? findRepeat(answers.map(wordKey))
  if (twice !== undefined) rejectFile(`two answers are called ${quote(twice)}; rename one`)

  const unknown = fileAnswers.find((_, at) => !sources.includes(at))
  if (unknown !== undefined)
    rejectFile(
      `${quote(unknown)} is none of the answers ${listText(answers)}; correct the name`,
      say.rankings.unknown({ name: quote(unknown), answers }),
    )
  return sources
}
