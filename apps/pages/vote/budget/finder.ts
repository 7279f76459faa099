/** Searches, filters and sorts the projects. All of it happens on the device, so no server learns a voter's interests. */

import { categoriesOf } from '../../../../client/rules/budget.ts'
import { getOrInsert } from '../../../../core/base/collections.ts'
import { button, type ElementChild, element, PLAIN, styled } from '../../parts/element.ts'
import { spoken } from '../kinds/controls.ts'
import type { VoteStep } from '../session.ts'
import type { BudgetView } from './view.ts'

/** Maximum number of projects that voters get without a search. */
const UNSEARCHED_MAX = 8

/** What the voter has typed and selected. `order` is 1 for the cheapest project first, and -1 for the dearest. */
type Query = Record<'search' | 'category' | 'order', string>

/** A query lasts as long as its step: it survives a change of language, but the next voter does not see it. */
const queries = new WeakMap<VoteStep, Query>()

/** The letters that Unicode does not decompose, and what people type for them. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  ...{ ł: 'l', đ: 'd', ø: 'o', ı: 'i', ß: 'ss', æ: 'ae', œ: 'oe', ς: 'σ' },
  ...{ ى: 'ي', ة: 'ه', ـ: '' },
}

/** Removes case, accents and punctuation. */
function foldText(text: string): string {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}\p{P}\p{Cf}]/gu, '')
    .replace(/\P{ASCII}/gu, (letter) => PLAIN_LETTERS[letter] ?? letter)
}

/** Draws the list of projects below its controls. `cards` are in the draft's order. */
export function drawFinder(view: BudgetView, cards: readonly HTMLElement[]): readonly ElementChild[] {
  const { session, context, budget, words } = view
  const { texts } = words
  const list = styled('div', 'projects')
  const arrange = (order: readonly number[]): void => list.append(...order.map((project) => cards[project]!))
  arrange(context.order)
  if (cards.length <= UNSEARCHED_MAX) return [list]

  const { costs, categories = [] } = budget.rule
  const query = getOrInsert(queries, session.step, () => ({ search: '', category: '', order: '' }))
  const keys = budget.question.answers.map((name, project) =>
    foldText([name, ...categoriesOf(project, budget.rule)].map(spoken).join(' ')),
  )

  const filter = (): void => {
    const wanted = foldText(query.search).split(/\s+/)
    const offered = categories[Number.parseInt(query.category, 10)]?.projects ?? context.order
    const findIn = (textOf: (project: number) => string): readonly number[] =>
      offered.filter((project) => {
        const text = textOf(project)
        return wanted.every((word) => text.includes(word))
      })
    const named = findIn((project) => keys[project]!)
    const statementOf = (project: number): string =>
      foldText(cards[project]!.querySelector('details > div')?.textContent ?? '')
    const found = named.length > 0 ? named : findIn((project) => `${keys[project]} ${statementOf(project)}`)

    for (const [project, card] of cards.entries()) card.hidden = !found.includes(project)
    count.textContent =
      found.length === 0 ? texts.noneFound : texts.found({ count: found.length, all: cards.length })
    reset.hidden = found.length === cards.length
    list.classList.toggle('is-filtered', !reset.hidden)
  }
  const sort = (): void =>
    arrange(context.order.toSorted((a, b) => Number(query.order) * (costs[a]! - costs[b]!)))

  const change = (field: HTMLInputElement | HTMLSelectElement): void => {
    query[field.id as keyof Query] = field.value
    if (field.id === 'order') sort()
    filter()
    // The results must be in sight above a phone's keyboard, also if the voter had scrolled far down.
    if (field === search) top.scrollIntoView()
    session.frame.say(count.textContent)
  }
  const drawSelect = (
    id: keyof Query,
    label: string,
    options: readonly (readonly [string, string])[],
  ): HTMLSelectElement => {
    const select = element(
      'select',
      { id, 'aria-label': label, onchange: () => change(select) },
      options.map(([value, text]) => element('option', { value, selected: value === query[id] }, text)),
    )
    return select
  }

  const search = element('input', {
    id: 'search',
    type: 'search',
    value: query.search,
    placeholder: texts.search,
    'aria-label': texts.search,
    // The browser must neither keep what a voter looked for, nor send it to a spelling service.
    autocomplete: 'off',
    spellcheck: 'false',
    enterkeyhint: 'search',
    oninput: () => change(search),
    onfocus: () => search.select(),
    onkeydown: (event) => {
      if (event.key !== 'Enter' || event.isComposing) return
      event.preventDefault()
      list.querySelector<HTMLElement>('.project:not([hidden]) input')?.focus()
    },
  })
  const named = categories.map(({ name }, i) => [String(i), spoken(name)] as const)
  const category = drawSelect('category', texts.category, [['', texts.allCategories], ...named])
  const order = drawSelect('order', texts.order, [
    ['', texts.usualOrder],
    ['1', texts.cheapest],
    ['-1', texts.dearest],
  ])

  const showAll = (): void => {
    for (const field of [category, search]) change(Object.assign(field, { value: '' }))
    count.focus({ preventScroll: true })
  }
  const top = styled('div', 'finder')
  const count = element('span', { id: 'found', tabindex: -1 })
  const reset = button(texts.showAll, showAll, PLAIN)
  const skip = button(texts.toBasket, () => document.getElementById('basket')?.focus(), {
    class: 'plain skip',
  })
  if (query.order !== '') sort()
  filter()

  return [
    top,
    element('div', { class: 'search', role: 'search' }, element('label', {}, search)),
    styled('div', 'filters', categories.length > 0 && category, order),
    styled('p', 'found', count, reset, skip),
    list,
  ]
}
