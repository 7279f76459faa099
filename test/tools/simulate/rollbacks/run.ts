/**
 * One seed: during or after an election, machines die, and start again with their disks of an earlier moment.
 * test/tools/simulate/README.md describes the profiles and checkers.
 */
import { MAX_ROUND } from '../../../../consensus/limits.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { BLOCK_PATIENCE_MS } from '../../../../node/safety/limits.ts'
import { openDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import { memoizeByKey, withMemoized } from '../../../support/basics/memoized-arithmetic.ts'
import { aBallot, cast } from '../../../support/ledger/ledger-builders.ts'
import { choiceElectionOf } from '../../../support/ledger/whole-state.ts'
import { createDice } from '../dice.ts'
import type { JudgedSeed } from '../workers.ts'
import { hermetic } from '../world/hermetic.ts'
import type { RollbackViolation } from './checkers.ts'
import { Operators } from './operators.ts'
import { type BrokenAssumption, causeOutage } from './outage.ts'
import {
  aWorld,
  HOME,
  OPEN_MS,
  type RollbackMachine,
  type RollbackWorld,
  type RollbackWorldOptions,
  VOTERS,
} from './world.ts'

export const PROFILES: readonly string[] = [
  ...['copy-runs', 'copy-late', 'copy-behind', 'copy-lost', 'copy-rolled-back'],
  ...['four', 'four-cut-off', 'four-dialling-out', 'four-one-down', 'four-restarted'],
  'any',
]

/** How long the nodes have to return, and how often their operators look at them. */
const RETURN_MS = BLOCK_PATIENCE_MS + 180_000
const LOOK_MS = 500

export interface RollbackOutcome extends JudgedSeed {
  readonly profile: string
  readonly violations: readonly RollbackViolation[]
  /** What the operator had to do, and what was lost. */
  readonly notes: readonly string[]
}

interface Options extends Omit<RollbackWorldOptions, 'dice'> {
  readonly seed: number
  readonly profile?: string | undefined
}

export function runRollback(options: Options): Promise<RollbackOutcome> {
  const { seed, profile = PROFILES[seed % PROFILES.length]! } = options
  const run = async (): Promise<RollbackOutcome> => {
    const dice = createDice(`rollback ${seed}`)
    const n = profile === 'any' ? 1 + (seed % 7) : profile.startsWith('four') ? 4 : 1
    const world = await aWorld(n, { ...options, dice })
    const operators = new Operators(world)
    const { notes } = operators

    planBallots(world, n)
    const broken = profile === 'any' ? await causeOutage(world) : await rollBackOne(world, profile, notes)
    await comeBack(world, operators, broken)
    if (profile.startsWith('four') && notes.has('confirm'))
      world.checkers.convict('return', 'one old disk of four has needed a consent')
    for (const machine of world.machines) machine.kill()

    const violations = await judge(world, broken, notes)
    return { seed, profile, violation: violations[0], violations, notes: [...notes].sort() }
  }
  return withMemoized(() => hermetic(run))
}

/** Returns the violations that no broken assumption explains, and notes the others. */
async function judge(
  { checkers, genesis, machines }: RollbackWorld,
  broken: BrokenAssumption | undefined,
  notes: Set<string>,
): Promise<readonly RollbackViolation[]> {
  const { violations, votes, secondDecryptors } = checkers
  if (genesis.validators.length > 1 && votes.contradictions.length > 0) notes.add('contradicted a vote')
  if (broken === undefined) return violations

  // A trustee that knows of its old disk asks first, whatever blocks are lost.
  let hasMarkedDecrypted = false
  for (const [seat, { publicKey }] of genesis.trustees.entries())
    if (secondDecryptors.has(toHex(publicKey)))
      hasMarkedDecrypted ||=
        (await openDecryptionRecords(HOME, machines[seat]!.files).loadRestoreMark()) !== undefined
  const isClockUnchecked = broken === 'a wrong clock has neither NTP nor a witness'
  const excused: Readonly<Record<string, boolean>> = {
    'one-chain': true,
    'one-tally': !hasMarkedDecrypted,
    return: machines.some(({ failure }) => failure !== undefined),
  }

  notes.add(`ASSUMPTION BROKEN: ${broken}`)
  for (const { checker } of violations) notes.add(`failed ${checker}`)
  return isClockUnchecked ? [] : violations.filter(({ checker }) => !excused[checker])
}

const ballotOf = memoizeByKey(aBallot, (election, voter) => `${election.fingerprint} ${voter}`)

function planBallots({ machines, clock, options: { dice } }: RollbackWorld, n: number): void {
  const election = choiceElectionOf(machines[0]!.election!)!
  for (let voter = 0; voter < VOTERS; voter++) {
    const through = machines[dice.between(0, n - 1)]!
    const afterMs = voter === 0 ? 0 : dice.between(0, OPEN_MS - 1500)
    clock.after(afterMs, () => through.submit(cast(ballotOf(election, voter))))
  }
}

async function rollBackOne(world: RollbackWorld, profile: string, notes: Set<string>): Promise<undefined> {
  const { clock, hub, checkers, machines, genesis } = world
  const { dice } = world.options
  const victim =
    machines[profile === 'copy-rolled-back' ? 1 : dice.between(0, genesis.validators.length - 1)]!
  const others = machines.filter((machine) => machine !== victim)
  const other = dice.pick(others)
  const [opened, lifeMs] = [victim.writes.length, dice.between(500, OPEN_MS + 5000)]
  victim.isSlow = true
  if (profile === 'copy-behind') clock.after(dice.between(0, lifeMs), () => other.kill())
  if (profile === 'four-dialling-out') hub.cut(victim.peer, other.peer)
  await world.run(lifeMs)
  victim.kill()
  // The snapshot is from the voting, from the last few writes, or from any time since the disk was empty.
  const { length } = victim.writes
  victim.writes = victim.writes.slice(0, dice.between(dice.pick([opened, opened, length - 20, 0]), length))
  await world.run(dice.between(100, 2000))
  other.isLost = profile === 'copy-lost'
  if (victim.peers.length > 0) {
    const kept = Math.max(await victim.heightOnDisk(), other.isLost ? 0 : await other.heightOnDisk())
    if (checkers.forgetAbove(kept)) notes.add('lost blocks that no disk had')
  }
  const later = (act: () => void): void => void clock.after(dice.between(1000, 12_000), act)
  if (['copy-late', 'copy-behind', 'copy-lost', 'four-one-down'].includes(profile)) {
    other.kill()
    if (!other.isLost) later(() => other.start())
  }
  if (profile === 'four-restarted') for (const one of others) one.start()
  if (profile === 'four-cut-off')
    for (const { peer } of others) {
      hub.cut(victim.peer, peer)
      later(() => hub.heal(victim.peer, peer))
    }
  victim.start()
  if (dice.chance(0.3)) {
    await world.run(dice.between(10, dice.pick([300, 8000])))
    victim.start()
  }
}

async function comeBack(
  world: RollbackWorld,
  operators: Operators,
  broken: BrokenAssumption | undefined,
): Promise<void> {
  const { checkers, clock } = world
  const [{ highest }, end] = [checkers, clock.now() + RETURN_MS]
  const machines = world.machines.filter(({ isLost }) => !isLost)
  const findLate = (): RollbackMachine | undefined =>
    machines.find((machine) => !hasReturned(machine, highest) || !isSettled(machine, operators))

  while (clock.now() < end) {
    await world.run(LOOK_MS)
    await operators.look()
    if (findLate() === undefined) return
    // Nodes that meet another chain stop for good.
    if (broken !== undefined && machines.some(({ failure }) => failure !== undefined)) break
  }
  const { failure, node, election, height } = machines.find((machine) => machine.failure) ?? findLate()!
  const why = failure ?? node?.diagnostics().waiting ?? `the election is ${election?.phase}`
  checkers.convict('return', `at height ${height}: ${why}`)
}

/** Whether a machine has new blocks, and has signed at a new height if it is a validator. */
function hasReturned({ height, guards }: RollbackMachine, highest: number): boolean {
  const last = guards?.isLocked ? undefined : guards?.savedSlot
  const hasSigned = last !== undefined && last.height > highest + 1 && last.round < MAX_ROUND
  return height > highest + 1 && (guards === undefined || hasSigned)
}

/** Whether the election has its result, was given up by the operators, or has lost the blocks of its key. */
function isSettled({ election }: RollbackMachine, { notes }: Operators): boolean {
  if (election?.phase === 'tallied' || notes.has('refused a second count')) return true
  return election?.electionHash === undefined
}
