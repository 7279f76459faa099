/** Handles received proposals [R6], prepares and commits [R11]. */
import { findProposalJustificationError } from './justification.ts'
import { MAX_ROUNDS_AHEAD } from './limits.ts'
import { isStatementOfKind } from './message.ts'
import { proposerOf, quorum } from './quorum.ts'
import type { RoundVotes } from './state.ts'
import {
  beginHeight,
  checkStatementIsFirstInSlot,
  enterRound,
  noteRequestedRound,
  recordBlockCheckStatus,
  recordFiredRules,
  refuseMessage,
  type StepContext,
} from './step-context.ts'
import type { Certificate, Message, Signed } from './types.ts'
import { copyMapWithEntry, findQuorumBlock, votesOf, withRoundVotes } from './vote-counting.ts'

/**
 * Accepts the first justified proposal of a round. The round may be any distance ahead of ours, because the
 * proposal's quorum of round changes proves that an honest validator has reached it [R16].
 */
export function onProposal(
  context: StepContext,
  message: Message & { kind: 'proposal' },
  isLate: boolean,
): void {
  const { signed } = message
  const { height, round, blockId } = signed.statement
  const { n } = context.state
  const proposer = proposerOf(height, round, n)
  if (signed.validator !== proposer) {
    refuseMessage(
      context,
      signed,
      'not-the-proposer',
      `the proposer of round ${round} is validator ${proposer}`,
    )
    return
  }

  if (!checkStatementIsFirstInSlot(context, signed)) return
  recordFiredRules(context, 'R2', 'R6')
  const error = findProposalJustificationError(message, n)
  if (error !== undefined) {
    refuseMessage(context, signed, 'unjustified-proposal', error)
    return
  }

  // Record the round that each attached round change asks for, as we do for one that arrives on its own
  // [R13].
  for (const roundChange of message.roundChanges) noteRequestedRound(context, roundChange)
  if (round > context.state.round) {
    recordFiredRules(context, 'R16')
    enterRound(context, round)
  }

  const standing = classifyAsPreparedOrLate(message, isLate)
  if (standing === 'late') recordFiredRules(context, 'R23')
  const votes: RoundVotes = { ...votesOf(context.state, round), proposal: signed }
  context.state = withRoundVotes(
    context.state,
    round,
    standing === undefined ? votes : { ...votes, standing },
  )

  if (round < context.state.round) return
  beginHeight(context)
  if (context.state.blocks.has(blockId)) return

  recordFiredRules(context, 'R7')
  recordBlockCheckStatus(context, blockId, 'checking')
  context.effects.push({ type: 'checkBlock', blockId })
}

/**
 * Classifies a proposal as `prepared`, `late` or neither [R23]. A block that a quorum has prepared never
 * counts as late, because at least one honest validator received it in time.
 */
function classifyAsPreparedOrLate(
  message: Message & { kind: 'proposal' },
  isLate: boolean,
): RoundVotes['standing'] {
  if (message.prepares.length > 0) return 'prepared'
  return isLate ? 'late' : undefined
}

/** Counts a prepare or commit, unless its round is too far behind or ahead of our round [R19]. */
export function onVote(context: StepContext, signed: Signed<'prepare'> | Signed<'commit'>): void {
  const { round } = signed.statement
  const { state } = context
  if (round > state.round + MAX_ROUNDS_AHEAD) {
    recordFiredRules(context, 'R19')
    refuseMessage(context, signed, 'round-too-far', `round ${round} while we are in round ${state.round}`)
    return
  }
  if (!checkStatementIsFirstInSlot(context, signed)) return

  const votes = votesOf(state, round)
  if (isStatementOfKind('prepare', signed)) {
    const prepares = copyMapWithEntry(votes.prepares, signed.validator, signed)
    context.state = withRoundVotes(state, round, { ...votes, prepares })
  } else {
    const commits = copyMapWithEntry(votes.commits, signed.validator, signed)
    context.state = withRoundVotes(state, round, { ...votes, commits })
    finaliseIfDecided(context, round)
  }
}

/**
 * [R11] A quorum of commits for one block in any one round makes the block final, even if we have not seen
 * the block.
 */
function finaliseIfDecided(context: StepContext, round: number): void {
  const { state } = context
  const decided = findQuorumBlock(votesOf(state, round).commits, quorum(state.n))
  if (decided === undefined) return

  recordFiredRules(context, 'R1', 'R11')
  const signatures = decided.votes.map(({ validator, signature }) => ({ validator, signature }))
  const certificate: Certificate = { height: state.height, round, blockId: decided.blockId, signatures }
  context.state = { ...state, finalised: certificate }
  context.effects.push({ type: 'finalise', certificate })
}
