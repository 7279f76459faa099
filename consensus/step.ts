/**
 * Implements the consensus state machine. `step` takes one input and returns the new state and the effects.
 * It is a pure function, and never throws on an authenticated message [R21].
 */
import { assert, unreachable } from '../core/base/assert.ts'
import { onProposal, onVote } from './message-handlers.ts'
import { onRoundChange, onTimeout } from './round-change.ts'
import type { Rule } from './rule-numbers.ts'
import { applyStateRulesOnce, mayPropose, proposeBlock } from './rules.ts'
import type { State } from './state.ts'
import { isBlockId } from './statement.ts'
import {
  beginHeight,
  recordBlockCheckStatus,
  recordFiredRules,
  refuseMessage,
  type StepContext,
} from './step-context.ts'
import type { AuthenticMessage, BlockId, Effect, Input } from './types.ts'

/**
 * Handles one input. Returns the new state, the effects that the node must carry out in order, and the
 * numbers of the rules that applied.
 */
export function step(
  state: State,
  input: Input,
): {
  readonly state: State
  readonly effects: readonly Effect[]
  readonly fired: ReadonlySet<Rule>
} {
  const context: StepContext = { state, effects: [], fired: new Set() }
  if (state.finalised !== undefined) return context

  handleInput(context, input)
  applyStateRulesOnce(context)
  return context
}

function handleInput(context: StepContext, input: Input): void {
  if (input.type === 'message') onMessage(context, input.message, input.isLate === true)
  else if (input.type === 'blockBuilt') onBlockBuilt(context, input.round, input.blockId)
  else if (input.type === 'blockChecked') onBlockChecked(context, input.blockId, input.isValid)
  else if (input.type === 'timeout') onTimeout(context, input.round)
  else if (input.type !== 'work') unreachable(input)
  else if (context.state.self !== undefined) beginHeight(context)
}

function onMessage(context: StepContext, message: AuthenticMessage, isLate: boolean): void {
  const { signed } = message
  const { height, n } = context.state
  if (signed.statement.height !== height) {
    refuseMessage(
      context,
      signed,
      'wrong-height',
      `height ${signed.statement.height} while we are at ${height}`,
    )
    return
  }
  if (signed.validator >= n) {
    // The author is not in this height's validator set, so the message was authenticated against the set of
    // another height.
    refuseMessage(context, signed, 'wrong-height', `no validator ${signed.validator} at height ${height}`)
    return
  }

  if (message.kind === 'proposal') onProposal(context, message, isLate)
  else if (message.kind === 'roundChange') onRoundChange(context, message)
  else onVote(context, message.signed)
}

/**
 * [R4] Proposes the block that we built, without checking it again. Ignores the block if its round has ended.
 */
function onBlockBuilt(context: StepContext, round: number, blockId: BlockId): void {
  assert(isBlockId(blockId), 'a block id is 32 bytes of hexadecimal')
  const { state } = context
  if (round !== state.round || !state.isBuilding || !mayPropose(context)) return

  recordFiredRules(context, 'R7')
  recordBlockCheckStatus(context, blockId, 'valid')
  proposeBlock(context, blockId)
}

/** [R7] Records the first answer to `checkBlock` for a block, and ignores later answers. */
function onBlockChecked(context: StepContext, blockId: BlockId, isValid: boolean): void {
  if (context.state.blocks.get(blockId) !== 'checking') return
  recordFiredRules(context, 'R7')
  recordBlockCheckStatus(context, blockId, isValid ? 'valid' : 'invalid')
}
