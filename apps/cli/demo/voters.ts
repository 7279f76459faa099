/**
 * Simulates the voters of a demo: makes their choices, lets some vote twice, and computes the expected
 * result.
 */
import { compareBytes } from '../../../core/base/bytes.ts'
import { tabulate } from '../../../core/base/lists.ts'
import type { Random } from '../../../core/crypto/random.ts'
import type { AnyResult } from '../../../core/election/formats/tally-json.ts'
import { type AnyQuestion, isNumbers } from '../../../core/election/question-types.ts'
import { choiceCount } from '../../../core/election/setup/questions.ts'
import { toInteger, toJson } from '../../office/base/format/text.ts'
import { type RandomChoice, randomChoice } from '../../office/base/random-choice.ts'

export interface DemoVoter {
  readonly weight: bigint
  /** The content of the voter's one or two ballots. A second ballot replaces the first. */
  readonly choices: readonly [RandomChoice] | readonly [RandomChoice, RandomChoice]
}

/** Every nth voter votes twice; this is n. */
const TWICE_EVERY = 5

/** Creates voters with random ballots. Every fifth voter, beginning with the first, votes twice. */
export function createVoters(
  count: number,
  questions: readonly AnyQuestion[],
  weights: readonly bigint[] | undefined,
  random: Random,
): readonly DemoVoter[] {
  return tabulate(count, (i): DemoVoter => {
    const weight = weights?.[i % weights.length] ?? 1n
    const first = randomChoice(questions, random)
    return { weight, choices: i % TWICE_EVERY === 0 ? [first, randomChoice(questions, random)] : [first] }
  })
}

/**
 * Computes the expected result by adding up each voter's last ballot, multiplied by the voter's weight.
 * Rankings and grades are listed ballot by ballot instead.
 */
export function countInTheClear(questions: readonly AnyQuestion[], voters: readonly DemoVoter[]): AnyResult {
  return questions.map((question, q) => {
    const last = voters.map(({ choices }) => choices.at(-1)?.[q] ?? [])
    if (isNumbers(question)) return last
    return tabulate(choiceCount(question), (c) =>
      last.reduce((sum, row, i) => sum + voters[i]!.weight * BigInt(row[c] ?? 0), 0n),
    )
  })
}

/** Whether two results are the same, ignoring the order in which ranked or graded ballots are listed. */
export function isSameResult(a: AnyResult, b: AnyResult): boolean {
  return toJson(resultJson(a)) === toJson(resultJson(b))
}

/**
 * Converts a result to JSON values. Each question gets the vote count for each answer. A ranked or graded
 * question gets a sorted list of the ballots instead.
 */
export function resultJson(result: AnyResult): readonly (readonly unknown[])[] {
  return result.map((row) => {
    const counts = row.filter((votes) => typeof votes === 'bigint').map(toInteger)
    const numbers = row.filter((votes) => typeof votes !== 'bigint')
    return [...counts, ...numbers.toSorted((a, b) => compareBytes(Uint8Array.from(a), Uint8Array.from(b)))]
  })
}
