/**
 * One seed: during or after an election, a machine dies, and starts again with its disk of an earlier moment.
 * Its operator does only what the node prints. test/tools/simulate/README.md describes the profiles and checkers.
 */
import { decodeCertificate } from '../../../../consensus/index.ts'
import { unwrap } from '../../../../core/base/index.ts'
import { choiceElectionOf, releaseFigures, statusOf } from '../../../../core/ledger/index.ts'
import { dataPaths } from '../../../../node/home/home.ts'
import { openDecryptions } from '../../../../node/home/trustee-decryptions.ts'
import { NodeError } from '../../../../node/index.ts'
import { OperatorConsent } from '../../../../node/repair/consent.ts'
import { markRestored } from '../../../../node/repair/restored-home.ts'
import { storedHeight } from '../../../../storage/index.ts'
import { memoizeByKey, withMemoized } from '../../../support/basics/memoized-arithmetic.ts'
import { aBallot, anAct, cast } from '../../../support/ledger/ledger-builders.ts'
import { createDice } from '../dice.ts'
import type { JudgedSeed } from '../workers.ts'
import { hermetic } from '../world/hermetic.ts'
import type { RollbackViolation } from './checkers.ts'
import { openDisk } from './disk.ts'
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
]

/** How long the node has to return, and how often its operator looks at it. */
const RETURN_MS = 90_000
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

interface Scene {
  readonly world: RollbackWorld
  readonly profile: string
  readonly victim: RollbackMachine
  readonly others: readonly RollbackMachine[]
  readonly notes: Set<string>
}

export function runRollback(options: Options): Promise<RollbackOutcome> {
  const { seed, profile = PROFILES[seed % PROFILES.length]! } = options
  const run = async (): Promise<RollbackOutcome> => {
    const dice = createDice(`rollback ${seed}`)
    const n = profile.startsWith('four') ? 4 : 1
    const world = await aWorld(n, { ...options, dice })
    const victim = world.machines[profile === 'copy-rolled-back' ? 1 : dice.between(0, n - 1)]!
    const others = world.machines.filter((one) => one !== victim)
    const scene = { world, profile, victim, others, notes: new Set<string>() }
    planBallots(world, n)
    await rollBack(scene)
    await comeBack(scene)
    for (const machine of world.machines) machine.kill()
    const { violations, votes } = world.checkers
    if (n > 1 && votes.contradictions.length > 0) scene.notes.add('contradicted a vote')
    return { seed, profile, violation: violations[0], violations, notes: [...scene.notes].sort() }
  }
  return withMemoized(() => hermetic(run))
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

async function rollBack({ world, profile, victim, others, notes }: Scene): Promise<void> {
  const { clock, hub, checkers } = world
  const { dice } = world.options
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
  if (victim.peers.length > 0) {
    const kept = Math.max(await heightOnDisk(victim), await heightOnDisk(other))
    if (checkers.forgetAbove(kept)) notes.add('lost blocks that no disk had')
  }
  const later = (act: () => void): void => void clock.after(dice.between(1000, 12_000), act)
  if (['copy-late', 'copy-behind', 'copy-lost', 'four-one-down'].includes(profile)) {
    other.kill()
    if (profile !== 'copy-lost') later(() => other.start())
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

const atRest = ({ writes }: RollbackMachine): ReturnType<typeof openDisk> => openDisk(writes, async () => {})

async function heightOnDisk(machine: RollbackMachine): Promise<number> {
  return storedHeight((await atRest(machine)).database)
}

async function comeBack(scene: Scene): Promise<void> {
  const { world, victim, others } = scene
  const { checkers, clock } = world
  const [{ highest }, end] = [checkers, clock.now() + RETURN_MS]
  let hasReturned = false
  while (clock.now() < end) {
    await world.run(LOOK_MS)
    const stopped = others.find(({ failure }) => failure !== undefined)
    if (stopped !== undefined) return checkers.convict('return', `another node stops: ${stopped.failure}`)
    if (victim.failure !== undefined && !(await repair(scene))) break
    await followAdvice(scene)
    release(scene)
    hasReturned ||= victim.height > highest + 1 && takesPart(scene)
    if (hasReturned && isSettled(scene)) return
  }
  const why =
    victim.failure ?? victim.node?.diagnostics().waiting ?? `the election is ${victim.election?.phase}`
  checkers.convict('return', `at height ${victim.height}: ${why}`)
}

/** Lets the registrars release a count that the ledger holds after an outage. */
function release({ world: { networkId }, victim }: Scene): void {
  const { election, node } = victim
  if (election === undefined || statusOf(election) !== 'closed') return
  const act = { kind: 'release', figures: releaseFigures(election) } as const
  for (const name of ['registrar 1', 'registrar 2'])
    victim.submit(anAct({ networkId, state: node!.chain.state() }, election.draft.uuid, name, act))
}

/** Whether the victim has signed the last block, or is no validator. */
function takesPart({ world, victim }: Scene): boolean {
  const seat = world.machines.indexOf(victim)
  const { signatures } = unwrap(decodeCertificate(victim.node!.chain.head()!.certificate))
  return seat >= world.genesis.validators.length || signatures.some(({ validator }) => validator === seat)
}

/** Whether the election has its result, or was given up by the operator. */
function isSettled({ victim: { election }, notes }: Scene): boolean {
  if (election?.phase === 'tallied' || notes.has('refused a second result')) return true
  return notes.has('repair --without-copy') && election?.electionHash === undefined
}

/** Does what a plain `psephos repair` does after `key-in-use`, once, and starts the node. */
async function repair({ world, victim, notes }: Scene): Promise<boolean> {
  const { failure } = victim
  if (!(failure instanceof NodeError) || failure.code !== 'key-in-use' || notes.has('repair')) return false
  notes.add('repair')
  const [{ files }, paths] = [await atRest(victim), dataPaths(HOME)]
  if ((await files.read(paths.keyInUse, 1000)) !== undefined) {
    await openDecryptions(HOME, files).markRestored(world.clock.now())
    await markRestored(paths, 'Repaired.', files)
  }
  victim.start()
  return true
}

async function followAdvice({ world: { checkers }, victim, others, profile, notes }: Scene): Promise<void> {
  const { node, files } = victim
  if (node === undefined || files === undefined) return
  const consent = new OperatorConsent(HOME, files)
  const wait = await consent.loadWait()
  const isCopyDue = others[0]!.node === undefined && profile !== 'copy-lost'
  const isAdvised = wait && !isCopyDue && node.diagnostics().waiting?.endsWith('--without-copy')
  if (isAdvised && (profile === 'copy-lost' || wait.copies.length === 0)) {
    notes.add('repair --without-copy')
    if (profile === 'copy-lost' && checkers.forgetAbove(wait.height))
      notes.add('lost blocks that no disk had')
    void consent.give(wait)
  }
  const decryptions = openDecryptions(HOME, files)
  const [waiting] = await decryptions.waiting()
  if (waiting === undefined || isCopyDue || wait !== undefined || victim.election?.phase === 'tallied') return
  notes.add(checkers.wasPublished ? 'refused a second result' : 'trustee allow')
  if (!checkers.wasPublished) void decryptions.allow(waiting, waiting.hash)
}
