/** The page that lists the network's elections and this desk's drafts. */

import { fromHex } from '../../../../core/base/bytes.ts'
import {
  compact,
  countDistinct,
  flatMapAsync,
  mapAsync,
  sortBy,
  without,
} from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { checkedExchangesAmong } from '../../../../core/election/exchange/find-exchanges.ts'
import {
  awaitsCount,
  isBeforeCount,
  isUpcoming,
  takesBallots,
} from '../../../../core/ledger/record/status.ts'
import { isCorrectable } from '../../../office/acts/standing.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import { nameOf } from '../../../office/network/party-names.ts'
import type { ListedElection } from '../../../office/network/queries/members.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { requestsOf } from '../../../office/network/queries/requests.ts'
import { LIST_LENGTHS, REQUESTS_READ_MAX } from '../../limits.ts'
import { withLatestCopies } from '../../model/changes/listed.ts'
import { fetchPublishedPoll } from '../../model/groups.ts'
import {
  type ElectionListRow,
  entriesOf,
  findOldVotes,
  type GroupOutline,
  readListedGroups,
} from '../../model/listing.ts'
import { readPlace } from '../../model/members.ts'
import type { NetworkCache } from '../../model/network-cache.ts'
import { isAdministratorOf } from '../../model/tasks/correction.ts'
import { isToDo } from '../../model/tasks/index.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { type CurrentElection, voteTasks } from '../../model/tasks/vote.ts'
import { loadVote } from '../../model/vote.ts'
import { findDueLists } from '../../store/attendance.ts'
import { ElectionFolder, electionsIn } from '../../store/election.ts'
import { isGroupFolder } from '../../store/groups.ts'
import { oneOf } from '../../store/lists.ts'
import {
  actions,
  details,
  heading,
  link,
  linkButton,
  list,
  type PageContent,
  paragraph,
  remark,
  rowLink,
  stack,
  withLink,
} from '../frame/components.ts'
import { linkToPage, paragraphs } from '../frame/patterns.ts'
import { inZone, loadZones } from '../frame/subject.ts'
import { type DeskPage, type DeskPageRequest, linkTo } from '../page.ts'
import { linkParagraph } from '../parts.ts'
import { subjectOf } from './due.ts'
import { statusText } from './poll.ts'
import { addressOf, staleHtml } from './task-parts.ts'

export const electionsPage: DeskPage = {
  path: 'elections',
  show: async (request) => {
    const { texts, network, folder, now } = request
    const t = texts.elections
    const newest = oneOf(LIST_LENGTHS, request.query.newest) ?? 1
    const reading = await network!.elections(newest)
    const more =
      reading.omitted > 0 && LIST_LENGTHS.find((length) => length > Math.max(newest, reading.value!.length))
    const elections = await withoutExchanges(network!, reading.value ?? [])
    const published = await withLatestCopies(network!, elections)
    const outlines = await readListedGroups(network!, elections)
    const entries = entriesOf(published, outlines)
    const known = new Set([...uuidsOf([...elections, ...published]), ...entries.map(({ id }) => id)])

    const local = without(await electionsIn(folder), known)
    const old = reading.omitted > 0 ? await findOldVotes(folder, network!, local, known) : []
    const unfinished = old.map(({ id, name }) =>
      name === undefined ? undefined : drawRow(id, name, t.tasks['put-away']),
    )
    const unsent = without(
      local,
      old.map(({ id }) => id),
    )
    const drafts = await mapAsync(unsent, (uuid) => drawDraftRow(request, uuid))

    const authors = await loadAuthors(network!, published)
    const zones = await loadZones(
      request,
      entries.map(({ first }) => first.uuid),
    )
    const rowsIn = (belongs: (election: ListedElection) => boolean): readonly Html[] =>
      entries
        .filter(({ first }) => belongs(first))
        .map((entry) => drawEntry(inZone(request, zones.get(entry.first.uuid)), entry, authors))
    const groups: readonly (readonly [string, readonly (Html | undefined)[]])[] = [
      [t.groups.open, rowsIn(takesBallots)],
      [t.groups.held, rowsIn(awaitsCount)],
      [t.groups.coming, [...drafts, ...rowsIn(isUpcoming)]],
      [t.groups.over, [...rowsIn((one) => !isBeforeCount(one)).toReversed(), ...unfinished]],
    ]

    const due = await findDueLists(folder, now)
    const titleOf = (uuid: string): string =>
      (elections.find((one) => one.uuid === uuid) ?? old.find(({ id }) => id === uuid))?.name ?? t.unnamed
    const reminders = [
      ...(await drawReminders(request, elections, outlines)),
      ...due.map((uuid) =>
        withLink(
          texts.attendance.reminder({ election: titleOf(uuid) }),
          linkTo('attendance', uuid),
          texts.attendance.title,
        ),
      ),
    ]

    const shown = groups.filter(([, rows]) => rows.some(Boolean))
    return {
      title: t.title,
      notices: [
        {
          rank: 'act',
          when: reminders.length > 0,
          deadline: now,
          content: paragraphs(reminders),
        },
      ],
      body: [
        staleHtml(request, reading),
        actions(
          linkButton('new', t.new),
          linkButton('new-meeting', texts.meeting.new, 'secondary'),
          link('look', texts.look.town),
        ),
        shown.length === 0 && reading.problem === undefined && paragraph(t.none),
        shown.map(([title, rows]) => [heading(title), list(rows, 'tasks')]),
        typeof more === 'number' && linkParagraph(linkTo('elections', { newest: more }), t.earlier),
      ],
    }
  },
}

/** Names the most urgent task of each election in which a request concerns this registrar. */
async function drawReminders(
  request: DeskPageRequest,
  elections: readonly ListedElection[],
  outlines: ReadonlyMap<string, GroupOutline>,
): Promise<readonly Html[]> {
  const t = request.texts.elections
  return flatMapAsync(await loadBusyVotes(request, elections, outlines), async (vote) => {
    const { name, snapshot } = vote
    const task = voteTasks(vote).due.find(
      (one) =>
        one.correction ||
        one.request ||
        ['successor', 'too-few', 'finish-change', 'disposal-due'].includes(one.id) ||
        (one.id === 'voters' && snapshot.rolls.length > 0) ||
        (one.id === 'paper' && snapshot.files.paper?.step),
    )
    if (task === undefined) return []

    const subject = (await subjectOf(request, task.election, task)) ?? t.tasks[task.id]
    const label = html`${userText(name)} (${t.states[task.state === 'todo' ? 'todo' : 'awaited']}):`
    // Without a list of voters, a registrar can do nothing else.
    const address = task.id === 'voters' && !task.correction && addressOf(task.election, task)
    return [withLink(label, address || linkTo('election', vote.voteId), subject)]
  })
}

/** Loads this clerk's votes that can have requests. Those with files at this desk take precedence. */
async function loadBusyVotes(
  desk: DeskPageRequest,
  elections: readonly ListedElection[],
  outlines: ReadonlyMap<string, GroupOutline>,
): Promise<readonly CurrentElection[]> {
  const folders = new Set(await electionsIn(desk.folder))
  const isOwn = ({ uuid }: ListedElection): boolean =>
    folders.has(uuid) || folders.has(outlines.get(uuid)?.id ?? '')
  const rank = (one: ListedElection): number =>
    2 * Number(isOwn(one) && isBeforeCount(one)) + Number(isOwn(one) || isBeforeCount(one))
  const newest = sortBy(elections, rank).slice(-REQUESTS_READ_MAX)
  const members = await desk.network!.knownMembers(uuidsOf(newest))
  const busy = members.filter(
    (one) => isBeforeCount(one) || isCorrectable(one, desk.now) || requestsOf([one], desk.now).length > 0,
  )

  const loaded = new Map<string, CurrentElection | undefined>()
  const load = async (uuid: string): Promise<void> => {
    const { group, voteId = uuid } = (await readPlace(desk.network!, uuid)).value ?? {}
    const id = group?.roster?.uuid ?? voteId
    if (!loaded.has(id)) loaded.set(id, await loadVote(desk, id))
  }
  // An election whose folder cannot be read must not hide the others. Its own page reports the fault.
  const scheduled = (await desk.network!.scheduledDisposals()).filter((one) => !one.isExchange)
  for (const { uuid } of [...busy, ...scheduled]) await load(uuid).catch(ignoreError)
  const isConcerned = ({ snapshot, corrections }: CurrentElection): boolean =>
    isRegistrar(snapshot) ||
    isToDo(snapshot, 'disposal-due') ||
    corrections.some(({ original }) => isAdministratorOf(original, snapshot))
  return compact([...loaded.values()]).filter(isConcerned)
}

/** Removes exchanges from the list, because an exchange appears as a task of its main election. */
async function withoutExchanges(
  network: NetworkCache,
  elections: readonly ListedElection[],
): Promise<readonly ListedElection[]> {
  const administrators = elections.map(({ administrator }) => administrator)
  const hasSafeguards = elections.every((one) => one.hasSafeguards)
  const exchanges = await checkedExchangesAmong(
    { elections, administrators, hasSafeguards },
    async (uuid) => (await network.member(uuid))?.questions,
  )
  return elections.filter(({ uuid }) => !exchanges.has(uuid))
}

/**
 * Returns the administrator's name for each election, keyed by uuid. The list shows these names because one
 * administrator can copy another's draft. Returns an empty map if all elections have the same administrator.
 */
async function loadAuthors(
  network: NetworkCache,
  elections: readonly ListedElection[],
): Promise<ReadonlyMap<string, string>> {
  if (countDistinct(elections, ({ administrator }) => administrator) < 2) return new Map()
  const offices = await network.knownOffices()
  return new Map(
    elections.map((one) => [one.uuid, nameOf(offices, 'administrator', fromHex(one.administrator)!)]),
  )
}

async function drawDraftRow(
  { texts, folder, network, now }: DeskPageRequest,
  uuid: string,
): Promise<Html | undefined> {
  const election = new ElectionFolder(folder, uuid)
  // A registrar's desk can have files for an election that was drafted elsewhere. Such an election gets no
  // row here. Nor does a group's election, because it appears under its poll.
  if (isGroupFolder(election) || !election.hasDraft) return undefined
  if ((await fetchPublishedPoll(election, network!)) !== undefined) return undefined

  const { name, corrects } = await election.draft.read()
  // A correction is a task of its vote. If it can no longer be published, the clerk must find it to delete it.
  if (corrects !== undefined) {
    const original = await network!.member(corrects)
    if ((original && isCorrectable(original, now)) || (await network!.member(uuid))) return undefined
    return rowLink(linkTo('correction', uuid), userText(name), texts.elections.isDraft)
  }
  return drawRow(uuid, name || texts.elections.unnamed, texts.elections.isDraft)
}

function drawEntry(
  { texts }: DeskPageRequest,
  { id, name, first, electorates = [] }: ElectionListRow,
  authors: ReadonlyMap<string, string>,
): Html {
  const links = list(electorates.map((one) => linkToPage('election', one.uuid, userText(one.name))))
  const more =
    electorates.length > 0 && details(texts.elections.groupsOf({ count: electorates.length }), links)
  const author = authors.get(first.uuid)
  const by = author && remark(html`${texts.keys.offices.administrator}: ${userText(author)}`)
  return drawRow(id, name, statusText(texts, first), [by, more])
}

function drawRow(uuid: string, name: string, about: string, more?: PageContent): Html {
  return stack([rowLink(linkTo('election', uuid), userText(name), about), more])
}
