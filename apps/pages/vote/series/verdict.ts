/** Draws the verdict of a motion in a few lines. The observers' page has the whole result. */
import { createFormat, joinSentences } from '../../../../client/format/format.ts'
import type { Voter } from '../../../../client/pages.ts'
import { recordBehind } from '../../../../client/queries/api-election.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { ENGLISH_VERDICTS } from '../../../../client/verdict/texts.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import type { QuestionView } from '../../../../client/verdict/view-types.ts'
import { loadVerdictTexts } from '../../../locales/verdict-texts.ts'
import {
  bold,
  type ElementChild,
  isolated,
  lead,
  li,
  paragraph,
  quietLine,
  styled,
  ul,
  userText,
} from '../../parts/element.ts'
import type { VoterSession } from '../session.ts'
import type { VerdictOf } from './state.ts'

/** Loads the texts of verdicts in the page's language. */
export async function loadVerdicts(session: VoterSession, voter: Pick<Voter, 'result'>): Promise<VerdictOf> {
  const texts = await session.addTexts(ENGLISH_VERDICTS, loadVerdictTexts)
  return async (election) => {
    // Throws unless the certified result follows from the partial decryptions.
    await voter.result(election.uuid)
    const decision = decide(recordFigures(recordBehind(election)!))

    return () => {
      const view = resultView(decision, {
        ...texts(),
        format: createFormat(session.language()),
        name: isolated,
      })
      const lines = view.questions.flatMap((question) =>
        drawQuestionVerdict(question, election.name, decision.columns.length - 1),
      )
      const turnout = quietLine(joinSentences(view.turnout))
      return [styled('div', 'panel verdict', lines, turnout)]
    }
  }
}

/** Draws one question. `total` is the column that has all votes, including any on paper. */
function drawQuestionVerdict(
  { question, headline, winners = [], reasons, table }: QuestionView,
  name: string,
  total: number,
): readonly ElementChild[] {
  const rows = table?.rows.map((row) => li(userText(row.name), ': ', row.cells[total]))
  return [
    question !== name && paragraph(userText(question)),
    headline.length > 0 && lead(bold(joinSentences(headline))),
    reasons.length > 0 && paragraph(joinSentences([...winners, ...reasons])),
    rows && ul(rows),
  ]
}
