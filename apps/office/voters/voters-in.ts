/** Reads a list of voters, and lets the user check that it was interpreted correctly. */

import { OfficeError } from '../error.ts'
import { readBytesAs } from '../files.ts'
import { VOTERS_BYTES_MAX } from '../limits.ts'
import { warn } from '../message.ts'
import type { Prompter } from '../prompter.ts'
import { accountOf } from './account.ts'
import { doubtsOf } from './doubts.ts'
import { readVoterList, type VoterList, type VoterOptions } from './voter-list.ts'

/** A list of voters, with the path that messages name. */
export interface VotersFile extends VoterList {
  readonly path: string
}

/** Returns the voters in a file. Throws if the file is ambiguous. `doubtsOf` says what may be misread. */
export async function readVoters(path: string, options: VoterOptions): Promise<VotersFile> {
  return { ...(await readBytesAs(path, VOTERS_BYTES_MAX, (bytes) => readVoterList(bytes, options))), path }
}

/** Returns the voters in a file. Throws if the file is ambiguous, or if the user says that it was misread. */
export async function votersIn(
  path: string,
  options: VoterOptions,
  prompter: Pick<Prompter, 'confirms' | 'warn'>,
): Promise<VotersFile> {
  const list = await readVoters(path, options)
  for (const doubt of doubtsOf(list)) warn(prompter, doubt)
  if (await prompter.confirms([`${path}:`, ...accountOf(list).map((line) => `  ${line}`)])) return list
  throw new OfficeError(
    'not-confirmed',
    'nothing was done. ' +
      `Name the columns in the first line of ${path}, or choose them with --name-column and --weight-column`,
  )
}
