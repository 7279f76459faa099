/**
 * The life of an election whose plans change. Registrars sign, retract and strike, and the holders of codes
 * vote, all in random order. The network may stand still over the closing.
 */
import { closingOf, type Transaction } from '../../../../core/ledger/index.ts'
import { choose } from '../../dice.ts'
import type { Dice } from '../../types.ts'
import type { Person } from '../types.ts'
import { ADMINISTRATOR, REGISTRARS } from '../world/cast.ts'
import type { World } from '../world/world.ts'
import * as acts from './acts.ts'

/** Maximum number of holds in which registrars consider a reopening. */
const MAX_HOLDS = 2

export function startChanges(world: World, dice: Dice): undefined {
  if (!world.plan.changesPlans) return
  for (const [i, contest] of world.contests.entries())
    world.start(() => live({ world, contest, dice: dice.fork(`${i}`) }))
}

async function live(stage: acts.Stage): Promise<void> {
  const { world, contest, dice } = stage
  const phase = (): string | undefined => world.record(contest.draft.uuid)?.phase
  await world.until(() => phase() !== undefined)
  if (dice.chance(0.04)) sendSoon(stage, ADMINISTRATOR, () => acts.aDraftWithdrawal(stage, ADMINISTRATOR))
  await world.until(() => acts.recordOn(stage).roll !== undefined)
  await act(stage, dice.between(0, 2))
  if (contest.provisions?.opensByHand) {
    await world.until(() => world.clock.now() >= contest.draft.opensAt)
    request(stage, 'open')
    await act(stage, 3)
  }
  await world.until(() => phase() === 'open')
  for (const code of acts.validCodes(stage)) if (dice.chance(0.85)) vote(stage, code)
  await act(stage, dice.between(3, 8))
  if (dice.chance(0.4)) {
    request(stage, 'close')
    await act(stage, 2)
  }
  for (let holds = 0; holds < MAX_HOLDS && phase() === 'open'; holds++) {
    if (dice.chance(0.35)) world.stillUntil = closingOf(acts.recordOn(stage)) + dice.pick([0, 30_000, 30_000])
    await world.until(() => phase() !== 'open' || acts.recordOn(stage).course?.heldUntil !== undefined)
    request(stage, dice.pick(['move', 'move', 'move', 'move', 'close', 'cancel']))
    if (phase() === 'open') await act(stage, 4)
  }
  await world.until(() => phase() !== 'open')
  request(stage, dice.pick(['cancel', 'replace', 'remove']))
}

/** Performs random acts for some blocks. */
async function act(stage: acts.Stage, blocks: number): Promise<void> {
  const { world, contest, dice } = stage
  for (let i = 0; i < blocks; i++) {
    if (dice.chance(0.7)) request(stage, dice.chance(0.04) ? 'cancel' : undefined)
    if (dice.chance(0.6)) vote(stage, dice.pick(acts.validCodes(stage)))
    if (dice.chance(0.2)) {
      const code = dice.pick(acts.codesOf(contest))
      for (const name of someRegistrars(dice)) sendSoon(stage, name, () => acts.aStrike(stage, name, code))
    }
    world.stayAwake()
    await world.nextBlock()
  }
}

function someRegistrars(dice: Dice): readonly string[] {
  return choose(dice, REGISTRARS, dice.pick([1, 2, 2, 2, 3]))
}

function request(stage: acts.Stage, kind: acts.ChangeKind | undefined): void {
  const asked = acts.aRequest(stage, kind)
  if (stage.dice.chance(0.3)) {
    // One registrar asks for the same change in other words. That request stays behind.
    const name = stage.dice.pick(REGISTRARS)
    sendSoon(stage, name, () => acts.aSignature(stage, name, { ...asked, reason: 'As agreed' }))
  }
  for (const name of someRegistrars(stage.dice)) {
    sendSoon(stage, name, () => acts.aSignature(stage, name, asked))
    if (stage.dice.chance(0.2)) sendSoon(stage, name, () => acts.aSignature(stage, name, asked, true), 1)
  }
}

function vote(stage: acts.Stage, code: Person): void {
  if (acts.recordOn(stage).electionHash !== undefined)
    sendSoon(stage, code.name, () => acts.aNewBallot(stage, code))
}

/** Sends a transaction once, usually after `leastBlocks`, so that acts overtake each other. */
function sendSoon({ world, dice }: acts.Stage, by: string, make: () => Transaction, leastBlocks = 0): void {
  const height = world.height + leastBlocks + dice.pick([0, 0, 0, 1, 2])
  world.start(async () => {
    await world.until(() => world.height >= height)
    await world.send(by, make())
  })
}
