/** Renders a result and its turnout as sections of a report. */

import { methodText, tieRules } from '../../../../client/counting/explain.ts'
import { drawQuestion } from '../../../../client/drawing/question.ts'
import { paragraphs } from '../../../../client/drawing/tree.ts'
import { votesText } from '../../../../client/format/votes.ts'
import type { ElectionFigures, PaperFigures } from '../../../../client/result/figures.ts'
import { quorumLines } from '../../../../client/rules/lines.ts'
import { costText } from '../../../../client/rules/money.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { countLocaleOf } from '../../../../client/verdict/texts.ts'
import type { DecidedElection, DecidedQuestion } from '../../../../client/verdict/types.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import type { QuestionView } from '../../../../client/verdict/view-types.ts'
import { compact } from '../../../../core/base/lists.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../core/election/question-types.ts'
import { rangeValues } from '../../../locales/range.ts'
import { ruleText } from '../../acts/draft/preview.ts'
import { type Html, type HtmlPart, html, userText } from '../../base/format/html.ts'
import { drawingHtml } from './drawing.ts'
import type { BallotExceptions } from './figures.ts'
import { ENGLISH, type ReportLocale } from './locale.ts'
import { bold, bullets, note, pairsTable, row, subheading } from './markup.ts'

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
    // The rule of a budget with points or places says how voters choose.
    const choice =
      decided.question === figures.questions[i] &&
      html` <small>(${describeRule(decided.question, locale)})</small>`
    return [subheading([userText(shown.question), choice || undefined]), content]
  })

  const unchecked = figures.paper?.totals && note(locale.results.paperUnchecked)
  const lines = figures.roll === undefined ? quorumLines(figures.rules, locale.verdicts) : view.turnout
  const numbers = turnoutTable(decision, figures.mayLackPaper ? 'unknown' : figures.paper, exceptions, locale)
  return {
    questions: html`${questions}${unchecked}`,
    turnout: html`${drawingHtml(paragraphs(lines))}${numbers}`,
  }
}

function answersHtml(decided: DecidedQuestion, view: QuestionView, { verdicts }: ReportLocale): HtmlPart {
  const { question, rule } = decided
  const labels =
    decided.kind === 'numbers'
      ? decided.question.answers.map(userText)
      : decided.rows.map((answer) => {
          if (answer.kind === 'blank') return verdicts.verdict.blank
          // A list's name is bold, so that it stands out from its candidates.
          return answer.kind === 'list' ? bold(userText(answer.name)) : userText(answer.name)
        })
  const items = labels.map((label, i) => {
    const cost = costText(i, rule, verdicts)
    return [label, cost && ` (${cost})`]
  })
  const lines = [...view.rule, ...tieRules(question, countLocaleOf(verdicts))]
  return [drawingHtml(paragraphs(lines)), bullets(items)]
}

/** Says what a voter may choose. English reports use the same sentence as the draft's preview. */
function describeRule(question: AnyQuestion, locale: ReportLocale): string {
  const { texts, results, format } = locale
  const counting = countLocaleOf(locale.verdicts)
  if (texts.tag === 'en') return ruleText(question)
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
  const { texts, results, format } = locale
  const t = texts.turnout
  const hasPaper = typeof paper === 'object'
  const counted = (name: string, count: number | bigint): Html => row(name, format.number(count))
  const weighed = (name: string, weight: bigint): Html =>
    row(name, votesText(weight, rules?.weightScale, format))
  const rows = compact<HtmlPart>([
    roll !== undefined && counted(t.roll, roll),
    paper !== 'unknown' && counted(results.voted, voters.sum),
    paper && counted(results.votedElectronically, voters.electronic),
    counted(t.cast, cast),
    counted(hasRevoked ? texts.changes.replaced : t.replaced, replaced),
    hasPaper && [
      counted(t.struck, paper.struck),
      counted(t.leftOut, paper.leftOut),
      paper.undecided > 0 ? counted(t.undecided, paper.undecided) : undefined,
      row(results.paperBallots, paperBallotsText(paper, locale)),
    ],
    weights && [weighed(t.weightOfAll, weights.roll), weighed(t.weightOfVoted, weights.voted)],
  ])

  const rule = isOneBallot ? locale.changes.changes.provisions.oneBallot : t.note({ hasPaper })
  return html`${pairsTable(rows)}
${hasFailed ? undefined : note(isCancelled ? results.recount.cancelled : rule)}`
}

function paperBallotsText({ struck, totals }: PaperFigures, { texts, format }: ReportLocale): string {
  if (totals === undefined) return texts.turnout.noTotals
  const ballots = format.number(totals.ballots)
  return totals.ballots === struck ? ballots : texts.turnout.mismatch({ ballots })
}
