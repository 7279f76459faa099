/**
 * Tests whether the winners of a count stand, although some ballots may be too many or missing. It never says
 * so if these ballots or the order for ties could change them, but it can refuse a firm, close count.
 * Declared results depend on its answers, so a sharper test needs a new protocol version.
 */
import { remainingAnswers, sortBallots } from './ballots.ts'
import type { MethodCount } from './count.ts'
import { compareGrades } from './majority-judgment.ts'
import { listPreferences } from './preferences.ts'
import { testRounds } from './round-margins.ts'
import { findStrongestChains, isStronger, type PairsOutcome } from './schulze.ts'
import type { BallotUncertainty, CountMargin, NumbersBallot } from './types.ts'

/** Whether one answer is ranked before another one, whatever the uncertain ballots say. */
type StaysAhead = (winner: number, rival: number) => boolean

/** Tests whether the count of `ballots` has the same winners, whatever the uncertain ballots say. */
export function testMargin(
  count: MethodCount,
  ballots: readonly NumbersBallot[],
  uncertainty: BallotUncertainty,
): CountMargin {
  const { method, settings, outcome } = count
  const { winners, seats } = outcome

  const invalid = new Set(outcome.invalid)
  const valid = ballots.filter((_, index) => !invalid.has(index))
  const { groups } = sortBallots(valid, settings, (ballot) => listSupported(ballot, count))
  const support = Array.from({ length: settings.answers }, () => 0)
  for (const group of groups) for (const answer of group.content) support[answer]! += group.count

  if (winners.some((answer) => support[answer]! <= uncertainty.tooMany)) return 'close'
  const rivals = remainingAnswers(settings).filter(
    (answer) => !winners.includes(answer) && support[answer]! + uncertainty.tooFew > 0,
  )
  if (rivals.length === 0) return 'firm'
  if (winners.length < seats) return 'close'

  const testPairs = (staysAhead: StaysAhead): CountMargin =>
    winners.every((winner) => rivals.every((rival) => staysAhead(winner, rival))) ? 'firm' : 'close'
  switch (outcome.kind) {
    case 'rounds':
      return testRounds(groups, outcome, rivals, method === 'scottish-stv', uncertainty)
    case 'pairs':
      return testPairs(compareChains(outcome, uncertainty))
    case 'grades':
      return testPairs((winner, rival) => {
        const worst = worsenGrades(outcome.grades[winner]!, uncertainty)
        const best = worsenGrades([...outcome.grades[rival]!].reverse(), uncertainty).reverse()
        return compareGrades(worst, best, method === 'majority-judgment' ? 'worse' : 'better') < 0
      })
    case 'points':
      return testPairs((winner, rival) => {
        const { numerator, denominator } = outcome.points[winner]!
        const swing = (uncertainty.tooMany + uncertainty.tooFew) * maxPoints(count) * Number(denominator)
        return numerator - outcome.points[rival]!.numerator > swing
      })
  }
}

/** Lists the answers that a valid ballot supports. For a count in rounds, the best comes first. */
function listSupported(
  ballot: NumbersBallot,
  { method, settings, outcome }: MethodCount,
): readonly number[] | undefined {
  const { mistakes = method === 'scottish-stv' ? 'count-until' : 'invalid', withdrawn } = settings
  if (outcome.kind === 'rounds') return listPreferences(ballot, mistakes, withdrawn)
  const worst = outcome.kind === 'grades' ? Math.max(outcome.grades[0]!.length, 2) : undefined
  return [...ballot.keys()].filter((answer) => ballot[answer] !== 0 && ballot[answer] !== worst)
}

/** Compares the weakest that one answer's chain can get with the strongest that the other's can get. */
function compareChains({ pairs }: PairsOutcome, { tooMany, tooFew }: BallotUncertainty): StaysAhead {
  const weakest = findStrongestChains(pairs, ([won, lost]) => [won - tooMany, lost + tooFew])
  const strongest = findStrongestChains(pairs, ([won, lost]) => [won + tooFew, Math.max(0, lost - tooMany)])
  return (winner, rival) => isStronger(weakest[winner]![rival]!, strongest[rival]![winner]!)
}

/** Takes the first grades away from an answer, and gives it the last grade on each missing ballot. */
function worsenGrades(counts: readonly number[], { tooMany, tooFew }: BallotUncertainty): number[] {
  let left = tooMany
  return counts.map((count, grade) => {
    const taken = Math.min(count, left)
    left -= taken
    return count - taken + (grade === counts.length - 1 ? tooFew : 0)
  })
}

function maxPoints({ method, settings }: MethodCount): number {
  if (method === 'borda') return remainingAnswers(settings).length - 1
  return method === 'approval' ? 1 : (settings.most ?? Number.MAX_SAFE_INTEGER)
}
