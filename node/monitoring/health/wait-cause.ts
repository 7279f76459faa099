/**
 * Finds out why ballots are slow. The verdict is a pure function of figures that the report contains, so every view
 * of a report agrees.
 *
 * The longest stage alone would mislead. A ballot also stays in the mempool while its node's link is slow, or
 * while a proposer is late. So the mempool is the cause only if it is full and nothing else explains that. A node
 * sees another validator's link, but not its disk or its verifiers. It then names the validator, whose own report
 * names the rest.
 */
import { BALLOT_STAGES, type BallotStage, type StageTimes } from '../../system/meter.ts'
import { formatShortDuration } from './checks.ts'
import {
  FULL_MEMPOOL_BALLOTS,
  LATE_VALIDATOR_FACTOR,
  LATE_VALIDATOR_MS,
  MIN_SLOW_BLOCKS,
  SLOW_BALLOTS_MS,
  SLOW_LINK_MS,
  SLOW_WRITE_MS,
  STUCK_BALLOT_MS,
} from './limits.ts'

/** How long ballots have waited at this node in the last half minute. All times are in milliseconds. */
export interface WaitFigures {
  /** A ballot that waits longer than this is slow. */
  readonly limitMs: number
  /** The ballots that became final. Absent if there were none. Peers get it only for many ballots. */
  readonly recent?: RecentWaits
  /** The oldest ballot that a block could take, and its time in each stage so far. Peers never get it. */
  readonly oldest?: { readonly ageMs: number; readonly stageMs: StageTimes }
  /** The most ballots that a recent block has left waiting. */
  readonly queued: number
  /** How long a durable write took, as an average that weighs each write by its length. */
  readonly writeMs: number
  /** The longest recent delay of the event loop. It lengthens each write and each request. */
  readonly lagMs: number
  /** The validators that are heard, and this node if it is one. */
  readonly validators: readonly ValidatorDelays[]
}

export interface RecentWaits {
  /** Whether these are the ballots of this node's clients. If it has few, they are those that came by gossip. */
  readonly origin: 'client' | 'gossip'
  readonly ballots: number
  /** 95% of them waited at most this long. */
  readonly p95Ms: number
  /** The number of blocks with slow ballots. */
  readonly slowBlocks: number
  /** The time from the first of these blocks to the last. */
  readonly slowForMs: number
  /** The average time in each stage: of the slow ballots if `p95Ms` is above the limit, otherwise of all. */
  readonly stageMs: StageTimes
  /** The part of the stage `mempool` in which these ballots waited for a place there. */
  readonly placeMs: number
}

export interface ValidatorDelays {
  readonly name: string
  readonly isSelf: boolean
  /** How long a proposal took on average, if it was this validator's turn. */
  readonly proposalMs: number
  /** How long a block waited on average for this validator's votes alone. */
  readonly voteMs: number
  /** How long the fastest of the last requests to its node took. Absent without a connection. */
  readonly requestMs?: number
}

export type WaitCauseCode = 'slow-verifiers' | 'slow-disk' | 'slow-link' | 'backlog' | 'slow-consensus'

export interface WaitCause {
  /** The code of the situation that the cause gives. */
  readonly code: WaitCauseCode
  readonly stage: BallotStage
  /** The validator that delays the ballots, if it is one. It can be this node. */
  readonly validator?: string
  /** The cause and what to do, in whole sentences. */
  readonly text: string
}

/** The figures, and the verdict on them. */
export interface WaitReport extends WaitFigures {
  /** Why ballots are slow. Absent unless they have been slow for a while, and if an outage explains it. */
  readonly cause?: WaitCause
}

/** Returns why ballots are slow, or undefined if they are not. */
export function findWaitCause(figures: WaitFigures): WaitCause | undefined {
  const symptom = findSymptom(figures)
  if (symptom === undefined) return undefined

  const cause = findLocalCause(figures, symptom.stageMs) ?? findNetworkCause(figures)
  return { ...cause, text: `Ballots are slow at the stage ${cause.stage}: ${symptom.text}. ${cause.text}` }
}

function findSymptom({
  recent,
  oldest,
  limitMs,
}: WaitFigures): { readonly stageMs: StageTimes; readonly text: string } | undefined {
  const { p95Ms = 0, slowBlocks = 0, slowForMs = 0 } = recent ?? {}
  // One block of old ballots is no sign, because an election may have been on hold. Very slow blocks are few.
  const hasLasted = slowForMs >= SLOW_BALLOTS_MS && (slowBlocks >= MIN_SLOW_BLOCKS || p95Ms > STUCK_BALLOT_MS)
  const areSlow = recent !== undefined && p95Ms > limitMs && hasLasted

  // A ballot that never becomes final is in no other figure.
  if (oldest !== undefined && oldest.ageMs > Math.max(STUCK_BALLOT_MS, limitMs, areSlow ? 2 * p95Ms : 0))
    return { stageMs: oldest.stageMs, text: `the oldest has waited ${formatShortDuration(oldest.ageMs)}` }

  if (!areSlow) return undefined
  return { stageMs: recent.stageMs, text: `one in twenty waits about ${formatShortDuration(p95Ms)} or more` }
}

/** Finds a cause in this node's verifiers, disk or link. */
function findLocalCause(figures: WaitFigures, stageMs: StageTimes): WaitCause | undefined {
  const { validators, writeMs, lagMs } = figures
  const self = validators.find(({ isSelf }) => isSelf)
  const own = self && { validator: self.name }
  const longest = BALLOT_STAGES.reduce((a, b) => (stageMs[b] > stageMs[a] ? b : a))

  if (longest === 'verification')
    return {
      code: 'slow-verifiers',
      stage: longest,
      ...own,
      text:
        `The verifiers of this machine need ${formatShortDuration(stageMs.verification)} for them. Find out ` +
        'what else uses the CPU, or give the node more cores and verifierThreads.',
    }
  if (longest === 'disk' && writeMs > SLOW_WRITE_MS + lagMs)
    return { code: 'slow-disk', stage: longest, ...own, text: describeSlowWrites(writeMs) }

  // With one other validator, the fault can be at either end.
  const linked = validators.filter(({ requestMs }) => requestMs !== undefined)
  if (linked.length < 2 || !linked.every((validator) => hasSlowLink(validator, figures))) return undefined
  const fastestMs = Math.min(...linked.map(({ requestMs = 0 }) => requestMs))
  return {
    code: 'slow-link',
    stage: 'consensus',
    ...own,
    text:
      `The link of this machine is slow: a request to any validator takes ${formatShortDuration(fastestMs)} or ` +
      'more. Check its network.',
  }
}

/** Finds a cause in another validator, in the number of ballots, or in consensus as a whole. */
function findNetworkCause(figures: WaitFigures): WaitCause {
  const stage = 'consensus'
  const { recent, queued, limitMs } = figures
  const askAll = 'Ask all operators whether their status reports a slow disk or too little CPU time.'
  const describeBacklog = (evidence: string): WaitCause => ({
    code: 'backlog',
    stage: 'mempool',
    text: `They arrive faster than blocks take them, so ${evidence}. ${askAll}`,
  })
  if (recent !== undefined && recent.placeMs > limitMs / 2)
    return describeBacklog(`they wait ${formatShortDuration(recent.placeMs)} for a place`)

  // In a flood, some validator is always the slowest.
  const isFull = queued >= FULL_MEMPOOL_BALLOTS
  const late = findLateValidator(figures.validators, isFull ? limitMs : LATE_VALIDATOR_MS)
  if (late !== undefined) {
    const { name, proposalMs, voteMs, requestMs = 0 } = late
    const awaited = proposalMs > voteMs ? 'proposals' : 'votes'
    const wait = `Blocks wait ${formatShortDuration(delayOf(late))} for the ${awaited} of ${name}.`
    if (hasSlowLink(late, figures)) {
      const link = `The link to it is slow: a request takes ${formatShortDuration(requestMs)} or more.`
      return { code: 'slow-link', stage, validator: name, text: `${wait} ${link} Call its operator.` }
    }
    const advice = late.isSelf
      ? 'That is this node. Check the CPU and the disk of this machine.'
      : 'Ask its operator whether its status names its disk or its verifiers.'
    return { code: 'slow-consensus', stage, validator: name, text: `${wait} ${advice}` }
  }

  if (isFull) return describeBacklog(`${queued} are queued`)
  return { code: 'slow-consensus', stage, text: `No single validator delays the blocks. ${askAll}` }
}

/** Finds a validator that delays blocks far more than any other. */
function findLateValidator(
  validators: readonly ValidatorDelays[],
  minMs: number,
): ValidatorDelays | undefined {
  const [latest, next] = validators.toSorted((a, b) => delayOf(b) - delayOf(a))
  if (latest === undefined || next === undefined) return undefined
  return delayOf(latest) > Math.max(minMs, LATE_VALIDATOR_FACTOR * delayOf(next)) ? latest : undefined
}

function delayOf({ proposalMs, voteMs }: ValidatorDelays): number {
  return Math.max(proposalMs, voteMs)
}

function hasSlowLink({ requestMs = 0 }: ValidatorDelays, { lagMs }: WaitFigures): boolean {
  return requestMs > SLOW_LINK_MS + lagMs
}

/** Says that this machine's disk is slow, and what to do. */
export function describeSlowWrites(writeMs: number): string {
  return (
    `The disk of this machine is slow: a write takes ${formatShortDuration(writeMs)}, and delays each ` +
    'block. Find out what else uses the disk, or move the home to a faster one.'
  )
}
