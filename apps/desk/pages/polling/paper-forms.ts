/** The ballot papers to print, and with `sheet=yes` their counting sheets, which have the rows of the totals' form. */

import { joinSentences } from '../../../../client/format/format.ts'
import { limitLines } from '../../../../client/rules/budget.ts'
import { costText } from '../../../../client/rules/money.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { tabulate, unique } from '../../../../core/base/lists.ts'
import type { BudgetQuestion } from '../../../../core/election/budgets/project-votes.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { shownAnswers, shownQuestion } from '../../../../core/election/rules/budget-question.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { ALL_TEXTS } from '../../../locales/compiled/office-eager.ts'
import type { WordedBallot, WordedQuestion } from '../../../office/acts/draft/worded-ballot.ts'
import { wordBallotPaper } from '../../../office/acts/paper/view.ts'
import type { ViewLocale } from '../../../office/acts/view.ts'
import { type Html, type HtmlPart, html, listed, userText } from '../../../office/base/format/html.ts'
import { type CountingSheet, labelParts, sheetOf } from '../../../office/counting/paper/paper-figures.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { languageOf, votersTexts } from '../../languages.ts'
import { liveAmong } from '../../model/members.ts'
import { rowsLeft } from '../../model/paper/double-entry.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { electionPage } from '../elections/election-page.ts'
import {
  actions,
  block,
  heading,
  list,
  type PageContent,
  paragraph,
  section,
  stack,
  strong,
  subheading,
} from '../frame/components.ts'
import { isolatedParagraphs } from '../frame/patterns.ts'
import { drawBallot } from '../frame/sheet.ts'
import { loadViewLocale, numbersTable } from '../frame/view.ts'
import type { DeskPage, DeskScreen } from '../page.ts'

/** The number of empty lines for different rankings on a counting sheet. */
const RANKING_LINES = 12

export const paperFormsPage: DeskPage = electionPage({
  path: 'paper-forms',
  show: async (request, election) => {
    const isSheet = request.query.sheet === 'yes'
    const texts = isSheet ? request.texts : await votersTexts(request, election.progress.letters)
    const locale = await loadViewLocale(texts)
    const forms = liveAmong(election.members).map(async (member) => {
      const worded = wordBallotPaper(member, locale, await loadChangeLocale(texts, member))
      const form = (isSheet ? drawSheet : drawPaperBallot)(sheetOf(member), worded, locale, texts)
      const content = stack([heading(userText(member.title)), form])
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
function drawPaperBallot(
  sheet: CountingSheet,
  { withdrawn, questions = [], ...rest }: ReturnType<typeof wordBallotPaper>,
  locale: ViewLocale,
): PageContent {
  const drawn = sheet.questions.map(({ budget }, i) =>
    budget
      ? drawBudgetBallot(budget, questions[i]!, locale)
      : drawBallot({ questions: questions.slice(i, i + 1) }),
  )
  return [isolatedParagraphs(withdrawn), drawn, drawBallot(rest)]
}

function drawSheet(
  sheet: CountingSheet,
  { questions = [] }: WordedBallot,
  locale: ViewLocale,
  { paperTotals: t, tag }: Texts,
): PageContent {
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
              drawEmptyLines(t.equalBallots, question.answers.map(userText), RANKING_LINES),
          ],
      drawRows(i),
    ]),
  ]
}

/** Draws a table in whose lines the counters write how often they have found which ballot. */
function drawEmptyLines(equalBallots: string, columns: readonly HtmlPart[], lines: number): Html {
  return numbersTable([[equalBallots, ...columns], ...tabulate(lines, () => ['x', ...columns.map(() => '')])])
}

/** The number of empty lines for packed ballots on a counting sheet. */
const BALLOT_LINES = 20

/** Draws the projects under their first category, each with a box. */
function drawBudgetBallot(budget: BudgetQuestion, worded: WordedQuestion, locale: ViewLocale): PageContent {
  const { ballot, categories = [] } = budget.rule
  const groups = groupBy(listProjects(budget, locale), ({ inside }) => inside[0])
  const lists = [...unique(categories.map(({ name }) => name)), undefined].map((name) => {
    const items = groups
      .get(name)
      ?.map((project) => [drawProject(project, 1), html`<span>${project.cost}</span>`])
    const title = name ?? (categories.length > 0 && locale.office.paperBudgets.others)
    return items && [title && subheading(userText(title)), list(items, 'bullets')]
  })

  const instruction = paragraph(strong(locale.office.paperBudgets.mark({ kind: ballot?.kind ?? 'ticks' })))
  return [drawRules(budget, worded, locale), block({ class: 'projects' }, [instruction, lists])]
}

/** Draws the projects by their numbers, with room for their votes. Packed ballots get empty lines instead. */
function drawBudgetSheet(
  budget: BudgetQuestion,
  worded: WordedQuestion,
  locale: ViewLocale,
  equalBallots: string,
): PageContent {
  const t = locale.office.paperBudgets
  const isPacked = isNumbers(budget.question)
  const boxes = isPacked ? [] : [t.tally, t.total({ kind: budget.rule.ballot?.kind ?? 'ticks' })]
  const rows = listProjects(budget, locale).map((project) => [
    drawProject(project, 0),
    project.cost,
    ...boxes.map(() => ''),
  ])

  return [
    drawRules(budget, { ...worded, decision: [] }, locale),
    isPacked && block({ class: 'packed' }, drawEmptyLines(equalBallots, [t.numbers], BALLOT_LINES)),
    block({ class: 'projects' }, numbersTable([[t.project, t.cost, ...boxes], ...rows])),
  ]
}

/** Draws the question, and its limits apart from the sentences on how it is decided. */
function drawRules(
  { question, rule }: BudgetQuestion,
  worded: WordedQuestion,
  locale: ViewLocale,
): PageContent {
  const limits = joinSentences(limitLines(rule, locale))
  const shown = shownQuestion(question, rule)
  const values = { isRanked: rule.ballot?.kind === 'ranks', isBlankAllowed: 'blank' in shown && shown.blank }
  return section({ class: 'ballot' }, [
    subheading([worded.number && html`<span class="place">${worded.number}</span>`, userText(worded.text)]),
    worded.decision.map((sentences) => paragraph(lineHtml(sentences.replace(limits, '')))),
    paragraph(strong(lineHtml(joinSentences([worded.rule, limits])))),
    paragraph(locale.office.paperBudgets.invalid(values)),
  ])
}

interface PrintedProject {
  readonly number: number
  readonly name: string
  readonly cost: Html
  /** The names of its categories. */
  readonly inside: readonly string[]
}

function listProjects({ question, rule }: BudgetQuestion, locale: ViewLocale): readonly PrintedProject[] {
  return shownAnswers(question, rule).map((name, i) => ({
    number: i + 1,
    name: String(name),
    cost: userText(costText(i, rule, locale) ?? ''),
    inside: (rule.categories ?? []).flatMap(({ name, projects }) => (projects.includes(i) ? name : [])),
  }))
}

/** `headed` is the number of its categories that a heading names already. */
function drawProject({ number, name, inside }: PrintedProject, headed: number): Html {
  const categories = inside.length > headed ? html` <small>(${listed(inside.slice(headed))})</small>` : ''
  return html`<b>${number}</b> <span>${userText(name)}${categories}</span>`
}
