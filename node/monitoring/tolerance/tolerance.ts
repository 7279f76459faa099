/**
 * Computes how many more servers may fail before blocks stop, or before an election has no count. It is a pure
 * function of a *survey*: what one node knows of the servers, their links and the elections' keys.
 *
 * After some failures, the *main part* is the connected group of servers with the most votes. Blocks need a
 * quorum in it, and a count needs enough keys in it. A tolerance of k means that this holds after any k
 * failures, but not after some k + 1. A tolerance of -1 means that it does not hold now. An election's figure
 * ignores splits that need more failures than the blocks survive.
 *
 * All is computed twice: once as if every unknown were bad, and once as if it were good. If the two results
 * differ, the tolerance is unknown.
 *
 * The smallest set that splits a graph like this is hard to find (vertex integrity), so the search tries the
 * sets by size. If it reaches its limit, the two results stay apart.
 *
 * Remaining risk: a node's list of its links is not signed, so a dishonest node can make the figure too high.
 */

import { toHex } from '../../../core/base/bytes.ts'
import { quorum } from '../../../core/base/quorum.ts'
import type { Party } from '../../../core/ledger/types.ts'
import { MAX_FAILURE_SETS } from './limits.ts'

export interface SurveyedServer {
  /** The validator's name, or else the peer id. */
  readonly name: string
  /** Its present, former or future key as a validator, in hexadecimal. */
  readonly publicKey?: string
  /** Whether it is a validator of the next block. */
  readonly isSeated: boolean
  /** Whether it signs votes and decryptions. Only then does it certainly forward the others' votes. */
  readonly signs: 'yes' | 'no' | 'unknown'
  /** The positions of the earlier servers in the list to which it has no connection. */
  readonly unlinked: readonly number[]
  /** The positions of the earlier servers to which it may or may not have a connection. */
  readonly unsure: readonly number[]
}

export interface SurveyedKey {
  readonly name: string
  /** The position of the server that has the key. Absent if that server is unknown. */
  readonly server?: number
}

/** An unfinished election. Its count needs all `mandatory` keys, and `needed` of the `members`. */
export interface SurveyedElection {
  readonly uuid: string
  readonly name: string
  readonly mandatory: readonly SurveyedKey[]
  readonly members: readonly SurveyedKey[]
  readonly needed: number
}

export interface Survey {
  readonly servers: readonly SurveyedServer[]
  readonly elections: readonly SurveyedElection[]
}

export interface ToleranceBounds {
  /** So many more servers may certainly fail. -1 if it may be too late already. */
  readonly atLeast: number
  /** No more servers than this may fail. If it differs from `atLeast`, the tolerance is unknown. */
  readonly atMost: number
  /** The tolerance if all servers run and are connected to each other. */
  readonly full: number
}

/** The tolerance of the blocks, or of one count. */
export interface GoalTolerance extends ToleranceBounds {
  /** Whether it is certainly lower than the network's size allows. */
  readonly isLow: boolean
  /** The validators or trustees that certainly take no part. */
  readonly absent: readonly string[]
  /** The validators or trustees of which it is unknown whether they take part. */
  readonly unknown: readonly string[]
  /** If links limit the tolerance: the servers whose failure separates the `cutOff` from the `rest`. */
  readonly weakPoint?: {
    readonly servers: readonly string[]
    readonly cutOff: readonly string[]
    readonly rest: readonly string[]
  }
}

export interface CountTolerance extends GoalTolerance {
  readonly uuid: string
  readonly name: string
}

/** The bounds are the lowest of the blocks and of all counts. */
export interface Tolerance extends ToleranceBounds {
  readonly blocks: GoalTolerance
  /** The unfinished elections, the weakest first. */
  readonly counts: readonly CountTolerance[]
}

type Goal = Pick<SurveyedElection, 'mandatory' | 'members' | 'needed'>

/** A set of servers, with one bit for each position. */
type Servers = bigint

/** The network if all unknowns are good, or if all are bad. */
interface World {
  readonly isHopeful: boolean
  /** The servers that forward messages. */
  readonly all: Servers
  readonly links: readonly Servers[]
  readonly signing: Servers
  readonly voting: Servers
}

/** The lowest tolerance that a search has found for a goal, and the failures that split the network for it. */
interface Finding {
  readonly tolerance: number
  readonly split?: Servers
}

export function computeTolerance({ servers, elections }: Survey): Tolerance {
  const blocksGoal = defineBlocksGoal(servers)
  const goals = [blocksGoal, ...elections]
  const [bad, good] = [buildWorld(servers, false), buildWorld(servers, true)]
  const [worst, best] = [searchFailures(bad, goals), searchFailures(good, goals)]
  const [badPart, goodPart] = [findMainPart(bad, bad.all), findMainPart(good, good.all)]
  const fullOfBlocks = fullToleranceOf(blocksGoal)

  const assess = (goal: Goal, index: number): GoalTolerance => {
    const { tolerance: atMost = -1, split } = best[index] ?? {}
    const full = fullToleranceOf(goal)
    const keys = [...goal.mandatory, ...goal.members]
    const possible = keys.filter((key) => isKeyIn(good, goodPart, key))
    const assessed = {
      atLeast: Math.min(worst[index]?.tolerance ?? -1, atMost),
      atMost,
      full,
      isLow: atMost < Math.min(full, fullOfBlocks),
      absent: keys.filter((key) => !possible.includes(key)).map(({ name }) => name),
      unknown: possible.filter((key) => !isKeyIn(bad, badPart, key)).map(({ name }) => name),
    }
    if (split === undefined) return assessed

    const rest = findMainPart(good, goodPart & ~split)
    const nameAll = (set: Servers): readonly string[] => listPositions(set).map((i) => servers[i]?.name ?? '')
    const cutOff = nameAll(goodPart & ~split & ~rest)
    return { ...assessed, weakPoint: { servers: nameAll(split), cutOff, rest: nameAll(rest) } }
  }

  const blocks = assess(blocksGoal, 0)
  const counts = elections
    .map((election, index) => ({ uuid: election.uuid, name: election.name, ...assess(election, index + 1) }))
    .sort((a, b) => Number(b.isLow) - Number(a.isLow) || a.atMost - b.atMost || a.atLeast - b.atLeast)
  const lowest = (bound: keyof ToleranceBounds): number =>
    counts.reduce((low, count) => Math.min(low, count[bound]), blocks[bound])
  return { atLeast: lowest('atLeast'), atMost: lowest('atMost'), full: lowest('full'), blocks, counts }
}

/** Whether blocks certainly go on without a server. */
export function canSpareForBlocks(servers: readonly SurveyedServer[], server: number): boolean {
  const world = buildWorld(servers, false)
  const part = findMainPart(world, world.all & ~bitOf(server))
  return countSpareKeys(world, part, defineBlocksGoal(servers)) >= 0
}

/** Lists the elections that may have no count without a server, because of its key or its links. */
export function listDependentElections(
  { servers, elections }: Survey,
  server: number,
): readonly SurveyedElection[] {
  const views = [buildWorld(servers, false), buildWorld(servers, true)].map((world) => ({
    world,
    before: findMainPart(world, world.all),
    after: findMainPart(world, world.all & ~bitOf(server)),
  }))
  return elections.filter((election) => {
    const hasKey = [...election.mandatory, ...election.members].some((key) => key.server === server)
    return views.some(
      ({ world, before, after }) =>
        countSpareKeys(world, after, election) < 0 &&
        (hasKey || countSpareKeys(world, before, election) >= 0),
    )
  })
}

/**
 * Gives the seats to other validators. One that is not surveyed gets a server, which is linked to the
 * validators that take part. `signs` says whether to count on it.
 */
export function reseatServers(
  servers: readonly SurveyedServer[],
  validators: readonly Party[],
  signs: SurveyedServer['signs'],
): readonly SurveyedServer[] {
  const keys = validators.map(({ publicKey }) => toHex(publicKey))
  const reseated = servers.map((server) => ({ ...server, isSeated: keys.includes(server.publicKey ?? '') }))
  const newcomers = validators.filter((_, i) => servers.every(({ publicKey }) => publicKey !== keys[i]))

  const listOutside = (world: World): readonly number[] =>
    listPositions((bitOf(servers.length) - 1n) & ~(findMainPart(world, world.all) & world.voting))
  const unlinked = listOutside(buildWorld(servers, true))
  const unsure = listOutside(buildWorld(servers, false)).filter((position) => !unlinked.includes(position))
  return [...reseated, ...newcomers.map(({ name }) => ({ name, isSeated: true, signs, unlinked, unsure }))]
}

function defineBlocksGoal(servers: readonly SurveyedServer[]): Goal {
  const members = servers.flatMap(({ name, isSeated }, server) => (isSeated ? [{ name, server }] : []))
  return { mandatory: [], members, needed: quorum(members.length) }
}

function fullToleranceOf({ mandatory, members, needed }: Goal): number {
  return mandatory.length > 0 ? 0 : members.length - needed
}

function buildWorld(servers: readonly SurveyedServer[], isHopeful: boolean): World {
  const missing = servers.map(
    ({ unlinked, unsure }) => new Set(isHopeful ? unlinked : [...unlinked, ...unsure]),
  )
  const select = (isIn: (server: SurveyedServer, position: number) => boolean): Servers =>
    servers.reduce((set, server, position) => (isIn(server, position) ? set | bitOf(position) : set), 0n)

  const links = servers.map((_, a) => select((_, b) => a !== b && !missing[a]?.has(b) && !missing[b]?.has(a)))
  const signing = select(({ signs }) => signs === 'yes' || (isHopeful && signs === 'unknown'))
  const all = isHopeful ? select(() => true) : signing
  return { isHopeful, all, links, signing, voting: signing & select(({ isSeated }) => isSeated) }
}

/** Finds the tolerance of each goal. The first goal is that of the blocks. */
function searchFailures(world: World, goals: readonly Goal[]): readonly Finding[] {
  const main = findMainPart(world, world.all)
  const candidates = listPositions(main)
  let findings: readonly Finding[] = goals.map((goal) => ({ tolerance: countSpareKeys(world, main, goal) }))
  const triedParts = new Set<Servers>()
  let tried = 0

  for (let size = countSharedNeighbours(world, main, goals); size <= (findings[0]?.tolerance ?? 0); size++)
    for (const split of chooseSets(candidates, size)) {
      if (++tried > MAX_FAILURE_SETS)
        return world.isHopeful
          ? findings
          : findings.map(({ tolerance }) => ({ tolerance: Math.min(tolerance, size - 1) }))

      const part = findMainPart(world, main & ~split)
      if (part === (main & ~split) || triedParts.has(part)) continue
      triedParts.add(part)
      findings = goals.map((goal, index) => {
        const tolerance = size + countSpareKeys(world, part, goal)
        const known = findings[index]
        return known !== undefined && known.tolerance <= tolerance ? known : { tolerance, split }
      })
    }
  return findings
}

/** Counts the keys that a goal can lose in a connected part. Returns -1 if it lacks keys there. */
function countSpareKeys(world: World, part: Servers, { mandatory, members, needed }: Goal): number {
  const spare = members.filter((key) => isKeyIn(world, part, key)).length - needed
  if (spare < 0 || !mandatory.every((key) => isKeyIn(world, part, key))) return -1
  return mandatory.length > 0 ? 0 : spare
}

function isKeyIn(world: World, part: Servers, { server }: SurveyedKey): boolean {
  return server === undefined ? world.isHopeful : (part & world.signing & bitOf(server)) !== 0n
}

/**
 * Returns the fewest neighbours that two unlinked holders of keys share, but at least 1. Fewer failures
 * separate no two of them. So a full mesh needs no search.
 */
function countSharedNeighbours({ links }: World, part: Servers, goals: readonly Goal[]): number {
  const holding = new Set(
    goals.flatMap((goal) => [...goal.mandatory, ...goal.members].map((key) => key.server)),
  )
  const holders = listPositions(part).filter((server) => holding.has(server))

  let fewest = Number.POSITIVE_INFINITY
  for (const a of holders)
    for (const b of holders) {
      const [ofA = 0n, ofB = 0n] = [links[a], links[b]]
      if (a < b && (ofA & bitOf(b)) === 0n) fewest = Math.min(fewest, countServers(ofA & ofB))
    }
  return Math.max(1, fewest)
}

/** Finds the connected part of the running servers that has the most votes, and then the most servers. */
function findMainPart({ links, voting }: World, running: Servers): Servers {
  const weigh = (part: Servers): number => countServers(part & voting) * links.length + countServers(part)
  let main = 0n
  for (let left = running; left !== 0n;) {
    let part = left & -left
    for (let open = part; open !== 0n && part !== left;) {
      const next = open & -open
      const reached = (links[next.toString(2).length - 1] ?? 0n) & left & ~part
      part |= reached
      open = (open & ~next) | reached
    }
    if (main === 0n || weigh(part) > weigh(main)) main = part
    left &= ~part
  }
  return main
}

function* chooseSets(positions: readonly number[], size: number): Generator<Servers> {
  if (size === 0) return yield 0n
  for (const [index, position] of positions.slice(0, Math.max(0, positions.length - size + 1)).entries())
    for (const others of chooseSets(positions.slice(index + 1), size - 1)) yield others | bitOf(position)
}

function bitOf(position: number): Servers {
  return 1n << BigInt(position)
}

function listPositions(set: Servers): readonly number[] {
  return [...set.toString(2)].reverse().flatMap((digit, position) => (digit === '1' ? [position] : []))
}

function countServers(set: Servers): number {
  return set.toString(2).replaceAll('0', '').length
}
