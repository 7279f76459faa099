/**
 * `psephos backup` copies a node's home directory, even while the daemon is running. `psephos restore`
 * creates a home directory from that copy.
 */
import { megabytes } from '../../../core/base/index.ts'
import { backupHome } from '../../../node/backup/backup.ts'
import { restoreHome } from '../../../node/backup/restore.ts'
import { systemClock } from '../../../node/clock.ts'
import { slowProgress } from '../../office/reporter.ts'
import type { Context } from '../context.ts'
import { ownerAdvice } from './owner.ts'

export async function runBackup(
  { home, out }: { readonly home: string; readonly out: string },
  context: Context,
): Promise<void> {
  const onProgress = bytesTo(context, 'copied')
  const now = systemClock.now()
  const made = await backupHome({ home, out, now, release: context.version, onProgress })
  const { files, ...about } = made
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0)
  const what =
    about.height === 0 ? 'without a chain, which it does not have yet' : `up to height ${about.height}`
  context.say(
    `${out} has the home of ${about.name} ${what}: ${files.length} files, ${megabytes(bytes)}.`,
    'Keep it as secret as the home itself. psephos restore makes a home from it.',
  )
  context.end({ ok: true, ...about, files: files.length, bytes, out })
}

/**
 * Creates a home directory from a backup, and tells the operator when the restored validator may vote again.
 * The restored node never signs anything that conflicts with what the original node signed.
 */
export async function runRestore(
  backup: string,
  { home }: { readonly home: string },
  context: Context,
): Promise<void> {
  const { manifest, vote } = await restoreHome({ backup, home, onProgress: bytesTo(context, 'checked') })
  const { name, height, blockId, madeAt } = manifest
  const where = height === 0 ? 'before it had a chain' : `height ${height}`
  context.say(`${home} is the home of ${name} as it was at ${madeAt}, ${where}.`, NEXT[vote])
  const advice = await ownerAdvice(home)
  if (advice !== undefined) context.warn(advice)
  context.end({ ok: true, home, name, height, blockId, madeAt, vote })
}

function bytesTo(context: Context, what: string): (done: number, total: number) => void {
  const tell = slowProgress(context)
  return (done, total) => tell(() => `${what} ${megabytes(done)} of ${megabytes(total)}`)
}

const NEXT = {
  waits: `Make sure that the old machine never runs again with these keys. Then start this one: it fetches \
the missing blocks, asks the other
validators how far it may have signed, and votes again a few blocks later.`,
  alone: `Make sure that the old machine never runs again with these keys. There are too few other \
validators to ask what it signed last, so this
one does not vote. Start it, so that it fetches the blocks that other nodes have. When no node has a later \
block than it, stop it and run
psephos repair --alone.`,
  joins: `It belongs to no network yet: psephos genesis join gives it the genesis file. If the old machine \
has joined one since, make sure that it never
runs again with these keys.`,
  observes: 'It is ready to start.',
} as const
