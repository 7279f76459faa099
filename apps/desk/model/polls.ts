// OLD-91: use `network.group(id)`, and delete this file.
import type { NetworkCache } from './network-cache.ts'

export async function membersOf(network: NetworkCache, id: string): Promise<readonly string[] | undefined> {
  const { value } = await network.group(id)
  return value?.kind === 'poll'
    ? value.members.map(({ read, corrected }) => (corrected[0] ?? read).record.draft.uuid)
    : undefined
}
