/**
 * The last screen before the ballot is cast. It shows all the voter's choices, the button that casts the
 * ballot, and an optional test of the device.
 */
import type { Question } from '../../../../client/pages.ts'
import {
  button,
  div,
  type ElementChild,
  element,
  exactLine,
  legend,
  li,
  PLAIN,
  paragraph,
  SECONDARY,
  styled,
  ul,
  userText,
} from '../../parts/element.ts'
import { errorText } from '../../parts/errors.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { castNow, prepareVoterBallot } from '../casting.ts'
import { isSkipped } from '../choices.ts'
import { choiceAt, electionOf, isOneBallot, kindAt, type VoterSession } from '../session.ts'
import { drawCustodyWarning, drawRulesFold } from './custody.ts'
import { drawEndsSoon } from './ending.ts'
import { actions, folded, strong } from './parts.ts'

/**
 * Shows the voter's choices for review. The ballot is encrypted now, before the voter decides whether to cast
 * it or to open it as a test. A cheating device thus cannot know which ballots will be tested.
 */
export function drawReview(session: VoterSession): PageScreen {
  const texts = session.texts()
  return {
    title: texts.checkChoices,
    body: [
      drawNotVoted(session),
      drawEndsSoon(session),
      drawReviewedChoices(session),
      drawSecrecy(session),
      drawCustodyWarning([session]),
      drawEffects(session),
      actions(button(texts.cast, () => castNow(session), { id: 'cast' })),
      drawDeviceTest(session, [session]),
      drawRulesFold(session),
    ],
  }
}

/** Says above the choices that they are not cast, because phones do not ask before a tab closes. */
export function drawNotVoted({ memory, texts }: VoterSession): ElementChild {
  return memory.standing !== 'voted' && strong(texts().notYet)
}

/** Draws the choices with buttons that change them. `prefix` keeps the ids of several papers apart. */
export function drawReviewedChoices(session: VoterSession, prefix = ''): readonly ElementChild[] {
  const count = electionOf(session).questions.filter((_, index) => isSkipped(choiceAt(session, index))).length
  return [count > 0 && paragraph(session.texts().skipped({ count })), drawChoices(session, prefix)]
}

/** Says what the count publishes, and how many ballots it needs. */
export function drawSecrecy(session: VoterSession): readonly ElementChild[] {
  const { questions, countsEveryBallot } = electionOf(session)
  const secrecy = session.kinds?.secrecy(questions)
  const counting = countsEveryBallot ? paragraph(session.texts().everyBallot) : session.notices?.minimum()
  return [session.budgets?.secrecy(), secrecy && paragraph(secrecy), counting]
}

/** Says whether the ballot is final, and whether it replaces another. */
export function drawEffects(session: VoterSession): readonly ElementChild[] {
  const texts = session.texts()
  return [
    isOneBallot(session) && paragraph(texts.againUntilEnd),
    session.memory.standing === 'voted' && strong(texts.replaces),
  ]
}

/** Lists all questions with the voter's choices. With a `prefix`, each has a button that changes it. */
function drawChoices(session: VoterSession, prefix?: string): HTMLElement {
  const rows = electionOf(session).questions.map((question, index) => {
    const [nameId, id] = ['question', 'change'].map((part) => `${prefix ?? ''}${part}-${index + 1}`)
    const change = (): void => session.go({ name: 'question', place: index, isChange: true })
    const attributes = { id, ...PLAIN, 'aria-labelledby': `${id} ${nameId}` }
    return div(
      element('dt', { id: nameId }, userText(question.question)),
      element('dd', {}, drawChoice(session, question, index)),
      prefix !== undefined && element('dd', {}, button(session.texts().changeChoice, change, attributes)),
    )
  })
  return styled('dl', 'answers', rows)
}

function drawChoice(session: VoterSession, question: Question, index: number): ElementChild {
  const texts = session.texts()
  const choice = choiceAt(session, index)
  if (choice.isBlank) return ul(li(texts.blankVote))
  if (isSkipped(choice)) return texts.nothingChosen

  const chosen = choice.answers.map((answer) => li(userText(question.answers[answer] ?? '')))
  return [
    kindAt(session, index)?.words?.(question, choice) ?? ul(chosen),
    session.notices?.withdrawals(index, choice.answers),
  ]
}

/**
 * Returns the section for testing the device, initially collapsed. The voter can start the test only after
 * the page has shown the ballot's commitment, which binds the device to that ballot.
 */
export function drawDeviceTest(session: VoterSession, papers: readonly VoterSession[]): HTMLElement {
  const { test, testWhy, testHow } = session.texts()
  const parts = papers.map(drawTestParts)
  if (parts.length === 1)
    return folded(test, paragraph(testWhy), parts[0]![0], paragraph(testHow), parts[0]![1])

  const groups = papers.map((paper, index) =>
    element('fieldset', {}, legend(userText(electionOf(paper).name)), parts[index]!),
  )
  return folded(test, paragraph(testWhy), paragraph(testHow), groups)
}

function drawTestParts(session: VoterSession): readonly [commitment: HTMLElement, opener: HTMLElement] {
  const texts = session.texts()
  const openBallot = async (): Promise<void> => {
    const ballot = await prepareVoterBallot(session)
    const file = ballot.challenge()
    // Discard the ballot, because a ballot that was opened for the test must never be cast.
    session.memory.prepared = undefined
    session.frame.show(() => drawTested(session, file, ballot.commitment))
  }
  const commitment = exactLine(texts.testPreparing)
  const open = button(texts.openBallot, openBallot, { class: 'secondary', disabled: true })
  prepareVoterBallot(session).then(
    (ballot) => {
      commitment.textContent = ballot.commitment
      open.disabled = false
    },
    (error: unknown) => {
      commitment.textContent = errorText(error)
    },
  )

  return [commitment, paragraph(open)]
}

function drawTested(session: VoterSession, file: string, commitment: string): PageScreen {
  const texts = session.texts()
  const save = (): void => saveFile(fileName(electionOf(session).name, '-test.json'), file)
  return {
    title: texts.tested,
    body: [
      paragraph(texts.testedHelp),
      exactLine(commitment),
      paragraph(texts.testedChoices),
      drawChoices(session),
      actions(
        button(texts.saveTest, save, SECONDARY),
        button(texts.backToChoices, () => session.replace({ name: 'check' })),
      ),
    ],
  }
}
