/** Renders a result and its turnout as sections of a report. */

import { methodText, tieRules } from '../../../../client/counting/index.ts'
import { drawQuestion, paragraphs } from '../../../../client/drawing/index.ts'
import { votesText } from '../../../../client/format/index.ts'
import type { ElectionFigures, PaperFigures, ResultRow } from '../../../../client/index.ts'
import { costText, quorumLines } from '../../../../client/rules/index.ts'
import {
  countLocaleOf,
  type DecidedElection,
  type DecidedQuestion,
  decide,
  type QuestionView,
  resultView,
} from '../../../../client/verdict/index.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../core/election/index.ts'
import { statedMethod } from '../../../../core/election/internal.ts'
import { rangeValues } from '../../../locales/index.ts'
import { ruleText } from '../../acts/draft/preview.ts'
import { type Html, html, userText } from '../../base/format/html.ts'
import { drawingHtml } from './drawing.ts'
import { type BallotExceptions, pair } from './figures.ts'
import { ENGLISH, type ReportLocale } from './locale.ts'

/** Renders the questions and the turnout. Until there is a result, a question shows its rule and answers. */
export function resultSections(
  figures: ElectionFigures,
  locale: ReportLocale = ENGLISH,
  exceptions: BallotExceptions = {},
): { readonly questions: Html; readonly turnout: Html } {
  const decision = decide(figures)
  const view = resultView(decision, locale.verdicts)
  const questions = decision.questions.map((decided, i) => {
    const shown = view.questions[i]!
    const content = decision.isTallied
      ? drawingHtml(drawQuestion(shown))
      : answersHtml(decided, shown, locale)
    return html`<h3>${userText(shown.question)} <small>(${describeRule(decided.question, locale)})</small></h3>${content}`
  })

  const note = figures.paper?.totals && html`<p class="note">${locale.results.paperUnchecked}</p>`
  const lines = figures.roll === undefined ? quorumLines(figures.rules, locale.verdicts) : view.turnout
  const numbers = turnoutTable(decision, figures.mayLackPaper ? 'unknown' : figures.paper, exceptions, locale)
  return { questions: html`${questions}${note}`, turnout: html`${drawingHtml(paragraphs(lines))}${numbers}` }
}

function answersHtml(decided: DecidedQuestion, view: QuestionView, { verdicts }: ReportLocale): Html {
  const { question, rule } = decided
  const labels =
    decided.kind === 'numbers'
      ? decided.question.answers.map(userText)
      : decided.rows.map((row) => labelHtml(row, verdicts.verdict.blank))
  const items = labels.map((label, i) => {
    const cost = costText(i, rule, verdicts)
    return html`<li>${label}${cost && ` (${cost})`}</li>`
  })
  const lines = [...view.rule, ...tieRules(question, countLocaleOf(verdicts))]
  return html`${drawingHtml(paragraphs(lines))}<ul>${items}</ul>`
}

/** Says what a voter may choose. English reports use the same sentence as the draft's preview. */
function describeRule(question: AnyQuestion, locale: ReportLocale): string {
  const { texts, results, format } = locale
  const counting = countLocaleOf(locale.verdicts)
  if (locale.texts.tag === 'en') return ruleText(question)
  if (isLists(question)) return texts.result.oneList
  if (!isNumbers(question))
    return results.rule({
      ...rangeValues(question.min, question.max),
      isBlankAllowed: question.blank === true,
    })

  const parts = [methodText(question, counting) ?? texts.result.noMethod]
  const stated = statedMethod(question)
  if (stated?.grades.length) parts.push(counting.texts.grades({ grades: format.names(stated.grades) }))
  if (stated?.method === 'score') parts.push(texts.result.mostPoints({ most: stated.settings.most ?? 1 }))
  if (stated?.isBlankAllowed === false) parts.push(texts.result.noBlank)
  return parts.join('; ')
}

/** Returns the label of an answer. A list's name is bold, so that it stands out from its candidates. */
function labelHtml(row: ResultRow, blank: string): Html {
  if (row.kind === 'blank') return html`${blank}`
  return row.kind === 'list' ? html`<strong>${userText(row.name)}</strong>` : userText(row.name)
}

/**
 * Renders the numbers of voters and ballots. `paper` is `unknown` if an archive may lack paper ballots.
 */
function turnoutTable(
  { turnout, rules }: DecidedElection,
  paper: PaperFigures | 'unknown' | undefined,
  { isOneBallot, isCancelled, hasFailed, hasRevoked }: BallotExceptions,
  locale: ReportLocale,
): Html {
  const { roll, voters, cast, replaced, weights } = turnout
  const { number } = locale.format
  const t = locale.texts.turnout

  const rows: Html[] = []
  if (roll !== undefined) rows.push(pair(t.roll, number(roll)))
  if (paper !== 'unknown') rows.push(pair(locale.results.voted, number(voters.sum)))
  if (paper !== undefined) rows.push(pair(locale.results.votedElectronically, number(voters.electronic)))
  rows.push(
    pair(t.cast, number(cast)),
    pair(hasRevoked ? locale.texts.changes.replaced : t.replaced, number(replaced)),
  )
  const hasPaper = typeof paper === 'object'
  if (hasPaper) rows.push(...paperRows(paper, locale))
  const votes = (weight: bigint): string => votesText(weight, rules?.weightScale, locale.format)
  if (weights !== undefined)
    rows.push(pair(t.weightOfAll, votes(weights.roll)), pair(t.weightOfVoted, votes(weights.voted)))

  const rule = isOneBallot ? locale.changes.changes.provisions.oneBallot : t.note({ hasPaper })
  const note = isCancelled ? locale.results.recount.cancelled : rule
  return html`<table class="pairs"><tbody>${rows}</tbody></table>
    ${hasFailed ? undefined : html`<p class="note">${note}</p>`}`
}

function paperRows(
  { struck, undecided, leftOut, totals }: PaperFigures,
  locale: ReportLocale,
): readonly Html[] {
  const { number } = locale.format
  const t = locale.texts.turnout
  const rows = [pair(t.struck, number(struck)), pair(t.leftOut, number(leftOut))]
  if (undecided > 0) rows.push(pair(t.undecided, number(undecided)))
  if (totals === undefined) return [...rows, pair(locale.results.paperBallots, t.noTotals)]
  const ballots = number(totals.ballots)
  return [
    ...rows,
    pair(locale.results.paperBallots, totals.ballots === struck ? ballots : t.mismatch({ ballots })),
  ]
}
