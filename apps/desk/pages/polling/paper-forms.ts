/** The ballot papers to print, and with `sheet=yes` their counting sheets, which have the rows of the totals' form. */

import { withdrawalLines } from '../../../../client/changes/lines.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { budgetsOf } from '../../../../core/ledger/paper/budget-totals.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { ALL_TEXTS } from '../../../locales/compiled/office-eager.ts'
import { wordQuestions } from '../../../office/acts/draft/ballot.ts'
import { html, listed, userText } from '../../../office/base/format/html.ts'
import { labelParts, sheetOf } from '../../../office/counting/paper/paper-figures.ts'
import { languageOf, votersTexts } from '../../languages.ts'
import { liveAmong, recordsOf } from '../../model/members.ts'
import { rowsLeft } from '../../model/paper/double-entry.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { electionPage } from '../elections/election-page.ts'
import { actions, heading, type PageContent, paragraph, stack, subheading } from '../frame/components.ts'
import { isolatedParagraphs } from '../frame/patterns.ts'
import { drawBallot } from '../frame/sheet.ts'
import { loadViewLocale, numbersTable } from '../frame/view.ts'
import type { DeskPage, DeskScreen } from '../page.ts'
import { recordName } from '../phrases.ts'
import type { LabelledNumbers } from '../results/totals-tables.ts'
import { drawBudgetBallot, drawBudgetSheet } from './budget-forms.ts'

/** The number of empty lines for different rankings on a counting sheet. */
const RANKING_LINES = 12

export const paperFormsPage: DeskPage = electionPage({
  path: 'paper-forms',
  show: async (request, election) => {
    const isSheet = request.query.sheet === 'yes'
    const texts = isSheet ? request.texts : await votersTexts(request, election.progress.letters)
    const records = liveAmong(recordsOf(election))
    const forms = records.map(async (record) => {
      const form = await (isSheet ? drawSheet : drawPaperBallot)(texts, record)
      const content = stack([heading(recordName(record)), form])
      return html`<div class="sheet printout"${languageOf(texts)}>${content}</div>`
    })

    const t = request.texts.paperTotals
    return showPrintout(isSheet ? t.printSheet : t.printBallot, await Promise.all(forms))
  },
})

/** Shows content whose parts have the class `printout`. The browser prints only these parts. */
export function showPrintout(title: string, content: PageContent): DeskScreen {
  const print = html`<button type="button" data-prints hidden>${title}</button>`
  return { title, statesDeadline: true, body: [actions(print), content] }
}

/** Draws the questions as the review shows them. The style sheet puts a box before each answer. */
async function drawPaperBallot(texts: Texts, record: ElectionRecord): Promise<PageContent> {
  const withdrawn = withdrawalLines(record, await loadChangeLocale(texts, record))
  const locale = await loadViewLocale(texts)
  const { questions = [], ...rest } = wordQuestions({ election: record }, locale, {})
  const drawn = budgetsOf(record).map((budget, i) =>
    budget
      ? drawBudgetBallot(budget, questions[i]!, locale)
      : drawBallot({ questions: questions.slice(i, i + 1) }),
  )
  return [isolatedParagraphs(withdrawn), drawn, drawBallot(rest)]
}

async function drawSheet(texts: Texts, record: ElectionRecord): Promise<PageContent> {
  const { paperTotals: t, tag } = texts
  const locale = await loadViewLocale(texts)
  const { questions = [] } = wordQuestions({ election: record }, locale, {})
  const sheet = sheetOf(record)
  // A budget has a table for its projects.
  const rows = rowsLeft(sheet, { settled: {} }).filter((row) => {
    const question = sheet.questions[row.question ?? -1]
    return (
      row.kind !== 'votes' || !question?.budget || (row.choice === 0 && 'blank' in question && question.blank)
    )
  })
  const drawRows = (question?: number): PageContent =>
    rows
      .filter((row) => row.question === question)
      .map((row) => paragraph(listed(labelParts(sheet, row, ALL_TEXTS[tag])), { class: 'count' }))
  const lines = (answers: readonly string[]): readonly LabelledNumbers[] =>
    tabulate(RANKING_LINES, () => ['x', ...answers.map(() => '')])

  return [
    drawRows(),
    sheet.isWeighted && paragraph(t.byWeight),
    sheet.questions.map((question, i) => [
      question.budget
        ? drawBudgetSheet(question.budget, questions[i]!, locale, t.equalBallots)
        : [
            subheading(userText(question.question)),
            sheet.hasDetails &&
              isNumbers(question) &&
              numbersTable([[t.equalBallots, ...question.answers.map(userText)], ...lines(question.answers)]),
          ],
      drawRows(i),
    ]),
  ]
}
