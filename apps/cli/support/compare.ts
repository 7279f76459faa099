/** `psephos support FILE…`: shows the nodes' views side by side, where they differ, and why ballots are slow. */

import { basename } from 'node:path'
import { groupBy } from '../../../core/base/collections.ts'
import { collect, compact, countWhere, sortDescending, unique } from '../../../core/base/lists.ts'
import { listText } from '../../../core/base/text.ts'
import { formatShortDuration } from '../../../node/monitoring/health/checks.ts'
import { tellStory } from '../../../node/monitoring/health/story.ts'
import type { WaitCause } from '../../../node/monitoring/health/wait-cause.ts'
import { shorten } from '../../../node/system/terminal/wrap.ts'
import { usageError } from '../../office/base/error.ts'
import { readInput } from '../../office/base/files/read-write.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { CommandContext } from '../context.ts'
import type { OutputPassage } from '../layout/layout.ts'
import type { StatusReport } from '../operating/report.ts'
import { headed } from '../wording.ts'
import {
  hasReport,
  isRunning,
  listDifferences,
  type NamedView,
  quote,
  type ReportingView,
} from './differences.ts'
import {
  MAX_CELL_LENGTH,
  MAX_COMPARED_FILES,
  MAX_COMPARED_ROWS,
  MAX_HOT_FUNCTIONS,
  MAX_SUPPORT_BYTES,
} from './limits.ts'
import { decodeSupportFile, type Manifest, type SupportView } from './support-file.ts'

/** The number of digits with which the table shows an id. */
const ID_DIGITS = 8

const showMs = (ms: number | undefined): string | undefined =>
  ms === undefined ? undefined : formatShortDuration(ms)

const REPORT_ROWS: Readonly<Record<string, (report: StatusReport) => string | number | undefined>> = {
  network: ({ network }) => network,
  'network id': ({ networkId }) => networkId.slice(0, ID_DIGITS),
  release: ({ release }) => release,
  protocol: ({ protocol }) => protocol.version,
  role: ({ role }) => role,
  height: ({ height }) => height,
  block: ({ blockId }) => blockId.slice(0, ID_DIGITS),
  'state root': ({ stateRoot }) => stateRoot.slice(0, ID_DIGITS),
  round: ({ consensus, isResting }) => (isResting ? 'rests' : consensus?.round),
  'clock offset': ({ checks }) => showMs(checks.find(({ name }) => name === 'clock')?.value),
  peers: ({ peers }) => peers.length,
  mempool: ({ pool }) => pool.transactions,
  'wait (p95)': ({ waits }) => showMs(waits?.recent?.p95Ms),
  'disk write': ({ waits }) => showMs(waits?.writeMs),
}

export async function compareFiles(files: readonly string[], context: CommandContext): Promise<void> {
  if (files.length > MAX_COMPARED_FILES)
    throw usageError(`give at most ${MAX_COMPARED_FILES} files, not ${files.length}`)
  const read: SupportView[] = []
  for (const file of unique(files))
    read.push(await decodeSupportFile(await readInput(file, MAX_SUPPORT_BYTES), file))

  const { passages, result } = describeViews(read)
  context.say(...passages)
  context.end(result)
}

/** Returns the comparison for people and for programs. */
export function describeViews(read: readonly SupportView[]): {
  readonly passages: readonly OutputPassage[]
  readonly result: object
} {
  // A view's label is its node's name, and also its number and file if another has the same.
  const names = read.map(({ name }) => toCell(name))
  const views = read.map((view, i) => {
    const isShared = countWhere(names, (name) => name === names[i]) > 1
    return { ...view, label: isShared ? `${names[i]} (${i + 1}: ${toCell(basename(view.file))})` : names[i]! }
  })
  const differences = listDifferences(views)
  const causes = rankWaitCauses(views.filter(hasReport))
  const verdicts = [
    ...differences.map(({ text }) => `- ${text}`),
    differences.length === 0 && views.length > 1 && 'The nodes agree.',
    ...causes.map(({ text, seenBy }, i) => {
      const source = `${i === 0 ? 'The likeliest cause' : 'Also seen'}, by ${listText(seenBy)}`
      return `\n${source}: ${quote(text)}`
    }),
  ]
  return {
    passages: [buildTable(views), '', ...views.flatMap(describeNode), '', ...compact(verdicts)],
    result: { views: views.map(({ blocks: _, ...view }) => view), differences, causes },
  }
}

function buildTable(views: readonly NamedView[]): OutputPassage {
  const rowOf = (title: string, cellOf: (view: NamedView) => string | number | undefined): string[] => [
    title,
    ...views.map((view) => toCell(`${cellOf(view) ?? '-'}`)),
  ]
  const validators = unique(collect(views, ({ report }) => report?.validators.map(({ name }) => name)))
  // The figures of a node that does not run are older than its file.
  const dateOf = ({ report, writtenAt }: NamedView): string =>
    new Date(report?.now ?? writtenAt).toISOString()

  return {
    rows: [
      ['node', ...views.map(({ label }) => label)],
      rowOf('day', (view) => dateOf(view).slice(0, 10)),
      rowOf('time (UTC)', (view) => dateOf(view).slice(11, 19)),
      rowOf('process', ({ state }) => state),
      ...Object.entries(REPORT_ROWS).map(([title, read]) =>
        rowOf(title, ({ report }) => report && read(report)),
      ),
      ...validators
        .slice(0, MAX_COMPARED_ROWS)
        .map((name) =>
          rowOf(
            `sees ${toCell(name)}`,
            ({ report }) => report?.validators.find((one) => one.name === name)?.state,
          ),
        ),
    ],
  }
}

/** Gives a running node's own verdict, and the summary of its profile. */
function describeNode(view: NamedView): readonly string[] {
  const { label, report } = view
  const story = report && isRunning(view) ? tellStory(report, []) : undefined
  const wait = story?.reasons.find(({ isWaiting }) => isWaiting) ?? story?.reasons[0]
  const reason = story?.state === 'fail' && wait !== undefined ? ` ${quote(wait.text)}` : ''
  return compact([
    story && `${label} says: ${quote(story.title)}${reason}`,
    ...describeMainThread(label, view),
  ])
}

export function describeMainThread(
  label: string,
  { hotFunctions, stack }: Pick<Manifest, 'hotFunctions' | 'stack'>,
): readonly string[] {
  const lines = (stack ?? hotFunctions).slice(0, MAX_HOT_FUNCTIONS).map((line) => `  ${quote(line)}`)
  const verb = stack === undefined ? 'spends its time' : 'is blocked'
  return headed(`The main thread of ${label} ${verb} in:`, lines)
}

function toCell(text: string): string {
  return shorten(oneLine(text), MAX_CELL_LENGTH)
}

export interface JointCause extends WaitCause {
  /** The files that give this cause. `text` is in the words of the first. */
  readonly seenBy: readonly string[]
}

/**
 * Lists why ballots are slow, the likeliest cause first. A node sees that another validator is late, but only that
 * validator sees its own disk and verifiers. So a verdict of a node about itself comes first, then one that names a
 * validator.
 */
function rankWaitCauses(views: readonly ReportingView[]): readonly JointCause[] {
  const verdicts = views.filter(isRunning).flatMap(({ label, report }) => {
    const cause = report.waits?.cause
    if (cause === undefined) return []
    const self = report.validators.find(({ isSelf }) => isSelf)
    const isOwn = cause.validator === self?.name && !['slow-consensus', 'backlog'].includes(cause.code)
    return [{ label, cause, rank: isOwn ? 2 : Number(cause.validator !== undefined) }]
  })

  const groups = groupBy(
    sortDescending(verdicts, ({ rank }) => rank),
    ({ cause }) => `${cause.code} ${cause.validator}`,
  )
  return sortDescending(groups.values(), (group) => group[0]!.rank * (views.length + 1) + group.length).map(
    (group) => ({ ...group[0]!.cause, seenBy: group.map(({ label }) => label) }),
  )
}
