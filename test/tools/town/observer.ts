/**
 * Works out votes from public figures, by trying all choices. This file knows nothing of psephos.
 *
 * The observer knows each voter's weight, and whose ballots a figure covers. If the clerks have miscounted,
 * it also knows the kind of the slip, but not whose ballot slipped.
 */
import { strict as assert } from 'node:assert'
import type { PersonChoice } from './people.ts'

export type CountingSlip =
  'a ballot left in the box' | 'a ballot counted twice' | 'a ballot on the wrong pile'

export interface ObservedBallot {
  /** Names the voter and the ballot box. A ballot that a copy keeps has the same id there. */
  readonly id: string
  readonly weight: number
  /** The index of the true choice. It only serves to check the observer's conclusions. */
  readonly truth: number
}

/** Paper totals, or the result of the online ballots. */
export interface PublicFigure {
  readonly ballots: readonly ObservedBallot[]
  /** The votes for each possible choice. */
  readonly sums: readonly number[]
  readonly slip?: CountingSlip | undefined
}

/** The simplest way to learn a vote. A difference needs several figures, and perhaps the weights, too. */
export type LeakSource = 'a unanimous count' | 'a weight' | 'a difference'

export interface LearnedVote {
  readonly id: string
  readonly source: LeakSource
}

export class TownObserver {
  readonly #figures: PublicFigure[] = []
  readonly #known = new Set<string>()

  /** Notes a figure, and returns the votes that follow from it and were secret before. */
  read(figure: PublicFigure): readonly LearnedVote[] {
    if (this.#figures.some((other) => JSON.stringify(other) === JSON.stringify(figure))) return []
    this.#figures.push(figure)

    const fromFigure = deduceVotes([figure])
    const connected = selectConnected(this.#figures, figure)
    const fromAll = connected.length > 1 ? deduceVotes(connected) : fromFigure
    const learned = fromAll.filter((id) => !this.#known.has(id))
    for (const id of learned) this.#known.add(id)

    const isUnanimous = figure.sums.filter((sum) => sum > 0).length === 1
    const direct = isUnanimous ? 'a unanimous count' : 'a weight'
    return learned.map((id) => ({ id, source: fromFigure.includes(id) ? direct : 'a difference' }))
  }
}

/** Returns the index of a choice among all possible ones. */
export function indexOfChoice(choices: readonly PersonChoice[], choice: PersonChoice): number {
  return choices.findIndex((other) => other.join() === choice.join())
}

/** Returns the figures that share ballots with this one, also by way of others. */
function selectConnected(figures: readonly PublicFigure[], start: PublicFigure): readonly PublicFigure[] {
  const found = new Set([start])
  for (const { ballots } of found)
    for (const other of figures) if (ballots.some((ballot) => covers(other, ballot))) found.add(other)
  return [...found]
}

function covers({ ballots }: PublicFigure, { id }: ObservedBallot): boolean {
  return ballots.some((other) => other.id === id)
}

/** Returns the ids of the ballots that have the same choice in every explanation of all figures. */
function deduceVotes(figures: readonly PublicFigure[]): readonly string[] {
  // Ballots of one kind can swap their choices unnoticed, so the search gives them ascending choices only.
  const ballots = [
    ...new Map(figures.flatMap((figure) => figure.ballots).map((one) => [one.id, one])).values(),
  ]
    .map((ballot) => {
      const coveredBy = figures.flatMap((figure, i) => (covers(figure, ballot) ? i : []))
      return { ...ballot, coveredBy, kind: `${ballot.weight} in ${coveredBy}`, choice: 0 }
    })
    .sort((a, b) => b.weight - a.weight || a.kind.localeCompare(b.kind))
  const possible = new Map(ballots.map(({ kind }) => [kind, new Set<number>()]))
  const rests = figures.map(({ sums }) => [...sums])
  const members = figures.map((_, i) => ballots.filter(({ coveredBy }) => coveredBy.includes(i)))

  const search = (index: number): void => {
    const ballot = ballots[index]
    if (ballot === undefined) {
      if (figures.every(({ slip }, i) => isExplained(rests[i]!, slip, members[i]!)))
        for (const { kind, choice } of ballots) possible.get(kind)!.add(choice)
      return
    }

    const { kind, weight, coveredBy } = ballot
    const first = ballots[index - 1]?.kind === kind ? ballots[index - 1]!.choice : 0
    for (let choice = first; choice < rests[0]!.length; choice++) {
      ballot.choice = choice
      for (const i of coveredBy) rests[i]![choice]! -= weight
      // A slip can hide one ballot at most, and the first is the heaviest.
      const fits = (i: number): boolean => rests[i]![choice]! >= (figures[i]!.slip ? -ballots[0]!.weight : 0)
      if (coveredBy.every(fits)) search(index + 1)
      for (const i of coveredBy) rests[i]![choice]! += weight
    }
  }
  search(0)

  for (const { id, kind, truth } of ballots)
    assert.ok(possible.get(kind)!.has(truth), `the public figures exclude the true choice of ${id}`)
  return ballots.filter(({ kind }) => possible.get(kind)!.size === 1).map(({ id }) => id)
}

/** Whether the slip of one ballot accounts for the rest of a figure, after all its ballots are subtracted. */
function isExplained(
  rest: readonly number[],
  slip: CountingSlip | undefined,
  ballots: readonly { readonly weight: number; readonly choice: number }[],
): boolean {
  const changed = rest.filter((sum) => sum !== 0).length
  if (slip === undefined) return changed === 0

  return ballots.some(({ weight, choice }) => {
    if (slip === 'a ballot left in the box') return changed === 1 && rest[choice] === -weight
    if (slip === 'a ballot counted twice') return changed === 1 && rest[choice] === weight
    return changed === 2 && rest[choice] === -weight && rest.includes(weight)
  })
}
