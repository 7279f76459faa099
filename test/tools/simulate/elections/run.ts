/**
 * One run: the parties act, a block becomes final, the checkers judge it, and time passes, until the
 * elections have ended.
 */

import { restsUntil } from '../../../../core/ledger/blocks/idle.ts'
import { awaitedTrustees } from '../../../../core/ledger/dkg/ceremony.ts'
import { MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '../../../../core/ledger/limits.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import { awaitsCount, hasEnded, hasResult, statusOf } from '../../../../core/ledger/record/status.ts'
import { protocolVersionAt } from '../../../../core/ledger/state/state.ts'
import type { Clock } from '../../../../node/system/time/clock.ts'
import { withMemoized } from '../../../support/basics/memoized-arithmetic.ts'
import { ALWAYS_REVIEWING } from '../../../support/ledger/review-builders.ts'
import { createDice } from '../dice.ts'
import { processClock, VirtualClock } from '../world/clock.ts'
import type { WriteLine } from '../world/trace.ts'
import { CHECKERS, DISPOSAL_CHECKERS, SECRECY_CHECKERS } from './checkers/index.ts'
import { occurredIn } from './occurred.ts'
import { heldContests, startAdministrator } from './parties/administrator.ts'
import { startChanges } from './parties/changes.ts'
import { playDisposal } from './parties/disposal.ts'
import { startEnding, struckIn } from './parties/ending.ts'
import { startOperator } from './parties/operator.ts'
import { startRegistrars } from './parties/registrars.ts'
import { startReturnCodes } from './parties/return-codes.ts'
import { startTrusteeOperators } from './parties/trustee-operators.ts'
import { startTrustees } from './parties/trustees.ts'
import { startValidators } from './parties/validators.ts'
import { startVoters } from './parties/voters.ts'
import { planOf } from './plan.ts'
import { TRICKS } from './tricks/index.ts'
import type { ElectionChecker, ElectionRunOutcome, Final, SimulatedContest } from './types.ts'
import { COUNT_MS, genesisOf, WAITING_MS } from './world/cast.ts'
import { contestsOf, exchangesIn } from './world/contests.ts'
import { electionsIn, openSite } from './world/site.ts'
import { ElectionWorld } from './world/world.ts'

/** A party's dice follow from its position. Add a new party at the end, so that seeds keep their meaning. */
const PARTIES = [
  startAdministrator,
  startValidators,
  startRegistrars,
  startTrustees,
  startVoters,
  startChanges,
  startOperator,
  startReturnCodes,
  startEnding,
  startTrusteeOperators,
]

/** How long a block takes while honest parties are at work. */
const BUSY_MS = 1000
/**
 * After so many blocks in which no honest party has anything to do, time jumps to the next opening or
 * closing.
 */
const IDLE_BLOCKS = 2
/** How long after the last ballot a rest can begin. */
const QUIET_MS = 120_000
/** A block so long before a closing keeps the jump to the closing from being a standstill. */
const LAST_JUMP_MS = 20_000
/** How long after its latest closing a run waits for an election that is closed. */
const MAX_CLOSED_MS = 1_800_000

/** One in so many seeds ends with a disposal, which takes about 70 more blocks. */
const DISPOSAL_EVERY = 5

export interface ElectionRunOptions {
  readonly seed: number
  /** A trick that the run must have, and perhaps a protocol version. */
  readonly profile?: string | undefined
  readonly write?: WriteLine | undefined
  /** Sees the world at the end of a run without a violation. */
  readonly inspect?: (world: ElectionWorld) => Promise<void>
}

export function runElection({
  seed,
  profile,
  write,
  inspect,
}: ElectionRunOptions): Promise<ElectionRunOutcome> {
  return withMemoized(async () => {
    const plan = planOf(seed, profile)
    const genesis = genesisOf(plan.upgrades ? plan.version - 1 : plan.version)
    const time = new VirtualClock(genesis.time + 1)
    const clock: Clock = {
      ...processClock(
        time,
        () => 0,
        () => false,
      ),
      pause: async () => undefined,
    }
    const dice = createDice(`election ${seed}, world`)
    const site = await openSite(
      genesis,
      clock,
      (error) => world.crash(error),
      plan.isReviewed ? ALWAYS_REVIEWING : undefined,
    )
    const changes = Object.assign({}, ...plan.tricks.map(({ name }) => TRICKS[name]!.draft))
    const contests = contestsOf(plan, changes, site.networkId, dice.fork('contests'))
    const world: ElectionWorld = new ElectionWorld(plan, { site, clock, contests, write })
    world.note(JSON.stringify({ ...plan, faulty: [...plan.faulty.values()] }))
    const tried = new Set<string>()
    for (const { name, role } of plan.tricks) {
      const party = plan.faulty.get(role)!
      const scene = { world, party, dice: dice.fork(`${name} ${role}`), tried: () => void tried.add(name) }
      world.addPlay(party, TRICKS[name]!.play(scene))
    }
    const checkers = checkersOf(world)
    await hold(world, time, [...checkers.values()]).catch((error: unknown) => world.crash(error))
    if (world.violation === undefined) await inspect?.(world)
    if (world.violation === undefined && seed % DISPOSAL_EVERY === 0 && !plan.faulty.has('quorum'))
      await dispose(
        world,
        time,
        DISPOSAL_CHECKERS.map((name) => checkers.get(name)!),
      ).catch((error: unknown) => world.crash(error))
    const occurred = occurredIn(world, [...tried])
    return { seed, hash: world.traceHash(), violation: world.violation, blocks: world.height, occurred }
  })
}

async function hold(
  world: ElectionWorld,
  time: VirtualClock,
  checkers: readonly ElectionChecker[],
): Promise<void> {
  const dice = createDice(`election ${world.plan.seed}, parties`)
  world.onAct = (act) => {
    for (const checker of checkers) checker.act?.(act)
  }
  world.onAnswer = (transaction, code) => {
    for (const checker of checkers) checker.answer?.(transaction, code, time.now())
  }
  world.onGlance = (glance) => {
    for (const checker of checkers) checker.glance?.(glance)
  }
  const steps = PARTIES.flatMap((start, i) => start(world, dice.fork(`${i}`)) ?? [])
  const settle = (): Promise<void> => time.run(time.now())
  await settle()
  let last: Final
  do {
    last = await finalise(world)
    for (const checker of checkers) await checker.block?.(last)
    world.wake()
    // Steps may wait for files. All other work comes to rest first, so that the order never depends on the
    // machine.
    for (const step of [...steps, ...world.plays.flatMap((play) => play.step ?? [])]) {
      await settle()
      await step()
    }
    await settle()
    await time.run(Math.max(nextBlockTime(world), world.stillUntil))
  } while (world.violation === undefined && !isOver(world))
  if (world.violation === undefined) for (const checker of checkers) await checker.end?.(last)
}

/** Goes on after the end. The faulty parties have stopped their tricks, and the other checkers have judged. */
async function dispose(
  world: ElectionWorld,
  time: VirtualClock,
  checkers: readonly ElectionChecker[],
): Promise<void> {
  world.endElections()
  for await (const waitMs of playDisposal(world, createDice(`election ${world.plan.seed}, disposal`))) {
    await time.run(time.now() + waitMs)
    const last = await finalise(world)
    for (const checker of checkers) await checker.block?.(last)
    if (world.violation !== undefined) return
    world.wake()
  }
  // Loading compares the state root.
  await world.site.load()
}

function checkersOf(world: ElectionWorld): ReadonlyMap<string, ElectionChecker> {
  const names = world.plan.faulty.has('quorum') ? SECRECY_CHECKERS : Object.keys(CHECKERS)
  return new Map(
    names.map((name) => [
      name,
      CHECKERS[name]!({ truth: world, ask: world.site.ask, fail: (detail) => world.fail(name, detail) }),
    ]),
  )
}

async function finalise(world: ElectionWorld): Promise<Final> {
  const { site, clock, plays } = world
  let candidates = site.node.mempool.selectBlockTransactions(MAX_BLOCK_TRANSACTIONS, MAX_BLOCK_BYTES)
  for (const play of plays) candidates = play.proposes?.(candidates) ?? candidates
  const time = clock.now()
  const followsRest = time === restsUntil(world.state)
  const struckBefore = new Map(wantedIn(world).map(({ record }) => [record.draft.uuid, struckIn(record)]))
  const transactions = await site.extend(candidates, time)
  const { state, height } = world
  const elections = electionsIn(state)
  for (const { record } of elections)
    if (awaitsCount(record) && struckIn(record) > (struckBefore.get(record.draft.uuid) ?? 0))
      world.lateStrikes.add(record.draft.uuid)
  const taken = transactions
    .slice(0, 20)
    .map(({ transaction, id }) => `${transaction.kind} ${id.slice(0, 8)}`)
  const phases = elections
    .slice(0, 6)
    .map(({ record }) => record.reason ?? record.ending?.awaits ?? statusOf(record))
  world.note(
    `block ${height} ${Buffer.from(state.head.id).toString('hex', 0, 8)} [${taken.join(', ')}]`,
    phases.join(),
  )
  return { height, time, followsRest, version: protocolVersionAt(state, height), transactions, elections }
}

/** The elections that people want, and their exchanges. */
function wantedIn(world: ElectionWorld) {
  return world.contests
    .flatMap((contest) => [...exchangesIn(contest), contest.draft])
    .flatMap(({ uuid }) => world.election(uuid) ?? [])
}

function nextBlockTime(world: ElectionWorld): number {
  const now = world.clock.now()
  if (world.idleBlocks < IDLE_BLOCKS) return now + BUSY_MS
  const live = wantedIn(world).filter(({ record }) => !hasEnded(record))
  // The deadline of a closed election only comes nearer while the network runs.
  const isWaiting = live.some(
    ({ record, ceremony }) =>
      record.phase === 'sorting' ||
      (record.ending?.awaits ?? 'voting') !== 'voting' ||
      awaitedTrustees(record, ceremony).length > 0,
  )
  const avoidsStandstill = world.plan.hasEndings && world.plan.seed % 5 > 0
  const moments = live
    .flatMap(({ record }) => [
      record.draft.opensAt,
      avoidsStandstill && record.phase === 'open' ? closingOf(record) - LAST_JUMP_MS : 0,
      closingOf(record),
      record.course?.heldUntil ?? 0,
    ])
    .filter((at) => at > now)
  if (moments.length === 0) return now + WAITING_MS
  const isOpen = live.some(({ record }) => record.phase === 'open')
  if (world.plan.hasRests && isOpen) moments.push(restsUntil(world.state) ?? now + QUIET_MS)
  return Math.min(...moments, isWaiting ? now + WAITING_MS : Number.POSITIVE_INFINITY)
}

function isOver(world: ElectionWorld): boolean {
  if (world.isCutShort) return true
  const held = heldContests(world)
  const areAllEnded = held.every(({ draft }) => hasEnded(world.record(draft.uuid)))
  if (areAllEnded && world.isUnderAttack && world.idleBlocks > IDLE_BLOCKS) return true
  return held.every((contest) => world.clock.now() > lastMomentOf(world, contest))
}

/** Returns the time by which an election must have ended. */
function lastMomentOf(world: ElectionWorld, { draft, provisions }: SimulatedContest): number {
  const closing = provisions.closing?.latest ?? draft.closesAt
  const record = world.record(draft.uuid)
  if (record?.ending === undefined) return closing + COUNT_MS
  const { begunAt = 0, failsAt = 0 } = record.ending.count ?? {}
  const from = Math.max(closing, record.course?.heldUntil ?? 0, begunAt, provisions.countMs ? failsAt : 0)
  // A late result still leaves time for its declaration.
  return Math.min(from, closing + MAX_CLOSED_MS) + (hasResult(record) ? 2 : 1) * COUNT_MS
}
