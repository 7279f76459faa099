/**
 * Formats a node's status report for a pipe. The text starts with what the node is doing and waiting for,
 * goes on with the operator's tasks, and ends with tables.
 */

import { proposerOf } from '../../../consensus/index.ts'
import { durationText, isoTime, listText } from '../../../core/base/index.ts'
import { type OperatorTask, type PeerRelease, URGENCIES } from '../../../node/monitoring/index.ts'
import { risksText } from '../../office/diagnostics/protocol-risks.ts'
import { count, oneLine, pairs, table } from '../../office/format/text.ts'
import type { MarkedText } from '../layout/layout.ts'
import { FOR_SCRIPTS, type Wording } from '../wording.ts'
import type { StatusReport } from './report.ts'

export function reportText(report: StatusReport, tasks: readonly OperatorTask[] = []): string {
  const parts = [
    `${subjectText(report)} is ${healthLine(report)}. ${doingText(report)}`,
    ...toleranceLines(report),
    ...healthErrorLines(report),
    '',
    ...(tasks.length === 0 ? [] : [...taskLines(tasks), '']),
    pairs([
      ['health', healthLine(report)],
      ['network', `${report.network} (${report.networkId})`],
      ['height', `${report.height}, ${isoTime(report.blockTime)}`],
      ['block', report.blockId],
      ['state root', report.stateRoot],
      ['release', report.release ?? 'older'],
      ['protocol', protocolText(report.protocol)],
      ['proofs verified', proofsLine(report)],
      ['peer id', report.peerId],
      ['addresses', report.addresses.join(' ')],
      ['pool', mempoolText(report)],
      ['elections', electionsLine(report)],
    ]),
    '',
    validatorsTable(report),
    ...detailLines(report, FOR_SCRIPTS),
  ]

  if (report.peers.length > 0)
    parts.push(
      '',
      table([
        ['peer', 'height', 'release', 'address'],
        ...report.peers.map(({ id, height, addresses, ...release }) => [
          id,
          height === undefined ? '?' : `${height}`,
          releaseText(release),
          addresses[0] ?? '',
        ]),
      ]),
    )
  return parts.join('\n')
}

/** Describes risks, rounds, failed dials, contradictions and waiting elections, each after an empty line. */
export function detailLines(report: StatusReport, { time }: Wording): readonly string[] {
  const parts: string[] = []
  const risks = risksText(report.protocol.version)
  if (risks !== undefined) parts.push('', `At risk: ${risks}`)
  const rounds = roundsTable(report)
  if (rounds !== undefined) parts.push('', rounds)

  const failures = report.validators.flatMap(({ name, dialFailures = [] }) =>
    dialFailures.map(({ address, reason }) => `No connection to ${name} at ${address}: ${reason}.`),
  )
  if (failures.length > 0) parts.push('', ...failures)
  const contradictions = report.validators.flatMap(contradictionLine)
  if (contradictions.length > 0) parts.push('', ...contradictions)

  if (report.waitingElections.length > 0)
    parts.push(
      '',
      table([
        ['election', 'phase', 'waits for its trustees'],
        ...report.waitingElections.map(({ uuid, phase, waiting }) => [uuid, phase, waiting]),
      ]),
    )

  const { closedElections = [] } = report
  if (closedElections.length > 0)
    parts.push(
      '',
      table([
        ['closed election', 'its count waits because of', 'deadline'],
        ...closedElections.map(({ uuid, awaits, until }) => [uuid, awaits, time(until)]),
      ]),
    )
  return parts
}

export function mempoolText({ pool }: StatusReport): string {
  return `${pool.transactions} transactions, ${pool.verifying} being verified`
}

/** Lists the tasks by urgency, each with its command. */
export function taskLines(tasks: readonly OperatorTask[]): readonly string[] {
  return URGENCIES.flatMap((urgency) => {
    const lines = tasks
      .filter((task) => task.urgency === urgency)
      .flatMap(({ text, command }) => [`  ${oneLine(text)}`, `    ${oneLine(command)}`])
    return lines.length === 0 ? [] : [`To do ${urgency}:`, ...lines]
  })
}

export function releaseText({ release = 'older', knownTo }: PeerRelease): string {
  return knownTo === undefined ? '?' : `${release}, knows ${knownTo}`
}

function contradictionLine({ name, contradiction }: StatusReport['validators'][number]): readonly string[] {
  if (contradiction === undefined) return []
  const { kind, height, round, since } = contradiction
  return [
    `${name} contradicted itself at height ${height}, ` +
      `round ${round} (two different statements of kind ${kind}); on the chain since height ${since}`,
  ]
}

export function subjectText({ name, role, isTrustee }: StatusReport): string {
  return `${name} (${role}${isTrustee ? ' and trustee' : ''})`
}

/** Describes in sentences where the node stands and what it is doing. */
export function doingText(report: StatusReport): string {
  const age = Math.max(0, (report.now - report.blockTime) / 1000).toFixed(1)
  const clients = report.clients === 0 ? '' : ` and ${count(report.clients, 'client')}`
  const where =
    `It stands at height ${report.height}, finalised ${age} s ago, ` +
    `with ${count(report.peers.length, 'peer')}${clients}`
  const resting = report.isResting && report.waiting === undefined ? 'It rests, because nothing is due.' : ''
  const doing = report.isCatchingUp
    ? 'It is catching up with the others and signs nothing yet.'
    : report.consensus === undefined
      ? resting || 'It signs nothing at this moment.'
      : `At height ${report.consensus.height} it is in round ${report.consensus.round}, ` +
        `${report.consensus.phase.replaceAll('-', ' ')}.`
  const more = resting === '' || doing === resting ? '' : ` ${resting}`
  return `${where}. ${doing}${more}`
}

/** Says how many failures the network survives. Older releases do not tell. */
export function toleranceLines({ tolerance }: StatusReport): readonly string[] {
  return tolerance === undefined ? [] : [oneLine([tolerance.text, ...tolerance.unknowns].join(' '))]
}

/** Lists problems with their labels. A problem that blocks the node comes first. */
export function healthErrors({
  waiting,
  situations,
}: StatusReport): readonly (readonly [MarkedText, string])[] {
  const others = situations
    .filter(({ text }) => text !== waiting)
    .map(({ text }) => [{ state: 'warn', text: 'Note:' }, text] as const)
  return waiting === undefined ? others : [[{ state: 'fail', text: 'It waits:' }, waiting], ...others]
}

export function healthErrorLines(report: StatusReport): readonly string[] {
  return healthErrors(report).map(([label, text]) => `${label.text} ${text}`)
}

/** Says when a validator was last heard. */
export function agoText(agoMs: number | undefined): string {
  return agoMs === undefined ? 'never' : `${(agoMs / 1000).toFixed(1)} s ago`
}

function validatorsTable({ validators }: StatusReport): string {
  return table([
    ['validator', 'last heard', 'with', 'its node stands at', 'release'],
    ...validators.map(({ name, isSelf, isSilent, lastHeard, pulseAgoMs, standsAt, ...release }) => {
      const vote = lastHeard && `${lastHeard.kind} of height ${lastHeard.height}, round ${lastHeard.round}`
      const mark = isSelf ? ' (this node)' : isSilent ? ' (silent)' : ''
      return [
        `${name}${mark}`,
        isSelf && lastHeard === undefined ? '' : agoText(pulseAgoMs ?? lastHeard?.agoMs),
        pulseAgoMs === undefined ? (vote ?? '') : 'pulse',
        standsAt === undefined ? '' : `${standsAt}`,
        releaseText(release),
      ]
    }),
  ])
}

export function roundsTable(report: StatusReport): string | undefined {
  const rows = roundRows(report)
  return rows && table(rows)
}

/** Returns the headings, and for each round its number, its proposer and the validators that voted. */
export function roundRows({
  consensus,
  validators,
}: StatusReport): readonly (readonly string[])[] | undefined {
  const n = validators.length
  if (consensus === undefined || consensus.rounds.length === 0 || n === 0) return undefined

  const name = (index: number): string => validators[index]?.name ?? `validator ${index}`
  const who = (voters: readonly number[]): string => {
    if (voters.length === n) return 'all'
    const missing = validators.map(({ index }) => index).filter((index) => !voters.includes(index))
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

/** Says whether the node is ready and, if not, which checks fail. */
export function healthLine({ checks }: StatusReport): string {
  const failing = checks.filter(({ ok }) => !ok).map(({ name }) => name)
  return failing.length === 0 ? 'ready' : `not ready: ${failing.join(', ')}`
}

export function proofsLine({ proofsVerifiedTo, height }: StatusReport): string {
  const left = height - proofsVerifiedTo
  return left <= 0
    ? 'all, by this node'
    : `up to height ${proofsVerifiedTo}; those of ${left} more certified blocks are being verified`
}

export function electionsLine({ elections, statuses }: StatusReport): string {
  const present = Object.entries(statuses ?? elections).filter(([, count]) => count > 0)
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
