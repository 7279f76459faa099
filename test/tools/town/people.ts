/** Says what the people of the town chose, and counts it by hand. This file knows nothing of psephos. */

/** Yes or No; one of three candidates; or a ranking of three, counted by instant runoff. */
export type TownContest = 'motion' | 'mayor' | 'ranking'

/** The answers that a person marks, the favourite first. */
export type PersonChoice = readonly number[]

export interface Townsperson {
  /** The spelling on the town's present list. */
  name: string
  readonly weight: number
  /** The last ballot for which the person got a receipt. */
  online?: PersonChoice | undefined
  /** The person's ballot in the ballot box. It replaces the online one. */
  paper?: PersonChoice | undefined
  /** Whether the person got a paper ballot, and left with it. */
  tookHome?: boolean
  /** Whether the person turned out not to be eligible. The town's list still has the name. */
  isRemoved?: boolean
}

export interface PersonVote {
  readonly choice: PersonChoice
  readonly weight: number
}

/** The draft's minimum of online ballots in a ward. */
export const MIN_ONLINE_BALLOTS = 3

const ORDERS: readonly PersonChoice[] = ['012', '021', '102', '120', '201', '210'].map((one) =>
  [...one].map(Number),
)

export const CHOICES: Readonly<Record<TownContest, readonly PersonChoice[]>> = {
  motion: [[0], [1]],
  mayor: [[0], [1], [2]],
  ranking: ORDERS,
}

export function lastVotes(people: readonly Townsperson[]): readonly PersonVote[] {
  return people.flatMap(({ online, paper, weight }) => {
    const choice = paper ?? online
    return choice === undefined ? [] : [{ choice, weight }]
  })
}

export function paperVotes(people: readonly Townsperson[]): readonly PersonVote[] {
  return lastVotes(people.filter(({ paper }) => paper !== undefined))
}

/** Adds up the votes for each of these answers. A ranking counts for the first of them that it names. */
export function sums(votes: readonly PersonVote[], answers: readonly number[]): readonly number[] {
  return answers.map((answer) =>
    votes
      .filter(({ choice }) => choice.find((one) => answers.includes(one)) === answer)
      .reduce((sum, { weight }) => sum + weight, 0),
  )
}

/** Returns `carried`, `failed`, `nobody`, `tied` or `elected N`. `lot` has tied answers, the winner first. */
export function plainVerdict(
  contest: TownContest,
  votes: readonly PersonVote[],
  lot: readonly number[] = [],
): string {
  if (contest === 'motion') {
    const [yes, no] = sums(votes, [0, 1])
    return yes! > no! ? 'carried' : 'failed'
  }
  if (votes.length === 0) return 'nobody'
  const orders = ORDERS.filter((order) => order.filter((one) => lot.includes(one)).join() === lot.join())
  const winners = new Set(orders.map((order) => winnerOf(votes, order)))
  return winners.size === 1 ? `elected ${[...winners]}` : 'tied'
}

/** Drops the weakest candidate until one is left. Among equals, the last of `order` drops out. */
function winnerOf(votes: readonly PersonVote[], order: readonly number[]): number {
  if (order.length === 1) return order[0]!
  const all = sums(votes, order)
  return winnerOf(votes, order.toSpliced(all.lastIndexOf(Math.min(...all)), 1))
}
