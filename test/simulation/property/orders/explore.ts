/** Tries all orders of acts, shortest first, and goes on from each state only once. */
import { ENDS, violationsOf } from './checkers.ts'
import { keyOf, type StateKey } from './key.ts'
import {
  FIRST_NEWCOMER,
  firstModel,
  type ModelSignature,
  type ModelSubject,
  officersOf,
  SEATS,
} from './model.ts'
import * as network from './network.ts'
import { anOpenPoll, type DraftKind, hourOf, type TestBallotName } from './poll.ts'
import { correcting, retracting, signing } from './signatures.ts'
import { type PublicView, viewOf } from './view.ts'

/** The acts of a search. Retractions, standstills and deadlines belong to every alphabet. */
export interface ActAlphabet {
  readonly draft: DraftKind
  readonly ballots: readonly TestBallotName[]
  readonly subjects: readonly ModelSubject[]
  /** Maximum number of registrars that the validators replace. */
  readonly removals: number
  /** Set if two registrars strike Ann off before the first act, so that short orders can take that back. */
  readonly isStruck?: true
}

export interface ExplorationReport {
  /** The keys of all states that the orders reach. */
  readonly states: ReadonlySet<string>
  /** The statuses that an electorate has in these states. */
  readonly statuses: ReadonlySet<string>
  /** Whether an order has taken back a strike. */
  readonly hasTakenBack: boolean
  /** For each broken promise, the shortest order that breaks it. */
  readonly faults: ReadonlyMap<string, readonly string[]>
}

/** Maximum number of acts that wait in the mempool during one standstill: enough to make any request. */
const MAX_WAITING = 2
/**
 * Maximum number of steps from any state to an end. The longest way has a succession, two totals, a release
 * and a declaration.
 */
const MAX_STEPS_TO_END = 16

type Move = readonly [name: string, world: network.OrderWorld | undefined]

interface Reached {
  readonly world: network.OrderWorld
  readonly view: PublicView
  readonly key: StateKey
  readonly order: readonly string[]
}

const signs = (world: network.OrderWorld, subject: ModelSubject, signer: number): Move => [
  `registrar ${signer} signs the ${subject}`,
  network.afterSending(world, signing(world, subject, signer)),
]
const retracts = (world: network.OrderWorld, signed: ModelSignature): Move => [
  `registrar ${signed.signer} retracts the ${signed.subject}`,
  network.afterSending(world, retracting(world, signed)),
]
const isStruck = ({ model }: network.OrderWorld): boolean => model.agreed.includes('strike in Harbour')
const timePasses = (world: network.OrderWorld): Move => ['time passes', network.afterDeadline(world)]

/** Lists the acts that are tried in a state. Of interchangeable registrars, only the first acts. */
function* actsOf(world: network.OrderWorld, seats: readonly string[], alphabet: ActAlphabet): Iterable<Move> {
  const { model, pool, poll } = world
  const distinct = SEATS.filter((_, i) => seats.indexOf(seats[i]!) === i)
  const waiting = new Set(pool?.map(({ signature }) => `${signature!.signer} ${signature!.subject}`))
  if (waiting.size >= MAX_WAITING) return
  for (const signer of [...distinct, ...model.removed.map((_, i) => FIRST_NEWCOMER + i)]) {
    for (const subject of alphabet.subjects) yield signs(world, subject, signer)
    for (const signed of model.standing.filter((one) => one.signer === signer)) yield retracts(world, signed)
  }
  if (pool !== undefined) return
  for (const ballot of alphabet.ballots)
    yield [ballot, network.afterSending(world, [{ transaction: poll.ballots[ballot], ballot }])]
  yield timePasses(world)
  yield ['the network stops', network.stopped(world)]
  if (model.removed.length < alphabet.removals)
    for (const leaving of distinct.filter((one) => !model.removed.includes(one)))
      yield [`the validators replace registrar ${leaving}`, network.afterRemoval(world, leaving)]
}

/** Returns the step that follows by itself, and so is no act. */
function sequelOf(world: network.OrderWorld): Move {
  return world.pool === undefined
    ? ['the trustee decrypts', network.afterDecryption(world)]
    : ['the network resumes', network.resumed(world)]
}

/** The last registrar in office seats a successor alone, but only by a signature that follows the removals. */
function seatsSuccessor(world: network.OrderWorld, signer: number): Move {
  const earlier = world.model.standing.find((one) => one.signer === signer && one.subject === 'succession')
  return earlier === undefined ? signs(world, 'succession', signer) : retracts(world, earlier)
}

/**
 * Returns the next step on one way to an end; undefined at an end. The clock alone must bring about the
 * count. If the draft has no deadline, the registrars in office must be able to release it, after a succession
 * if they are too few. Then two of them must be able to declare the result. Without them, the clock must fix it.
 */
function stepToEnd({ world, view }: Reached): Move | undefined {
  if (view.parts.every(({ status }) => ENDS.includes(status))) return undefined
  const officers = officersOf(world.model)
  // Two registrars must be enough.
  const bothSign = (subject: ModelSubject): Move => {
    const first = signs(world, subject, officers[0]!)
    return first[1] === undefined ? signs(world, subject, officers[1]!) : first
  }
  if (network.isBeforeCount(world)) {
    const needsRelease =
      world.poll.draft === 'reconciled' && view.parts.every(({ status }) => status === 'closed')
    if (!needsRelease) return timePasses(world)
    if (officers.length < 2) return seatsSuccessor(world, officers[0]!)
    const [harbour, hill] = view.parts.map(({ paperVotes }) => paperVotes !== undefined)
    const step = bothSign(!harbour ? 'totals' : !hill ? 'totals of Hill' : 'release')
    return step[1] === undefined ? timePasses(world) : step
  }

  const corrections = officers.flatMap((signer) => correcting(world, signer))
  if (!corrections.some((one) => network.isAccepted(world, one))) return undefined
  if (officers.length < 2) return timePasses(world)
  const [isHarbourDue, isHillDue] = view.parts.map((one) => one.status === 'tallied' && !one.paperVotes)
  if (isHarbourDue) return bothSign('totals')
  return bothSign(isHillDue && world.poll.draft === 'careful' ? 'totals of Hill' : 'declaration')
}

/**
 * Explores all orders of up to `depth` acts. Without `merges`, it treats all states and seats as different.
 */
export function explore(
  version: number,
  alphabet: ActAlphabet,
  depth: number,
  merges = true,
): ExplorationReport {
  const states = new Set<string>()
  const statuses = new Set<string>()
  const faults = new Map<string, readonly string[]>()
  /** The states from which the way to an end has been tried. */
  const followed = new Set<string>()
  let hasTakenBack = false

  function note(fault: string, order: readonly string[]): void {
    if (order.length < (faults.get(fault)?.length ?? Number.POSITIVE_INFINITY)) faults.set(fault, order)
  }

  function checked(from: Reached, [name, world]: Move): Reached | undefined {
    if (world === undefined) return undefined
    const view = world.state === from.world.state ? from.view : viewOf(world)
    const order = [...from.order, name]
    const { model, taken, state } = world
    const step = { draft: alphabet.draft, hour: hourOf(state.head.time), model, taken }
    for (const fault of violationsOf({ ...step, before: from.view, after: view })) note(fault, order)
    hasTakenBack ||= isStruck(from.world) && !isStruck(world)
    return { world, view, key: keyOf(world), order }
  }

  /** Notes a new state. Returns it and its sequels, if acts can follow them. */
  function visit(reached: Reached | undefined): readonly Reached[] {
    if (reached === undefined || (merges && states.has(reached.key.whole))) return []
    states.add(reached.key.whole)
    for (const { status } of reached.view.parts) statuses.add(status)
    const sequel = checked(reached, sequelOf(reached.world))
    const takesActs = sequel === undefined || reached.world.pool !== undefined
    return [...(takesActs ? [reached] : []), ...visit(sequel)]
  }

  function followToEnd(start: Reached): void {
    const way: string[] = []
    for (let reached = start; !followed.has(reached.key.whole);) {
      const isCircle = way.includes(reached.key.whole)
      way.push(reached.key.whole)
      const sequel = sequelOf(reached.world)
      const move = sequel[1] === undefined ? stepToEnd(reached) : sequel
      if (move === undefined) break
      const next = checked(reached, move)
      if (next === undefined || isCircle || way.length > MAX_STEPS_TO_END) {
        note('no end can be reached', reached.order)
        break
      }
      reached = next
    }
    for (const key of way) followed.add(key)
  }

  const poll = anOpenPoll(version, alphabet.draft)
  let world: network.OrderWorld = { poll, state: poll.start, model: firstModel(version), taken: [] }
  if (alphabet.isStruck) for (const signer of [1, 2]) world = signs(world, 'strike', signer)[1]!
  let level = visit({ world, view: viewOf(world), key: keyOf(world), order: [] })
  followToEnd(level[0]!)
  for (let acts = 1; acts <= depth; acts++) {
    const next: Reached[] = []
    for (const from of level)
      for (const move of actsOf(from.world, merges ? from.key.seats : ['1', '2', '3'], alphabet))
        for (const reached of visit(checked(from, move))) {
          // A standstill ends in a state that is visited, too.
          if (reached.world.pool === undefined) followToEnd(reached)
          if (acts < depth) next.push(reached)
        }
    level = next
  }
  return { states, statuses, hasTakenBack, faults }
}
