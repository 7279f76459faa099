/** Explains how the ballots of files were counted, in plain text and for programs. */

import { explainCount, mistakesOf } from '../../../../client/counting/explain.ts'
import { PLAIN_ENGLISH } from '../../../../client/counting/texts.ts'
import { countView } from '../../../../client/counting/view.ts'
import { compact, sortBy } from '../../../../core/base/lists.ts'
import type { CountingMethod, CountSettings } from '../../../../core/election/counting/count.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { count, oneLine } from '../../base/format/text.ts'
import { joinLines, type Optional } from '../../base/lists.ts'
import { partsText } from '../../base/terminal/parts-text.ts'
import { memoizeCells } from './cells.ts'
import { countFileBallots, type FileCount } from './count-file.ts'
import { KINDS } from './kinds.ts'
import { LISTED_MAX } from './rankings.ts'

const NO_WINNER = {
  'part-of-poll':
    'No winner is named, because an electorate of the poll is missing, or their number is unknown. Count the ' +
    'files of all electorates together, each NAME.bel with its NAME.status or NAME.poll. Without ' +
    'those, give the number that psephos election show lists with --electorates.',
  quorum:
    'No winner is named, because the file comes from a count that did not show that the quorum is reached. ' +
    'Count the archives, or see psephos election result.',
  paper:
    'No winner is named, because the election allows paper ballots, and a file lacks them. Add their ' +
    'file to this count, give --no-paper if there are no paper ballots, or see psephos election result.',
} as const

/**
 * Returns a text that explains the result: who wins and why, how ties were broken, and which ballots are
 * invalid.
 */
export function countText(counted: FileCount): string {
  return compact([
    counted.title !== undefined && oneLine(counted.title),
    outcomeText(counted),
    counted.openTie &&
      'To decide the tie, list all answers with --tie-order, as the lot or your rules order them.',
    invalidText(counted),
  ]).join('\n\n')
}

function outcomeText(counted: FileCount): string {
  const {
    quorum,
    lacks: [lack],
  } = counted
  if (!lack) return partsText(explainCount(counted, PLAIN_ENGLISH))
  if (!quorum) return NO_WINNER[lack]

  const figures = `${count(quorum.needed, 'ballot')}, and this count has ${quorum.reached}`
  if (quorum.isCertain) return `Nothing is decided: the quorum was not reached. It needs ${figures}.`
  return (
    `No winner is named, because the quorum may be missed. It needs up to ${figures}. An archive cannot tell, ` +
    'because it lacks spare codes, removed voters and sealed ballots. See psephos election result.'
  )
}

/** Returns the count as JSON. `files` says how each file was read, and names all that was left out. */
export function fileCountView(counted: FileCount): object {
  const {
    title,
    quorum,
    openTie,
    answers,
    lacks: [lack],
  } = counted
  const withheld = lack !== 'quorum' ? lack : quorum?.isCertain ? 'no-quorum' : 'changes'

  const files = counted.files.map((countedFile) => {
    const { file, account, leftOut, warnings, table } = countedFile
    return {
      file,
      ballots: countFileBallots(countedFile),
      understood: account,
      leftOut,
      warnings,
      mapping: table?.mapping,
    }
  })

  return {
    title,
    ...countView(counted),
    withheld,
    tied: openTie?.answers.map((answer) => answers[answer]),
    files,
  }
}

/** Lists the first lines with invalid ballots. An archive has no lines, so its ballots are never shown. */
function invalidText({ files, answers, method, settings, outcome }: FileCount): Optional<string> {
  const invalid = new Set(outcome.invalid)
  const reason = memoizeCells((ballot: readonly number[]) => explainFault(ballot, method, settings, answers))

  let index = 0
  const faults = files.flatMap(({ file, ballots, lines, spoiled }) => {
    const reasons = new Map(spoiled.map((line) => [line, 'an overvote, or too many empty places']))
    for (const [i, ballot] of ballots.entries())
      if (invalid.has(index++) && lines) reasons.set(lines[i]!, reason(ballot))
    if (!lines) return []
    const where = files.length === 1 ? 'line' : `${file}, line`
    return sortBy(reasons, ([key]) => key).map(([line, why]) => `${where} ${line}: ${why}`)
  })
  const more = faults.length - LISTED_MAX
  return (
    faults.length > 0 &&
    joinLines(
      'Invalid ballots:',
      ...faults.slice(0, LISTED_MAX).map((fault) => `  ${oneLine(fault)}`),
      more > 0 && `  and ${count(more, 'more line')}`,
      !settings.mistakes &&
        mistakesOf(method) === 'invalid' &&
        'If your rules count a part of such ballots, say so with --mistakes.',
    )
  )
}

/** Says why a ballot is invalid, such as `place 2 is missing`. */
function explainFault(
  ballot: NumbersBallot,
  method: CountingMethod,
  { grades = 0, most: max, withdrawn = [] }: CountSettings,
  answers: readonly string[],
): string {
  const stands = (answer: number): boolean => !withdrawn.includes(answer)

  if (KINDS[method] === 'grades') {
    const at = ballot.findIndex((grade, answer) => stands(answer) && (grade < 1 || grade > grades))
    return ballot[at] === 0
      ? `${answers[at]} has no grade`
      : `${answers[at]} has ${ballot[at]}, which is none of the grades`
  }

  if (method === 'score' || method === 'approval') {
    const limit = method === 'approval' ? 1 : (max ?? 0)
    const at = ballot.findIndex((points, answer) => stands(answer) && points > limit)
    return `${answers[at]} has ${ballot[at]} points, more than ${limit}`
  }

  for (let place = 1; ; place++) {
    if (!ballot.includes(place)) return `place ${place} is missing`
    const equal = answers.filter((_, answer) => stands(answer) && ballot[answer] === place)
    if (equal.length > 1) return `${equal.join(' and ')} share place ${place}`
  }
}
