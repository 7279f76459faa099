/**
 * The rules of checkpoints. A *checkpoint* lists the light blocks after which the validators changed, from
 * the genesis on. Its last block is the *floor*. A client with a checkpoint verifies new heads from the floor
 * and believes no state below it, so the keys of former validators cannot deceive that client.
 *
 * A checkpoint is verified from the genesis, so that a server cannot bring a foreign chain under the true
 * network id. That does not make it true: a quorum of a former set can sign another checkpoint, of any
 * height. So checkpoints are compared by their block ids and never by height. Only a person or the caller
 * replaces a checkpoint with one that contradicts it. Automatic updates only extend it.
 *
 * Remaining risks (docs/security/risks.md):
 * - Former validators can forge old receipts, which psephos marks as old, and hinder the reading of old
 *   records.
 * - They can send false blocks that stop a new node. Its operator must then delete that node's data.
 * - Exported pages keep their checkpoint until they are exported again. `pages check` compares the sites'
 *   checkpoints.
 */

import { equalBytes } from '../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import type { Checkpoint, LightBlock, SignedHead, TrustRoot } from '../types.ts'
import {
  changesValidatorSet,
  genesisToTrustedHead,
  matchesValidatorsRoot,
  type TrustedHead,
  toTrustedHead,
} from './light-block.ts'
import { CHECKPOINT_CHANGES_MAX } from './limits.ts'
import { verifyHeader } from './verify-header.ts'

export type CheckpointRejection = CodedError<'checkpoint-invalid'>

/** The checkpoint of a network whose validators have never changed. */
export const NO_CHANGES: Checkpoint = { changes: [], addresses: [] }

/** Returns the last change of validators in a checkpoint, or undefined if there is none. */
export function lastCheckpointChangeOf({
  checkpoint,
}: Pick<TrustRoot, 'checkpoint'>): LightBlock | undefined {
  return checkpoint?.changes.at(-1)
}

/** Returns the head from which a client verifies all new heads: the floor, or else the genesis. */
export function checkpointHeadOrGenesis(trust: TrustRoot): TrustedHead {
  const floor = lastCheckpointChangeOf(trust)
  return floor === undefined ? genesisToTrustedHead(trust) : toTrustedHead(floor)
}

/**
 * Verifies that these blocks are the next changes of validators after the checkpoint, with none missing.
 * Returns all changes from the genesis on.
 */
export function verifyValidatorChanges(
  trust: TrustRoot,
  added: readonly LightBlock[],
): Result<readonly LightBlock[], CheckpointRejection> {
  const changes = [...(trust.checkpoint?.changes ?? []), ...added]
  if (changes.length > CHECKPOINT_CHANGES_MAX)
    return refuse('checkpoint-invalid', `${changes.length} changes, at most ${CHECKPOINT_CHANGES_MAX}`)

  let from = checkpointHeadOrGenesis(trust)
  for (const block of added) {
    const { height, validatorsRoot } = block.header
    if (!changesValidatorSet(block) || !matchesValidatorsRoot(from.validators, validatorsRoot))
      return refuse(
        'checkpoint-invalid',
        `block ${height} is not the next change after height ${from.height}`,
      )

    const step = verifyHeader(from, block, undefined, 'quorum')
    if (!step.ok) return refuse('checkpoint-invalid', `block ${height}: ${step.error.detail}`)
    from = toTrustedHead(block)
  }
  return ok(changes)
}

/** A checkpoint, of which only the block ids are needed. */
interface CheckpointIds {
  readonly changes: readonly Pick<LightBlock, 'id'>[]
}

/** Counts the changes with which two checkpoints both begin. */
export function countSharedValidatorChanges(first: CheckpointIds, second: CheckpointIds): number {
  const differs = first.changes.findIndex(({ id }, index) => id !== second.changes[index]?.id)
  return differs === -1 ? first.changes.length : differs
}

/**
 * Says how one checkpoint relates to another. It is `older` or `newer` if one of the two begins with all
 * changes of the other. Signatures and addresses do not count, because they differ between honest nodes.
 */
export function classifyCheckpointRelation(
  first: CheckpointIds,
  second: CheckpointIds,
): 'same' | 'older' | 'newer' | 'conflicting' {
  const shared = countSharedValidatorChanges(first, second)
  if (shared < first.changes.length) return shared < second.changes.length ? 'conflicting' : 'newer'
  return shared < second.changes.length ? 'older' : 'same'
}

/**
 * Checks that a header does not contradict the checkpoint. At the height of a change, it must be that block.
 * Between two changes, it must have the validators of that time and keep them. Above the floor, all headers
 * fit.
 */
export function verifyAgainstCheckpoint(
  { checkpoint }: Pick<TrustRoot, 'checkpoint'>,
  { header, id }: Pick<SignedHead, 'header' | 'id'>,
): Result<void, CodedError<'wrong-validators'>> {
  const next = checkpoint?.changes.find((change) => change.header.height >= header.height)
  const fits =
    next === undefined ||
    (next.header.height === header.height
      ? next.id === id
      : equalBytes(header.validatorsRoot, next.header.validatorsRoot) && !changesValidatorSet({ header }))
  return fits
    ? ok(undefined)
    : refuse('wrong-validators', `its block of height ${header.height} contradicts the checkpoint`)
}

/** Whether trusted blocks show that the validators of a head have been replaced since. */
export function hasReplacedValidators(
  { header }: Pick<SignedHead, 'header'>,
  trusted: readonly LightBlock[],
): boolean {
  // A store may lack the block of a change, because a peer can prove a later head without it.
  return trusted.some(
    (block) =>
      block.header.height > header.height &&
      (changesValidatorSet(block) || !equalBytes(block.header.validatorsRoot, header.validatorsRoot)),
  )
}

/**
 * Refuses an outdated head. Its peer has not lied: an honest node is behind for a moment after each change.
 */
export function createOutdatedHeadRefusal({
  header,
}: Pick<SignedHead, 'header'>): Result<never, CodedError<'behind'>> {
  const advice = 'if that change is false, give a checkpoint from an institution that you trust'
  return refuse(
    'behind',
    `answers at height ${header.height}, but the validators have changed since (${advice})`,
  )
}
