/** Says whether a desk has a vote's registers, and a backup of its codes. It needs no key. */

import { includesBytes } from '../../../office/base/lists.ts'
import { loadAfterwards } from '../../store/afterwards.ts'
import { versionOf } from '../../store/json-file.ts'
import type { Desk } from '../desk.ts'
import type { PublishedElection } from '../members.ts'
import { wholeRegister } from '../spares.ts'
import { deleteDuplicateCodes } from './deletion.ts'
import { findMadeRoll, holdsCodes, loadAdded, loadEditions, needsCodes } from './editions.ts'

export interface SafekeepingStatus {
  /** `lost`: this registrar has signed a roll, or succeeds one who has, but the desk lacks its register. */
  readonly register: 'held' | 'lost' | 'absent' | 'deleted'
  readonly codes: 'none' | 'unsaved' | 'saved' | 'deleted'
  readonly areCodesNeeded: boolean
}

/** Returns undefined until a roll is accepted, and in a practice. */
export async function loadSafekeeping(
  desk: Desk,
  election: PublishedElection,
  registrar: Uint8Array | undefined,
  settles: boolean,
): Promise<SafekeepingStatus | undefined> {
  if (registrar === undefined || desk.network!.isPractice) return undefined
  const allEditions = await loadEditions(desk, election)
  const editions = allEditions.filter(({ acceptedRoll }) => acceptedRoll)
  if (editions.length === 0) return undefined
  if (settles) await deleteDuplicateCodes(editions)

  const registers = new Set<SafekeepingStatus['register']>()
  let hasCodes = false
  let isSaved = true
  let isDeleted = false
  for (const edition of editions) {
    const { folder, rolls, slowest } = edition
    const { destroyed } = await loadAfterwards(folder)
    const isExpected =
      includesBytes(rolls[0]!.signers, registrar) || !includesBytes(slowest!.draftedRegistrars, registrar)
    const lacking = destroyed.register ? 'deleted' : isExpected ? 'lost' : 'absent'
    registers.add((await wholeRegister(edition)) ? 'held' : lacking)

    isDeleted ||= destroyed.codes !== undefined
    const version = await codesVersion(edition)
    if (version === undefined) continue
    hasCodes ||= holdsCodes(edition)
    isSaved &&= (await folder.progress.read()).savedCodes === version
  }

  const withCodes = isSaved ? 'saved' : 'unsaved'
  const without = isDeleted ? 'deleted' : 'none'
  return {
    register: (['lost', 'held', 'absent', 'deleted'] as const).find((state) => registers.has(state))!,
    codes: hasCodes ? withCodes : without,
    areCodesNeeded: needsCodes(allEditions),
  }
}

/** Identifies what only a backup can bring back; undefined if another desk has made the roll. */
export async function codesVersion(edition: PublishedElection): Promise<string | undefined> {
  const roll = await findMadeRoll(edition)
  return roll && versionOf([roll, new TextDecoder().decode(await loadAdded(edition))])
}
