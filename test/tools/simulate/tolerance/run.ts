/**
 * Checks that the failure tolerance is true. A run arranges a network, reads the figure at every node, and then
 * really stops nodes. If a node says "at least k", blocks and the count must go on after k failures. If it
 * says "at most k", some k + 1 failures must stop one of them.
 *
 * The run picks its failures from a plain model of what it has arranged: the most harmful ones, and some at
 * random. Only the nodes' blocks and tallies decide. An election is counted once, so the count is tried
 * only with the most harmful failures.
 */
import { choose, createDice } from '../dice.ts'
import type { JudgedSeed, SeedTask } from '../workers.ts'
import type { WriteLine } from '../world/trace.ts'
import { arrangeWorld, type ToleranceWorld } from './world.ts'

export interface ToleranceOutcome extends JudgedSeed {
  /** What kind of network and answer the run had. */
  readonly notes: readonly string[]
}

/** How long the nodes get to find a stopped validator silent, while they make blocks and during a rest. */
const SETTLE_MS = { awake: 16_000, resting: 56_000 }
/** How long blocks or a count may take. With three proposers down in a row, rounds take 15 s. */
const PROGRESS_MS = 180_000
/** How long nothing must happen to count as stopped. */
const STANDSTILL_MS = 30_000

class Violation extends Error {}

export async function runTolerance({ seed }: SeedTask, write?: WriteLine): Promise<ToleranceOutcome> {
  const dice = createDice(`tolerance ${seed}`)
  const world = await arrangeWorld(dice)
  const { network, seated, trustees, threshold, cuts } = world
  write?.(JSON.stringify({ seated, trustees, threshold, cuts, running: world.running }))
  const isResting = [...network.running.values()].some(({ node }) => node.isResting())
  await network.run(isResting ? SETTLE_MS.resting : SETTLE_MS.awake)

  const reports = world.running.map((index) => network.running.get(index)!.node.diagnostics().tolerance!)
  for (const { text, weakPoints, unknowns } of reports) write?.([text, ...weakPoints, ...unknowns].join(' '))
  const atLeast = Math.max(...reports.map((report) => report.atLeast))
  const atMost = Math.min(...reports.map((report) => report.atMost))
  const known = reports.filter((report) => report.atLeast === report.atMost).length
  const notes = [
    `${seated.length} validators`.padStart(13),
    `known to ${known === reports.length ? 'all' : known > 0 ? 'some' : 'no'} nodes`,
    atLeast === atMost ? `tolerance ${atLeast}` : 'tolerance unknown',
    ...(isResting ? ['a rest'] : []),
    ...(reports.some(({ blocks }) => blocks.weakPoint) ? ['a weak link'] : []),
    ...(trustees.some((index) => !seated.includes(index)) ? ['a former trustee'] : []),
  ]

  try {
    if (atLeast > atMost) throw new Violation(`one node says at least ${atLeast}, another at most ${atMost}`)
    for (const [i, { atLeast, atMost }] of reports.entries())
      if (atLeast < atMost && seesAll(world, world.running[i]!))
        throw new Violation(`node ${world.running[i]} could know, but says ${atLeast} to ${atMost}`)

    const stoppable = world.running.filter((_, i) => reports[i]?.stopHarms.length === 0)
    const harmless = [
      choose(dice, world.running, atLeast),
      ...choose(dice, stoppable, 1).map((index) => [index]),
    ]
    if (atLeast >= 0) for (const failures of harmless) await requireBlocks(world, failures, write)

    const worst = atLeast >= 0 ? findWorstFailures(world, atLeast) : undefined
    await tryCount(world, findWorstFailures(world, atMost + 1), worst, write)
    return { seed, violation: undefined, notes }
  } catch (error) {
    if (!(error instanceof Violation)) throw error
    return { seed, violation: { checker: 'true-tolerance', detail: error.message }, notes }
  } finally {
    await network.stopAll()
  }
}

/** Whether a quorum runs, and each running node is a neighbour of this one or of a validator beside it. */
function seesAll({ running, seated, cuts }: ToleranceWorld, index: number): boolean {
  const isLinked = (a: number, b: number): boolean =>
    a === b || !cuts.some((cut) => cut.includes(a) && cut.includes(b))
  const validators = running.filter((other) => seated.includes(other))
  const tellers = [index, ...validators.filter((other) => isLinked(index, other))]
  return (
    validators.length >= quorumOf(seated) &&
    running.every((far) => tellers.some((near) => isLinked(near, far)))
  )
}

function quorumOf({ length }: readonly number[]): number {
  return Math.floor((length + Math.floor((length - 1) / 3)) / 2) + 1
}

/** Tries all sets of this size on the model. Returns one that leaves the fewest spare votes or keys. */
function findWorstFailures(world: ToleranceWorld, size: number): readonly number[] {
  const { running, seated, trustees, threshold, cuts } = world
  const quorum = quorumOf(seated)
  const isCut = (a: number, b: number): boolean => cuts.some((cut) => cut.includes(a) && cut.includes(b))
  const countSpare = (left: readonly number[], first: number): number => {
    const group = new Set([first])
    for (const a of group) for (const b of left) if (!isCut(a, b)) group.add(b)
    const count = (nodes: readonly number[]): number => nodes.filter((index) => group.has(index)).length
    return Math.min(count(seated) - quorum, count(trustees) - threshold)
  }

  let worst = { failures: [] as readonly number[], spare: Infinity }
  for (let bits = 0; bits < 2 ** running.length; bits++) {
    const failures = running.filter((_, i) => bits & (1 << i))
    if (failures.length !== size) continue
    const left = running.filter((index) => !failures.includes(index))
    const spare = Math.max(-seated.length, ...left.map((first) => countSpare(left, first)))
    if (spare < worst.spare) worst = { failures, spare }
  }
  return worst.failures
}

function topHeightOf({ network, running }: ToleranceWorld): number {
  return Math.max(0, ...running.map((index) => network.height(index)))
}

async function requireBlocks(
  world: ToleranceWorld,
  failures: readonly number[],
  write?: WriteLine,
): Promise<void> {
  write?.(`blocks must go on without ${JSON.stringify(failures)}`)
  for (const index of failures) await world.network.stop(index)
  const height = topHeightOf(world)
  // A step of the clocks ends a rest.
  world.network.clock.jump(1000)
  if (!(await world.happensWithin(() => topHeightOf(world) >= height + 2, PROGRESS_MS)))
    throw new Violation(`no blocks without ${JSON.stringify(failures)}`)
  for (const index of failures) await world.start(index)
}

/**
 * Closes the election while the `fatal` nodes are down: it must get no count. Then only the `harmless` ones
 * are down, and the count must come. No time passes in between.
 */
async function tryCount(
  world: ToleranceWorld,
  fatal: readonly number[],
  harmless: readonly number[] | undefined,
  write?: WriteLine,
): Promise<void> {
  const { network } = world
  write?.(`no count must come without ${JSON.stringify(fatal)}, but one without ${JSON.stringify(harmless)}`)
  for (const index of fatal) await network.stop(index)
  network.clock.jump(world.closesAt - network.clock.now() + 1000)
  if (await world.isCountedWithin(STANDSTILL_MS))
    throw new Violation(`blocks and count go on without ${JSON.stringify(fatal)}`)
  if (harmless === undefined) return

  for (const index of harmless) if (!fatal.includes(index)) await network.stop(index)
  for (const index of fatal) if (!harmless.includes(index)) await world.start(index)
  if (!(await world.isCountedWithin(PROGRESS_MS)))
    throw new Violation(`no count without ${JSON.stringify(harmless)}`)
}
