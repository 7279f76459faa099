/**
 * The profile `any`: in a network of 1 to 7 validators, any of the machines get an old disk or a wrong clock. This file
 * also finds out, from the plan and the disks alone, whether an assumption of the recovery is broken.
 */
import { quorum } from '../../../../consensus/quorum.ts'
import { dataPaths } from '../../../../node/home/home.ts'
import { markHomeRestored } from '../../../../node/home/marks.ts'
import { openDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import { HOME, OPEN_MS, type RollbackMachine, type RollbackWorld } from './world.ts'

/** A `backup` is marked as restored, and has no guards. A `snapshot` does not know that it is old. */
type Fate = 'runs' | 'reboots' | 'snapshot' | 'backup' | 'lost'

/** A disk with all blocks that starts so much later is still in time. */
const GRACE_MS = 2000

interface Planned {
  readonly machine: RollbackMachine
  readonly fate: Fate
  readonly startsAfterMs: number
}

export type BrokenAssumption =
  'no disk has every final block' | 'a quorum started unaware' | 'a wrong clock has neither NTP nor a witness'

/** Returns the assumption that the outage has broken, if any. */
export async function causeOutage(world: RollbackWorld): Promise<BrokenAssumption | undefined> {
  const { machines, clock, checkers } = world
  const { dice } = world.options
  const plan = planFates(world)
  const down = plan.filter(({ fate }) => fate !== 'runs')

  // Machines that share a hypervisor have snapshots of one moment.
  const lifeMs = dice.between(500, OPEN_MS + 5000)
  const sharedMs = dice.chance(0.5) ? dice.between(0, lifeMs) : undefined
  const kept = new Map(machines.map((machine) => [machine, dice.between(0, machine.writes.length)]))
  for (const machine of machines) {
    machine.isSlow = true
    const atMs = sharedMs ?? dice.pick([dice.between(0, lifeMs), lifeMs - dice.between(0, 300), undefined])
    if (atMs !== undefined) clock.after(atMs, () => void kept.set(machine, machine.writes.length))
  }
  await world.run(lifeMs)
  for (const { machine } of down) {
    machine.kill()
    if (dice.chance(0.3)) await world.run(dice.between(1, 100))
  }
  await world.run(dice.between(100, 2000))

  for (const { machine, fate } of down) {
    if (fate === 'snapshot' || fate === 'backup') machine.writes = machine.writes.slice(0, kept.get(machine))
    machine.isLost = fate === 'lost'
  }
  for (const planned of down) if (planned.fate !== 'lost' && dice.chance(0.3)) spoilClock(world, planned)
  for (const { machine, fate } of down)
    if (fate === 'backup') await markAsRestore(machine, clock.now() + machine.wrongMs)
  const broken = await findBroken(world, plan)
  for (const { machine, fate, startsAfterMs } of down)
    if (fate !== 'lost') clock.after(startsAfterMs, () => machine.start())
  if (broken !== undefined) checkers.noteLostCount()
  return broken
}

function planFates({ machines, genesis, options: { dice } }: RollbackWorld): readonly Planned[] {
  const n = genesis.validators.length
  const oldShare = dice.pick([0.3, 0.6, 0.6, 0.9])
  const kinds = dice.pick<readonly Fate[]>([['snapshot'], ['backup'], ['snapshot', 'backup']])
  let spare = n - quorum(n)
  return machines.map((machine, index) => {
    const isLost = dice.chance(0.1) && (index >= n || spare-- > 0)
    const fate = isLost ? 'lost' : dice.pick<Fate>(dice.chance(oldShare) ? kinds : ['runs', 'reboots'])
    return { machine, fate, startsAfterMs: fate === 'runs' ? 0 : dice.between(1, dice.pick([200, 8000])) }
  })
}

/** Makes a clock wrong by 10 minutes to 9 hours. If the machine has NTP, that corrects it after the start. */
function spoilClock({ clock, options: { dice } }: RollbackWorld, { machine, startsAfterMs }: Planned): void {
  machine.wrongMs = dice.pick([-1, 1]) * dice.between(600_000, 9 * 3_600_000)
  if (dice.chance(0.5)) return
  machine.ntp = 'pending'
  clock.after(startsAfterMs + dice.between(500, 30_000), () => {
    machine.wrongMs = 0
    machine.ntp = 'synchronised'
  })
}

/** Does to an old disk what `psephos restore` does. */
async function markAsRestore(machine: RollbackMachine, now: number): Promise<void> {
  const [{ files }, paths] = [await machine.atRest(), dataPaths(HOME)]
  for (const path of [paths.journal, paths.lastSigned, paths.copyWait]) await files.remove(path)
  await openDecryptionRecords(HOME, files).markRestored(now)
  await markHomeRestored(paths, 'Restored.', files)
}

async function findBroken(
  { genesis, checkers }: RollbackWorld,
  plan: readonly Planned[],
): Promise<BrokenAssumption | undefined> {
  const n = genesis.validators.length
  const [{ machine: first }, copy] = plan as [Planned, Planned]
  if (n === 1 && copy.fate === 'lost' && first.wrongMs !== 0 && first.ntp === 'unknown')
    return 'a wrong clock has neither NTP nor a witness'

  const complete: Planned[] = []
  for (const planned of plan)
    if (planned.fate !== 'lost' && (await planned.machine.heightOnDisk()) >= checkers.highest)
      complete.push(planned)
  if (complete.length === 0) return 'no disk has every final block'

  // A disk without a block looks like that of a new validator, which waits for no other.
  const firstMs = Math.min(...complete.map(({ startsAfterMs }) => startsAfterMs))
  let unaware = 0
  for (const { machine, fate, startsAfterMs } of plan)
    if (fate === 'snapshot' && startsAfterMs + GRACE_MS < firstMs && (await machine.heightOnDisk()) === 0)
      unaware++
  return n > 1 && unaware >= quorum(n) ? 'a quorum started unaware' : undefined
}
