/** Writes the rolls of several ballot papers in the form that a series with voting codes has. */

import { join } from 'node:path'
import { countWhere, mapAsync } from '../../../core/base/lists.ts'
import { choicesIn } from '../../../core/election/rules/choice.ts'
import type { Reporter } from '../../office/base/diagnostics/reporter.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { packRegisters, REGISTERS_FILE } from '../../office/register/rolls/series/registers.ts'
import type { MergedEvidence } from '../evidence/merge.ts'
import { isFinal } from '../evidence/versions.ts'
import { type LetterRoll, readLetters } from './letters.ts'

/** Reads letters that were made for the whole series. `roll sign` checks that each has its voter's papers. */
export async function collectLetters(
  directories: readonly string[],
  { terms, rolls, people }: MergedEvidence,
  reporter: Reporter,
): Promise<readonly LetterRoll[]> {
  if (directories.length > 0 && choicesIn(terms.series).length > 0)
    throw usageError('voters choose a ballot paper when they log in, so none can get a letter')
  const letters = await mapAsync([...rolls], (roll) =>
    readLetters(directories, new Map([roll]), people, new Map(), reporter),
  )
  return letters.flat()
}

/** Fails if voters can still change their choice, or if a single server could decide it. */
export function requireFinalChoices({ terms, given }: MergedEvidence): void {
  if (choicesIn(terms.series).length === 0 || 2 * countWhere(given, isFinal) > terms.audiences.length) return
  throw new OfficeError(
    'evidence-older',
    'voters choose a ballot paper, so the rolls need the final files of most servers. ' +
      'Export all files 15 minutes after enrolment has ended',
  )
}

/** Packs the rolls and registers of a series and its papers, and returns the file's path. */
export async function packPapers(
  out: string,
  rolls: readonly { readonly election: string; readonly roll: string; readonly register: string }[],
): Promise<string> {
  const path = join(out, REGISTERS_FILE)
  await packRegisters(path, new Map(rolls.map((files) => [files.election, files])))
  return path
}
