/**
 * Remembers the list of voters with which a registrar has compared another registrar's roll. Once that roll
 * is accepted, the desk uses the remembered list. A newer list could give people with the same name different
 * numbers, so that the wrong person would be struck off.
 */
import { toHex } from '../../../core/base/index.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'
import { versionOf } from '../folder/json-file.ts'

/**
 * Stores the list of voters that was compared with a roll. Unless `replaces` is set, an already stored list
 * stays.
 */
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

/**
 * Switches back to the list that was compared with the accepted roll, if the clerk has imported another list
 * since.
 */
export async function settleComparedList({ journal }: ElectionFolder, acceptedHash: string): Promise<void> {
  const { comparedLists, voters } = await journal.read()
  const compared = comparedLists?.[acceptedHash]
  if (compared === undefined || voters === undefined || versionOf(compared) === versionOf(voters)) return
  await journal.change((before) => ({
    ...before,
    voters: compared,
    offered: undefined,
    newerVoters: voters,
  }))
}
