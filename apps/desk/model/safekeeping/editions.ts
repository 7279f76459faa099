/** Finds the editions of a vote: its first election or series, and each corrected copy. Each has its own roll. */

import { join } from 'node:path'
import { hasEndedWithoutResult, isBeforeCount } from '../../../../core/ledger/record/status.ts'
import { readInput } from '../../../office/base/files/read-write.ts'
import { VOTERS_BYTES_MAX } from '../../../office/base/limits.ts'
import { ADDED_FILE } from '../../../office/register/codes/changes/added.ts'
import { rollHash } from '../../store/roll-hash.ts'
import { ifExists } from '../../store/small-files.ts'
import { type Desk, folderOf } from '../desk.ts'
import { type PublishedElection, resolveElection } from '../members.ts'
import { hasCodesIn, wholeRegister } from '../spares.ts'
import { acceptedCodes } from '../voters/code-sets.ts'

/** Returns the editions, oldest first. A copy without an accepted roll is included only if it is `visited`. */
export async function loadEditions(
  desk: Desk,
  visited: PublishedElection,
): Promise<readonly PublishedElection[]> {
  const resolve = async (id: string): Promise<PublishedElection> => {
    if (id === visited.folder.uuid) return visited
    const edition = await resolveElection(desk.network!, folderOf(desk, id))
    const { folder, acceptedRoll } = edition
    return acceptedRoll ? { ...edition, folder: (await acceptedCodes(folder, acceptedRoll)).folder } : edition
  }

  const first = await resolve(visited.voteId)
  const editions = new Set([first])
  for (const { uuid, corrects, roll } of first.versions)
    if (corrects && roll) editions.add(await resolve(uuid))
  if (visited.members.some(({ corrects }) => corrects)) editions.add(visited)
  return [...editions].filter(({ members }) => members.length > 0)
}

/** Returns the hash of the edition's accepted or pending roll, if this desk has made that roll. */
export async function findMadeRoll({
  folder,
  rolls,
  acceptedRoll,
}: PublishedElection): Promise<string | undefined> {
  const file = folder.roll()
  const hash = file && (await rollHash(file, acceptedRoll))
  return rolls.some((roll) => roll.hash === hash) ? hash : undefined
}

export function holdsCodes({ folder }: Pick<PublishedElection, 'folder'>): boolean {
  return hasCodesIn(folder.credentials)
}

/** Whether a code can still vote, here or in a corrected copy. */
export function needsCodes(editions: readonly PublishedElection[]): boolean {
  const all = editions.flatMap(({ members }) => members)
  return all.some(isBeforeCount) || all.every((member) => hasEndedWithoutResult(member) && member.isVotedOn)
}

/** Returns the file with the names of added voters, if there is one. */
export async function loadAdded(edition: PublishedElection): Promise<Uint8Array | undefined> {
  const register = await wholeRegister(edition)
  const path = ifExists(register && join(register, '..', ADDED_FILE))
  return path ? readInput(path, VOTERS_BYTES_MAX) : undefined
}
