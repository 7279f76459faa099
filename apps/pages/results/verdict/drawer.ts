/** Draws rules and results as DOM nodes. */
import { methodText, tieRules } from '../../../../client/counting/explain.ts'
import { drawOverview } from '../../../../client/drawing/overview.ts'
import { drawQuestion } from '../../../../client/drawing/question.ts'
import { drawVotes } from '../../../../client/drawing/tables.ts'
import { type Drawing, paragraphs } from '../../../../client/drawing/tree.ts'
import type { Translations } from '../../../../client/queries/translations.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import type { VotesResult } from '../../../../client/result/model.ts'
import { rowName, voteRows } from '../../../../client/result/rows.ts'
import { quorumLines, ruleLines } from '../../../../client/rules/lines.ts'
import { localeForRules, weightText } from '../../../../client/rules/texts.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { type OverviewPaper, overviewRows } from '../../../../client/verdict/overview.ts'
import { countLocaleOf, type VerdictLocale } from '../../../../client/verdict/texts.ts'
import { finalityLines, resultView } from '../../../../client/verdict/view.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { collect } from '../../../../core/base/lists.ts'
import { type AnyQuestion, isNumbers } from '../../../../core/election/question-types.ts'
import type { ElectionRules } from '../../../../core/election/rules/types.ts'
import { loadVerdictTexts } from '../../../locales/verdict-texts.ts'
import { h3, isolated, present, styled, userText } from '../../parts/element.ts'
import { createNodes, type DomNodes } from '../../parts/nodes.ts'
import { translationOf } from '../../parts/original.ts'
import type { ObserverLocale } from '../parts.ts'

/** A column of a question's votes, in the order of the tally. */
export interface VotesColumn {
  readonly heading: string
  readonly votes: readonly bigint[]
}

/** A row of the vote's table, before it is counted. */
export interface ObservedPaper extends Omit<OverviewPaper, 'decision'> {
  readonly figures?: ElectionFigures | undefined
  /** Those of the current election by default. */
  readonly translations?: Translations
}

/** The bars of a question among several ballot papers, and on a paper that has the page to itself. */
const MAX_BARS = { shared: 2, alone: 8 } as const

/** Draws in one language. */
export interface VerdictDrawer {
  /** Draws the table of a vote. */
  overview(papers: readonly ObservedPaper[]): DomNodes
  /** Draws each question with its verdict and its figures, and says whether the result is final. */
  result(figures: ElectionFigures): DomNodes
  /** Says how many people voted, and how many the quorum needs. */
  turnout(figures: ElectionFigures): DomNodes
  /** Says how a question will be counted and decided. */
  rule(question: AnyQuestion, rules?: ElectionRules, index?: number): DomNodes
  quorum(rules: ElectionRules): DomNodes
  /** Draws several counts of one question side by side, in the order of the ballot. */
  comparison(
    question: VotesResult['question'],
    columns: readonly VotesColumn[],
    rules?: ElectionRules,
  ): DomNodes
}

/** Loads the texts of a language, and returns its drawer. */
export async function loadDrawer({
  language,
  format,
  texts,
}: Pick<ObserverLocale, 'language' | 'format' | 'texts'>): Promise<VerdictDrawer> {
  const locale: VerdictLocale = {
    ...(await loadVerdictTexts(language)),
    format,
    name: (name) => translateName(name),
  }

  return {
    overview: (papers) => drawPapers(papers, locale, texts),
    result: (figures) => {
      const view = resultView(decide(figures), locale)
      const questions = view.questions.flatMap((question) =>
        drawWithHeading(question.question, drawQuestion(question)),
      )
      const finality = view.finality.map((line) => styled('p', 'finality', line))
      return [...questions, ...finality]
    },
    turnout: (figures) => createNodes(paragraphs(resultView(decide(figures), locale).turnout)),
    rule: (question, rules, index = 0) =>
      createNodes(
        paragraphs([
          ...describeMethod(question, locale),
          ...ruleLines(question, rules?.questions[index], localeForRules(rules, locale)),
        ]),
      ),
    quorum: (rules) => createNodes(paragraphs(quorumLines(rules, locale))),
    comparison: (question, columns, rules) =>
      drawWithHeading(question.question, drawComparison(question, columns, localeForRules(rules, locale))),
  }
}

/** Draws the table of a vote. The page states the finality, so rows have it only if they differ in it. */
export function drawPapers(
  papers: readonly ObservedPaper[],
  locale: VerdictLocale,
  texts: ObserverLocale['texts'],
): DomNodes {
  const t = locale.verdict
  const finalities = collect(papers, ({ figures }) => figures?.finality)
  const provisional = finalities.some(({ status }) => status === 'declared')
    ? t.overview.provisional
    : undefined
  const rows = papers
    .flatMap(({ figures, translations, ...paper }) =>
      overviewRows(
        { ...paper, decision: figures && decide(figures) },
        { ...locale, name: (name) => translateName(name, translations) },
        { maxBars: papers.length > 1 ? MAX_BARS.shared : MAX_BARS.alone, texts: texts.chart },
      ),
    )
    .map((row) => {
      const isProvisional = row.call.label === t.overview.leading || row.call.label === t.overview.provisional
      return isProvisional ? { ...row, call: { ...row.call, label: provisional } } : row
    })

  // The turnout of a single paper belongs to all its questions.
  const turnout = papers.length === 1 ? rows[0]?.turnout : undefined
  const table = drawOverview(turnout ? rows.map((row) => ({ ...row, turnout: undefined })) : rows, t)

  // If the remarks differ, only the papers' own sections can say which is theirs.
  const [remark, ...others] = setOf(finalities, (finality) => finalityLines({ finality }, locale)[1])
  return present([
    turnout && styled('p', 'when', turnout),
    ...createNodes(table),
    others.length === 0 && remark !== undefined && styled('p', 'small-print', remark),
  ])
}

function drawWithHeading(question: string, drawing: Drawing): DomNodes {
  return [h3(userText(question)), ...createNodes(drawing)]
}

function describeMethod(question: AnyQuestion, locale: VerdictLocale): readonly string[] {
  if (!isNumbers(question)) return []
  const counting = countLocaleOf(locale)
  return [methodText(question, counting) ?? locale.counting.noMethod, ...tieRules(question, counting)]
}

function drawComparison(
  question: VotesResult['question'],
  columns: readonly VotesColumn[],
  locale: VerdictLocale,
): Drawing {
  const t = locale.verdict
  return drawVotes(question.question, {
    heading: t.columns.answer,
    columns: columns.map(({ heading }) => heading),
    rows: voteRows(question).map((row) => ({
      kind: row.kind,
      name: rowName(row, t.blank),
      isWinner: false,
      cells: columns.map(({ votes }) => weightText(votes[row.choice] ?? 0n, locale)),
    })),
    lines: [],
  })
}

/**
 * Formats a name for display. A name that has a translation appears as "translation (name)". Unicode isolates
 * preserve the writing direction of each part. The name stands inside the translation's isolate, because
 * two isolates side by side have no direction, and could appear in the wrong order.
 */
export function translateName(name: string, among?: Translations): string {
  const translation = translationOf(name, among)?.text
  if (translation !== undefined) return `${isolated(translation).slice(0, -1)} (${isolated(name)})\u2069`
  return /^\d+$/.test(name) ? name : isolated(name)
}
