/** Explains in plain text how the ballots of a file were counted. */

import { explainCount, PLAIN_ENGLISH } from '../../../client/counting/index.ts'
import { oneLine } from '../text.ts'
import type { FileCount } from './count-file.ts'
import { faultOf } from './faults.ts'
import { partsText } from './parts-text.ts'

/** Maximum number of invalid ballots that are listed with their line numbers. */
const INVALID_MAX = 10

/**
 * Returns a text that explains the result: who wins and why, how ties were broken, and which ballots are
 * invalid.
 */
export function countText(counted: FileCount): string {
  const { outcome, rankings } = counted
  return [
    ...(rankings.title === undefined ? [] : [oneLine(rankings.title)]),
    partsText(explainCount(counted, PLAIN_ENGLISH)),
    ...(outcome.invalid.length === 0 || rankings.lines === undefined ? [] : [invalidText(counted)]),
  ].join('\n\n')
}

function invalidText({ rankings, method, settings, outcome: { invalid } }: FileCount): string {
  const { ballots, lines = [], answers } = rankings
  const more = invalid.length - INVALID_MAX
  return [
    'Invalid ballots:',
    ...invalid
      .slice(0, INVALID_MAX)
      .map(
        (ballot) =>
          `  line ${lines[ballot]}: ${oneLine(faultOf(ballots[ballot]!, method, settings, answers))}`,
      ),
    ...(more > 0 ? [`  and ${more} more`] : []),
  ].join('\n')
}
