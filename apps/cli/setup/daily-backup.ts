/** Asks where the daily backup goes, and arranges it. `psephos backup` does the work. */
import { realpath } from 'node:fs/promises'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'
import { shell } from '../../../core/base/shell.ts'
import { dataPaths, pathExists } from '../../../node/home/home.ts'
import { hasHadBlocks } from '../../../node/home/lost-data.ts'
import { isPathInFolder } from '../../../node/home/owner.ts'
import { backupHome } from '../../../node/offline/backup.ts'
import { formatDatedBackupName } from '../../../node/offline/rotation.ts'
import { usageError } from '../../office/base/error.ts'
import type { CommandContext } from '../context.ts'
import { BACKUP_FOLDER_BYTES_MAX, DAILY_BACKUPS_MAX } from '../limits.ts'
import { asHomeOwner, canOwnerBackUp } from '../operating/owner.ts'
import type { ServiceKind, SetupChoices, SetupOptions } from './options.ts'
import { canPrompt, promptFor, type SetupPrompt } from './prompts.ts'
import { findStoredFile, passphrasePath } from './stored-passphrase.ts'
import { areBackupsInstalled, isHidden, startBackups, stopBackups } from './systemd.ts'

const NONE = 'none'

/** What setup's plan says about the backup. */
export interface BackupPlan {
  readonly home: string
  readonly choices: SetupChoices
  /** Whether this run chooses the folder, or none. */
  readonly setsBackup: boolean
}

/**
 * Returns the folder or `none` that this run chooses. A node gets no first start without that choice. If it has
 * run before, a script goes on without one, because setup also starts the node after a reboot.
 */
export async function promptBackup(
  home: string,
  { service, way, backup: stored }: SetupChoices,
  { backup: typed, yes }: SetupOptions,
  context: CommandContext,
): Promise<string | undefined> {
  const hasRun = (await pathExists(dataPaths(home).database)) || (await hasHadBlocks(home))
  const isSettled = stored !== undefined || way === 'copy' || (hasRun && (yes || !canPrompt(context)))
  if (typed === undefined && isSettled) return undefined
  const question: SetupPrompt = {
    option: '--backup',
    text: 'Where shall the daily backup go? Name a folder on another disk or a network drive, or type none.',
    faultOf: (answer) => (answer === NONE ? undefined : findFolderFault(answer, home, service)),
  }
  const answer = await promptFor(question, typed, context)
  return answer === NONE ? answer : resolve(answer)
}

async function findFolderFault(
  folder: string,
  home: string,
  service: ServiceKind,
): Promise<string | undefined> {
  if (!isAbsolute(folder)) return 'give a whole path, such as /mnt/backups/psephos, or none'
  if (/[\p{C}"\\]/u.test(folder)) return 'choose a path without control characters, " and \\'
  if (Buffer.byteLength(folder) > BACKUP_FOLDER_BYTES_MAX)
    return `choose a path of at most ${BACKUP_FOLDER_BYTES_MAX} bytes`

  const real = await resolveLinks(resolve(folder))
  const passphrase = passphrasePath(home, service)
  if (isPathInFolder(real, await resolveLinks(home)))
    return `${folder} would be lost with the home; name one outside it`
  if (isPathInFolder(await resolveLinks(passphrase), real))
    return `${folder} holds ${passphrase}, which opens the keys in the backups; name another folder`
  if (service === 'systemd' && isHidden(real))
    return `the service may not write to ${real}; name a folder as in /mnt or /var/backups`
  return undefined
}

/** Follows the links in a path whose end may not exist yet. */
function resolveLinks(path: string): Promise<string> {
  return realpath(path).catch(async () =>
    dirname(path) === path ? path : join(await resolveLinks(dirname(path)), basename(path)),
  )
}

export function folderOf({ backup }: SetupChoices): string | undefined {
  return backup === NONE ? undefined : backup
}

/** Describes the backup for the preview. */
export function backupText(choices: SetupChoices): string {
  const folder = folderOf(choices)
  if (folder === undefined) return 'none'
  const by = ['systemd', 'kubernetes'].includes(choices.service) ? '' : ', once you add a line to cron'
  return `every night into ${folder}${by}; the newest ${DAILY_BACKUPS_MAX} are kept`
}

/** Makes the first backup in a folder that `isNew`, and installs or removes systemd's timer. Returns the advice. */
export async function arrangeBackup(
  { home, choices, setsBackup }: BackupPlan,
  isNew: boolean,
  context: CommandContext,
  units?: string,
): Promise<readonly string[]> {
  const { service } = choices
  const folder = folderOf(choices)
  if (service === 'systemd') {
    // The service's user can change the stored choice, and root writes it into a unit.
    const fault = folder && (await findFolderFault(folder, home, 'systemd'))
    if (fault) throw usageError(`--backup: ${fault}`)
    if (folder !== undefined) {
      // A script repeats its choice. Each further backup would push a nightly one out of the folder.
      const isChosen =
        setsBackup && (isNew || !(await areBackupsInstalled(home, folder, context.self, units)))
      await startBackups(home, folder, isChosen, context, units)
    } else if (setsBackup) await stopBackups(home, units)
  } else if (folder !== undefined && isNew) {
    // Without systemd, no timer makes the first backup.
    context.progress('making the first backup')
    const now = Date.now()
    const out = join(folder, formatDatedBackupName(now))
    const backUp = (): Promise<unknown> => backupHome({ home, out, now, release: context.version })
    await ((await canOwnerBackUp(home, folder)) ? asHomeOwner(home, backUp) : backUp())
  }

  if (!setsBackup && (choices.backup !== undefined || choices.way === 'copy')) return []

  const stored = findStoredFile(home, service) ?? passphrasePath(home, service)
  return [
    '',
    ...describeBackups(home, service, folder, context.self),
    `The passphrase is in no backup. Keep ${stored.endsWith('.passphrase') ? `a copy of ${stored}` : 'your copy of it'} apart from them.`,
  ]
}

function describeBackups(
  home: string,
  service: ServiceKind,
  folder: string | undefined,
  self: readonly string[],
): readonly string[] {
  if (folder === undefined)
    return [
      'The keys cannot be made again, and setup has arranged no backup. For one every night, on another disk:',
      shell`  psephos setup --home ${home} --backup FOLDER`,
    ]
  if (service === 'systemd') return [`The timer of systemd backs the home up into ${folder} every night.`]
  if (service === 'kubernetes') return [`The pod backs the home up into ${folder} every night.`]

  const passphrase = passphrasePath(home, service)
  const words = ['--home', home, '--into', folder, '--keep', DAILY_BACKUPS_MAX]
  // Cron has a short PATH, and reads % as the end of the command.
  const line = shell`${self} backup ${words} --passphrase-file ${passphrase}`.replaceAll('%', '\\%')
  return [
    `The first backup is in ${folder}. For one every night, add this line with crontab -e:`,
    `  0 3 * * * ${line}`,
  ]
}
