/** Finds out which elections are the groups of a poll. Their uuids do not tell: any administrator can use them. */
import {
  type ElectionRecord,
  type ElectionSummary,
  electorateUuid,
  MAX_ELECTORATES,
  pollIdIn,
  verifyPoll,
} from '../../ledger/index.ts'
import type { Town } from '../network/town.ts'

const READ_AT_ONCE = 8

/** The groups of a verified poll never change, so they are read only once. */
const verified = new WeakMap<Town, Map<string, readonly string[]>>()

/** Returns the uuids of the groups of a poll. Undefined unless the certified records prove a whole poll. */
export async function membersOf(town: Town, id: string): Promise<readonly string[] | undefined> {
  const polls = verified.get(town) ?? new Map<string, readonly string[]>()
  verified.set(town, polls)
  if (polls.has(id)) return polls.get(id)
  const names = verifyPoll(town.trust.networkId, id, await recordsOf(town, id))
  if (!names.ok) return undefined
  const members = names.value.electorates.map((_, number) => electorateUuid(id, number))
  polls.set(id, members)
  return members
}

/** Returns the uuids of those elections that are groups of verified polls. */
export async function membersAmong(
  town: Town,
  elections: readonly ElectionSummary[],
): Promise<ReadonlySet<string>> {
  const ids = new Set(elections.flatMap(({ uuid }) => pollIdIn(uuid) ?? []))
  const members = await Promise.all([...ids].map((id) => membersOf(town, id)))
  return new Set(members.flatMap((uuids) => uuids ?? []))
}

/** Reads the listed elections by number, up to the first that is missing. */
async function recordsOf(town: Town, id: string): Promise<readonly ElectionRecord[]> {
  const listed = new Set((await town.elections()).value?.map(({ uuid }) => uuid))
  const records: ElectionRecord[] = []
  while (records.length < MAX_ELECTORATES) {
    const uuids = Array.from({ length: READ_AT_ONCE }, (_, i) => electorateUuid(id, records.length + i))
    const reads = await Promise.all(uuids.map((uuid) => (listed.has(uuid) ? town.election(uuid) : undefined)))
    for (const read of reads) {
      if (read?.value === undefined) return records
      records.push(read.value.record)
    }
  }
  return records
}
