/**
 * Reads and writes the file that says how many electorates an archive's poll has. Archives do not show it, so
 * without this file a count cannot notice that the last electorate is missing.
 */

import { utf8 } from '../../../core/base/bytes.ts'
import { pollIdIn } from '../../../core/ledger/record/poll-id.ts'
import { isPollSize, loadJsonBeside, pathBeside, writeBeside } from './sidecar-files.ts'

export interface PollPlace {
  readonly poll: string
  readonly electorates: number
  /** The uuid with which the archive's electorate was first drafted. A copy of a copy does not show it. */
  readonly electorate: string
}

/** Writes `NAME.poll` beside `NAME.bel`, and returns its path. */
export function writePollSize(archive: string, place: PollPlace): Promise<string | undefined> {
  return writeBeside(pathBeside(archive, 'poll'), utf8(`${JSON.stringify(place)}\n`))
}

/** Loads the file beside an archive; undefined if there is none. `known` is the electorate that the archive names. */
export function loadPollSize(archive: string, known?: string): Promise<PollPlace | undefined> {
  return loadJsonBeside(
    pathBeside(archive, 'poll'),
    'poll',
    ({ poll, electorates, electorate }) =>
      typeof electorate === 'string' &&
      electorate === (known ?? electorate) &&
      typeof poll === 'string' &&
      poll === pollIdIn(electorate) &&
      isPollSize(electorates) && { poll, electorates, electorate },
  )
}
