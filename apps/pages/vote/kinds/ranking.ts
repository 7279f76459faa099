/**
 * The question type for rankings. The voter taps the answers in order of preference. Each answer shows its
 * rank but stays in place, so that nothing moves under the voter's finger. A list below shows the order so
 * far, which the voter can change with buttons or by dragging.
 */
import type { Question } from '../../../../client/pages.ts'
import type { Texts } from '../../../locales/compiled/vote-kinds.ts'
import { button, div, element, li, quietLine, span, userText } from '../../parts/element.ts'
import { background } from '../screens/parts.ts'
import { idOf, preserveScroll, spoken } from './controls.ts'
import { drawRows, type QuestionContext, type QuestionRenderer } from './kind.ts'

/** How long to wait between scroll steps while the voter drags an answer at the edge of the window. */
const SCROLL_MS = 150

/** Returns the question type in which voters rank the answers. */
export function createRankingKind(texts: () => Texts): QuestionRenderer {
  return {
    hint: () => texts().rank,
    controls: (context) => drawRows(context, (answer, index) => drawRow(context, answer, index, texts())),
    below: () => [
      element(
        'section',
        { id: 'order', 'aria-labelledby': 'order-heading', hidden: true },
        element('h2', { id: 'order-heading' }, texts().order),
        element('ol', { class: 'order' }),
      ),
      background(texts().rankingsPublic),
    ],

    show: (context, root) => show(context, root, texts()),
    words: ({ answers }, choice) => {
      const others = answers.length - choice.answers.length
      return div(
        element(
          'ol',
          {},
          choice.answers.map((index) => li(userText(answers[index]!))),
        ),
        others > 0 && quietLine(texts().unranked({ count: others })),
      )
    },
    numbers: ({ answers }, choice) => answers.map((_, index) => choice.answers.indexOf(index) + 1),
  }
}

/** Draws an answer with a checkbox and a place for its rank. */
function drawRow(context: QuestionContext, answer: string, index: number, texts: Texts): HTMLElement {
  const choose = (): void => {
    const others = context.choice().answers.filter((other) => other !== index)
    const answers = input.checked ? [...others, index] : others
    context.choose({ answers, isBlank: false }, describeRank(context.question, answers, index, texts))
  }

  const input = element('input', {
    id: idOf(index),
    type: 'checkbox',
    name: 'answer',
    value: index,
    onchange: choose,
  })
  return element(
    'label',
    { class: 'choice ranked' },
    input,
    element('span', { class: 'rank' }),
    ' ',
    userText(answer),
  )
}

/** Returns the text that tells screen reader users an answer's new rank. */
function describeRank({ answers }: Question, order: readonly number[], index: number, texts: Texts): string {
  const rank = order.indexOf(index) + 1
  const position = rank === 0 ? texts.takenOut : texts.ranked({ place: rank, all: order.length })
  return `${spoken(answers[index]!)}: ${position}`
}

/**
 * Updates the ranks and the ordered list. Existing rows are reused, because a row may have the focus or the
 * voter may be dragging it.
 */
function show(context: QuestionContext, root: ParentNode, texts: Texts): void {
  const { answers: order } = context.choice()
  const numberOf = (index: number): string => (order.includes(index) ? String(order.indexOf(index) + 1) : '')
  for (const input of root.querySelectorAll<HTMLInputElement>('.ranked input'))
    input.nextElementSibling!.textContent = numberOf(Number(input.value))

  const list = root.querySelector<HTMLElement>('#order ol')!
  list.parentElement!.hidden = order.length === 0
  for (const item of itemsOf(list)) if (!order.includes(answerOf(item))) item.remove()
  const existing = itemsOf(list).map(answerOf)
  list.append(
    ...order
      .filter((index) => !existing.includes(index))
      .map((index) => drawOrderItem(context, index, texts)),
  )

  for (const [i, item] of itemsOf(list).entries()) {
    item.querySelector('.rank')!.textContent = String(i + 1)
    const [up, down] = item.querySelectorAll('button')
    // Use `aria-disabled`, because a button with the `disabled` attribute would lose the focus.
    up!.setAttribute('aria-disabled', String(i === 0))
    down!.setAttribute('aria-disabled', String(i === order.length - 1))
  }
}

const itemsOf = (list: Element): readonly HTMLElement[] => [...list.querySelectorAll('li')]
const answerOf = (item: HTMLElement): number => Number(item.dataset.answer)

/** Draws a row of the ordered list: the rank, which is also the drag handle, the answer, and two buttons. */
function drawOrderItem(context: QuestionContext, index: number, texts: Texts): HTMLElement {
  const answer = context.question.answers[index]!
  const arrow = (sign: string, direction: 'up' | 'down', steps: -1 | 1): HTMLElement =>
    button(sign, () => move(context, item, steps, texts), {
      id: `${direction}-${index + 1}`,
      class: 'secondary arrow',
      'aria-label': `${texts[direction]}: ${spoken(answer)}`,
    })

  const item = element(
    'li',
    { 'data-answer': index },
    element('span', { class: 'rank', onpointerdown: (event) => drag(context, item, event, texts) }),
    ' ',
    userText(answer),
    span(arrow('↑', 'up', -1), ' ', arrow('↓', 'down', 1)),
  )
  return item
}

/**
 * Swaps an answer with its neighbour. Only the neighbour's element is moved, because moving the answer's
 * element would take the focus from it.
 */
function move(context: QuestionContext, item: HTMLElement, steps: -1 | 1, texts: Texts): void {
  const neighbour = steps < 0 ? item.previousElementSibling : item.nextElementSibling
  preserveScroll(item, () => neighbour && item[steps < 0 ? 'after' : 'before'](neighbour))
  keepOrder(context, item, texts)
}

function keepOrder(context: QuestionContext, item: HTMLElement, texts: Texts): void {
  const answers = itemsOf(item.parentElement!).map(answerOf)
  context.choose({ answers, isBlank: false }, describeRank(context.question, answers, answerOf(item), texts))
}

/** Makes a dragged answer follow the pointer until the voter releases it. */
function drag(context: QuestionContext, item: HTMLElement, event: PointerEvent, texts: Texts): void {
  if (event.button !== 0) return
  event.preventDefault()
  const handle = event.currentTarget as HTMLElement
  const middleOf = (element: Element): number => {
    const { top, height } = element.getBoundingClientRect()
    return top + height / 2
  }

  let scrolledAt = event.timeStamp
  const follow = ({ clientY, timeStamp }: PointerEvent): void => {
    const before = itemsOf(item.parentElement!).indexOf(item)
    for (
      let next = item.previousElementSibling;
      next && clientY < middleOf(next);
      next = item.previousElementSibling
    )
      item.after(next)
    for (let next = item.nextElementSibling; next && clientY > middleOf(next); next = item.nextElementSibling)
      item.before(next)

    if (itemsOf(item.parentElement!).indexOf(item) !== before) keepOrder(context, item, texts)
    if (timeStamp - scrolledAt < SCROLL_MS) return
    scrolledAt = timeStamp
    item.scrollIntoView({ block: 'nearest' })
  }

  const end = (): void => {
    handle.removeEventListener('pointermove', follow)
    item.classList.remove('dragged')
  }

  handle.setPointerCapture(event.pointerId)
  handle.addEventListener('pointermove', follow)
  handle.addEventListener('lostpointercapture', end, { once: true })
  item.classList.add('dragged')
}
