/**
 * The question type for lists of candidates. The voter chooses a list, and then at least one of its
 * candidates.
 */

import type { Question } from '../../../../client/pages.ts'
import { countFrom } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/vote-kinds.ts'
import { bold, button, div, element, legend, li, styled, ul, userText } from '../../parts/element.ts'
import { encodeTicks, withAnswer } from '../choices.ts'
import { idOf, preserveScroll } from './controls.ts'
import { drawAnswerInput, type QuestionContext, type QuestionRenderer } from './kind.ts'

/** A list of candidates. `place` and `candidates` are indexes into the question's answers. */
interface List {
  readonly place: number
  readonly candidates: readonly number[]
}

/** Returns the question type in which voters choose a list and its candidates. */
export function createListsKind(texts: () => Texts): QuestionRenderer {
  return {
    hint: () => texts().list,
    controls: (context) =>
      listsOf(context.question)
        .toSorted((a, b) => context.order.indexOf(a.place) - context.order.indexOf(b.place))
        .flatMap((list) => drawList(context, list, texts())),

    show: (context, root) => {
      const { answers } = context.choice()
      for (const { place: index } of listsOf(context.question))
        root.querySelector<HTMLElement>(`#candidates-${index + 1}`)!.hidden = !answers.includes(index)
    },

    mistake: ([first = 0], { answers: [list] }) =>
      list === undefined
        ? { text: texts().noList, field: idOf(first) }
        : { text: texts().noCandidate, field: idOf(list + 1) },

    words: ({ answers }, choice) => {
      const [list = 0, ...candidates] = choice.answers
      return div(bold(userText(answers[list]!)), ul(candidates.map((index) => li(userText(answers[index]!)))))
    },
    numbers: encodeTicks,
  }
}

function listsOf({ lists = [] }: Question): readonly List[] {
  let next = 0
  return lists.map((length) => {
    const index = next
    next += length
    return { place: index, candidates: countFrom(index + 1, length - 1) }
  })
}

/** Draws a list and its candidates, who are hidden until the list is chosen. */
function drawList(context: QuestionContext, list: List, texts: Texts): readonly HTMLElement[] {
  const { question, choice, choose } = context
  const { place: index, candidates } = list

  const drawRow = (answerIndex: number, input: HTMLElement): HTMLElement =>
    context.withProfile(
      answerIndex,
      styled('label', 'choice', input, userText(question.answers[answerIndex]!)),
    )

  const drawCandidate = (candidate: number): HTMLElement =>
    drawRow(
      candidate,
      drawAnswerInput(candidate, 'checkbox', (isChosen) =>
        choose(withAnswer(choice().answers, candidate, isChosen), ''),
      ),
    )

  const dropped = element('p', { class: 'hint', hidden: true }, texts.otherList)
  const radio = drawAnswerInput(index, 'radio', () =>
    preserveScroll(radio, () => {
      const hadCandidates = choice().answers.length > 1
      // If the list has only one candidate, choose that candidate automatically.
      choose(
        { answers: [index, ...(candidates.length === 1 ? candidates : [])], isBlank: false },
        hadCandidates ? texts.otherList : '',
      )
      dropped.hidden = !hadCandidates
    }),
  )

  const chooseAll = (): void => choose({ answers: [index, ...candidates], isBlank: false }, texts.allChosen)
  return [
    drawRow(index, radio),
    element(
      'fieldset',
      { id: `candidates-${index + 1}`, class: 'candidates', hidden: true },
      legend(texts.candidates),
      dropped,
      candidates.map(drawCandidate),
      candidates.length > 2 && button(texts.chooseAll, chooseAll, { id: `all-${index + 1}`, class: 'plain' }),
    ),
  ]
}
