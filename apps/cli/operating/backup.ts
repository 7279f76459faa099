/**
 * `psephos backup` copies a node's home directory, even while the daemon is running. `psephos restore`
 * creates a home directory from that copy.
 */

import { join, resolve } from 'node:path'
import { sumOf } from '../../../core/base/collections.ts'
import { shell } from '../../../core/base/shell.ts'
import { megabytes } from '../../../core/base/text.ts'
import { pathExists } from '../../../node/home/home.ts'
import type { PassphraseProvider } from '../../../node/keys/files/key-files.ts'
import { STOP_THE_OLD } from '../../../node/offline/advice.ts'
import { type Backup, backupHome } from '../../../node/offline/backup.ts'
import { listFilesInSettings } from '../../../node/offline/inventory.ts'
import { restoreHome } from '../../../node/offline/restore.ts'
import { formatDatedBackupName } from '../../../node/offline/rotation.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { throttleProgress } from '../../office/base/diagnostics/reporter.ts'
import { usageError } from '../../office/base/error.ts'
import { count } from '../../office/base/format/text.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { BACKUP_RETRY_MS } from '../limits.ts'
import { sayAdvice } from '../say-advice.ts'
import { findPassphraseOption, OLD_PASSPHRASE, withHomePassphrase } from '../setup/stored-passphrase.ts'
import { createHeightReporter } from './db.ts'
import { asHomeOwner, canOwnerBackUp, handOver } from './owner.ts'
import { adviceFields, LOCKED_KEYS, peerCheckOptions } from './repair.ts'

interface BackupOptions extends PromptOptions {
  readonly home: string
  readonly out?: string
  readonly into?: string
  readonly keep?: number
}

export async function runBackup(options: BackupOptions, context: CommandContext): Promise<void> {
  const { home, into, keep } = options
  if ((options.out === undefined) === (into === undefined))
    throw usageError('give --out DIR or --into FOLDER')
  if (keep !== undefined && into === undefined) throw usageError('--keep is for --into FOLDER')

  // The nightly backup can only delete the copies that belong to its user.
  const isOwners = into !== undefined && (await canOwnerBackUp(home, into))
  const make = (): Promise<void> => makeBackup(options, context)
  await (isOwners ? asHomeOwner(home, make, options) : make())
}

async function makeBackup(options: BackupOptions, context: CommandContext): Promise<void> {
  const { home, into, keep, passphraseFile: file } = options
  const now = systemClock.now()
  const out = options.out ?? join(into!, formatDatedBackupName(now))
  const backUp = (ask?: PassphraseProvider): Promise<Backup> =>
    backupHome({
      home,
      out,
      keep,
      passphrase: ask && { file, ask },
      now,
      release: context.version,
      onProgress: createByteReporter(context, 'copied'),
      onHeight: createHeightReporter(context),
    })

  const retryMs = context.terminal === undefined ? BACKUP_RETRY_MS : 0
  // Only --keep needs the passphrase, so an outdated stored one must not prevent other backups.
  const { manifest, history, isLocked, skipped, missingKeys, sharedBytes, deleted } =
    keep === undefined && file === undefined
      ? await backUp()
      : await withHomePassphrase({ ...options, retryMs }, context, (ask, isKept) =>
          backUp(isKept ? ask : undefined),
        )
  for (const path of skipped) context.warn(`${path} is not in the backup: keep a copy if the node needs it`)
  for (const what of missingKeys) context.warn(`${what}, although the card names it: keep the older backups`)

  const { files, ...about } = manifest
  const bytes = sumOf(files, (backupFile) => backupFile.bytes)
  const what =
    about.height === 0 ? 'without a chain, which it does not have yet' : `up to height ${about.height}`
  sayAdvice(
    context,
    `${out} has the home of ${about.name} ${what}: ${files.length} files, ${megabytes(bytes)}.`,
    missingKeys.length > 0
      ? shell`The copy lacks a key. To see how to get it back: psephos repair --home ${home}`
      : `The copy was read back whole: files, ${isLocked ? '' : 'keys, '}and every block with its signatures.`,
    history?.isVerified &&
      about.height > 0 &&
      `Blocks up to ${about.height} have the hash that they had when they were verified.`,
    sharedBytes > 0 &&
      `It shares ${megabytes(sharedBytes)} with the backup before it. Each can be restored or deleted alone.`,
    about.lacksHistory &&
      'The node still fetches older blocks, so this backup lacks them. Keep a complete one.',
    isLocked && LOCKED_KEYS,
    deleted.length > 0 && `Deleted ${count(deleted.length, 'older backup')}.`,
    'Keep it as secret as the home itself. psephos restore makes a home from it.',
  )
  context.end({ ...about, files: files.length, bytes, sharedBytes, out, skipped, deleted })
}

interface RestoreOptions {
  readonly home: string
  readonly peer?: readonly string[]
  readonly withoutChain?: boolean
}

/** Creates a home directory from a backup, and tells the operator how it gets back to work. */
export async function runRestore(
  backup: string,
  options: RestoreOptions,
  context: CommandContext,
): Promise<void> {
  const { home, withoutChain } = options
  const passphraseOption = await findPassphraseOption(home, backup)
  const { manifest, settings, vote, advice, missingKeys, newer } = await restoreHome({
    backup,
    home,
    withoutChain,
    passphraseOption,
    ...peerCheckOptions(options, context),
    onProgress: createByteReporter(context, 'checked'),
  })
  await handOver(home)

  const { name, height, blockId, madeAt } = manifest
  const noChain = withoutChain ? 'without its chain' : 'before it had a chain'
  const when = context.isForPerson ? context.time(Date.parse(madeAt)) : madeAt
  const lines =
    advice === undefined
      ? ['It belongs to no network yet: psephos genesis join gives it the genesis file.']
      : [...advice.lines, '', ...advice.way]
  sayAdvice(
    context,
    `${home} is the home of ${name} as it was at ${when}, ${height === 0 ? noChain : `height ${height}`}.`,
    ...(lines.includes(STOP_THE_OLD) ? lines : [STOP_THE_OLD, ...lines]),
  )
  for (const what of missingKeys) context.warn(`${what}: the card names it, but the backup never had it`)
  for (const file of listFilesInSettings(settings)) {
    const path = resolve(home, file)
    const remedy =
      file === settings.httpTokenFile
        ? shell`make a new token with (umask 077; openssl rand -hex 16 > ${path})`
        : 'copy it there'
    if (!(await pathExists(path))) context.warn(`node.yaml names ${path}, which is missing here: ${remedy}`)
  }
  if (newer)
    context.warn(`${newer} is newer. Restore that one if you can: it may have keys that this one lacks`)
  if (passphraseOption) context.warn(OLD_PASSPHRASE)
  context.end({ home, name, height, blockId, madeAt, vote, ...(advice && adviceFields(advice)) })
}

function createByteReporter(context: CommandContext, what: string): (done: number, total: number) => void {
  const progress = throttleProgress(context)
  return (done, total) => progress(() => `${what} ${megabytes(done)} of ${megabytes(total)}`)
}
