/**
 * Formats a node's status report for a pipe. The text starts with what the node is doing and waiting for,
 * goes on with the operator's tasks, and ends with tables.
 */

import { proposerOf } from '../../../consensus/quorum.ts'
import { collect, compact, without } from '../../../core/base/lists.ts'
import { durationText, listText } from '../../../core/base/text.ts'
import { formatShortDuration } from '../../../node/monitoring/health/checks.ts'
import { describeConfinement } from '../../../node/monitoring/health/confinement.ts'
import { type OperatorTask, URGENCIES } from '../../../node/monitoring/health/operator-tasks.ts'
import type { PeerRelease } from '../../../node/monitoring/health/peer-releases.ts'
import { type Story, tellStory } from '../../../node/monitoring/health/story.ts'
import type { Confinement } from '../../../node/system/sandbox/confinement.ts'
import { count, oneLine, pairs, table } from '../../office/base/format/text.ts'
import { FOR_SCRIPTS, type Wording } from '../../office/base/format/wording.ts'
import { joinLines } from '../../office/base/lists.ts'
import { withoutPeerIds } from '../peer-names.ts'
import { headed } from '../wording.ts'
import type { StatusReport } from './report.ts'

/** The validators' states in a pipe, where scripts read them. */
export const PIPE_STATES = {
  up: 'there',
  down: 'silent',
  'not-voting': 'not voting',
  unknown: 'unknown',
} as const

export function reportText(
  report: StatusReport,
  tasks: readonly OperatorTask[] = [],
  webServer?: Confinement,
): string {
  const story = tellStory(report, tasks)

  return joinLines(
    `${subjectText(report)} is ${healthLine(report, story)}. ${doingText(report)}`,
    ...storyLines(story),
    ...headed('', taskLines(tasks)),
    '',
    pairs([
      ['health', healthLine(report, story)],
      ['network', `${report.network} (${report.networkId})`],
      ...factRows(report, FOR_SCRIPTS, webServer),
    ]),
    '',
    validatorsTable(report),
    ...detailLines(report, FOR_SCRIPTS),
    ...tableSection(PEER_HEADINGS, peerRows(report)),
  )
}

export const PEER_HEADINGS: readonly string[] = ['peer', 'height', 'release', 'address']

export function peerRows({ peers }: StatusReport): (readonly [string, string, string, string])[] {
  return peers.map((peer) => [peer.id, `${peer.height ?? '?'}`, releaseText(peer), peer.addresses[0] ?? ''])
}

/** Lists the node's block, release, addresses and work. */
export function factRows(
  report: StatusReport,
  wording: Wording,
  webServer: Confinement | undefined,
): readonly (readonly [string, string])[] {
  const addresses = report.addresses.join(' ')
  const proofs = proofsLine(report)
  const wait = waitText(report)
  return compact<readonly [string, string]>([
    ['height', `${report.height}, ${wording.time(report.blockTime)}`],
    ['block', report.blockId],
    ['state root', report.stateRoot],
    ['release', report.release],
    ['protocol', protocolText(report.protocol, wording)],
    wording.isForPerson ? ['proofs', `verified: ${proofs}`] : ['proofs verified', proofs],
    report.history && ['history', historyLine(report.history)],
    ['peer id', report.peerId],
    ['addresses', wording.isForPerson ? withoutPeerIds(addresses) : addresses],
    webServer && ['web server', oneLine(describeConfinement(webServer))],
    ['pool', mempoolText(report)],
    wait !== undefined && ['ballots wait', wait],
    ['elections', electionsLine(report)],
  ])
}

function tableSection(headings: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  return rows.length === 0 ? [] : ['', table([headings, ...rows])]
}

/** Describes rounds, failed dials, contradictions and waiting elections, each after an empty line. */
export function detailLines(report: StatusReport, { time }: Wording): readonly string[] {
  const [headings = [], ...rounds] = roundRows(report)
  const failures = report.validators.flatMap(({ name, dialFailures = [] }) =>
    dialFailures.map(({ address, reason }) => `No connection to ${name} at ${address}: ${reason}.`),
  )
  const contradictions = collect(
    report.validators,
    ({ name, contradiction: fault }) =>
      fault &&
      `${name} contradicted itself at height ${fault.height}, round ${fault.round} (two different statements of kind ${fault.kind}); on the chain since height ${fault.since}`,
  )
  const waiting = report.waitingElections.map(({ uuid, phase, waiting }) => [uuid, phase, waiting])
  const closed = report.closedElections.map(({ uuid, awaits, until }) => [uuid, awaits, time(until)])
  return [
    ...tableSection(headings, rounds),
    ...headed('', failures),
    ...headed('', contradictions),
    ...tableSection(['election', 'phase', 'waits for its trustees'], waiting),
    ...tableSection(['closed election', 'its count waits because of', 'deadline'], closed),
  ]
}

export function mempoolText({ pool }: StatusReport): string {
  return `${pool.transactions} transactions, ${pool.verifying} being verified`
}

/** Says how long recent ballots have waited, and where. Returns undefined if there were none. */
export function waitText({ waits }: StatusReport): string | undefined {
  if (waits?.recent === undefined) return undefined
  const stages = Object.entries(waits.recent.stageMs).map(
    ([stage, ms]) => `${stage} ${formatShortDuration(ms)}`,
  )
  return `p95 ${formatShortDuration(waits.recent.p95Ms)}; ${stages.join(', ')}`
}

/** Lists the tasks by urgency, each with its command. */
export function taskLines(tasks: readonly OperatorTask[]): readonly string[] {
  return URGENCIES.flatMap((urgency) => {
    const lines = tasks
      .filter((task) => task.urgency === urgency)
      .flatMap(({ text, command }) => [`  ${oneLine(text)}`, `    ${oneLine(command)}`])
    return headed(`To do ${urgency}:`, lines)
  })
}

export function releaseText({ release = 'older', knownTo }: PeerRelease): string {
  return knownTo === undefined ? '?' : `${release}, knows ${knownTo}`
}

export function subjectText({ name, role, isTrustee }: StatusReport): string {
  return `${name} (${role}${isTrustee ? ' and trustee' : ''})`
}

/** Says where the node stands. */
export function doingText(report: StatusReport): string {
  const { height, peers, clients } = report
  const others = `${count(peers.length, 'peer')}${clients === 0 ? '' : ` and ${count(clients, 'client')}`}`
  const block = height === 0 ? 'It has no block yet' : `Block ${height} is ${ageText(report)}`
  return `${block}. It is connected to ${others}.`
}

export function ageText({ now, blockTime }: StatusReport): string {
  return `${Math.max(0, (now - blockTime) / 1000).toFixed(1)} s old`
}

export function storyLines({ title, reasons }: Story): readonly string[] {
  return [title, ...reasons.map(({ text, isWaiting }) => `${isWaiting ? 'It waits' : 'Note'}: ${text}`)].map(
    (line) => oneLine(line),
  )
}

/** Says when a validator was last heard. */
export function agoText({ pulseAgoMs, lastHeard }: StatusReport['validators'][number]): string {
  const agoMs = pulseAgoMs ?? lastHeard?.agoMs
  return agoMs === undefined ? 'never' : `${(agoMs / 1000).toFixed(1)} s ago`
}

function validatorsTable({ validators }: StatusReport): string {
  return table([
    ['validator', 'last heard', 'with', 'its node stands at', 'release'],
    ...validators.map((validator) => {
      const { name, isSelf, state, lastHeard, pulseAgoMs, standsAt } = validator
      const vote = lastHeard && `${lastHeard.kind} of height ${lastHeard.height}, round ${lastHeard.round}`
      const mark = isSelf ? ' (this node)' : state === 'up' ? '' : ` (${PIPE_STATES[state]})`
      return [
        `${name}${mark}`,
        isSelf && lastHeard === undefined ? '' : agoText(validator),
        pulseAgoMs === undefined ? (vote ?? '') : 'pulse',
        `${standsAt ?? ''}`,
        releaseText(validator),
      ]
    }),
  ])
}

/** Returns the headings, and for each round its number, its proposer and the validators that voted. */
export function roundRows({ consensus, validators }: StatusReport): readonly (readonly string[])[] {
  const n = validators.length
  if (consensus === undefined || consensus.rounds.length === 0 || n === 0) return []

  const name = (index: number): string => validators[index]?.name ?? `validator ${index}`
  const who = (voters: readonly number[]): string => {
    if (voters.length === n) return 'all'
    const missing = without(
      validators.map(({ index }) => index),
      voters,
    )
    return voters.length > n / 2
      ? `all but ${listText(missing.map(name))}`
      : listText(voters.map(name)) || '-'
  }

  return [
    [`round of height ${consensus.height}`, 'proposer', 'prepared', 'committed', 'asked for it'],
    ...consensus.rounds.map(({ round, proposal, prepares, commits, roundChanges }) => {
      const mark = proposal === undefined ? ' (no proposal)' : ''
      return [
        `${round}`,
        `${name(proposerOf(consensus.height, round, n))}${mark}`,
        who(prepares),
        who(commits),
        round === 0 ? '' : who(roundChanges),
      ]
    }),
  ]
}

/** Says whether the node is ready for clients, as `/readyz` does. It names the checks that fail. */
export function healthLine({ checks }: StatusReport, { state }: Story): string {
  const failing = checks.filter(({ ok }) => !ok).map(({ name }) => name)
  if (failing.length > 0) return `not ready: ${failing.join(', ')}`
  return state === 'warn' || state === 'fail' ? 'ready, but needs attention' : 'ready'
}

function proofsLine({ proofsVerifiedTo, height, installedHeight }: StatusReport): string {
  const left = height - proofsVerifiedTo
  const since = installedHeight === undefined ? '' : ` after the certified state of height ${installedHeight}`
  return left <= 0
    ? `all${since}, by this node`
    : `up to height ${proofsVerifiedTo}${since && `,${since}`}; those of ${left} more certified blocks are being verified`
}

function historyLine({
  missingBlocks,
  missingTo,
  missingElections,
}: NonNullable<StatusReport['history']>): string {
  const missing = compact([
    missingBlocks > 0 && `${count(missingBlocks, 'block')} up to height ${missingTo}`,
    missingElections > 0 && `the rolls and boards of ${count(missingElections, 'ended election')}`,
  ])
  return missing.length === 0
    ? 'complete'
    : `cannot serve ${missing.join(' and ')} yet; keep older machines and backups until it is complete`
}

export function electionsLine({ statuses }: StatusReport): string {
  const present = Object.entries(statuses).filter(([, count]) => count > 0)
  return present.map(([status, count]) => `${count} ${status}`).join(', ') || 'none'
}

export function protocolText(
  { version, knownTo, upgrade }: StatusReport['protocol'],
  { stress }: Wording = FOR_SCRIPTS,
): string {
  const now = `version ${version}; this node knows up to version ${knownTo}`
  if (upgrade === undefined) return now
  const { version: next, from, blocksLeft, aboutMs, isKnown } = upgrade
  const then = `version ${next} from height ${from} on, in ${blocksLeft} blocks, about ${durationText(aboutMs)}`
  return isKnown
    ? `${now}; ${then}`
    : `${now}; ${then}: ${stress('this node will stop there')} unless a release that knows version ${next} is installed`
}
