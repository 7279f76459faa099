/** Holds the election of one seed, from the drafts to the declaration. README.md says what it checks. */
import { AssertionError, strict as assert } from 'node:assert'
import { statusOf } from '../../../core/ledger/index.ts'
import { createDice } from '../simulate/dice.ts'
import { cheat } from './cheat.ts'
import { TownClerks } from './clerks.ts'
import { count } from './counting.ts'
import { desksOf } from './desks.ts'
import {
  checkCauses,
  checkWithheld,
  countedVerdict,
  decisionOf,
  invisibleError,
  peoplesVerdict,
  verdictOf,
  visibleCauses,
} from './judge.ts'
import { checkEvents, replaceValidator } from './listener.ts'
import { TownNetwork } from './network.ts'
import { CHOICES } from './people.ts'
import { drawSetting, type TownRules } from './setting.ts'
import type { TownModel } from './types.ts'
import { repeat, vote } from './voting.ts'
import { boxOf, draftWards } from './ward.ts'
import { WarningChecker } from './warnings.ts'

export interface TownRun {
  /** How the election ended, or the promise that psephos broke. */
  readonly end: string
  readonly isFault: boolean
  readonly town: TownModel
  readonly story: readonly string[]
}

/** Runs a seed. Runs in one process may share their `folder`, but must not overlap. */
export async function runTown(
  seed: number,
  rules: TownRules,
  folder: string,
  { hasDesks = true, hasListener = true } = {},
): Promise<TownRun> {
  const story: string[] = []
  const town = await foundTown(seed, rules, folder, hasDesks, (line) => story.push(line))
  const { now } = Date
  // The clerks' computers have the time of the network.
  Date.now = () => town.network.time
  try {
    const end = await holdElection(town)
    if (hasListener) await checkEvents(town)
    return { end, isFault: false, town, story }
  } catch (error) {
    if (!(error instanceof AssertionError)) throw new Error(`seed ${seed} crashed`, { cause: error })
    return { end: error.message.split('\n')[0]!, isFault: true, town, story: [...story, error.message] }
  } finally {
    Date.now = now
  }
}

async function foundTown(
  seed: number,
  rules: TownRules,
  folder: string,
  hasDesks: boolean,
  tell: (line: string) => void,
): Promise<TownModel> {
  const dice = createDice(`town ${seed}`)
  const network = new TownNetwork()
  const setting = drawSetting(dice, rules)
  const place = { network, setting, folder }
  const wards = await draftWards(place)
  const tricks = dice.fork('cheat')
  const meanwhile = (): void => {
    if (setting.hasCheat && tricks.chance(0.6)) cheat(place, tricks.pick(wards), tricks)
  }
  const events = new Set(setting.hasCheat ? ['a cheating registrar'] : [])
  if (setting.weights === 'large-holder') events.add('a large holder')
  const happens: TownModel['happens'] = (event, chance) => {
    if (!dice.chance(chance)) return false
    events.add(event)
    tell(`(${event})`)
    return true
  }
  const connection = await network.connect()
  const tasksOf = hasDesks ? desksOf(folder, connection, wards) : undefined
  const warnings = new WarningChecker(place, tell)
  const clerks = new TownClerks({ ...place, connection, tell, meanwhile, tasksOf, warnings })
  const mood = { favourite: dice.pick(CHOICES[setting.contest]), lead: dice.pick([0, 0, 0.3, 0.6]) }
  return { ...place, dice, wards, clerks, warnings, mood, events, happens }
}

async function holdElection(town: TownModel): Promise<string> {
  const { wards, clerks, events } = town
  await vote(town)
  const hasChecked = await count(town)
  // The verdict needs the ballots that the clerks have held back only if these could change it.
  for (const ward of wards)
    if (ward.isHeldBack && isUndecided(town))
      await clerks.accepting(() => clerks.stateTotals(ward, boxOf(ward)))

  const decision = decisionOf(town)
  assert.ok(decision, 'lost votes: a ward has no result')
  const { surplus, missing, sealed } = visibleCauses(wards)
  const invisible = wards.map(invisibleError).find(Boolean)
  const offRoll = wards.flatMap((ward) => ward.offRoll).length
  const heldBack = wards.flatMap((ward) =>
    ward.isHeldBack ? boxOf(ward).slice(ward.stated?.length) : [],
  ).length
  if (hasChecked)
    assert.ok(surplus + missing === offRoll + heldBack && !invisible, 'a mistake cannot be put right')
  const isWithheld = verdictOf(decision) === 'withheld'
  const wasRight = verdictOf(decision) === peoplesVerdict(town)
  assert.ok(isWithheld || wasRight || invisible, 'wrong verdict')
  checkCauses(town, decision)
  if (!isWithheld) {
    const isRight = (await declare(town, false)) && wasRight
    assert.ok(isRight || invisible, 'wrong declaration')
    if (!isRight) return `wrong, by ${invisible}`
    return surplus + missing + sealed > 0 ? 'right, despite uncertain ballots' : 'right'
  }
  checkWithheld(town, decision)
  assert.ok(!(await clerks.declare(wards, [], false)), 'a difference is declared without its acceptance')
  // A copy must lack a removed voter, but the model's codes always have all people.
  const canRepeat = !events.has('a voided result') && !events.has('a removed voter')
  if (!canRepeat || !town.happens('a voided result', 0.4))
    return `withheld, then accepted: ${(await declare(town, true)) ? 'the same' : 'another'} verdict`
  assert.ok(await clerks.cancel(wards), 'dead end: an uncertain result cannot be voided')
  for (const { uuid } of wards) assert.ok(town.network.record(uuid).result, 'voided figures are not public')
  for (const index of wards.keys()) await repeat(town, index, false)
  return `withheld, voided, repeated: ${await holdElection(town)}`
}

function isUndecided(town: TownModel): boolean {
  const decision = decisionOf(town)
  return decision !== undefined && verdictOf(decision) === 'withheld'
}

/** Declares the result, with a lot if it needs one. Returns whether the verdict is that of the people. */
async function declare(town: TownModel, acceptsDifference: boolean): Promise<boolean> {
  const { wards, clerks, network, dice } = town
  const tied = clerks.tiedAnswers(wards)
  const lot = dice.pick(CHOICES.ranking).filter((answer) => tied.includes(answer))
  if (lot.length > 0) town.happens('a lot', 1)
  replaceValidator(town)
  await clerks.declare(wards, lot, acceptsDifference)
  for (const { uuid } of wards)
    assert.ok(statusOf(network.record(uuid)) === 'declared', 'dead end: no declaration')
  const verdict = verdictOf(decisionOf(town)!)
  assert.ok(verdict !== 'withheld' && verdict !== 'tied', 'the declaration decides nothing')
  assert.equal(verdict, countedVerdict(town, lot), 'the declaration differs from the counted ballots')
  return verdict === peoplesVerdict(town, lot)
}
