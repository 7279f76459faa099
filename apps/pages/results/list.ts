/**
 * Lists the elections on the network, grouped by their state. A poll or a series appears as one entry.
 */

import {
  LIST_PARTS,
  type Listed,
  type ListedVote,
  listEntries,
} from '../../../client/records/listed-votes.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import { div, element, fieldLabel, li, paragraph, quietSpan, styled, userText } from '../parts/element.ts'
import type { PageScreen } from '../parts/frame.ts'
import { linkTo, type ObserverLocale, section } from './parts.ts'

/** Minimum number of entries that the list must have before it shows a search field. */
const SEARCHED_FROM = 12

/** Draws the list of elections. `more` is the address of a longer list, if this one leaves some out. */
export function drawList(locale: ObserverLocale, listed: Listed, more?: string): PageScreen {
  const { texts } = locale
  const keepersLink = paragraph(linkTo('keepers', texts.keepers))
  if (listed.elections.length === 0)
    return { title: texts.elections, body: [paragraph(texts.noElection), keepersLink] }

  const entries = listEntries(listed)
  const headings = { ...texts.groups, ...locale.plans.changes.states }
  const lists = LIST_PARTS.flatMap((group) => {
    const items = entries.filter((entry) => entry.group === group).map((entry) => drawEntry(locale, entry))
    return section(headings[group], items.length > 0 && styled('ul', 'rows', items)) ?? []
  })

  const recountLink = paragraph(linkTo('recount', texts.recount.fileHeading))
  const earlier = more && paragraph(element('a', { id: 'earlier', href: more }, texts.earlier))
  const search = entries.length >= SEARCHED_FROM && drawSearch(locale, lists)
  return {
    title: texts.elections,
    body: [paragraph(texts.about), search, lists, earlier, recountLink, keepersLink],
  }
}

function describeTime(
  { texts, format, plans }: ObserverLocale,
  { group, leading }: ListedVote,
): string | undefined {
  const time = format.timeWithZone(closingOf(leading))
  if (group === 'open') return texts.votingUntil({ time })
  if (group !== 'coming')
    return ['closed', 'counting', 'tallied'].includes(group) ? texts.votingEnded({ time }) : undefined
  if (leading.course?.awaitsOpening) return plans.changes.provisions.opensByHand
  return texts.votingFrom({ time: format.timeWithZone(leading.opensAt) })
}

function drawEntry(locale: ObserverLocale, entry: ListedVote): HTMLElement {
  const { texts, format, plans } = locale
  const { id, name, electorates, exchanges } = entry
  const papers = entry.papers && texts.series.papers({ names: format.all(entry.papers.map(plans.name)) })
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
    searched = field.value
    const wanted = searched.trim().toLocaleLowerCase()
    for (const list of lists) {
      const items = [...list.querySelectorAll('li')]
      for (const item of items)
        item.hidden = !item.querySelector('a')?.textContent.toLocaleLowerCase().includes(wanted)
      list.hidden = items.every((item) => item.hidden)
    }
    none.textContent = lists.every((list) => list.hidden) ? texts.noMatch : ''
  }

  const field = element('input', { type: 'search', id: 'search', value: searched, oninput: search })
  search()
  return div(fieldLabel('search', texts.search), field, none)
}
