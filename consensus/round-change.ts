/**
 * Handles round timeouts [R12] [R13] and received round changes [R14]. `rules.ts` follows the other
 * validators into a later round [R15], and `justification.ts` decides what its proposer must propose [R5].
 */
import { findRoundChangeJustificationError } from './justification.ts'
import { MAX_ROUND, MAX_ROUNDS_AHEAD } from './limits.ts'
import { preparedCertificateKey } from './state.ts'
import {
  checkStatementIsFirstInSlot,
  dropUnneededCertificates,
  enterRound,
  noteRequestedRound,
  recordFiredRules,
  refuseMessage,
  type StepContext,
  sendRoundChange,
  startTimer,
} from './step-context.ts'
import type { Message, Signed } from './types.ts'
import { copyMapWithEntry, votesOf, withRoundVotes } from './vote-counting.ts'

/**
 * Stores a round change if it is justified. For rounds more than `MAX_ROUNDS_AHEAD` ahead of ours, we keep
 * only each validator's highest round change, to limit memory use [R15] [R19].
 */
export function onRoundChange(context: StepContext, message: Message & { kind: 'roundChange' }): void {
  const { signed } = message
  const { round } = signed.statement
  if (!checkStatementIsFirstInSlot(context, signed)) return
  recordFiredRules(context, 'R14')
  const error = findRoundChangeJustificationError(message, context.state.n)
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
  const roundChanges = copyMapWithEntry(votes.roundChanges, validator, signed)
  context.state = withRoundVotes(context.state, statement.round, { ...votes, roundChanges })
  return true
}

function storeFarRoundChange(context: StepContext, signed: Signed<'roundChange'>): boolean {
  recordFiredRules(context, 'R19')
  const { validator, statement } = signed
  const before = context.state.farRoundChanges.get(validator)
  if (before !== undefined && before.statement.round > statement.round) return false
  context.state = {
    ...context.state,
    farRoundChanges: copyMapWithEntry(context.state.farRoundChanges, validator, signed),
  }
  return true
}

/**
 * Stores the prepares that justify a round change. For each prepared round and block, only the first set is
 * kept, because any quorum of prepares is an equally good proof.
 */
function storePreparedCertificate(context: StepContext, message: Message & { kind: 'roundChange' }): void {
  const { prepared } = message.signed.statement
  if (prepared !== undefined && !context.state.certificates.has(preparedCertificateKey(prepared))) {
    const certificates = copyMapWithEntry(
      context.state.certificates,
      preparedCertificateKey(prepared),
      message.prepares,
    )
    context.state = { ...context.state, certificates }
  }
  context.state = dropUnneededCertificates(context.state)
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

  const ownRoundChange = votesOf(state, round).roundChanges.get(state.self)
  if ((!state.isSupported && ownRoundChange !== undefined) || round === MAX_ROUND) {
    recordFiredRules(context, 'R13')
    if (ownRoundChange !== undefined) resendRoundChange(context, ownRoundChange)
    startTimer(context)
    return
  }

  recordFiredRules(context, 'R12')
  enterRound(context, round + 1)
  sendRoundChange(context)
}

function resendRoundChange(context: StepContext, signed: Signed<'roundChange'>): void {
  const { prepared } = signed.statement
  const prepares =
    prepared === undefined ? [] : (context.state.certificates.get(preparedCertificateKey(prepared)) ?? [])
  context.effects.push({ type: 'resend', message: { kind: 'roundChange', signed, prepares } })
}
