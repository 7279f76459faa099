/**
 * The life of an election whose plans change. Registrars sign, retract and strike, and the holders of codes
 * vote, all in random order. The network may stand still over the closing. From protocol version 5 on, the
 * acts go on while the election is closed, and include hasty releases, paper totals and declarations.
 */

import { closingOf } from '../../../../../core/ledger/record/course.ts'
import { awaitsCount, isUpcoming } from '../../../../../core/ledger/record/status.ts'
import { resolveUnstrikeAct } from '../../../../../core/ledger/requests/unstrike.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import { choose } from '../../dice.ts'
import type { Dice } from '../../types.ts'
import type { SimulatedPerson } from '../types.ts'
import { ADMINISTRATOR, REGISTRARS } from '../world/cast.ts'
import type { ElectionWorld } from '../world/world.ts'
import * as acts from './acts.ts'
import { signedStrike } from './requests.ts'

/** Maximum number of holds in which registrars consider a reopening. */
const MAX_HOLDS = 2
/** How often the chair of a meeting asks the registrars to open a motion. */
const MOTION_ATTEMPTS = 3

export function startChanges(world: ElectionWorld, dice: Dice): undefined {
  if (!world.plan.changesPlans) return
  for (const [i, contest] of world.contests.entries())
    world.start(() => live({ world, contest, dice: dice.fork(`${i}`) }))
}

async function live(stage: acts.ActStage): Promise<void> {
  const { world, contest, dice } = stage
  const phase = (): string | undefined => world.record(contest.draft.uuid)?.phase
  await world.until(() => phase() !== undefined)
  if (dice.chance(0.04)) sendSoon(stage, ADMINISTRATOR, () => acts.aDraftWithdrawal(stage, ADMINISTRATOR))
  await world.until(() => acts.recordOn(stage).roll !== undefined)
  if (contest.part === 'roster') return request(stage, dice.pick(['open', 'replace', 'remove']))
  await act(stage, dice.between(0, 2))
  if (contest.provisions.opensByHand) await openByHand(stage)
  await world.until(() => phase() === 'open')
  for (const code of acts.validCodes(stage)) if (dice.chance(0.85)) vote(stage, code)
  const isFlawed = world.contests.some(({ original }) => original === contest)
  if (isFlawed) strikeFirst(stage, dice.between(1, 2))
  // The ledger can only compare how many voters a copy and its original have struck off.
  if (contest.original !== undefined && dice.chance(0.5))
    strikeFirst(stage, world.record(contest.original.draft.uuid)!.paper?.struck ?? 0)
  // In some copies nothing else happens, so that no half-signed request makes the count wait.
  if (contest.original !== undefined && dice.chance(0.5)) return
  if (world.plan.hasEndings && contest.part === 'electorate') request(stage, 'withdraw')
  await act(stage, dice.between(3, 8))
  if (isFlawed && dice.chance(0.5)) cancel(stage)
  if (dice.chance(contest.part === 'motion' ? 0.8 : 0.4)) {
    request(stage, 'close')
    await act(stage, 2)
  }
  for (let holds = 0; holds < MAX_HOLDS && phase() === 'open'; holds++) {
    if (dice.chance(0.35)) world.stillUntil = closingOf(acts.recordOn(stage)) + dice.pick([0, 30_000, 30_000])
    await world.until(() => phase() !== 'open' || acts.recordOn(stage).course?.heldUntil !== undefined)
    if (isFlawed) cancel(stage)
    else request(stage, dice.pick(world.plan.hasEndings ? WHEN_CLOSED : ON_HOLD))
    if (phase() === 'open') await act(stage, 4)
  }
  await world.until(() => phase() !== 'open')
  request(stage, dice.pick(['cancel', 'replace', 'remove']))
  if (world.plan.hasEndings) request(stage, dice.pick(['totals', 'declare']))
}

const ON_HOLD: readonly acts.ChangeKind[] = ['move', 'move', 'move', 'move', 'close', 'cancel']
const WHEN_CLOSED: readonly acts.ChangeKind[] = [...ON_HOLD, 'release', 'totals', 'replace', 'withdraw']

async function openByHand(stage: acts.ActStage): Promise<void> {
  const { world, contest } = stage
  const isMotion = contest.part === 'motion'
  await world.until(() =>
    isMotion ? acts.recordOn(stage).phase !== 'draft' : world.clock.now() >= contest.draft.opensAt,
  )
  for (let left = isMotion ? MOTION_ATTEMPTS : 1; left > 0; left--) {
    request(stage, 'open')
    await act(stage, 3)
    if (!isUpcoming(acts.recordOn(stage))) return
  }
}

/** All registrars cancel an election, because it needs a corrected copy. */
function cancel(stage: acts.ActStage): void {
  const asked = acts.aRequest(stage, 'cancel')
  for (const name of REGISTRARS) sendSoon(stage, name, () => acts.aSignature(stage, name, asked))
}

/** All registrars strike off so many voters. */
function strikeFirst(stage: acts.ActStage, count: number): void {
  const { world, contest } = stage
  const voters = contest.people.slice(0, count).map(({ credential }) => credential)
  for (const name of count === 0 ? [] : REGISTRARS)
    sendSoon(stage, name, () => signedStrike(world, name, contest.draft.uuid, 'strike', voters))
}

/** Performs random acts for some blocks. */
async function act(stage: acts.ActStage, blocks: number): Promise<void> {
  const { world, contest, dice } = stage
  for (let i = 0; i < blocks; i++) {
    if (dice.chance(0.7)) request(stage, dice.chance(0.04) ? 'cancel' : undefined)
    if (dice.chance(0.6)) vote(stage, dice.pick(acts.validCodes(stage)))
    if (dice.chance(0.2)) strike(stage, dice.pick(acts.codesOf(contest)))
    if (world.plan.hasEndings && awaitsCount(acts.recordOn(stage)) && dice.chance(0.25))
      request(stage, 'release')
    world.stayAwake()
    await world.nextBlock()
  }
}

/** Some registrars strike off a voter. They may retract that, or take it back once it is made. */
function strike(stage: acts.ActStage, code: SimulatedPerson): void {
  const { world, dice } = stage
  for (const name of someRegistrars(dice)) {
    sendSoon(stage, name, () => acts.aStrike(stage, name, code))
    if (world.plan.hasEndings && dice.chance(0.3))
      sendSoon(stage, name, () => acts.aStrike(stage, name, code, true), 1)
  }
  if (!world.plan.isReconciled || !dice.chance(0.5)) return
  const { parts: _, ...terms } = acts.aRequest(stage, 'cancel')
  const act = resolveUnstrikeAct(acts.recordOn(stage), [code.credential])
  const asked = { parts: [{ uuid: stage.contest.draft.uuid, act }], ...terms }
  for (const name of someRegistrars(dice)) sendSoon(stage, name, () => acts.aSignature(stage, name, asked), 2)
}

function someRegistrars(dice: Dice): readonly string[] {
  return choose(dice, REGISTRARS, dice.pick([1, 2, 2, 2, 3]))
}

function request(stage: acts.ActStage, kind: acts.ChangeKind | undefined): void {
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

function vote(stage: acts.ActStage, code: SimulatedPerson): void {
  if (acts.recordOn(stage).electionHash !== undefined)
    sendSoon(stage, code.name, () => acts.aNewBallot(stage, code))
}

/** Sends a transaction once, usually after `leastBlocks`, so that acts overtake each other. */
function sendSoon(
  { world, dice }: acts.ActStage,
  by: string,
  make: () => Transaction,
  leastBlocks = 0,
): void {
  const height = world.height + leastBlocks + dice.pick([0, 0, 0, 1, 2])
  world.start(async () => {
    await world.until(() => world.height >= height)
    await world.send(by, make())
  })
}
