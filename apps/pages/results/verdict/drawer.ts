/** Draws rules and results as DOM nodes. */
import { methodText, tieRules } from '../../../../client/counting/index.ts'
import { type Drawing, drawQuestion, drawVotes, paragraphs } from '../../../../client/drawing/index.ts'
import { type Figures, rowName, type VotesResult, voteRows } from '../../../../client/result/index.ts'
import { quorumLines, ruleLines, weightText, wordsFor } from '../../../../client/rules/index.ts'
import {
  countWordsOf,
  decide,
  type ResultView,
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

/** Draws in one language. */
export interface Drawer {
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
  const words: VerdictWords = { ...(await loadVerdictTexts(language)), format, name: translated }
  // Counting rankings can take seconds, so the turnout uses the view that was made for the result.
  const views = new WeakMap<Figures, ResultView>()
  return {
    result: (figures, source) => {
      const view = resultView(decide(figures, source), words)
      views.set(figures, view)
      const questions = view.questions.flatMap((one) => headed(one.question, drawQuestion(one)))
      const finality = view.finality.map((line) => element('p', { class: 'finality' }, line))
      return [...questions, ...finality]
    },
    turnout: (figures, source) => {
      const view = views.get(figures) ?? resultView(decide(figures, source), words)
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
function translated(name: string): string {
  const translation = translationOf(name)?.text
  if (translation !== undefined) return `${isolated(translation)} (${isolated(name)})`
  return /^\d+$/.test(name) ? name : isolated(name)
}
