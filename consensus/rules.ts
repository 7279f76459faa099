/**
 * Implements the rules that depend only on the state, not on the input. `step` applies them after every
 * input. The state records which effects the rules have already requested, so that none is requested twice
 * [R17].
 */
import { hasSupport, justificationOf, roundToFollow } from './justification.ts'
import { proposerOf, quorum } from './quorum.ts'
import { askForRound, enterRound, fire, sign, startTimer, type Turn } from './turn.ts'
import type { BlockId } from './types.ts'
import { decidedBlock, votesOf } from './votes.ts'

export function applyRules(turn: Turn): void {
  if (turn.state.finalised !== undefined) return
  followOthers(turn)
  noticeSupport(turn)
  propose(turn)
  prepare(turn)
  noticePrepared(turn)
  commit(turn)
}

/**
 * [R15] Enters a later round if f + 1 validators ask for that round or a higher one. At least one of these
 * validators is honest.
 */
function followOthers(turn: Turn): void {
  const round = roundToFollow(turn.state)
  if (round === undefined) return
  fire(turn, 'R1', 'R15')
  enterRound(turn, round)
  askForRound(turn)
}

/**
 * [R13] Restarts the round's timer once a quorum has reached our round. This makes the timers of all honest
 * validators start at about the same moment.
 */
function noticeSupport(turn: Turn): void {
  const { state } = turn
  if (state.isSupported || !hasSupport(state, state.round)) return
  fire(turn, 'R1', 'R13')
  turn.state = { ...state, isSupported: true }
  startTimer(turn)
}

/**
 * [R4] [R5] If we are the proposer, proposes the prepared block. If no block is prepared, asks the node to
 * build a new one.
 */
function propose(turn: Turn): void {
  const { state } = turn
  if (!mayPropose(turn)) return
  if (state.round > 0) {
    const justification = justificationOf(state, state.round)
    if (justification === undefined) return
    if (justification.blockId !== undefined) {
      proposeBlock(turn, justification.blockId)
      return
    }
  }
  if (state.isBuilding) return
  turn.state = { ...state, isBuilding: true }
  turn.effects.push({ type: 'buildBlock', round: state.round })
}

/**
 * Whether we are the proposer of this round and may still propose: we have not yet proposed, prepared or
 * committed in it [R17].
 */
export function mayPropose(turn: Turn): boolean {
  const { isBegun, self, height, round, n, signedKinds } = turn.state
  if (!isBegun || self === undefined || self !== proposerOf(height, round, n)) return false
  if (signedKinds.has('proposal') || signedKinds.has('prepare') || signedKinds.has('commit')) return false
  return votesOf(turn.state, round).proposal === undefined
}

/** [R4] [R5] Asks the node to sign our proposal for this round, and attaches the proposal's justification. */
export function proposeBlock(turn: Turn, blockId: BlockId): void {
  const { height, round } = turn.state
  fire(turn, 'R2', round === 0 ? 'R4' : 'R5')
  const justification = round === 0 ? undefined : justificationOf(turn.state, round)
  turn.state = { ...turn.state, isBuilding: false }
  sign(turn, {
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
function prepare(turn: Turn): void {
  const { self, height, round, signedKinds, blocks } = turn.state
  const { proposal, standing } = votesOf(turn.state, round)
  if (self === undefined || proposal === undefined) return
  const { blockId } = proposal.statement
  if (blocks.get(blockId) !== 'valid' || signedKinds.has('prepare')) return
  // We committed before the proposal arrived. A validator never signs a prepare after its commit in the same
  // round.
  if (signedKinds.has('commit')) {
    fire(turn, 'R17')
    return
  }
  if (standing === 'late') return
  fire(turn, 'R8')
  sign(turn, { kind: 'prepare', statement: { kind: 'prepare', height, round, blockId } })
}

/**
 * [R9] Once a quorum has prepared a block in our round, stores their prepares as our prepared certificate. No
 * other block can then become final in this round. Does nothing until we have received the block in a
 * proposal, because we must send the block along with our later round changes.
 */
function noticePrepared(turn: Turn): void {
  const { n, round, prepared, blocks } = turn.state
  if (prepared?.round === round) return
  const decided = decidedBlock(votesOf(turn.state, round).prepares, quorum(n))
  if (decided === undefined || !blocks.has(decided.blockId)) return
  fire(turn, 'R1', 'R9')
  const prepares = decided.votes.slice(0, quorum(n))
  turn.state = { ...turn.state, prepared: { round, blockId: decided.blockId, prepares } }
}

/** [R10] Signs a commit for the block that a quorum prepared in our round, if we found the block valid. */
function commit(turn: Turn): void {
  const { self, height, round, signedKinds, blocks, prepared } = turn.state
  if (self === undefined || prepared?.round !== round || signedKinds.has('commit')) return
  const { blockId } = prepared
  if (blocks.get(blockId) !== 'valid') return
  fire(turn, 'R10')
  sign(turn, { kind: 'commit', statement: { kind: 'commit', height, round, blockId } })
}
