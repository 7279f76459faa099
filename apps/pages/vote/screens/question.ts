/**
 * The screen for one question. It shows radio buttons if only one answer is allowed, and checkboxes
 * otherwise. For rankings, grades, points and lists, `kinds/` draws the answers, and for budgets `budget/`.
 */

import { joinSentences } from '../../../../client/format/format.ts'
import type { Question } from '../../../../client/pages.ts'
import { rangeValues } from '../../../locales/range.ts'
import { button, element, form, h1, legend, span, userText } from '../../parts/element.ts'
import type { FieldError } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { linked } from '../../parts/prose.ts'
import { excessOf, isSingle, isSkipped, NO_CHOICE, type VoterChoice, withAnswer } from '../choices.ts'
import { drawRows, type QuestionContext } from '../kinds/kind.ts'
import { electionOf, forgetBallot, kindAt, type VoterSession, type VoteStep } from '../session.ts'
import { drawRulesFold } from './custody.ts'
import { drawEndsSoon } from './ending.ts'
import { drawFormActions, drawFormScreen, strong } from './parts.ts'

type QuestionStep = Extract<VoteStep, { readonly name: 'question' }>

/** The special answer index that stands for the blank vote. */
const BLANK = -1
const idOf = (index: number): string => (index === BLANK ? 'answer-blank' : `answer-${index + 1}`)

/** Draws a question. An error message is shown only after the voter has tried to continue. */
export function drawQuestion(session: VoterSession, step: QuestionStep, isRefused = false): PageScreen {
  const texts = session.texts()
  const { questions } = electionOf(session)
  const question = questions[step.place]!
  const { blank, min, max } = question
  const number = questions.length > 1 && texts.place({ place: step.place + 1, all: questions.length })
  const heading = h1(number && element('span', { class: 'place' }, number, ' '), linked(question.question))

  const mistake = isRefused ? findMistake(session, step) : undefined
  const wrong = mistake?.text
  const kind = kindAt(session, step.place)
  const context = createContext(session, step, mistake !== undefined)
  const clear = button(texts.clear, () => takeBack(session, step), { id: 'clear', class: 'plain' })
  const task = kind?.hint(question) ?? session.rules?.task(step.place) ?? texts.range(rangeValues(min, max))
  const answerRow = (answer: string, index: number): HTMLElement =>
    drawRow(session, step, index, userText(answer))

  const fieldset = element(
    'fieldset',
    { 'aria-describedby': wrong ? 'range mistake' : 'range' },
    legend(heading),
    element(
      'div',
      { id: 'range' },
      strong(joinSentences([session.rules?.seats(step.place), task])),
      session.rules?.sides(step.place),
    ),
    session.appearance?.notes(step.place),
    session.notices?.withdrawals(step.place),
    wrong !== undefined && element('p', { id: 'mistake', class: 'mistake' }, wrong),
    kind?.controls?.(context) ?? drawRows(context, answerRow),
    blank && [element('p', { class: 'or' }, texts.or), drawRow(session, step, BLANK, span(texts.blank))],
  )

  const fields = form(
    () => goOn(session, step),
    fieldset,
    kind?.below?.(context),
    kind?.actions?.() ?? [
      kind !== undefined || isSingle(question) ? clear : element('p', { id: 'count', class: 'quiet' }),
      drawFormActions(session),
    ],
    session.rules?.counting(step.place),
    question.kind === 'numbers' && drawRulesFold(session),
    session.appearance?.progress(step.place),
  )

  session.notices?.mark(step.place, fields)
  show(session, step, fields)
  const title = number ? `${question.question} – ${number}` : question.question
  if (mistake === undefined) return { title, body: [drawEndsSoon(session), fields] }
  return drawFormScreen(session, title, mistake, [fields])
}

function drawRow(session: VoterSession, step: QuestionStep, index: number, text: HTMLElement): HTMLElement {
  const type = isSingle(questionAt(session, step)) ? 'radio' : 'checkbox'
  const input = element('input', {
    id: idOf(index),
    type,
    name: 'answer',
    value: index,
    onchange: () => choose(session, step, index, input.checked),
  })
  return element('label', { class: 'choice' }, input, text)
}

/** Returns the question in the form that `kinds/` uses. */
function createContext(session: VoterSession, step: QuestionStep, isRefused = false): QuestionContext {
  return {
    question: questionAt(session, step),
    isRefused,
    order: orderFor(session, step),
    withProfile: (index, row) => session.appearance?.withProfile(step.place, index, row) ?? row,
    choice: () => choiceFor(session, step),
    choose: (choice, announcement) => {
      const wasBlank = choiceFor(session, step).isBlank
      keep(session, step, choice)
      session.frame.say(wasBlank ? session.texts().blankTakenBack : announcement)
    },
  }
}

function questionAt(session: VoterSession, { place }: QuestionStep): Question {
  return electionOf(session).questions[place]!
}

function orderFor(session: VoterSession, step: QuestionStep): readonly number[] {
  return session.appearance?.order(step.place) ?? [...questionAt(session, step).answers.keys()]
}

function choiceFor({ memory }: VoterSession, { place: index }: QuestionStep): VoterChoice {
  return memory.choices[index] ?? NO_CHOICE
}

/**
 * Stores and shows a choice. Announces any side effects to screen readers, such as the new number of chosen
 * answers.
 */
function choose(session: VoterSession, step: QuestionStep, index: number, isChosen: boolean): void {
  const question = questionAt(session, step)
  const before = choiceFor(session, step)
  const after = applyTick(question, before, index, isChosen)
  keep(session, step, after)

  const texts = session.texts()
  if (isSingle(question)) return
  if (after.isBlank && before.answers.length > 0) session.frame.say(texts.blankChosen)
  else if (kindAt(session, step.place) !== undefined) return
  else if (before.isBlank && !after.isBlank && isChosen) session.frame.say(texts.blankTakenBack)
  else session.frame.say(countText(session, question, after))
}

/** Returns the choice after an answer was ticked or unticked. A blank vote excludes all answers. */
function applyTick(
  question: Question,
  { answers }: VoterChoice,
  index: number,
  isChosen: boolean,
): VoterChoice {
  if (index === BLANK) return { answers: [], isBlank: isChosen }
  return withAnswer(isSingle(question) ? [] : answers, index, isChosen)
}

function keep(session: VoterSession, step: QuestionStep, choice: VoterChoice): void {
  const { memory } = session
  memory.choices = electionOf(session).questions.map((_, index) =>
    index === step.place ? choice : (memory.choices[index] ?? NO_CHOICE),
  )
  // Discard the prepared ballot, which was encrypted for the previous choices.
  forgetBallot(memory)
  // An error message follows the choice until it no longer applies.
  if (document.getElementById('mistake')) session.frame.redraw()
  else show(session, step, document)
}

/** Updates the controls to show the stored choice. */
function show(session: VoterSession, step: QuestionStep, root: ParentNode): void {
  const question = questionAt(session, step)
  const choice = choiceFor(session, step)
  for (const input of root.querySelectorAll<HTMLInputElement>('input[name=answer]')) {
    const index = Number(input.value)
    input.checked = index === BLANK ? choice.isBlank : choice.answers.includes(index)
  }

  const clear = root.querySelector<HTMLElement>('#clear')
  if (clear !== null) clear.hidden = isSkipped(choice)
  const count = root.querySelector('#count')
  if (count !== null) count.textContent = countText(session, question, choice)

  kindAt(session, step.place)?.show?.(createContext(session, step), root)
}

function countText(session: VoterSession, { max }: Question, { answers }: VoterChoice): string {
  return session.texts().chosen({ count: answers.length, max })
}

function takeBack(session: VoterSession, step: QuestionStep): void {
  keep(session, step, NO_CHOICE)
  // The button that cleared the choice is hidden now, so move the focus to the first answer.
  document.getElementById(idOf(orderFor(session, step)[0]!))?.focus()
  session.frame.say(session.texts().cleared)
}

/** Says why the voter cannot go on with the present choice. */
function findMistake(session: VoterSession, step: QuestionStep): FieldError | undefined {
  const question = questionAt(session, step)
  const choice = choiceFor(session, step)
  const excess = excessOf(question, choice)
  if (excess === undefined) return undefined

  const { min, max } = question
  const { tooFew, tooMany } = session.texts()
  const order = orderFor(session, step)
  const own = kindAt(session, step.place)?.mistake?.(order, choice)
  return {
    text:
      own?.text ?? (excess.kind === 'too-few' ? tooFew({ min }) : tooMany({ max, chosen: excess.chosen })),
    field: own?.field ?? idOf(order[0]!),
  }
}

function goOn(session: VoterSession, step: QuestionStep): void {
  if (findMistake(session, step)) {
    session.frame.show(() => drawQuestion(session, step, true))
    return
  }

  const isLast = step.place + 1 === electionOf(session).questions.length
  session.go(step.isChange || isLast ? { name: 'check' } : { name: 'question', place: step.place + 1 })
}
