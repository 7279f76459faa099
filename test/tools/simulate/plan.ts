/**
 * What happens in a run, out of its seed: how many validators, who of them is an adversary of which kind,
 * what fails when, who casts a ballot where. Everything is decided here, before the run, but for what the
 * network does to each message.
 */
import { maxFaulty } from '../../../consensus/quorum.ts'
import { type Wish, wishes } from './changes.ts'
import { choose, createDice } from './dice.ts'
import { type InclusiveRange, PROFILES, profileNamed, type SimulationProfile } from './profiles.ts'
import type { AdversaryKind, Dice, Seat } from './types.ts'
import type { Ailment } from './world/files.ts'

/** Something that happens at a time after the start of the run. Those of a plan are in order. */
export type Event = { readonly atMs: number } & (
  | {
      readonly type: 'partition'
      readonly forMs: number
      /** These hear the others no more; `isMutual`: and the others do not hear them. */
      readonly members: readonly string[]
      readonly isMutual: boolean
    }
  | {
      readonly type: 'deafness'
      readonly forMs: number
      readonly kinds: readonly string[]
      /** Seats that miss statements of these kinds, mostly. */
      readonly members: readonly string[]
      readonly percent: number
    }
  | {
      readonly type: 'kill' | 'powerCut'
      readonly seat: string
      /** After so many effects on disk and network from then on. */
      readonly moments: number
      readonly downMs: number
    }
  | {
      readonly type: 'ailment'
      readonly seat: string
      readonly ailment: Ailment
      readonly forMs: number
    }
  | { readonly type: 'cast'; readonly seat: string; readonly voter: number; readonly version: number }
  | { readonly type: 'arrive'; readonly seat: string }
  /** The operator stops the node cleanly, and starts it again later. */
  | { readonly type: 'stop'; readonly seat: string; readonly downMs: number }
  /**
   * The wall clocks of these seats are set ahead by so much, or back where it is negative, and set right
   * again later.
   */
  | {
      readonly type: 'clocks'
      readonly seats: readonly string[]
      readonly wrongMs: number
      readonly forMs: number
    }
  /** A registrar names the tickets of voters who voted on paper, through a node. */
  | {
      readonly type: 'strike'
      readonly seat: string
      readonly registrar: string
      readonly voters: readonly number[]
    }
  /** The new release takes the place of the old one. */
  | { readonly type: 'install'; readonly seat: string; readonly downMs: number }
  /** The correct validators' operators agree on a change. */
  | ({ readonly type: 'change' } & Wish)
)

export interface NetworkPlan {
  readonly delayMs: InclusiveRange
  /** Probabilities. */
  readonly dropped: number
  readonly repeated: number
  readonly heldUp: number
  readonly failedRequests: number
  /** A seat whose messages take so much longer that the others decide without them. */
  readonly distant?: string
}

export interface SimulationPlan {
  readonly seed: number
  readonly profile: string
  /** Validators at the beginning. */
  readonly n: number
  readonly seats: readonly Seat[]
  /** Kinds by index of the validator. */
  readonly adversaries: ReadonlyMap<number, string>
  /** How wrong each seat's clock is. */
  readonly skewsMs: ReadonlyMap<string, number>
  /** The run begins so long before the election closes. */
  readonly closesAfterMs: number
  readonly network: NetworkPlan
  readonly events: readonly Event[]
  readonly safetyMs: number
  /** Where the protocol changes its version: who has the old release at first. */
  readonly old?: readonly string[]
  /** Whether validators may join and leave. */
  readonly isChanging?: true
  /** Whether the roll comes from an exchange, and voters vote on paper. */
  readonly isOnPaper?: true
  readonly isResting?: true
  /** Whether validators stop and die in a network that has no other faults. */
  readonly hasAbsences?: true
  /** Whether nodes run under the peer ids that the validators have published, as they do without sentries. */
  readonly hasKnownPeers?: boolean
}

/** The most that correct clocks are wrong, unless they were set so. */
export const MAX_SKEW_MS = 400
/**
 * Voters of the prepared roll, and how many of them ever vote in a run: ballots are costly to make and kept
 * in the process.
 */
export const VOTERS = 24
const VERSIONS = 2
export const ACTIVE_VOTERS = 12
/** So long before its end nothing new fails, so that the last faults have time to do harm. */
const QUIET_END_MS = 1000
/** Ballots that are cast shortly before or after the closing, and how shortly. */
const LATE_BALLOTS = 3
const LATE_MS = 600
const REGISTRARS: readonly string[] = ['registrar 1', 'registrar 2', 'registrar 3']
/** An election that closes outside the run. */
const FAR_MS = 1_800_000
/**
 * Where validators change: how many have no seat at first, and how often such a one is an adversary if there
 * may be any.
 */
const NEWCOMERS: InclusiveRange = [2, 3]
const FAULTY_NEWCOMER = 0.3
/** A newcomer begins with an empty disk, at most so late. */
const LAST_ARRIVAL_MS = 9000

/**
 * How wrong clocks are set: a time server that corrects drift, one that was out of reach, a machine with
 * another time zone.
 */
const WRONG_MS: readonly InclusiveRange[] = [
  [1000, 10_000],
  [60_000, 600_000],
  [3_600_000, 4 * 3_600_000],
]

/** Sizes by weight: small networks are cheap, and have all the trouble that large ones have. */
const SIZES: readonly number[] = [4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 5, 5, 5, 5, 6, 6, 6, 7, 7, 7, 10]

const KINDS = ['proposal', 'prepare', 'commit', 'roundChange'] as const

/** The plan of a seed; `profileName` instead of the one that the seed would take. */
export function createPlan(
  seed: number,
  profileName: string | undefined,
  kinds: Readonly<Record<string, AdversaryKind>>,
): SimulationPlan {
  const dice = createDice(`psephos ${seed}`)
  const profile = profileName ?? pickProfile(dice.fork('profile'))
  const knobs = profileNamed(profile, kinds)
  const n = dice.fork('size').pick(SIZES)
  const all = n + (knobs.changes === undefined ? 0 : dice.fork('newcomers').between(...NEWCOMERS))
  const adversaries = new Map([
    ...placeAdversaries(dice.fork('adversaries'), n, knobs, kinds),
    ...faultyNewcomers(dice.fork('faulty newcomers'), n, all, knobs, kinds),
  ])
  const seats = seatsOf(dice.fork('seats'), all, knobs, adversaries, kinds)
  const skew = dice.fork('skews')
  const isSkewed = skew.chance(0.7)
  const safetyMs = dice.fork('time').between(...(knobs.safetySeconds ?? [10, 18])) * 1000
  const closesAfterMs = dice.fork('closing').chance(knobs.closing / 100)
    ? dice.fork('closing time').between(...(knobs.closesAfterMs ?? [5000, safetyMs + 4000]))
    : FAR_MS
  const old = knobs.isUpgrading && oldOnes(dice.fork('releases'), seats)
  return {
    seed,
    profile,
    n,
    seats,
    adversaries,
    skewsMs: new Map(seats.map(({ name }) => [name, isSkewed ? skew.between(-MAX_SKEW_MS, MAX_SKEW_MS) : 0])),
    closesAfterMs,
    network: networkOf(dice.fork('network'), knobs, seats),
    events: [
      ...eventsOf(dice, knobs, seats, safetyMs),
      ...lateBallots(dice, seats, closesAfterMs),
      ...(knobs.stops ? deathBeforeClosing(dice.fork('last death'), seats, closesAfterMs) : []),
      ...wrongClocks(dice.fork('clocks'), seats, knobs, safetyMs),
      ...installations(dice.fork('installations'), old ?? [], safetyMs),
      ...strikes(dice.fork('paper'), seats, closesAfterMs, knobs),
      ...arrivals(dice.fork('arrivals'), seats, n),
      ...changes(dice.fork('changes'), n, all, adversaries, knobs, safetyMs),
    ].sort((a, b) => a.atMs - b.atMs),
    safetyMs,
    ...(old && { old }),
    ...(knobs.changes && { isChanging: true }),
    ...(knobs.onPaper && { isOnPaper: true }),
    ...(knobs.isResting && { isResting: true }),
    ...(knobs.stops && { hasAbsences: true, hasKnownPeers: dice.fork('known peers').chance(0.5) }),
  }
}

function faultyNewcomers(
  dice: Dice,
  n: number,
  all: number,
  { adversaries, only }: SimulationProfile,
  kinds: Readonly<Record<string, AdversaryKind>>,
): ReadonlyMap<number, string> {
  const names = namesOfKinds(only, kinds)
  const places = Array.from({ length: all - n }, (_, i) => n + i)
  if (names.length === 0 || adversaries[1] === 0) return new Map()
  return new Map(places.filter(() => dice.chance(FAULTY_NEWCOMER)).map((index) => [index, dice.pick(names)]))
}

/** Validators that have no seat at first come some time. */
function arrivals(dice: Dice, seats: readonly Seat[], n: number): readonly Event[] {
  return seats
    .filter(({ index }) => index !== undefined && index >= n)
    .map(({ name }) => ({ atMs: dice.between(100, LAST_ARRIVAL_MS), type: 'arrive', seat: name }))
}

/** What the operators want. Half of the time is left for it to come about. */
function changes(
  dice: Dice,
  n: number,
  all: number,
  adversaries: ReadonlyMap<number, string>,
  knobs: SimulationProfile,
  safetyMs: number,
): readonly Event[] {
  if (knobs.changes === undefined) return []
  const names = Array.from({ length: all }, (_, index) => seatName(index))
  const faulty = new Set([...adversaries.keys()].map(seatName))
  const people = { first: names.slice(0, n), all: names, adversaries: faulty }
  return wishes(dice, dice.between(...knobs.changes), people, safetyMs / 2).map((wish) => ({
    type: 'change',
    ...wish,
  }))
}

/** Ballots cast around the closing, where it is in reach: some are in time and some are not. */
function lateBallots(dice: Dice, seats: readonly Seat[], closesAfterMs: number): readonly Event[] {
  if (closesAfterMs === FAR_MS) return []
  const own = dice.fork('late ballots')
  const correct = seats.filter(({ role }) => role === 'correct').map(({ name }) => name)
  return Array.from({ length: LATE_BALLOTS }, () => ({
    atMs: closesAfterMs + own.between(-LATE_MS, LATE_MS),
    type: 'cast',
    seat: own.pick(correct),
    voter: own.between(0, ACTIVE_VOTERS - 1),
    version: own.between(0, VERSIONS - 1),
  }))
}

/** A validator dies so that its turn may last beyond the closing, and punctual ballots arrive meanwhile. */
function deathBeforeClosing(dice: Dice, seats: readonly Seat[], closesAfterMs: number): readonly Event[] {
  if (closesAfterMs === FAR_MS) return []
  const correct = seats.filter(({ role }) => role === 'correct').map(({ name }) => name)
  const [dying, reached] = choose(dice, correct, 2) as readonly [string, string]
  const voter = dice.between(0, ACTIVE_VOTERS - 1)
  const diesAtMs = closesAfterMs - dice.between(1200, 1800)
  return [
    { atMs: diesAtMs, type: 'kill', seat: dying, moments: 0, downMs: 4000 },
    { atMs: closesAfterMs - 1100, type: 'cast', seat: reached, voter, version: 0 },
    { atMs: closesAfterMs - 1050, type: 'cast', seat: reached, voter, version: 1 },
  ]
}

/**
 * Groups of voters on paper. Mostly two registrars name them, which is enough, each some time before the
 * closing.
 */
function strikes(
  dice: Dice,
  seats: readonly Seat[],
  closesAfterMs: number,
  { onPaper = [0, 0] }: SimulationProfile,
): readonly Event[] {
  const correct = seats.filter(({ role }) => role === 'correct').map(({ name }) => name)
  return Array.from({ length: dice.between(...onPaper) }, (): readonly Event[] => {
    const voters = choose(
      dice,
      Array.from({ length: ACTIVE_VOTERS }, (_, voter) => voter),
      dice.between(1, 3),
    )
    const registrars = choose(dice, REGISTRARS, dice.chance(0.8) ? 2 : 1)
    return registrars.map((registrar) => ({
      atMs: dice.between(200, closesAfterMs - LATE_MS),
      type: 'strike',
      seat: dice.pick(correct),
      registrar,
      voters,
    }))
  }).flat()
}

/** One clock is set wrong, or all of them as on one host, or any. */
function wrongClocks(
  dice: Dice,
  seats: readonly Seat[],
  { clocks = [0, 0] }: SimulationProfile,
  safetyMs: number,
): readonly Event[] {
  const names = seats.map(({ name }) => name)
  return Array.from({ length: dice.between(...clocks) }, () => ({
    atMs: dice.between(200, safetyMs - QUIET_END_MS),
    type: 'clocks',
    seats: choose(dice, names, dice.pick([1, 1, names.length, dice.between(1, names.length)])),
    wrongMs: dice.between(...dice.pick(WRONG_MS)) * dice.pick([1, -1]),
    forMs: dice.between(500, 8000),
  }))
}

/** Any number of the correct ones, so that at times a quorum has the new release and at times not. */
function oldOnes(dice: Dice, seats: readonly Seat[]): readonly string[] {
  const names = seats.filter(({ role }) => role !== 'puppet').map(({ name }) => name)
  return choose(dice, names, dice.between(1, names.length))
}

/** Everybody has the new release when the faults end. */
function installations(dice: Dice, old: readonly string[], safetyMs: number): readonly Event[] {
  return old.map((seat) => ({
    atMs: dice.between(200, safetyMs - QUIET_END_MS),
    type: 'install',
    seat,
    downMs: dice.between(1, QUIET_END_MS / 2),
  }))
}

/** The name of a validator's seat. */
export function seatName(index: number): string {
  return `validator ${index + 1}`
}

function pickProfile(dice: Dice): string {
  const names = Object.entries(PROFILES).flatMap(([name, { weight }]) => new Array<string>(weight).fill(name))
  return dice.pick(names)
}

function namesOfKinds(
  only: SimulationProfile['only'],
  kinds: Readonly<Record<string, AdversaryKind>>,
): readonly string[] {
  return Object.keys(kinds).filter((name) => only?.includes(name) ?? true)
}

function placeAdversaries(
  dice: Dice,
  n: number,
  { adversaries, only }: SimulationProfile,
  kinds: Readonly<Record<string, AdversaryKind>>,
): ReadonlyMap<number, string> {
  const names = namesOfKinds(only, kinds)
  if (names.length === 0) return new Map()
  const indices = Array.from({ length: n }, (_, index) => index)
  const places = choose(dice, indices, Math.min(maxFaulty(n), dice.between(...adversaries)))
  // Half of the conspiracies are of one kind.
  const one = dice.chance(0.5) ? dice.pick(names) : undefined
  return new Map(places.map((index) => [index, one ?? dice.pick(names)]))
}

function seatsOf(
  dice: Dice,
  validatorCount: number,
  knobs: SimulationProfile,
  adversaries: ReadonlyMap<number, string>,
  kinds: Readonly<Record<string, AdversaryKind>>,
): readonly Seat[] {
  const validators = Array.from({ length: validatorCount }, (_, index): readonly Seat[] => {
    const name = seatName(index)
    const kind = adversaries.get(index)
    if (kind === undefined) return [{ name, index, role: 'correct' }]
    const puppet: Seat = { name, index, role: 'puppet' }
    return kinds[kind]!.seatsPerIndex === 1 ? [puppet] : [puppet, { ...puppet, name: `${name} twin` }]
  })
  const observer: Seat = { name: 'observer 1', index: undefined, role: 'observer' }
  return [...validators.flat(), ...(dice.chance(knobs.observer / 100) ? [observer] : [])]
}

function networkOf(dice: Dice, knobs: SimulationProfile, seats: readonly Seat[]): NetworkPlan {
  const thousandth = (range: InclusiveRange): number => dice.between(...range) / 1000
  return {
    delayMs: [dice.between(0, 5), dice.between(...knobs.delayMs) + 5],
    dropped: thousandth(knobs.dropped),
    repeated: thousandth(knobs.repeated),
    heldUp: thousandth(knobs.heldUp),
    failedRequests: thousandth(knobs.failedRequests),
    ...(knobs.stops && { distant: dice.pick(seats).name }),
  }
}

function eventsOf(
  dice: Dice,
  knobs: SimulationProfile,
  seats: readonly Seat[],
  safetyMs: number,
): readonly Event[] {
  const names = seats.map(({ name }) => name)
  const correct = seats.filter(({ role }) => role === 'correct').map(({ name }) => name)
  const mortal = seats.filter(({ role }) => role !== 'puppet').map(({ name }) => name)
  const lastMs = safetyMs - QUIET_END_MS
  const some = (
    name: string,
    range: InclusiveRange,
    make: (dice: Dice, atMs: number) => Event,
  ): readonly Event[] => {
    const own = dice.fork(name)
    return Array.from({ length: own.between(...range) }, () => make(own, own.between(200, lastMs)))
  }
  const death =
    (type: 'kill' | 'powerCut') =>
    (own: Dice, atMs: number): Event => ({
      atMs,
      type,
      seat: own.pick(mortal),
      moments: own.between(0, 30),
      downMs: own.chance(0.3) ? own.between(1, 200) : own.between(200, 6000),
    })
  const events: readonly Event[] = [
    ...some('partitions', knobs.partitions, (own, atMs) => ({
      atMs,
      type: 'partition',
      forMs: own.between(500, 8000),
      members: choose(own, names, own.chance(0.4) ? 1 : own.between(1, names.length - 1)),
      isMutual: own.chance(0.6),
    })),
    ...some('deafness', knobs.deafness, (own, atMs) => ({
      atMs,
      type: 'deafness',
      forMs: own.between(300, 5000),
      kinds: choose(own, KINDS, own.between(1, 2)),
      members: choose(own, names, own.between(1, names.length)),
      percent: own.pick([60, 90, 100]),
    })),
    ...some('kills', knobs.kills, death('kill')),
    ...some('power cuts', knobs.powerCuts, death('powerCut')),
    ...some('stops', knobs.stops ?? [0, 0], (own, atMs) => ({
      atMs,
      type: 'stop',
      seat: own.pick(correct),
      downMs: own.between(1, 3000),
    })),
    ...some('ailments', knobs.diskFailures, (own, atMs) => ({
      atMs,
      type: 'ailment',
      seat: own.pick(mortal),
      ailment: own.pick(['full', 'failing'] as const),
      forMs: own.between(100, 4000),
    })),
    ...some('ballots', knobs.ballots, (own, atMs) => ({
      atMs,
      type: 'cast',
      seat: own.pick(correct),
      voter: own.between(0, ACTIVE_VOTERS - 1),
      version: own.between(0, VERSIONS - 1),
    })),
    ...seats
      .filter(({ role }) => role === 'observer')
      .map(
        ({ name }): Event => ({
          atMs: dice.fork('arrival').between(3000, lastMs),
          type: 'arrive',
          seat: name,
        }),
      ),
  ]
  return events
}
