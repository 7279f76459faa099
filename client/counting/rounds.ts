/**
 * Explains a count that proceeds in rounds. A chart and a table show the votes in each round, and a sentence
 * per round says what happened.
 */

import { collect, compact, itemsAt, unique } from '../../core/base/lists.ts'
import { compareFractions } from '../../core/election/counting/fraction.ts'
import type { CountRound, RoundsOutcome } from '../../core/election/counting/transfers.ts'
import type { Fraction } from '../../core/election/counting/types.ts'
import { type CountPart, decimalsFor, tablePart, textPart, votesText } from './parts.ts'
import { chartRounds, exhaustedVotes, findFate } from './rounds-picture.ts'
import type { CountLocale } from './texts.ts'

/** Explains a count with at least one round. `remaining` lists the answers that are not withdrawn. */
export function explainRounds(
  outcome: RoundsOutcome,
  answers: readonly string[],
  remaining: readonly number[],
  isAllCounted: boolean,
  locale: CountLocale,
): readonly CountPart[] {
  const { texts, number } = locale
  const { rounds } = outcome
  const first = rounds[0]!
  const order = sortByFinish(outcome, remaining)

  const decimals = decimalsFor(rounds.flatMap(({ votes }) => votes))
  const cell = (votes: Fraction | undefined): string =>
    votes === undefined ? '' : votesText(votes, locale, decimals)
  // Programs read the table's cells in CSV files, so they keep their short form.
  const short = { ...locale, texts: { ...texts, electedInRound: texts.electedIn, outInRound: texts.outIn } }
  const buildRow = (answer: number): readonly string[] => {
    const otherwise = isAllCounted && first.votes[answer] === undefined ? texts.neverRanked : texts.notElected
    const result = findFate(rounds, answer, short)?.label ?? otherwise
    return [answers[answer]!, result, ...rounds.map(({ votes }) => cell(votes[answer]))]
  }

  const exhausted = exhaustedVotes(rounds)
  const last = exhausted.at(-1)!.numerator > 0n ? [[texts.nobody, '', ...exhausted.map(cell)]] : []
  const rows = [...order.map(buildRow), ...last]
  const unsortedRows = [...remaining.map(buildRow), ...last]
  const head = [texts.answer, texts.result, ...rounds.map((_, i) => number(i + 1))]

  return [
    ...textPart(...neededLines(outcome, locale)),
    chartRounds(outcome, answers, order, locale),
    { kind: 'table', caption: texts.rounds, head, rows, unsortedRows, texts: 2 },
    ...textPart(
      ...rounds.map((round, i) =>
        texts.round({ number: number(i + 1), what: roundText(round, answers, locale) }),
      ),
    ),
  ]
}

/** Returns the votes in each round of a count that an open tie has stopped. */
export function tabulateUnfinishedRounds(
  { rounds }: RoundsOutcome,
  answers: readonly string[],
  remaining: readonly number[],
  locale: CountLocale,
): CountPart {
  const { texts, number } = locale
  const decimals = decimalsFor(rounds.flatMap(({ votes }) => votes))
  const rows = remaining.map((answer) => [
    answers[answer]!,
    ...rounds.map(({ votes }) => (votes[answer] ? votesText(votes[answer], locale, decimals) : '')),
  ])
  return tablePart(texts.rounds, [texts.answer, ...rounds.map((_, i) => number(i + 1))], rows, 1)
}

/** Says what a winner needs, and whether an instant runoff has ended in a tie instead. */
function neededLines({ rounds, quota }: RoundsOutcome, { texts, number }: CountLocale): readonly string[] {
  const { majority, excluded } = rounds.at(-1)!
  if (majority === undefined) return [texts.quota({ count: quota, votes: number(quota) })]
  return excluded === undefined ? [texts.majorityRule] : [texts.majorityRule, texts.noMajority]
}

/** Whether another answer has the same votes as this one. */
function isTied(votes: CountRound['votes'], answer: number): boolean {
  return votes.some(
    (other, i) => i !== answer && other !== undefined && compareFractions(other, votes[answer]!) === 0,
  )
}

/**
 * Sorts answers by how far they got: first those that reached the quota, then the others by their votes in
 * the last round, then those that dropped out, the latest first.
 */
function sortByFinish({ rounds }: RoundsOutcome, remaining: readonly number[]): readonly number[] {
  const { votes } = rounds.at(-1)!
  const excluded = collect(rounds, (round) => round.excluded).reverse()
  const lasting = remaining
    .filter((answer) => votes[answer] !== undefined && !excluded.includes(answer))
    .sort((a, b) => compareFractions(votes[b]!, votes[a]!))
  return unique([...rounds.flatMap(({ elected }) => elected), ...lasting, ...excluded, ...remaining])
}

function roundText(
  { votes, majority, elected, remaining, excluded, transfer }: CountRound,
  answers: readonly string[],
  locale: CountLocale,
): string {
  const { texts, number, all } = locale
  const [winner] = elected
  if (majority !== undefined && winner !== undefined) {
    const won = votesText(votes[winner]!, locale)
    return texts.reachesMajority({ name: answers[winner]!, votes: won, all: number(majority.of) })
  }

  const dropsOut = excluded !== undefined && isTied(votes, excluded) ? texts.dropsOutInTie : texts.dropsOut
  return compact([
    elected.length > 0 && texts.reachesQuota({ names: all(itemsAt(answers, elected)) }),
    excluded !== undefined && dropsOut({ name: answers[excluded]! }),
    transfer !== undefined && transferText(transfer, excluded === undefined, answers, locale),
    remaining.length > 0 && texts.remaining({ names: all(itemsAt(answers, remaining)) }),
  ]).join(' ')
}

function transferText(
  { from, votes, ended }: NonNullable<CountRound['transfer']>,
  isSurplus: boolean,
  answers: readonly string[],
  locale: CountLocale,
): string {
  const { texts } = locale
  const parts = compact([
    ...votes.map(
      (received, answer) =>
        received.numerator > 0n &&
        texts.votesTo({ votes: votesText(received, locale), name: answers[answer]! }),
    ),
    ended.numerator > 0n && texts.votesToNobody({ votes: votesText(ended, locale) }),
  ])

  if (parts.length === 0) return texts.noVoteMoves
  // Semicolons separate the parts, because names and numbers can contain commas.
  const moved = parts.join('; ')
  return isSurplus
    ? texts.surplusMoves({ name: answers[from]!, votes: moved })
    : texts.votesMove({ votes: moved })
}
