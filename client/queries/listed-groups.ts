/**
 * Finds the polls and series in a list of elections. Summaries cannot prove that a poll is genuine or
 * complete, because its id covers the questions. Only the reader in `group.ts` does.
 */

import { appendTo, indexBy } from '../../core/base/collections.ts'
import { collect } from '../../core/base/lists.ts'
import { MAX_ELECTORATES } from '../../core/ledger/limits.ts'
import type { ElectionSummary } from '../../core/ledger/proofs/outline.ts'
import { electorateUuid, isIdTaken } from '../../core/ledger/record/poll.ts'
import { pollIdIn, SEPARATOR } from '../../core/ledger/record/poll-id.ts'
import { seriesIdIn } from '../../core/ledger/record/series.ts'

export interface ListedGroup {
  readonly id: string
  /** The poll's name. Missing for a series, whose name is only in the records of its members. */
  readonly pollName?: string
  /** The uuids of the members as first drafted. */
  readonly members: readonly string[]
  /** The uuids of the corrected copies that hold or held the place of a member. */
  readonly copies: readonly string[]
}

interface ElectionList {
  /** In the order in which they were drafted. */
  readonly elections: readonly ElectionSummary[]
  /** The key of each election's administrator, in the same order. */
  readonly administrators: readonly string[]
}

/**
 * Returns the polls in a list. Elections are one poll if they have the same administrator, times and poll
 * name, and if their uuids are numbered from 0 without a gap.
 */
export function pollsAmong({ elections, administrators }: ElectionList): readonly ListedGroup[] {
  const positions = new Map(elections.map(({ uuid }, position) => [uuid, position]))
  const byUuid = indexBy(elections, (election) => election.uuid)
  const terms = new Map<string, string>()
  for (const [i, { uuid, name, opensAt, closesAt }] of elections.entries())
    if (pollIdIn(uuid) !== undefined && name.includes(SEPARATOR))
      terms.set(uuid, JSON.stringify([administrators[i], opensAt, closesAt, pollNameIn(name)]))

  return elections.flatMap(({ uuid, name, ending }) => {
    const id = pollIdIn(uuid)
    if (id === undefined || uuid !== electorateUuid(id, 0) || !terms.has(uuid)) return []
    const members: string[] = []
    for (let i = 0; i < MAX_ELECTORATES && terms.get(electorateUuid(id, i)) === terms.get(uuid); i++)
      members.push(electorateUuid(id, i))
    const drafted = collect(members, (member) => positions.get(member))
    if (members.length < 2 || isIdTaken(positions.get(id), drafted)) return []

    // A copy holds an electorate's place only if the ledger has marked the poll as complete.
    const copies = ending?.electorates === undefined ? [] : copiesOf(members, byUuid)
    return { id, pollName: pollNameIn(name), members, copies }
  })
}

/** Returns the series that the uuids in a list name. Before protocol version 4, any election could name one. */
export function seriesAmong({ elections }: Pick<ElectionList, 'elections'>): readonly ListedGroup[] {
  const byUuid = indexBy(elections, (election) => election.uuid)
  const series = new Map<string, string[]>()
  for (const { uuid } of elections) {
    const id = seriesIdIn(uuid)
    if (id !== undefined) appendTo(series, id, uuid)
  }
  return [...series].map(([id, members]) => ({ id, members, copies: copiesOf(members, byUuid) }))
}

function copiesOf(uuids: readonly string[], byUuid: ReadonlyMap<string, ElectionSummary>): readonly string[] {
  const copies = collect(uuids, (uuid) => byUuid.get(uuid)?.course?.successor)
  return copies.length === 0 ? [] : [...copies, ...copiesOf(copies, byUuid)]
}

function pollNameIn(electionName: string): string {
  return electionName.slice(0, electionName.lastIndexOf(SEPARATOR))
}
