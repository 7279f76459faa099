/**
 * Implements the rules that depend only on the state, not on the input. `step` applies them after every
 * input. The state records which effects the rules have already requested, so that none is requested twice
 * [R17].
 */
import { buildJustification, findRoundToFollow, hasQuorumReachedRound } from './justification.ts'
import { proposerOf, quorum } from './quorum.ts'
import {
  enterRound,
  recordFiredRules,
  requestSignature,
  type StepContext,
  sendRoundChange,
  startTimer,
} from './step-context.ts'
import type { BlockId } from './types.ts'
import { findQuorumBlock, votesOf } from './vote-counting.ts'

export function applyStateRulesOnce(context: StepContext): void {
  if (context.state.finalised !== undefined) return
  followToLaterRound(context)
  restartTimerOnRoundQuorum(context)
  proposeIfDue(context)
  prepareIfDue(context)
  storeCertificateIfPrepared(context)
  commitIfDue(context)
}

/**
 * [R15] Enters a later round if f + 1 validators ask for that round or a higher one. At least one of these
 * validators is honest.
 */
function followToLaterRound(context: StepContext): void {
  const round = findRoundToFollow(context.state)
  if (round === undefined) return
  recordFiredRules(context, 'R1', 'R15')
  enterRound(context, round)
  sendRoundChange(context)
}

/**
 * [R13] Restarts the round's timer once a quorum has reached our round. This makes the timers of all honest
 * validators start at about the same moment.
 */
function restartTimerOnRoundQuorum(context: StepContext): void {
  const { state } = context
  if (state.isSupported || !hasQuorumReachedRound(state, state.round)) return
  recordFiredRules(context, 'R1', 'R13')
  context.state = { ...state, isSupported: true }
  startTimer(context)
}

/**
 * [R4] [R5] If we are the proposer, proposes the prepared block. If no block is prepared, asks the node to
 * build a new one.
 */
function proposeIfDue(context: StepContext): void {
  const { state } = context
  if (!mayPropose(context)) return

  if (state.round > 0) {
    const justification = buildJustification(state, state.round)
    if (justification === undefined) return
    if (justification.blockId !== undefined) {
      proposeBlock(context, justification.blockId)
      return
    }
  }

  if (state.isBuilding) return
  context.state = { ...state, isBuilding: true }
  context.effects.push({ type: 'buildBlock', round: state.round })
}

/**
 * Whether we are the proposer of this round and may still propose: we have not yet proposed, prepared or
 * committed in it [R17].
 */
export function mayPropose(context: StepContext): boolean {
  const { isBegun, self, height, round, n, signedKinds } = context.state
  if (!isBegun || self === undefined || self !== proposerOf(height, round, n)) return false
  if (signedKinds.has('proposal') || signedKinds.has('prepare') || signedKinds.has('commit')) return false
  return votesOf(context.state, round).proposal === undefined
}

/** [R4] [R5] Asks the node to sign our proposal for this round, and attaches the proposal's justification. */
export function proposeBlock(context: StepContext, blockId: BlockId): void {
  const { height, round } = context.state
  recordFiredRules(context, 'R2', round === 0 ? 'R4' : 'R5')
  const justification = round === 0 ? undefined : buildJustification(context.state, round)
  context.state = { ...context.state, isBuilding: false }
  requestSignature(context, {
    kind: 'proposal',
    statement: { kind: 'proposal', height, round, blockId },
    roundChanges: justification?.roundChanges ?? [],
    prepares: justification?.prepares ?? [],
  })
}

/**
 * [R8] Signs a prepare for our round's proposal if the proposed block is valid and arrived in time [R23].
 * Does nothing if we have already signed a prepare or commit in this round.
 */
function prepareIfDue(context: StepContext): void {
  const { self, height, round, signedKinds, blocks } = context.state
  const { proposal, standing } = votesOf(context.state, round)
  if (self === undefined || proposal === undefined) return

  const { blockId } = proposal.statement
  if (blocks.get(blockId) !== 'valid' || signedKinds.has('prepare')) return
  // We committed before the proposal arrived. A validator never signs a prepare after its commit in the same
  // round.
  if (signedKinds.has('commit')) {
    recordFiredRules(context, 'R17')
    return
  }
  if (standing === 'late') return

  recordFiredRules(context, 'R8')
  requestSignature(context, { kind: 'prepare', statement: { kind: 'prepare', height, round, blockId } })
}

/**
 * [R9] Once a quorum has prepared a block in our round, stores their prepares as our prepared certificate. No
 * other block can then become final in this round. Does nothing until we have received the block in a
 * proposal, because we must send the block along with our later round changes.
 */
function storeCertificateIfPrepared(context: StepContext): void {
  const { n, round, prepared, blocks } = context.state
  if (prepared?.round === round) return
  const decided = findQuorumBlock(votesOf(context.state, round).prepares, quorum(n))
  if (decided === undefined || !blocks.has(decided.blockId)) return

  recordFiredRules(context, 'R1', 'R9')
  const prepares = decided.votes.slice(0, quorum(n))
  context.state = { ...context.state, prepared: { round, blockId: decided.blockId, prepares } }
}

/** [R10] Signs a commit for the block that a quorum prepared in our round, if we found the block valid. */
function commitIfDue(context: StepContext): void {
  const { self, height, round, signedKinds, blocks, prepared } = context.state
  if (self === undefined || prepared?.round !== round || signedKinds.has('commit')) return
  const { blockId } = prepared
  if (blocks.get(blockId) !== 'valid') return

  recordFiredRules(context, 'R10')
  requestSignature(context, { kind: 'commit', statement: { kind: 'commit', height, round, blockId } })
}
