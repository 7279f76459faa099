/**
 * Explains a count that proceeds in rounds. A table shows the votes in each round, and a sentence per round
 * says what happened.
 */
import type { Fraction, Round, RoundsOutcome } from '../../core/election/counting/index.ts'
import { type CountPart, placesFor, textPart, votesText } from './parts.ts'
import type { CountWords } from './texts.ts'

export function roundsParts(
  { rounds, quota }: RoundsOutcome,
  answers: readonly string[],
  words: CountWords,
): readonly CountPart[] {
  const { texts, number } = words
  if (rounds.length === 0) return []
  const places = placesFor(rounds.flatMap(({ votes }) => votes))
  const cell = (votes: Fraction | undefined): string =>
    votes === undefined ? '' : votesText(votes, words, places)
  const ended = rounds.map((_, round) => endedBefore(rounds, round))
  const rows = [
    ...answers.map((name, answer) => [
      name,
      resultOf(rounds, answer, words),
      ...rounds.map(({ votes }) => cell(votes[answer])),
    ]),
    ...((ended.at(-1)?.numerator ?? 0n) > 0n ? [[texts.nobody, '', ...ended.map(cell)]] : []),
  ]
  const head = [texts.answer, texts.result, ...rounds.map((_, i) => number(i + 1))]
  return [
    ...textPart(texts.quota({ count: quota, votes: number(quota) })),
    { kind: 'table', caption: texts.rounds, head, rows, texts: 2 },
    ...textPart(
      ...rounds.map((round, i) =>
        texts.round({ number: number(i + 1), what: roundText(round, answers, words) }),
      ),
    ),
  ]
}

/** The common denominator used by `endedBefore` to add up fractional votes. */
const PARTS = 1_000_000n

/**
 * Adds up the votes that were exhausted before a round. A vote is exhausted when every answer ranked on its
 * ballot has been elected or excluded.
 */
function endedBefore(rounds: readonly Round[], round: number): Fraction {
  const parts = rounds
    .slice(0, round)
    .map(({ transfer }) =>
      transfer === undefined ? 0n : (transfer.ended.numerator * PARTS) / transfer.ended.denominator,
    )
  return { numerator: parts.reduce((sum, part) => sum + part, 0n), denominator: PARTS }
}

function resultOf(rounds: readonly Round[], answer: number, { texts, number }: CountWords): string {
  const round = rounds.findIndex(
    ({ elected, remaining, excluded }) =>
      elected.includes(answer) || remaining.includes(answer) || excluded === answer,
  )
  if (round === -1) return rounds[0]?.votes[answer] === undefined ? texts.neverRanked : texts.notElected
  const isOut = rounds[round]!.excluded === answer
  return isOut ? texts.outIn({ round: number(round + 1) }) : texts.electedIn({ round: number(round + 1) })
}

function roundText(
  { elected, remaining, excluded, transfer }: Round,
  answers: readonly string[],
  words: CountWords,
): string {
  const { texts, all } = words
  const namesOf = (some: readonly number[]): string => all(some.map((answer) => answers[answer]!))
  return [
    ...(elected.length === 0 ? [] : [texts.reachesQuota({ names: namesOf(elected) })]),
    ...(excluded === undefined ? [] : [texts.dropsOut({ name: answers[excluded]! })]),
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
