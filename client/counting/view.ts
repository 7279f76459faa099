/**
 * Converts a count to JSON, for other programs to read. Answers that win, tie or drop out are identified by
 * name. Lists of numbers are in the same order as `answers`, which has no withdrawn answers.
 */

import { itemsAt } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import type { MethodOutcome } from '../../core/election/counting/count.ts'
import { decimalText } from '../../core/election/counting/fraction.ts'
import type { Fraction } from '../../core/election/counting/types.ts'
import type { CountedNumbers } from './count-numbers.ts'
import type { CountJson } from './view-types.ts'

/** Number of decimal places for fractional votes. */
const DECIMALS = 5

export function countView({ answers, method, outcome, grades, settings }: CountedNumbers): CountJson {
  const namesOf = (indexes: readonly number[]): readonly string[] => itemsAt(answers, indexes)
  const { seats, valid, blank, invalid, winners, ties } = outcome
  const { withdrawn = [], mistakes } = settings
  const remaining = <T>(values: readonly T[]): readonly T[] => values.filter((_, i) => !withdrawn.includes(i))

  return {
    method,
    answers: remaining(answers),
    ...(withdrawn.length > 0 && { withdrawn: namesOf(withdrawn) }),
    ...(mistakes !== undefined && outcome.kind === 'rounds' && { mistakes }),
    ballots: { all: valid + blank + invalid.length, valid, blank, invalid: invalid.length },
    seats,
    winners: namesOf(winners),
    ties: ties.map(({ narrowed: _, ...tie }) => ({
      ...tie,
      answers: namesOf(tie.answers),
      chosen: namesOf(tie.chosen),
    })),
    ...('ranking' in outcome && { ranking: outcome.ranking.map(namesOf) }),
    ...tabulateOutcome(outcome, answers, remaining, grades),
  }
}

function tabulateOutcome(
  outcome: MethodOutcome,
  answers: readonly string[],
  standing: <T>(values: readonly T[]) => readonly T[],
  grades: readonly string[],
): CountJson {
  switch (outcome.kind) {
    case 'rounds':
      return {
        quota: outcome.quota,
        rounds: outcome.rounds.map(({ votes, majority, elected, remaining, excluded, transfer }) =>
          present({
            votes: standing(votes).map((fraction) => (fraction === undefined ? null : numberOf(fraction))),
            majority,
            elected: itemsAt(answers, [...elected, ...remaining]),
            excluded: excluded === undefined ? undefined : answers[excluded],
            transfer: transfer && {
              from: answers[transfer.from],
              votes: standing(transfer.votes).map(numberOf),
              ended: numberOf(transfer.ended),
            },
          }),
        ),
      }
    case 'pairs':
      return { pairs: standing(outcome.pairs).map(standing), chains: standing(outcome.chains).map(standing) }
    case 'grades':
      return {
        grades,
        counts: standing(outcome.grades),
        middles: standing(outcome.middles).map((grade) => grades[grade - 1] ?? null),
      }
    case 'points':
      return { points: standing(outcome.points).map(numberOf) }
  }
}

function numberOf(votes: Fraction): number {
  return Number(decimalText(votes, DECIMALS))
}
