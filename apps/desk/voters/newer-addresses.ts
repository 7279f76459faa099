/** Copies the addresses from a newer list of voters to the voting codes that were made from an older list. */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { moveDurably } from '../../../node/file-system.ts'
import { exists } from '../../../node/home/home.ts'
import { readBytesAs } from '../../office/files.ts'
import { CREDENTIALS_BYTES_MAX, VOTERS_BYTES_MAX } from '../../office/limits.ts'
import { kindOf } from '../../office/reading/headings.ts'
import { writeTable } from '../../office/spreadsheet.ts'
import { tableOf, type VoterTable } from '../../office/voters/credentials.ts'
import { readHolders } from '../../office/voters/credentials-file.ts'
import { nameKey } from '../../office/voters/names.ts'
import { readVoterList, type Voter } from '../../office/voters/voter-list.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'

type Named = Pick<Voter, 'name'>

/**
 * Updates the voters' addresses in `directory` from `list`. Addresses for letters go into `credentials.csv`.
 * Addresses for e-mails go into `register-for-mails.csv`, because changing `register.csv` would break its
 * seal. Names, numbers, weights and codes stay the same. The call can be repeated.
 */
export async function useAddresses(
  folder: ElectionFolder,
  directory: string,
  list: StoredList,
): Promise<void> {
  const read = (bytes: Uint8Array) => readVoterList(bytes, list.options)
  const table = tableOf(await readBytesAs(join(folder.path, list.file), VOTERS_BYTES_MAX, read))
  // If this temporary file is left behind, its name ensures that it is deleted together with the codes.
  const draft = `${folder.credentials}.new-addresses.csv`
  const rewrite = async (from: string, to: string, newer: VoterTable): Promise<void> => {
    if (!(await exists(join(directory, from)))) return
    await rm(draft, { force: true })
    await writeMerged(join(directory, from), newer, draft)
    await moveDurably(draft, join(directory, to))
  }
  await rewrite('credentials.csv', 'credentials.csv', table)
  await rewrite('register.csv', 'register-for-mails.csv', { ...table, otherColumns: [] })
}

/**
 * Writes the people in `path` to `out`, with their details from `table`. A person who is not found in `table`
 * keeps the old e-mail address, and the old cells of columns that both lists have.
 */
async function writeMerged(path: string, table: VoterTable, out: string): Promise<void> {
  const holders = await readBytesAs(path, CREDENTIALS_BYTES_MAX, readHolders)
  const columns = Object.keys(holders[0]?.columns ?? {})
  const kept = columns.filter((one) => ['weight', 'voting link'].includes(one) || kindOf(one) === 'id')
  const others = [...table.otherColumns.entries()].filter(([, one]) => !kept.includes(one))
  const matches = matchesOf(holders, table.voters)
  const rows = holders.map((holder) => {
    const [voter, cells] = [matches.get(holder), holder.columns]
    return [
      holder.name,
      holder.credential,
      ...kept.map((one) => cells[one] ?? ''),
      (voter ?? holder).email ?? '',
      ...others.map(([i, one]) => (voter === undefined ? cells[one] : voter.others?.[i]) ?? ''),
    ]
  })
  const heading = ['name', 'credential', ...kept, table.headings.email ?? 'email']
  await writeTable(out, [...heading, ...others.map(([, one]) => one)], rows, 0o600)
}

/**
 * Pairs the people of two lists by names that are unique in both lists. Voters' numbers cannot tell namesakes
 * apart, because in some lists they are only line numbers.
 */
function matchesOf(before: readonly Named[], after: readonly Voter[]): ReadonlyMap<Named, Voter> {
  const matches = new Map<Named, Voter>()
  const newer = byUniqueName(after)
  for (const [name, person] of byUniqueName(before)) {
    const voter = newer.get(name)
    if (person && voter) matches.set(person, voter)
  }
  return matches
}

/** Indexes people by name. A name that several people share maps to undefined. */
function byUniqueName<T extends Named>(people: readonly T[]): ReadonlyMap<string, T | undefined> {
  const found = new Map<string, T | undefined>()
  for (const person of people) {
    const key = nameKey(person.name)
    found.set(key, found.has(key) ? undefined : person)
  }
  return found
}
