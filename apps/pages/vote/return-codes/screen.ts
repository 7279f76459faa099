/**
 * The screen with the check numbers. It names no answer, so that the voter must look at the letter, and an
 * onlooker sees only how many numbers there are. It never advises waiting, because a cheating page would do
 * that until the closing.
 */

import { joinSentences } from '../../../../client/format/format.ts'
import type { Election, QuestionDigits } from '../../../../client/pages.ts'
import type { Texts } from '../../../locales/compiled/vote-digits.ts'
import {
  bold,
  button,
  definition,
  type ElementChild,
  element,
  h2,
  lead,
  PLAIN,
  paragraph,
  SECONDARY,
  styled,
  userText,
  waitingLead,
} from '../../parts/element.ts'
import { errorDetails } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { actions, retryButton, strong } from '../screens/parts.ts'
import type { VoterSession } from '../session.ts'

/** What the page knows of a ballot's check numbers. They are `lost` if this tab lacks the ballot's opening. */
export type DigitsState =
  | { readonly kind: 'asking' | 'lost' | 'doubted' }
  | { readonly kind: 'failed'; readonly error: unknown }
  | { readonly kind: 'shown'; readonly digits: readonly QuestionDigits[] }

interface CheckedBallot {
  readonly election: Election
  readonly outcome: DigitsState
  /** Whether the ballot is not the last one that the voter sent. */
  readonly isEarlier: boolean
}

interface Check {
  /** One ballot for each paper, in the order of the letter. */
  readonly ballots: readonly CheckedBallot[]
  /** Decides which screen appears. */
  readonly outcome: DigitsState
  /** Asks for the numbers again. */
  readonly again: () => void
  /** Deletes the numbers or the opening, and goes on to the receipt. */
  readonly leave: (isMatched: boolean) => void
}

/** Shows the check numbers, or says what to do without them. */
export function drawDigits(session: VoterSession, words: () => Texts, check: Check): PageScreen {
  const texts = words()
  const { ballots, outcome, again, leave } = check
  const hasHeadings = ballots.length > 1 && outcome.kind === 'shown'

  const screen = (title: string, ...body: readonly ElementChild[]): PageScreen => ({
    title,
    above: ballots.map(({ election }) => !hasHeadings && styled('p', 'paper', bold(userText(election.name)))),
    body,
  })
  const call = (when: string): HTMLElement => notice('act', joinSentences([when, texts.call]))
  const giveUp = button(texts.giveUp, () => leave(false), PLAIN)
  const doubt = (): void =>
    session.frame.show(() => drawDigits(session, words, { ...check, outcome: { kind: 'doubted' } }))

  switch (outcome.kind) {
    case 'asking':
      return screen(texts.arrived, waitingLead(texts.asking), call(texts.ifNone))
    case 'failed':
      return screen(
        texts.failed,
        call(texts.unchecked),
        actions(retryButton(again), giveUp),
        errorDetails(outcome.error),
      )
    case 'lost':
      return screen(
        texts.lost,
        lead(texts.lostWhy),
        call(texts.reminder),
        actions(button(session.texts().next, () => leave(false))),
      )
    case 'doubted':
      return screen(
        texts.callNow,
        call(texts.unchecked),
        actions(button(session.texts().back, again, SECONDARY), giveUp),
      )
    case 'shown':
      return screen(
        texts.compare,
        !hasHeadings && ballots[0]!.isEarlier && notice('know', texts.earlier),
        paragraph(texts.how),
        element(
          'div',
          { id: 'digits', class: 'unprinted' },
          ballots.flatMap((ballot) => [
            hasHeadings && [h2(userText(ballot.election.name)), ballot.isEarlier && strong(texts.earlier)],
            ballot.outcome.kind === 'shown' && drawNumbers(ballot.election, ballot.outcome.digits),
          ]),
        ),
        strong(texts.match),
        // Both answers look alike, so that habit does not choose one.
        actions(
          button(texts.yes, () => leave(true), { id: 'compared', class: 'secondary' }),
          button(texts.no, doubt, SECONDARY),
        ),
        paragraph(texts.neverType),
      )
  }
}

function drawNumbers({ questions }: Election, numbersByQuestion: readonly QuestionDigits[]): HTMLElement {
  const row = ({ question, digits }: QuestionDigits): HTMLElement => {
    const numbers = digits.map((number) => element('li', { dir: 'ltr', translate: 'no' }, number))
    return definition(userText(questions[question]?.question ?? ''), styled('ul', 'digits', numbers))
  }
  return styled('dl', 'answers', numbersByQuestion.map(row))
}
