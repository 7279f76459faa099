/** `psephos db check`, `db stat` and `db compact` work on a node's database while the daemon is stopped. */

import { shell } from '../../../core/base/shell.ts'
import { megabytes } from '../../../core/base/text.ts'
import { dataPaths, readHome } from '../../../node/home/home.ts'
import type { OnHeight } from '../../../node/offline/check-chain.ts'
import { type CheckedHome, checkHome } from '../../../node/offline/check-home.ts'
import {
  compactDatabase,
  type DatabaseFigures,
  loadDatabaseStats,
} from '../../../node/offline/database-maintenance.ts'
import { areSigningGuardsSound, inferGuardedHeight, isNewHome } from '../../../node/offline/plan.ts'
import { rethrowAsNodeError } from '../../../node/system/process/lifetime.ts'
import { throttleProgress } from '../../office/base/diagnostics/reporter.ts'
import { OfficeError } from '../../office/base/error.ts'
import { pairs } from '../../office/base/format/text.ts'
import type { CommandContext } from '../context.ts'

export interface DbOptions {
  readonly home: string
}

/** Checks the whole home. If it is damaged, lists the faults and fails with an error that names `repair`. */
export async function runDbCheck({ home }: DbOptions, context: CommandContext): Promise<void> {
  const checked = await checkHome(home, { onHeight: createHeightReporter(context) }).catch(rethrowAsNodeError)
  const { chain } = checked
  await chain.close()

  const others = [...checked.findings.faults.map(({ what }) => what), ...listGuardFaults(checked)]
  const { height } = chain
  const faults = [...others, ...chain.faults]
  const count = others.length + chain.count
  if (count > 0) {
    if (count > 1) context.say(...faults, count > faults.length && `and ${count - faults.length} more`)
    const what = count === 1 ? `: ${faults[0]}` : ` in ${count} places`
    const advice = shell`to see what to do, run psephos repair --home ${home}`
    const detail = `the ${others.length > 0 ? 'home' : 'database'} is damaged${what}; ${advice}`
    context.end({ ok: false, height, count, faults, error: { code: 'storage-damaged', detail } })
    throw new OfficeError('storage-damaged', detail)
  }
  if (chain.store === undefined) {
    const { database } = dataPaths((await readHome(home)).directory)
    throw new OfficeError('home-missing', `${database}: there is no database yet: start the node first`)
  }

  context.say(
    `The database is sound up to height ${height}: each block follows the one before ` +
      'and is signed by a quorum, the indexes are complete, and the state matches its root.',
  )
  context.end({ height })
}

function listGuardFaults({ findings, members }: CheckedHome): readonly string[] {
  const { database, guards, isRestored } = findings
  if (guards === undefined || isRestored || isNewHome(database, guards)) return []
  if (!areSigningGuardsSound(database, guards))
    return ['the journal or the last-signed record is missing or damaged']

  const final = inferGuardedHeight(database, guards) ?? 0
  // LevelDB drops the rest of a damaged log without a word. Other validators would have those blocks.
  const isShort = members.isLone && database.is === 'sound' && final > database.height
  return isShort ? [`blocks ${database.height + 1} to ${final} are missing`] : []
}

export function createHeightReporter(context: CommandContext): OnHeight {
  const progress = throttleProgress(context)
  return (done, total, step) =>
    progress(() =>
      step === undefined
        ? `checked ${done} of ${total} blocks`
        : `reading the database of an older release: ${step}, ${Math.floor((100 * done) / total)}%`,
    )
}

const KIND_NAMES: Readonly<Record<keyof DatabaseFigures['kinds'], string>> = {
  blocks: 'blocks',
  certificates: 'certificates',
  transactionIndex: 'index of transactions',
  electionIndex: 'index of elections',
  state: 'state: boards, rolls, ceremonies',
}

export async function runDbStat(options: DbOptions, context: CommandContext): Promise<void> {
  const figures = await loadDatabaseStats(await readHome(options.home), createHeightReporter(context))
  const { bytes, kinds, height, elections, ballots, growth } = figures
  const rows: (readonly [string, string])[] = [
    ['height', String(height)],
    ['elections', String(elections)],
    ['ballots', String(ballots)],
    ['on disk', megabytes(bytes)],
    ...Object.entries(KIND_NAMES).map(
      ([kind, name]) => [`  ${name}`, megabytes(kinds[kind as keyof typeof kinds])] as const,
    ),
  ]
  if (growth !== undefined)
    rows.push(['growth', `${megabytes(growth.bytesPerDay)} a day in the last ${growth.days.toFixed(1)} days`])

  context.say(pairs(rows))
  context.end(figures)
}

export async function runDbCompact(options: DbOptions, context: CommandContext): Promise<void> {
  const home = await readHome(options.home)
  context.progress('compacting: some seconds a gigabyte')
  const { before, after } = await compactDatabase(home, createHeightReporter(context))
  const freed = Math.max(0, before - after)
  context.say(`${megabytes(freed)} are free again: ${megabytes(before)} before, ${megabytes(after)} now.`)
  context.end({ before, after, freed })
}
