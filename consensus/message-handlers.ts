/** Handles received messages [R6] [R14] and round timeouts [R12] [R13]. */
import { proposalError, roundChangeError } from './justification.ts'
import { MAX_ROUND, MAX_ROUNDS_AHEAD } from './limits.ts'
import { isSigned } from './message.ts'
import { proposerOf, quorum } from './quorum.ts'
import { preparedKey, type RoundVotes } from './state.ts'
import {
  begin,
  counts,
  enterRound,
  fire,
  noteRequestedRound,
  refuseMessage,
  rememberBlock,
  type StepContext,
  sendRoundChange,
  startTimer,
  withNeededCertificates,
} from './step-context.ts'
import type { Certificate, Message, Signed } from './types.ts'
import { decidedBlock, votesOf, withEntry, withVotes } from './vote-counting.ts'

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
  if (!counts(context, signed)) return
  fire(context, 'R2', 'R6')
  const error = proposalError(message, n)
  if (error !== undefined) {
    refuseMessage(context, signed, 'unjustified-proposal', error)
    return
  }
  // Record the round that each attached round change asks for, as we do for one that arrives on its own
  // [R13].
  for (const roundChange of message.roundChanges) noteRequestedRound(context, roundChange)
  if (round > context.state.round) {
    fire(context, 'R16')
    enterRound(context, round)
  }
  const standing = classifyProposal(message, isLate)
  if (standing === 'late') fire(context, 'R23')
  context.state = withVotes(context.state, round, {
    ...votesOf(context.state, round),
    proposal: signed,
    ...(standing && { standing }),
  })
  if (round < context.state.round) return
  begin(context)
  if (context.state.blocks.has(blockId)) return
  fire(context, 'R7')
  rememberBlock(context, blockId, 'checking')
  context.effects.push({ type: 'checkBlock', blockId })
}

/**
 * Classifies a proposal as `prepared`, `late` or neither [R23]. A block that a quorum has prepared never
 * counts as late, because at least one honest validator received it in time.
 */
function classifyProposal(message: Message & { kind: 'proposal' }, isLate: boolean): RoundVotes['standing'] {
  if (message.prepares.length > 0) return 'prepared'
  return isLate ? 'late' : undefined
}

/** Counts a prepare or commit, unless its round is too far behind or ahead of our round [R19]. */
export function onVote(context: StepContext, signed: Signed<'prepare'> | Signed<'commit'>): void {
  const { round } = signed.statement
  const { state } = context
  if (round > state.round + MAX_ROUNDS_AHEAD) {
    fire(context, 'R19')
    refuseMessage(context, signed, 'round-too-far', `round ${round} while we are in round ${state.round}`)
    return
  }
  if (!counts(context, signed)) return
  const votes = votesOf(state, round)
  if (isSigned('prepare', signed)) {
    const prepares = withEntry(votes.prepares, signed.validator, signed)
    context.state = withVotes(state, round, { ...votes, prepares })
  } else {
    const commits = withEntry(votes.commits, signed.validator, signed)
    context.state = withVotes(state, round, { ...votes, commits })
    finalise(context, round)
  }
}

/**
 * [R11] A quorum of commits for one block in any one round makes the block final, even if we have not seen
 * the block.
 */
function finalise(context: StepContext, round: number): void {
  const { state } = context
  const decided = decidedBlock(votesOf(state, round).commits, quorum(state.n))
  if (decided === undefined) return
  fire(context, 'R1', 'R11')
  const signatures = decided.votes.map(({ validator, signature }) => ({ validator, signature }))
  const certificate: Certificate = { height: state.height, round, blockId: decided.blockId, signatures }
  context.state = { ...state, finalised: certificate }
  context.effects.push({ type: 'finalise', certificate })
}

/**
 * Stores a round change if it is justified. For rounds more than `MAX_ROUNDS_AHEAD` ahead of ours, we keep
 * only each validator's highest round change, to limit memory use [R15] [R19].
 */
export function onRoundChange(context: StepContext, message: Message & { kind: 'roundChange' }): void {
  const { signed } = message
  const { round } = signed.statement
  if (!counts(context, signed)) return
  fire(context, 'R14')
  const error = roundChangeError(message, context.state.n)
  if (error !== undefined) {
    refuseMessage(context, signed, 'unjustified-round-change', error)
    return
  }
  const isKept =
    round > context.state.round + MAX_ROUNDS_AHEAD
      ? storeFarRoundChange(context, signed)
      : storeNearRoundChange(context, signed)
  if (!isKept) return
  noteRequestedRound(context, signed)
  storePreparedCertificate(context, message)
}

function storeNearRoundChange(context: StepContext, signed: Signed<'roundChange'>): boolean {
  const { validator, statement } = signed
  const votes = votesOf(context.state, statement.round)
  const roundChanges = withEntry(votes.roundChanges, validator, signed)
  context.state = withVotes(context.state, statement.round, { ...votes, roundChanges })
  return true
}

function storeFarRoundChange(context: StepContext, signed: Signed<'roundChange'>): boolean {
  fire(context, 'R19')
  const { validator, statement } = signed
  const before = context.state.farRoundChanges.get(validator)
  if (before !== undefined && before.statement.round > statement.round) return false
  context.state = {
    ...context.state,
    farRoundChanges: withEntry(context.state.farRoundChanges, validator, signed),
  }
  return true
}

/**
 * Stores the prepares that justify a round change. For each prepared round and block, only the first set is
 * kept, because any quorum of prepares is an equally good proof.
 */
function storePreparedCertificate(context: StepContext, message: Message & { kind: 'roundChange' }): void {
  const { prepared } = message.signed.statement
  if (prepared !== undefined && !context.state.certificates.has(preparedKey(prepared))) {
    const certificates = withEntry(context.state.certificates, preparedKey(prepared), message.prepares)
    context.state = { ...context.state, certificates }
  }
  context.state = withNeededCertificates(context.state)
}

/**
 * Handles a round's timeout. If a quorum is known to have reached our round, we enter the next round.
 * Otherwise we resend our round change and restart the timer.
 *
 * There is one exception. If the last-signed record (the node's guard against double signing) refused our
 * round change, we have nothing to resend. We then enter the next round at once, because we have no way to
 * tell the other validators that we reached the current one.
 */
export function onTimeout(context: StepContext, round: number): void {
  const { state } = context
  if (!state.isBegun || state.self === undefined || round !== state.round) return
  const ours = votesOf(state, round).roundChanges.get(state.self)
  if ((!state.isSupported && ours !== undefined) || round === MAX_ROUND) {
    fire(context, 'R13')
    if (ours !== undefined) resendRoundChange(context, ours)
    startTimer(context)
    return
  }
  fire(context, 'R12')
  enterRound(context, round + 1)
  sendRoundChange(context)
}

function resendRoundChange(context: StepContext, signed: Signed<'roundChange'>): void {
  const { prepared } = signed.statement
  const prepares = prepared === undefined ? [] : (context.state.certificates.get(preparedKey(prepared)) ?? [])
  context.effects.push({ type: 'resend', message: { kind: 'roundChange', signed, prepares } })
}
