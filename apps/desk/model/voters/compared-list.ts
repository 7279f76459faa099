/**
 * Remembers which list of voters a registrar used to check another registrar's roll. Once that roll is
 * accepted, the desk uses the remembered list. A newer list could assign different voter numbers to people
 * who share a name, and the wrong person would then be struck off.
 */
import { toHex } from '../../../../core/base/index.ts'
import type { ElectionFolder, StoredList } from '../../store/election.ts'
import { versionOf } from '../../store/json-file.ts'

/**
 * Stores the list of voters that was compared with a roll. Overwrites an earlier list for that roll only if
 * `replaces` is set.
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
