/**
 * Decides whether public figures show how a voter voted. The observer knows the roll with its weights, and whose
 * ballots each figure covers, because ballots and strikes name their credentials.
 *
 * Remaining risks (docs/security/risks.md):
 * - An online result is unknown until it is public, so no plan refuses a unanimous or very lopsided one.
 * - Statements are subtracted in pairs. The observer can learn more from the sum of several.
 * - A miscount that late ballots cover up is not noticed. An observer who knows of it can learn more.
 * - The observer knows no vote in advance. Voters who pool their own votes learn more.
 */
import { addTo, sortBy, sumOf } from '../../../../core/base/index.ts'
import { weightGroups, weightsEndangerVotes } from '../../../../core/election/index.ts'
import type { PaperTotals } from '../../../../core/ledger/index.ts'
import { MAX_FEW_BALLOTS, MAX_SUBSET_SUM_BITS, MAX_UNANIMOUS_BALLOTS } from './limits.ts'

/** Paper totals that are public, or that a signature would publish. */
export interface PaperStatement {
  readonly totals: PaperTotals
  /** The weights of the voters who were struck off at that time; undefined if all voters have one weight. */
  readonly struck: readonly number[] | undefined
}

/** The figures of one question. A mark is a choice, or an answer with its rank or grade. */
interface QuestionFigures {
  readonly marks: ReadonlyMap<string, number>
  readonly invalid: number
}

/** The figures of some ballots: a ballot box, or the difference between two statements. */
interface BallotFigures {
  readonly ballots: number
  /** Undefined if voters have weights, and the totals do not state their sum. */
  readonly weight: number | undefined
  readonly questions: readonly QuestionFigures[]
  /** The weights of the voters who are known to have cast these ballots. */
  readonly weights: PaperStatement['struck']
}

type WeightGroups = ReturnType<typeof weightGroups>

/** Whether paper totals show a vote by themselves. */
export function totalsRevealVotes(statement: PaperStatement): boolean {
  return figuresRevealVotes(computeFigures(statement))
}

/**
 * Whether the difference between two statements shows a vote. If a figure falls, or changes without a further
 * ballot, the box was counted again. That is safe only if the box is the same, and its weights hide the corrected
 * ballots. `isRearranged` says that ballots or answers may have moved.
 */
export function differenceRevealsVotes(
  earlier: PaperStatement,
  later: PaperStatement,
  isRearranged: boolean,
): boolean {
  const [small, large] = sortBy([earlier, later].map(computeFigures), ({ ballots }) => ballots)
  if (small === undefined || large === undefined || small.ballots === 0) return false

  const ballots = large.ballots - small.ballots
  const differences = large.questions.map((question, i) => subtractMarks(question, small.questions[i]))
  const corrections = differences
    .flatMap(({ marks }) => [...marks.values()])
    .filter((votes) => (ballots === 0 ? votes !== 0 : votes < 0))
  if (corrections.length > 0)
    return ballots > 0 || isRearranged || weightsEndangerRecount(corrections, large.weights)

  return figuresRevealVotes({
    ballots,
    weight:
      large.weight === undefined || small.weight === undefined ? undefined : large.weight - small.weight,
    questions: differences,
    weights: large.weights && withoutWeights(large.weights, small.weights ?? []),
  })
}

/** Whether the weights are few, or a recount has moved as many votes as only one paper voter has. */
function weightsEndangerRecount(corrections: readonly number[], weights: readonly number[] = []): boolean {
  const moved = corrections.map(Math.abs)
  const isRare = weightGroups(weights).some(({ weight, voters }) => voters === 1 && moved.includes(weight))
  return isRare || weightsEndangerVotes(weights)
}

/** Removes each of `others` once from `weights`. */
function withoutWeights(weights: readonly number[], others: readonly number[]): readonly number[] {
  const left = new Map(weightGroups(others).map(({ weight, voters }) => [weight, voters]))
  return weights.filter((weight) => {
    addTo(left, weight, -1)
    return left.get(weight)! < 0
  })
}

function computeFigures({ totals: { ballots, counts, details }, struck }: PaperStatement): BallotFigures {
  const questions = counts.map((row, question) => {
    const marks = new Map(row.map((votes, choice) => [`${choice}`, Number(votes)]))
    for (const { numbers, count } of details?.numbers[question] ?? [])
      for (const [answer, number] of numbers.entries()) {
        const isBlank = answer === 0 && numbers.every((other) => other === 0)
        if (number > 0 || isBlank) addTo(marks, `${answer} ${number}`, count)
      }
    return { marks, invalid: Number(details?.invalid[question] ?? 0) }
  })

  const implied = struck === undefined ? ballots : struck.length === ballots ? sumOf(struck) : undefined
  return { ballots, weight: details ? Number(details.weight) : implied, questions, weights: struck }
}

function subtractMarks(question: QuestionFigures, earlier: QuestionFigures | undefined): QuestionFigures {
  const marks = new Map(question.marks)
  for (const [mark, votes] of earlier?.marks ?? []) addTo(marks, mark, -votes)
  return { marks, invalid: question.invalid - (earlier?.invalid ?? 0) }
}

function figuresRevealVotes({ ballots, weight, questions: allQuestions, weights }: BallotFigures): boolean {
  const questions = allQuestions
    .map((question) => (ballots > MAX_UNANIMOUS_BALLOTS ? dropSharedMarks(question, weight) : question))
    .filter(({ marks }) => marks.size > 0)
  if (ballots === 0 || questions.length === 0) return false
  if (ballots <= MAX_FEW_BALLOTS) return true
  if (ballots <= MAX_UNANIMOUS_BALLOTS && questions.some((question) => isUnanimous(question, weight)))
    return true
  if (weights === undefined) return false

  // If the strikes do not fit the totals, a later list can still tell whose ballots these are.
  if (weights.length !== ballots || sumOf(weights) !== weight) return true

  const groups = weightGroups(weights)
  if (groups.length === 1) return false
  const canEnumerate = groups.length ** 2 * weight <= MAX_SUBSET_SUM_BITS
  if (forcesChoice(questions, groups, canEnumerate)) return true

  // Subset sums see each choice by itself, so they decide only between two.
  const isDecided = canEnumerate && questions.every((question) => pileSizes(question).length <= 2)
  return !isDecided && weightsEndangerVotes(weights)
}

/** Whether all valid ballots share a mark. */
function isUnanimous({ marks, invalid }: QuestionFigures, weight: number | undefined): boolean {
  const chosen = [...marks.values()].filter((votes) => votes > 0)
  return chosen.length === 1 || (weight !== undefined && chosen.includes(weight - invalid))
}

/** Drops the marks that all ballots have, or none. */
function dropSharedMarks({ marks, invalid }: QuestionFigures, weight: number | undefined): QuestionFigures {
  return { marks: new Map([...marks].filter(([, votes]) => votes > 0 && votes !== weight)), invalid }
}

/** Whether the sum of some choice needs a certain voter, or a voter's weight fits into only one choice. */
function forcesChoice(
  questions: readonly QuestionFigures[],
  groups: WeightGroups,
  canEnumerate: boolean,
): boolean {
  const whole = sumOf(groups, ({ weight, voters }) => weight * voters)
  return groups.some((group) => {
    const sums = canEnumerate ? computeSumsWithoutVoter(groups, group) : undefined
    const canOthersGive = (votes: number): boolean =>
      votes >= 0 &&
      votes <= whole - group.weight &&
      (sums === undefined || ((sums >> BigInt(votes)) & 1n) === 1n)

    return questions.map(pileSizes).some((piles) => {
      const fitting = piles.filter((votes) => canOthersGive(votes - group.weight))
      return !piles.every(canOthersGive) || (fitting.length === 1 && sumOf(piles) >= whole)
    })
  })
}

/** Returns the sums that the voters can make without one voter of `group`. Bit n stands for the sum n. */
function computeSumsWithoutVoter(groups: WeightGroups, group: WeightGroups[number]): bigint {
  let sums = 1n
  for (const other of groups) {
    // Bundles of 1, 2, 4… voters make up every number of voters.
    let left = other.voters - Number(other === group)
    for (let bundle = 1; left > 0; left -= bundle, bundle *= 2)
      sums |= sums << BigInt(other.weight * Math.min(bundle, left))
  }
  return sums
}

function pileSizes({ marks, invalid }: QuestionFigures): readonly number[] {
  return [...marks.values(), invalid].filter((votes) => votes > 0)
}
