/**
 * Defines the consensus state for one height. The state is immutable, and depends only on the inputs handled
 * since `createState` [R21].
 */
import { assert } from '../core/base/assert.ts'
import { equalBytes } from '../core/base/bytes.ts'
import { MAX_HEIGHT, MAX_TIMEOUT_MS, MAX_VALIDATORS } from './limits.ts'
import { isIntegerInRange } from './statement.ts'
import type {
  BlockId,
  Certificate,
  HeightOptions,
  Signed,
  StatementKind,
  Timing,
  ValidatorSet,
} from './types.ts'

/**
 * The votes of one round. Only a validator's first statement of each kind counts. A different second
 * statement is evidence of equivocation [R18].
 */
export interface RoundVotes {
  /** The first justified proposal [R6]. */
  readonly proposal?: Signed<'proposal'>
  /**
   * `prepared` means that the proposal came with a quorum of prepares for its block. `late` means that it
   * came without them, and that the block's timestamp was too old when the proposal arrived [R23].
   */
  readonly standing?: 'prepared' | 'late'
  readonly prepares: ReadonlyMap<number, Signed<'prepare'>>
  readonly commits: ReadonlyMap<number, Signed<'commit'>>
  /** Justified round changes [R14]. The prepares that justify them are in `State.certificates`. */
  readonly roundChanges: ReadonlyMap<number, Signed<'roundChange'>>
}

/** The result of `checkBlock` for a block, or `checking` while the result is pending [R7]. */
export type BlockCheckStatus = 'checking' | 'valid' | 'invalid'

/** A quorum of prepares for one block in one round [R9]. */
export interface PreparedCertificate {
  readonly round: number
  readonly blockId: BlockId
  /** Exactly a quorum of prepares, sorted by validator index. */
  readonly prepares: readonly Signed<'prepare'>[]
}

export interface State {
  readonly height: number
  /** Number of validators. */
  readonly n: number
  /** Our index in the validator set; absent for an observer [R20]. */
  readonly self?: number
  readonly timing: Timing
  readonly isBegun: boolean
  readonly round: number
  /** The kinds of statement that we have asked the node to sign in this round [R17]. */
  readonly signedKinds: ReadonlySet<StatementKind>
  /** Whether we asked for a block with `buildBlock` in this round and have no answer yet [R4] [R5]. */
  readonly isBuilding: boolean
  /** Whether a quorum is known to have reached this round or a higher one [R13]. */
  readonly isSupported: boolean
  /** The votes by round, from `MAX_ROUNDS_BEHIND` before our round to `MAX_ROUNDS_AHEAD` after it [R19]. */
  readonly rounds: ReadonlyMap<number, RoundVotes>
  /** Each validator's highest round change for a round more than `MAX_ROUNDS_AHEAD` ahead of ours [R19]. */
  readonly farRoundChanges: ReadonlyMap<number, Signed<'roundChange'>>
  /** The highest round that each validator (by index) asked to enter; 0 if it asked for none. */
  readonly askedRounds: readonly number[]
  /** The prepares that justify the stored round changes, keyed by `preparedCertificateKey`. */
  readonly certificates: ReadonlyMap<string, readonly Signed<'prepare'>[]>
  readonly blocks: ReadonlyMap<BlockId, BlockCheckStatus>
  /**
   * The most recent quorum of prepares that we collected ourselves, that is, the one with the highest round
   * [R9].
   */
  readonly prepared?: PreparedCertificate
  /** The equivocations already reported at this height, each as `kind/validator` [R18]. */
  readonly convicted: ReadonlySet<string>
  /** The certificate of the final block. Once it is set, the state no longer changes [R11]. */
  readonly finalised?: Certificate
}

/**
 * Creates the initial state for a height. Round 0 does not begin until this validator or another one needs a
 * new block [R3].
 */
export function createState(options: HeightOptions): State {
  const { height, validators, self, timing } = options
  const n = validators.keys.length
  assertValidators(validators)
  assert(isIntegerInRange(height, 0, MAX_HEIGHT), 'a height is an integer up to 2^53 - 1')
  assert(
    self === undefined || validators.keys[self] !== undefined,
    'we are in the validator set, or an observer',
  )
  for (const time of [timing.roundTimeoutMs, timing.roundTimeoutStepMs, timing.roundTimeoutCapMs])
    assert(isIntegerInRange(time, 0, MAX_TIMEOUT_MS), 'a timeout is a number of milliseconds')
  assert(timing.roundTimeoutMs > 0, 'the first timeout is positive')
  assert(timing.roundTimeoutMs <= timing.roundTimeoutCapMs, 'the first timeout is within the cap')

  return {
    height,
    n,
    ...(self === undefined ? {} : { self }),
    timing,
    isBegun: false,
    round: 0,
    signedKinds: new Set(),
    isBuilding: false,
    isSupported: true,
    rounds: new Map(),
    farRoundChanges: new Map(),
    askedRounds: new Array<number>(n).fill(0),
    certificates: new Map(),
    blocks: new Map(),
    convicted: new Set(),
  }
}

/** Returns how long a round's timer runs. The time grows linearly with the round, up to a cap [R22]. */
export function timeoutMs(timing: Timing, round: number): number {
  return Math.min(timing.roundTimeoutMs + round * timing.roundTimeoutStepMs, timing.roundTimeoutCapMs)
}

export function preparedCertificateKey(prepared: {
  readonly round: number
  readonly blockId: BlockId
}): string {
  return `${prepared.round}/${prepared.blockId}`
}

function assertValidators(validators: ValidatorSet): void {
  const { keys } = validators
  assert(keys.length >= 1, 'a validator set has at least one member')
  assert(keys.length <= MAX_VALIDATORS, 'a validator set is within its limit')
  keys.forEach((key, index) => {
    const first = keys.findIndex((other) => equalBytes(other, key))
    assert(first === index, 'the keys of a validator set differ')
  })
}
