/**
 * The screen for one question. It shows radio buttons if only one answer is allowed, and checkboxes
 * otherwise. For rankings, grades, points and lists, `kinds/` draws the answers.
 */

import type { Question } from '../../../../client/pages.ts'
import { rangeValues } from '../../../locales/index.ts'
import { button, element, userText, form } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { linked } from '../../parts/prose.ts'
import { type VoterChoice, excessOf, isSingle, isSkipped, NO_CHOICE } from '../choices.ts'
import { type QuestionContext, type QuestionRenderer, rowsOf } from '../kinds/kind.ts'
import { electionOf, forgetBallot, type TextPicker, type VoteStep, type VoterSession } from '../session.ts'
import { rulesAndSecurity } from './custody.ts'
import { endsSoon } from './ending.ts'
import { formActions, formScreen, strong } from './parts.ts'

type QuestionStep = Extract<VoteStep, { readonly name: 'question' }>

/** The special answer index that stands for the blank vote. */
const BLANK = -1
const idOf = (index: number): string => (index === BLANK ? 'answer-blank' : `answer-${index + 1}`)

/** An error message, and the id of the control that the voter must correct. */
interface Mistake {
  readonly say: TextPicker
  readonly field: string
}

/** Draws a question. An error message is shown only after the voter has tried to continue. */
export function questionScreen(visit: VoterSession, step: QuestionStep, mistake?: Mistake): PageScreen {
  const texts = visit.texts()
  const { questions } = electionOf(visit)
  const question = questions[step.place]!
  const { blank, min, max } = question
  const number = questions.length > 1 && texts.place({ place: step.place + 1, all: questions.length })
  const heading = element(
    'h1',
    {},
    number && element('span', { class: 'place' }, number, ' '),
    linked(question.question),
  )
  const wrong = mistake?.say(texts)
  const kind = visit.kinds?.of(question)
  const context = askingOf(visit, step, mistake !== undefined)
  const clear = button(texts.clear, () => takeBack(visit, step), { id: 'clear', class: 'plain' })
  const task = kind?.hint(question) ?? visit.rules?.task(step.place) ?? texts.range(rangeValues(min, max))
  const answerRow = (answer: string, index: number): HTMLElement => {
    const cost = visit.rules?.cost(step.place, index)
    return row(visit, step, index, cost ? element('span', {}, userText(answer), cost) : userText(answer))
  }
  const fieldset = element(
    'fieldset',
    { 'aria-describedby': wrong ? 'range mistake' : 'range' },
    element('legend', {}, heading),
    element('div', { id: 'range' }, strong(task), visit.rules?.sides(step.place)),
    ...(visit.appearance?.notes(step.place) ?? []),
    visit.notices?.withdrawals(step.place),
    wrong !== undefined && element('p', { id: 'mistake', class: 'mistake' }, wrong),
    ...(kind?.controls?.(context) ?? rowsOf(context, answerRow)),
    ...(blank
      ? [element('p', { class: 'or' }, texts.or), row(visit, step, BLANK, element('span', {}, texts.blank))]
      : []),
  )
  const fields = form(
    () => next(visit, step),
    fieldset,
    visit.rules?.sum(step.place, NO_CHOICE) !== undefined && element('p', { id: 'sum' }),
    ...(kind?.below?.(context) ?? []),
    kind !== undefined || isSingle(question) ? clear : element('p', { id: 'count', class: 'quiet' }),
    formActions(visit),
    visit.rules?.counting(step.place),
    question.kind === 'numbers' && rulesAndSecurity(visit),
    visit.appearance?.progress(step.place),
  )
  visit.notices?.mark(step.place, fields)
  show(visit, step, fields)
  const title = number ? `${question.question} – ${number}` : question.question
  if (mistake === undefined || wrong === undefined) return { title, body: [endsSoon(visit), fields] }
  return formScreen(visit, title, { text: wrong, field: mistake.field }, [fields])
}

function row(visit: VoterSession, step: QuestionStep, index: number, text: HTMLElement): HTMLElement {
  const type = isSingle(electionOf(visit).questions[step.place]!) ? 'radio' : 'checkbox'
  const input = element('input', {
    id: idOf(index),
    type,
    name: 'answer',
    value: index,
    onchange: () => choose(visit, step, index, input.checked),
  })
  return element('label', { class: 'choice' }, input, text)
}

/** Returns the question in the form that `kinds/` uses. */
function askingOf(visit: VoterSession, step: QuestionStep, isRefused = false): QuestionContext {
  return {
    question: electionOf(visit).questions[step.place]!,
    isRefused,
    order: orderFor(visit, step),
    withProfile: (index, row) => visit.appearance?.withProfile(step.place, index, row) ?? row,
    choice: () => choiceFor(visit, step),
    choose: (choice, announcement) => {
      const wasBlank = choiceFor(visit, step).isBlank
      keep(visit, step, choice)
      visit.frame.say(wasBlank ? visit.texts().blankTakenBack : announcement)
    },
  }
}

function orderFor(visit: VoterSession, { place: index }: QuestionStep): readonly number[] {
  return visit.appearance?.order(index) ?? [...electionOf(visit).questions[index]!.answers.keys()]
}

function choiceFor({ memory }: VoterSession, { place: index }: QuestionStep): VoterChoice {
  return memory.choices[index] ?? NO_CHOICE
}

/**
 * Stores and shows a choice. Announces any side effects to screen readers, such as the new number of chosen
 * answers.
 */
function choose(visit: VoterSession, step: QuestionStep, index: number, isChosen: boolean): void {
  const question = electionOf(visit).questions[step.place]!
  const before = choiceFor(visit, step)
  const after = chosen(question, before, index, isChosen)
  keep(visit, step, after)
  const texts = visit.texts()
  if (isSingle(question)) return
  if (after.isBlank && before.answers.length > 0) visit.frame.say(texts.blankChosen)
  else if (visit.kinds?.of(question) !== undefined) return
  else if (before.isBlank && !after.isBlank && isChosen) visit.frame.say(texts.blankTakenBack)
  else
    visit.frame.say([countText(visit, question, after), visit.rules?.sum(step.place, after)].join(' ').trim())
}

/** Returns the choice after an answer was ticked or unticked. A blank vote excludes all answers. */
function chosen(question: Question, { answers }: VoterChoice, index: number, isChosen: boolean): VoterChoice {
  if (index === BLANK) return { answers: [], isBlank: isChosen }
  const others = isSingle(question) ? [] : answers.filter((one) => one !== index)
  return { answers: isChosen ? [...others, index].sort((a, b) => a - b) : others, isBlank: false }
}

function keep(visit: VoterSession, step: QuestionStep, choice: VoterChoice): void {
  const { memory } = visit
  memory.choices = electionOf(visit).questions.map((_, index) =>
    index === step.place ? choice : (memory.choices[index] ?? NO_CHOICE),
  )
  // Discard the prepared ballot, which was encrypted for the previous choices.
  forgetBallot(memory)
  show(visit, step, document)
}

/** Updates the controls to show the stored choice. */
function show(visit: VoterSession, step: QuestionStep, root: ParentNode): void {
  const question = electionOf(visit).questions[step.place]!
  const choice = choiceFor(visit, step)
  for (const input of root.querySelectorAll<HTMLInputElement>('input[name=answer]')) {
    const index = Number(input.value)
    input.checked = index === BLANK ? choice.isBlank : choice.answers.includes(index)
  }
  const clear = root.querySelector<HTMLElement>('#clear')
  if (clear !== null) clear.hidden = isSkipped(choice)
  const count = root.querySelector('#count')
  if (count !== null) count.textContent = countText(visit, question, choice)
  const sum = root.querySelector('#sum')
  if (sum !== null) sum.textContent = visit.rules?.sum(step.place, choice) ?? ''
  visit.kinds?.of(question)?.show?.(askingOf(visit, step), root)
}

function countText(visit: VoterSession, { max }: Question, { answers }: VoterChoice): string {
  return visit.texts().chosen({ count: answers.length, max })
}

function takeBack(visit: VoterSession, step: QuestionStep): void {
  keep(visit, step, NO_CHOICE)
  // The button that cleared the choice is hidden now, so move the focus to the first answer.
  document.getElementById(idOf(orderFor(visit, step)[0]!))?.focus()
  visit.frame.say(visit.texts().cleared)
}

function next(visit: VoterSession, step: QuestionStep): void {
  const { questions } = electionOf(visit)
  const question = questions[step.place]!
  const choice = choiceFor(visit, step)
  const excess = excessOf(question, choice)
  if (excess !== undefined) {
    const { min, max } = question
    const order = orderFor(visit, step)
    const mistake = (): ReturnType<NonNullable<QuestionRenderer['mistake']>> | undefined =>
      visit.kinds?.of(question)?.mistake?.(order, choice)
    const say: TextPicker = (texts) =>
      mistake()?.text ??
      (excess.kind === 'too-few' ? texts.tooFew({ min }) : texts.tooMany({ max, chosen: excess.chosen }))
    visit.frame.show(() => questionScreen(visit, step, { say, field: mistake()?.field ?? idOf(order[0]!) }))
    return
  }
  const isLast = step.place + 1 === questions.length
  visit.go(step.isChange || isLast ? { name: 'check' } : { name: 'question', place: step.place + 1 })
}
