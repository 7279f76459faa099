/**
 * Voters hand in their credentials and cast their ballots. A device sends a ballot until it is final, and
 * only then the next.
 */

import { toHex } from '../../../../../core/base/bytes.ts'
import { createAnyBallot } from '../../../../../core/election/ballots/create-ballot.ts'
import { recorded } from '../../../../../core/election/ballots/opening.ts'
import { ballotId } from '../../../../../core/election/ballots/tracker.ts'
import { proveLimits } from '../../../../../core/election/budgets/prove-limits.ts'
import { createExchangeBallot } from '../../../../../core/election/exchange/ballot.ts'
import type { AnyBallot, AnyElection } from '../../../../../core/election/question-types.ts'
import { provedLimitsOf } from '../../../../../core/ledger/record/ballot-limits.ts'
import { electionOf } from '../../../../../core/ledger/record/belenios-election.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import { memoizeByKey } from '../../../../support/basics/memoized-arithmetic.ts'
import { seededRandom } from '../../../../support/basics/parties.ts'
import { named } from '../../../../support/ledger/replacements.ts'
import type { Dice } from '../../types.ts'
import type { AnswerRows, SimulatedContest, SimulatedPerson } from '../types.ts'
import type { ElectionWorld } from '../world/world.ts'

/** If the network rests, voters change their minds only after the first rest. */
const REST_MS = 600_000

export function startVoters(world: ElectionWorld, dice: Dice): undefined {
  for (const contest of world.contests)
    for (const person of contest.people)
      world.start(() => vote(world, contest, person, dice.fork(person.name)))
}

async function vote(
  world: ElectionWorld,
  { draft, exchange }: SimulatedContest,
  person: SimulatedPerson,
  dice: Dice,
): Promise<void> {
  const isOpen = (uuid: string): boolean => world.record(uuid)?.phase === 'open'
  if (exchange !== undefined) {
    await world.until(() => isOpen(exchange.uuid))
    const ballot = exchangeBallotOf(electionOf(world.record(exchange.uuid)!)!, person)
    await world.insist(person.name, { kind: 'ballot', ballot }, () => isOpen(exchange.uuid))
  }
  await world.until(() => isOpen(draft.uuid))
  // A voter who is struck off gives up.
  const isNeeded = (): boolean =>
    isOpen(draft.uuid) && (person.onPaper === undefined || !world.record(draft.uuid)?.paper?.struck)
  for (const [number, answers] of person.choices.entries()) {
    if (world.plan.hasRests && number > 0)
      await world.until(() => world.clock.now() > draft.opensAt + REST_MS)
    world.stayAwake()
    if (dice.chance(0.3)) await world.nextBlock()
    const ballot = aBallotOf(world, draft.uuid, person, answers, number)
    await world.insist(person.name, withLimitProof(world, ballot), isNeeded)
  }
}

function withLimitProof(world: ElectionWorld, transaction: Transaction): Transaction {
  if (!world.plan.hasSpendingLimit || transaction.kind !== 'ballot') return transaction
  const record = world.record(transaction.ballot.uuid)!
  const id = toHex(ballotId(transaction.ballot))
  const limitProof = proveLimits(
    electionOf(record)!,
    provedLimitsOf(record),
    world.ballots.get(id)!,
    seededRandom(id),
  )
  return { ...transaction, limitProof }
}

/** Returns the ballot in which a person hands in the credential. */
export function exchangeBallotOf(
  exchange: AnyElection,
  { name, ticket, credential }: SimulatedPerson,
): AnyBallot {
  return createExchangeBallot(exchange, ticket, credential, seededRandom(name))
}

const encrypted = memoizeByKey(
  (election: AnyElection, { name, secret }: SimulatedPerson, answers: AnswerRows, number: number) => {
    const { random, drawn } = recorded(seededRandom(`${name}, ballot ${number}, ${answers.join()}`))
    return { ballot: createAnyBallot(election, secret, answers, random), randomness: drawn() }
  },
  ({ fingerprint }, { name, code }, answers, number) => [fingerprint, name, code, answers, number].join(),
)

/**
 * Makes a person's ballot with this number, which names the one that counts now. Tells the checkers what is
 * in it.
 */
export function aBallotOf(
  world: ElectionWorld,
  uuid: string,
  person: SimulatedPerson,
  answers: AnswerRows,
  number: number,
): Transaction {
  const { ballot, randomness } = encrypted(electionOf(world.record(uuid)!)!, person, answers, number)
  world.ballots.set(toHex(ballotId(ballot)), { person, answers, ballot, randomness })
  return named(world.state, { kind: 'ballot', ballot }, person.secret)
}
