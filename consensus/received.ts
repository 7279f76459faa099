/** Handles received messages [R6] [R14] and round timeouts [R12] [R13]. */
import { proposalFlaw, roundChangeFlaw } from './justification.ts'
import { MAX_ROUND, MAX_ROUNDS_AHEAD } from './limits.ts'
import { isSigned } from './message.ts'
import { proposerOf, quorum } from './quorum.ts'
import { preparedKey, type RoundVotes } from './state.ts'
import {
  askForRound,
  begin,
  counts,
  enterRound,
  fire,
  noteAskedRound,
  refuseMessage,
  rememberBlock,
  startTimer,
  type Turn,
  withNeededCertificates,
} from './turn.ts'
import type { Certificate, Message, Signed } from './types.ts'
import { decidedBlock, votesOf, withEntry, withVotes } from './votes.ts'

/**
 * Accepts the first justified proposal of a round. The round may be any distance ahead of ours, because the
 * proposal's quorum of round changes proves that an honest validator has reached it [R16].
 */
export function onProposal(turn: Turn, message: Message & { kind: 'proposal' }, isLate: boolean): void {
  const { signed } = message
  const { height, round, blockId } = signed.statement
  const { n } = turn.state
  const proposer = proposerOf(height, round, n)
  if (signed.validator !== proposer) {
    refuseMessage(turn, signed, 'not-the-proposer', `the proposer of round ${round} is validator ${proposer}`)
    return
  }
  if (!counts(turn, signed)) return
  fire(turn, 'R2', 'R6')
  const flaw = proposalFlaw(message, n)
  if (flaw !== undefined) {
    refuseMessage(turn, signed, 'unjustified-proposal', flaw)
    return
  }
  // Record the round that each attached round change asks for, as we do for one that arrives on its own
  // [R13].
  for (const roundChange of message.roundChanges) noteAskedRound(turn, roundChange)
  if (round > turn.state.round) {
    fire(turn, 'R16')
    enterRound(turn, round)
  }
  const standing = standingOf(message, isLate)
  if (standing === 'late') fire(turn, 'R23')
  turn.state = withVotes(turn.state, round, {
    ...votesOf(turn.state, round),
    proposal: signed,
    ...(standing && { standing }),
  })
  if (round < turn.state.round) return
  begin(turn)
  if (turn.state.blocks.has(blockId)) return
  fire(turn, 'R7')
  rememberBlock(turn, blockId, 'checking')
  turn.effects.push({ type: 'checkBlock', blockId })
}

/**
 * Classifies a proposal as `prepared`, `late` or neither [R23]. A block that a quorum has prepared never
 * counts as late, because at least one honest validator received it in time.
 */
function standingOf(message: Message & { kind: 'proposal' }, isLate: boolean): RoundVotes['standing'] {
  if (message.prepares.length > 0) return 'prepared'
  return isLate ? 'late' : undefined
}

/** Counts a prepare or commit, unless its round is too far behind or ahead of our round [R19]. */
export function onVote(turn: Turn, signed: Signed<'prepare'> | Signed<'commit'>): void {
  const { round } = signed.statement
  const { state } = turn
  if (round > state.round + MAX_ROUNDS_AHEAD) {
    fire(turn, 'R19')
    refuseMessage(turn, signed, 'round-too-far', `round ${round} while we are in round ${state.round}`)
    return
  }
  if (!counts(turn, signed)) return
  const votes = votesOf(state, round)
  if (isSigned('prepare', signed)) {
    const prepares = withEntry(votes.prepares, signed.validator, signed)
    turn.state = withVotes(state, round, { ...votes, prepares })
  } else {
    const commits = withEntry(votes.commits, signed.validator, signed)
    turn.state = withVotes(state, round, { ...votes, commits })
    finalise(turn, round)
  }
}

/**
 * [R11] A quorum of commits for one block in any one round makes the block final, even if we have not seen
 * the block.
 */
function finalise(turn: Turn, round: number): void {
  const { state } = turn
  const decided = decidedBlock(votesOf(state, round).commits, quorum(state.n))
  if (decided === undefined) return
  fire(turn, 'R1', 'R11')
  const signatures = decided.votes.map(({ validator, signature }) => ({ validator, signature }))
  const certificate: Certificate = { height: state.height, round, blockId: decided.blockId, signatures }
  turn.state = { ...state, finalised: certificate }
  turn.effects.push({ type: 'finalise', certificate })
}

/**
 * Stores a round change if it is justified. For rounds more than `MAX_ROUNDS_AHEAD` ahead of ours, we keep
 * only each validator's highest round change, to limit memory use [R15] [R19].
 */
export function onRoundChange(turn: Turn, message: Message & { kind: 'roundChange' }): void {
  const { signed } = message
  const { round } = signed.statement
  if (!counts(turn, signed)) return
  fire(turn, 'R14')
  const flaw = roundChangeFlaw(message, turn.state.n)
  if (flaw !== undefined) {
    refuseMessage(turn, signed, 'unjustified-round-change', flaw)
    return
  }
  const isKept = round > turn.state.round + MAX_ROUNDS_AHEAD ? keepFar(turn, signed) : keepNear(turn, signed)
  if (!isKept) return
  noteAskedRound(turn, signed)
  keepCertificate(turn, message)
}

function keepNear(turn: Turn, signed: Signed<'roundChange'>): boolean {
  const { validator, statement } = signed
  const votes = votesOf(turn.state, statement.round)
  const roundChanges = withEntry(votes.roundChanges, validator, signed)
  turn.state = withVotes(turn.state, statement.round, { ...votes, roundChanges })
  return true
}

function keepFar(turn: Turn, signed: Signed<'roundChange'>): boolean {
  fire(turn, 'R19')
  const { validator, statement } = signed
  const before = turn.state.farRoundChanges.get(validator)
  if (before !== undefined && before.statement.round > statement.round) return false
  turn.state = { ...turn.state, farRoundChanges: withEntry(turn.state.farRoundChanges, validator, signed) }
  return true
}

/**
 * Stores the prepares that justify a round change. For each prepared round and block, only the first set is
 * kept, because any quorum of prepares is an equally good proof.
 */
function keepCertificate(turn: Turn, message: Message & { kind: 'roundChange' }): void {
  const { prepared } = message.signed.statement
  if (prepared !== undefined && !turn.state.certificates.has(preparedKey(prepared))) {
    const certificates = withEntry(turn.state.certificates, preparedKey(prepared), message.prepares)
    turn.state = { ...turn.state, certificates }
  }
  turn.state = withNeededCertificates(turn.state)
}

/**
 * Handles a round's timeout. If a quorum is known to have reached our round, we enter the next round.
 * Otherwise we resend our round change and restart the timer.
 *
 * There is one exception. If the last-signed record (the node's guard against double signing) refused our
 * round change, we have nothing to resend. We then enter the next round at once, because we have no way to
 * tell the other validators that we reached the current one.
 */
export function onTimeout(turn: Turn, round: number): void {
  const { state } = turn
  if (!state.isBegun || state.self === undefined || round !== state.round) return
  const ours = votesOf(state, round).roundChanges.get(state.self)
  if ((!state.isSupported && ours !== undefined) || round === MAX_ROUND) {
    fire(turn, 'R13')
    if (ours !== undefined) repeat(turn, ours)
    startTimer(turn)
    return
  }
  fire(turn, 'R12')
  enterRound(turn, round + 1)
  askForRound(turn)
}

function repeat(turn: Turn, signed: Signed<'roundChange'>): void {
  const { prepared } = signed.statement
  const prepares = prepared === undefined ? [] : (turn.state.certificates.get(preparedKey(prepared)) ?? [])
  turn.effects.push({ type: 'resend', message: { kind: 'roundChange', signed, prepares } })
}
