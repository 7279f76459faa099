/**
 * Applies an election's companion to the result of its audit. This module loads the client and all counting
 * methods, so an audit imports it only if the election names a companion.
 */
import { auditFigures, type CheckedCompanion, checkCompanion } from '../../../client/index.ts'
import { type Decision, decide, ENGLISH_VERDICTS, resultView } from '../../../client/verdict/index.ts'
import type { AuditReport } from '../../../core/election/audit/index.ts'
import { partsText } from '../counting/parts-text.ts'
import { resultTable } from '../result-table.ts'
import { indent, oneLine } from '../text.ts'
import { countedJson } from './numbers-results.ts'
import { type QuestionResult, resultsJson } from './results.ts'

export interface Ruled {
  readonly companion: CheckedCompanion
  /** Missing if the election is known to have no rules. */
  readonly decision?: Decision
}

/**
 * Checks the companion's file, and decides by its rules. `hasPaper` is undefined if the archive is all there
 * is.
 */
export function ruledBy(report: AuditReport, file: Uint8Array | undefined, hasPaper?: boolean): Ruled {
  const questions = report.outcomes.map(({ question }) => question)
  const companion = checkCompanion({ description: report.description ?? '', questions }, file)
  const figures = auditFigures(report, companion.companion)
  if (!report.ok || (figures.rules === undefined && figures.gap === undefined)) return { companion }
  const source = hasPaper === undefined ? 'archive' : 'network'
  return { companion, decision: decide(hasPaper === true ? { ...figures, gap: 'paper' } : figures, source) }
}

/** Formats each question with its votes, its verdict and its rule. */
export function ruledText(decision: Decision): string {
  const view = resultView(decision, ENGLISH_VERDICTS)
  const questions = view.questions.map(({ question, headline, reasons, details, rule }, i) => {
    const decided = decision.questions[i]!
    const votes =
      decided.kind === 'votes'
        ? resultTable(decided)
        : `${oneLine(question)}\n\n${indent(partsText(details))}`
    return `${votes}\n\n${indent([...headline, ...reasons, ...rule].map(oneLine).join('\n'))}`.trimEnd()
  })
  return [...questions, view.turnout.join('\n')].join('\n\n')
}

/**
 * Returns the results for scripts. A ranked or graded question has winners only if its verdict names them.
 */
export async function ruledJson(
  { outcomes }: AuditReport,
  decision: Decision,
): Promise<readonly QuestionResult[]> {
  const plain = await resultsJson(outcomes)
  return decision.questions.map((decided, i) => {
    const result = plain[i]!
    if (decided.kind === 'votes') return result
    const { type, question, answers } = result
    const counted = decided.verdict.kind === 'count' ? decided.verdict.counted : undefined
    return { type, question, answers, ...countedJson(decided.question, decided.ballots, counted) }
  })
}
