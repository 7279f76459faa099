/**
 * The question type for rankings. The voter taps the answers in order of preference. Each answer shows its
 * rank but stays in place, so that nothing moves under the voter's finger. A list below shows the order so
 * far, which the voter can change with buttons or by dragging.
 */

import { without } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/vote-kinds.ts'
import { button, div, element, li, quietLine, span, styled, userText } from '../../parts/element.ts'
import { background } from '../screens/parts.ts'
import { preserveScroll, spoken } from './controls.ts'
import { drawAnswerInput, drawRows, type QuestionContext, type QuestionRenderer } from './kind.ts'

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
        styled('ol', 'order'),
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
  const choose = (isChosen: boolean): void => {
    const others = context.choice().answers.filter((other) => other !== index)
    const answers = isChosen ? [...others, index] : others
    storeOrder(context, answers, index, texts)
  }

  return styled(
    'label',
    'choice ranked',
    drawAnswerInput(index, 'checkbox', choose),
    styled('span', 'rank'),
    ' ',
    userText(answer),
  )
}

/** Stores a ranking, and tells screen reader users the new rank of the answer `index`. */
function storeOrder(context: QuestionContext, answers: readonly number[], index: number, texts: Texts): void {
  const place = answers.indexOf(index) + 1
  const position = place === 0 ? texts.takenOut : texts.ranked({ place, all: answers.length })
  context.choose({ answers, isBlank: false }, `${spoken(context.question.answers[index]!)}: ${position}`)
}

/**
 * Updates the ranks and the ordered list. Existing rows are reused, because a row may have the focus or the
 * voter may be dragging it.
 */
function show(context: QuestionContext, root: ParentNode, texts: Texts): void {
  const { answers: order } = context.choice()

  for (const input of root.querySelectorAll<HTMLInputElement>('.ranked input'))
    input.nextElementSibling!.textContent = String(order.indexOf(Number(input.value)) + 1 || '')

  const list = root.querySelector<HTMLElement>('#order ol')!
  list.parentElement!.hidden = order.length === 0
  for (const item of itemsOf(list)) if (!order.includes(answerOf(item))) item.remove()
  for (const index of without(order, itemsOf(list).map(answerOf)))
    list.append(drawOrderItem(context, index, texts))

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
  storeOrder(context, itemsOf(item.parentElement!).map(answerOf), answerOf(item), texts)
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
    while (item.previousElementSibling && clientY < middleOf(item.previousElementSibling))
      item.after(item.previousElementSibling)
    while (item.nextElementSibling && clientY > middleOf(item.nextElementSibling))
      item.before(item.nextElementSibling)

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
