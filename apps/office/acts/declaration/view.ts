/** Shows the results that a declaration makes final. */

import { drawQuestion } from '../../../../client/drawing/question.ts'
import { type Drawing, draw, paragraphs } from '../../../../client/drawing/tree.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { answerNames } from '../../../../client/rules/lines.ts'
import type { OverviewPaper } from '../../../../client/verdict/overview.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import { resultView, tieCaveats, uncertainLines } from '../../../../client/verdict/view.ts'
import { compact } from '../../../../core/base/lists.ts'
import { say } from '../../base/diagnostics/message.ts'
import { indent, oneLine } from '../../base/format/text.ts'
import { resultText } from '../../base/terminal/result-text.ts'
import { drawPapers, overviewPaper } from '../requests/overview.ts'
import { inZoneOf, type Part, type View, type ViewLocale } from '../view.ts'
import type { DeclaredContest } from './contests.ts'

export function viewDeclaration(group: GroupModel, contests: readonly DeclaredContest[]): Partial<View> {
  return {
    title: say.declaration.title({ kind: group.kind }),
    parts: [listContests(group, contests), say.declaration.story],
    details: listFigures(contests, contests.length > 1),
  }
}

/** Draws the outcomes. Each lot stands under its question, because no count can check it. */
export function listContests(
  { addsUp, members, votes }: GroupModel,
  contests: readonly DeclaredContest[],
): Part {
  return (t, locale) => {
    const paperOf = (contest: DeclaredContest): OverviewPaper => ({
      decision: contest.decision,
      notes: uncertainLines(contest.decision, locale),
      // The order of a lot names the tied answers, too.
      questionNotes: contest.decision.questions.map((decided, i) => {
        const lots = wordLots(contest, i, locale)
        return lots.length > 0 ? lots : tieCaveats(decided, locale)
      }),
    })
    const papers =
      addsUp || members.length === 1
        ? contests.map(paperOf)
        : votes.map(({ record, uuid, title }) => {
            const contest = contests.find(({ election }) => election === uuid)
            return contest
              ? { ...paperOf(contest), name: title }
              : { ...overviewPaper(record, inZoneOf(record, locale)), notes: [t.request.leftOut] }
          })

    // A terminal has no overview, so it shows all figures here.
    const lines = contests.flatMap((contest) => {
      // The preview is about the declaration, so it does not call the result provisional.
      const { finality: _, ...decision } = contest.decision
      return compact([
        contests.length > 1 && oneLine(contest.members[0]!.title),
        indent(resultText(decision)),
        ...decision.questions.flatMap(({ question }, i) =>
          wordLots(contest, i, locale).map((lot) => `${locale.name(question.question)}: ${lot}`),
        ),
      ])
    })
    return { drawing: drawPapers(papers, locale), lines }
  }
}

function wordLots(
  { decision, lots }: DeclaredContest,
  index: number,
  { office, format, name }: ViewLocale,
): readonly string[] {
  const names = answerNames(decision.questions[index]!.question)
  return lots
    .filter(({ question }) => question === index)
    .map(({ order }) => `${office.declaration.lot} ${format.names(order.map((i) => name(names[i]!)))}`)
}

/** Folds all figures of these contests away. */
export function listFigures(contests: readonly DeclaredContest[], hasNames: boolean): Part {
  const drawAll = (locale: ViewLocale): Drawing =>
    contests.map(({ members, decision }) => [
      hasNames ? draw('h2', {}, { foreign: members[0]!.title }) : [],
      drawDecision(decision, locale),
    ])
  return {
    folded: say.declaration.figures,
    parts: [(_, locale) => ({ drawing: drawAll(locale), lines: [] })],
  }
}

/** Draws each question's verdict and figures, and then the turnout. */
export function drawDecision(decision: DecidedElection, locale: ViewLocale): Drawing {
  const { finality, questions, turnout } = resultView(decision, locale)
  return [
    paragraphs(finality),
    questions.map((question) => [draw('h2', {}, { foreign: question.question }), drawQuestion(question)]),
    draw('h2', {}, locale.office.declaration.turnout),
    paragraphs(turnout),
  ]
}
