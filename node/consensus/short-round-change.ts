/**
 * Defines the *short form* of a round change: its statement names a prepared block, but the block and its
 * quorum of prepares are left out. If each validator sent them, each would receive the square of the number
 * of validators in prepares.
 *
 * A node adds its own copies before the consensus core sees the message, so [R14] holds unchanged. A node
 * that has none fetches them (`prepared-fetches.ts`).
 */

import type { State } from '../../consensus/state.ts'
import type { Input, Message } from '../../consensus/types.ts'
import { preparesFor } from '../../consensus/vote-counting.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { validatorsAt } from '../../core/ledger/state/amendments.ts'
import { type State as Ledger, protocolVersionAt } from '../../core/ledger/state/state.ts'
import { SHORT_FORM_VALIDATORS } from './limits.ts'

/** Whether the round changes of a height travel in the short form. */
export function usesShortRoundChanges(ledger: Ledger, height: number): boolean {
  const isLarge = validatorsAt(ledger, height).length >= SHORT_FORM_VALIDATORS
  return isLarge && applies('shortRoundChanges', protocolVersionAt(ledger, height))
}

export function isShortRoundChange(message: Message): boolean {
  if (message.kind !== 'roundChange') return false
  return message.signed.statement.prepared !== undefined && message.prepares.length === 0
}

/** Returns the short form of a round change, and any other message unchanged. */
export function stripRoundChangePrepares<M extends Message>(message: M): M {
  return message.kind === 'roundChange' ? { ...message, prepares: [] } : message
}

/** Shortens an input for the WAL, if a replay gets the same input back from the state before it. */
export function stripPreparesFromInput(input: Input, before: State): Input {
  if (input.type !== 'message' || input.message.kind !== 'roundChange') return input
  const { message } = input
  return message.prepares === preparesFor(before, message.signed)
    ? { ...input, message: stripRoundChangePrepares(message) }
    : input
}

export function restorePreparesInInput(input: Input, before: State): Input {
  if (input.type !== 'message' || !isShortRoundChange(input.message)) return input
  const prepares = preparesFor(before, input.message.signed) ?? []
  return { ...input, message: { ...input.message, prepares } as typeof input.message }
}
