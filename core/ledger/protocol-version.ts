/**
 * Defines the versions of the protocol and all differences between them. The validators decide at which
 * height a version takes effect (governance.ts), so all nodes switch rules at the same block. The code that
 * executes a block asks this module for the rules at that height. No other module in this folder knows
 * version numbers.
 *
 * A release supports the versions from OLDEST_VERSION to NEWEST_VERSION. To add a version, add its rules to
 * `VERSIONS`, with a field of {@link VersionRules} for each difference. From version 2 on, all block headers
 * have the same fields and end with the version (block.ts). So a release can read the version number even if
 * it does not support that version.
 */
import { assert } from '../base/index.ts'
import { MAX_BLOCK_MIXED } from './mixing/limits.ts'
import { ROLL_ENTRIES_PER_POINT } from './roll/limits.ts'
import type { TransactionKind } from './transactions/transaction.ts'

/** The oldest protocol version that this release supports, and the default version of a new network. */
export const OLDEST_VERSION = 1
export const NEWEST_VERSION = 4

export interface RestTimes {
  /** Maximum time between two blocks of a resting network. */
  readonly restMs: number
  /** How long nothing must happen before a rest begins. */
  readonly quietMs: number
}

export interface VersionRules {
  /** Whether a block may contain transactions of this kind. A version can add kinds and remove them. */
  readonly takes: (kind: TransactionKind) => boolean
  /** Whether the steps of a key ceremony have a minimum length (ceremony-time.ts). */
  readonly hasLeastSteps: boolean
  /** Whether an election may have questions with lists of candidates, rankings or grades. */
  readonly hasAllQuestions: boolean
  /**
   * Whether the safeguards apply: rules that stop a single cheating party from changing or blocking an
   * election (safeguards.ts).
   */
  readonly hasSafeguards?: boolean
  /** Present if the network rests while nothing is due (rest.ts). */
  readonly rest?: RestTimes
  /** If an election has more ciphertexts to shuffle than this, validators review its count (review.ts). */
  readonly maxBlockMixed?: number
  /** Number of roll entries that count as one point of a block's work (block.ts). The default is 1. */
  readonly rollEntriesPerPoint?: number
}

/** The versions that a release supports: the rules of all versions from `oldest` on, in order. */
export interface Release {
  readonly oldest: number
  readonly versions: readonly VersionRules[]
}

/** The protocol version that introduced each kind of transaction, if it is not version 1. */
const LATER_KINDS: Readonly<Partial<Record<TransactionKind, number>>> = {
  mixingPart: 2,
  ticketStrike: 3,
  ticketShuffle: 3,
  ticketDecryption: 3,
  change: 4,
  draftWithdrawal: 4,
  filePiece: 4,
  mixingPiece: 4,
  finding: 4,
  returnKey: 4,
}
const takenIn =
  (version: number): VersionRules['takes'] =>
  (kind) =>
    (LATER_KINDS[kind] ?? 1) <= version

const REST: RestTimes = { restMs: 600_000, quietMs: 60_000 }

const VERSIONS: readonly VersionRules[] = [
  { takes: takenIn(1), hasLeastSteps: false, hasAllQuestions: false },
  { takes: takenIn(2), hasLeastSteps: true, hasAllQuestions: true },
  { takes: takenIn(3), hasLeastSteps: true, hasAllQuestions: true },
  {
    takes: takenIn(4),
    hasLeastSteps: true,
    hasAllQuestions: true,
    hasSafeguards: true,
    rest: REST,
    maxBlockMixed: MAX_BLOCK_MIXED,
    rollEntriesPerPoint: ROLL_ENTRIES_PER_POINT,
  },
]

export const RELEASE: Release = { oldest: OLDEST_VERSION, versions: VERSIONS }

assert(VERSIONS.length === NEWEST_VERSION - OLDEST_VERSION + 1, 'each version that a release knows has rules')

export function newestOf({ oldest, versions }: Release): number {
  return oldest + versions.length - 1
}

export function rulesOf({ oldest, versions }: Release, version: number): VersionRules | undefined {
  return versions[version - oldest]
}

/** Returns how long a network of this protocol version may rest, in milliseconds; 0 if it never rests. */
export function longestRestMs(version: number = OLDEST_VERSION): number {
  return rulesOf(RELEASE, Math.min(version, NEWEST_VERSION))?.rest?.restMs ?? 0
}
