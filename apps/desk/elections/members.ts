/**
 * Finds out which elections are the groups of a poll. Their uuids do not tell: any administrator can use
 * them.
 */
import {
  type ElectionRecord,
  type ElectionSummary,
  electorateUuid,
  MAX_ELECTORATES,
  pollIdIn,
  verifyPoll,
} from '../../../core/ledger/index.ts'
import type { NetworkCache } from '../network/network-cache.ts'

const READ_AT_ONCE = 8

/**
 * What the first `read` elections with the uuids of a poll prove. Drafts never change, so this stays true.
 */
interface Verdict {
  readonly read: number
  readonly members: readonly string[] | undefined
}

const verdicts = new WeakMap<NetworkCache, Map<string, Verdict>>()

/** Returns the uuids of the groups of a poll. Undefined unless the certified records prove a whole poll. */
export async function membersOf(town: NetworkCache, id: string): Promise<readonly string[] | undefined> {
  const known = verdicts.get(town)?.get(id)?.members
  return known ?? (await membersIn(town, id, uuidsOf((await town.elections()).value ?? [])))
}

/** Returns the uuids of those elections that are groups of verified polls. */
export async function membersAmong(
  town: NetworkCache,
  elections: readonly ElectionSummary[],
): Promise<ReadonlySet<string>> {
  const ids = new Set(elections.flatMap(({ uuid }) => pollIdIn(uuid) ?? []))
  const listed = uuidsOf(elections)
  const members = new Set<string>()
  // One at a time, so that thousands of false polls do not stand before the clerk's other reads.
  for (const id of ids) for (const uuid of (await membersIn(town, id, listed)) ?? []) members.add(uuid)
  return members
}

function uuidsOf(elections: readonly ElectionSummary[]): ReadonlySet<string> {
  return new Set(elections.map(({ uuid }) => uuid))
}

/** Reads the records again only if the list has a further election that could complete the poll. */
async function membersIn(
  town: NetworkCache,
  id: string,
  listed: ReadonlySet<string>,
): Promise<Verdict['members']> {
  const polls = verdicts.get(town) ?? new Map<string, Verdict>()
  verdicts.set(town, polls)
  const known = polls.get(id) ?? { read: 0, members: undefined }
  if (known.members !== undefined) return known.members
  if (known.read >= MAX_ELECTORATES || !listed.has(electorateUuid(id, known.read))) return undefined
  const records = await recordsOf(town, id, listed)
  const names = verifyPoll(town.trust.networkId, id, records)
  const isPoll = names.ok && (await hasOwnId(town, id, listed))
  if (isPoll === undefined) return undefined
  const members =
    names.ok && isPoll ? names.value.electorates.map((_, i) => electorateUuid(id, i)) : undefined
  polls.set(id, { read: records.length, members })
  return members
}

/**
 * Whether the id of a whole poll means that poll; undefined if that cannot be read now. The client decides
 * if an election has the id, too.
 */
async function hasOwnId(
  town: NetworkCache,
  id: string,
  listed: ReadonlySet<string>,
): Promise<boolean | undefined> {
  const { value, problem } = await town.election(id)
  if (value === undefined && problem === undefined && !listed.has(id)) return true
  const poll = await town.poll(id)
  if (poll.value !== undefined) return true
  return value !== undefined && poll.problem?.code === 'unknown-election' ? false : undefined
}

/** Reads the listed elections by number, up to the first that is missing. */
async function recordsOf(
  town: NetworkCache,
  id: string,
  listed: ReadonlySet<string>,
): Promise<readonly ElectionRecord[]> {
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
