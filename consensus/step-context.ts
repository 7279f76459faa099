/**
 * Defines `StepContext`, the working data that `step` uses while it handles one input, and the operations on
 * it. `context.state` is replaced, never changed in place.
 */
import { type CodedError, refuse } from '../core/base/result.ts'
import { hasQuorumReachedRound } from './justification.ts'
import { MAX_BLOCKS_REMEMBERED, MAX_ROUNDS_AHEAD, MAX_ROUNDS_BEHIND } from './limits.ts'
import type { Rule } from './rule-numbers.ts'
import { type BlockCheckStatus, preparedCertificateKey, type State, timeoutMs } from './state.ts'
import { isSameStatement } from './statement.ts'
import type { BlockId, Draft, Effect, MessageRefusalCode, Signed } from './types.ts'
import { copyMapWithEntry, findEarlierStatement, votesOf } from './vote-counting.ts'

export interface StepContext {
  state: State
  readonly effects: Effect[]
  readonly fired: Set<Rule>
}

/** Records that these rules fired. The record is used only for traces and test coverage. */
export function recordFiredRules(context: StepContext, ...rules: readonly Rule[]): void {
  for (const rule of rules) context.fired.add(rule)
}

/** Refuses a message. The effect names the message's author; the state does not change. */
export function refuseMessage(
  context: StepContext,
  signed: Signed,
  code: MessageRefusalCode,
  detail: string,
): void {
  const reason: CodedError<MessageRefusalCode> = refuse(code, detail).error
  context.effects.push({ type: 'refuse', validator: signed.validator, reason })
}

/**
 * Returns whether a statement counts: its round is not too old [R19], and it is its author's first statement
 * of this kind in that round. If it contradicts that first statement, reports both as evidence [R18].
 */
export function checkStatementIsFirstInSlot(context: StepContext, signed: Signed): boolean {
  if (signed.statement.round < context.state.round - MAX_ROUNDS_BEHIND) {
    recordFiredRules(context, 'R19')
    return false
  }

  const earlier = findEarlierStatement(context.state, signed)
  if (earlier === undefined) return true
  if (!isSameStatement(earlier.statement, signed.statement)) reportEvidence(context, earlier, signed)
  return false
}

/**
 * Reports evidence of equivocation, at most once for each validator and kind of statement. The limit stops a
 * validator from flooding us with conflicting statements.
 */
function reportEvidence(context: StepContext, first: Signed, second: Signed): void {
  const key = `${second.statement.kind}/${second.validator}`
  recordFiredRules(context, 'R18')
  if (context.state.convicted.has(key)) return
  context.state = { ...context.state, convicted: new Set(context.state.convicted).add(key) }
  context.effects.push({ type: 'evidence', evidence: { first, second } })
}

/** Records the round that a validator asked to enter, unless it has already asked for a higher round. */
export function noteRequestedRound(
  context: StepContext,
  { validator, statement }: Signed<'roundChange'>,
): void {
  const { askedRounds } = context.state
  const asked = askedRounds[validator]
  if (asked === undefined || asked >= statement.round) return
  context.state = { ...context.state, askedRounds: askedRounds.with(validator, statement.round) }
}

/** Asks the node to sign our statement, and records its kind so that we do not ask twice in a round [R17]. */
export function requestSignature(context: StepContext, draft: Draft): void {
  context.state = { ...context.state, signedKinds: new Set(context.state.signedKinds).add(draft.kind) }
  context.effects.push({ type: 'sign', draft })
}

/**
 * Records the status of a block's check. Forgets the oldest blocks if more than `MAX_BLOCKS_REMEMBERED` are
 * stored [R7].
 */
export function recordBlockCheckStatus(
  context: StepContext,
  blockId: BlockId,
  status: BlockCheckStatus,
): void {
  const blocks = new Map(context.state.blocks)
  blocks.delete(blockId)
  blocks.set(blockId, status)
  for (const oldest of blocks.keys()) {
    if (blocks.size <= MAX_BLOCKS_REMEMBERED) break
    blocks.delete(oldest)
  }
  context.state = { ...context.state, blocks }
}

/** Starts the timer of our round. Observers have no timers [R20]. */
export function startTimer(context: StepContext): void {
  const { self, timing, round } = context.state
  if (self === undefined) {
    recordFiredRules(context, 'R20')
    return
  }
  recordFiredRules(context, 'R22')
  context.effects.push({ type: 'setTimer', round, afterMs: timeoutMs(timing, round) })
}

/** Begins the height in round 0 [R3]. Does nothing if the height has already begun. */
export function beginHeight(context: StepContext): void {
  if (context.state.isBegun) return
  recordFiredRules(context, 'R3')
  context.state = { ...context.state, isBegun: true }
  startTimer(context)
}

/**
 * Enters a later round: starts its timer, allows us to sign again, and drops the votes of rounds that are now
 * too old [R12] [R15] [R16] [R19].
 */
export function enterRound(context: StepContext, round: number): void {
  context.state = moveRoundWindow({
    ...context.state,
    isBegun: true,
    round,
    signedKinds: new Set(),
    isBuilding: false,
    isSupported: hasQuorumReachedRound(context.state, round),
  })
  startTimer(context)
}

/**
 * Sends a round change for the round that we just entered, with our prepared certificate if we have one [R12]
 * [R15].
 */
export function sendRoundChange(context: StepContext): void {
  const { self, height, round, prepared } = context.state
  if (self === undefined) {
    recordFiredRules(context, 'R20')
    return
  }

  const claim = prepared && { prepared: { round: prepared.round, blockId: prepared.blockId } }
  requestSignature(context, {
    kind: 'roundChange',
    statement: { kind: 'roundChange', height, round, ...claim },
    prepares: prepared?.prepares ?? [],
  })
}

function moveRoundWindow(state: State): State {
  const { round } = state
  const rounds = new Map([...state.rounds].filter(([kept]) => kept >= round - MAX_ROUNDS_BEHIND))

  const farRoundChanges = new Map<number, Signed<'roundChange'>>()
  for (const [validator, signed] of state.farRoundChanges) {
    const asked = signed.statement.round
    if (asked > round + MAX_ROUNDS_AHEAD) {
      farRoundChanges.set(validator, signed)
    } else if (asked >= round - MAX_ROUNDS_BEHIND) {
      const votes = votesOf({ ...state, rounds }, asked)
      rounds.set(asked, { ...votes, roundChanges: copyMapWithEntry(votes.roundChanges, validator, signed) })
    }
  }

  return dropUnneededCertificates({ ...state, rounds, farRoundChanges })
}

/** Drops the prepared certificates that no stored round change needs. */
export function dropUnneededCertificates(state: State): State {
  const needed = new Set<string>()
  const noteNeeded = ({ statement }: Signed<'roundChange'>): void => {
    if (statement.prepared !== undefined) needed.add(preparedCertificateKey(statement.prepared))
  }
  for (const votes of state.rounds.values()) votes.roundChanges.forEach(noteNeeded)
  state.farRoundChanges.forEach(noteNeeded)

  if (needed.size === state.certificates.size) return state
  return { ...state, certificates: new Map([...state.certificates].filter(([key]) => needed.has(key))) }
}
