/** Reads a list of voters from its file. */

import { readBytesAs } from '../files.ts'
import { VOTERS_BYTES_MAX } from '../limits.ts'
import { readVoterList, type VoterList, type VoterOptions } from './voter-list.ts'

/** A list of voters, with the path that messages name. */
export interface VotersFile extends VoterList {
  readonly path: string
}

/** Returns the voters in a file. Throws if the file is ambiguous. `doubtsOf` says what may be misread. */
export async function readVoters(path: string, options: VoterOptions): Promise<VotersFile> {
  return { ...(await readBytesAs(path, VOTERS_BYTES_MAX, (bytes) => readVoterList(bytes, options))), path }
}
