/** Turns the list of elections into that of votes, in which a poll or a series is one entry. */

import { appendTo, setOf } from '../../core/base/collections.ts'
import { exchangesAmong } from '../../core/election/exchange/find-exchanges.ts'
import type { ElectionSeries } from '../../core/election/rules/provisions.ts'
import type { ElectionSummary } from '../../core/ledger/proofs/outline.ts'
import { closingOf } from '../../core/ledger/record/course.ts'
import { membershipOf, memberUuid, seriesIdIn } from '../../core/ledger/record/series.ts'
import { type ElectionStatus, isDraft, statusOf } from '../../core/ledger/record/status.ts'
import { asResult, unlessUnknown } from '../error.ts'
import { followCopies, type GroupSource, readOriginals } from '../queries/group.ts'
import { type ListedGroup, pollsAmong, seriesAmong } from '../queries/listed-groups.ts'

/** The parts of the list, from top to bottom. */
export const LIST_PARTS = [
  'open',
  'held',
  'closed',
  'counting',
  'tallied',
  'coming',
  'meetings',
  'cancelled',
  'failed',
  'abandoned',
] as const

type Group = (typeof LIST_PARTS)[number]

const GROUPS: Readonly<Record<ElectionStatus, Group>> = {
  draft: 'coming',
  frozen: 'coming',
  open: 'open',
  'on-hold': 'held',
  closed: 'closed',
  sorting: 'counting',
  decrypting: 'counting',
  tallied: 'tallied',
  declared: 'tallied',
  failed: 'failed',
  cancelled: 'cancelled',
  abandoned: 'abandoned',
}

export interface Listed {
  readonly elections: readonly ElectionSummary[]
  /** The key of each election's administrator, in the same order as `elections`. */
  readonly administrators: readonly string[]
  /**
   * Maps each exchange's uuid to the uuid of its election. If this map is absent, exchanges and elections are
   * matched by their uuids alone.
   */
  readonly exchanges?: ReadonlyMap<string, string>
  /** The certified series, by id. */
  readonly series?: ReadonlyMap<string, ElectionSeries>
}

/** One row of the list: an election, a poll or a series. */
export interface ListedVote {
  readonly id: string
  readonly name: string
  readonly group: Group
  /** The election whose state and times the entry shows. */
  readonly leading: ElectionSummary
  /** The names of the ballot papers. */
  readonly papers?: readonly string[]
  readonly electorates: number
  /** The uuids of the exchanges that produce this election's roll. */
  readonly exchanges: readonly string[]
}

/** Returns the entries, newest first. An exchange is part of its election's entry. */
export function listEntries(listed: Listed): readonly ListedVote[] {
  const { elections, administrators } = listed
  const series = seriesAmong(listed).filter(({ id }) => listed.series?.has(id))
  const groups = new Map<string, ListedGroup>()
  for (const listedGroup of [...series, ...pollsAmong(listed)])
    for (const uuid of [...listedGroup.members, ...listedGroup.copies]) groups.set(uuid, listedGroup)

  const byId = new Map<string, ElectionSummary[]>()
  const uuids = elections.map(({ uuid }) => uuid)
  const exchanges = [...(listed.exchanges ?? exchangesAmong(uuids, administrators))]
  const hidden = setOf(exchanges, ([exchange]) => exchange)
  for (const election of elections.filter(({ uuid }) => !hidden.has(uuid))) {
    // The prefix prevents a clash with an ordinary election whose uuid equals the id of a poll or series.
    const listedGroup = groups.get(election.uuid)
    const key = listedGroup === undefined ? election.uuid : `all ${listedGroup.id}`
    appendTo(byId, key, election)
  }

  return [...byId.values()]
    .map((elections): ListedVote => {
      const leading = chooseLeading(elections)
      const { uuid, name } = leading
      const ownExchanges = exchanges.flatMap(([exchange, of]) =>
        elections.some((member) => member.uuid === of) ? [exchange] : [],
      )
      const entry = {
        id: uuid,
        name,
        group: groupOf(leading),
        leading,
        electorates: 1,
        exchanges: ownExchanges,
      }

      const listedGroup = groups.get(uuid)
      if (listedGroup === undefined) return entry
      const { id, pollName, members } = listedGroup
      if (pollName !== undefined) return { ...entry, id, name: pollName, electorates: members.length }
      const series = listed.series!.get(id)!
      if (series.kind === 'papers') return { ...entry, id, name: series.name, papers: series.papers }
      return { ...entry, id, name: series.name, group: entry.group === 'open' ? 'open' : 'meetings' }
    })
    .reverse()
}

function groupOf(election: ElectionSummary): Group {
  return GROUPS[statusOf(election)]
}

const ORDER: readonly Group[] = [
  'open',
  'held',
  'closed',
  'counting',
  'coming',
  'tallied',
  'cancelled',
  'failed',
  'abandoned',
]

/** Returns the election whose state comes first in `ORDER`; among those an undeclared one, and the last to close. */
function chooseLeading(elections: readonly ElectionSummary[]): ElectionSummary {
  const rank = (election: ElectionSummary): number =>
    2 * ORDER.indexOf(groupOf(election)) + Number(statusOf(election) === 'declared')
  return [...elections].sort((one, other) => rank(one) - rank(other) || closingOf(other) - closingOf(one))[0]!
}

const READ_AT_ONCE = 8

/** Adds each new series to `knownSeries`. If a read fails, the list shows the members one by one. */
export async function fetchNewSeries(
  client: Pick<GroupSource, 'election'>,
  elections: readonly ElectionSummary[],
  knownSeries: Map<string, ElectionSeries>,
): Promise<void> {
  const firsts = elections.filter(({ uuid }) => {
    const id = seriesIdIn(uuid)
    return id !== undefined && !knownSeries.has(id) && uuid === memberUuid(id, 0)
  })
  while (firsts.length > 0) {
    const reads = firsts.splice(0, READ_AT_ONCE).map(({ uuid }) => asResult(client.election(uuid)))
    for (const read of await Promise.all(reads)) {
      const member = read.ok ? membershipOf(read.value.record) : undefined
      if (member !== undefined) knownSeries.set(member.id, member.series)
    }
  }
}

/**
 * Returns the id of the screen to which an address leads: a ballot paper's series, or an election's latest copy.
 * A draft keeps its own screen, on which registrars read it, and so does a copy without a place.
 */
export async function fetchShownId(
  { client }: { readonly client: Pick<GroupSource, 'election'> },
  id: string,
): Promise<string> {
  const named = id === '' ? undefined : await unlessUnknown(client.election(id))
  if (named === undefined || isDraft(named.record)) return id

  const originals = await readOriginals(client, named.record)
  const { corrected, read } = await followCopies(client, originals[0] ?? named)
  if (![...corrected, read].some(({ record }) => record.draft.uuid === id)) return id

  const member = membershipOf((originals[0] ?? named).record)
  return member?.series.kind === 'papers' ? member.id : read.record.draft.uuid
}
