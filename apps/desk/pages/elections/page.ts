/** The page that lists the network's elections and this desk's drafts. */

import { fromHex } from '../../../../core/base/index.ts'
import { checkedExchangesAmong } from '../../../../core/election/internal.ts'
import {
  type ElectionSummary,
  isBeforeCount,
  isSeriesId,
  isUnderWay,
  isUpcoming,
  pollIdIn,
  seriesIdIn,
} from '../../../../core/ledger/index.ts'
import { type Html, html, userText } from '../../../office/html.ts'
import { foundersOf, nameOf } from '../../../office/names.ts'
import { REQUESTS_READ_MAX } from '../../limits.ts'
import type { Listed, NetworkCache } from '../../model/network-cache.ts'
import { membersAmong } from '../../model/polls.ts'
import { isAsked } from '../../model/tasks/changes.ts'
import { dueLists } from '../../store/attendance.ts'
import { ElectionFolder, electionsIn } from '../../store/election.ts'
import { heldOffices } from '../../store/keys.ts'
import { publishedPoll } from '../draft/groups.ts'
import {
  actions,
  type Content,
  details,
  heading,
  link,
  linkButton,
  list,
  panel,
  paragraph,
  remark,
  reminder,
  rowLink,
  stack,
  withLink,
} from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'
import { inZone, zonesOf } from '../frame/subject.ts'
import { withoutMotions } from '../meeting/entries.ts'
import { linkTo, type Page, type PageRequest } from '../page.ts'
import { withPapersJoined } from '../series/entries.ts'
import { entriesOf, type ListedElection, statusText } from './poll.ts'

export const electionsPage: Page = {
  path: 'elections',
  show: async (request) => {
    const { texts, network, folder, now } = request
    const t = texts.elections
    const reading = await network!.elections()
    const published = await withoutExchanges(network!, reading.value ?? [])
    const known = new Set(published.map(({ uuid }) => uuid))
    const local = (await electionsIn(folder)).filter((uuid) => !known.has(uuid))
    const entries = await withPapersJoined(
      network!,
      await withoutMotions(network!, entriesOf(published, await membersAmong(network!, published))),
    )
    const drafts = await Promise.all(local.map((uuid) => draftRow(request, uuid)))
    const authors = await authorsOf(network!, published)
    const zones = await zonesOf(
      request,
      entries.map(({ first }) => first.uuid),
    )
    const rowsIn = (belongs: (election: ElectionSummary) => boolean): readonly Html[] =>
      entries
        .filter(({ first }) => belongs(first))
        .map((entry) => row(inZone(request, zones.get(entry.first.uuid)), entry, authors))
    const groups: readonly (readonly [string, readonly (Html | undefined)[]])[] = [
      [t.groups.open, rowsIn(isUnderWay)],
      [t.groups.coming, [...drafts, ...rowsIn(isUpcoming)]],
      [t.groups.over, rowsIn((one) => !isBeforeCount(one))],
    ]
    const due = await dueLists(folder, now)
    const titleOf = (uuid: string): string => published.find((one) => one.uuid === uuid)?.name ?? t.unnamed
    const shown = groups.filter(([, rows]) => rows.some((one) => one !== undefined))
    return {
      title: t.title,
      body: [
        reading.problem &&
          panel(
            reading.readAt ? t.asOf({ time: formatOf(texts).recentTime(reading.readAt, now) }) : t.ownFiles,
          ),
        await requestReminders(request, published),
        due.map((uuid) =>
          reminder(
            withLink(
              texts.attendance.reminder({ election: titleOf(uuid) }),
              linkTo('attendance', { election: uuid }),
              texts.attendance.title,
            ),
          ),
        ),
        actions(
          linkButton('new', t.new),
          linkButton('new-meeting', texts.meeting.new, 'secondary'),
          link('look', texts.look.title),
        ),
        shown.length === 0 && reading.problem === undefined && paragraph(t.none),
        shown.map(([title, rows]) => stack([heading(title), list(rows, 'tasks')])),
      ],
    }
  },
}

/** Draws a reminder for each election of this desk in which a request waits for the clerk's signature. */
async function requestReminders(
  { texts, network, folder, now }: PageRequest,
  all: readonly Listed[],
): Promise<Content> {
  const registrar = (await heldOffices(folder)).find(({ office }) => office === 'registrar')
  if (registrar === undefined) return undefined
  const own = new Set(await electionsIn(folder))
  const live = all
    .filter((one) => one.hasSafeguards && isBeforeCount(one))
    .filter(({ uuid }) => own.has(uuid) || own.has(seriesIdIn(uuid) ?? ''))
  const rows = live.slice(-REQUESTS_READ_MAX).map(async ({ uuid, name }) => {
    const { value } = await network!.election(uuid)
    if (value === undefined || !isAsked([value.record], registrar.publicKey, now)) return undefined
    return reminder(withLink(texts.plans.asked, linkTo('changes', { election: uuid }), userText(name)))
  })
  return Promise.all(rows)
}

/** Removes exchanges from the list, because an exchange appears as a task of its main election. */
async function withoutExchanges(network: NetworkCache, all: readonly Listed[]): Promise<readonly Listed[]> {
  const administrators = all.map(({ administrator }) => administrator)
  const hasSafeguards = all.every((one) => one.hasSafeguards)
  const exchanges = await checkedExchangesAmong(
    { elections: all, administrators, hasSafeguards },
    async (uuid) => (await network.election(uuid)).value?.record.draft.questions,
  )
  return all.filter(({ uuid }) => !exchanges.has(uuid))
}

/**
 * Returns the administrator's name for each election, keyed by uuid. The list shows these names because one
 * administrator can copy another's draft. Returns an empty map if all elections have the same administrator.
 */
async function authorsOf(
  network: NetworkCache,
  all: readonly Listed[],
): Promise<ReadonlyMap<string, string>> {
  if (new Set(all.map(({ administrator }) => administrator)).size < 2) return new Map()
  const offices = (await network.offices()).value ?? foundersOf(network.trust)
  return new Map(all.map((one) => [one.uuid, nameOf(offices, 'administrator', fromHex(one.administrator)!)]))
}

async function draftRow({ texts, folder, network }: PageRequest, uuid: string): Promise<Html | undefined> {
  const election = new ElectionFolder(folder, uuid)
  // A registrar's desk can have files for an election that was drafted elsewhere. Such an election gets no
  // row here. Nor does a group's election, because it appears under its poll.
  if (pollIdIn(uuid) !== undefined || isSeriesId(uuid) || !(await election.hasDraft())) return undefined
  if ((await publishedPoll(election, network!)) !== undefined) return undefined
  const { name } = await election.draft.read()
  return rowOf(uuid, name || texts.elections.unnamed, texts.elections.isDraft)
}

function row(
  { texts }: PageRequest,
  { id, name, first, groups }: ListedElection,
  authors: ReadonlyMap<string, string>,
): Html {
  const links = list(
    groups.map((group) => link(linkTo('election', { election: group.election.uuid }), userText(group.name))),
  )
  const more =
    groups.length === 0 ? undefined : details(texts.elections.groupsOf({ count: groups.length }), links)
  const author = authors.get(first.uuid)
  const by = author && remark(html`${texts.keys.offices.administrator}: ${userText(author)}`)
  return rowOf(id, name, statusText(texts, first), [by, more])
}

function rowOf(uuid: string, name: string, about: string, more?: Content): Html {
  return stack([rowLink(linkTo('election', { election: uuid }), userText(name), about), more])
}
