/** The one review of all ballot papers, with the button that casts them. */
import { button, paragraph, styled } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'
import {
  drawDeviceTest,
  drawEffects,
  drawNotVoted,
  drawReviewedChoices,
  drawSecrecy,
} from '../screens/check.ts'
import { drawCustodyWarning, drawRules, drawRulesFold } from '../screens/custody.ts'
import { drawEndsSoon } from '../screens/ending.ts'
import { actions } from '../screens/parts.ts'
import { questionOf, remainingForms } from './forms.ts'
import { drawPaperSection, drawSharedFirst, ofPaper, splitShared, translateAs } from './parts.ts'
import { castForms } from './sending.ts'
import { electionsOf, type SeriesContext, storedBallot, type VoterProgress } from './state.ts'
import { leave } from './steps.ts'

/** Shows the choices on all papers. A sentence that is true of all of them stands once. */
export function drawPapersReview(context: SeriesContext, progress: VoterProgress): PageScreen {
  const { session } = context
  const texts = context.texts()
  const forms = remainingForms(progress)
  const filled = forms.filter(({ isSkipped }) => !isSkipped)
  const views = filled.map(({ view }) => view)
  const notVoted = splitShared(views.map((view) => [drawNotVoted(view)]))
  const notes = splitShared(views.map((view) => [drawEndsSoon(view), ...drawSecrecy(view)]))
  const effects = splitShared(views.map(drawEffects))

  const sections = forms.map((form) => {
    const { election, view } = form
    const index = filled.indexOf(form)
    translateAs([election])
    if (form.isSkipped)
      return drawPaperSection(
        election,
        paragraph(texts.skipped({ hasBallot: view.memory.standing === 'voted' })),
        storedBallot(context, election)?.sent !== undefined && paragraph(texts.unconfirmed),
        paragraph(button(texts.fillIn, () => session.go(questionOf(form)), ofPaper('vote', election))),
      )
    const paperLines = [...notes.own[index]!, ...effects.own[index]!]
    // The frame moves ranked notices, but these must stay under the name of their paper.
    for (const line of paperLines) if (line instanceof HTMLElement) line.removeAttribute('data-rank')
    return drawPaperSection(
      election,
      notVoted.own[index],
      drawReviewedChoices(view, `${election.uuid}-`),
      paperLines,
    )
  })

  const list = styled('div', 'papers', sections)
  if (filled.length === 0)
    return {
      title: texts.yourPapers,
      body: [list, actions(button(texts.overview, () => leave(context, progress)))],
    }

  const elections = electionsOf(filled)
  const { checkChoices, cast } = filled.length === 1 ? session.texts() : texts
  translateAs(elections)
  return {
    title: checkChoices,
    body: [
      notVoted.shared,
      list,
      drawCustodyWarning(views),
      notes.shared,
      effects.shared,
      actions(button(cast, () => castForms(context, progress, filled), { id: 'cast' })),
      drawDeviceTest(session, views),
      drawRulesFold(
        session,
        views,
        drawSharedFirst(
          elections,
          views.map((view) => drawRules(view)),
        ),
      ),
    ],
  }
}
