/**
 * Defines the health checks that decide whether a node is ready to serve clients. If a check warns, the
 * operator should act soon. If a check fails, clients should use another node.
 */

import { present } from '../../../core/base/present.ts'
import { durationText } from '../../../core/base/text.ts'
import { MAX_SUBMITTED_JOBS, MAX_VERIFIER_JOBS } from '../../chain/verifier/limits.ts'
import { MAX_CLOCK_LEAD_MS } from '../../consensus/limits.ts'
import type { ClockDoubt } from '../../safety/clock-rule.ts'
import type { Logger } from '../../system/log/logger.ts'
import type { Clock, Timer } from '../../system/time/clock.ts'
import {
  HEALTH_INTERVAL_MS,
  HIGH_CLOCK_OFFSET_MS,
  HIGH_LAG_MS,
  LOW_DISK_BYTES,
  MAX_BLOCKS_BEHIND,
  MAX_LAG_MS,
  MIN_DISK_BYTES,
  RESTING_HEALTH_INTERVAL_MS,
} from './limits.ts'
import { countHeard, listSilent, type ValidatorPresence, type Vitals } from './vitals.ts'

export type HealthCheckName =
  | 'sync'
  | 'progress'
  | 'validators'
  | 'peers'
  | 'verification'
  | 'disk'
  | 'clock'
  | 'chain-time'
  | 'event-loop'
  | 'certificate'

export interface HealthCheck {
  readonly name: HealthCheckName
  readonly ok: boolean
  readonly state: 'ok' | 'warn' | 'fail'
  /** The measured value. Absent if it could not be measured, which is not a failure. @fraction */
  readonly value?: number
  /** The threshold: a maximum, or a minimum for values such as free disk space. @fraction */
  readonly limit: number
  readonly unit: 'blocks' | 'ms' | 'validators' | 'nodes' | 'ballots' | 'bytes' | 'attempts'
  readonly advice?: string
}

interface Rule extends Pick<HealthCheck, 'name' | 'unit'> {
  readonly value: (vitals: Vitals) => number | undefined
  /** Returns the thresholds beyond which the check warns or fails. At least one threshold is present. */
  readonly limits: (
    vitals: Vitals,
  ) => { readonly warn?: number; readonly fail: number } | { readonly warn: number; readonly fail?: never }
  /** Whether the thresholds are minimums. By default, they are maximums. */
  readonly isMinimum?: true
  /** Whether the check fails whatever its value is. */
  readonly fails?: (vitals: Vitals) => boolean
  readonly advice: string | ((vitals: Vitals) => string)
  /**
   * Describes the problem. Only checks of this machine have this function, because `conditions.ts` describes
   * problems with the network.
   */
  readonly problem?: (value: number) => string
}

const RULES: readonly Rule[] = [
  {
    name: 'sync',
    unit: 'blocks',
    value: ({ height, othersHeight }) =>
      othersHeight === undefined ? undefined : Math.max(0, othersHeight - height),
    limits: () => ({ fail: MAX_BLOCKS_BEHIND }),
    // Being one block behind is not a failure. Gossip sometimes loses a block, and the node then fetches it.
    fails: ({ isCatchingUp, height, othersHeight = Number.POSITIVE_INFINITY }) =>
      isCatchingUp && othersHeight > height + 1,
    advice: 'this node is behind the others. If it does not catch up, read its log',
  },
  {
    name: 'progress',
    unit: 'ms',
    value: ({ progressAgeMs }) => progressAgeMs,
    limits: ({ progressLimitMs }) => ({ fail: progressLimitMs }),
    // A node without a block refuses clients' queries, because each answer needs a block's certificate.
    fails: ({ height }) => height === 0,
    advice: ({ height }) =>
      height === 0 ? 'this node has no block yet' : 'the next block is overdue, and psephos status says why',
  },
  {
    name: 'validators',
    unit: 'validators',
    value: ({ validators }) => countHeard(validators),
    limits: ({ quorum, validators }) => ({ warn: validators.length, fail: quorum }),
    isMinimum: true,
    advice: ({ validators }) =>
      `nothing is heard from ${formatValidatorNames(listSilent(validators))}; call their operators`,
  },
  {
    name: 'peers',
    unit: 'nodes',
    value: ({ peers }) => peers,
    limits: ({ isValidator, validators }) => ({ fail: isValidator && validators.length === 1 ? 0 : 1 }),
    isMinimum: true,
    advice: 'no other node is connected. Check the network of this machine',
  },
  {
    name: 'verification',
    unit: 'ballots',
    value: ({ verifying }) => verifying,
    // Above `warn`, the node will soon tell clients to retry later. Above `fail`, ballots from other nodes
    // also have to wait.
    limits: () => ({ warn: MAX_SUBMITTED_JOBS / 2, fail: MAX_VERIFIER_JOBS }),
    advice: 'give the node more cores, and see verifierThreads in node.yaml',
    problem: (ballots) => `${ballots} ballots wait to be verified`,
  },
  {
    name: 'disk',
    unit: 'bytes',
    value: ({ diskFreeBytes }) => diskFreeBytes,
    limits: () => ({ warn: LOW_DISK_BYTES, fail: MIN_DISK_BYTES }),
    isMinimum: true,
    advice: "make room on the home's disk, because a node stops if it cannot write",
    // The text omits the amount of free space, because every peer can request this text. The operator can
    // read the amount over HTTP.
    problem: () => 'little disk space is left',
  },
  {
    name: 'clock',
    unit: 'ms',
    value: ({ clockOffsetMs }) => clockOffsetMs && Math.abs(clockOffsetMs),
    limits: () => ({ warn: HIGH_CLOCK_OFFSET_MS, fail: MAX_CLOCK_LEAD_MS }),
    fails: ({ faults }) => faults?.clockDoubt !== undefined,
    advice: ({ faults }) =>
      faults?.clockDoubt === undefined
        ? 'set the clock of this machine by NTP'
        : describeClockDoubt(faults.clockDoubt),
    problem: (ms) =>
      `the clock of this machine differs by ${formatShortDuration(ms)} from those of the other nodes`,
  },
  {
    name: 'chain-time',
    unit: 'ms',
    value: ({ chainLeadMs }) => chainLeadMs,
    // This check only warns and never fails. All nodes have the same chain time, so clients would gain
    // nothing by using another node.
    limits: () => ({ warn: MAX_CLOCK_LEAD_MS }),
    advice:
      'clocks were set back, or this one is slow. Blocks go on; elections open and close by the time ' +
      'of the chain. Check that every validator keeps its clock by NTP',
    problem: (ms) => `the time of the chain is ${durationText(ms)} ahead of the clock of this machine`,
  },
  {
    name: 'event-loop',
    unit: 'ms',
    value: ({ eventLoopLagMs }) => eventLoopLagMs,
    limits: () => ({ warn: HIGH_LAG_MS, fail: MAX_LAG_MS }),
    advice: 'give the node more CPU time, or lower verifierThreads in node.yaml',
    problem: (ms) => `the node stood still for ${formatShortDuration(ms)}`,
  },
  {
    name: 'certificate',
    unit: 'attempts',
    value: ({ certificateFailures }) => certificateFailures,
    // This check only warns, because the node needs no certificate to agree on blocks and to answer peers.
    limits: () => ({ warn: 0 }),
    advice: 'its log and psephos doctor --home DIR give the cause',
    problem: () => 'the node fails to get a new certificate for its pages',
  },
]

export function runHealthChecks(vitals: Vitals): readonly HealthCheck[] {
  return RULES.map((rule) => evaluateHealthRule(rule, vitals))
}

function evaluateHealthRule(rule: Rule, vitals: Vitals): HealthCheck {
  const value = rule.value(vitals)
  const { warn, fail } = rule.limits(vitals)
  const isBeyond = (limit: number | undefined): boolean =>
    limit !== undefined && value !== undefined && (rule.isMinimum ? value < limit : value > limit)
  const isFailing = isBeyond(fail) || rule.fails?.(vitals) === true
  const state: HealthCheck['state'] = isFailing ? 'fail' : isBeyond(warn) ? 'warn' : 'ok'

  const limit = (state === 'warn' ? warn : fail) ?? fail ?? warn ?? 0
  const check = present({ name: rule.name, ok: !isFailing, state, value, limit, unit: rule.unit })
  if (state === 'ok') return check
  return { ...check, advice: typeof rule.advice === 'string' ? rule.advice : rule.advice(vitals) }
}

export function isEveryCheckPassing(checks: readonly HealthCheck[]): boolean {
  return checks.every(({ ok }) => ok)
}

export function listMachineWarnings(
  vitals: Vitals,
): readonly { readonly name: HealthCheckName; readonly text: string }[] {
  return RULES.flatMap((rule) => {
    const { name, value = 0, advice } = evaluateHealthRule(rule, vitals)
    if (advice === undefined || rule.problem === undefined) return []
    return [{ name, text: `${toSentence(rule.problem(value))} ${toSentence(advice)}` }]
  })
}

/** Says why a node does not believe its clock. A reason of a later release counts as `peers`. */
export function describeClockDoubt({ reason, aheadMs }: ClockDoubt): string {
  const offset = `${durationText(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'}`
  const reference = reason === 'last-block' ? 'the last block' : 'the clock of another node'
  const cause = reason === 'ntp' ? 'has not been set by NTP yet' : `is ${offset} ${reference}`
  return `the node signs nothing, because the clock of this machine ${cause}`
}

/** Makes a sentence of a text that begins with a word of ours, and not with a name. */
export function toSentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${text.endsWith('.') ? '' : '.'}`
}

export function formatShortDuration(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`
}

/** Maximum number of validators that a piece of advice names. */
const MAX_NAMES = 3

function formatValidatorNames(validators: readonly ValidatorPresence[]): string {
  const names = validators
    .slice(0, MAX_NAMES)
    .map(({ name }) => name)
    .join(', ')
  return validators.length > MAX_NAMES ? `${names} and ${validators.length - MAX_NAMES} more` : names
}

/** The checks that fail while too few validators run. */
const NETWORK_CHECKS: readonly HealthCheckName[] = ['sync', 'progress', 'validators', 'peers']

/** Says which validators this validator waits for. Returns undefined if it has heard from a quorum. */
function describeStartupQuorumWait({ isValidator, validators, quorum }: Vitals): string | undefined {
  const unheard = validators.filter(
    ({ isSelf, lastHeard, pulseAgoMs, standsAt }) =>
      !isSelf && (lastHeard ?? pulseAgoMs ?? standsAt) === undefined,
  )
  if (!isValidator || validators.length - unheard.length >= quorum) return undefined
  return (
    `blocks need ${quorum} of the ${validators.length} validators, and nothing is heard from ${formatValidatorNames(unheard)} ` +
    'yet. If they run, check the network of this machine'
  )
}

/**
 * Logs whether the node is ready: once after startup, and then whenever that changes. A validator that starts
 * before the others first logs that it waits for them. Returns a function that stops the logging.
 */
export function startLoggingReadiness(
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
  readVitals: () => Vitals,
): () => void {
  let wasReady: boolean | undefined
  let waitedAt: number | undefined
  let changedAt = clock.monotonic()
  let timer: Timer

  const logReadiness = (failing: readonly HealthCheck[]): void => {
    const afterMs = clock.monotonic() - changedAt
    wasReady = failing.length === 0
    changedAt = clock.monotonic()
    if (wasReady) logger.info('ready', { afterMs })
    else
      logger.warn('not ready', {
        failing: failing.map(({ name }) => name),
        advice: failing.map(({ advice }) => advice),
      })
  }

  const poll = (): void => {
    const vitals = readVitals()
    const checks = runHealthChecks(vitals)
    const failing = checks.filter(({ ok }) => !ok)
    const isMachineSound = failing.every(({ name }) => NETWORK_CHECKS.includes(name))

    const isStarting = wasReady === undefined
    const missingQuorum = isStarting ? describeStartupQuorumWait(vitals) : undefined
    // Validators that have just met need time for their first block.
    const hasJustMet =
      isStarting && waitedAt !== undefined && clock.monotonic() - waitedAt <= vitals.progressLimitMs
    const isExcused = failing.length > 0 && isMachineSound && hasJustMet

    if (missingQuorum !== undefined && isMachineSound) {
      if (waitedAt === undefined) logger.warn('waiting for other validators', { advice: missingQuorum })
      waitedAt = clock.monotonic()
    } else if (isEveryCheckPassing(checks) !== wasReady && !isExcused) {
      logReadiness(failing)
    }
    timer = clock.setTimer(vitals.isResting ? RESTING_HEALTH_INTERVAL_MS : HEALTH_INTERVAL_MS, poll)
  }

  timer = clock.setTimer(HEALTH_INTERVAL_MS, poll)
  return () => timer.cancel()
}
