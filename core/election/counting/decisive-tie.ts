/**
 * Finds out whether the order for ties changes who wins a count, so that a lot is needed.
 *
 * In a count with rounds, one tie can lead to others, and most ties change nothing. So this module counts
 * again for each way in which one order can break them all.
 */
import { remainingAnswers } from './ballots.ts'
import { countBallots, type MethodCount } from './count.ts'
import { MAX_TIE_BALLOTS, MAX_TIE_COUNTS } from './limits.ts'
import { testMargin } from './margins.ts'
import type { CountOutcome, NumbersBallot } from './types.ts'

export interface DecisiveTie {
  /** The answers whose order decides who wins. The places of all others in the order change nothing. */
  readonly answers: readonly number[]
  /** The answers that win in every order. */
  readonly certain: readonly number[]
  /** Set if there are too many ties to tell whether they change who wins. `answers` then has all answers. */
  readonly isInconclusive?: true
}

/** A partial order: for each answer, all answers against which it wins a tie. */
type Precedence = readonly ReadonlySet<number>[]

/** The winners of all orders that agree with `precedence`. */
interface Course {
  readonly precedence: Precedence
  readonly winners: readonly number[]
}

/** Returns the tie that changes who wins, if any. */
export function findDecisiveTie(
  count: MethodCount,
  ballots: readonly NumbersBallot[],
): DecisiveTie | undefined {
  const { kind, winners, ties } = count.outcome
  const tie = ties.find(({ by }) => by === 'order')
  if (tie === undefined) return undefined
  if (kind !== 'rounds')
    return { answers: tie.answers, certain: winners.filter((answer) => !tie.answers.includes(answer)) }
  if (testMargin(count, ballots, { tooMany: 0, tooFew: 0 }) === 'firm') return undefined

  const remaining = remainingAnswers(count.settings)
  const courses = listCourses(count, ballots)
  if (courses === undefined) return { answers: remaining, certain: [], isInconclusive: true }
  const certain = winners.filter((answer) => courses.every((course) => course.winners.includes(answer)))
  return certain.length === winners.length
    ? undefined
    : { answers: findDecidingAnswers(remaining, courses), certain }
}

/** Lists every course that the count can take; undefined if there are too many. */
function listCourses(
  { method, settings, outcome }: MethodCount,
  ballots: readonly NumbersBallot[],
): Course[] | undefined {
  const courses: Course[] = []
  let countsLeft = Math.min(MAX_TIE_COUNTS, MAX_TIE_BALLOTS / ballots.length)

  const follow = (precedence: Precedence, { ties, winners }: CountOutcome, broken: number): boolean => {
    const tie = ties.filter(({ by }) => by === 'order')[broken]
    if (tie === undefined) {
      courses.push({ precedence, winners })
      return true
    }

    const tied = tie.narrowed ?? tie.answers
    return tied.every((chosen) => {
      const others = tied.filter((answer) => answer !== chosen)
      const next =
        tie.about === 'exclusion'
          ? extendPrecedence(precedence, others, [chosen])
          : extendPrecedence(precedence, [chosen], others)
      if (next === undefined) return true
      if (--countsLeft < 0) return false
      const tieOrder = [...next.keys()].sort((a, b) => next[b]!.size - next[a]!.size)
      return follow(next, countBallots(method, ballots, { ...settings, tieOrder }), broken + 1)
    })
  }

  const unordered = Array.from({ length: settings.answers }, () => new Set<number>())
  return follow(unordered, outcome, 0) ? courses : undefined
}

/** Puts the answers `first` before the answers `last`; undefined if the order already says otherwise. */
function extendPrecedence(
  order: Precedence,
  first: readonly number[],
  last: readonly number[],
): Precedence | undefined {
  const behind = last.flatMap((answer) => [answer, ...order[answer]!])
  if (first.some((answer) => behind.includes(answer))) return undefined
  return order.map((beaten, answer) =>
    first.some((earlier) => earlier === answer || beaten.has(earlier))
      ? new Set([...beaten, ...behind])
      : beaten,
  )
}

/** Leaves out each answer without which an order still tells all courses with different winners apart. */
function findDecidingAnswers(answers: readonly number[], courses: readonly Course[]): readonly number[] {
  const pairs = courses.flatMap((course, i) =>
    courses
      .slice(0, i)
      .filter(({ winners }) => winners.some((answer) => !course.winners.includes(answer)))
      .map((earlier) => [course.precedence, earlier.precedence] as const),
  )

  const suffice = (subset: readonly number[]): boolean =>
    pairs.every(([first, second]) =>
      subset.some((a) => first[a]!.size > 0 && subset.some((b) => first[a]!.has(b) && second[b]!.has(a))),
    )
  return answers.reduce((needed, answer) => {
    const fewer = needed.filter((candidate) => candidate !== answer)
    return suffice(fewer) ? fewer : needed
  }, answers)
}
