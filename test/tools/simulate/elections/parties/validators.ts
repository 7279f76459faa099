/** The operators of the validators decide on the upgrade, and on a validator that leaves. */

import { motionStep } from '../../../../../core/ledger/governance/governance.ts'
import type { Measure } from '../../../../../core/ledger/state/measure.ts'
import { governance } from '../../../../../core/ledger/state/state.ts'
import { atStep } from '../../../../../core/ledger/transactions/steps.ts'
import { transactionId } from '../../../../../core/ledger/transactions/transaction-ssz.ts'
import { keyOf } from '../../../../support/basics/parties.ts'
import type { Dice } from '../../types.ts'
import { VALIDATORS } from '../world/cast.ts'
import type { ElectionWorld } from '../world/world.ts'

/**
 * Blocks between a motion and its effect: one each for motion and approvals, two of notice, and two to spare.
 */
const LEAD_BLOCKS = 6
/** About as many blocks as a run has, so that the upgrade falls into every phase. */
const MAX_UPGRADE_HEIGHT = 20

export function startValidators(world: ElectionWorld, dice: Dice): undefined {
  const { upgrades, version, losesValidator } = world.plan
  world.start(async () => {
    const from = upgrades ? dice.between(0, MAX_UPGRADE_HEIGHT) : 0
    await world.until(() => world.height >= from)
    if (upgrades) await decide(world, (at) => ({ kind: 'upgrade', version, from: at }))
    await world.until(() => world.isUnderAttack)
    if (!losesValidator) return
    const changes = [{ office: 'validator', leaving: keyOf(VALIDATORS.at(-1)!) }] as const
    await decide(world, (at) => ({ kind: 'offices', changes, from: at + 2 }))
    // The change of the validators ends this motion, which only two of them want.
    const values = { roundTimeoutCapMs: 60_000 }
    await move(world, { kind: 'parameters', values, from: world.height + 1000 }, VALIDATORS.slice(0, 2))
  })
}

export async function decide(world: ElectionWorld, measureFrom: (height: number) => Measure): Promise<void> {
  const { decisions } = governance(world.state)
  while (governance(world.state).decisions === decisions)
    await move(world, measureFrom(world.height + LEAD_BLOCKS), VALIDATORS)
}

/** The first of these validators makes a motion, and the others approve it. */
async function move(
  world: ElectionWorld,
  measure: Measure,
  [mover, ...others]: readonly string[],
): Promise<void> {
  const { decisions } = governance(world.state)
  const until = world.height + LEAD_BLOCKS
  const isOpen = (): boolean => world.height < until && governance(world.state).decisions === decisions
  const body = { kind: 'motion', validator: keyOf(mover!), decisions, measure } as const
  const motion = world.sign(mover!, atStep(body, motionStep(world.state.inside, world.height + 1)))
  if (!(await world.insist(mover!, motion, isOpen))) return
  const approve = (name: string): Promise<boolean> => {
    const approval = world.sign(name, {
      kind: 'approval',
      validator: keyOf(name),
      motion: transactionId(motion),
    })
    return world.insist(name, approval, isOpen)
  }
  await Promise.all(others.map(approve))
}
