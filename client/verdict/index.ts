/**
 * Says what an election has decided. `decide` applies the rules to the figures. `resultView` turns the
 * decision into the sentences, tables and pictures that every screen draws, and `decisionJson` into data for
 * programs.
 */

export type { ChartLimit, VerdictChart } from './chart.ts'
export { cutAtTie, withoutWinners } from './count.ts'
export { decide } from './decide.ts'
export { lowerHurdles, measureQuorum, type QuorumProgress } from './eligible.ts'
export {
  countJson,
  type DecisionField,
  decisionField,
  decisionJson,
  isExchange,
  publishedCount,
} from './json.ts'
export { type OpenTie, openTieOf, openTies, withLot } from './lots.ts'
export { type OverviewCheck, type OverviewPaper, type OverviewRow, overviewRows } from './overview.ts'
export { budgetView, type NamedBudget, paymentsText } from './projects.ts'
export {
  answerRows,
  candidateNames,
  candidateRows,
  withdrawnAnswers,
  withdrawnCandidates,
  withdrawnNames,
} from './rows.ts'
export { type VerdictSentences, verdictSentences } from './sentences.ts'
export { invalidVotes } from './table.ts'
export { countLocaleOf, ENGLISH_VERDICTS, type VerdictLocale, type VerdictTexts } from './texts.ts'
export type * from './types.ts'
export { finalityLines, listSentences, resultView, tieCaveats, turnoutShare, uncertainLines } from './view.ts'
export type * from './view-types.ts'
