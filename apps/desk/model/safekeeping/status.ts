/** Says whether a desk has a vote's registers, and a backup of its codes. It needs no key. */

import { equalBytes } from '../../../../core/base/index.ts'
import { afterwardsFile } from '../../store/afterwards.ts'
import { versionOf } from '../../store/json-file.ts'
import type { Desk } from '../desk.ts'
import type { PublishedElection } from '../members.ts'
import { wholeRegister } from '../spares.ts'
import { deleteDuplicateCodes } from './deletion.ts'
import { addedIn, editionsOf, holdsCodes, madeRoll, needsCodes } from './editions.ts'

export interface SafekeepingStatus {
  /** `lost`: this registrar has signed a roll, or succeeds one who has, but the desk lacks its register. */
  readonly register: 'held' | 'lost' | 'absent' | 'deleted'
  readonly codes: 'none' | 'unsaved' | 'saved' | 'deleted'
  readonly areCodesNeeded: boolean
}

/** Returns undefined until a roll is accepted, and in a practice. */
export async function safekeepingOf(
  desk: Desk,
  election: PublishedElection,
  registrar: Uint8Array | undefined,
  settles: boolean,
): Promise<SafekeepingStatus | undefined> {
  if (registrar === undefined || desk.network!.trust.genesis.practice) return undefined
  const all = await editionsOf(desk, election)
  const editions = all.filter(({ acceptedRoll }) => acceptedRoll !== undefined)
  if (editions.length === 0) return undefined
  if (settles) await deleteDuplicateCodes(editions)
  const hasOwn = (keys: readonly Uint8Array[]): boolean => keys.some((key) => equalBytes(key, registrar))
  const registers = new Set<SafekeepingStatus['register']>()
  let [hasCodes, isSaved, isDeleted] = [false, true, false]
  for (const edition of editions) {
    const { folder, rolls, slowest } = edition
    const { destroyed } = await afterwardsFile(folder).read()
    const isExpected = hasOwn(rolls[0]!.signers) || !hasOwn(slowest!.record.draft.registrars)
    if (await wholeRegister(edition)) registers.add('held')
    else if (destroyed.register !== undefined) registers.add('deleted')
    else registers.add(isExpected ? 'lost' : 'absent')
    isDeleted ||= destroyed.codes !== undefined
    const version = await codesVersion(edition)
    if (version === undefined) continue
    hasCodes ||= await holdsCodes(edition)
    isSaved &&= (await folder.progress.read()).savedCodes === version
  }
  const [withCodes, without] = [isSaved ? 'saved' : 'unsaved', isDeleted ? 'deleted' : 'none'] as const
  return {
    register: (['lost', 'held', 'absent', 'deleted'] as const).find((one) => registers.has(one))!,
    codes: hasCodes ? withCodes : without,
    areCodesNeeded: needsCodes(all),
  }
}

/** Identifies what only a backup can bring back; undefined if another desk has made the roll. */
export async function codesVersion(edition: PublishedElection): Promise<string | undefined> {
  const roll = await madeRoll(edition)
  return roll && versionOf([roll, new TextDecoder().decode(await addedIn(edition))])
}
