/**
 * The screen for one question. It shows radio buttons if only one answer is allowed, and checkboxes
 * otherwise. For rankings, grades, points and lists, `kinds/` draws the answers, and for budgets `budget/`.
 */

import { joinSentences } from '../../../../client/format/format.ts'
import { rangeValues } from '../../../locales/range.ts'
import { button, element, form, h1, legend, span, styled, userText } from '../../parts/element.ts'
import type { FieldError } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { linked } from '../../parts/prose.ts'
import { excessOf, isSingle, isSkipped, NO_CHOICE, type VoterChoice, withAnswer } from '../choices.ts'
import { drawAnswerInput, drawRows, type QuestionContext, type QuestionRenderer } from '../kinds/kind.ts'
import { choiceAt, electionOf, forgetBallot, kindAt, type VoterSession, type VoteStep } from '../session.ts'
import { drawRulesFold } from './custody.ts'
import { drawEndsSoon } from './ending.ts'
import { drawFormActions, drawFormScreen, strong } from './parts.ts'

type QuestionStep = Extract<VoteStep, { readonly name: 'question' }>

interface ShownQuestion extends QuestionContext {
  readonly session: VoterSession
  readonly step: QuestionStep
  readonly kind: QuestionRenderer | undefined
}

/** The special answer index that stands for the blank vote. */
const BLANK = -1
const idOf = (index: number): string => (index === BLANK ? 'answer-blank' : `answer-${index + 1}`)

/** Draws a question. An error message is shown only after the voter has tried to continue. */
export function drawQuestion(session: VoterSession, step: QuestionStep, isRefused = false): PageScreen {
  const texts = session.texts()
  const { place } = step
  const { questions } = electionOf(session)
  const context = createContext(session, step, isRefused)
  const { question, kind } = context
  const { blank, min, max } = question
  const number = questions.length > 1 && texts.place({ place: place + 1, all: questions.length })
  const heading = h1(number && styled('span', 'place', number, ' '), linked(question.question))

  const mistake = isRefused ? findMistake(context) : undefined
  const wrong = mistake?.text

  const clear = button(texts.clear, () => takeBack(context), { id: 'clear', class: 'plain' })
  const task = kind?.hint(question) ?? session.rules?.task(place) ?? texts.range(rangeValues(min, max))
  const answerRow = (answer: string, index: number): HTMLElement => drawRow(context, index, userText(answer))

  const fieldset = element(
    'fieldset',
    { 'aria-describedby': wrong ? 'range mistake' : 'range' },
    legend(heading),
    element(
      'div',
      { id: 'range' },
      strong(joinSentences([session.rules?.seats(place), task])),
      session.rules?.sides(place),
    ),
    session.appearance?.notes(place),
    session.notices?.withdrawals(place),
    wrong !== undefined && element('p', { id: 'mistake', class: 'mistake' }, wrong),
    kind?.controls?.(context) ?? drawRows(context, answerRow),
    blank && [styled('p', 'or', texts.or), drawRow(context, BLANK, span(texts.blank))],
  )

  const goOn = (): void => {
    const isLast = place + 1 === electionOf(session).questions.length
    if (findMistake(context)) session.frame.show(() => drawQuestion(session, step, true))
    else session.go(step.isChange || isLast ? { name: 'check' } : { name: 'question', place: place + 1 })
  }
  const fields = form(
    goOn,
    fieldset,
    kind?.below?.(context),
    kind?.actions?.() ?? [
      kind !== undefined || isSingle(question) ? clear : element('p', { id: 'count', class: 'quiet' }),
      drawFormActions(session),
    ],
    session.rules?.counting(place),
    question.kind === 'numbers' && drawRulesFold(session),
    session.appearance?.progress(place),
  )

  session.notices?.mark(place, fields)
  show(context, fields)
  const title = number ? `${question.question} – ${number}` : question.question
  if (mistake === undefined) return { title, body: [drawEndsSoon(session), fields] }
  return drawFormScreen(session, title, mistake, [fields])
}

function drawRow(context: ShownQuestion, index: number, text: HTMLElement): HTMLElement {
  const type = isSingle(context.question) ? 'radio' : 'checkbox'
  return styled(
    'label',
    'choice',
    drawAnswerInput(index, type, (isChosen) => choose(context, index, isChosen), idOf(index)),
    text,
  )
}

/** Returns the question in the form that `kinds/` uses. */
function createContext(session: VoterSession, step: QuestionStep, isRefused: boolean): ShownQuestion {
  const { place } = step
  const question = electionOf(session).questions[place]!
  const context: ShownQuestion = {
    session,
    step,
    question,
    kind: kindAt(session, place),
    isRefused: isRefused && excessOf(question, choiceAt(session, place)) !== undefined,
    order: session.appearance?.order(place) ?? [...question.answers.keys()],
    withProfile: (index, row) => session.appearance?.withProfile(place, index, row) ?? row,
    choice: () => choiceAt(session, place),
    choose: (choice, announcement) => {
      const wasBlank = context.choice().isBlank
      keep(context, choice)
      session.frame.say(wasBlank ? session.texts().blankTakenBack : announcement)
    },
  }
  return context
}

/**
 * Stores and shows a choice. Announces any side effects to screen readers, such as the new number of chosen
 * answers.
 */
function choose(context: ShownQuestion, index: number, isChosen: boolean): void {
  const { session, question, kind } = context
  const before = context.choice()
  // A blank vote excludes all answers.
  const after =
    index === BLANK
      ? { answers: [], isBlank: isChosen }
      : withAnswer(isSingle(question) ? [] : before.answers, index, isChosen)
  keep(context, after)

  const texts = session.texts()
  if (isSingle(question)) return
  if (after.isBlank && before.answers.length > 0) session.frame.say(texts.blankChosen)
  else if (kind === undefined)
    session.frame.say(
      before.isBlank && !after.isBlank && isChosen ? texts.blankTakenBack : countText(context),
    )
}

function keep(context: ShownQuestion, choice: VoterChoice): void {
  const { session, step } = context
  const { memory } = session
  memory.choices = electionOf(session).questions.map((_, index) =>
    index === step.place ? choice : choiceAt(session, index),
  )
  // Discard the prepared ballot, which was encrypted for the previous choices.
  forgetBallot(memory)
  // An error message follows the choice until it no longer applies.
  if (document.getElementById('mistake')) session.frame.redraw()
  else show(context, document)
}

/** Updates the controls to show the stored choice. */
function show(context: ShownQuestion, root: ParentNode): void {
  const choice = context.choice()
  for (const input of root.querySelectorAll<HTMLInputElement>('input[name=answer]')) {
    const index = Number(input.value)
    input.checked = index === BLANK ? choice.isBlank : choice.answers.includes(index)
  }

  const clear = root.querySelector<HTMLElement>('#clear')
  if (clear !== null) clear.hidden = isSkipped(choice)
  const count = root.querySelector('#count')
  if (count !== null) count.textContent = countText(context)

  context.kind?.show?.(context, root)
}

function countText({ session, question, choice }: ShownQuestion): string {
  return session.texts().chosen({ count: choice().answers.length, max: question.max })
}

function takeBack(context: ShownQuestion): void {
  const { session, order } = context
  keep(context, NO_CHOICE)
  // The button that cleared the choice is hidden now, so move the focus to the first answer.
  document.getElementById(idOf(order[0]!))?.focus()
  session.frame.say(session.texts().cleared)
}

/** Says why the voter cannot go on with the present choice. */
function findMistake({ session, question, kind, order, choice }: ShownQuestion): FieldError | undefined {
  const excess = excessOf(question, choice())
  if (excess === undefined) return undefined

  const { min, max } = question
  const { tooFew, tooMany } = session.texts()
  const text = excess.kind === 'too-few' ? tooFew({ min }) : tooMany({ max, chosen: excess.chosen })
  return kind?.mistake?.(order, choice()) ?? { text, field: idOf(order[0]!) }
}
