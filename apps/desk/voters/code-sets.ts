/**
 * The sets of voting codes of a registrar that has replaced its roll. Another registrar can publish an
 * earlier roll again, so the desk keeps every set until a roll is accepted. One set is in use, in
 * `credentials/`. The journal has the list of voters for each set.
 */

import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { Turns, toHex } from '../../../core/base/index.ts'
import { moveDurably } from '../../../node/file-system.ts'
import { exists } from '../../../node/home/home.ts'
import { readText } from '../../office/files.ts'
import { ROLL_BYTES_MAX } from '../../office/limits.ts'
import { readRoll } from '../../office/voters/roll.ts'
import { isRollOf } from '../../office/voters/roll-forms.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'
import { versionOf } from '../folder/json-file.ts'
import { useAddresses } from './newer-addresses.ts'

/** Digits of a roll's hash in the name of its directory. Paths on Windows must be short. */
const NAME_DIGITS = 16

/** Orders all changes, because a page can settle the sets while a roll is being replaced. */
const turns = new Turns()

/** Makes `voters` the list of this election. Codes that were made from an earlier list keep that one. */
export function useList(folder: ElectionFolder, voters: StoredList): Promise<void> {
  return turns.take(async () => {
    const { voters: earlier } = await folder.journal.read()
    const hash = await hashInUse(folder)
    if (hash !== undefined && earlier !== undefined) await noteSet(folder, hash, earlier)
    await folder.journal.change((before) => ({ ...before, voters, offered: undefined }))
  })
}

/** Keeps the codes in `directory` as a set that is not in use yet. `hash` is that of their roll. */
export function keepCodes(
  folder: ElectionFolder,
  directory: string,
  hash: string,
  voters: StoredList,
): Promise<void> {
  return turns.take(async () => {
    await noteSet(folder, hash, voters)
    await moveDurably(directory, directoryOf(folder, hash))
  })
}

/** Makes a kept set the one in use, together with its list of voters. */
export function useCodes(folder: ElectionFolder, hash: string): Promise<void> {
  return turns.take(() => switchTo(folder, hash))
}

/**
 * Uses the codes of the accepted roll, with the addresses of the newest list, and deletes the other sets.
 * If no set is for that roll, all stay, because it may have the credentials of one of them.
 */
export function settleCodes(folder: ElectionFolder, acceptedHash: string): Promise<void> {
  return turns.take(async () => {
    const { codeSets: lists, voters: newest } = await folder.journal.read()
    if (lists === undefined) return
    const accepted = await setOf(folder, acceptedHash)
    if (accepted === undefined) return
    // This comes first, because the journal forgets the newest list in the switch.
    if (newest !== undefined && versionOf(newest) !== versionOf(lists[accepted])) {
      const aside = directoryOf(folder, accepted)
      await useAddresses(folder, (await exists(aside)) ? aside : folder.credentials, newest)
      await folder.journal.change((before) => ({ ...before, newerVoters: newest }))
    }
    await switchTo(folder, accepted)
    const { codeSets = {} } = await folder.journal.read()
    for (const hash of Object.keys(codeSets))
      await rm(directoryOf(folder, hash), { recursive: true, force: true })
    // The list of the desk's own codes counts, also if the clerk has compared their roll with another one.
    await folder.journal.change((before) => ({ ...before, codeSets: undefined, comparedLists: undefined }))
  })
}

/** Finds the set of a roll, which may have been accepted in its other form. */
async function setOf(folder: ElectionFolder, acceptedHash: string): Promise<string | undefined> {
  for (const hash of Object.keys((await folder.journal.read()).codeSets ?? {})) {
    const aside = join(directoryOf(folder, hash), 'roll.json')
    const roll = (await exists(aside)) ? aside : await folder.roll()
    const text = roll === undefined ? '' : await readText(roll, ROLL_BYTES_MAX)
    if (isRollOf(text, hash) && isRollOf(text, acceptedHash)) return hash
  }
  return undefined
}

/** Does nothing if there is no such set. A call that was interrupted can be repeated. */
async function switchTo(folder: ElectionFolder, hash: string): Promise<void> {
  const { codeSets, voters: listInUse } = await folder.journal.read()
  const voters = codeSets?.[hash]
  if (voters === undefined) return
  if (await exists(directoryOf(folder, hash))) {
    await setAside(folder, listInUse ?? voters)
    await moveDurably(directoryOf(folder, hash), folder.credentials)
  }
  await folder.journal.change((before) => ({ ...before, voters, offered: undefined }))
}

async function setAside(folder: ElectionFolder, voters: StoredList): Promise<void> {
  const hash = await hashInUse(folder)
  if (hash === undefined) return
  await noteSet(folder, hash, voters)
  await moveDurably(folder.credentials, directoryOf(folder, hash))
}

async function hashInUse(folder: ElectionFolder): Promise<string | undefined> {
  const roll = await folder.roll()
  return roll && toHex((await readRoll(roll)).hash)
}

/** Notes the list of voters of a set, unless the set already has one. */
async function noteSet({ journal }: ElectionFolder, hash: string, voters: StoredList): Promise<void> {
  await journal.change((before) => ({ ...before, codeSets: { [hash]: voters, ...before.codeSets } }))
}

function directoryOf({ path }: ElectionFolder, hash: string): string {
  return join(path, `credentials.roll-${hash.slice(0, NAME_DIGITS)}`)
}
