/**
 * Finds the elections that make up a poll: one for each group of voters. An election's uuid does not prove
 * that the election belongs to a poll, because any administrator can choose any uuid.
 */
import {
  type ElectionRecord,
  type ElectionSummary,
  electorateUuid,
  isPollId,
  MAX_ELECTORATES,
  pollIdIn,
  verifyPoll,
} from '../../../core/ledger/index.ts'
import type { ElectionListEntry, NetworkCache } from './network-cache.ts'

const READ_AT_ONCE = 8

/**
 * The result of checking whether a poll is complete. `read` is the number of the poll's elections that were
 * checked. The result can be cached, because published drafts never change.
 */
interface Verdict {
  readonly read: number
  readonly members: readonly string[] | undefined
}

const verdicts = new WeakMap<NetworkCache, Map<string, Verdict>>()

/**
 * Returns the uuids of a poll's elections. Returns undefined if the network lacks one of them, or if they do
 * not match the poll's id.
 */
export async function membersOf(network: NetworkCache, id: string): Promise<readonly string[] | undefined> {
  const known = verdicts.get(network)?.get(id)?.members
  return known ?? (await membersIn(network, id, uuidsOf(await listWithPoll(network, id))))
}

/** Returns a list that has the elections of a poll. Only an old poll needs the whole list. */
export async function listWithPoll(network: NetworkCache, id: string): Promise<readonly ElectionListEntry[]> {
  const { value = [], omitted } = await network.elections()
  const first = electorateUuid(id, 0)
  const isOld =
    omitted > 0 && isPollId(id) && !uuidsOf(value).has(first) && (await network.election(first)).value
  return isOld ? ((await network.elections(Number.POSITIVE_INFINITY)).value ?? []) : value
}

/** Returns the uuids of those `elections` that belong to a verified poll. */
export async function membersAmong(
  network: NetworkCache,
  elections: readonly ElectionSummary[],
): Promise<ReadonlySet<string>> {
  const ids = new Set(elections.flatMap(({ uuid }) => pollIdIn(uuid) ?? []))
  const listed = uuidsOf(elections)
  const members = new Set<string>()
  // Check one poll at a time, so that thousands of forged polls do not delay the clerk's other reads.
  for (const id of ids) for (const uuid of (await membersIn(network, id, listed)) ?? []) members.add(uuid)
  return members
}

function uuidsOf(elections: readonly ElectionSummary[]): ReadonlySet<string> {
  return new Set(elections.map(({ uuid }) => uuid))
}

/**
 * Verifies a poll and returns the uuids of its elections. A failed check is repeated only after the first
 * missing election has appeared in `listed`, because the poll might then be complete.
 */
async function membersIn(
  network: NetworkCache,
  id: string,
  listed: ReadonlySet<string>,
): Promise<Verdict['members']> {
  const polls = verdicts.get(network) ?? new Map<string, Verdict>()
  verdicts.set(network, polls)
  const known = polls.get(id) ?? { read: 0, members: undefined }
  if (known.members !== undefined) return known.members
  if (known.read >= MAX_ELECTORATES || !listed.has(electorateUuid(id, known.read))) return undefined
  const records = await recordsOf(network, id, listed)
  const names = verifyPoll(network.trust.networkId, id, records)
  const isPoll = names.ok && (await hasOwnId(network, id, listed))
  if (isPoll === undefined) return undefined
  const members =
    names.ok && isPoll ? names.value.electorates.map((_, i) => electorateUuid(id, i)) : undefined
  polls.set(id, { read: records.length, members })
  return members
}

/**
 * Whether `id` refers to the poll, which the caller has found to be complete. Returns undefined if the
 * network does not answer. If an ordinary election has the same id, the network client decides which of the
 * two the id refers to.
 */
async function hasOwnId(
  network: NetworkCache,
  id: string,
  listed: ReadonlySet<string>,
): Promise<boolean | undefined> {
  const { value, problem } = await network.election(id)
  if (value === undefined && problem === undefined && !listed.has(id)) return true
  const poll = await network.poll(id)
  if (poll.value !== undefined) return true
  return value !== undefined && poll.problem?.code === 'unknown-election' ? false : undefined
}

/**
 * Reads the records of a poll's elections in the order of their numbers, and stops at the first missing one.
 */
async function recordsOf(
  network: NetworkCache,
  id: string,
  listed: ReadonlySet<string>,
): Promise<readonly ElectionRecord[]> {
  const records: ElectionRecord[] = []
  while (records.length < MAX_ELECTORATES) {
    const uuids = Array.from({ length: READ_AT_ONCE }, (_, i) => electorateUuid(id, records.length + i))
    const reads = await Promise.all(
      uuids.map((uuid) => (listed.has(uuid) ? network.election(uuid) : undefined)),
    )
    for (const read of reads) {
      if (read?.value === undefined) return records
      records.push(read.value.record)
    }
  }
  return records
}
