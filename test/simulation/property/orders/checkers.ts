/** Compares what the public sees with the model, after each step. Uses no code of the product. */
import { BEFORE_COUNT, lastClosingOf, type ModelSignature, type OrderModel } from './model.ts'
import { BALLOTS, type DraftKind, RELEASE_HOURS, type TestBallotName } from './poll.ts'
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

function* countsOnce({ after, model }: OrderStep): Iterable<string> {
  for (const { electorate, voted, result } of after.parts) {
    const ballots = model.counting.filter((name) => BALLOTS[name].electorate === electorate)
    const votes = `${yesAmong(ballots)},${ballots.length - yesAmong(ballots)}`
    if (voted !== ballots.length || (result ?? votes) !== votes)
      yield 'a tally differs from the count by persons'
  }
  if (after.verdict === undefined) return
  const onPaper = model.agreed.includes('totals in Harbour') ? 1 : 0
  const hasVoted = (person: string): boolean => model.counting.some((one) => BALLOTS[one].person === person)
  // The paper ballot is Ann's if Ben has voted, or if a registrar says so and no release has overruled that.
  // Otherwise it can be Ben's.
  const isNamed =
    model.standing.some(({ id, signer }) => id === 'strike' && !model.removed.includes(signer)) &&
    !model.agreed.includes('release in Harbour')
  if (onPaper > 0 && hasVoted('Ann') && (hasVoted('Ben') || isNamed)) yield 'a verdict counts a person twice'
  const isCarried = 2 * yesAmong(model.counting) > model.counting.length + onPaper
  if (isCarried !== (after.verdict === 'carried')) yield 'a verdict differs from the count by persons'
}

function* cancelledStaysSecret({ after, model }: OrderStep): Iterable<string> {
  const decrypted = after.parts.filter(({ isDecrypted }) => isDecrypted)
  if (model.isCancelled && decrypted.length > 0)
    yield `${decrypted.length === after.parts.length ? 'all' : 'half'} of a cancelled poll is decrypted`
}

function* resultStays({ before, after, model, taken }: OrderStep): Iterable<string> {
  const isDeclared = before.parts.some(({ status }) => status === 'declared')
  if (isDeclared && JSON.stringify(before) !== JSON.stringify(after)) yield 'a declared result changes'
  const isCounted = before.parts.every(({ isDecrypted, status }) => isDecrypted || ENDS.includes(status))
  if (isCounted && taken.some(({ subject, isRetraction }) => !isRetraction && BEFORE_COUNT.includes(subject)))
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
  const mustWait = draft === 'careful' && !isReleased && model.waited < RELEASE_HOURS
  if (after.parts.some(({ isDecrypted }) => isDecrypted) && (mustWait || hour < lastClosingOf(model)))
    yield 'a count begins too early'
}

/** The statuses that an election never leaves. */
export const ENDS: readonly string[] = ['declared', 'cancelled', 'failed']

/** Returns the promises that a step breaks. */
export function violationsOf(step: OrderStep): readonly string[] {
  return [countsOnce, cancelledStaysSecret, resultStays, needsTwo].flatMap((checker) => [...checker(step)])
}
