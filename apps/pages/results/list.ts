/**
 * Lists the elections on the network, grouped by their state. A poll or a series appears as one entry.
 */
import { type ListedGroup, pollsAmong, seriesAmong } from '../../../client/queries/listed-groups.ts'
import { appendTo, setOf } from '../../../core/base/collections.ts'
import { exchangesAmong } from '../../../core/election/exchange/find-exchanges.ts'
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import type { ElectionSummary } from '../../../core/ledger/proofs/outline.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import { type ElectionStatus, statusOf } from '../../../core/ledger/record/status.ts'
import { div, element, fieldLabel, h2, li, paragraph, quietSpan, userText } from '../parts/element.ts'
import type { PageScreen } from '../parts/frame.ts'
import { linkTo, type ObserverLocale } from './parts.ts'

/** Minimum number of entries that the list must have before it shows a search field. */
const SEARCHED_FROM = 12

/** The parts of the list, from top to bottom. */
const SHOWN = [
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
type Group = (typeof SHOWN)[number]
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

interface Listed {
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
  readonly series?: ElectionSeries
  readonly electorates: number
  /** The uuids of the exchanges that produce this election's roll. */
  readonly exchanges: readonly string[]
}

/** Draws the list of elections. `more` is the address of a longer list, if this one leaves some out. */
export function drawList(locale: ObserverLocale, listed: Listed, more?: string): PageScreen {
  const { texts } = locale
  const keepersLink = paragraph(linkTo('keepers', texts.keepers))
  if (listed.elections.length === 0)
    return { title: texts.elections, body: [paragraph(texts.noElection), keepersLink] }

  const entries = listEntries(listed)
  const headings = { ...texts.groups, ...locale.plans.changes.states }
  const lists = SHOWN.flatMap((group) => {
    const groupEntries = entries.filter((entry) => entry.group === group)
    if (groupEntries.length === 0) return []
    const items = groupEntries.map((entry) => drawEntry(locale, entry))
    return element('section', {}, h2(headings[group]), element('ul', { class: 'rows' }, items))
  })

  const recountLink = paragraph(linkTo('recount', texts.recount.fileHeading))
  const earlier = more && paragraph(element('a', { id: 'earlier', href: more }, texts.earlier))
  const search = entries.length >= SEARCHED_FROM && drawSearch(locale, lists)
  return {
    title: texts.elections,
    body: [paragraph(texts.about), search, lists, earlier, recountLink, keepersLink],
  }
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
      const group = series.kind === 'meeting' && entry.group !== 'open' ? 'meetings' : entry.group
      return { ...entry, id, name: series.name, series, group }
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

function describeTime(
  { texts, format, plans }: ObserverLocale,
  { group, leading }: ListedVote,
): string | undefined {
  const time = format.timeWithZone(closingOf(leading))
  switch (group) {
    case 'coming':
      if (leading.course?.awaitsOpening) return plans.changes.provisions.opensByHand
      return texts.votingFrom({ time: format.timeWithZone(leading.opensAt) })
    case 'open':
      return texts.votingUntil({ time })
    case 'closed':
    case 'counting':
    case 'tallied':
      return texts.votingEnded({ time })
    default:
      return undefined
  }
}

function drawEntry(locale: ObserverLocale, entry: ListedVote): HTMLElement {
  const { texts, format, plans } = locale
  const { id, name, series, electorates, exchanges } = entry
  const papers =
    series?.kind === 'papers' && texts.series.papers({ names: format.all(series.papers.map(plans.name)) })
  const several = electorates > 1 && ` (${texts.electorates({ count: format.number(electorates) })})`
  const time = describeTime(locale, entry)
  const { provisional, declared } = plans.changes.states
  const { ending } = entry.leading

  return li(
    linkTo(id, userText(name)),
    several,
    papers && quietSpan(papers),
    time !== undefined && quietSpan(time),
    entry.group === 'tallied' && ending && quietSpan(ending.declaration ? declared : provisional),
    exchanges.length > 0 &&
      quietSpan(
        `${texts.exchange}: `,
        exchanges.flatMap((uuid, i) => [i > 0 && ', ', linkTo(uuid, format.number(i + 1))]),
      ),
  )
}

/** The text in the search field. It is stored here so that it is not lost when the list is redrawn. */
let searched = ''

/** Creates a search field that hides the elections whose names do not contain the typed text. */
function drawSearch({ texts }: ObserverLocale, lists: readonly HTMLElement[]): HTMLElement {
  const none = element('p', { role: 'status' })
  const search = (): void => {
    const wanted = searched.trim().toLocaleLowerCase()
    for (const list of lists) {
      const items = [...list.querySelectorAll('li')]
      for (const item of items)
        item.hidden = !item.querySelector('a')?.textContent.toLocaleLowerCase().includes(wanted)
      list.hidden = items.every((item) => item.hidden)
    }
    none.textContent = lists.every((list) => list.hidden) ? texts.noMatch : ''
  }

  const oninput = (event: Event): void => {
    searched = (event.target as HTMLInputElement).value
    search()
  }

  search()
  return div(
    fieldLabel('search', texts.search),
    element('input', { type: 'search', id: 'search', value: searched, oninput }),
    none,
  )
}
