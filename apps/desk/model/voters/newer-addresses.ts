/** Copies the addresses from a newer list of voters to the voting codes that were made from an older list. */

import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setOf } from '../../../../core/base/collections.ts'
import { unique, without } from '../../../../core/base/lists.ts'
import { changeFile } from '../../../office/base/files/change-file.ts'
import { readBytesAs } from '../../../office/base/files/read-write.ts'
import { csvChunks } from '../../../office/base/files/spreadsheet.ts'
import { CREDENTIALS_BYTES_MAX } from '../../../office/base/limits.ts'
import { loadAddressColumns, saveAddress } from '../../../office/documents/letters/address-file.ts'
import { kindOf } from '../../../office/importing/tables/headings.ts'
import {
  type CellsByHeading,
  headingsOf,
  isDeliverable,
} from '../../../office/importing/voters/addresses/address.ts'
import {
  ADDRESS_ROLES,
  type AddressColumns,
} from '../../../office/importing/voters/addresses/address-roles.ts'
import { personKey } from '../../../office/importing/voters/directory.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import type { ListedVoter } from '../../../office/importing/voters/voter-list.ts'
import { carryMailAddresses } from '../../../office/mail/corrected-addresses.ts'
import { tableOf, type VoterTable } from '../../../office/register/codes/credentials.ts'
import { readHolders } from '../../../office/register/codes/credentials-file.ts'
import { HISTORY_COLUMN } from '../../../office/register/codes/history.ts'
import { readRegister } from '../../../office/register/codes/register.ts'
import type { ElectionFolder } from '../../store/election.ts'
import { mailLogOf } from '../../store/mail.ts'
import { hasList, loadVoters } from './list.ts'

type Named = Pick<ListedVoter, 'name'>

/**
 * Updates the voters' addresses in `directory` from `table`. Postal addresses go into `credentials.csv`.
 * E-mail addresses go into `register-for-mails.csv`, because changing `register.csv` would break its seal.
 * Names, voter numbers, weights and codes stay the same. It is safe to repeat the call.
 */
export async function useAddresses(directory: string, table: VoterTable): Promise<void> {
  const path = join(directory, 'credentials.csv')
  const address = await rewrite(path, path, table)
  if (address) await saveAddress(directory, address)
  await useMailAddresses(directory, table)
}

/** Updates only the e-mail addresses. Nothing is left of an earlier call. */
export async function useMailAddresses(directory: string, table: VoterTable): Promise<void> {
  const to = join(directory, 'register-for-mails.csv')
  await rewrite(join(directory, 'register.csv'), to, { ...table, otherColumns: [], address: {} })
}

async function rewrite(from: string, to: string, table: VoterTable): Promise<AddressColumns | undefined> {
  if (!existsSync(from)) return undefined
  let address: AddressColumns | undefined
  await changeFile(to, async () => {
    const merged = await readMerged(from, table)
    address = merged.address
    return merged.text
  })
  return address
}

/**
 * Gives a copy's codes in `directory` the addresses that the clerk has corrected for its `originals`, oldest
 * first. An address that the clerk has changed in the copy's own `list` stays.
 */
export async function inheritAddresses(
  folder: ElectionFolder,
  directory: string,
  list: readonly ListedVoter[],
  originals: readonly ElectionFolder[],
): Promise<void> {
  const lineOf = (voter: ListedVoter): string => JSON.stringify([personKey(voter), voter.others ?? []])
  // The list can still have a removed voter, whose name may now belong to an added one.
  const holders = setOf(await readRegister(folder.uuid, join(directory, 'register.csv')), personKey)
  const lines = new Set(list.filter((voter) => holders.has(personKey(voter))).map(lineOf))
  const isDue = ([before, after]: readonly [ListedVoter, ListedVoter]): boolean =>
    lines.has(lineOf(before)) && lineOf({ ...after, id: before.id ?? '' }) !== lineOf(before)

  const moved = new Map<string, ListedVoter>()
  for (const original of originals) {
    const { voters, newerVoters } = await original.progress.read()
    if (!voters || !newerVoters || !hasList(original, newerVoters)) continue
    const newer = tableOf(await loadVoters(original, newerVoters))
    const matches = matchByName((await loadVoters(original, voters)).voters, newer.voters)
    const due = [...matches].filter(isDue).map(([, after]) => after)
    if (due.length === 0) continue
    for (const voter of due) moved.set(nameKey(voter.name), voter)
    await useAddresses(directory, { ...newer, voters: due })
    await useMailAddresses(directory, { ...newer, voters: [...moved.values()] })
  }

  const last = originals.at(-1)!
  await carryMailAddresses(last.credentials, directory, (codes) =>
    mailLogOf(codes === directory ? folder : last),
  )
}

/**
 * Reads the people from the file at `path`, and updates their details from `table`. A
 * person who is not found in `table` keeps their old e-mail and postal address, and their old values in the
 * columns that both lists share. If `table` has no postal addresses, all people keep their old ones.
 * Returns the new text of the file, and the roles of its address columns.
 */
async function readMerged(
  path: string,
  table: VoterTable,
): Promise<{ readonly text: Generator<string>; readonly address: AddressColumns }> {
  const holders = await readBytesAs(path, CREDENTIALS_BYTES_MAX, readHolders)
  const columns = Object.keys(holders[0]?.columns ?? {})
  const before = await loadAddressColumns(dirname(path), columns)
  const after = table.address ?? {}
  const id = columns.find((column) => kindOf(column) === 'id')
  const isId = (column: string): boolean =>
    column === id || (kindOf(column) === 'id' && !headingsOf(before).includes(column))
  const unchanged = columns.filter(
    (column) => ['weight', 'voting link', HISTORY_COLUMN].includes(column) || isId(column),
  )

  const keepsOld = keepsOldAddresses(before, after)
  // The parts of an incomplete address must not mix with the old one.
  const dropped = keepsOld ? [before, after].flatMap(headingsOf) : []
  const newer = without(table.otherColumns, dropped)
  const { address, sources } = mergeAddress(before, keepsOld ? {} : after, newer)
  const others = without(unique([...newer, ...sources.keys()]), unchanged)
  const moved = new Set(sources.values())
  // A cell that moves to another heading must not be printed twice.
  const oldCell = (cells: CellsByHeading, heading: string): string | undefined =>
    moved.has(heading) && !sources.has(heading) ? '' : cells[sources.get(heading) ?? heading]

  const matches = matchByName(holders, table.voters)
  const rows = holders.map((holder) => {
    const voter = matches.get(holder)
    const cells = holder.columns
    const cellOf = (heading: string): string | undefined =>
      voter === undefined || (keepsOld && sources.has(heading))
        ? oldCell(cells, heading)
        : voter.others?.[table.otherColumns.indexOf(heading)]
    return [
      holder.name,
      holder.credential,
      ...unchanged.map((column) => cells[column] ?? ''),
      (voter ?? holder).email ?? '',
      ...others.map((column) => cellOf(column) ?? ''),
    ]
  })

  const heading = ['name', 'credential', ...unchanged, table.headings.email ?? 'email']
  return { text: csvChunks([...heading, ...others], rows), address }
}

/** Whether all people keep their old postal address, because only the older list has columns for one. */
export function keepsOldAddresses(older: AddressColumns, newer: AddressColumns): boolean {
  return isDeliverable(older) && !isDeliverable(newer)
}

/**
 * Returns the roles of the merged file, and the old column that fills each of its columns. If the newer list
 * has fewer columns for a role, the old ones stay, under headings that are not `taken`.
 */
function mergeAddress(
  older: AddressColumns,
  newer: AddressColumns,
  taken: readonly string[],
): { readonly address: AddressColumns; readonly sources: ReadonlyMap<string, string> } {
  const address: AddressColumns = {}
  const sources = new Map<string, string>()
  for (const role of ADDRESS_ROLES) {
    const headings = [...(newer[role] ?? [])]
    for (const [i, old] of (older[role] ?? []).entries()) {
      headings[i] ??= taken.includes(old) ? `${old} (old)` : old
      sources.set(headings[i], old)
    }
    if (headings.length > 0) address[role] = headings
  }
  return { address, sources }
}

/**
 * Matches people across two lists by name, if the name is unique in both lists. Voter numbers cannot
 * distinguish people who share a name, because in some lists they are only line numbers.
 */
export function matchByName<T extends Named>(
  before: readonly T[],
  after: readonly ListedVoter[],
): ReadonlyMap<T, ListedVoter> {
  const matches = new Map<T, ListedVoter>()
  const newer = byUniqueName(after)
  for (const [name, person] of byUniqueName(before)) {
    const voter = newer.get(name)
    if (person && voter) matches.set(person, voter)
  }
  return matches
}

/** Indexes people by name. A name that several people share maps to undefined. */
function byUniqueName<T extends Named>(people: readonly T[]): ReadonlyMap<string, T | undefined> {
  const byName = new Map<string, T | undefined>()
  for (const person of people) {
    const key = nameKey(person.name)
    byName.set(key, byName.has(key) ? undefined : person)
  }
  return byName
}
