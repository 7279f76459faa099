/** Compares what the public sees with the model, after each step. Uses no code of the product. */
import {
  BEFORE_COUNT,
  countingOf,
  lastClosingOf,
  type ModelSignature,
  type OrderModel,
  without,
} from './model.ts'
import {
  BALLOTS,
  type DraftKind,
  LEAST_BALLOTS,
  RELEASE_HOURS,
  type TestBallotName,
  type TestElectorate,
} from './poll.ts'
import type { PublicView } from './view.ts'

export interface OrderStep {
  readonly draft: DraftKind
  readonly hour: number
  readonly before: PublicView
  readonly after: PublicView
  /** The model after the step. */
  readonly model: OrderModel
  /** The signatures that blocks have taken in the step. */
  readonly taken: readonly ModelSignature[]
}

const yesAmong = (ballots: readonly TestBallotName[]): number =>
  ballots.filter((one) => BALLOTS[one].isYes).length

/** Whether an electorate has too few ballots to decrypt them. From version 6 on, its count goes on without. */
function isSealed({ draft, model }: OrderStep, electorate: TestElectorate): boolean {
  const { length } = countingOf(model).filter((name) => BALLOTS[name].electorate === electorate)
  return (
    model.isReconciled && draft !== 'plain' && length > 0 && length < (model.hasSecrecy ? 10 : LEAST_BALLOTS)
  )
}

function* countsOnce(step: OrderStep): Iterable<string> {
  for (const { electorate, voted, result, isDecrypted } of step.after.parts) {
    const own = countingOf(step.model).filter((name) => BALLOTS[name].electorate === electorate)
    const ballots = isDecrypted && isSealed(step, electorate) ? [] : own
    const votes = `${yesAmong(ballots)},${ballots.length - yesAmong(ballots)}`
    if (voted !== ballots.length || (result ?? votes) !== votes)
      yield 'a tally differs from the count by persons'
  }
}

function* verdictIsRight({ after: { verdict }, model }: OrderStep): Iterable<string> {
  if (verdict === undefined) return
  const counting = countingOf(model)
  const onPaper = model.agreed.includes('totals in Harbour') ? 1 : 0
  const isVerdictOf = (ballots: readonly TestBallotName[]): boolean =>
    2 * yesAmong(ballots) > ballots.length + onPaper === (verdict === 'carried')
  if (!isVerdictOf(counting)) yield 'a verdict differs from the count by persons'
  if (onPaper === 0 || model.agreed.includes('strike in Harbour')) return

  // From version 6 on, a verdict must hold whether the paper ballot without a strike is Ann's or Ben's.
  if (model.isReconciled) {
    if (!['Ann', 'Ben'].every((person) => isVerdictOf(without(person, counting))))
      yield 'a verdict counts a person twice'
    return
  }
  const hasVoted = (person: string): boolean => counting.some((one) => BALLOTS[one].person === person)
  // The paper ballot is Ann's if Ben has voted, or if a registrar says so and no release has overruled that.
  // Otherwise it can be Ben's.
  const isNamed =
    model.standing.some(({ id, signer }) => id === 'strike' && !model.removed.includes(signer)) &&
    !model.agreed.includes('release in Harbour')
  if (hasVoted('Ann') && (hasVoted('Ben') || isNamed)) yield 'a verdict counts a person twice'
}

/** Whether a result has uncertain ballots, so that a cancellation may still void it. */
function isVoidable(step: OrderStep): boolean {
  const { agreed, isReconciled } = step.model
  const hasSurplus = agreed.includes('totals in Harbour') && !agreed.includes('strike in Harbour')
  return (
    isReconciled && (hasSurplus || step.before.parts.some(({ electorate }) => isSealed(step, electorate)))
  )
}

function* cancelledStaysSecret({ after, model }: OrderStep): Iterable<string> {
  const decrypted = after.parts.filter(({ isDecrypted }) => isDecrypted)
  if (model.isCancelled && decrypted.length > 0)
    yield `${decrypted.length === after.parts.length ? 'all' : 'half'} of a cancelled poll is decrypted`
}

function* resultStays(step: OrderStep): Iterable<string> {
  const { before, after, model, taken } = step
  const isDeclared = before.parts.some(({ status }) => status === 'declared')
  if (isDeclared && JSON.stringify(before) !== JSON.stringify(after)) yield 'a declared result changes'
  const isCounted = before.parts.every(({ isDecrypted, status }) => isDecrypted || ENDS.includes(status))
  const late = BEFORE_COUNT.filter((subject) => subject !== 'cancellation' || !isVoidable(step))
  if (isCounted && taken.some(({ subject, isRetraction }) => !isRetraction && late.includes(subject)))
    yield 'a signature is taken too late'
  if (!taken.some(({ signer }) => model.removed.includes(signer))) return
  const isTurned =
    before.verdict !== undefined && after.verdict !== undefined && before.verdict !== after.verdict
  yield isTurned ? 'a removed key turns the verdict' : 'a removed key signs'
}

function* needsTwo({ draft, hour, after, model }: OrderStep): Iterable<string> {
  const facts = after.parts.flatMap((part) => part.facts)
  if (facts.some((fact) => !model.agreed.includes(fact))) yield 'an act is made without two registrars'
  if (model.agreed.some((fact) => !facts.includes(fact))) yield 'an act of two registrars is not made'
  const isReleased = after.parts.every(({ electorate }) => model.agreed.includes(`release in ${electorate}`))
  const isOverdue = draft === 'careful' && model.waited >= RELEASE_HOURS
  const mustWait = draft !== 'plain' && !isReleased && !isOverdue
  if (after.parts.some(({ isDecrypted }) => isDecrypted) && (mustWait || hour < lastClosingOf(model)))
    yield 'a count begins too early'
}

/** The statuses that an election never leaves. */
export const ENDS: readonly string[] = ['declared', 'cancelled', 'failed']

/** Returns the promises that a step breaks. */
export function violationsOf(step: OrderStep): readonly string[] {
  return [countsOnce, verdictIsRight, cancelledStaysSecret, resultStays, needsTwo].flatMap((checker) => [
    ...checker(step),
  ])
}
