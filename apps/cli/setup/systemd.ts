/** Runs a node and its daily backup with the units in `ops/systemd`, as the user `psephos`. */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { lstat, mkdir, readFile, realpath, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import * as z from 'zod'
import { jsonOf, reasonOf, shell } from '../../../core/base/index.ts'
import {
  isInSystemdHomesFolder,
  LOCAL_UNITS,
  SERVICE_HOMES,
  systemdUnitNameOf,
} from '../../../node/home/index.ts'
import { hasSystemd } from '../../../node/system/index.ts'
import { OfficeError, replaceFile, usageError } from '../../office/base/index.ts'
import type { CommandContext } from '../context.ts'
import { handOver } from '../operating/owner.ts'
import { loadAsService } from '../tpm.ts'

/** The program of the Debian package, which has its own units, and the command that runs it. */
const PACKAGED = { main: '/usr/lib/psephos/dist/program/main.js', command: '/usr/bin/psephos' }
const USER = 'psephos'
/** The words before a command that run it as the service's user. */
export const AS_SERVICE: readonly string[] = ['runuser', '-u', USER, '--']
/** The first version of systemd that has `LoadCredential`. */
const OLDEST_SYSTEMD = 247
const TPM_DROP_IN = '05-tpm.conf'

/** The answer of `psephos config check --json` if it finds faults. */
const FAULTS = z.object({ faults: z.array(z.object({ setting: z.string().optional(), reason: z.string() })) })

function backupUnitOf(home: string): string {
  return `psephos-backup@${basename(home)}`
}

/** Whether the units hide a path from the service. */
export function isHidden(path: string): boolean {
  return /^\/(?:home|root|tmp|var\/tmp|run\/user)(?:\/|$)/.test(path)
}

/** Fails if the output of `systemctl --version` names a systemd that cannot run the units. */
export function requireVersion(output: string): void {
  const version = Number(/^systemd (\d+)/.exec(output)?.[1])
  if (version < OLDEST_SYSTEMD)
    throw usageError(
      `systemd ${version} is too old, because the unit needs ${OLDEST_SYSTEMD}; give --service background or none`,
    )
}

/** Fails unless the unit can run this home with this program. `files` are further files that the node reads. */
export async function requireSystemd(
  home: string,
  self: readonly string[],
  files: readonly string[],
): Promise<void> {
  if (!hasSystemd()) throw usageError('systemd does not run here; give --service background or none')
  if (process.getuid?.() !== 0)
    throw usageError('only root can install a service; use sudo, or give --service background')
  requireVersion(await run('systemctl', '--version'))

  if (!isInSystemdHomesFolder(home) || !/^\w[\w-]*$/.test(basename(home)))
    throw usageError(`the service needs a home like ${SERVICE_HOMES}/node; leave out --home`)
  const paths = await Promise.all([...self, ...files].map((path) => realpath(path).catch(() => path)))
  const hidden = paths.find(isHidden)
  if (hidden !== undefined)
    throw usageError(`the service may not read ${hidden}; install it for all users, as in /usr/local or /etc`)
}

/** Creates the service's user and the directory of its homes, unless they exist, and gives it the home. */
export async function createServiceUser(home: string): Promise<void> {
  await run('id', USER).catch(() =>
    run('useradd', '--system', '--user-group', '-d', SERVICE_HOMES, '-s', '/usr/sbin/nologin', USER),
  )
  await run('install', '-d', '-o', USER, '-g', USER, '-m', '700', SERVICE_HOMES)
  // A home that root has restored belongs to root.
  if (existsSync(home) && (await lstat(home)).uid === 0) await handOver(home)
}

/**
 * Fails unless `command`, which runs psephos, can use the home and the files that its settings name. A
 * certificate that this run has not chosen only causes a warning, because the node runs without it.
 */
export async function requireRunnable(
  [program, ...words]: readonly string[],
  { home, setsCertificate }: { readonly home: string; readonly setsCertificate: boolean },
  context: Pick<CommandContext, 'warn'>,
): Promise<void> {
  const check = [...words, 'config', 'check', '--home', home, '--json']
  const failure = await promisify(execFile)(program!, check, { cwd: '/' }).then(
    () => undefined,
    (error: Error & { readonly stdout?: string; readonly stderr?: string }) => error,
  )
  if (failure === undefined) return

  const faults = FAULTS.safeParse(jsonOf(failure.stdout ?? '')).data?.faults
  const reason =
    faults?.map((fault) => fault.reason).join('; ') ?? (failure.stderr?.trim() || failure.message)
  if (!setsCertificate && faults?.every(({ setting }) => setting?.startsWith('pages.')))
    return context.warn(`the user ${USER} cannot use the certificate of the pages: ${reason}`)
  throw new OfficeError(
    'service-failed',
    `the user ${USER} cannot run the node: ${reason}. No service was installed or changed; ` +
      'correct that, and run this command again',
  )
}

const isPackaged = (self: readonly string[]): boolean => self.at(-1) === PACKAGED.main

/** Returns the text of a unit in `ops/systemd`. Copies it into `units`, unless the package has it. */
async function provideUnit(units: string, name: string, self: readonly string[]): Promise<string> {
  // The first place is that in the package, the second that in the source.
  const places = ['../..', '../../..'].map((up) => new URL(`${up}/ops/systemd/${name}`, import.meta.url))
  const unit = await readFile(places.find(existsSync) ?? places[0]!, 'utf8')
  if (!isPackaged(self)) await replaceFile(join(units, name), unit)
  return unit
}

/** Quotes a word of a command. There systemd replaces specifiers (%) and variables ($). */
function quoteWord(word: string): string {
  return JSON.stringify(word).replace(/[%$]/g, '$&$&')
}

/** Returns the lines that make a unit start this program. `change` may change the unit's arguments. */
function startLines(
  unit: string,
  self: readonly string[],
  change = (words: string): string => words,
): string {
  const words = change(/^ExecStart=\S+ (.*)$/m.exec(unit)![1]!)
  const program = isPackaged(self) ? PACKAGED.command : self.map(quoteWord).join(' ')
  return `ExecStart=\nExecStart=${program} ${words}\n`
}

function dropInPath(units: string, unit: string, name = '10-setup.conf'): string {
  return join(units, `${unit}.service.d`, name)
}

async function writeDropIn(units: string, unit: string, text: string, name?: string): Promise<void> {
  await mkdir(dirname(dropInPath(units, unit)), { recursive: true })
  await replaceFile(dropInPath(units, unit, name), text)
}

/** Returns the settings with which systemd decrypts a file for a service. */
function tpmSettings(path: string): readonly string[] {
  // In some versions, `DevicePolicy` also keeps systemd from the TPM. `PrivateDevices` hides it from the node.
  return [`LoadCredentialEncrypted=passphrase:${path}`, 'DeviceAllow=/dev/tpmrm0 rw']
}

/** Fails unless a service with the node's user and devices gets this passphrase from the encrypted file. */
export function requireServiceReads(path: string, passphrase: string): void {
  const limits = [`User=${USER}`, 'PrivateDevices=yes', 'DevicePolicy=closed']
  if (loadAsService([...limits, ...tpmSettings(path)]) !== passphrase)
    throw new OfficeError('passphrase-wrong', `a service reads another passphrase from ${path}`)
}

/** Makes the node and its backup read this encrypted file, or the plain file if `path` is undefined. */
export async function setTpmFile(home: string, path: string | undefined): Promise<void> {
  const command = shell`psephos setup --home ${home}`
  const advice = `The TPM does not decrypt ${path}. Enter the passphrase again: ${command}`
  // If systemd cannot decrypt, it reports the status 243, and psephos does not run at all.
  const report = `ExecStopPost=/bin/sh -c '[ "$$EXIT_STATUS" != 243 ] || echo "${advice}"'`
  for (const unit of [systemdUnitNameOf(home), backupUnitOf(home)]) {
    if (path === undefined) await rm(dropInPath(LOCAL_UNITS, unit, TPM_DROP_IN), { force: true })
    else {
      const lines = ['[Service]', 'LoadCredential=', ...tpmSettings(path), report, '']
      await writeDropIn(LOCAL_UNITS, unit, lines.join('\n'), TPM_DROP_IN)
    }
  }
  await run('systemctl', 'daemon-reload')
}

/** Writes the unit into `units`, and a drop-in with the path of this program. The package needs neither. */
export async function writeUnit(units: string, home: string, self: readonly string[]): Promise<void> {
  if (isPackaged(self)) return rm(dropInPath(units, systemdUnitNameOf(home)), { force: true })
  const unit = await provideUnit(units, 'psephos@.service', self)
  await writeDropIn(units, systemdUnitNameOf(home), `[Service]\n${startLines(unit, self)}`)
}

/** Writes the backup's service and timer into `units`, and a drop-in with this program and the folder. */
export async function writeBackupUnits(
  units: string,
  home: string,
  folder: string,
  self: readonly string[],
): Promise<void> {
  await provideUnit(units, 'psephos-backup@.timer', self)
  const unit = await provideUnit(units, 'psephos-backup@.service', self)
  const start = startLines(unit, self, (words) => words.replace(/(?<=--into )\S+/, () => quoteWord(folder)))
  const path = folder.replaceAll('%', '%%')
  const writable = `ReadWritePaths=\nReadWritePaths="-${path}"\n`
  const text = `[Unit]\nRequiresMountsFor="${path}"\n\n[Service]\n${start}${writable}`
  await writeDropIn(units, backupUnitOf(home), text)
}

/**
 * Installs the timer of the daily backup. Makes one backup at once if the timer is new, or if the operator
 * has just chosen the folder. Only then is a missing folder created: otherwise its drive may not be mounted.
 * Fails with `backup-failed` if that backup does.
 */
export async function startBackups(
  home: string,
  folder: string,
  isChosen: boolean,
  context: Pick<CommandContext, 'self' | 'progress'>,
  units: string = LOCAL_UNITS,
): Promise<void> {
  const unit = backupUnitOf(home)
  const isNew = isChosen || !existsSync(dropInPath(units, unit))
  await writeBackupUnits(units, home, folder, context.self)
  await run('systemctl', 'daemon-reload')
  await run('systemctl', 'enable', '--now', `${unit}.timer`)
  if (!isNew) return

  context.progress('making the first backup')
  try {
    if (isChosen && !existsSync(folder))
      await run('install', '-d', '-o', USER, '-g', USER, '-m', '700', folder)
    await run('systemctl', 'start', unit)
  } catch (error) {
    throw new OfficeError(
      'backup-failed',
      `the first backup failed. Check that the user ${USER} can write to ${folder}, and repeat the command. ` +
        shell`The log says more: journalctl -u ${unit}`,
      error,
    )
  }
}

/** Switches the daily backup off, if setup has installed it. The backups stay. */
export async function stopBackups(home: string, units: string = LOCAL_UNITS): Promise<void> {
  const unit = backupUnitOf(home)
  if (existsSync(dropInPath(units, unit))) await run('systemctl', 'disable', '--now', `${unit}.timer`)
}

/** Installs the service and starts it, now and at each boot. */
export async function startService(home: string, self: readonly string[], restarts: boolean): Promise<void> {
  await writeUnit(LOCAL_UNITS, home, self)
  await run('systemctl', 'daemon-reload')
  await run('systemctl', 'enable', systemdUnitNameOf(home))
  await startUnit(home, restarts)
}

/** Starts the service unless it runs, and waits until the node has told systemd that it is ready. */
export async function startUnit(home: string, restarts: boolean): Promise<void> {
  await run('systemctl', restarts ? 'restart' : 'start', systemdUnitNameOf(home)).catch(() =>
    failAsStopped(home),
  )
}

/** Fails if the service has stopped. */
export async function requireActive(home: string): Promise<void> {
  await run('systemctl', 'is-active', systemdUnitNameOf(home)).catch(() => failAsStopped(home))
}

function failAsStopped(home: string): never {
  const log = shell`journalctl --no-pager -n 20 -u ${systemdUnitNameOf(home)}`
  throw new OfficeError(
    'start-failed',
    `the node has stopped; correct the cause, and run this command again. The cause: ${log}`,
  )
}

/** Runs a program, and returns its output. */
async function run(program: string, ...words: readonly string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(program, words).catch((error: unknown) => {
    const advice = 'correct that, and run psephos setup again'
    throw new OfficeError('service-failed', `${reasonOf(error).trim()}; ${advice}`, error)
  })
  return stdout
}
