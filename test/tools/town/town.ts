/** Holds the election of one seed, from the drafts to the declaration. README.md says what it checks. */
import { AssertionError, strict as assert } from 'node:assert'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { createDice } from '../simulate/dice.ts'
import { cheat } from './cheat.ts'
import { TownClerks } from './clerks.ts'
import { count, reviewResult } from './counting.ts'
import { desksOf } from './desks.ts'
import {
  checkCauses,
  checkWithheld,
  countedVerdict,
  countSealedOnline,
  countUncertain,
  decisionOf,
  hasWrongStrikes,
  invisibleError,
  isWithheld,
  peoplesVerdict,
  verdictOf,
} from './judge.ts'
import { checkEvents, replaceValidator } from './listener.ts'
import { TownNetwork } from './network.ts'
import { CHOICES } from './people.ts'
import { drawSetting, type TownOptions } from './setting.ts'
import { TownTrustee } from './trustee.ts'
import type { TownModel } from './types.ts'
import { repeat, signRoll, vote } from './voting.ts'
import { draftWards, type TownWard } from './ward.ts'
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
  folder: string,
  {
    hasDesks = true,
    hasListener = true,
    ...options
  }: TownOptions & { hasDesks?: boolean; hasListener?: boolean } = {},
): Promise<TownRun> {
  const story: string[] = []
  const town = await foundTown(seed, options, folder, hasDesks, (line) => story.push(line))
  const { now } = Date
  // The clerks' computers have the time of the network.
  Date.now = () => town.network.time
  try {
    town.wards.push(...(await draftWards(town)))
    for (const ward of town.wards) await signRoll(town, ward)
    const end = await holdElection(town)
    if (hasListener) await checkEvents(town)
    return { end, isFault: false, town, story }
  } catch (error) {
    const text = error instanceof AssertionError ? error.message : `crash: ${(error as Error).stack}`
    return { end: text.split('\n')[0]!, isFault: true, town, story: [...story, text] }
  } finally {
    Date.now = now
  }
}

async function foundTown(
  seed: number,
  options: TownOptions,
  folder: string,
  hasDesks: boolean,
  tell: (line: string) => void,
): Promise<TownModel> {
  const dice = createDice(`town ${seed}`)
  const setting = drawSetting(dice, options)
  const network = new TownNetwork(setting.version)
  const connection = await network.connect()
  const events = new Set([`version ${setting.version}`, `weights: ${setting.weights}`])
  if (setting.hasCheat) events.add('a cheating registrar')
  const note = (event: string): void => {
    events.add(event)
    tell(`(${event})`)
  }
  const happens: TownModel['happens'] = (event, chance) => {
    const isSo = dice.chance(chance)
    if (isSo) note(event)
    return isSo
  }

  const trustee = new TownTrustee(network, setting, dice.fork('trustee'), note)
  const place = { network, connection, trustee, setting, folder }
  const wards: TownWard[] = []
  const tricks = dice.fork('cheat')
  const meanwhile = (): void => {
    if (setting.hasCheat && tricks.chance(0.6)) cheat(place, tricks.pick(wards), tricks)
  }
  const tasksOf = hasDesks ? desksOf(folder, connection, wards) : undefined
  const warnings = new WarningChecker(place, tell)
  const clerks = new TownClerks({ ...place, wards, tell, meanwhile, tasksOf, warnings })
  const mood = { favourite: dice.pick(CHOICES[setting.contest]), lead: dice.pick([0, 0.1, 0.3, 0.6, 0.9]) }
  return { ...place, dice, wards, clerks, warnings, mood, events, acceptances: [], happens }
}

async function holdElection(town: TownModel): Promise<string> {
  const { wards, clerks, events, setting } = town
  await vote(town)
  if (await count(town)) assert.ok(!wards.some(hasWrongStrikes), 'a mistake cannot be put right')
  await reviewResult(town)

  const invisible = wards.map(invisibleError).find(Boolean)
  const wasRight = verdictOf(decisionOf(town)) === peoplesVerdict(town)
  assert.ok(isWithheld(town) || wasRight || invisible, 'wrong verdict')
  checkCauses(town)
  if (!isWithheld(town)) {
    const isRight = (await declare(town, false)) && wasRight
    assert.ok(isRight || invisible, 'wrong declaration')
    if (!isRight) return `wrong, by ${invisible}`
    return countUncertain(town) > 0 ? 'right, despite uncertain ballots' : 'right'
  }

  checkWithheld(town)
  assert.ok(!(await clerks.declare(wards, [], false)), 'a difference is declared without its acceptance')
  // Ballots that were taken home, and voters outside the roll, explain a difference without a mistake.
  const isExplained = !wards.some(
    (ward) => hasWrongStrikes(ward) || (setting.version === 6 && countSealedOnline(town, ward) > 0),
  )
  if (isExplained || events.has('a voided result')) {
    const isRight = await declare(town, true)
    assert.ok(isRight || !isExplained, 'wrong declaration of an explained difference')
    return `withheld, then accepted ${isExplained ? 'as explained' : 'against their knowledge'}: ${isRight ? 'right' : 'wrong'}`
  }

  town.happens('a voided result', 1)
  assert.ok(await clerks.cancel(wards), 'dead end: an uncertain result cannot be voided')
  for (const { uuid } of wards) assert.ok(town.network.record(uuid).result, 'voided figures are not public')
  for (const index of wards.keys()) await repeat(town, index, false)
  return `withheld, voided, repeated: ${await holdElection(town)}`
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
  const verdict = verdictOf(decisionOf(town))
  assert.ok(verdict !== 'withheld' && verdict !== 'tied', 'the declaration decides nothing')
  assert.equal(verdict, countedVerdict(town, lot), 'the declaration differs from the counted ballots')
  return verdict === peoplesVerdict(town, lot)
}
