/** Reads a list of voters, and lets the user check that it was interpreted correctly. */

import type { PaperSeries } from '../../core/election/rules/index.ts'
import { OfficeError } from '../office/error.ts'
import { warn } from '../office/message.ts'
import { allot, audienceOf, audienceText, requireAllotment } from '../office/series/allot.ts'
import { table } from '../office/text.ts'
import { accountOf } from '../office/voters/account.ts'
import { type CredentialsOptions, tableOf, type VoterTable } from '../office/voters/credentials.ts'
import { doubtsOf, postalDoubtsOf } from '../office/voters/doubts.ts'
import type { VoterOptions } from '../office/voters/voter-list.ts'
import { readVoters, type VotersFile } from '../office/voters/voters-in.ts'
import type { Prompter } from './prompter.ts'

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

/** The options of a command that can take a list of voters. */
export type ListOption = VoterOptions & { readonly voters?: string }

/** Returns the list from which codes or entries have been made, if the options name one. */
export async function listInUse(options: ListOption, prompter: Prompter): Promise<VotersFile | undefined> {
  return options.voters === undefined
    ? undefined
    : confirmVoters(options.voters, { ...options, isInUse: true }, prompter)
}

/** Returns the voters who are to get letters, and warns of their postal addresses. */
export async function votersForLetters(options: CredentialsOptions, prompter: Prompter): Promise<VoterTable> {
  const list = await confirmVoters(options.voters, options, prompter)
  for (const doubt of postalDoubtsOf(list)) warn(prompter, doubt)
  return tableOf(list)
}

/** Shows how many voters get each ballot paper. Throws if the list does not fit, or if the user declines. */
export async function confirmAllotment(
  series: PaperSeries,
  list: Pick<VoterTable, 'voters' | 'otherColumns'>,
  prompter: Prompter,
): Promise<void> {
  for (const doubt of allot(series, list).doubts) warn(prompter, doubt)
  const places = requireAllotment(series, list)
  const rows = series.papers.map((name, i) => [name, audienceText(audienceOf(series, i)), places[i]!.length])
  if (await prompter.confirms(table([['ballot paper', 'for', 'voters'], ...rows]).split('\n'))) return
  throw new OfficeError(
    'not-confirmed',
    'nothing was done. Correct the list of voters, then repeat the command',
  )
}
