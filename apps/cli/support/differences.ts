/** Finds where the views of several nodes differ. It is a pure function of their support files. */

import { groupBy, indexBy } from '../../../core/base/collections.ts'
import { collect, compact, sortBy, sortDescending } from '../../../core/base/lists.ts'
import { durationText, listText } from '../../../core/base/text.ts'
import { shorten } from '../../../node/system/terminal/wrap.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { StatusReport } from '../operating/report.ts'
import { MAX_COMPARED_ROWS, MAX_TEXT_LENGTH, MAX_USUAL_HEIGHT_GAP, SAME_MOMENT_MS } from './limits.ts'
import { NODE_STATES, type SupportView } from './support-file.ts'

export interface Difference {
  readonly topic: 'network' | 'block' | 'state' | 'time' | 'release' | 'height' | 'clock' | 'link' | 'setting'
  readonly text: string
}

/** A view with a name that no other view has. */
export interface NamedView extends SupportView {
  readonly label: string
}

export type ReportingView = NamedView & { readonly report: StatusReport }

/** The settings that institutions usually have alike. Names and addresses always differ. */
const COMPARED_SETTINGS = ['logLevel', 'verifierThreads', 'trusteeMinVoters']

/** Lists the differences, the gravest first. Only the nodes of one network are compared in detail. */
export function listDifferences(views: readonly NamedView[]): readonly Difference[] {
  const reporting = views.filter(hasReport)
  const networks = [...groupBy(reporting, ({ report }) => report.networkId).values()]
  const running = networks.map((members) => members.filter(isRunning))

  const times = views.map(({ writtenAt }) => writtenAt)
  const spanMs = Math.max(...times) - Math.min(...times)

  return compact<Difference>([
    contrast('network', 'The networks differ', reporting, ({ report }) => report.networkId),
    ...networks.flatMap(compareBlocks),
    ...views.map(describeState),
    spanMs > SAME_MOMENT_MS && {
      topic: 'time',
      text: `By their machines' clocks, the files were written up to ${durationText(spanMs)} apart.`,
    },
    contrast('release', 'The releases differ', reporting, ({ report }) => report.release),
    ...running.flatMap(compareHeights),
    ...reporting.map(describeClock),
    ...running.flatMap(compareLinks),
    ...COMPARED_SETTINGS.map((name) =>
      contrast('setting', `${name} differs`, views, ({ settings }) => {
        const value = settings?.[name] ?? 'not set'
        return settings && (typeof value === 'object' ? 'unreadable' : `${value}`)
      }),
    ),
  ])
}

export function hasReport(view: NamedView): view is ReportingView {
  return view.report !== undefined
}

export function isRunning({ state }: SupportView): boolean {
  return state === 'running'
}

/** Makes a text of another institution fit into a sentence or a cell. */
export function quote(text: string): string {
  return shorten(oneLine(text), MAX_TEXT_LENGTH)
}

/** Says which nodes have which value, unless all that have one agree. */
function contrast<View extends NamedView>(
  topic: Difference['topic'],
  subject: string,
  views: readonly View[],
  readValue: (view: View) => string | undefined,
): Difference | undefined {
  const groups = [...groupBy(views, readValue)].filter(([value]) => value !== undefined)
  if (groups.length < 2) return undefined
  const clauses = groups.map(([value = '', group]) => `${quote(value)} at ${listLabels(group)}`)
  return { topic, text: `${subject}: ${clauses.join('; ')}.` }
}

function listLabels(views: readonly NamedView[]): string {
  return listText(views.map(({ label }) => label))
}

/** Finds the lowest known height at which two nodes have other blocks, and the same for their states. */
function compareBlocks(views: readonly ReportingView[]): readonly Difference[] {
  const marks = views.flatMap((view) => {
    const byHeight = indexBy([...view.blocks, view.report], ({ height }) => height)
    return [...byHeight.values()].map((block) => ({ ...view, block }))
  })
  const heights = sortBy(
    groupBy(marks, ({ block }) => block.height),
    ([height]) => height,
  )
  const findFirst = (field: 'blockId' | 'stateRoot', what: string): Difference | undefined =>
    heights
      .values()
      .map(([height, group]) =>
        contrast('block', `${what} at height ${height} differ`, group, ({ block }) => block[field]),
      )
      .find(Boolean)

  const found = findFirst('blockId', 'The blocks') ?? findFirst('stateRoot', 'The state roots')
  if (found) return [{ ...found, text: `${found.text} Keep these nodes' files, and call all operators.` }]

  const alone = views.filter(
    ({ label }) =>
      !heights.some(([, group]) => group.length > 1 && group.some((mark) => mark.label === label)),
  )
  if (views.length < 2 || alone.length === 0) return []
  const text = `The blocks of ${listLabels(alone)} were not compared, because no other file has their heights.`
  return [{ topic: 'height', text }]
}

function describeState({ label, state, report, writtenAt, missing }: NamedView): Difference | undefined {
  if (report && state === 'running') return undefined
  const status = report
    ? `${durationText(Math.max(0, writtenAt - report.now))} older than its file`
    : `missing: ${quote(missing['status.json'] ?? '')}`
  return { topic: 'state', text: `${label} ${NODE_STATES[state]}. Its status is ${status}.` }
}

/** Names each node that catches up, or lacks blocks which existed when its file was written. */
function compareHeights(views: readonly ReportingView[]): readonly Difference[] {
  const highestFirst = sortDescending(views, ({ report }) => report.height)
  return collect(views, ({ label, report }): Difference | undefined => {
    const ahead = highestFirst.find((other) => other.report.blockTime <= report.now)
    if (ahead && ahead.report.height - report.height > MAX_USUAL_HEIGHT_GAP)
      return {
        topic: 'height',
        text: `${label} is at height ${report.height}, but ${ahead.label} was already at ${ahead.report.height}.`,
      }
    return report.isCatchingUp
      ? { topic: 'height', text: `${label} catches up from height ${report.height}.` }
      : undefined
  })
}

/** The files' own times cannot show a wrong clock, so this takes each node's measurement against its peers. */
function describeClock({ label, report }: ReportingView): Difference | undefined {
  const check = report.checks.find(({ name }) => name === 'clock')
  if (check === undefined || check.state === 'ok') return undefined
  const how = check.value ? `differs by ${durationText(check.value)} from those of its peers` : 'is in doubt'
  return { topic: 'clock', text: `The clock of ${label} ${how}.` }
}

/** Says for each validator who has no connection to it, and whether the others judge it differently. */
function compareLinks(views: readonly ReportingView[]): readonly Difference[] {
  const opinions = views.flatMap((view) =>
    view.report.validators.slice(0, MAX_COMPARED_ROWS).map((validator) => ({ ...view, validator })),
  )
  return [...groupBy(opinions, ({ validator }) => validator.name)].flatMap(([name, group]) => {
    const unlinked = group.filter(
      ({ validator, report }) => !validator.isSelf && !report.peers.some((peer) => peer.validator === name),
    )
    const failure = collect(unlinked, ({ validator }) => validator.dialFailures)[0]
    const why = failure === undefined ? '' : ` (${quote(failure.reason)})`
    const verb = unlinked.length === 1 ? 'has' : 'have'
    return compact([
      unlinked.length > 0 && {
        topic: 'link' as const,
        text: `${listLabels(unlinked)} ${verb} no connection to ${quote(name)}${why}.`,
      },
      contrast(
        'link',
        `The nodes judge ${quote(name)} differently`,
        group,
        ({ validator }) => validator.state,
      ),
    ])
  })
}
