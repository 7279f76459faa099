/**
 * Decides the result of an audited archive, and formats it for the terminal and for scripts. This module
 * loads all counting methods, so an audit imports it only after its checks. It loads the ledger only if the
 * audit has a certified record.
 */

import { auditFigures } from '../../../client/archive/audit-figures.ts'
import { type CheckedCompanion, checkCompanion } from '../../../client/archive/companion.ts'
import { blankIn } from '../../../client/counting/count-numbers.ts'
import type { ElectionFigures } from '../../../client/result/figures.ts'
import { shownCounts } from '../../../client/result/projects.ts'
import { decide } from '../../../client/verdict/decide.ts'
import { type DecisionField, decisionField, publishedCount } from '../../../client/verdict/json.ts'
import { ENGLISH_VERDICTS } from '../../../client/verdict/texts.ts'
import type { DecidedNumbers } from '../../../client/verdict/types.ts'
import { itemsAt } from '../../../core/base/lists.ts'
import type { AuditReport, QuestionOutcome } from '../../../core/election/audit/report.ts'
import type { CountingMethod } from '../../../core/election/counting/count.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { toInteger } from '../base/format/text.ts'
import { drawResult } from '../base/terminal/result-drawing.ts'

/** The numbers of ballots and the winners of a question with rankings or grades. */
interface CountSummary {
  readonly ballots?: {
    readonly all: number
    readonly blank: number
    readonly valid?: number
    readonly invalid?: number
  }
  /** The number of credentials that came out of an exchange. */
  readonly exchanged?: number
  readonly method?: CountingMethod
  /** Empty unless the verdict names winners. */
  readonly winners?: readonly string[]
  /** Set if the rankings or grades on paper are missing. */
  readonly lacksPaperBallots?: true
}

/** A question in the JSON output, with its electronic `votes` or with its count. */
interface QuestionResult extends CountSummary {
  readonly type: QuestionOutcome['type']
  readonly question: string
  readonly answers: readonly unknown[]
  readonly votes?: readonly unknown[]
}

/** The result's fields in the JSON output. They are missing if a check failed or there is no result yet. */
export interface ResultFields extends DecisionField {
  readonly results?: readonly QuestionResult[]
}

export interface AuditedResult {
  readonly companion: CheckedCompanion
  readonly fields: ResultFields
  readonly text?: string
}

/** Checks the companion's file, and decides by its rules. The certified `record` adds the paper ballots. */
export async function decideAudited(
  report: AuditReport,
  file?: Uint8Array,
  record?: ElectionRecord,
): Promise<AuditedResult> {
  const questions = report.outcomes.map(({ question }) => question)
  const companion = checkCompanion({ description: report.description ?? '', questions }, file)
  if (!report.ok || report.result === undefined) return { companion, fields: {} }

  const figures = await loadFigures(report, companion, record)
  const decision = decide(figures)
  const counts = shownCounts(figures, figures.result ?? [], 'electronic')
  const results = report.outcomes.map((outcome, i) => {
    const decided = decision.questions[i]!
    if (decided.question !== figures.questions[i])
      return { ...outcomeJson(outcome), answers: decided.question.answers, votes: counts[i]!.map(toInteger) }
    return { ...outcomeJson(outcome), ...(decided.kind === 'numbers' && summariseCount(decided)) }
  })

  // Only a record has the time of a declaration, so an audit of an archive need not load the time zones.
  const words =
    record === undefined ? ENGLISH_VERDICTS : (await import('../base/format/english.ts')).ENGLISH_VERDICTS
  return { companion, fields: { results, ...decisionField(decision) }, text: drawResult(decision, words) }
}

async function loadFigures(
  report: AuditReport,
  { companion }: CheckedCompanion,
  record?: ElectionRecord,
): Promise<ElectionFigures> {
  if (record === undefined) return auditFigures(report, companion)
  const { differenceOf } = await import('../../../client/records/compare-audit.ts')
  const { recordFigures } = await import('../../../client/queries/record-figures.ts')
  if (differenceOf(record, report) === undefined) return recordFigures(record)
  return { ...auditFigures(report, companion), gap: 'unverified' }
}

function outcomeJson({ type, question, votes }: QuestionOutcome): QuestionResult {
  const asked = { type, question: question.question, answers: question.answers }
  if (votes === undefined || type === 'NonHomomorphic') return asked
  return { ...asked, votes: type === 'Lists' ? votes.map((row) => row.map(toInteger)) : votes.map(toInteger) }
}

function summariseCount(decided: DecidedNumbers): CountSummary {
  const { question, ballots } = decided
  if (exchangeIn([question]) !== undefined) return { exchanged: ballots.length }
  const counted = publishedCount(decided)
  if (counted === undefined) return { ballots: { all: ballots.length, blank: blankIn(ballots) } }

  const { valid, blank, invalid, winners } = counted.outcome
  return {
    ballots: { all: valid + blank + invalid.length, blank, valid, invalid: invalid.length },
    method: counted.method,
    winners: itemsAt(question.answers, winners),
    ...(decided.lacksPaper && { lacksPaperBallots: true }),
  }
}
