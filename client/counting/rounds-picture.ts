/** Prepares the chart of a count in rounds: the bars of each round, and where their votes came from. */

import { maxOf } from '../../core/base/collections.ts'
import { addFractions, decimalText } from '../../core/election/counting/fraction.ts'
import type { CountRound, RoundsOutcome } from '../../core/election/counting/transfers.ts'
import type { Fraction } from '../../core/election/counting/types.ts'
import { type RoundBar, type RoundPicture, type RoundsPart, votesText } from './parts.ts'
import type { CountLocale } from './texts.ts'

/** Returns the chart of a count, with the answers in the given order. */
export function chartRounds(
  { rounds, quota }: RoundsOutcome,
  answers: readonly string[],
  order: readonly number[],
  locale: CountLocale,
): RoundsPart {
  const { texts, number } = locale
  const exhausted = exhaustedVotes(rounds)
  const pictures = rounds.map((round, i): RoundPicture => {
    const transfer = rounds[i - 1]?.transfer
    const buildBar = (name: string, votes: Fraction, received: Fraction | undefined): RoundBar => {
      const gained = transfer && received && describeGain(received, answers[transfer.from]!, locale)
      return { name, votes: lengthOf(votes), label: votesText(votes, locale), ...(gained && { gained }) }
    }

    const bars = order.flatMap((answer) => {
      const votes = round.votes[answer]
      if (votes === undefined) return []
      const fate = findFate(rounds.slice(0, i + 1), answer, locale)
      return [{ ...buildBar(answers[answer]!, votes, transfer?.votes[answer]), ...(fate && { fate }) }]
    })

    const lost = exhausted[i]!
    return {
      title: texts.roundTitle({ number: number(i + 1) }),
      line: buildWinningLine(round, quota, locale),
      bars,
      ...(lost.numerator > 0n && { exhausted: buildBar(texts.exhausted, lost, transfer?.ended) }),
    }
  })

  const scale = maxOf(
    pictures.flatMap((picture) => [picture.line, picture.exhausted, ...picture.bars]),
    (bar) => bar?.votes ?? 0,
    0,
  )
  return { kind: 'rounds', caption: texts.roundsPicture, scale, rounds: pictures }
}

/**
 * Returns the votes that are exhausted at the start of each round. A vote is exhausted when every answer
 * ranked on its ballot has been elected or excluded.
 */
export function exhaustedVotes(rounds: readonly CountRound[]): readonly Fraction[] {
  const sums: Fraction[] = [{ numerator: 0n, denominator: 1n }]
  // Only the last round has no transfer.
  for (const { transfer } of rounds.slice(0, -1)) sums.push(addFractions(sums.at(-1)!, transfer!.ended))
  return sums
}

/** Says in which of these rounds an answer was elected or dropped out. Undefined if neither happened. */
export function findFate(
  rounds: readonly CountRound[],
  answer: number,
  { texts, number }: CountLocale,
): RoundBar['fate'] {
  const index = rounds.findIndex(
    ({ elected, remaining, excluded }) =>
      elected.includes(answer) || remaining.includes(answer) || excluded === answer,
  )
  if (index === -1) return undefined

  const round = number(index + 1)
  return rounds[index]!.excluded === answer
    ? { kind: 'excluded', label: texts.outInRound({ round }) }
    : { kind: 'elected', label: texts.electedInRound({ round }) }
}

function buildWinningLine(
  { majority }: CountRound,
  quota: number,
  { texts, number }: CountLocale,
): RoundPicture['line'] {
  if (majority === undefined)
    return { votes: quota, label: texts.quota({ count: quota, votes: number(quota) }) }
  const { needed, of } = majority
  return { votes: needed, label: texts.majority({ votes: number(needed), all: number(of) }) }
}

function describeGain(received: Fraction, from: string, locale: CountLocale): RoundBar['gained'] {
  if (received.numerator === 0n) return undefined
  const label = locale.texts.gained({ votes: votesText(received, locale), name: from })
  return { votes: lengthOf(received), from, label }
}

function lengthOf(votes: Fraction): number {
  return Number(decimalText(votes, 3))
}
