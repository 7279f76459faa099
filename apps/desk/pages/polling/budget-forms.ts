/** Draws a budget's question on a ballot paper and on a counting sheet. Both number the projects as clerks type them. */

import { joinSentences } from '../../../../client/format/format.ts'
import { limitLines } from '../../../../client/rules/budget.ts'
import { costText } from '../../../../client/rules/money.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { tabulate, unique } from '../../../../core/base/lists.ts'
import type { BudgetQuestion } from '../../../../core/election/budgets/project-votes.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { shownAnswers, shownQuestion } from '../../../../core/election/rules/budget-question.ts'
import type { WordedQuestion } from '../../../office/acts/draft/worded-ballot.ts'
import type { ViewLocale } from '../../../office/acts/view.ts'
import { type Html, html, listed, userText } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { block, list, type PageContent, paragraph, section, strong, subheading } from '../frame/components.ts'
import { numbersTable } from '../frame/view.ts'

/** The number of empty lines for packed ballots on a counting sheet. */
const BALLOT_LINES = 20

/** Draws the projects under their first category, each with a box. */
export function drawBudgetBallot(
  budget: BudgetQuestion,
  worded: WordedQuestion,
  locale: ViewLocale,
): PageContent {
  const { ballot, categories = [] } = budget.rule
  const projects = listProjects(budget, locale)
  const groups = groupBy(projects, ({ inside }) => inside[0])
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
export function drawBudgetSheet(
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
  const lines = [[equalBallots, t.numbers], ...tabulate(BALLOT_LINES, () => ['x', ''])]
  return [
    drawRules(budget, { ...worded, decision: [] }, locale),
    isPacked && block({ class: 'packed' }, numbersTable(lines)),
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
