/**
 * Chooses the ballot that a voter's new ballot replaces, and signs the replacement (T27).
 *
 * A ballot must replace only a ballot that is older than the voter's decision. Otherwise a peer could hold
 * back this device's look-up until the voter has voted again elsewhere, and the old choice would replace the
 * new one. So the name is that of `CastOptions.replaces`, or else the one that a prompt look-up found. It
 * never changes by itself.
 */
import { equalBytes } from '../../core/base/bytes.ts'
import { signReplacement } from '../../core/election/ballots/replacement.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { provisionsOf } from '../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { CastOptions } from '../api.ts'
import { PROMPT_LOOK_UP_MS } from '../limits.ts'
import { ballotIdOf } from '../queries/ballots.ts'
import type { CastOrder, VotingReader } from './cast.ts'
import type { SignedBallot } from './signed-ballot.ts'
import { startStopwatch } from './stopwatch.ts'

/** What a look-up for a new ballot has found. */
export interface ReplacementLookUp {
  readonly record: ElectionRecord
  /** The id of the ballot that counts. */
  readonly counting: Uint8Array | undefined
  /** See {@link timeLookUp}. */
  readonly isPrompt: boolean
}

/** Call this before the look-up, and its result afterwards: that says whether the look-up was prompt. */
export function timeLookUp(reader: VotingReader, waitedMs = 0): () => boolean {
  const elapsedMs = startStopwatch(reader)
  return () => waitedMs + elapsedMs() <= PROMPT_LOOK_UP_MS
}

/** Says which of a voter's ballots counts: the first, the one that names its predecessor, or the last. */
export function ballotRuleOf(record: ElectionRecord): 'first' | 'named' | 'last' {
  return provisionsOf(record).oneBallot ? 'first' : applies('replacements', record) ? 'named' : 'last'
}

/** The parts of a `CastOrder` that depend on what the ballot replaces. */
export type ReplacementParts = (options: CastOptions) => Pick<CastOrder, 'sign' | 'earlier' | 'rule'>

/** Call this right after the look-up. `signBallot` is called once, when the ballot is first cast. */
export function prepareReplacement(
  { random }: VotingReader,
  { record, counting, isPrompt }: ReplacementLookUp,
  secret: bigint,
  signBallot: () => SignedBallot,
): ReplacementParts {
  const rule = ballotRuleOf(record)
  let replaced = isPrompt ? counting : undefined
  let signed: SignedBallot | undefined
  const sign = (): SignedBallot => {
    const { replacement, ...bare } = signed ?? signBallot()
    if (rule !== 'named' || replaced === undefined) signed = bare
    else if (replacement === undefined || !equalBytes(replacement.replaced, replaced))
      signed = { ...bare, replacement: signReplacement(bare.ballot, replaced, secret, random) }
    return signed!
  }
  return ({ replaces }) => {
    if (replaces !== undefined) replaced = replaces === null ? undefined : ballotIdOf(replaces)
    return { sign, earlier: signed, rule }
  }
}
