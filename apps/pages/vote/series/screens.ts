/** The start of a series, and the frame of a motion. */
import { joinSentences } from '../../../../client/format/index.ts'
import { isVoid } from '../../../../core/ledger/record/status.ts'
import { button, element, userText } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { prose } from '../../parts/prose.ts'
import { actions, lead, paragraph, reasonLine } from '../screens/parts.ts'
import { otherLinks } from '../screens/start.ts'
import { electionOf } from '../session.ts'
import { PLAIN } from './parts.ts'
import type { SeriesContext, VoterProgress } from './state.ts'
import { leave } from './steps.ts'

export function seriesStart({ session, texts, name, isMeeting, first, progress }: SeriesContext): PageScreen {
  const { needLetter, start, interrupted } = session.texts()
  const isOver = isMeeting && isVoid(first)
  const how = isMeeting ? texts().meetingStart : texts().papersStart
  const begin = (): void => session.go({ name: isMeeting && progress?.code !== undefined ? 'done' : 'code' })
  return {
    title: name,
    body: [
      element('h1', {}, userText(name)),
      session.memory.isInterrupted === true && notice('know', interrupted),
      lead(isOver ? texts().meetingOver : how),
      isOver && reasonLine(session, first.cancelled?.reason),
      actions(button(start, begin, { id: 'start' })),
      paragraph(joinSentences([needLetter, texts().resume])),
      otherLinks(session),
    ],
  }
}

/** Adds the name of the meeting to a screen of a motion, and a way out. */
export function onMotion(context: SeriesContext, progress: VoterProgress, screen: PageScreen): PageScreen {
  const { session, texts } = context
  const { step } = session
  const { name, description } = electionOf(session)
  const isFirst = step.name === 'question' && step.place === 0
  const exit =
    step.name === 'casting'
      ? session.memory.casting?.kind === 'unknown' && button(texts().overview, session.restart, PLAIN)
      : button(texts().overview, () => leave(context, progress), { id: 'skip', ...PLAIN })
  return {
    ...screen,
    title: `${screen.title} – ${name}`,
    above: [
      // A motion's name would repeat its question.
      element('p', { class: 'paper' }, element('strong', {}, userText(context.name))),
      isFirst && description !== '' && prose(description),
    ],
    body: [...screen.body, exit && paragraph(exit)],
  }
}
