/**
 * One run: the parties act, a block becomes final, the checkers judge it, and time passes, until the
 * elections have ended.
 */
import {
  awaitedTrustees,
  closingOf,
  type ElectionRecord,
  MAX_BLOCK_BYTES,
  MAX_BLOCK_TRANSACTIONS,
  protocolVersionAt,
  restsUntil,
} from '../../../core/ledger/index.ts'
import type { Clock } from '../../../node/index.ts'
import { ALWAYS_REVIEWING } from '../../support/ledger/review-builders.ts'
import { createDice } from '../dice.ts'
import { processClock, VirtualClock } from '../world/clock.ts'
import type { WriteLine } from '../world/trace.ts'
import { CHECKERS, SECRECY_CHECKERS } from './checkers/index.ts'
import { startAdministrator } from './parties/administrator.ts'
import { startChanges } from './parties/changes.ts'
import { startOperator } from './parties/operator.ts'
import { startRegistrars } from './parties/registrars.ts'
import { startReturnCodes } from './parties/return-codes.ts'
import { startTrustees } from './parties/trustees.ts'
import { startValidators } from './parties/validators.ts'
import { startVoters } from './parties/voters.ts'
import { planOf } from './plan.ts'
import { TRICKS } from './tricks/index.ts'
import type { Checker, Final, Outcome, Plan } from './types.ts'
import { genesisOf, VERSION, WAITING_MS } from './world/cast.ts'
import { contestsOf, exchangesIn } from './world/contests.ts'
import { withRemembered } from './world/remembered.ts'
import { electionsIn, openSite } from './world/site.ts'
import { World } from './world/world.ts'

const PARTIES = [
  startAdministrator,
  startValidators,
  startRegistrars,
  startTrustees,
  startVoters,
  startChanges,
  startOperator,
  startReturnCodes,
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
/** How long after its closing an election must have ended. */
const COUNT_MS = 90_000

export interface RunOptions {
  readonly seed: number
  /** A trick that the run must have. */
  readonly profile?: string | undefined
  readonly write?: WriteLine | undefined
}

export function runElection({ seed, profile, write }: RunOptions): Promise<Outcome> {
  return withRemembered(async () => {
    const plan = planOf(seed, profile)
    const genesis = genesisOf(plan.upgrades ? VERSION - 1 : VERSION)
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
    const world: World = new World(plan, { site, clock, contests, write })
    world.note(JSON.stringify({ ...plan, faulty: [...plan.faulty.values()] }))
    const tried = new Set<string>()
    for (const { name, role } of plan.tricks) {
      const party = plan.faulty.get(role)!
      const scene = { world, party, dice: dice.fork(`${name} ${role}`), tried: () => void tried.add(name) }
      world.addPlay(party, TRICKS[name]!.play(scene))
    }
    await hold(world, time).catch((error: unknown) => world.crash(error))
    const occurred = occurredIn(world, [...tried])
    return { seed, hash: world.traceHash(), violation: world.violation, blocks: world.height, occurred }
  })
}

async function hold(world: World, time: VirtualClock): Promise<void> {
  const dice = createDice(`election ${world.plan.seed}, parties`)
  const checkers = checkersOf(world)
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

function checkersOf(world: World): readonly Checker[] {
  const names = world.plan.faulty.has('quorum') ? SECRECY_CHECKERS : Object.keys(CHECKERS)
  return names.map((name) =>
    CHECKERS[name]!({ truth: world, ask: world.site.ask, fail: (detail) => world.fail(name, detail) }),
  )
}

async function finalise(world: World): Promise<Final> {
  const { site, clock, plays } = world
  let candidates = site.node.pool.candidates(MAX_BLOCK_TRANSACTIONS, MAX_BLOCK_BYTES)
  for (const play of plays) candidates = play.proposes?.(candidates) ?? candidates
  const time = clock.now()
  const followsRest = time === restsUntil(world.state)
  const transactions = await site.extend(candidates, time)
  const { state, height } = world
  const elections = electionsIn(state)
  const taken = transactions
    .slice(0, 20)
    .map(({ transaction, id }) => `${transaction.kind} ${id.slice(0, 8)}`)
  const phases = elections.slice(0, 6).map(({ record }) => record.reason ?? record.phase)
  world.note(
    `block ${height} ${Buffer.from(state.head.id).toString('hex', 0, 8)} [${taken.join(', ')}]`,
    phases.join(),
  )
  return { height, time, followsRest, version: protocolVersionAt(state, height), transactions, elections }
}

/** The elections that people want, and their exchanges. */
function wantedIn(world: World) {
  return world.contests
    .flatMap((contest) => [...exchangesIn(contest), contest.draft])
    .flatMap(({ uuid }) => world.election(uuid) ?? [])
}

function nextBlockTime(world: World): number {
  const now = world.clock.now()
  if (world.idleBlocks < IDLE_BLOCKS) return now + BUSY_MS
  const live = wantedIn(world).filter(
    ({ record }) => record.phase !== 'tallied' && record.phase !== 'abandoned',
  )
  const isWaiting = live.some(
    ({ record, ceremony }) => record.phase === 'sorting' || awaitedTrustees(record, ceremony).length > 0,
  )
  const moments = live
    .flatMap(({ record }) => [record.draft.opensAt, closingOf(record), record.course?.heldUntil ?? 0])
    .filter((at) => at > now)
  if (moments.length === 0) return now + WAITING_MS
  const isOpen = live.some(({ record }) => record.phase === 'open')
  if (world.plan.hasRests && isOpen) moments.push(restsUntil(world.state) ?? now + QUIET_MS)
  return Math.min(...moments, isWaiting ? now + WAITING_MS : Number.POSITIVE_INFINITY)
}

function isOver(world: World): boolean {
  if (world.isCutShort) return true
  const records = world.contests.map(({ draft }) => world.record(draft.uuid))
  const hasEnded = records.every((record) => record?.phase === 'tallied' || record?.phase === 'abandoned')
  if (hasEnded && world.isUnderAttack && world.idleBlocks > IDLE_BLOCKS) return true
  return world.contests.every(
    ({ draft, provisions }) => world.clock.now() > (provisions?.closing?.latest ?? draft.closesAt) + COUNT_MS,
  )
}

const FEATURES: Readonly<Record<string, keyof Plan>> = {
  'voters on paper': 'hasPaper',
  'log-in': 'hasLogIn',
  'groups and reserves': 'hasGroups',
  'trustee without a validator': 'hasOutsideTrustee',
  'corrected roll': 'correctsRoll',
  'leaving validator': 'losesValidator',
  upgrade: 'upgrades',
  rests: 'hasRests',
  'reviewed count': 'isReviewed',
  'changed plans': 'changesPlans',
  'return codes': 'hasReturnCodes',
}

/** Names the changes in a record. */
function changesIn({ changes }: ElectionRecord): readonly string[] {
  return (changes?.made ?? []).map(({ request: { change }, signers, time, hadBallot }) => {
    if (signers.length === 0) return 'withdrawn draft'
    if (change.kind === 'move' && change.from <= time) return 'reopening'
    return hadBallot ? `${change.kind} after a ballot` : change.kind
  })
}

function occurredIn(world: World, tricks: readonly string[]): Outcome['occurred'] {
  const { plan, site, contests } = world
  return {
    kinds: [plan.kind],
    trustees: [plan.trustees],
    features: Object.keys(FEATURES).filter((name) => plan[FEATURES[name]!] === true),
    roles: [...plan.faulty.keys()],
    tricks,
    transactions: [...new Set([...site.final.values()].map(({ transaction }) => transaction.kind))],
    changes: [...new Set(wantedIn(world).flatMap(({ record }) => changesIn(record)))],
    ends: [...new Set(contests.map(({ draft }) => world.record(draft.uuid)?.phase ?? 'not drafted'))],
  }
}
