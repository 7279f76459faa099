/**
 * Works out subtotals from public figures, by brute force. This file knows nothing of psephos.
 *
 * The observer knows each voter's weight, and whose ballots a figure covers. If the clerks have miscounted,
 * it also knows the kind of the slip, but not whose ballot slipped. Voters of one weight whom the same figures
 * cover are a class. They can swap their choices unnoticed, so the search tries only how many chose what.
 */
import { strict as assert } from 'node:assert'

export type CountingSlip =
  'a ballot left in the box' | 'a ballot counted twice' | 'a ballot on the wrong pile'

export interface ObservedBallot {
  /** Names the voter and the ballot box. A ballot that a copy keeps has the same id there. */
  readonly id: string
  readonly weight: number
}

/** Paper totals, or the result of the online ballots. */
export interface PublicFigure {
  readonly ballots: readonly ObservedBallot[]
  /** The votes for each possible choice. */
  readonly sums: readonly number[]
  readonly slip?: CountingSlip | undefined
}

export interface LearnedSubtotal {
  readonly ids: readonly string[]
  /** How many of these voters made each choice. */
  readonly counts: readonly number[]
  /** The simplest way to learn it. A difference needs several figures, and perhaps the weights, too. */
  readonly source: 'a small count' | 'a weight' | 'a difference'
}

interface VoterClass {
  readonly ids: readonly string[]
  readonly weight: number
  readonly coveredBy: readonly number[]
}

/** What the figures would be without their slips, and the choices of the ballots that slipped. */
interface Reading {
  readonly sums: readonly (readonly number[])[]
  readonly slipped: readonly (readonly [VoterClass, choice: number])[]
}

/** How many voters of each class made each choice. */
type Explanation = readonly (readonly number[])[]

const ENOUGH_VOTERS = 10

export class TownObserver {
  readonly #figures: PublicFigure[] = []
  readonly #accepted = new Set<string>()

  /** Notes that subtotals of these ballots may be known. */
  accept(ids: readonly string[]): void {
    for (const id of ids) this.#accepted.add(id)
  }

  /** Notes a figure. Returns a subtotal of under ten voters that follows from it, and is not accepted. */
  read(figure: PublicFigure): LearnedSubtotal | undefined {
    if (this.#figures.some((other) => JSON.stringify(other) === JSON.stringify(figure))) return undefined
    this.#figures.push(figure)

    const alone = this.#findSubtotal([figure])
    if (alone)
      return { ...alone, source: alone.ids.length === figure.ballots.length ? 'a small count' : 'a weight' }
    const connected = selectConnected(this.#figures, figure)
    const joint = connected.length > 1 ? this.#findSubtotal(connected) : undefined
    return joint && { ...joint, source: 'a difference' }
  }

  /** Finds classes with under ten voters in all, whose count is the same in every explanation of the figures. */
  #findSubtotal(figures: readonly PublicFigure[]): Omit<LearnedSubtotal, 'source'> | undefined {
    const classes = listClasses(figures)
    const small = classes.filter(({ ids }) => ids.length < ENOUGH_VOTERS)
    const isSecret = ({ ids }: VoterClass): boolean => ids.some((id) => !this.#accepted.has(id))
    if (!small.some(isSecret)) return undefined

    const others = classes.filter((one) => !small.includes(one))
    const explanations = listReadings(figures, classes).flatMap((reading) => explain(reading, small, others))
    assert.ok(explanations.length > 0, 'no choices explain the public figures')

    for (const group of listGroups(small, ENOUGH_VOTERS - 1).filter((one) => one.some(isSecret))) {
      const count = (explanation: Explanation): readonly number[] =>
        group.map((one) => explanation[small.indexOf(one)]!).reduce((a, b) => a.map((n, i) => n + b[i]!))
      const counts = count(explanations[0]!)
      if (explanations.every((other) => count(other).join() === counts.join()))
        return { ids: group.flatMap(({ ids }) => ids), counts }
    }
    return undefined
  }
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

/** Lists first the classes that most figures cover, because they have the fewest possible counts. */
function listClasses(figures: readonly PublicFigure[]): readonly VoterClass[] {
  const ballots = new Map(figures.flatMap((figure) => figure.ballots).map((one) => [one.id, one]))
  const covering = (ballot: ObservedBallot): readonly number[] =>
    figures.flatMap((figure, i) => (covers(figure, ballot) ? i : []))
  return [...Map.groupBy(ballots.values(), (ballot) => `${ballot.weight} in ${covering(ballot)}`).values()]
    .map((alike) => ({
      ids: alike.map(({ id }) => id),
      weight: alike[0]!.weight,
      coveredBy: covering(alike[0]!),
    }))
    .sort((a, b) => b.coveredBy.length - a.coveredBy.length || b.weight - a.weight)
}

/** Lists all sets of these classes with at most so many voters, the empty one included. */
function listGroups([first, ...others]: readonly VoterClass[], most: number): readonly VoterClass[][] {
  if (first === undefined) return [[]]
  const withFirst = first.ids.length <= most ? listGroups(others, most - first.ids.length) : []
  return [...withFirst.map((group) => [first, ...group]), ...listGroups(others, most)]
}

/** Tries each class and choice for the ballot that has slipped in a figure. */
function listReadings(figures: readonly PublicFigure[], classes: readonly VoterClass[]): readonly Reading[] {
  let readings: readonly Reading[] = [{ sums: figures.map(({ sums }) => sums), slipped: [] }]
  for (const [index, { sums, slip }] of figures.entries()) {
    if (slip === undefined) continue
    const choices = [...sums.keys()]
    const undo = (weight: number, choice: number): readonly (readonly number[])[] => {
      if (slip === 'a ballot counted twice') return [sums.with(choice, sums[choice]! - weight)]
      const added = sums.with(choice, sums[choice]! + weight)
      if (slip === 'a ballot left in the box') return [added]
      return choices.flatMap((pile) => (pile === choice ? [] : [added.with(pile, sums[pile]! - weight)]))
    }
    const covered = classes.filter(({ coveredBy }) => coveredBy.includes(index))
    const ballots = covered.flatMap((one) => choices.map((choice) => [one, choice] as const))
    readings = readings.flatMap((reading) =>
      ballots.flatMap((ballot) =>
        undo(ballot[0].weight, ballot[1]).map((right) => ({
          sums: reading.sums.with(index, right),
          slipped: [...reading.slipped, ballot],
        })),
      ),
    )
  }
  return readings
}

/** Lists all counts of the `small` classes with which some counts of the `others` give the figures. */
function explain(
  { sums, slipped }: Reading,
  small: readonly VoterClass[],
  others: readonly VoterClass[],
): readonly Explanation[] {
  const classes = [...small, ...others]
  const known = new Map<string, readonly Explanation[]>()

  const search = (index: number, rests: Reading['sums']): readonly Explanation[] => {
    const one = classes[index]
    if (one === undefined) return rests.flat().every((rest) => rest === 0) ? [[]] : []
    const key = `${index} ${rests}`
    if (known.has(key)) return known.get(key)!

    const { ids, weight, coveredBy } = one
    const limits = rests[0]!.map((_, choice) =>
      Math.floor(Math.min(...coveredBy.map((i) => rests[i]![choice]!)) / weight),
    )
    const found: Explanation[] = []
    for (const counts of splitVoters(ids.length, limits)) {
      if (slipped.some(([of, choice]) => of === one && counts[choice] === 0)) continue
      const left = rests.map((rest, i) =>
        coveredBy.includes(i) ? rest.map((sum, choice) => sum - weight * counts[choice]!) : rest,
      )
      for (const tail of search(index + 1, left)) found.push(index < small.length ? [counts, ...tail] : [])
      if (index >= small.length && found.length > 0) break
    }
    known.set(key, found)
    return found
  }
  return search(0, sums)
}

/** Yields all ways to split so many voters among the choices, with at most `limits` for each. */
function* splitVoters(voters: number, [limit, ...limits]: readonly number[]): Generator<readonly number[]> {
  if (limit === undefined) return yield []
  const room = limits.reduce((sum, other) => sum + other, 0)
  for (let here = Math.max(0, voters - room); here <= Math.min(voters, limit); here++)
    for (const rest of splitVoters(voters - here, limits)) yield [here, ...rest]
}
