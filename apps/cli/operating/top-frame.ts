/** Formats one update of `psephos top`, for a terminal or for a pipe. */

import widthOf from 'fast-string-width'
import { sumOf } from '../../../core/base/collections.ts'
import { compact } from '../../../core/base/lists.ts'
import type { OperatorTask } from '../../../node/monitoring/health/operator-tasks.ts'
import { tellStory } from '../../../node/monitoring/health/story.ts'
import { count, printable, table } from '../../office/base/format/text.ts'
import { type DisplayOptions, layOut, type OutputPassage } from '../layout/layout.ts'
import { TOP_COLUMNS } from '../limits.ts'
import { headed } from '../wording.ts'
import type { StatusReport } from './report.ts'
import {
  ageText,
  agoText,
  electionsLine,
  healthLine,
  mempoolText,
  PIPE_STATES,
  roundRows,
  storyLines,
  taskLines,
  waitText,
} from './report-text.ts'
import { checksView, sortByState, storyView, validatorsView } from './report-view.ts'
import type { FrameSize } from './screen.ts'

export type TopReport = StatusReport & { readonly tasks?: readonly OperatorTask[] }

/** Maximum number of rounds at a terminal. `psephos status` also has the earlier ones. */
const ROUNDS_MAX = 2

/** Returns the sections for a terminal. `trouble` says why there is no newer report. */
export function buildSections(report: TopReport, trouble?: string): readonly (readonly OutputPassage[])[] {
  const { tasks = [] } = report
  const subject = `${report.name} of ${report.network}`
  const noAnswer = [
    `${subject}: `,
    { state: 'fail', text: 'no answer' } as const,
    '; the values below are old',
  ]
  return [
    [trouble === undefined ? subject : noAnswer, heightLine(report)],
    trouble === undefined ? storyView(tellStory(report, tasks)) : [trouble],
    taskLines(tasks),
    [validatorsView(report)],
    [...workloadLines(report), checksView(report)],
    // The rounds come last, because their number of lines changes with every update.
    [...phaseLines(report), ...recentRounds(report)],
  ].filter((section) => section.length > 0)
}

/**
 * Fits the sections on a screen. The empty lines between them go first, then the ends of the longest sections.
 * A long command takes several rows as one line, so that it can be copied.
 */
export function drawFrame(
  report: TopReport,
  display: DisplayOptions & FrameSize,
  trouble?: string,
): readonly string[] {
  const { columns, rows } = display
  const rowsOf = (lines: readonly string[]): number =>
    sumOf(lines, (line) => Math.max(1, Math.ceil(widthOf(line) / columns)))
  const sections = buildSections(report, trouble).map((section) => layOut(section, display))

  let lines = sections.flatMap((section) => headed('', section)).slice(1)
  for (let max = rows; max > 1 && rowsOf(lines) > rows; max--)
    lines = sections.flatMap((section) =>
      section.length <= max
        ? section
        : [...section.slice(0, max - 1), `(${section.length - max + 1} more lines: psephos status)`],
    )
  while (rowsOf(lines) > rows) lines.pop()
  return lines
}

/** Formats an update for a pipe. Scripts read it, so its words and its layout are fixed. */
export function pipeText(report: TopReport, trouble?: string): string {
  const { tasks = [] } = report
  const story = tellStory(report, tasks)
  const head = [`${report.name} of ${report.network}: ${healthLine(report, story)}`, heightLine(report)]
  const rounds = roundRows(report)
  const validators = sortByState(report).map((validator) => [
    validator.name,
    validator.isSelf ? 'this node' : agoText(validator),
    `${validator.lastHeard?.height ?? ''}`,
    `${validator.standsAt ?? ''}`,
    PIPE_STATES[validator.state],
  ])
  const sections = [
    trouble === undefined ? head : [`${trouble}; the values below are old`, ...head],
    trouble === undefined ? storyLines(story) : [],
    taskLines(tasks),
    [...phaseLines(report), ...(rounds.length > 0 ? table(rounds).split('\n') : [])],
    table([['validator', 'last heard', 'signed', 'stands at', 'state'], ...validators]).split('\n'),
    [
      ...workloadLines(report),
      `checks: ${report.checks.map(({ name, state }) => `${name} ${state}`).join(', ')}`,
    ],
  ]

  return sections
    .flatMap((lines) => headed('', lines))
    .slice(1)
    .flatMap((line) => wrap(printable(line)))
    .join('\n')
}

function heightLine(report: StatusReport): string {
  const { height, lastHeight } = report
  const took =
    lastHeight === undefined
      ? ''
      : `; the last one took ${(lastHeight.tookMs / 1000).toFixed(2)} ` +
        `s and ${count(lastHeight.rounds, 'round')}`
  return `height ${height}, ${ageText(report)}${took}`
}

function phaseLines({ consensus, validators }: StatusReport): readonly string[] {
  if (consensus === undefined) return []
  const { height, round, proposer, phase } = consensus
  return [
    `height ${height}, round ${round} of ${validators[proposer]?.name ?? ''}: ${phase.replaceAll('-', ' ')}`,
  ]
}

/** Says who has voted in the newest rounds, in fewer lines than a table needs. */
function recentRounds(report: StatusReport): readonly string[] {
  const [[, , ...headings] = [], ...rows] = roundRows(report)
  return rows.slice(-ROUNDS_MAX).map(([round, proposer, ...voters]) => {
    const votes = voters.flatMap((names, i) =>
      names === '' || names === '-' ? [] : [`${names} ${headings[i]}`],
    )
    return `  round ${round} of ${proposer}: ${votes.join('; ') || 'no votes'}`
  })
}

function workloadLines(report: StatusReport): readonly string[] {
  const { peers, clients } = report
  const wait = waitText(report)
  return compact([
    `pool: ${mempoolText(report)}; connected: ${count(peers.length, 'node')}, ${count(clients, 'client')}`,
    wait && `ballots wait: ${wait}`,
    `elections: ${electionsLine(report)}`,
  ])
}

/** Wraps a line, between words if possible. A table's row is cut off instead. */
function wrap(line: string, columns = TOP_COLUMNS): readonly string[] {
  if (line.length <= columns) return [line]
  if (/\S {2}/.test(line)) return [`${line.slice(0, columns - 1)}…`]

  const space = line.lastIndexOf(' ', columns)
  const end = space > 0 ? space : columns
  return [line.slice(0, end), ...wrap(line.slice(end).trimStart())]
}
