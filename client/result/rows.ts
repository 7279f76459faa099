/**
 * Builds the result rows for a question whose votes are added up. There is one row for each answer, list and
 * candidate, and one for blank votes if they are allowed.
 */

import { sortBy } from '../../core/base/lists.ts'
import type { ListsQuestion } from '../../core/election/question-types.ts'
import type { Question } from '../../core/election/types.ts'

/** A number of votes, ballots or voters, split into electronic and paper. */
export interface VoteAmounts {
  readonly electronic: bigint
  /** The amount on paper; missing if it is unknown or nobody voted on paper. */
  readonly paper?: bigint
  readonly sum: bigint
}

/** Returns the electronic and the paper amount with their sum. */
export function amountsOf(electronic: bigint | number, paper?: bigint | number): VoteAmounts {
  const sum = BigInt(electronic) + BigInt(paper ?? 0)
  return { electronic: BigInt(electronic), ...(paper !== undefined && { paper: BigInt(paper) }), sum }
}

/** The label of a row. A blank vote has no name, because each language has its own word for it. */
export type RowLabel =
  | { readonly kind: 'answer' | 'list'; readonly name: string }
  /** `list` identifies the candidate's list: it is the `choice` of that list's row. */
  | { readonly kind: 'candidate'; readonly name: string; readonly list: number }
  | { readonly kind: 'blank' }

/** One row of a result. `choice` is its index in the question's counts, where blank votes come first. */
export type ResultRow = RowLabel & VoteAmounts & { readonly choice: number }

/**
 * Returns the rows of a question in the order of the ballot: candidates follow their list, and the blank vote
 * comes last. A missing count is 0.
 */
export function voteRows(
  question: Question | ListsQuestion,
  electronic: readonly bigint[] = [],
  paper?: readonly bigint[],
): readonly ResultRow[] {
  const rows = labelsOf(question).map((label, choice) => ({
    ...label,
    ...amountsOf(electronic[choice] ?? 0n, paper && (paper[choice] ?? 0n)),
    choice,
  }))
  return sortBy(rows, ({ kind }) => Number(kind === 'blank'))
}

/** Returns a question's row labels in the order in which the tally stores the votes. */
function labelsOf(question: Question | ListsQuestion): readonly RowLabel[] {
  const labels: RowLabel[] = []
  if ('type' in question) {
    for (const [name = '', ...candidates] of question.answers) {
      const list = labels.length
      labels.push({ kind: 'list', name })
      for (const name of candidates) labels.push({ kind: 'candidate', name, list })
    }
    return labels
  }
  if (question.blank) labels.push({ kind: 'blank' })
  for (const name of question.answers) labels.push({ kind: 'answer', name })
  return labels
}

/** Sorts rows into the tally's order, in which the blank vote comes first. Files and forms use this order. */
export function inChoiceOrder(rows: readonly ResultRow[]): readonly ResultRow[] {
  return sortBy(rows, ({ choice }) => choice)
}

/** Returns the name of a row. `blank` is the word for a blank vote. */
export function rowName(row: RowLabel, blank: string): string {
  return row.kind === 'blank' ? blank : row.name
}

/** Returns the numbers of a row, in the order of `ResultModel.columns`. */
export function rowCells({ electronic, paper, sum }: VoteAmounts): readonly bigint[] {
  return paper === undefined ? [sum] : [electronic, paper, sum]
}

/**
 * Returns the length of the bar that shows `part` of `whole`, in percent, rounded down to one decimal place.
 */
export function barPercent(part: bigint, whole: bigint): number {
  return whole === 0n ? 0 : Number((part * 1000n) / whole) / 10
}
