/**
 * Profiles: how much of which faults a run has. A profile gives ranges; the plan throws the dice. A run
 * without a named profile takes one by weight.
 */

import { assert } from '../../../core/base/assert.ts'
import type { AdversaryKind } from './types.ts'

/** From, to; both possible. */
export type InclusiveRange = readonly [low: number, high: number]

export interface SimulationProfile {
  /** One line for people. */
  readonly describe: string
  /** How often it is taken when none is named. */
  readonly weight: number
  /** Milliseconds that a message takes, at most so long. */
  readonly delayMs: InclusiveRange
  /** In a thousand: messages lost, doubled, and held up for longer than a round. */
  readonly dropped: InclusiveRange
  readonly repeated: InclusiveRange
  readonly heldUp: InclusiveRange
  /** In a thousand: requests that fail, before or in the middle of their answer. */
  readonly failedRequests: InclusiveRange
  /** How many of each in the safety phase. */
  readonly partitions: InclusiveRange
  /** Windows in which some do not hear one or two kinds of statements. */
  readonly deafness: InclusiveRange
  readonly kills: InclusiveRange
  readonly powerCuts: InclusiveRange
  readonly diskFailures: InclusiveRange
  /** Adversaries: at most as many as n bears. */
  readonly adversaries: InclusiveRange
  /** The kinds of adversaries, if not all. */
  readonly only?: readonly string[]
  /** In a hundred: an observer comes late; the election closes before the end. */
  readonly observer: number
  readonly closing: number
  /**
   * When it closes after the beginning of the run, if it does; and how long faults last, instead of the usual
   * ranges.
   */
  readonly closesAfterMs?: InclusiveRange
  readonly safetySeconds?: InclusiveRange
  /** How often wall clocks are set wrong. */
  readonly clocks?: InclusiveRange
  /** Ballots cast. */
  readonly ballots: InclusiveRange
  /** Whether the protocol changes its version in the run, while some still have the old release. */
  readonly isUpgrading?: true
  /** How often validators join, leave or hand over their seats; their number stays without it. */
  readonly changes?: InclusiveRange
  /**
   * How many groups of voters vote on paper. The roll then comes from an exchange, and registrars name
   * tickets.
   */
  readonly onPaper?: InclusiveRange
  /** Whether the network has protocol version 4, and rests while nothing is due. */
  readonly isResting?: true
  /**
   * How often a node stops cleanly. A validator then also dies shortly before the closing, one node is distant,
   * and a round lasts several heartbeats. Such a profile must not lose or hold up messages.
   */
  readonly stops?: InclusiveRange
}

const NONE: InclusiveRange = [0, 0]

const CALM: SimulationProfile = {
  describe: 'delays only: what every other profile must be better than',
  weight: 4,
  delayMs: [5, 60],
  dropped: NONE,
  repeated: NONE,
  heldUp: NONE,
  failedRequests: NONE,
  partitions: NONE,
  deafness: NONE,
  kills: NONE,
  powerCuts: NONE,
  diskFailures: NONE,
  adversaries: NONE,
  observer: 20,
  closing: 30,
  ballots: [6, 14],
}

const BYZANTINE: SimulationProfile = {
  ...CALM,
  describe: 'as many adversaries as n bears, in a network that is nearly well',
  weight: 16,
  delayMs: [5, 150],
  dropped: [0, 80],
  repeated: [0, 50],
  adversaries: [1, 3],
}

/** By name. */
export const PROFILES: Readonly<Record<string, SimulationProfile>> = {
  calm: CALM,
  lossy: {
    ...CALM,
    describe: 'messages lost, doubled, late and out of order; requests that break off',
    weight: 10,
    delayMs: [20, 250],
    dropped: [20, 300],
    repeated: [20, 150],
    heldUp: [5, 60],
    failedRequests: [50, 400],
  },
  partitions: {
    ...CALM,
    describe: 'the network splits: in two, one way only, or around one validator',
    weight: 12,
    delayMs: [10, 120],
    dropped: [0, 50],
    partitions: [2, 5],
    failedRequests: [0, 100],
  },
  votes: {
    ...CALM,
    describe:
      'some do not hear proposals, prepares, commits or round changes: rounds end prepared and are taken up again',
    weight: 18,
    delayMs: [10, 120],
    dropped: [0, 80],
    deafness: [4, 9],
  },
  crashes: {
    ...CALM,
    describe: 'processes die and power fails at any moment, also in the middle of writing',
    weight: 16,
    delayMs: [5, 100],
    dropped: [0, 50],
    deafness: [0, 3],
    kills: [2, 6],
    powerCuts: [2, 6],
  },
  disks: {
    ...CALM,
    describe: 'disks are full or fail for a while, and power fails',
    weight: 8,
    kills: [0, 2],
    powerCuts: [0, 3],
    diskFailures: [1, 4],
  },
  byzantine: BYZANTINE,
  liars: {
    ...BYZANTINE,
    describe: 'adversaries that lie about prepared blocks, where rounds often change',
    weight: 0,
    deafness: [5, 9],
    only: ['round-change-liar'],
  },
  clocks: {
    ...CALM,
    describe: 'wall clocks are set ahead or back, by seconds or by hours, and the election closes meanwhile',
    weight: 8,
    delayMs: [10, 120],
    dropped: [0, 50],
    kills: [0, 2],
    adversaries: [0, 1],
    closing: 60,
    clocks: [1, 5],
  },
  backdating: {
    ...BYZANTINE,
    describe: 'nobody hears anybody while the election closes, and adversaries date blocks before that',
    weight: 0,
    closing: 100,
    closesAfterMs: [3000, 4500],
    safetySeconds: [16, 18],
    only: ['backdater'],
  },
  upgrade: {
    ...CALM,
    describe: 'the protocol changes its version, some have the old release when it does, and processes die',
    weight: 0,
    delayMs: [10, 120],
    dropped: [0, 100],
    deafness: [0, 3],
    kills: [0, 3],
    powerCuts: [0, 2],
    closing: 0,
    isUpgrading: true,
  },
  membership: {
    ...CALM,
    describe: 'validators join, leave and rotate keys, some of them adversaries, while others fail',
    weight: 6,
    delayMs: [10, 120],
    dropped: [0, 100],
    repeated: [0, 50],
    failedRequests: [0, 100],
    partitions: [0, 2],
    deafness: [0, 4],
    kills: [1, 5],
    powerCuts: [0, 3],
    adversaries: [0, 3],
    ballots: [10, 20],
    changes: [2, 6],
  },
  paper: {
    ...CALM,
    describe: 'registrars strike off voters by their tickets, and trustees die while they open them',
    weight: 0,
    delayMs: [10, 120],
    dropped: [0, 100],
    kills: [0, 4],
    powerCuts: [0, 2],
    adversaries: [0, 1],
    closing: 100,
    closesAfterMs: [6000, 9000],
    safetySeconds: [10, 16],
    ballots: [10, 16],
    onPaper: [2, 5],
  },
  rests: {
    ...CALM,
    describe:
      'the network rests between few ballots, and must wake despite faults, adversaries and wrong clocks',
    weight: 0,
    delayMs: [10, 150],
    dropped: [0, 150],
    repeated: [0, 50],
    heldUp: [0, 20],
    partitions: [0, 2],
    deafness: [0, 4],
    kills: [0, 2],
    powerCuts: [0, 1],
    adversaries: [0, 2],
    clocks: [0, 1],
    closesAfterMs: [28_000, 40_000],
    safetySeconds: [36, 44],
    ballots: [1, 4],
    isResting: true,
  },
  absence: {
    ...CALM,
    describe: 'validators stop, die and return in a sound network, and adversaries try to get others skipped',
    weight: 8,
    delayMs: [5, 45],
    kills: [0, 1],
    stops: [1, 2],
    adversaries: [0, 1],
    only: ['non-proposer', 'intermittent', 'vote-hider'],
    closing: 50,
    closesAfterMs: [6000, 9000],
    safetySeconds: [10, 14],
  },
  storm: {
    ...CALM,
    describe: 'everything at once',
    weight: 16,
    delayMs: [10, 200],
    dropped: [0, 150],
    repeated: [0, 100],
    heldUp: [0, 30],
    failedRequests: [0, 200],
    partitions: [0, 3],
    deafness: [1, 5],
    kills: [0, 3],
    powerCuts: [0, 3],
    diskFailures: [0, 1],
    adversaries: [0, 3],
    clocks: [0, 2],
  },
}

/** Names that can be asked for: the profiles, and the kinds of adversaries. */
export function profileNames(kinds: Readonly<Record<string, AdversaryKind>>): readonly string[] {
  return [...Object.keys(PROFILES), ...Object.keys(kinds)]
}

/**
 * A profile by name; the name of a kind of adversary is the profile in which there is that kind and no other.
 */
export function profileNamed(
  name: string,
  kinds: Readonly<Record<string, AdversaryKind>>,
): SimulationProfile {
  const profile = PROFILES[name] ?? (Object.hasOwn(kinds, name) ? { ...BYZANTINE, only: [name] } : undefined)
  assert(profile !== undefined, `there is a profile ${name}`)
  return profile
}
