/**
 * What a seed means: the kind of election, its faulty parties, and their tricks. Each role has at most one
 * faulty party.
 */
import { createDice } from '../dice.ts'
import type { Dice } from '../types.ts'
import { GENERAL_TRICKS, TRICKS } from './tricks/index.ts'
import { RETURN_CODE_TRICKS } from './tricks/return-codes.ts'
import type { Trick } from './tricks/trick.ts'
import type {
  ElectionRunPlan,
  ElectionRunSetting,
  PartyRole,
  SimulatedElectionKind,
  TrusteeSet,
} from './types.ts'
import {
  ADMINISTRATOR,
  DESKS,
  ENDINGS_VERSION,
  PRINTER,
  RECONCILING_VERSION,
  REGISTRARS,
  SAFE_VERSION,
  SECRECY_VERSION,
  TRUSTEE_SETS,
  VOTERS,
} from './world/cast.ts'

export const KINDS: readonly SimulatedElectionKind[] = [
  'plain',
  'weighted',
  'lists',
  'ranked',
  'exchanged',
  'paper',
  'poll',
]

/** The set with the cheapest threshold ceremony comes most often. */
const SETS: readonly TrusteeSet[] = [
  ...Array<TrusteeSet>(7).fill('two of three'),
  'two mandatory',
  'three of four',
  'mandatory and two of three',
]
/** One in so many seeds has return codes. */
const RETURN_CODES_EVERY = 11
/** The share of the seeds whose parties cheat under protocol version 4, and of the others under 5. */
const OLDER_CHANCE = 0.2
const MAX_FURTHER_TRICKS = 3
const IN_BLOCKS: readonly string[] = ['false-factor', 'own-shuffles', 'one-voter']

type Played = ElectionRunPlan['tricks'][number]

/** What `--profile` can name: a trick, and after `@` the protocol version if the seed shall not choose it. */
export const PROFILES: readonly string[] = Object.keys(TRICKS).flatMap((name) => [
  name,
  `${name}@${SAFE_VERSION}`,
  `${name}@${ENDINGS_VERSION}`,
  `${name}@${RECONCILING_VERSION}`,
  `${name}@${SECRECY_VERSION}`,
])

/** Returns the plan of a seed, with one of the {@link PROFILES} if it is given. */
export function planOf(seed: number, profile?: string): ElectionRunPlan {
  const [first, version] = profile?.split('@') ?? []
  const dice = createDice(`election ${seed}`)
  const all = Object.entries(TRICKS).flatMap(([name, { roles }]) => roles.map((role) => ({ name, role })))
  const canBegin = ({ name }: Played): boolean =>
    first === undefined
      ? !needsLimit(TRICKS[name]!) && name in RETURN_CODE_TRICKS === (seed % RETURN_CODES_EVERY === 0)
      : name === first
  const main = pickTrick(dice, all.filter(canBegin))
  const setting = settingFor(TRICKS[main.name]!, dice)
  const tricks = [main]
  const isAlone = main.role === 'quorum' || setting.hasGroups || setting.hasSpendingLimit
  const further = isAlone ? 0 : dice.between(0, MAX_FURTHER_TRICKS)
  for (let i = 0; i < further; i++) {
    const isOpen = ({ name, role }: Played): boolean =>
      role !== 'quorum' &&
      fits(TRICKS[name]!, setting) &&
      // The other single attacks assume that voters and times stay as they are.
      (!setting.changesPlans || name in GENERAL_TRICKS || needsChanges(TRICKS[name]!)) &&
      !tricks.some((one) => one.name === name && one.role === role)
    tricks.push(pickTrick(dice, all.filter(isOpen)))
  }
  const roles = tricks.flatMap(({ name, role }) => [role, TRICKS[name]!.accomplice ?? role])
  const faulty = new Map(roles.map((role) => [role, dice.fork(role).pick(partiesOf(role, setting))]))
  // Some attacks on shuffles and decryptions assume that blocks verify them.
  const isMixed = setting.kind === 'ranked' || setting.kind === 'exchanged'
  const isReviewed =
    isMixed && tricks.every(({ name }) => !IN_BLOCKS.includes(name)) && dice.fork('review').chance(0.5)
  const hasRests = !setting.changesPlans && seed % 3 === 0
  const course = courseOf(setting, version, dice.fork('course'))
  return { ...setting, ...course, seed, isReviewed, faulty, tricks, hasRests }
}

/** Picks the protocol version, and what only runs from version 5 on have. */
function courseOf(
  { kind, changesPlans, hasReturnCodes, ...setting }: ElectionRunSetting,
  named: string | undefined,
  dice: Dice,
): Pick<ElectionRunPlan, 'version' | 'upgrades' | 'hasEndings' | 'isReconciled' | 'isMeeting' | 'hasCopy'> {
  const later = dice.fork('version').chance(OLDER_CHANCE) ? ENDINGS_VERSION : RECONCILING_VERSION
  const drawn = dice.chance(OLDER_CHANCE) ? SAFE_VERSION : later
  const version = setting.hasSpendingLimit ? SECRECY_VERSION : Number(named ?? drawn)
  // Version 3 has no changes of plans, so only later upgrades can meet them.
  const upgrades = changesPlans ? version >= ENDINGS_VERSION && dice.chance(0.1) : setting.upgrades
  const first = upgrades ? version - 1 : version
  const [hasEndings, isReconciled] = [first >= ENDINGS_VERSION, first >= RECONCILING_VERSION]
  const hasMore = hasEndings && !upgrades && changesPlans && !hasReturnCodes
  const isMeeting = hasMore && kind !== 'poll' && dice.chance(0.25)
  const hasCopy = hasMore && !isMeeting && dice.chance(kind === 'poll' ? 0.5 : 0.25)
  return { version, upgrades, hasEndings, isReconciled, isMeeting, hasCopy }
}

function pickTrick(dice: Dice, all: readonly Played[]): Played {
  const weights = all.map(({ name }) => Math.ceil(100 * (TRICKS[name]!.weight ?? 1)))
  let left = dice.between(
    1,
    weights.reduce((sum, weight) => sum + weight, 0),
  )
  for (const [i, weight] of weights.entries()) {
    left -= weight
    if (left <= 0) return all[i]!
  }
  throw new Error('there is no trick to pick')
}

/** Draws settings until one has what the trick needs. */
function settingFor(trick: Trick, dice: Dice): ElectionRunSetting {
  for (;;) {
    const kind = dice.pick(KINDS)
    const setting: ElectionRunSetting = {
      kind,
      trustees: dice.pick(SETS),
      hasPaper: kind === 'paper' || (kind === 'exchanged' && dice.chance(0.4)),
      hasLogIn: (kind === 'plain' || kind === 'exchanged') && dice.chance(0.2),
      // Other tricks assume a single exchange, so only a trick that needs groups gets them, and plays alone.
      hasGroups: trick.needs?.hasGroups?.includes(true) ?? false,
      hasOutsideTrustee: dice.chance(0.1),
      correctsRoll: dice.chance(0.3),
      losesValidator: dice.chance(0.1),
      upgrades: dice.chance(0.15),
      changesPlans: needsChanges(trick),
      hasReturnCodes: trick.needs?.hasReturnCodes?.includes(true) ?? false,
      hasSpendingLimit: needsLimit(trick),
    }
    if (fits(trick, setting)) return setting
  }
}

function needsChanges({ needs }: Trick): boolean {
  return needs?.changesPlans?.includes(true) ?? false
}

/** Limits need protocol version 7, which only a profile runs. */
function needsLimit({ needs }: Trick): boolean {
  return needs?.hasSpendingLimit?.includes(true) ?? false
}

function fits({ needs = {} }: Trick, setting: ElectionRunSetting): boolean {
  return Object.entries<readonly unknown[]>(needs).every(([key, values]) =>
    values.includes(setting[key as keyof ElectionRunSetting]),
  )
}

function partiesOf(role: PartyRole, { trustees, hasReturnCodes }: ElectionRunSetting): readonly string[] {
  const { mandatory, members } = TRUSTEE_SETS[trustees]
  const parties: Readonly<Record<PartyRole, readonly string[]>> = {
    voter: VOTERS,
    stranger: ['stranger'],
    administrator: [ADMINISTRATOR],
    registrar: REGISTRARS.filter((name) => !hasReturnCodes || name !== PRINTER),
    desk: DESKS,
    trustee: [...mandatory, ...members],
    validator: ['validator 2'],
    quorum: ['quorum'],
  }
  return parties[role]
}
