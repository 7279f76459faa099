/**
 * The bar at the lower edge of the window: what is left, the chosen projects, and Continue. It also says what a
 * choice lacks, because a summary of errors at the top would cost the voter the place in a long list.
 */
import { joinSentences } from '../../../../client/format/format.ts'
import {
  button,
  type ElementChild,
  element,
  li,
  present,
  quietLine,
  span,
  styled,
  userText,
} from '../../parts/element.ts'
import { NO_CHOICE, type VoterChoice } from '../choices.ts'
import { spoken } from '../kinds/controls.ts'
import { findSpendingLimit, listFaults, type ShownBudget, withMark } from './choice.ts'
import type { BudgetView, LivePart } from './view.ts'
import type { BudgetWords } from './words.ts'

/** Draws a chosen project with its cost and its points. */
export function drawChosen(
  budget: ShownBudget,
  words: BudgetWords,
  choice: VoterChoice,
  project: number,
): ElementChild {
  const count = choice.grades?.[project]
  const points = count !== undefined && [' ', styled('b', 'given', words.texts.points({ count }))]
  return [styled('span', 'title', userText(budget.question.answers[project]!)), words.cost(project), points]
}

export function drawBasket(view: BudgetView): LivePart<HTMLElement> {
  const { session, budget, words } = view
  const { texts } = words
  const [balance, count] = [element('b'), span()]
  const meter = element('progress', { class: 'meter', value: 0, 'aria-hidden': 'true' })
  const list = element('div', { id: 'chosen', hidden: true })
  const lack = element('p', { id: 'lack', class: 'mistake', tabindex: -1, hidden: true })

  const setOpen = (isOpen: boolean): void => {
    list.hidden = !isOpen
    toggle.setAttribute('aria-expanded', String(isOpen))
  }
  const toggle = button(span(balance, ' ', count), () => setOpen(Boolean(list.hidden)), {
    id: 'basket',
    'aria-controls': 'chosen',
    'aria-expanded': 'false',
  })

  // Enter in a field of the form also clicks this button.
  const explainLack = (event: Event): void => {
    if (lack.textContent === '') return
    event.preventDefault()
    lack.hidden = false
    lack.focus({ preventScroll: true })
  }
  const onkeydown = ({ key }: KeyboardEvent): void => {
    if (key !== 'Escape') return
    setOpen(false)
    toggle.focus()
  }
  const basket = element(
    'section',
    { class: 'basket', 'aria-label': texts.basket, onkeydown },
    meter,
    toggle,
    list,
    lack,
    element('button', { onclick: explainLack }, session.texts().next),
  )

  // The open list must not cover what the voter turns to next.
  const closeIfLeft = ({ target }: Event): void => {
    if (!basket.contains(target as Node)) setOpen(false)
  }
  queueMicrotask(() => basket.closest('form')?.addEventListener('focusin', closeIfLeft))

  return {
    content: basket,
    show: (choice) => {
      const { answers, isBlank } = choice
      const { text, used } = words.balance(choice)
      const { max } = budget.question
      // Without a limit on money, the line above already says how many choices are left.
      const hasMax = findSpendingLimit(budget) !== undefined && max < budget.question.answers.length
      balance.textContent = isBlank ? session.texts().blankVote : text
      count.textContent = texts.chosen({ count: answers.length, max, hasMax })
      meter.value = used ?? 0

      lack.textContent = isBlank ? '' : joinSentences(listFaults(budget, choice).map(words.fault))
      lack.hidden ||= lack.textContent === ''

      const focused = list.contains(document.activeElement) && document.activeElement!.id
      list.replaceChildren(...present(drawList(view, choice)))
      if (focused) (document.getElementById(focused) ?? list.querySelector('button') ?? toggle).focus()
    },
  }
}

function drawList(view: BudgetView, choice: VoterChoice): readonly ElementChild[] {
  const { session, budget, words } = view
  const { texts } = words
  const { answers, isBlank } = choice
  if (isBlank)
    return [button(session.texts().clear, () => view.choose(NO_CHOICE), { id: 'clear', class: 'plain' })]
  if (answers.length === 0) return [quietLine(texts.empty)]

  const drawItem = (project: number, place: number): HTMLElement => {
    const name = spoken(budget.question.answers[project]!)
    const action = (
      sign: string,
      key: 'up' | 'down' | 'remove',
      act: () => unknown,
      isOff = false,
    ): HTMLElement =>
      button(sign, () => isOff || act(), {
        id: `${key}-${project + 1}`,
        class: 'secondary arrow',
        'aria-label': `${texts[key]}: ${name}`,
        'aria-disabled': isOff && 'true',
      })
    const move = (to: number): void =>
      view.choose(
        { answers: answers.with(place, answers[to]!).with(to, project), isBlank: false },
        texts.place({ place: to + 1 }),
      )

    const isRanked = budget.kind === 'ranks'
    return li(
      isRanked && styled('span', 'rank', String(place + 1)),
      styled('span', 'name', drawChosen(budget, words, choice, project)),
      span(
        isRanked && action('↑', 'up', () => move(place - 1), place === 0),
        isRanked && action('↓', 'down', () => move(place + 1), place === answers.length - 1),
        action('×', 'remove', () => view.choose(withMark(budget, choice, project, 0))),
      ),
    )
  }
  const sum = words.sum(choice)
  return [element('ol', {}, answers.map(drawItem)), sum !== undefined && quietLine(sum)]
}
