/**
 * Manages an election's sets of voting codes. A registrar makes a new set each time it replaces its roll.
 * Another registrar can republish an earlier roll, so the desk keeps every set until a roll is accepted. The
 * set in use is in `credentials/`. The election's progress file records which list of voters each set was
 * made from.
 */

import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { moveDurably } from '../../../../node/system/files/create-files.ts'
import { readText } from '../../../office/base/files/read-write.ts'
import { ROLL_BYTES_MAX } from '../../../office/base/limits.ts'
import { tableOf } from '../../../office/register/codes/credentials.ts'
import { isRollOf } from '../../../office/register/codes/roll-forms.ts'
import type { ElectionFolder, ElectionProgress, StoredList } from '../../store/election.ts'
import { fileIn } from '../../store/files.ts'
import { versionOf } from '../../store/json-file.ts'
import { rollHash } from '../../store/roll-hash.ts'
import { ifExists } from '../../store/small-files.ts'
import { inCodesTurn } from '../../store/turns.ts'
import { loadVoters } from './list.ts'
import { useAddresses, useMailAddresses } from './newer-addresses.ts'

/**
 * How many digits of a roll's hash go into the directory name of a set of codes. The hash is shortened
 * because Windows limits the length of paths.
 */
const NAME_DIGITS = 16

/**
 * Makes `voters` the election's list of voters. Existing codes stay linked to the list from which they were
 * made, because their roll can still be accepted. Their postal addresses can be overwritten only once, so
 * that waits for {@link settleCodes}, which runs before the settings of the letters are saved.
 */
export function useList(folder: ElectionFolder, voters: StoredList): Promise<void> {
  return inCodesTurn(folder, async () => {
    const { voters: earlier } = await folder.progress.read()
    if (earlier !== undefined) await noteSetInUse(folder, earlier)
    for (const set of await listSets(folder))
      await useMailAddresses(locateSet(folder, set), tableOf(await loadVoters(folder, voters)))
    await folder.progress.set({ voters, offered: undefined })
  })
}

/** Stores the codes in `directory` as a set, and switches to it. `hash` is the hash of the codes' roll. */
export function useNewCodes(
  folder: ElectionFolder,
  directory: string,
  hash: string,
  voters: StoredList,
): Promise<void> {
  return inCodesTurn(folder, async () => {
    await noteSet(folder, hash, voters)
    await moveDurably(directory, directoryOf(folder, hash))
    await switchTo(folder, hash)
  })
}

/**
 * Returns the folder with the accepted roll's codes, and the progress with that roll's list. Changes no file.
 */
export function acceptedCodes(
  folder: ElectionFolder,
  acceptedHash: string,
): Promise<{ readonly folder: ElectionFolder; readonly progress: ElectionProgress }> {
  return inCodesTurn(folder, async () => {
    const set = await findSet(folder, acceptedHash)
    const progress = withAcceptedList(await folder.progress.read(), acceptedHash, set)
    return { folder: set === undefined ? folder : folder.withCodes(locateSet(folder, set)), progress }
  })
}

/**
 * Stores what {@link acceptedCodes} derives, and deletes the other sets. If no set matches the accepted roll,
 * nothing is deleted, because that roll may still contain credentials from one of the sets.
 */
export function settleCodes(folder: ElectionFolder, acceptedHash: string): Promise<void> {
  return inCodesTurn(folder, async () => {
    const set = await findSet(folder, acceptedHash)
    const settle = (before: ElectionProgress): ElectionProgress => withAcceptedList(before, acceptedHash, set)
    const stored = await folder.progress.read()
    const { newerVoters } = settle(stored) === stored ? stored : await folder.progress.change(settle)
    if (set === undefined) return

    if (newerVoters !== undefined)
      await useAddresses(locateSet(folder, set), tableOf(await loadVoters(folder, newerVoters)))
    await switchTo(folder, set)

    for (const hash of await listSets(folder))
      await rm(directoryOf(folder, hash), { recursive: true, force: true })
    // Drop `comparedLists` too. The desk must use the list from which it made the codes, even if the clerk
    // has since compared the same roll with a different list.
    await folder.progress.set({ codeSets: undefined, comparedLists: undefined })
  })
}

/**
 * Goes back to the list from which the accepted roll was made, or with which it was compared. A newer list could
 * give other numbers to people who share a name, and the wrong person would then be struck off.
 */
function withAcceptedList(
  progress: ElectionProgress,
  acceptedHash: string,
  set: string | undefined,
): ElectionProgress {
  const list = set === undefined ? progress.comparedLists?.[acceptedHash] : progress.codeSets?.[set]
  const { voters } = progress
  if (list === undefined || voters === undefined || versionOf(list) === versionOf(voters)) return progress
  return { ...progress, voters: list, offered: undefined, newerVoters: voters }
}

/** Returns the directory of a set, which is either set aside or in use. */
function locateSet(folder: ElectionFolder, hash: string): string {
  return ifExists(directoryOf(folder, hash)) ?? folder.credentials
}

/** Finds the set of codes for the accepted roll, whether or not that roll omits weights of 1. */
async function findSet(folder: ElectionFolder, acceptedHash: string): Promise<string | undefined> {
  for (const hash of await listSets(folder)) {
    const roll = ifExists(join(directoryOf(folder, hash), 'roll.json')) ?? folder.roll()
    const text = roll === undefined ? '' : await readText(roll, ROLL_BYTES_MAX)
    if (isRollOf(text, hash) && isRollOf(text, acceptedHash)) return hash
  }
  return undefined
}

/**
 * Switches to a stored set of codes. Does nothing if there is no such set. An interrupted call can be
 * repeated.
 */
async function switchTo(folder: ElectionFolder, hash: string): Promise<void> {
  const { codeSets, voters: listInUse } = await folder.progress.read()
  const voters = codeSets?.[hash]
  if (voters === undefined) return
  if (existsSync(directoryOf(folder, hash))) {
    const inUse = await noteSetInUse(folder, listInUse ?? voters)
    if (inUse !== undefined) await moveDurably(folder.credentials, directoryOf(folder, inUse))
    await moveDurably(directoryOf(folder, hash), folder.credentials)
  }
  await folder.progress.set({ voters, offered: undefined })
}

/** Like {@link noteSet}, for the codes in use. Returns the hash of their roll; undefined if there are none. */
async function noteSetInUse(folder: ElectionFolder, voters: StoredList): Promise<string | undefined> {
  const roll = folder.roll()
  const hash = roll && (await rollHash(roll))
  if (hash !== undefined) await noteSet(folder, hash, voters)
  return hash
}

/** Records which list of voters a set of codes was made from, unless that is already recorded. */
async function noteSet({ progress }: ElectionFolder, hash: string, voters: StoredList): Promise<void> {
  await progress.change((before) => ({ ...before, codeSets: { [hash]: voters, ...before.codeSets } }))
}

function directoryOf({ path }: ElectionFolder, hash: string): string {
  return fileIn(path, `credentials.roll-${hash.slice(0, NAME_DIGITS)}`)
}

/** Returns the hashes of the noted sets. */
async function listSets({ progress }: ElectionFolder): Promise<readonly string[]> {
  return Object.keys((await progress.read()).codeSets ?? {})
}
