/**
 * Explains in words what a node is waiting for. The texts appear in `psephos status`, `psephos top`,
 * `/consensus` and the log, with the most important condition first. A node cannot know whether a silent
 * validator is down or merely unreachable, so the texts mention both possibilities.
 */

import type { HeightReport } from '../../../consensus/index.ts'
import { durationText, listText } from '../../../core/base/index.ts'
import type { Parameters } from '../../../core/ledger/index.ts'
import { MAX_CLOCK_LEAD_MS } from '../../consensus/limits.ts'
import {
  describeClockDoubt,
  formatShortDuration,
  type HealthCheckName,
  listMachineWarnings,
} from './checks.ts'
import { describePastSlowHeight, type PastHeight } from './heights.ts'
import { SLOW_HEIGHT_MEMORY_MS, WAITING_AFTER_HEARTBEATS } from './limits.ts'
import { computeValidatorSilenceLimitMs, type ValidatorPresence, type Vitals } from './vitals.ts'

export interface ConditionInputs {
  readonly timing: Pick<Parameters, 'heartbeatMs' | 'roundTimeoutMs'>
  readonly vitals: Vitals
  /** The state of consensus on the next block. Undefined while this node does not take part. */
  readonly report?: HeightReport | undefined
  /**
   * Whether the WAL is ahead of the chain, that is, its height is greater than the height of the next
   * block.
   */
  readonly isBehindWal?: boolean
  /** Set if this validator was restored from a backup and cannot vote yet. The text says why. */
  readonly restored?: string | undefined
  /** Why the network survives fewer failures than its size allows. */
  readonly weakPoints?: readonly string[]
  readonly slow?: (PastHeight & { readonly agoMs: number }) | undefined
}

export type NodeConditionCode =
  | 'cut-off'
  | 'catching-up'
  | 'restored'
  | 'behind-journal'
  | 'doubtful-clock'
  | 'no-quorum'
  | 'clocks-behind'
  | 'stalled'
  | 'silent-validators'
  | 'low-tolerance'
  | 'late-validators'
  | 'machine'

export interface NodeCondition {
  readonly code: NodeConditionCode
  /** Whether this condition keeps blocks from becoming final on this node. */
  readonly isWaiting: boolean
  readonly text: string
}

interface Rule extends Omit<NodeCondition, 'text'> {
  readonly describe: (inputs: ConditionInputs) => string | undefined
}

const RULES: readonly Rule[] = [
  { code: 'cut-off', isWaiting: true, describe: describeCutOff },
  { code: 'catching-up', isWaiting: true, describe: describeCatchingUp },
  { code: 'restored', isWaiting: true, describe: ({ restored }) => restored },
  {
    code: 'behind-journal',
    isWaiting: true,
    describe: ({ isBehindWal }) =>
      isBehindWal ? 'the journal is ahead of the chain: waiting for the blocks in between' : undefined,
  },
  {
    code: 'doubtful-clock',
    isWaiting: true,
    describe: ({ vitals: { faults } }) => faults?.clockDoubt && describeClockDoubt(faults.clockDoubt),
  },
  { code: 'no-quorum', isWaiting: true, describe: describeMissingQuorum },
  { code: 'clocks-behind', isWaiting: true, describe: describeStallFromChainTime },
  { code: 'stalled', isWaiting: true, describe: describeStall },
  { code: 'silent-validators', isWaiting: false, describe: describeSilentValidators },
  { code: 'low-tolerance', isWaiting: false, describe: describeLowTolerance },
  { code: 'late-validators', isWaiting: false, describe: describeRecentSlowHeight },
]

export const CONDITION_CODES: readonly NodeConditionCode[] = [...RULES.map(({ code }) => code), 'machine']

/**
 * Lists the current problems. First comes the problem that keeps this node from finalising blocks (at most
 * one is listed), then silent or late validators, then problems with the machine.
 */
export function listNodeProblems(inputs: ConditionInputs): readonly NodeCondition[] {
  const conditions: NodeCondition[] = []
  for (const { code, isWaiting, describe } of RULES) {
    if (isWaiting && conditions.length > 0) continue
    const text = describe(inputs)
    if (text !== undefined) conditions.push({ code, isWaiting, text })
  }

  const redundant = listRedundantChecks(inputs.vitals, conditions)
  for (const { name, text } of listMachineWarnings(inputs.vitals))
    if (!redundant.includes(name)) conditions.push({ code: 'machine', isWaiting: false, text })
  return conditions
}

/** Lists the checks whose warnings would repeat or contradict a condition, or the task `clock`. */
function listRedundantChecks(
  { faults }: Vitals,
  conditions: readonly NodeCondition[],
): readonly HealthCheckName[] {
  if (faults?.clockDoubt !== undefined || faults?.clockJump?.isHeld) return ['clock', 'chain-time']
  return conditions.some(({ code }) => code === 'clocks-behind') ? ['chain-time'] : []
}

function describeCutOff({
  restored,
  vitals: { peers, validators, isCatchingUp },
}: ConditionInputs): string | undefined {
  const others = validators.filter(({ isSelf }) => !isSelf)
  const isUnheard = ({ isSilent, answersForMs }: ValidatorPresence): boolean =>
    isSilent && answersForMs === undefined
  if (others.length === 0 || !others.every(isUnheard)) return undefined
  // A connection proves little: a sentry stays connected, and a cut line takes long to time out.
  if (peers > 0 && (isCatchingUp || restored !== undefined)) return undefined

  const whom = others.length === 1 ? 'the other validator' : `any of the ${others.length} other validators`
  const symptom = peers > 0 ? 'no other validator answers' : 'no other node is connected'
  return (
    `this node is cut off: ${symptom}, and nothing has been heard of ${whom} for ` +
    `${formatShortestSilence(others)}. Look at the network of this machine first`
  )
}

function describeCatchingUp({
  vitals: { isCatchingUp, height, othersHeight = 0 },
}: ConditionInputs): string | undefined {
  if (!isCatchingUp) return undefined
  return othersHeight > height
    ? `catching up: at height ${height}, the others are at ${othersHeight}`
    : 'catching up: asking the peers where they stand and for what is missing'
}

function describeMissingQuorum({
  timing,
  vitals: { validators, quorum, progressAgeMs },
}: ConditionInputs): string | undefined {
  const silent = validators.filter(({ isSilent }) => isSilent)
  if (validators.length - silent.length >= quorum) return undefined

  const whom = silent.length === 1 ? 'it' : 'them'
  return (
    `nothing was finalised for ${durationText(progressAgeMs)}: ${describeWhoIsSilent(silent, timing)}; ` +
    `${describePresenceAndQuorum(validators, silent, quorum)}. Call those who run ${whom}; where they do run, the ` +
    'connection to them is cut. If they are lost for good, see docs/guides/recovery.md'
  )
}

/**
 * Explains a stall that occurs if the chain's time is ahead of the clocks. Validators of older releases then
 * refuse to vote until their clocks have caught up.
 */
function describeStallFromChainTime({ timing, vitals }: ConditionInputs): string | undefined {
  const { progressAgeMs, chainLeadMs } = vitals
  if (chainLeadMs <= MAX_CLOCK_LEAD_MS || !isNextBlockOverdue(vitals, timing)) return undefined
  return (
    `nothing was finalised for ${durationText(progressAgeMs)}: the time of the chain is ` +
    `${durationText(chainLeadMs)} ahead of the clock of this machine. Clocks were set back, and ` +
    'validators of an older release wait until theirs have caught up. Nobody needs to be called; ' +
    'update those validators'
  )
}

function isNextBlockOverdue(
  { progressAgeMs, restedMs }: Vitals,
  { heartbeatMs }: ConditionInputs['timing'],
): boolean {
  return progressAgeMs - restedMs >= WAITING_AFTER_HEARTBEATS * heartbeatMs
}

function describeStall({ timing, report, vitals }: ConditionInputs): string | undefined {
  const { progressAgeMs, validators, quorum } = vitals
  if (report === undefined || !isNextBlockOverdue(vitals, timing)) return undefined

  const { height, round, proposer, phase } = report
  const proposerName = validators[proposer]?.name ?? `validator ${proposer}`
  const votes = report.rounds.find((reported) => reported.round === round)
  const votesText = (senders: readonly number[] = [], kind: string): string => {
    const missing = validators.filter(({ index }) => !senders.includes(index)).map(({ name }) => name)
    return `${senders.length} of ${quorum} ${kind}, without ${listText(missing)}`
  }

  const describePhase: Readonly<Record<HeightReport['phase'], () => string>> = {
    'waiting-for-work': () => 'waiting for something to put into a block',
    'waiting-for-proposal': () => {
      const waiting = `waiting for the proposal of ${proposerName}`
      return round === 0 ? waiting : `${waiting}; ${votesText(votes?.roundChanges, 'round changes')}`
    },
    checking: () => `checking the proposal of ${proposerName}`,
    preparing: () => votesText(votes?.prepares, 'prepares'),
    committing: () => votesText(votes?.commits, 'commits'),
    finalised: () => 'waiting for the bytes of the finalised block',
  }
  return `nothing was finalised for ${durationText(progressAgeMs)}; height ${height}, round ${round}: ${describePhase[phase]()}`
}

function describeSilentValidators({
  timing,
  restored,
  vitals: { validators, quorum, faults },
}: ConditionInputs): string | undefined {
  // A restored node that does not vote yet cannot know whether the network is still making blocks. The
  // `restored` condition already names the validators that the node is waiting for.
  if (restored !== undefined || faults?.clockDoubt !== undefined) return undefined
  const silent = validators.filter(({ isSilent }) => isSilent)
  if (silent.length === 0 || validators.length - silent.length < quorum) return undefined

  const loss =
    `a round of ${formatShortDuration(timing.roundTimeoutMs)} whenever it would be ` +
    `${silent.length === 1 ? 'its' : 'their'} turn to propose`
  return `${describeWhoIsSilent(silent, timing)}. The network goes on, and loses ${loss}`
}

function describeLowTolerance({ weakPoints = [], vitals }: ConditionInputs): string | undefined {
  // Other conditions describe a node that is behind, and one that hears no quorum.
  const heard = vitals.validators.filter(({ isSilent }) => !isSilent)
  if (weakPoints.length === 0 || vitals.isCatchingUp || heard.length < vitals.quorum) return undefined
  return weakPoints.join(' ')
}

function describeRecentSlowHeight({ slow, vitals: { validators } }: ConditionInputs): string | undefined {
  if (slow === undefined || slow.agoMs > SLOW_HEIGHT_MEMORY_MS) return undefined
  const isSilent = (name: string): boolean =>
    validators.some((validator) => validator.name === name && validator.isSilent)
  if (slow.late.length > 0 && slow.late.every(isSilent)) return undefined
  return `${describePastSlowHeight(slow)}, ${durationText(slow.agoMs)} ago`
}

function describeWhoIsSilent(
  silent: readonly ValidatorPresence[],
  timing: ConditionInputs['timing'],
): string {
  const have = silent.length === 1 ? 'has' : 'have'
  const text = `${listText(silent.map(({ name }) => name))} ${have} not been heard for ${formatShortestSilence(silent)}`
  const answering = silent.filter(({ answersForMs }) => answersForMs !== undefined)
  if (answering.length === 0) return text

  const notes = answering.map(({ name, standsAt, answersForMs = 0 }) =>
    answersForMs > computeValidatorSilenceLimitMs(timing)
      ? `${name} answers at height ${standsAt}, but does not vote: psephos status of that node says why`
      : `${name} answers again, since ${durationText(answersForMs)}`,
  )
  return `${text} (${notes.join('; ')})`
}

function describePresenceAndQuorum(
  validators: readonly ValidatorPresence[],
  silent: readonly ValidatorPresence[],
  quorum: number,
): string {
  const presentCount = validators.length - silent.length
  return `${presentCount} of ${validators.length} validators ${presentCount === 1 ? 'is' : 'are'} there, ${quorum} are needed`
}

function formatShortestSilence(silent: readonly ValidatorPresence[]): string {
  return durationText(Math.min(...silent.map(({ silentMs }) => silentMs)))
}
