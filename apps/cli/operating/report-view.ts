/** Shows a node's status report at a terminal: in 80 columns, with the names of peers and coloured states. */

import type { OperatorTask } from '../../../node/monitoring/index.ts'
import { pairs } from '../../office/format/text.ts'
import type { MarkedText, OutputPassage, TextSpan } from '../layout/layout.ts'
import { withoutPeerIds } from '../peer-names.ts'
import { FOR_PERSON } from '../wording.ts'
import type { StatusReport } from './report.ts'
import {
  agoText,
  detailLines,
  doingText,
  electionsLine,
  healthErrors,
  healthLine,
  mempoolText,
  proofsLine,
  protocolText,
  releaseText,
  subjectText,
  taskLines,
  toleranceLines,
} from './report-text.ts'

/** Shows the whole report. Health and tasks come last, because the start scrolls out of a small window. */
export function reportView(
  report: StatusReport,
  tasks: readonly OperatorTask[],
  nameOf: (peer: string) => string,
): readonly OutputPassage[] {
  const peers = report.peers.map(({ id, height, addresses, ...release }) => [
    nameOf(id),
    `${height ?? '?'}`,
    releaseText(release),
    withoutPeerIds(addresses[0] ?? ''),
  ])

  return [
    pairs([
      ['network', report.network],
      ['network id', report.networkId],
      ['height', `${report.height}, ${FOR_PERSON.time(report.blockTime)}`],
      ['block', report.blockId],
      ['state root', report.stateRoot],
      ['release', report.release ?? 'older'],
      ['protocol', protocolText(report.protocol, FOR_PERSON)],
      ['proofs', `verified: ${proofsLine(report)}`],
      ['peer id', report.peerId],
      ['addresses', withoutPeerIds(report.addresses.join(' '))],
      ['pool', mempoolText(report)],
      ['elections', electionsLine(report)],
    ]),
    ...(peers.length === 0
      ? []
      : ['', { rows: [['peer', 'height', 'release', 'address'], ...peers.sort()] }]),
    ...detailLines(report, FOR_PERSON),
    '',
    validatorsView(report),
    '',
    [`${subjectText(report)} is `, healthOf(report), '.'],
    doingText(report),
    ...toleranceLines(report),
    ...healthErrorsView(report),
    ...(tasks.length === 0 ? [] : ['', ...taskLines(tasks)]),
  ]
}

export function healthOf(report: StatusReport): MarkedText {
  return { state: report.checks.every(({ ok }) => ok) ? 'ok' : 'fail', text: healthLine(report) }
}

export function healthErrorsView(report: StatusReport): readonly OutputPassage[] {
  // The node's own wording stays in its JSON.
  return healthErrors(report).map(([label, text]) => [
    label,
    ` ${text.replace(/(?<=validators (?:is|are) )there/, 'up')}`,
  ])
}

/** Lists the validators, silent ones first, so that an operator finds them at once even among a hundred. */
export function sortSilentFirst({ validators }: StatusReport): StatusReport['validators'] {
  return [...validators].sort((a, b) => Number(b.isSilent) - Number(a.isSilent) || a.index - b.index)
}

/** Shows the validators. One is down if this node has not heard it for too long. */
export function validatorsView(report: StatusReport): OutputPassage {
  const rows = sortSilentFirst(report).map(
    ({ name, isSelf, isSilent, lastHeard, pulseAgoMs, standsAt, ...release }): readonly TextSpan[] => [
      name,
      isSilent ? { state: 'fail', text: 'down' } : { state: 'ok', text: 'up' },
      isSelf ? 'this node' : agoText(pulseAgoMs ?? lastHeard?.agoMs),
      isSelf || lastHeard === undefined ? '' : `${lastHeard.height}, round ${lastHeard.round}`,
      `${(isSelf ? report.height : standsAt) ?? ''}`,
      releaseText(release),
    ],
  )
  return { rows: [['validator', 'state', 'last heard', 'last vote', 'height', 'release'], ...rows] }
}

/** Names the checks that are not ok, and counts the others. */
export function checksView({ checks }: StatusReport): OutputPassage {
  const bad = checks.filter(({ state }) => state !== 'ok')
  return [
    'checks: ',
    ...bad.flatMap(({ name, state }) => [
      `${name} `,
      { state, text: state === 'warn' ? 'warning' : 'failed' },
      ', ',
    ]),
    `${checks.length - bad.length} `,
    { state: 'ok', text: 'ok' },
  ]
}
