/** Decides whether letters and e-mails tell voters that every ballot is counted. They can go out before the roll. */

import { join } from 'node:path'
import { isDisclosureLikely, type WeightGroup } from '../../../../core/election/voters/secrecy.ts'
import { readAs } from '../../base/files/read-write.ts'
import { ROLL_BYTES_MAX } from '../../base/limits.ts'
import { findExisting } from '../../register/codes/forget.ts'
import { rollForLetters } from '../../register/codes/roll.ts'
import type { NamedPaper } from './voters-papers.ts'

/** Returns the paths of the rolls in a directory of codes: that of all voters, and those of the ballot papers. */
export function findRollFiles(directory: string, papers: readonly NamedPaper[]): Promise<readonly string[]> {
  return findExisting(directory, ['roll.json', ...papers.map(({ election }) => join(election, 'roll.json'))])
}

/** Whether one of these rolls needs an acceptance. `known` has the weights of the first, if it is read already. */
export async function needsAcceptance(
  files: readonly string[],
  isWhole: boolean,
  known?: readonly WeightGroup[],
): Promise<boolean> {
  for (const [i, file] of files.entries()) {
    const groups = (i === 0 && known) || (await readAs(file, ROLL_BYTES_MAX, rollForLetters)).groups
    if (isDisclosureLikely(groups, isWhole)) return true
  }
  return false
}
