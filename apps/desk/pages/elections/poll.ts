/**
 * Shows a poll, in which several groups of voters answer the same questions. A poll has one entry in the list
 * of elections, and a page that links to each group's tasks.
 */

import { groupBy } from '../../../../core/base/index.ts'
import {
  awaitsCount,
  closingOf,
  type ElectionRecord,
  type ElectionStatus,
  type ElectionSummary,
  hasResult,
  isUpcoming,
  pollIdIn,
  statusOf,
  takesBallots,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, userText } from '../../../office/format/html.ts'
import { withLatestCopies } from '../../model/changes/listed.ts'
import type { ElectionListEntry } from '../../model/network-cache.ts'
import { listWithPoll, membersOf } from '../../model/polls.ts'
import { voteTasks } from '../../model/tasks/vote.ts'
import { loadVote } from '../../model/vote.ts'
import { copyLink } from '../draft/links.ts'
import { linkButton, list, paragraph, rowLink } from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'
import { about, fetchZone } from '../frame/subject.ts'
import { type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'

/**
 * Maximum number of groups for which a poll's page shows the next task. A larger poll shows only each group's
 * status.
 */
const GROUPS_READ_MAX = 24

/** An entry in the list of elections: one election, or all elections of a poll. */
export interface ElectionListRow {
  /** The uuid of the election or the id of the poll. */
  readonly id: string
  readonly name: string
  /** The election whose status the entry shows. For a poll, this is an open election if there is one. */
  readonly first: ElectionSummary
  /** The groups of a poll; empty for an ordinary election. */
  readonly groups: readonly Group[]
}

interface Group {
  readonly name: string
  readonly election: ElectionSummary
}

/** A poll shows the group whose status has the lowest number. */
const ORDER: Readonly<Record<ElectionStatus, number>> = {
  open: 0,
  'on-hold': 1,
  closed: 1,
  draft: 2,
  frozen: 3,
  sorting: 4,
  decrypting: 5,
  tallied: 6,
  declared: 7,
  cancelled: 8,
  abandoned: 8,
  failed: 8,
}

/**
 * Returns the entries for the list of elections, in the network's order. All elections of a poll share one
 * entry. `members` holds the uuids of the elections that belong to a verified poll.
 */
export function entriesOf(
  elections: readonly ElectionSummary[],
  members: ReadonlySet<string>,
): readonly ElectionListRow[] {
  // The prefix keeps a poll apart from an ordinary election whose uuid equals the poll's id.
  const byId = groupBy(elections, ({ uuid }) => (members.has(uuid) ? `poll ${pollIdIn(uuid)}` : uuid))
  return [...byId.values()].map((all): ElectionListRow => {
    const first = all.toSorted((a, b) => ORDER[statusOf(a)] - ORDER[statusOf(b)])[0]!
    if (all.length === 1) return { id: first.uuid, name: first.name, first, groups: [] }
    const name = first.name.split(': ').slice(0, -1).join(': ')
    const groups = all
      .toSorted((a, b) => (a.uuid < b.uuid ? -1 : 1))
      .map((election) => ({ name: election.name.slice(name.length + 2), election }))
    return { id: pollIdIn(first.uuid)!, name, first, groups }
  })
}

/** Says when voting begins, ends or ended, or that the election was abandoned. */
export function statusText(texts: Texts, known: ElectionSummary | ElectionRecord): string {
  const election = 'draft' in known ? { ...known, ...known.draft } : known
  const { opensAt, course } = election
  const closesAt = closingOf(election)
  const t = texts.elections
  const status = statusOf(election)
  if (status === 'cancelled' || status === 'abandoned' || status === 'failed') return t[status]
  if (awaitsCount(election)) return t.obstacles.held
  if (course?.awaitsOpening) return t.byHand
  if (isUpcoming(election)) return t.from({ time: formatOf(texts).time(opensAt) })
  return takesBallots(election)
    ? t.until({ time: formatOf(texts).time(closesAt) })
    : t.ended({ time: formatOf(texts).time(closesAt) })
}

/** Returns the page of a poll; undefined if the network has none with this id. */
export async function pollScreen(request: DeskPageRequest, id: string): Promise<DeskScreen | undefined> {
  const { network } = request
  const elections = await withLatestCopies(network!, await listWithPoll(network!, id))
  const members = new Set(await membersOf(network!, id))
  const entry = entriesOf(elections, members).find((one) => one.id === id && one.groups.length > 0)
  if (entry === undefined) return undefined
  const subject = { name: entry.name, timeZone: await fetchZone(request, entry.first.uuid) }
  return about(request, subject, (local) => groupsScreen(local, entry, elections))
}

async function groupsScreen(
  request: DeskPageRequest,
  entry: ElectionListRow,
  elections: readonly ElectionListEntry[],
): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.elections
  const { id, name, groups } = entry
  const isRead = groups.length <= GROUPS_READ_MAX
  const rows = await Promise.all(
    groups.map(async (group) =>
      groupRow(group, (isRead && (await nextTask(request, group))) || statusText(texts, group.election)),
    ),
  )
  return {
    title: name,
    back: ['elections', t.title],
    body: [
      paragraph(t.pollStory({ count: groups.length })),
      list(rows, 'tasks'),
      elections.some(({ hasSafeguards }) => hasSafeguards) &&
        paragraph(
          linkButton(linkTo('changes', { election: entry.first.uuid }), texts.plans.title, 'secondary'),
        ),
      groups.some(({ election }) => hasResult(election)) &&
        paragraph(linkButton(linkTo('poll-result', { poll: id }), texts.afterwards.result.ofAll)),
      paragraph(copyLink(texts, id)),
    ],
  }
}

function groupRow({ name, election }: Group, about: string): Html {
  return rowLink(linkTo('election', { election: election.uuid }), userText(name), about)
}

async function nextTask(request: DeskPageRequest, { election: summary }: Group): Promise<string | undefined> {
  const vote = await loadVote(request, summary.uuid)
  const [next] = vote ? voteTasks(vote).due : []
  const t = request.texts.elections
  return next && `${next.state === 'todo' ? t.next : t.states.awaited}: ${t.tasks[next.id]}`
}
