/** Draws rules and results as DOM nodes. */
import { methodText, tieRules } from '../../../../client/counting/index.ts'
import {
  type Drawing,
  drawOverview,
  drawQuestion,
  drawVotes,
  paragraphs,
} from '../../../../client/drawing/index.ts'
import type { Translations } from '../../../../client/index.ts'
import { type Figures, rowName, type VotesResult, voteRows } from '../../../../client/result/index.ts'
import { quorumLines, ruleLines, weightText, wordsFor } from '../../../../client/rules/index.ts'
import {
  countWordsOf,
  type Decision,
  decide,
  finalityLines,
  type OverviewPaper,
  overviewRows,
  resultView,
  type VerdictWords,
} from '../../../../client/verdict/index.ts'
import { type AnyQuestion, isNumbers } from '../../../../core/election/index.ts'
import type { Rules } from '../../../../core/election/rules/index.ts'
import { loadVerdictTexts } from '../../../locales/verdict-texts.ts'
import { element, foreign, isolated } from '../../parts/element.ts'
import { type Nodes, nodesOf } from '../../parts/nodes.ts'
import { translationOf } from '../../parts/original.ts'
import type { Words } from '../words.ts'

/** A column of a question's votes, in the order of the tally. */
export interface Column {
  readonly heading: string
  readonly votes: readonly bigint[]
}

/** A row of the vote's table, before it is counted. */
export interface ObservedPaper extends Omit<OverviewPaper, 'decision'> {
  readonly figures?: Figures | undefined
  /** Those of the current election by default. */
  readonly translations?: Translations
}

/** The bars of a question among several ballot papers, and on a paper that has the page to itself. */
const MAX_BARS = { shared: 2, alone: 8 } as const

/** Draws in one language. */
export interface Drawer {
  /** Draws the table of a vote. */
  overview(papers: readonly ObservedPaper[]): Nodes
  /** Draws each question with its verdict and its figures, and says whether the result is final. */
  result(figures: Figures, source?: 'network' | 'archive'): Nodes
  /** Says how many people voted, and how many the quorum needs. */
  turnout(figures: Figures, source?: 'network' | 'archive'): Nodes
  /** Says how a question will be counted and decided. */
  rule(question: AnyQuestion, rules?: Rules, place?: number): Nodes
  quorum(rules: Rules): Nodes
  /** Draws several counts of one question side by side, in the order of the ballot. */
  comparison(question: VotesResult['question'], columns: readonly Column[], rules?: Rules): Nodes
}

/** Loads the texts of a language, and returns its drawer. */
export async function loadDrawer({ language, format }: Pick<Words, 'language' | 'format'>): Promise<Drawer> {
  const words: VerdictWords = {
    ...(await loadVerdictTexts(language)),
    format,
    name: (name) => translated(name),
  }
  // Counting rankings can take seconds, so all parts of a screen share one decision.
  const decisions = new WeakMap<Figures, Decision>()
  const decided = (figures: Figures, source?: 'network' | 'archive'): Decision => {
    const known = decisions.get(figures)
    const decision = known?.mayLackPaper === (source === 'archive') ? known : decide(figures, source)
    decisions.set(figures, decision)
    return decision
  }
  return {
    overview: (papers) => {
      const rows = papers.flatMap(({ figures, translations, ...paper }) =>
        overviewRows(
          { ...paper, decision: figures && decided(figures) },
          { ...words, name: (name) => translated(name, translations) },
          papers.length > 1 ? MAX_BARS.shared : MAX_BARS.alone,
        ),
      )
      const finality = new Set(
        papers.flatMap(({ figures }) => (figures ? finalityLines(figures, words) : [])),
      )
      // If the papers were declared apart, only their own sections can say which line is theirs.
      const isShared = papers.every(
        ({ figures }) => finalityLines(figures ?? {}, words).length === finality.size,
      )
      const lines = isShared ? [...finality].map((line) => element('p', { class: 'small-print' }, line)) : []
      return [...nodesOf(drawOverview(rows, words.verdict)), ...lines]
    },
    result: (figures, source) => {
      const view = resultView(decided(figures, source), words)
      const questions = view.questions.flatMap((one) => headed(one.question, drawQuestion(one)))
      const finality = view.finality.map((line) => element('p', { class: 'finality' }, line))
      return [...questions, ...finality]
    },
    turnout: (figures, source) => {
      const view = resultView(decided(figures, source), words)
      return nodesOf(paragraphs(view.turnout))
    },
    rule: (question, rules, place = 0) =>
      nodesOf(
        paragraphs([
          ...methodLines(question, words),
          ...ruleLines(question, rules?.questions[place], wordsFor(rules, words)),
        ]),
      ),
    quorum: (rules) => nodesOf(paragraphs(quorumLines(rules, words))),
    comparison: (question, columns, rules) =>
      headed(question.question, drawComparison(question, columns, wordsFor(rules, words))),
  }
}

function headed(question: string, drawing: Drawing): Nodes {
  return [element('h3', {}, foreign(question)), ...nodesOf(drawing)]
}

function methodLines(question: AnyQuestion, words: VerdictWords): readonly string[] {
  if (!isNumbers(question)) return []
  const counting = countWordsOf(words)
  return [methodText(question, counting) ?? words.counting.noMethod, ...tieRules(question, counting)]
}

function drawComparison(
  question: VotesResult['question'],
  columns: readonly Column[],
  words: VerdictWords,
): Drawing {
  const t = words.verdict
  return drawVotes(question.question, {
    heading: t.columns.answer,
    columns: columns.map(({ heading }) => heading),
    rows: voteRows(question).map((row) => ({
      kind: row.kind,
      name: rowName(row, t.blank),
      isWinner: false,
      cells: columns.map(({ votes }) => weightText(votes[row.choice] ?? 0n, words)),
    })),
    lines: [],
  })
}

/**
 * Formats a name for display. A name that has a translation appears as "translation (name)". Unicode isolates
 * preserve the writing direction of each part.
 */
function translated(name: string, among?: Translations): string {
  const translation = translationOf(name, among)?.text
  if (translation !== undefined) return `${isolated(translation)} (${isolated(name)})`
  return /^\d+$/.test(name) ? name : isolated(name)
}
