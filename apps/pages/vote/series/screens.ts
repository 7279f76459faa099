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
import type { VoterProgress, SeriesContext } from './state.ts'
import { leave } from './steps.ts'

export function seriesStart({ visit, texts, name, isMeeting, first, turn }: SeriesContext): PageScreen {
  const { needLetter, start, interrupted } = visit.texts()
  const isOver = isMeeting && isVoid(first)
  const how = isMeeting ? texts().meetingStart : texts().papersStart
  const begin = (): void => visit.go({ name: isMeeting && turn?.code !== undefined ? 'done' : 'code' })
  return {
    title: name,
    body: [
      element('h1', {}, userText(name)),
      visit.memory.isInterrupted === true && notice('know', interrupted),
      lead(isOver ? texts().meetingOver : how),
      isOver && reasonLine(visit, first.cancelled?.reason),
      actions(button(start, begin, { id: 'start' })),
      paragraph(joinSentences([needLetter, texts().resume])),
      otherLinks(visit),
    ],
  }
}

/** Adds the name of the meeting to a screen of a motion, and a way out. */
export function onMotion(way: SeriesContext, turn: VoterProgress, screen: PageScreen): PageScreen {
  const { visit, texts } = way
  const { step } = visit
  const { name, description } = electionOf(visit)
  const isFirst = step.name === 'question' && step.place === 0
  const exit =
    step.name === 'casting'
      ? visit.memory.casting?.kind === 'unknown' && button(texts().overview, visit.restart, PLAIN)
      : button(texts().overview, () => leave(way, turn), { id: 'skip', ...PLAIN })
  return {
    ...screen,
    title: `${screen.title} – ${name}`,
    above: [
      // A motion's name would repeat its question.
      element('p', { class: 'paper' }, element('strong', {}, userText(way.name))),
      isFirst && description !== '' && prose(description),
    ],
    body: [...screen.body, exit && paragraph(exit)],
  }
}
