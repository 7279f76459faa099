/** Reads a list of voters from its file. */

import { pathExists } from '../../../../node/home/home.ts'
import { ofFile } from '../../base/error.ts'
import { readInput } from '../../base/files/read-write.ts'
import { VOTERS_BYTES_MAX } from '../../base/limits.ts'
import { loadMapping } from '../tables/mapping-file.ts'
import { MAPPING_FILE, VOTER_MAPPING, type VoterMapping } from './mapping.ts'
import { readVoterList, type VoterList, type VoterOptions } from './voter-list.ts'

/** A list of voters, with the path that messages name. */
export interface VotersFile extends VoterList {
  readonly path: string
}

export interface VoterFileOptions extends Omit<VoterOptions, 'mapping'> {
  /** A mapping, or the path of its file. */
  readonly mapping?: VoterMapping | string
}

/** Returns the path of the mapping that psephos stores beside a list that it writes, such as `missing.csv`. */
export function mappingBeside(path: string): string {
  return `${path}.${MAPPING_FILE}`
}

/** Adds the mapping from the file that the options name, or else from the one beside the list. */
export async function loadVoterOptions(
  path: string,
  { mapping, ...options }: VoterFileOptions,
): Promise<VoterOptions> {
  if (typeof mapping === 'object') return { ...options, mapping }
  if (mapping === undefined && !(await pathExists(mappingBeside(path)))) return options
  return { ...options, mapping: await loadMapping(mapping ?? mappingBeside(path), VOTER_MAPPING) }
}

/** Returns the voters in a file. Throws if the file is ambiguous. `doubtsOf` says what may be misread. */
export async function readVoters(path: string, options: VoterFileOptions): Promise<VotersFile> {
  const bytes = await readInput(path, VOTERS_BYTES_MAX)
  return { ...ofFile(path, readVoterList(bytes, await loadVoterOptions(path, options))), path }
}
