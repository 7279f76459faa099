/** What a series adds to the start screen, and the frame of a motion. */
import { bold, button, type ElementChild, lead, paragraph, styled, userText } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { prose } from '../../parts/prose.ts'
import { actions, drawReason, drawResultButton, drawTurnout, plainButtonLine } from '../screens/parts.ts'
import { electionOf } from '../session.ts'
import type { SeriesContext, VoterProgress } from './state.ts'
import { leave } from './steps.ts'

/** Draws the state of a meeting. Its voters start at any time, because the page then waits for the motions. */
export function drawMeeting(
  { session, texts, id, first }: SeriesContext,
  isOver: boolean,
): readonly ElementChild[] {
  if (isOver)
    return [
      lead(texts().meetingOver),
      drawReason(session, first.cancelled?.reason),
      drawResultButton(session, id),
    ]

  const { needLetter, start, interrupted } = session.texts()
  const begin = (): void => session.go({ name: 'code' })
  return [
    session.memory.isInterrupted === true && notice('know', interrupted),
    lead(texts().meetingAt({ time: session.time(first.opensAt) })),
    drawTurnout(session, first),
    actions(button(start, begin, { id: 'start' })),
    paragraph(needLetter),
  ]
}

/** Adds the name of the meeting to a screen of a motion, and a way out. */
export function drawOnMotion(
  context: SeriesContext,
  progress: VoterProgress,
  screen: PageScreen,
): PageScreen {
  const { session, texts } = context
  const { step } = session
  const { name, description } = electionOf(session)
  const isFirst = step.name === 'question' && step.place === 0
  const exit =
    step.name === 'casting'
      ? session.memory.casting?.kind === 'unknown' && plainButtonLine(texts().overview, session.restart)
      : plainButtonLine(texts().overview, () => leave(context, progress), 'skip')

  return {
    ...screen,
    title: `${screen.title} – ${name}`,
    above: [
      // A motion's name would repeat its question.
      styled('p', 'paper', bold(userText(context.name))),
      isFirst && description !== '' && prose(description),
    ],
    body: [screen.body, exit],
  }
}
