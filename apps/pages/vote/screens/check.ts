/**
 * The last screen before the ballot is cast. It shows all the voter's choices, the button that casts the
 * ballot, and an optional test of the device.
 */
import type { Question } from '../../../../client/pages.ts'
import { button, type ElementChild, element, userText } from '../../parts/element.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { errorText } from '../../parts/errors.ts'
import { castNow, prepareVoterBallot } from '../casting.ts'
import { type VoterChoice, isSkipped, NO_CHOICE } from '../choices.ts'
import { electionOf, isOneBallot, type VoterSession } from '../session.ts'
import { custodyWarning, rulesAndSecurity } from './custody.ts'
import { endsSoon } from './ending.ts'
import { actions, folded, paragraph, strong } from './parts.ts'

/**
 * Shows the voter's choices for review. The ballot is encrypted now, before the voter decides whether to cast
 * it or to open it as a test. A cheating device thus cannot know which ballots will be tested.
 */
export function checkScreen(visit: VoterSession): PageScreen {
  const texts = visit.texts()
  return {
    title: texts.checkChoices,
    body: [
      endsSoon(visit),
      ...reviewedChoices(visit),
      ...secrecyLines(visit),
      custodyWarning([visit]),
      ...effectLines(visit),
      actions(button(texts.cast, () => castNow(visit), { id: 'cast' })),
      deviceTest(visit, [visit]),
      rulesAndSecurity(visit),
    ],
  }
}

/** Draws the choices with buttons that change them. `prefix` keeps the ids of several papers apart. */
export function reviewedChoices(visit: VoterSession, prefix = ''): readonly ElementChild[] {
  const { choices } = visit.memory
  const count = electionOf(visit).questions.filter((_, index) =>
    isSkipped(choices[index] ?? NO_CHOICE),
  ).length
  return [
    count > 0 && paragraph(visit.texts().skipped({ count })),
    choicesOf(visit, prefix, (index) => changeButton(visit, prefix, index)),
  ]
}

/** Says what the count publishes, and how many ballots it needs. */
export function secrecyLines(visit: VoterSession): readonly ElementChild[] {
  const secrecy = visit.kinds?.secrecy(electionOf(visit).questions)
  return [secrecy && paragraph(secrecy), visit.notices?.minimum()]
}

/** Says whether the ballot is final, and whether it replaces another. */
export function effectLines(visit: VoterSession): readonly ElementChild[] {
  const texts = visit.texts()
  return [
    isOneBallot(visit) && paragraph(texts.againUntilEnd),
    strong(visit.memory.standing === 'voted' ? texts.replaces : texts.notYet),
  ]
}

/** Lists all questions with the voter's choices. */
function choicesOf(visit: VoterSession, prefix = '', change?: (index: number) => ElementChild): HTMLElement {
  const { choices } = visit.memory
  const row = (question: Question, index: number): HTMLElement =>
    element(
      'div',
      {},
      element('dt', { id: `${prefix}question-${index + 1}` }, userText(question.question)),
      element('dd', {}, ...wordsOf(visit, index, choices[index] ?? NO_CHOICE)),
      change?.(index),
    )
  return element('dl', { class: 'answers' }, ...electionOf(visit).questions.map(row))
}

function wordsOf(visit: VoterSession, index: number, choice: VoterChoice): readonly ElementChild[] {
  const texts = visit.texts()
  const question = electionOf(visit).questions[index]!
  if (choice.isBlank) return [element('ul', {}, element('li', {}, texts.blankVote))]
  if (isSkipped(choice)) return [texts.nothingChosen]
  const chosen = choice.answers.map((answer) =>
    element('li', {}, userText(question.answers[answer] ?? ''), visit.rules?.cost(index, answer)),
  )
  const sum = visit.rules?.sum(index, choice)
  return [
    visit.kinds?.of(question)?.words?.(question, choice) ?? element('ul', {}, ...chosen),
    sum !== undefined && element('p', { class: 'quiet' }, sum),
    visit.notices?.withdrawals(index, choice.answers),
  ]
}

function changeButton(visit: VoterSession, prefix: string, index: number): HTMLElement {
  const id = `${prefix}change-${index + 1}`
  const change = (): void => visit.go({ name: 'question', place: index, isChange: true })
  const attributes = { id, class: 'plain', 'aria-labelledby': `${id} ${prefix}question-${index + 1}` }
  return element('dd', {}, button(visit.texts().changeChoice, change, attributes))
}

/**
 * Returns the section for testing the device, initially collapsed. The voter can start the test only after
 * the page has shown the ballot's commitment, which binds the device to that ballot.
 */
export function deviceTest(visit: VoterSession, papers: readonly VoterSession[]): HTMLElement {
  const { test, testWhy, testHow } = visit.texts()
  const parts = papers.map(testParts)
  if (parts.length === 1)
    return folded(test, paragraph(testWhy), parts[0]![0], paragraph(testHow), parts[0]![1])
  const groups = papers.map((paper, index) =>
    element('fieldset', {}, element('legend', {}, userText(electionOf(paper).name)), ...parts[index]!),
  )
  return folded(test, paragraph(testWhy), paragraph(testHow), ...groups)
}

function testParts(visit: VoterSession): readonly [commitment: HTMLElement, opener: HTMLElement] {
  const texts = visit.texts()
  const commitment = element('p', { class: 'exact', dir: 'ltr', translate: 'no' }, texts.testPreparing)
  const open = button(texts.openBallot, () => openBallot(visit), { class: 'secondary', disabled: true })
  prepareVoterBallot(visit).then(
    (ballot) => {
      commitment.textContent = ballot.commitment
      open.disabled = false
    },
    (error: unknown) => {
      commitment.textContent = errorText(error, visit.common())
    },
  )
  return [commitment, paragraph(open)]
}

async function openBallot(visit: VoterSession): Promise<void> {
  const ballot = await prepareVoterBallot(visit)
  const file = ballot.challenge()
  // Discard the ballot, because a ballot that was opened for the test must never be cast.
  visit.memory.prepared = undefined
  visit.frame.show(() => testedScreen(visit, file, ballot.commitment))
}

function testedScreen(visit: VoterSession, file: string, commitment: string): PageScreen {
  const texts = visit.texts()
  const save = (): void => saveFile(fileName(electionOf(visit).name, '-test.json'), file)
  return {
    title: texts.tested,
    body: [
      paragraph(texts.testedHelp),
      element('p', { class: 'exact', dir: 'ltr', translate: 'no' }, commitment),
      paragraph(texts.testedChoices),
      choicesOf(visit),
      actions(
        button(texts.saveTest, save, { class: 'secondary' }),
        button(texts.backToChoices, () => visit.replace({ name: 'check' })),
      ),
    ],
  }
}
