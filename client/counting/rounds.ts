/**
 * Explains a count that proceeds in rounds. A chart and a table show the votes in each round, and a sentence
 * per round says what happened.
 */
import {
  compareFractions,
  type Fraction,
  type Round,
  type RoundsOutcome,
} from '../../core/election/counting/index.ts'
import { type CountPart, placesFor, textPart, votesText } from './parts.ts'
import { exhaustedVotes, fateOf, roundsPicture } from './rounds-picture.ts'
import type { CountWords } from './texts.ts'

/** Explains a count with at least one round. `standing` lists the answers that are not withdrawn. */
export function roundsParts(
  outcome: RoundsOutcome,
  answers: readonly string[],
  standing: readonly number[],
  isAllCounted: boolean,
  words: CountWords,
): readonly CountPart[] {
  const { texts, number } = words
  const { rounds } = outcome
  const first = rounds[0]!
  const order = finishingOrder(outcome, standing)
  const places = placesFor(rounds.flatMap(({ votes }) => votes))
  const cell = (votes: Fraction | undefined): string =>
    votes === undefined ? '' : votesText(votes, words, places)
  // Programs read the table's cells in CSV files, so they keep their short form.
  const short = { ...words, texts: { ...texts, electedInRound: texts.electedIn, outInRound: texts.outIn } }
  const rowOf = (answer: number): readonly string[] => {
    const otherwise = isAllCounted && first.votes[answer] === undefined ? texts.neverRanked : texts.notElected
    const result = fateOf(rounds, answer, short)?.label ?? otherwise
    return [answers[answer]!, result, ...rounds.map(({ votes }) => cell(votes[answer]))]
  }
  const exhausted = exhaustedVotes(rounds)
  const last = exhausted.at(-1)!.numerator > 0n ? [[texts.nobody, '', ...exhausted.map(cell)]] : []
  const rows = [...order.map(rowOf), ...last]
  const unsortedRows = [...standing.map(rowOf), ...last]
  const head = [texts.answer, texts.result, ...rounds.map((_, i) => number(i + 1))]
  return [
    ...textPart(...neededLines(outcome, words)),
    roundsPicture(outcome, answers, order, words),
    { kind: 'table', caption: texts.rounds, head, rows, unsortedRows, texts: 2 },
    ...textPart(
      ...rounds.map((round, i) =>
        texts.round({ number: number(i + 1), what: roundText(round, answers, words) }),
      ),
    ),
  ]
}

/** Returns the votes in each round of a count that an open tie has stopped. */
export function unfinishedRounds(
  { rounds }: RoundsOutcome,
  answers: readonly string[],
  standing: readonly number[],
  words: CountWords,
): CountPart {
  const { texts, number } = words
  const places = placesFor(rounds.flatMap(({ votes }) => votes))
  const rows = standing.map((answer) => [
    answers[answer]!,
    ...rounds.map(({ votes }) => (votes[answer] ? votesText(votes[answer], words, places) : '')),
  ])
  const head = [texts.answer, ...rounds.map((_, i) => number(i + 1))]
  return { kind: 'table', caption: texts.rounds, head, rows, texts: 1 }
}

/** Says what a winner needs, and whether an instant runoff has ended in a tie instead. */
function neededLines({ rounds, quota }: RoundsOutcome, { texts, number }: CountWords): readonly string[] {
  const { majority, excluded } = rounds.at(-1)!
  if (majority === undefined) return [texts.quota({ count: quota, votes: number(quota) })]
  return excluded === undefined ? [texts.majorityRule] : [texts.majorityRule, texts.noMajority]
}

/** Whether another answer has the same votes as this one. */
function isTied(votes: Round['votes'], answer: number): boolean {
  return votes.some(
    (other, i) => i !== answer && other !== undefined && compareFractions(other, votes[answer]!) === 0,
  )
}

/**
 * Sorts answers by how far they got: first those that reached the quota, then the others by their votes in
 * the last round, then those that dropped out, the latest first.
 */
function finishingOrder({ rounds }: RoundsOutcome, standing: readonly number[]): readonly number[] {
  const { votes } = rounds.at(-1)!
  const excluded = rounds.flatMap((round) => round.excluded ?? []).reverse()
  const lasting = standing
    .filter((answer) => votes[answer] !== undefined && !excluded.includes(answer))
    .sort((one, other) => compareFractions(votes[other]!, votes[one]!))
  return [...new Set([...rounds.flatMap(({ elected }) => elected), ...lasting, ...excluded, ...standing])]
}

function roundText(
  { votes, majority, elected, remaining, excluded, transfer }: Round,
  answers: readonly string[],
  words: CountWords,
): string {
  const { texts, number, all } = words
  const [winner] = elected
  if (majority !== undefined && winner !== undefined) {
    const won = votesText(votes[winner]!, words)
    return texts.reachesMajority({ name: answers[winner]!, votes: won, all: number(majority.of) })
  }
  const namesOf = (some: readonly number[]): string => all(some.map((answer) => answers[answer]!))
  const dropsOut = excluded !== undefined && isTied(votes, excluded) ? texts.dropsOutInTie : texts.dropsOut
  return [
    ...(elected.length === 0 ? [] : [texts.reachesQuota({ names: namesOf(elected) })]),
    ...(excluded === undefined ? [] : [dropsOut({ name: answers[excluded]! })]),
    ...(transfer === undefined ? [] : [transferText(transfer, excluded === undefined, answers, words)]),
    ...(remaining.length === 0 ? [] : [texts.remaining({ names: namesOf(remaining) })]),
  ].join(' ')
}

function transferText(
  { from, votes, ended }: NonNullable<Round['transfer']>,
  isSurplus: boolean,
  answers: readonly string[],
  words: CountWords,
): string {
  const { texts } = words
  const parts = [
    ...votes.flatMap((received, answer) =>
      received.numerator === 0n
        ? []
        : [texts.votesTo({ votes: votesText(received, words), name: answers[answer]! })],
    ),
    ...(ended.numerator === 0n ? [] : [texts.votesToNobody({ votes: votesText(ended, words) })]),
  ]
  if (parts.length === 0) return texts.noVoteMoves
  // Semicolons separate the parts, because names and numbers can contain commas.
  const moved = parts.join('; ')
  return isSurplus
    ? texts.surplusMoves({ name: answers[from]!, votes: moved })
    : texts.votesMove({ votes: moved })
}
