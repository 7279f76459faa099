/** Reads a list of voters from its file. */

import { ofFile } from '../error.ts'
import { readInput } from '../files.ts'
import { VOTERS_BYTES_MAX } from '../limits.ts'
import { loadMapping } from '../reading/mapping-file.ts'
import { VOTER_MAPPING, type VoterMapping } from './mapping.ts'
import { readVoterList, type VoterList, type VoterOptions } from './voter-list.ts'

/** A list of voters, with the path that messages name. */
export interface VotersFile extends VoterList {
  readonly path: string
}

export interface VoterFileOptions extends Omit<VoterOptions, 'mapping'> {
  /** A mapping, or the path of its file. */
  readonly mapping?: VoterMapping | string
}

/** Loads the mapping, if the options name its file. */
export async function withMapping({ mapping, ...options }: VoterFileOptions): Promise<VoterOptions> {
  if (mapping === undefined) return options
  return {
    ...options,
    mapping: typeof mapping === 'string' ? await loadMapping(mapping, VOTER_MAPPING) : mapping,
  }
}

/** Returns the voters in a file. Throws if the file is ambiguous. `doubtsOf` says what may be misread. */
export async function readVoters(path: string, options: VoterFileOptions): Promise<VotersFile> {
  const bytes = await readInput(path, VOTERS_BYTES_MAX)
  return { ...ofFile(path, readVoterList(bytes, await withMapping(options))), path }
}
