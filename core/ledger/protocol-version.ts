/**
 * Defines the versions of the protocol and the rules that each one adds. The validators decide at which
 * height a version takes effect (governance.ts), so all nodes switch at the same block. Code that depends on
 * the version names its rule and asks {@link applies}. A kind of transaction states its own first version.
 *
 * Remaining risks (docs/security/risks.md):
 * - Before version 5, an election can grow too large to audit.
 * - Before version 4, an enrolment server can overfill a group, and an administrator can hide an election
 *   from lists or withhold its rules. Paper rankings go uncounted, and batches of decrypted tickets can be
 *   smaller.
 */
import { assert } from '../base/assert.ts'
import { MAX_BLOCK_MIXED, MAX_SLOW_HEARTBEAT_MS, ROLL_ENTRIES_PER_POINT, SLOW_HEARTBEATS } from './limits.ts'
import type { TransactionKind } from './transactions/transaction.ts'
import type { ElectionRecord } from './types.ts'

/** The oldest protocol version that this release supports. */
export const OLDEST_VERSION = 1

export const NEWEST_VERSION = 7

export interface RestTimes {
  /** Maximum time between two blocks of a resting network. */
  readonly restMs: number
  /** How long nothing must happen before a rest begins. */
  readonly quietMs: number
}

/** The flags and numbers in which versions differ. The tables below say which rules each flag switches on. */
interface Version {
  readonly hasLeastSteps: boolean
  readonly hasAllQuestions: boolean
  /** Whether the version stops a single cheating party from changing or blocking an election. */
  readonly hasSafeguards?: boolean
  /** Whether elections are closed, released and declared, and registrars act by one kind of request. */
  readonly hasEndings?: boolean
  /** Whether paper is reconciled before the count, and each election can reach an end. */
  readonly hasReconciliation?: boolean
  /** Whether the ledger keeps small subtotals secret, unless the registrars accept their disclosure. */
  readonly hasSecrecy?: boolean
  /** Whether the ledger tells a trustee's routine change of keys from the removal of a key. */
  readonly hasRotations?: boolean
  /** Whether budgets can have limits, points, packed ballots and the funding rules of cities. */
  readonly hasCityBudgets?: boolean
  /** Whether the state root covers all that execution reads, so that a node can fetch a state. */
  readonly hasSnapshots?: boolean
  /** Whether the count of a copy with earlier paper voters begins only by its release. */
  readonly hasReleasedCopies?: boolean
  /** Whether registrars can dispose of ended elections, and validators can remove files. */
  readonly hasDisposals?: boolean
  /** Present if the network rests while nothing is due (blocks/idle.ts). */
  readonly rest?: RestTimes
  /** If an election has more ciphertexts to shuffle than this, validators review its count (review.ts). */
  readonly maxBlockMixed?: number
  /**
   * Number of roll entries that count as one point of a block's work (blocks/capacity.ts). The default is 1.
   */
  readonly rollEntriesPerPoint?: number
}

const VERSION_4: Version = {
  hasLeastSteps: true,
  hasAllQuestions: true,
  hasSafeguards: true,
  rest: { restMs: 600_000, quietMs: 60_000 },
  maxBlockMixed: MAX_BLOCK_MIXED,
  rollEntriesPerPoint: ROLL_ENTRIES_PER_POINT,
}

const VERSION_6: Version = { ...VERSION_4, hasEndings: true, hasReconciliation: true }

/** The versions from OLDEST_VERSION on. Version 3 adds only kinds of transaction. */
export const VERSIONS: readonly Version[] = [
  { hasLeastSteps: false, hasAllQuestions: false },
  { hasLeastSteps: true, hasAllQuestions: true },
  { hasLeastSteps: true, hasAllQuestions: true },
  VERSION_4,
  { ...VERSION_4, hasEndings: true },
  VERSION_6,
  {
    ...VERSION_6,
    hasSecrecy: true,
    hasRotations: true,
    hasCityBudgets: true,
    hasSnapshots: true,
    hasReleasedCopies: true,
    hasDisposals: true,
  },
]

assert(VERSIONS.length === NEWEST_VERSION - OLDEST_VERSION + 1, 'each version that a release knows has rules')

/** The rules that depend on the version of the block. */
const BLOCK_RULES = {
  /** The steps of a key ceremony have a minimum length. */
  leastSteps: 'hasLeastSteps',
  /** Questions may have lists of candidates, rankings or grades. */
  allQuestions: 'hasAllQuestions',
  /** Elections get `safeguards`, and with them the rules of `ELECTION_RULES`. */
  safeguards: 'hasSafeguards',
  /** The check of a draft does not depend on the JavaScript engine. */
  portableDrafts: 'hasSafeguards',
  /** Each administrator, registrar and voter has limits. A mempool applies them in every version. */
  limits: 'hasSafeguards',
  /** A large key ceremony uses more of a block's room. */
  ceremonyCosts: 'hasSafeguards',
  /** Round changes may travel between validators without their prepares. Older releases refuse those. */
  shortRoundChanges: 'hasSafeguards',
  /** A key that the validators have removed signs nothing, and its seats can get successors. */
  successors: 'hasEndings',
  /** No node goes back to an earlier release, so a trustee may store keys that such a release cannot read. */
  monthKeys: 'hasEndings',
  /** A board takes no more ballots than an audit reads, and keeps room for each credential's first one. */
  auditableBoards: 'hasEndings',
  /** A validator publishes new addresses, and an admission may take effect before its height. */
  membership: 'hasEndings',
  /** A rule may list what its base counts, name answers that cannot win, and have cents or a scale. */
  finerRules: 'hasEndings',
  /** A budget may have the `CITY_FIELDS`, and its ballots prove their limits. */
  cityBudgets: 'hasCityBudgets',
  /** A change of offices is never far ahead, and overtakes later ones. A distant motion allows rests. */
  overtaking: 'hasReconciliation',
  /** A registrar's successor needs only the remaining registrars, or the administrator if none remains. */
  vacantSeats: 'hasReconciliation',
  /** A copy may name other trustees. That of an electorate needs a complete poll, and keeps its texts. */
  pollCopies: 'hasReconciliation',
  /** Empty blocks are rarer while the network only waits for ballots or for a meeting's chair. */
  slowHeartbeat: 'hasReconciliation',
  /** The genesis file can have more than 512 amendments. */
  moreAmendments: 'hasReconciliation',
  /** The copy of an election with strikes or paper totals has no deadline for its release. */
  releasedCopies: 'hasReleasedCopies',
  /** A trustee's change can be a rotation, and a draft may name a decided key before it takes office. */
  rotations: 'hasRotations',
  /** Elections of every version can be held and disposed of, and files removed (disposal/disposal.ts). */
  disposals: 'hasDisposals',
  /** Each election whose lists a block can read has a `votersRoot` (state/voters-root.ts). */
  snapshots: 'hasSnapshots',
} as const

/** The rules that an election follows from the upgrade on, whenever it was drafted. */
const ELECTION_RULES = {
  /** Transactions may have steps, companions, spares, details of paper totals and proofs of factors. */
  longerForms: 'hasSafeguards',
  /** Open elections note when the network stood still. */
  standstills: 'hasSafeguards',
  /** Sequence numbers prevent replays. */
  steps: 'hasSafeguards',
  /** A decryption has a proof of its factors. */
  factorProofs: 'hasSafeguards',
  /**
   * A registrar signs one roll at a time, cannot replace a roll that another signed, and loses a false one.
   */
  strictRolls: 'hasSafeguards',
  /** Agreed paper totals stand until the registrars agree on others. */
  standingTotals: 'hasSafeguards',
  /** A roll may have more voters with rankings or grades than a block can verify. */
  largeCounts: 'hasSafeguards',
  /** Exchanges must fit their election and each other, and their ceremonies wait less for slow trustees. */
  strictExchanges: 'hasSafeguards',
  /** Some tickets are held back for the last batch, and a ticket counts only once towards the limit. */
  strictTickets: 'hasSafeguards',
} as const

/** The rules that an election follows only if it was drafted under them. */
const DRAFT_RULES = {
  /** The registrars can cancel the election and change its plans. */
  changes: 'hasSafeguards',
  /** A reserve exchange has a minimum length, and its tickets strike off only voters of its weight. */
  strictReserves: 'hasSafeguards',
  /** The election has an `ending`: it is closed, counted and declared, and its state has no sentences. */
  endings: 'hasEndings',
  /** Registrars act by the transaction `request`, in place of four older kinds. */
  requests: 'hasEndings',
  /** A motion has its own earliest closing, and its key ceremony waits only briefly for a silent trustee. */
  quickMotions: 'hasEndings',
  /** A further ballot names the one that it replaces, and a credential that casts many is slowed down. */
  replacements: 'hasEndings',
  /** Strikes can be taken back, too few ballots stay sealed, and an uncertain result can be voided. */
  reconciliation: 'hasReconciliation',
  /** An electorate takes no roll and no request until its poll is complete. */
  completePolls: 'hasReconciliation',
  /** An exchange fails undecrypted if a standstill has kept its voters out. */
  stalledExchanges: 'hasReconciliation',
  /** A voter can be removed without spares, and no code is given out after the closing. */
  removals: 'hasReconciliation',
  /** Small subtotals stay sealed, unless the registrars accept their disclosure (record/secrecy.ts). */
  secrecy: 'hasSecrecy',
  /** Each later change of a trustee's key says whether it is a rotation. */
  markedRotations: 'hasRotations',
} as const

type RecordRule = keyof typeof ELECTION_RULES | keyof typeof DRAFT_RULES
export type ProtocolRule = keyof typeof BLOCK_RULES | RecordRule
type Recorded = Pick<ElectionRecord, 'safeguards' | 'ending' | 'reconciliation' | 'secrecy'>

const FLAGS = { ...BLOCK_RULES, ...ELECTION_RULES, ...DRAFT_RULES }

/** A block with the rules of its version. They are undefined if the release does not know that version. */
export interface VersionedBlock {
  readonly versionRules: VersionRules | undefined
  /** Set if a mempool asks before the block exists. */
  readonly isPool?: true
}

/** Whether a rule applies in a protocol version, in a block, or to the election with this record. */
export function applies(rule: ProtocolRule, where: number | VersionedBlock): boolean
export function applies(rule: RecordRule, where: Recorded): boolean
export function applies(rule: ProtocolRule, where: number | VersionedBlock | Recorded): boolean {
  const flag = FLAGS[rule]
  if (typeof where === 'number') return versionByNumber(where)?.[flag] === true
  if ('versionRules' in where)
    return where.versionRules?.[flag] === true || (where.isPool === true && rule === 'limits')
  // A record does not state a version. It shows only which of the later fields it has, and since when.
  if (flag === 'hasSecrecy' || flag === 'hasRotations') return where.secrecy !== undefined
  if (flag === 'hasReconciliation') return where.reconciliation !== undefined
  if (flag === 'hasEndings') return where.ending !== undefined
  assert(flag === 'hasSafeguards', 'a record shows whether the rule applies')
  return rule in DRAFT_RULES ? draftedAt(where) > 0 : where.safeguards !== undefined
}

/** A later version than this release knows counts as the newest. */
function versionByNumber(version: number): Version | undefined {
  return VERSIONS[Math.min(version, NEWEST_VERSION) - OLDEST_VERSION]
}

/**
 * Returns the time at which an election was drafted. Returns 0 if it was drafted before protocol version 4,
 * so that it counts as older than all newer drafts.
 */
export function draftedAt({ safeguards }: Recorded): number {
  return safeguards?.draftedAt ?? 0
}

/** Returns how long a network of this protocol version may rest, in milliseconds; 0 if it never rests. */
export function longestRestMs(version: number = OLDEST_VERSION): number {
  return versionByNumber(version)?.rest?.restMs ?? 0
}

/** Returns the longest time between two blocks of a network that is awake, in milliseconds. */
export function maxAwakeGapMs(
  { heartbeatMs }: { readonly heartbeatMs: number },
  version: number = OLDEST_VERSION,
): number {
  if (!versionByNumber(version)?.[BLOCK_RULES.slowHeartbeat]) return heartbeatMs
  return Math.max(heartbeatMs, Math.min(SLOW_HEARTBEATS * heartbeatMs, MAX_SLOW_HEARTBEAT_MS))
}

/** One version as a release knows it. */
export interface VersionRules extends Version {
  /** Whether a block may contain transactions of this kind. A version can add kinds and remove them. */
  readonly takes: (kind: TransactionKind) => boolean
}

/** The versions that a release supports: the rules of all versions from `oldest` on, in order. */
export interface Release {
  readonly oldest: number
  readonly versions: readonly VersionRules[]
}

/** Returns the newest protocol version that a release supports. */
export function newestOf({ oldest, versions }: Release): number {
  return oldest + versions.length - 1
}

/** Returns the rules of a protocol version; undefined if the release does not support it. */
export function rulesOf({ oldest, versions }: Release, version: number): VersionRules | undefined {
  return versions[version - oldest]
}
