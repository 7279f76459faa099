/** Reads a list whose people are to be found in registers that exist already. */
import { dirname, join } from 'node:path'
import { setOf } from '../../../../core/base/collections.ts'
import { countWhere, flatMapAsync } from '../../../../core/base/lists.ts'
import type { Result } from '../../../../core/base/result.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { ignoring, ofFile } from '../../base/error.ts'
import { optionOf } from '../../base/files/ambiguous-list.ts'
import { readInput } from '../../base/files/read-write.ts'
import { VOTERS_BYTES_MAX } from '../../base/limits.ts'
import { loadMapping } from '../../importing/tables/mapping-file.ts'
import { MAPPING_FILE, VOTER_MAPPING } from '../../importing/voters/mapping.ts'
import { nameKey } from '../../importing/voters/names.ts'
import {
  readVoterList,
  type VoterList,
  type VoterListRejection,
  type VoterOptions,
} from '../../importing/voters/voter-list.ts'
import { readVoters } from '../../importing/voters/voters-file.ts'
import { readRegister } from '../codes/register.ts'

/**
 * Reads a list as `readVoterList` does. But a register that was made without a mapping can name its people by
 * other columns, and then the names come from these. The register never decides about rows or weights,
 * because its maker must not steer the check.
 */
export async function readForRegisters(
  bytes: Uint8Array,
  options: VoterOptions,
  registers: readonly string[],
): Promise<Result<VoterList, VoterListRejection>> {
  const read = readVoterList(bytes, { isByWords: false, ...options })
  if (options.mapping !== undefined || options.isByWords) return read
  if (!read.ok)
    return options.isInUse && optionOf(read.error) !== 'skipRows' ? readVoterList(bytes, options) : read
  if (registers.length === 0 || read.value.layout.nameByWords === undefined) return read

  const nameColumn = read.value.layout.nameByWords.map((column) => column + 1).join('+')
  const byWords = readVoterList(bytes, { ...options, isByWords: false, nameColumn })
  if (!byWords.ok || byWords.value.lines.join() !== read.value.lines.join()) return read

  // The caller reads the registers too, and reports their faults.
  const people = await flatMapAsync(
    registers,
    async (file) => (await readRegister('', file).catch(ignoring())) ?? [],
  )
  const names = setOf(people, ({ name }) => nameKey(name))
  const countKnown = ({ voters }: VoterList): number =>
    countWhere(voters, ({ name }) => names.has(nameKey(name)))
  return countKnown(byWords.value) > countKnown(read.value) ? byWords : read
}

/**
 * Reads a list that only serves to look people up, so that weights do not matter. It uses the file `mapping`,
 * or else the mapping beside a register that was made from this very list.
 */
export async function readPeople(
  path: string,
  registers: readonly string[],
  mapping?: string,
): Promise<VoterList> {
  const options = { hiddenRows: 'keep', isInUse: true } as const
  if (mapping !== undefined) return readVoters(path, { ...options, mapping })

  const bytes = await readInput(path, VOTERS_BYTES_MAX)
  for (const file of registers.map((register) => join(dirname(register), MAPPING_FILE))) {
    const stored = (await pathExists(file)) ? await loadMapping(file, VOTER_MAPPING) : undefined
    const read = stored && readVoterList(bytes, { ...options, mapping: stored })
    if (read?.ok && read.value.layout.mapping.fileHash === stored?.fileHash) return read.value
  }

  const read = await readForRegisters(bytes, options, registers)
  return ofFile(path, read.ok ? read : readVoterList(bytes, { ...options, weightColumn: 'none' }))
}
