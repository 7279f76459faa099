/**
 * The list of voters with which a registrar has compared another registrar's roll. Once that roll is
 * accepted, this list counts. A newer one can give namesakes other numbers, and a strike would then hit the
 * wrong one.
 */
import { toHex } from '../../../core/base/index.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'
import { versionOf } from '../folder/json-file.ts'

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
    newerVoters: voters,
  }))
}
