/**
 * Helpers that derive values from consensus messages: map keys for statements, and the id of the attached block.
 */

import { encodeMessage } from '../../../consensus/message.ts'
import type { State } from '../../../consensus/state.ts'
import type { BlockId, Input, Message, Signed } from '../../../consensus/types.ts'
import { present } from '../../../core/base/present.ts'
import { encodeReferring } from '../../../core/ledger/blocks/compact-block.ts'
import type { WholeBlock } from '../../../core/ledger/blocks/whole-block.ts'
import { encodeEnvelope } from '../../../network/messages/blocks.ts'
import type { Topic } from '../../../network/types.ts'

/** Returns a map key for a statement's signer and slot (height, round and kind). */
export function signerAndSlotKey({ validator, statement: { height, round, kind } }: Signed): string {
  return `${height}/${validator}/${round}/${kind}`
}

/** Returns a map key for a signed statement. Ignores the message's unsigned parts, which anyone can vary. */
export function signedStatementKey(signed: Signed): string {
  const { statement } = signed
  if (statement.kind !== 'roundChange') return `${signerAndSlotKey(signed)}/${statement.blockId}`
  return `${signerAndSlotKey(signed)}/${statement.prepared?.round}/${statement.prepared?.blockId}`
}

export function stateHasStatement(state: State, signed: Signed): boolean {
  const { validator, statement } = signed
  const votes = state.rounds.get(statement.round)
  const held = [
    votes?.proposal,
    votes?.prepares.get(validator),
    votes?.commits.get(validator),
    votes?.roundChanges.get(validator),
    state.farRoundChanges.get(validator),
  ]
  const key = signedStatementKey(signed)
  return held.some((vote) => vote !== undefined && signedStatementKey(vote) === key)
}

/**
 * Returns the id of the block that travels with a message. Prepares, commits, and round changes without a
 * prepared block have none.
 */
export function attachedBlockId({ signed: { statement } }: Message): BlockId | undefined {
  if (statement.kind === 'proposal') return statement.blockId
  return statement.kind === 'roundChange' ? statement.prepared?.blockId : undefined
}

/** Encodes a message for peers. The block lists only the ids of its transactions. */
export function encodeMessageWithBlock(
  message: Message,
  block: WholeBlock | undefined,
  repeat?: number,
): Uint8Array {
  return encodeEnvelope(
    present({ message: encodeMessage(message), block: block && encodeReferring(block), repeat }),
  )
}

/** Returns the id of the block that an input of the consensus core refers to, if there is one. */
export function blockIdOfInput(input: Input): BlockId | undefined {
  if (input.type === 'message') return attachedBlockId(input.message)
  return input.type === 'blockBuilt' || input.type === 'blockChecked' ? input.blockId : undefined
}

/**
 * Sends a message to all nodes. A failure is only logged, because gossip may lose messages in any case, and
 * senders repeat them.
 */
export type Publish = (topic: Topic, payload: Uint8Array) => void
