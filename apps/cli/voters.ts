/** Reads a list of voters, and lets the user check that it was interpreted correctly. */
import { OfficeError } from '../office/error.ts'
import { warn } from '../office/message.ts'
import type { Prompter } from '../office/prompter.ts'
import { accountOf } from '../office/voters/account.ts'
import { doubtsOf } from '../office/voters/doubts.ts'
import type { VoterOptions } from '../office/voters/voter-list.ts'
import { readVoters, type VotersFile } from '../office/voters/voters-in.ts'

/** Returns the voters in a file. Throws if the file is ambiguous, or if the user says that it was misread. */
export async function confirmVoters(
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
