/**
 * Stores the register that belongs to another registrar's roll. The stored register uses the names from this
 * desk's own list of voters, and its file name contains the roll's hash. People who vote on paper are checked
 * against this register before they are struck off.
 */

import { existsSync } from 'node:fs'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { changeFile } from '../../../office/base/files/change-file.ts'
import { csvChunks } from '../../../office/base/files/spreadsheet.ts'
import type { ListedVoter } from '../../../office/importing/voters/voter-list.ts'
import { type ComparedVoter, finderOf, labelOf, quotedNames } from '../../../office/register/codes/compare.ts'
import { HISTORY_COLUMN, historyCell } from '../../../office/register/codes/history.ts'
import { type RegisterEntry, readRegister } from '../../../office/register/codes/register.ts'
import { type ElectionFolder, type StoredList, storedRegisterPath } from '../../store/election.ts'
import { ifExists } from '../../store/small-files.ts'
import type { PublishedElection } from '../members.ts'

type KeptLine = Pick<ComparedVoter, 'name' | 'id' | 'email' | 'credential' | 'history'>

/**
 * Stores the register of a roll. If one is already stored, it is overwritten only if `replaces` is set.
 * Without `replaces`, the new register is refused if it gives any voter a different credential.
 */
export async function storeRegister(
  folder: ElectionFolder,
  rollHash: Uint8Array,
  voters: readonly KeptLine[],
  replaces = false,
): Promise<void> {
  const path = storedRegisterPath(folder, rollHash)
  await changeFile(path, async () => {
    if (!replaces && existsSync(path)) {
      await requireSame(path, voters)
      return undefined
    }
    const carried = voters.some(({ history }) => history) ? [HISTORY_COLUMN] : []
    const rows = voters.map((voter) => {
      const { name, credential, id = '', email = '' } = voter
      return [name, credential, id, email, ...carried.map(() => historyCell(voter))]
    })
    return csvChunks(['name', 'credential', 'number', 'email', ...carried], rows)
  })
}

async function requireSame(path: string, voters: readonly KeptLine[]): Promise<void> {
  const find = finderOf(voters)
  const credentials = setOf(voters, ({ credential }) => credential)
  const changed = (await readRegister('', path)).filter((entry) => {
    const credential = toHex(entry.credentialOf())
    const voter = find(entry)
    return voter === undefined ? credentials.has(credential) : voter.credential !== credential
  })
  if (changed.length > 0)
    throw new Refusal(
      'register-unfit',
      say.register.otherCredentials({ names: quotedNames(changed.map(labelOf)) }),
    )
}

/** Returns the path of the accepted roll's stored register, or undefined if there is none. */
export function findStoredRegister({ folder, acceptedRoll }: PublishedElection): string | undefined {
  return acceptedRoll && ifExists(storedRegisterPath(folder, fromHex(acceptedRoll)!))
}

/**
 * Handles a list of voters that the clerk imports after the roll was accepted. The new list replaces the list
 * that was compared with the roll, but only if it has exactly the same people as the stored register, with
 * the same voter numbers and e-mail addresses. Without this check, the registrar who made the codes could
 * pass off a false list as a correction.
 */
export async function adoptIfFitting(
  election: PublishedElection,
  list: StoredList,
  voters: readonly ListedVoter[],
): Promise<void> {
  const register = findStoredRegister(election)
  if (register === undefined) return

  const find = finderOf(voters)
  const people = await readRegister(election.folder.uuid, register)
  const isOnList = (person: RegisterEntry): boolean => {
    const voter = find(person)
    return voter !== undefined && marksOf(voter) === marksOf(person)
  }
  if (voters.length === people.length && people.every(isOnList))
    await noteComparedList(election.folder, fromHex(election.acceptedRoll!)!, list, true)
}

function marksOf({ id = '', email = '' }: Pick<ListedVoter, 'id' | 'email'>): string {
  return JSON.stringify([id, email.toLowerCase()])
}

/**
 * Stores the list of voters that was compared with a roll. Overwrites an earlier list for that roll only if
 * `replaces` is set.
 */
export async function noteComparedList(
  { progress }: ElectionFolder,
  rollHash: Uint8Array,
  list: StoredList,
  replaces: boolean,
): Promise<void> {
  const hash = toHex(rollHash)
  await progress.change((before) => {
    const compared = replaces ? list : (before.comparedLists?.[hash] ?? list)
    return { ...before, comparedLists: { ...before.comparedLists, [hash]: compared } }
  })
}
