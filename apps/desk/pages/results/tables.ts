/** Draws the result of an election or a poll: as tables on a page, as a workbook, and as a public notice. */

import type { CountPart } from '../../../../client/counting/parts.ts'
import { paragraphs } from '../../../../client/drawing/tree.ts'
import { writeLink } from '../../../../client/links.ts'
import type { GroupResult } from '../../../../client/queries/group-result.ts'
import { gapOf } from '../../../../client/queries/results.ts'
import { type ElectionFigures, lacksPaperTotals } from '../../../../client/result/figures.ts'
import { inChoiceOrder, rowName, type VoteAmounts } from '../../../../client/result/rows.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import type { OverviewPaper } from '../../../../client/verdict/overview.ts'
import { paymentsText } from '../../../../client/verdict/projects.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import { finalityLines, resultView, turnoutShare } from '../../../../client/verdict/view.ts'
import type { VotesTable } from '../../../../client/verdict/view-types.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { loadTexts as loadResultTexts } from '../../../locales/compiled/results.ts'
import { loadVerdictTexts } from '../../../locales/verdict-texts.ts'
import { drawDecision } from '../../../office/acts/declaration/view.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { encodeWorkbook } from '../../../office/base/files/spreadsheet.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { drawingHtml, type OverviewLocale, overviewHtml } from '../../../office/documents/report/drawing.ts'
import { isolated } from '../../../office/documents/report/locale.ts'
import { resultSheet } from '../../../office/documents/results/result-sheet.ts'
import { listNames } from '../../store/lists.ts'
import { details, paragraph, stack, strong } from '../frame/components.ts'
import { formatOf, type LocalTexts } from '../frame/format.ts'
import { translate } from '../frame/message.ts'
import { loadDeskVerdictLocale, loadViewLocale } from '../frame/view.ts'
import { namesText } from '../phrases.ts'

/** Loads the words of the table of a vote. */
export async function loadTableLocale(texts: LocalTexts): Promise<OverviewLocale> {
  const { chart } = await loadResultTexts(texts.tag)
  return { verdicts: await loadDeskVerdictLocale(texts, isolated), chart }
}

/** Draws the table of a vote's results. If all are provisional, one sentence above it says so, and no row does. */
export function resultsTableHtml(papers: readonly OverviewPaper[], words: OverviewLocale): Html {
  const counted = papers.flatMap(({ decision }) => (decision?.isTallied ? [decision] : []))
  if (counted.length === 0 || !counted.every(isProvisional)) return overviewHtml(papers, words)

  const t = words.verdicts.verdict
  const verdict = { ...t, overview: { ...t.overview, leading: '', provisional: '' } }
  return stack([
    paragraph(strong(t.provisional)),
    overviewHtml(papers, { ...words, verdicts: { ...words.verdicts, verdict } }),
  ])
}

function isProvisional({ finality }: DecidedElection): boolean {
  return finality?.status === 'provisional'
}

/** Draws each question's verdict and figures, and then the turnout. */
export async function resultHtml(texts: Texts, figures: ElectionFigures): Promise<Html> {
  return decisionHtml(texts, decide(figures))
}

/** Draws the table of a vote that has one result, and folds its other figures away. */
export async function summaryHtml(texts: Texts, figures: ElectionFigures): Promise<Html> {
  const decision = decide(figures)
  const words = await loadTableLocale(texts)
  return stack([
    resultsTableHtml([{ decision }], words),
    !isProvisional(decision) && drawingHtml(paragraphs(finalityLines(decision, words.verdicts))),
    details(texts.ending.figures, await decisionHtml(texts, decision)),
  ])
}

async function decisionHtml(texts: Texts, decision: DecidedElection): Promise<Html> {
  return drawingHtml(drawDecision(decision, await loadViewLocale(texts)))
}

/** Removes direction marks and line breaks, so that a name cannot pose as another line of the result. */
export function oneLine(text: string): string {
  return text.replace(/\p{Bidi_Control}/gu, '').replace(/[\n\v\f\r\x85\u2028\u2029]+/g, ' ')
}

/** Returns a warning if the result does not include the paper ballots. */
function paperNotes(texts: Texts, figures: ElectionFigures): readonly string[] {
  return lacksPaperTotals(figures) ? [texts.afterwards.result.noticeWithoutPaper] : []
}

/**
 * Returns the result as an .xlsx file, with one sheet to read and one to calculate with. `notes` are warnings
 * about missing votes, and come last in both.
 */
export async function resultTable(
  texts: Texts,
  figures: ElectionFigures,
  notes: readonly string[] = paperNotes(texts, figures),
): Promise<Uint8Array> {
  const t = texts.afterwards.result
  const decision = decide(figures)
  const { turnout } = decision
  const view = resultView(decision, await loadDeskVerdictLocale(texts, oneLine))

  const cells = ({ electronic, paper, sum }: VoteAmounts, scale = 1): readonly (string | number)[] =>
    [electronic, paper, sum].map((one) => (one === undefined ? '' : Number(one) / scale))
  const votes = decision.questions.flatMap((decided, i) => {
    const { question, headline } = view.questions[i]!
    if (decided.kind === 'numbers') return headline.map((line) => [question, line, '', '', ''])
    return inChoiceOrder(decided.rows).map((row) => [
      question,
      rowName(row, translate(say.totals.rows.blank, texts.tag)),
      ...cells(row, decision.rules?.weightScale),
    ])
  })

  const { eligible = 0 } = turnout
  const { share, offRoll } = turnoutShare(decision, formatOf(texts))
  // With voters who are not on the roll, the share does not follow from the rows above it.
  const sentences = [...(offRoll > 0n ? view.turnout : []), ...view.finality, ...notes]
  const { columns } = (await loadVerdictTexts(texts.tag)).verdict

  return encodeWorkbook(
    [t.question, t.answer, columns.electronic, columns.paper, columns.sum],
    [
      ...votes,
      ['', t.ballots, ...cells(turnout.ballots)],
      ['', t.voted, ...cells(turnout.voters)],
      ['', t.voters, '', '', eligible],
      ['', t.turnout, '', '', share],
      ...sentences.map((sentence) => [sentence, '', '', '', '']),
    ],
    decision.isTallied
      ? resultSheet(t.title, figures, { ...view, turnout: [...view.turnout, ...notes] })
      : undefined,
  )
}

/**
 * Returns a short text for the notice board and newspapers. `page` is the address of the voters' page; the
 * text links to the observers' page on the same site.
 */
export async function noticeText(
  texts: Texts,
  figures: ElectionFigures,
  ended: string,
  page?: string,
): Promise<string> {
  const t = texts.afterwards.result
  const decision = decide(figures)
  const view = resultView(decision, await loadDeskVerdictLocale(texts, oneLine))
  const questions = view.questions.map(({ question, headline, reasons, table, details }, i) => {
    const isCounted = decision.questions[i]!.verdict.kind === 'count'
    const count = isCounted ? details.flatMap(countLines) : []
    const votes = table === undefined ? [] : noticeLines(texts, table, decision.columns.length - 1)
    return [question, ...headline, ...reasons, ...votes, ...count].map(oneLine).join('\n')
  })

  return compact([
    figures.organiser && oneLine(figures.organiser.name),
    t.noticeBegin({ election: oneLine(figures.name), ended }),
    ...view.finality.map(oneLine),
    ...paperNotes(texts, figures),
    ...questions,
    view.turnout.join('\n'),
    t.noticeEnd,
    page !== undefined &&
      t.noticeRecount({ address: new URL(writeLink({ page: 'results' }, ''), page).href }),
  ]).join('\n\n')
}

/** Writes a part of the count of rankings or grades as lines. A picture only repeats a table. */
function countLines(part: CountPart): readonly string[] {
  if (part.kind === 'text') return part.lines
  if (part.kind !== 'table') return []
  return [part.caption, ...[part.head, ...part.rows].map((cells) => `  ${cells.join(' | ')}`)]
}

/**
 * Writes a table as lines such as `Ada: 12 (Share: 40.0%, elected)`. `sum` is the column of all votes; the
 * columns before it are left out. Candidates are indented below their list.
 */
function noticeLines(texts: Texts, { columns, rows, notes }: VotesTable, sum: number): readonly string[] {
  const lines = rows.map((row) => {
    const { kind, name, cells, mark, reason } = row
    const more = cells.flatMap((cell, i) => (i > sum && cell !== '' ? [`${columns[i]}: ${cell}`] : []))
    if (mark !== undefined) more.push(mark)
    const margin = kind === 'candidate' ? '    ' : '  '
    const line = `${margin}${name}: ${cells[sum]}`
    return compact([line, more.length > 0 && `(${namesText(texts, more)})`, reason, paymentsText(row)]).join(
      ' ',
    )
  })
  return [...lines, ...notes]
}

/**
 * Returns warnings about a poll's electorates (groups of voters). The warnings name each electorate that has
 * no result, lacks the totals of its paper ballots, or has a different description from the first electorate.
 */
export function describeGaps(
  texts: Texts,
  { members: electorates, otherDescriptions }: Pick<GroupResult, 'members' | 'otherDescriptions'>,
): readonly string[] {
  const t = texts.afterwards.result
  const { result: silent, paper: unfinished } = Object.groupBy(electorates, (one) => gapOf(one) ?? 'none')
  const names = (some: typeof electorates): string => namesText(texts, listNames(some))
  return compact([
    silent && t.withoutGroups({ groups: names(silent) }),
    unfinished && `${names(unfinished)}: ${t.noticeWithoutPaper}`,
    otherDescriptions && t.otherDescriptions({ names: namesText(texts, otherDescriptions) }),
  ]).map(oneLine)
}
