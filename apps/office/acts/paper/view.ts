/** Shows totals of the paper ballots: before their signature, in a request, and afterwards. */

import { withdrawalLines } from '../../../../client/changes/lines.ts'
import type { ChangeLocale } from '../../../../client/changes/texts.ts'
import { votesText } from '../../../../client/format/votes.ts'
import type { Member } from '../../../../client/group/member.ts'
import { sortDescending } from '../../../../core/base/lists.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { areSameTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import type { ElectionRecord, PaperTotals } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { PAPER_DIFFERENCES_MAX } from '../../base/limits.ts'
import {
  type CountingSheet,
  comparePaperTotals,
  labelParts,
  listPaperFigures,
  putBlankLast,
  rowScale,
  sheetOf,
  type TotalsRow,
} from '../../counting/paper/paper-figures.ts'
import { numberProjects, sumPiles } from '../../counting/paper/paper-projects.ts'
import { nameOf } from '../../network/party-names.ts'
import { wordQuestions } from '../draft/ballot.ts'
import type { WordedBallot } from '../draft/worded-ballot.ts'
import { joinTexts, type Part, type Text, type View, type Viewer, type ViewLocale } from '../view.ts'
import type { JointTotalsPlan, TotalsPlan } from './totals-plan.ts'

export function viewTotals({ parts }: JointTotalsPlan, viewer: Viewer, hasPapers = parts.length > 1): View {
  const headed = ({ member }: TotalsPlan, part: Part): Part => [hasPapers && { heading: member.title }, part]
  const members = parts.map(({ member }) => member)
  const ranked = members.flatMap((member) =>
    sheetOf(member).questions.filter((one): boolean => isNumbers(one)),
  )
  const { ballots } = parts[0]!.content.totals
  return {
    title: say.totals.title,
    action: parts.length > 1 ? say.totals.signAll : say.totals.sign({ ballots }),
    subject: members,
    parts: [
      parts.map((plan) =>
        headed(plan, [
          listStated(plan),
          listRivals(plan, viewer),
          // The details have the earlier totals, if they are the agreed ones.
          plan.replaced &&
            (plan.agreed && areSameTotals(plan.agreed, plan.replaced)
              ? say.totals.replaces
              : { folded: say.totals.replaces, parts: [listStated(plan, plan.replaced)] }),
        ]),
      ),
      ranked.length > 0 && (ranked.some(({ budget }) => budget) ? say.paperBudgets : say.totals).published,
    ],
    // Below the button, so that the clerk does not take these totals for the ones to sign.
    details: parts.map((plan) => plan.agreed && headed(plan, listAgreed(plan))),
    // Unread totals may be the same, so the missing signatures are unknown.
    signatures: parts.some(({ unread }) => unread.length > 0)
      ? undefined
      : sortDescending(
          parts.map(({ signatures }) => signatures),
          ({ missing }) => missing,
        )[0],
    canBeUndone: true,
  }
}

/** Lists every figure of the totals, in the order in which clerks type them in. */
export function listTotals(record: ElectionRecord, totals: PaperTotals): Part {
  const sheet = sheetOf({ record })
  const figures = putBlankLast(sheet, listPaperFigures(sheet, totals))
  const rowsOf = (question?: number, kind?: TotalsRow['kind']): (readonly [Text, Text])[] =>
    figures
      .filter((figure) => figure.question === question && (kind ?? figure.kind) === figure.kind)
      .map((figure) => [sayLabel(sheet, figure), sayFigure(sheet, figure, figure.value)])

  const tables = sheet.questions.map((asked, i): Part => {
    const { question, budget } = asked
    const head = [question, say.totals.onPaper]
    if (budget === undefined || !isNumbers(asked))
      return rowsOf(i).length > 0 && { table: [head, ...rowsOf(i)] }

    // Nobody can check thousands of piles at a glance, so their sums come last.
    const [blank, ...votes] = sumPiles(budget, totals.details?.numbers[i] ?? []).map(
      (sum): Text =>
        (_, { format }) =>
          format.number(sum),
    )
    const sums = numberProjects(budget).map((name, project) => [name, votes[project]!])
    return [
      { folded: say.paperBudgets.piles, parts: [{ table: [head, ...rowsOf(i, 'pile')] }] },
      { table: [head, ...sums, [say.totals.rows.blank, blank!], ...rowsOf(i, 'invalid')] },
    ]
  })
  return [rowsOf().map((row) => joinTexts(row, ': ')), tables]
}

/** Lists the totals of a plan, or other ones of its election. */
export function listStated({ member, content }: TotalsPlan, totals: PaperTotals = content.totals): Part {
  return listTotals(member.record, totals)
}

/** Lists the agreed totals, if they differ from this registrar's. */
export function listAgreed(plan: TotalsPlan): Part {
  return plan.agreed && [say.totals.othersAgreed, listStated(plan, plan.agreed)]
}

/** Lists the first figures in which the totals of other registrars differ from this registrar's, and the unread totals. */
export function listRivals(
  { member, content, rivals, unread }: TotalsPlan,
  { genesis }: Pick<Viewer, 'genesis'>,
): Part {
  const sheet = sheetOf(member)
  const nameOfSeat = (seat: number): string => nameOf(genesis, 'registrar', member.registrars[seat]!)
  const tables = rivals.map(({ registrar, totals }): Part => {
    const name = nameOfSeat(registrar)
    const rows = comparePaperTotals(sheet, content.totals, totals).map((row) => [
      joinTexts([sheet.questions[row.question ?? -1]?.question, sayLabel(sheet, row)]),
      sayFigure(sheet, row, row.value),
      sayFigure(sheet, row, row.other),
    ])
    const count = rows.length - PAPER_DIFFERENCES_MAX
    const head = [say.totals.otherTotals({ registrar: name }), say.totals.you, name]
    return [
      { table: [head, ...rows.slice(0, PAPER_DIFFERENCES_MAX)] },
      count > 0 && say.totals.moreDifferences({ count }),
    ]
  })
  return [tables, unread.map((seat) => say.totals.unread({ registrar: nameOfSeat(seat) }))]
}

function sayLabel(sheet: CountingSheet, row: TotalsRow): Text {
  return (texts, { name }) => labelParts(sheet, row, texts).map(name).join(', ')
}

function sayFigure(sheet: CountingSheet, row: TotalsRow, value: bigint | undefined): Text {
  return value === undefined
    ? say.totals.notStated
    : (_, { format }) => votesText(value, rowScale(sheet, row), format)
}

/** Words the questions of a ballot paper that is to be printed, and says which answers are withdrawn. */
export function wordBallotPaper(
  { record }: Member,
  locale: ViewLocale,
  changes: ChangeLocale,
): WordedBallot & { readonly withdrawn: readonly string[] } {
  return { ...wordQuestions({ election: record }, locale, {}), withdrawn: withdrawalLines(record, changes) }
}
