/**
 * One run: a seed becomes a plan, the plan a world, and checkers watch what happens. First the safety phase,
 * with faults; then `healed`, and within a stated time everything must become final. The first broken promise
 * ends the run.
 *
 * The bound of the liveness phase, `livenessMs`: how long a start waits for the others, and catching up; what
 * was offered in vain is offered again (gossip, then the trustees); then rounds of the longest timeout: two
 * until all are in one round, and for each of the heights that are needed in a row one round for each
 * adversary and one more. It is a bound, not an expectation.
 */

import { START_WAIT_MS, STATUS_INTERVAL_MS } from '../../../node/block-sync/limits.ts'
import { maxProposalAgeMs } from '../../../node/consensus/block-times.ts'
import { MAX_CLOCK_LEAD_MS } from '../../../node/consensus/limits.ts'
import { REPUBLISH_AFTER_MS } from '../../../node/gossip/limits.ts'
import { TRUSTEE_RETRY_MS } from '../../../node/safety/limits.ts'
import { memoizeSignatures } from '../../support/consensus/memoized-signatures.ts'
import { validatorKey } from '../../support/node/node-network.ts'
import { Bench } from './bench.ts'
import { Goals } from './goals.ts'
import { createPlan, MAX_SKEW_MS, type SimulationPlan } from './plan.ts'
import type {
  AdversaryKind,
  CreateSimulationChecker,
  Happening,
  SimulationFacts,
  SimulationViolation,
} from './types.ts'
import { VirtualClock } from './world/clock.ts'
import { credentialsByTicket } from './world/exchange.ts'
import { areTallied, type DecidedChanges, decidedBy, type EndedHead, headOf } from './world/heads.ts'
import { hermetic } from './world/hermetic.ts'
import type { Happened } from './world/machine.ts'
import { type PreparedWorld, type Prospect, prepared, TIMING } from './world/prepared.ts'
import { createTally, type FaultCounts } from './world/tally.ts'
import { SimulationTrace, type WriteLine } from './world/trace.ts'
import { SimulatedWorld } from './world/world.ts'

export interface SimulationOptions {
  readonly seed: number
  /** Instead of the one that the seed takes. */
  readonly profile?: string | undefined
  readonly checkers: Readonly<Record<string, CreateSimulationChecker>>
  readonly adversaries: Readonly<Record<string, AdversaryKind>>
  /** Gets the trace as lines. */
  readonly write?: WriteLine | undefined
}

/** What came of a run. */
export interface SimulationOutcome {
  readonly seed: number
  readonly profile: string
  readonly n: number
  readonly hash: string
  /** `atMs` counts from the beginning of the run. */
  readonly violation: SimulationViolation | undefined
  /** Blocks that became final above the prepared chain. */
  readonly heights: number
  readonly ballots: number
  /** Of the validators, in a run in which they change. */
  readonly changes: DecidedChanges
  readonly faults: FaultCounts
  readonly rules: Readonly<Record<string, number>>
  readonly adversaries: readonly string[]
  /**
   * How long it took, after faults ended, until everything was final; undefined where it did not come to
   * that.
   */
  readonly livenessMs: number | undefined
  /** Whether the election was tallied in the run. */
  readonly isTallied: boolean
}

/**
 * How long catching up takes at most when nothing is lost: a poll, requests for a few dozen blocks, a wait
 * for a peer that gives nothing.
 */
const CATCH_UP_MS: number = 2 * STATUS_INTERVAL_MS
/**
 * Heights in a row that the slowest goal needs: the decryptions after the closing, and a block that shows
 * them.
 */
const NEEDED_HEIGHTS = 3
/** Further heights with tickets: two shuffles, two decryptions, and a block that sorts the ballots. */
const TICKET_HEIGHTS = 5
/**
 * The longest pause before a lost ballot is sent again: pauses double, and faults last for less than the
 * first two.
 */
const LOST_BALLOT_MS: number = 4 * REPUBLISH_AFTER_MS
/** How often it is looked whether the goals are reached. */
const LOOK_EVERY_MS = 100

/** `hasTickets`: trustees open tickets before the count. */
export function livenessBound(adversaries: number, hasTickets = false): number {
  const rounds = 2 + (NEEDED_HEIGHTS + (hasTickets ? TICKET_HEIGHTS : 0)) * (adversaries + 1)
  return START_WAIT_MS + CATCH_UP_MS + LOST_BALLOT_MS + TRUSTEE_RETRY_MS + rounds * TIMING.roundTimeoutCapMs
}

/** Runs a seed. */
export async function run(options: SimulationOptions): Promise<SimulationOutcome> {
  memoizeSignatures()
  const plan = createPlan(options.seed, options.profile, options.adversaries)
  const ground = await prepared(plan.n, prospectOf(plan))
  const facts = factsOf(plan, ground)
  const clock = new VirtualClock(ground.draft.closesAt - plan.closesAfterMs)
  const startMs = clock.now()
  const trace = new SimulationTrace(startMs, options.write)
  const tally = createTally()
  const goals: Goals = new Goals(facts, () => areTallied(world.correct(), facts.election.uuid))
  const bench = new Bench(options.checkers, facts, clock)
  const tell = (happened: Happened): void => {
    if (bench.isOver) return
    const happening = { atMs: clock.now(), ...happened } as Happening
    trace.happening(happening)
    goals.observe(happening)
    bench.observe(happening)
  }
  const world: SimulatedWorld = await SimulatedWorld.create({
    plan,
    prepared: ground,
    clock,
    trace,
    tally,
    kinds: options.adversaries,
    tell,
  })
  trace.fault(clock.now(), describe(plan))
  const heads = async (): Promise<readonly EndedHead[]> => {
    const all = world.correct().map((machine) => headOf(machine, facts.election.uuid, ground.credentials))
    // A node that has restarted since the count loads the election's lists, and pauses meanwhile.
    await clock.run(clock.now(), () => true)
    return (await Promise.all(all)).flatMap((head) => head ?? [])
  }
  await bench.guard(() =>
    hermetic(async () => {
      const isOver = (): boolean => bench.isOver
      world.begin()
      await clock.run(clock.now() + plan.safetyMs, isOver)
      tell({ type: 'healed' })
      world.heal()
      while (!isOver() && !goals.areReached(clock.now()) && clock.now() <= goals.deadlineMs) {
        await clock.run(clock.now() + LOOK_EVERY_MS, isOver)
      }
      tell({ type: 'ended', heads: await heads() })
    }),
  )
  const isTallied = world.correct().some((machine) => areTallied([machine], facts.election.uuid))
  const changes = decidedBy(world.correct(), ground.governance.decisions)
  world.end()
  return {
    seed: plan.seed,
    profile: plan.profile,
    n: plan.n,
    hash: trace.end(),
    violation: bench.violation && { ...bench.violation, atMs: bench.violation.atMs - startMs },
    heights: goals.height - ground.startHeight,
    ballots: tally.ballots,
    changes,
    faults: tally.faults,
    rules: Object.fromEntries(tally.rules),
    adversaries: [...new Set(plan.adversaries.values())],
    livenessMs: goals.reachedAfterMs,
    isTallied,
  }
}

function prospectOf({ old, isChanging, isOnPaper, isResting, hasAbsences }: SimulationPlan): Prospect {
  if (hasAbsences === true) return 'absences'
  if (isResting === true) return 'rests'
  if (isOnPaper === true) return 'paper'
  if (isChanging === true) return 'changes'
  return old === undefined ? 'nothing' : 'upgrade'
}

function factsOf(plan: SimulationPlan, ground: PreparedWorld): SimulationFacts {
  const { draft } = ground
  const indices = new Set(plan.seats.flatMap(({ index }) => index ?? []))
  return {
    n: plan.n,
    seats: plan.seats,
    networkId: ground.networkId,
    validatorKeys: [...indices].map(validatorKey),
    governance: ground.governance,
    startHeight: ground.startHeight,
    startId: ground.startId,
    startTime: ground.startTime,
    version: ground.version,
    ...(ground.upgradeFrom === undefined ? {} : { upgradeFrom: ground.upgradeFrom }),
    ...(plan.isOnPaper && {
      tickets: { credentials: credentialsByTicket(), threshold: draft.registrarThreshold },
    }),
    election: {
      uuid: draft.uuid,
      opensAt: draft.opensAt,
      closesAt: draft.closesAt,
      answers: draft.questions[0]!.answers.length,
    },
    maxLeadMs: MAX_CLOCK_LEAD_MS,
    maxSkewMs: MAX_SKEW_MS,
    maxDelayMs: maxProposalAgeMs,
    livenessMs: livenessBound(plan.adversaries.size, plan.isOnPaper),
    timing: ground.genesis.parameters,
    hasSoundNetwork: plan.hasAbsences === true,
    hasKnownPeers: plan.hasKnownPeers === true,
  }
}

function describe({ events: _, adversaries, skewsMs, ...plan }: SimulationPlan): string {
  return JSON.stringify({ ...plan, adversaries: [...adversaries], skewsMs: [...skewsMs] })
}
