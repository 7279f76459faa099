/**
 * Names a node's problems, and explains each in whole sentences. `story.ts` puts them together. The texts name
 * validators only by their states (`../tolerance/validator-states.ts`), and leave times to the tables, so that they agree
 * with them. A node cannot know whether a silent validator is stopped or unreachable, so the texts say both.
 */

import type { HeightReport } from '../../../consensus/types.ts'
import { durationText } from '../../../core/base/text.ts'
import { MAX_CLOCK_LEAD_MS } from '../../consensus/limits.ts'
import type { JudgedValidator, ValidatorState } from '../tolerance/validator-states.ts'
import { formatNames } from '../tolerance/words.ts'
import { describeClockDoubt, type HealthCheckName, listMachineWarnings, toSentence } from './checks.ts'
import { describePastSlowHeight, type PastHeight } from './heights.ts'
import { SLOW_HEIGHT_MEMORY_MS } from './limits.ts'
import { countHeard, listSilent, type Vitals } from './vitals.ts'
import { describeSlowWrites, type WaitCause, type WaitCauseCode } from './wait-cause.ts'

export interface ConditionInputs {
  readonly vitals: Omit<Vitals, 'validators'> & { readonly validators: readonly JudgedValidator[] }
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
  /** Why ballots are slow, if they are. */
  readonly waitCause?: WaitCause | undefined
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
  | WaitCauseCode
  | 'machine'

export interface NodeCondition {
  readonly code: NodeConditionCode
  /** Whether this condition keeps blocks from becoming final on this node. */
  readonly isWaiting: boolean
  readonly text: string
}

interface Rule extends Omit<NodeCondition, 'text'> {
  /** Set if the condition would only repeat that the node waits. */
  readonly needsBlocks?: true
  readonly describe: (inputs: ConditionInputs) => string | undefined
}

const RULES: readonly Rule[] = [
  { code: 'cut-off', isWaiting: true, describe: describeCutOff },
  { code: 'catching-up', isWaiting: true, describe: describeCatchingUp },
  { code: 'restored', isWaiting: true, describe: ({ restored }) => restored && toSentence(restored) },
  {
    code: 'behind-journal',
    isWaiting: true,
    describe: ({ isBehindWal }) =>
      isBehindWal
        ? 'The journal is ahead of the chain. The node waits for the blocks in between.'
        : undefined,
  },
  {
    code: 'doubtful-clock',
    isWaiting: true,
    describe: ({ vitals: { faults } }) =>
      faults?.clockDoubt && toSentence(describeClockDoubt(faults.clockDoubt)),
  },
  { code: 'no-quorum', isWaiting: true, describe: describeMissingQuorum },
  { code: 'clocks-behind', isWaiting: true, describe: describeOutage },
  { code: 'stalled', isWaiting: true, describe: describeStall },
  { code: 'silent-validators', isWaiting: false, describe: describeSilentValidators },
  { code: 'low-tolerance', isWaiting: false, describe: describeLowTolerance },
  { code: 'late-validators', isWaiting: false, describe: describeRecentSlowHeight },
  { code: 'backlog', isWaiting: false, needsBlocks: true, describe: describeWaitCause('backlog') },
  {
    code: 'slow-consensus',
    isWaiting: false,
    needsBlocks: true,
    describe: describeWaitCause('slow-consensus'),
  },
  { code: 'slow-link', isWaiting: false, describe: describeWaitCause('slow-link') },
  { code: 'slow-verifiers', isWaiting: false, describe: describeWaitCause('slow-verifiers') },
  { code: 'slow-disk', isWaiting: false, describe: describeSlowDisk },
]

export const CONDITION_CODES: readonly NodeConditionCode[] = [...RULES.map(({ code }) => code), 'machine']

/**
 * Lists the current problems. First comes the problem that keeps this node from finalising blocks (at most
 * one is listed), then problems of the network, then problems with the machine.
 */
export function listNodeProblems(inputs: ConditionInputs): readonly NodeCondition[] {
  const conditions: NodeCondition[] = []
  for (const { code, isWaiting, needsBlocks, describe } of RULES) {
    if ((isWaiting || needsBlocks) && conditions[0]?.isWaiting) continue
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
  const isUnheard = ({ isSilent, answersForMs }: JudgedValidator): boolean =>
    isSilent && answersForMs === undefined
  if (others.length === 0 || !others.every(isUnheard)) return undefined
  // A connection proves little: a sentry stays connected, and a cut line takes long to time out.
  if (peers > 0 && (isCatchingUp || restored !== undefined)) return undefined

  return (
    `${peers > 0 ? 'No other validator answers' : 'No other node is connected'}. Check the network of this ` +
    'machine first. If it works, call the other operators.'
  )
}

function describeCatchingUp({
  vitals: { isCatchingUp, height, othersHeight = 0, stateSync, isReplayBlocked },
}: ConditionInputs): string | undefined {
  if (isReplayBlocked)
    return (
      `The replay has stopped at height ${height}, because no peer has the next block whole. Records in it were ` +
      'disposed of, or the peers still fetch their history. To go on from a certified state, start without ' +
      '--replay. psephos verify then checks each election that is kept.'
    )
  if (!isCatchingUp) return undefined
  if (stateSync !== undefined)
    return (
      `This node fetches the state of height ${stateSync.height}. It has ${stateSync.pieces} of the ` +
      `${stateSync.known} pieces that it knows of so far.`
    )
  return othersHeight > height
    ? `This node is at height ${height}, and fetches the blocks up to ${othersHeight}.`
    : 'This node asks its peers whether it lacks blocks.'
}

function describeMissingQuorum({ vitals }: ConditionInputs): string | undefined {
  if (!isQuorumLost(vitals)) return undefined

  const { validators, quorum } = vitals
  const up = countUp(vitals)
  const unknown = namesIn(validators, 'unknown')
  return [
    `A block needs ${quorum} of the ${validators.length} validators, but ${up === 0 ? 'none' : `only ${up}`} ${up > 1 ? 'are' : 'is'} up.`,
    ...describeAbsences(validators),
    ...(unknown.length === 0 ? [] : [`This node waits for a vote of ${formatNames(unknown)}.`]),
    'If validators are lost for good, see docs/guides/recovery.md.',
  ].join(' ')
}

/** Whether too few validators are up, and that has lasted until a health check fails. */
function isQuorumLost(vitals: ConditionInputs['vitals']): boolean {
  return (
    countHeard(vitals.validators) < vitals.quorum ||
    (countUp(vitals) < vitals.quorum && isNextBlockOverdue(vitals))
  )
}

/**
 * Explains a stall that occurs if the chain's time is ahead of the clocks. Validators of older releases then
 * refuse to vote until their clocks have caught up.
 */
function describeOutage({ vitals }: ConditionInputs): string | undefined {
  if (vitals.chainLeadMs <= MAX_CLOCK_LEAD_MS || !isNextBlockOverdue(vitals)) return undefined
  return (
    `The time of the chain is ${durationText(vitals.chainLeadMs)} ahead of the clock of this machine. Clocks ` +
    'were set back, and validators of an older release wait until theirs have caught up. Update those validators.'
  )
}

/** Whether the check `progress` fails. A shorter wait is a usual part of consensus. */
function isNextBlockOverdue({ progressAgeMs, progressLimitMs }: Vitals): boolean {
  return progressAgeMs > progressLimitMs
}

/** What each phase of consensus waits for. A missing vote is no fault of its validator, so none is named. */
const AWAITED: Readonly<Record<HeightReport['phase'], string>> = {
  'waiting-for-work': 'something to put into a block',
  'waiting-for-proposal': 'a proposal',
  checking: 'the check of a proposal',
  preparing: 'enough prepare votes',
  committing: 'enough commit votes',
  finalised: 'the bytes of the final block',
}

function describeStall({ report, vitals }: ConditionInputs): string | undefined {
  if (!isNextBlockOverdue(vitals)) return undefined
  const awaited =
    report === undefined
      ? 'the next block'
      : `${AWAITED[report.phase]} in round ${report.round} of height ${report.height}`
  return `Enough validators are up, and this node waits for ${awaited}.`
}

function describeSilentValidators({ vitals }: ConditionInputs): string | undefined {
  if (isQuorumLost(vitals)) return undefined
  // Each start and each shutdown has a moment without votes, which needs no attention.
  return describeAbsences(listSilent(vitals.validators)).join(' ') || undefined
}

/** Says which validators do not vote, and what to do about it. */
function describeAbsences(validators: readonly JudgedValidator[]): readonly string[] {
  const describe = (state: ValidatorState, one: string, several: string): readonly string[] => {
    const names = namesIn(validators, state)
    return names.length === 0 ? [] : [`${formatNames(names)} ${names.length === 1 ? one : several}`]
  }
  return [
    ...describe(
      'down',
      'is stopped or unreachable. Call its operator.',
      'are stopped or unreachable. Call their operators.',
    ),
    ...describe(
      'not-voting',
      'runs, but does not vote yet. If this lasts, its own status says why.',
      'run, but do not vote yet. If this lasts, their own status says why.',
    ),
  ]
}

function describeLowTolerance({ weakPoints = [], vitals }: ConditionInputs): string | undefined {
  // Other conditions describe a network in which too few validators are up.
  return weakPoints.length === 0 || countUp(vitals) < vitals.quorum ? undefined : weakPoints.join(' ')
}

function describeRecentSlowHeight({ slow, vitals: { validators } }: ConditionInputs): string | undefined {
  if (slow === undefined || slow.agoMs > SLOW_HEIGHT_MEMORY_MS) return undefined
  // An absence has its own condition while it lasts. A validator that is back is not named.
  if (validators.some(({ name, state }) => state !== 'up' && slow.late.includes(name))) return undefined
  return `A block was slow ${durationText(slow.agoMs)} ago: ${describePastSlowHeight({ ...slow, late: [] })}.`
}

function describeWaitCause(code: WaitCauseCode): Rule['describe'] {
  return ({ waitCause }) => (waitCause?.code === code ? waitCause.text : undefined)
}

/** A disk can also be slow while nobody votes. */
function describeSlowDisk({ waitCause, vitals: { slowWriteMs } }: ConditionInputs): string | undefined {
  if (waitCause?.code === 'slow-disk') return waitCause.text
  return slowWriteMs === undefined ? undefined : describeSlowWrites(slowWriteMs)
}

function countUp({ validators }: ConditionInputs['vitals']): number {
  return namesIn(validators, 'up').length
}

function namesIn(validators: readonly JudgedValidator[], state: ValidatorState): readonly string[] {
  return validators.filter((validator) => validator.state === state).map(({ name }) => name)
}
