/** The elections of the network and of this desk. */
import { fromHex } from '../../../core/base/index.ts'
import { checkedExchangesAmong } from '../../../core/election/any/index.ts'
import { type ElectionSummary, pollIdIn } from '../../../core/ledger/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { foundersOf, nameOf } from '../../office/names.ts'
import { publishedPoll } from '../draft/groups.ts'
import { ElectionFolder, electionsIn } from '../folder/election.ts'
import { formatOf } from '../format.ts'
import type { Listed, NetworkCache } from '../network/network-cache.ts'
import { linkTo, type Page, type Visit } from '../page.ts'
import { dueLists } from '../polling/attendance-file.ts'
import { membersAmong } from './members.ts'
import { type Entry, entriesOf, phaseText } from './poll.ts'

export const electionsPage: Page = {
  path: 'elections',
  show: async (visit) => {
    const { texts, town, folder, now } = visit
    const t = texts.elections
    const reading = await town!.elections()
    const published = await withoutExchanges(town!, reading.value ?? [])
    const known = new Set(published.map(({ uuid }) => uuid))
    const local = (await electionsIn(folder)).filter((uuid) => !known.has(uuid))
    const entries = entriesOf(published, await membersAmong(town!, published))
    const drafts = await Promise.all(local.map((uuid) => draftRow(visit, uuid)))
    const authors = await authorsOf(town!, published)
    const rowsIn = (phases: readonly ElectionSummary['phase'][]): readonly Html[] =>
      entries.filter(({ first }) => phases.includes(first.phase)).map((entry) => row(visit, entry, authors))
    const groups: readonly (readonly [string, readonly (Html | undefined)[]])[] = [
      [t.groups.open, rowsIn(['open'])],
      [t.groups.coming, [...drafts, ...rowsIn(['draft', 'frozen'])]],
      [t.groups.over, rowsIn(['sorting', 'decrypting', 'tallied', 'abandoned'])],
    ]
    const due = await dueLists(folder, now)
    const titleOf = (uuid: string): string => published.find((one) => one.uuid === uuid)?.name ?? t.unnamed
    const shown = groups.filter(([, rows]) => rows.some((one) => one !== undefined))
    return {
      title: t.title,
      body: html`${reading.problem && html`<p class="panel">${reading.readAt ? t.asOf({ time: formatOf(texts).recentTime(reading.readAt, now) }) : t.ownFiles}</p>`}
${due.map((uuid) => html`<p class="nag">${texts.attendance.reminder({ election: titleOf(uuid) })} <a href="${linkTo('attendance', { election: uuid })}">${texts.attendance.title}</a></p>`)}
<p><a class="button" href="new">${t.new}</a></p>
${shown.length === 0 && reading.problem === undefined ? html`<p>${t.none}</p>` : undefined}
${shown.map(([title, rows]) => html`<h2>${title}</h2><ul class="rows tasks">${rows}</ul>`)}`,
    }
  },
}

/** Leaves out exchanges, because they are among the tasks of their elections. */
async function withoutExchanges(town: NetworkCache, all: readonly Listed[]): Promise<readonly Listed[]> {
  const administrators = all.map(({ administrator }) => administrator)
  const hasSafeguards = all.every((one) => one.hasSafeguards)
  const exchanges = await checkedExchangesAmong(
    { elections: all, administrators, hasSafeguards },
    async (uuid) => (await town.election(uuid)).value?.record.draft.questions,
  )
  return all.filter(({ uuid }) => !exchanges.has(uuid))
}

/**
 * Names the administrator of each election, by its uuid, because one can copy the draft of another. Empty if
 * one administrator has drafted them all.
 */
async function authorsOf(town: NetworkCache, all: readonly Listed[]): Promise<ReadonlyMap<string, string>> {
  if (new Set(all.map(({ administrator }) => administrator)).size < 2) return new Map()
  const offices = (await town.offices()).value ?? foundersOf(town.trust)
  return new Map(all.map((one) => [one.uuid, nameOf(offices, 'administrator', fromHex(one.administrator)!)]))
}

async function draftRow({ texts, folder, town }: Visit, uuid: string): Promise<Html | undefined> {
  const election = new ElectionFolder(folder, uuid)
  // A registrar's desk can have files of an election that others drafted. Those of a group come from the
  // draft of its poll.
  if (pollIdIn(uuid) !== undefined || !(await election.hasDraft())) return undefined
  if ((await publishedPoll(election, town!)) !== undefined) return undefined
  const { name } = await election.draft.read()
  return rowOf(uuid, name || texts.elections.unnamed, texts.elections.isDraft)
}

function row(
  { texts }: Visit,
  { id, name, first, groups }: Entry,
  authors: ReadonlyMap<string, string>,
): Html {
  const list = html`<ul>${groups.map(
    (group) =>
      html`<li><a href="${linkTo('election', { election: group.election.uuid })}">${foreign(group.name)}</a></li>`,
  )}</ul>`
  const more =
    groups.length === 0
      ? undefined
      : html`<details><summary>${texts.elections.groupsOf({ count: groups.length })}</summary>${list}</details>`
  const author = authors.get(first.uuid)
  const by = author && html`<p class="quiet">${texts.keys.offices.administrator}: ${foreign(author)}</p>`
  return rowOf(id, name, phaseText(texts, first), html`${by}${more}`)
}

function rowOf(uuid: string, name: string, about: string, more?: Html): Html {
  return html`<li><a href="${linkTo('election', { election: uuid })}"><span>${foreign(name)}</span> <span class="quiet">${about}</span></a>${more}</li>`
}
