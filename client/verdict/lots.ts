/**
 * Finds the ties for which registrars can draw a lot.
 *
 * If a lot in a budget leads to a second tie, the question's lot must name the projects of both ties.
 */
import { itemsAt, sortBy, without } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import type { SeatTie } from '../../core/election/verdict/ties.ts'
import type { Lot } from '../../core/ledger/types.ts'
import { answerNames } from '../rules/lines.ts'
import type { DecidedElection, QuestionVerdict } from './types.ts'

/** A tie that neither the rules nor a lot decide. Questions and answers count from 0. */
export interface OpenTie {
  readonly question: number
  readonly answers: readonly number[]
  /** The name of each of `answers`. */
  readonly names: readonly string[]
  /** The number of seats for which the answers are tied. Missing for the projects of a budget. */
  readonly seats?: number
}

/** Returns the tie that leaves a seat or a project undecided. A verdict has at most one. */
export function openTieOf(
  verdict: QuestionVerdict,
): (Omit<SeatTie, 'seats'> & { readonly seats?: number }) | undefined {
  if (verdict.status !== 'tied') return undefined
  if (verdict.kind === 'count') return verdict.counted.openTie
  return verdict.kind === 'budget' ? verdict.ties.at(-1) : verdict.tie
}

/**
 * Lists the open ties by question. In a budget, a further tie can appear once a lot has decided the first.
 */
export function openTies({ questions }: DecidedElection): readonly OpenTie[] {
  return questions.flatMap((decided, question) => {
    const tie = openTieOf(decided.verdict)
    if (tie === undefined) return []
    const { answers, seats } = tie
    const names = itemsAt(answerNames(decided.question), answers)
    return [present({ question, answers, names, seats })]
  })
}

/**
 * Adds the lot for one tie to those drawn before, in the form that a declaration needs: one for each
 * question.
 */
export function withLot(lots: readonly Lot[], { question, order }: Lot): readonly Lot[] {
  const before = lots.find((lot) => lot.question === question)?.order ?? []
  const joined = { question, order: [...without(before, order), ...order] }
  return sortBy([...lots.filter((lot) => lot.question !== question), joined], ({ question }) => question)
}
