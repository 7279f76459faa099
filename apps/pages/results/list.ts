/**
 * Lists all elections on the network, grouped by phase. A poll appears as one entry, however many electorates
 * it has.
 */
import { exchangesAmong } from '../../../core/election/internal.ts'
import {
  type ElectionSummary,
  electorateUuid,
  isIdTaken,
  MAX_ELECTORATES,
  pollIdIn,
} from '../../../core/ledger/index.ts'
import { element, foreign } from '../parts/element.ts'
import type { Screen } from '../parts/frame.ts'
import type { Words } from './words.ts'

/** Minimum number of entries that the list must have before it shows a search field. */
const SEARCHED_FROM = 12

type Group = keyof Words['texts']['groups']
const GROUPS: Readonly<Record<ElectionSummary['phase'], Group>> = {
  draft: 'coming',
  frozen: 'coming',
  open: 'open',
  sorting: 'counting',
  decrypting: 'counting',
  tallied: 'tallied',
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
}

/** One row of the list: an election or a poll. */
export interface Entry {
  readonly id: string
  readonly name: string
  readonly group: Group
  readonly first: ElectionSummary
  readonly electorates: number
  /** The uuids of the exchanges that produce this election's roll. */
  readonly exchanges: readonly string[]
}

/** Draws the list of elections. */
export function listScreen(words: Words, listed: Listed): Screen {
  const { texts } = words
  if (listed.elections.length === 0)
    return { title: texts.elections, body: [element('p', {}, texts.noElection)] }
  const entries = entriesOf(listed)
  const lists = (Object.keys(texts.groups) as Group[]).flatMap((group) => {
    const some = entries.filter((entry) => entry.group === group)
    if (some.length === 0) return []
    const items = some.map((entry) => itemOf(words, entry))
    return element(
      'section',
      {},
      element('h2', {}, texts.groups[group]),
      element('ul', { class: 'rows' }, ...items),
    )
  })
  const recountLink = element('p', {}, element('a', { href: '#recount' }, texts.recount.fileHeading))
  const search = entries.length >= SEARCHED_FROM && searchField(words, lists)
  return { title: texts.elections, body: [element('p', {}, texts.about), search, ...lists, recountLink] }
}

/** Returns an entry for each election or poll, newest first. An exchange is part of its election's entry. */
export function entriesOf(listed: Listed): readonly Entry[] {
  const { elections, administrators } = listed
  const polls = pollsAmong(listed)
  const byId = new Map<string, ElectionSummary[]>()
  const uuids = elections.map(({ uuid }) => uuid)
  const exchanges = [...(listed.exchanges ?? exchangesAmong(uuids, administrators))]
  const hidden = new Set(exchanges.map(([exchange]) => exchange))
  for (const election of elections.filter(({ uuid }) => !hidden.has(uuid))) {
    // The prefix prevents a clash between a poll and an ordinary election whose uuid equals the poll's id.
    const poll = polls.get(election.uuid)
    const key = poll === undefined ? election.uuid : `poll ${poll}`
    byId.set(key, [...(byId.get(key) ?? []), election])
  }
  return [...byId.values()]
    .map((all): Entry => {
      const [first, ...others] = [...all].sort((a, b) => (a.uuid < b.uuid ? -1 : 1))
      const { uuid, name, phase } = first!
      const own = exchanges.flatMap(([exchange, of]) => (of === uuid ? [exchange] : []))
      const common = { first: first!, electorates: 1 + others.length, exchanges: own }
      return others.length === 0
        ? { ...common, id: uuid, name, group: GROUPS[phase] }
        : {
            ...common,
            id: pollIdIn(uuid)!,
            name: pollName(name),
            group: GROUPS[leastAdvanced([first!, ...others])],
          }
    })
    .reverse()
}

/**
 * Maps each electorate's uuid to the id of its poll. Elections count as one poll if they have the same
 * administrator, times and poll name, and if their uuids are numbered from 0 without a gap. The poll's id is
 * not verified here, because that would need each election's record. The poll's own page verifies the id.
 */
function pollsAmong({ elections, administrators }: Listed): ReadonlyMap<string, string> {
  const common = new Map<string, string>()
  for (const [i, { uuid, name, opensAt, closesAt }] of elections.entries())
    if (pollIdIn(uuid) !== undefined && name.includes(': '))
      common.set(uuid, JSON.stringify([administrators[i], opensAt, closesAt, pollName(name)]))
  const polls = new Map<string, string>()
  const places = new Map(elections.map(({ uuid }, place) => [uuid, place]))
  for (const [uuid, ofFirst] of common) {
    const id = pollIdIn(uuid)!
    if (uuid !== electorateUuid(id, 0)) continue
    const uuids: string[] = []
    for (let i = 0; i < MAX_ELECTORATES && common.get(electorateUuid(id, i)) === ofFirst; i++)
      uuids.push(electorateUuid(id, i))
    const own = uuids.map((one) => places.get(one)!)
    if (!isIdTaken(places.get(id), own)) for (const one of uuids) polls.set(one, id)
  }
  return polls
}

function pollName(electionName: string): string {
  return electionName.split(': ').slice(0, -1).join(': ')
}

const ORDER: readonly ElectionSummary['phase'][] = [
  'open',
  'sorting',
  'decrypting',
  'draft',
  'frozen',
  'tallied',
  'abandoned',
]

/** Returns the phase to show for a poll: the first phase in `ORDER` that any of its elections is in. */
function leastAdvanced(some: readonly ElectionSummary[]): ElectionSummary['phase'] {
  return ORDER.find((phase) => some.some((election) => election.phase === phase)) ?? 'abandoned'
}

function itemOf({ texts, format }: Words, entry: Entry): HTMLElement {
  const { id, name, group, first, electorates, exchanges } = entry
  const { opensAt, closesAt } = first
  const times: Readonly<Record<Group, string | undefined>> = {
    coming: texts.votingFrom({ time: format.timeWithZone(opensAt) }),
    open: texts.votingUntil({ time: format.timeWithZone(closesAt) }),
    counting: texts.votingEnded({ time: format.timeWithZone(closesAt) }),
    tallied: texts.votingEnded({ time: format.timeWithZone(closesAt) }),
    abandoned: undefined,
  }
  const several = electorates > 1 && ` (${texts.electorates({ count: format.number(electorates) })})`
  const time = times[group]
  return element(
    'li',
    {},
    element('a', { href: `#${id}` }, foreign(name)),
    several,
    time !== undefined && element('span', { class: 'quiet' }, time),
    exchanges.length > 0 &&
      element(
        'span',
        { class: 'quiet' },
        `${texts.exchange}: `,
        ...exchanges.flatMap((uuid, i) => [
          i > 0 && ', ',
          element('a', { href: `#${uuid}` }, format.number(i + 1)),
        ]),
      ),
  )
}

/** The text in the search field. It is stored here so that it is not lost when the list is redrawn. */
let searched = ''

/** Creates a search field that hides the elections whose names do not contain the typed text. */
function searchField({ texts }: Words, lists: readonly HTMLElement[]): HTMLElement {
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
  return element(
    'div',
    {},
    element('label', { class: 'field', for: 'search' }, texts.search),
    element('input', { type: 'search', id: 'search', value: searched, oninput }),
    none,
  )
}
