/** Shows a node's status report at a terminal: in 80 columns, with the names of peers and coloured states. */

import type { OperatorTask } from '../../../node/monitoring/health/operator-tasks.ts'
import { type Story, tellStory } from '../../../node/monitoring/health/story.ts'
import type { Confinement } from '../../../node/system/sandbox/confinement.ts'
import { oneLine, pairs } from '../../office/base/format/text.ts'
import { FOR_PERSON } from '../../office/base/format/wording.ts'
import type { MarkedText, OutputPassage, TextSpan } from '../layout/layout.ts'
import { withoutPeerIds } from '../peer-names.ts'
import { headed } from '../wording.ts'
import type { StatusReport } from './report.ts'
import {
  agoText,
  detailLines,
  doingText,
  factRows,
  PEER_HEADINGS,
  peerRows,
  releaseText,
  subjectText,
  taskLines,
} from './report-text.ts'

/** Shows the whole report. Health and tasks come last, because the start scrolls out of a small window. */
export function reportView(
  report: StatusReport,
  tasks: readonly OperatorTask[],
  nameOf: (peer: string) => string,
  webServer?: Confinement,
): readonly OutputPassage[] {
  const peers = peerRows(report).map(([id, height, release, address]) => [
    nameOf(id),
    height,
    release,
    withoutPeerIds(address),
  ])

  return [
    pairs([
      ['network', report.network],
      ['network id', report.networkId],
      ...factRows(report, FOR_PERSON, webServer),
    ]),
    ...(peers.length === 0 ? [] : ['', { rows: [PEER_HEADINGS, ...peers.sort()] }]),
    ...detailLines(report, FOR_PERSON),
    '',
    validatorsView(report),
    '',
    `This is ${subjectText(report)}. ${doingText(report)}`,
    '',
    ...storyView(tellStory(report, tasks)),
    ...headed('', taskLines(tasks)),
  ]
}

/** Shows the story as the dashboard does: the verdict in its colour, and then the reasons. */
export function storyView({ state, title, reasons }: Story): readonly OutputPassage[] {
  const verdict: MarkedText = { state: state === 'unknown' ? 'warn' : state, text: oneLine(title) }
  return [[verdict], ...reasons.map(({ text }) => oneLine(text))]
}

/** The colour of each state of a validator, the gravest first. */
const COLOURS = { down: 'fail', 'not-voting': 'warn', unknown: 'warn', up: 'ok' } as const

/** Lists the validators that are up last, so that an operator finds the others even among a hundred. */
export function sortByState({ validators }: StatusReport): StatusReport['validators'] {
  return Object.keys(COLOURS).flatMap((state) => validators.filter((validator) => validator.state === state))
}

export function validatorsView(report: StatusReport): OutputPassage {
  const rows = sortByState(report).map((validator): readonly TextSpan[] => {
    const { name, isSelf, state, lastHeard, standsAt } = validator
    return [
      name,
      { state: COLOURS[state], text: state.replace('-', ' ') },
      isSelf ? 'this node' : agoText(validator),
      isSelf || lastHeard === undefined ? '' : `${lastHeard.height}, round ${lastHeard.round}`,
      `${(isSelf ? report.height : standsAt) ?? ''}`,
      releaseText(validator),
    ]
  })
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
