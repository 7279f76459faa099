/**
 * The list of voters with which a registrar has compared another registrar's roll. Once that roll is accepted,
 * this list counts. A newer one can give namesakes other numbers, and a strike would then hit the wrong one.
 */
import { toHex } from '../../base/index.ts'
import { finderOf } from '../../office/voters/compare.ts'
import { readRegister } from '../../office/voters/register.ts'
import type { Voter } from '../../office/voters/voter-list.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'
import { versionOf } from '../folder/json-file.ts'
import { keptRegister } from './kept-register.ts'

/** Notes the list of a roll. Unless `replaces` is set, the first one stays, as the kept register does. */
export async function noteComparedList(
  { journal }: ElectionFolder,
  rollHash: Uint8Array,
  list: StoredList,
  replaces: boolean,
): Promise<void> {
  const hash = toHex(rollHash)
  await journal.change((before) => {
    const kept = replaces ? list : (before.comparedLists?.[hash] ?? list)
    return { ...before, comparedLists: { ...before.comparedLists, [hash]: kept } }
  })
}

/** Returns to the list with which the accepted roll was compared, if the clerk has brought another since. */
export async function settleComparedList({ journal }: ElectionFolder, acceptedHash: string): Promise<void> {
  const { comparedLists, voters } = await journal.read()
  const compared = comparedLists?.[acceptedHash]
  if (compared === undefined || voters === undefined || versionOf(compared) === versionOf(voters)) return
  await journal.change((before) => ({
    ...before,
    voters: compared,
    offered: undefined,
    isListOutdated: true,
  }))
}

/**
 * Lets a list that the clerk brings after the acceptance count in place of the compared one, if it has all
 * people of the kept register with their numbers. The maker of the codes may have sent it as the right version.
 */
export async function adoptIfFitting(
  election: ElectionVisit,
  list: StoredList,
  voters: readonly Voter[],
): Promise<void> {
  const register = await keptRegister(election)
  const accepted = election.situation.election?.record.roll
  if (register === undefined || accepted === undefined) return
  const find = finderOf(voters)
  const people = await readRegister(election.uuid, register)
  if (people.every((person) => find(person) !== undefined))
    await noteComparedList(election.folder, accepted.hash, list, true)
}
