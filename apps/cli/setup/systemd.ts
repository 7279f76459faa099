/** Runs a node and its daily backup with the units in `ops/systemd`, as the user `psephos`. */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { lstat, mkdir, readFile, realpath, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import * as z from 'zod'
import { jsonOf } from '../../../core/base/bytes.ts'
import { mapAsync } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { isSystemdHome, LOCAL_UNITS, SERVICE_HOMES, systemdUnitNameOf } from '../../../node/home/service.ts'
import { normalisePassphrase } from '../../../node/keys/files/keystore.ts'
import { hasSystemd } from '../../../node/system/time/machine-time.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { replaceFile } from '../../office/base/files/read-write.ts'
import type { CommandContext } from '../context.ts'
import { handOver } from '../operating/owner.ts'
import { COMMAND_SUFFIX, isCommandFile } from '../passphrase-command.ts'
import { isTpmFile, LOCKOUT_CURE, runAsService } from '../tpm.ts'

/** The program of the Debian package, which has its own units, and the command that runs it. */
const PACKAGED = { main: '/usr/lib/psephos/dist/program/main.js', command: '/usr/bin/psephos' }
const USER = 'psephos'
/** The words before a command that run it as the service's user. */
export const AS_SERVICE: readonly string[] = ['runuser', '-u', USER, '--']
/** The first version of systemd that has `LoadCredential`. */
const OLDEST_SYSTEMD = 247
const [TPM_DROP_IN, COMMAND_DROP_IN] = ['05-tpm.conf', '05-command.conf']
/** The limits of the units that decide whether a service gets its passphrase. */
const SANDBOX = [`User=${USER}`, 'PrivateDevices=yes', 'DevicePolicy=closed', 'NoNewPrivileges=yes']
const FILE_SANDBOX = [
  'ProtectSystem=strict',
  'ProtectHome=yes',
  'PrivateTmp=yes',
  `ReadWritePaths=${SERVICE_HOMES}`,
]

/** The paths of units and drop-ins, with their texts. A file without a text must not exist. */
type UnitFiles = readonly (readonly [path: string, text: string | undefined])[]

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

  if (!isSystemdHome(home) || !/^\w[\w-]*$/.test(basename(home)))
    throw usageError(`the service needs a home like ${SERVICE_HOMES}/node; leave out --home`)
  const paths = await mapAsync([...self, ...files], (path) => realpath(path).catch(() => path))
  const hidden = paths.find(isHidden)
  if (hidden !== undefined)
    throw usageError(`the service may not read ${hidden}; install it for all users, as in /usr/local or /etc`)
}

function createServiceFolder(path: string): Promise<string> {
  return run('install', '-d', '-o', USER, '-g', USER, '-m', '700', path)
}

/** Creates the service's user and the directory of its homes, unless they exist, and gives it the home. */
export async function createServiceUser(home: string): Promise<void> {
  await run('id', USER).catch(() =>
    run('useradd', '--system', '--user-group', '-d', SERVICE_HOMES, '-s', '/usr/sbin/nologin', USER),
  )
  await createServiceFolder(SERVICE_HOMES)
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
    ignoreError,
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

/** Returns the text of a unit in `ops/systemd`. */
function readUnit(name: string): Promise<string> {
  // The first place is that in the package, the second that in the source.
  const places = ['../..', '../../..'].map((up) => new URL(`${up}/ops/systemd/${name}`, import.meta.url))
  return readFile(places.find(existsSync) ?? places[0]!, 'utf8')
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

async function writeFiles(files: UnitFiles): Promise<void> {
  for (const [path, text] of files) {
    if (text === undefined) await rm(path, { force: true })
    else await mkdir(dirname(path), { recursive: true }).then(() => replaceFile(path, text))
  }
}

/** Whether the files are as listed, and systemd has enabled the unit. */
async function isInstalled(files: UnitFiles, unit: string): Promise<boolean> {
  const texts = await mapAsync(files, ([path]) => readFile(path, 'utf8').catch(ignoreError))
  return files.every(([, text], i) => text === texts[i]) && (await succeeds('is-enabled', unit))
}

function succeeds(...words: readonly string[]): Promise<boolean> {
  return run('systemctl', ...words).then(
    () => true,
    () => false,
  )
}

/** Returns the settings with which systemd decrypts a file for a service. */
function tpmSettings(path: string): readonly string[] {
  // In some versions, `DevicePolicy` also keeps systemd from the TPM. `PrivateDevices` hides it from the node.
  return [`LoadCredentialEncrypted=passphrase:${path}`, 'DeviceAllow=/dev/tpmrm0 rw']
}

/** Fails unless a service like the node's gets this passphrase from an encrypted file, or from a command's file. */
export function requireServiceReads(store: 'tpm' | 'command', path: string, passphrase: string): void {
  const output =
    store === 'tpm'
      ? runAsService(
          [...SANDBOX, ...tpmSettings(path)],
          'cat passphrase',
          'a service cannot read the encrypted passphrase',
        )
      : runAsService(
          [...SANDBOX, ...FILE_SANDBOX, `LoadCredential=command:${path}`],
          'cd / && sh "$OLDPWD/command"',
          'the passphrase command fails in a service, which cannot use /home or /root',
        )
  if (normalisePassphrase(output.split(/\r?\n/)[0]!) !== passphrase)
    throw new OfficeError('passphrase-wrong', `a service gets another passphrase from ${path}`)
}

/** Makes the node and its backup take their passphrase from this plain, encrypted or command's file. */
export async function setPassphraseFile(home: string, path: string): Promise<void> {
  const command = shell`psephos setup --home ${home}`
  const advice = `The TPM does not decrypt ${path}. ${LOCKOUT_CURE}. If the TPM was cleared or replaced, enter the passphrase again: ${command}`
  // If systemd cannot decrypt, it reports the status 243, and psephos does not run at all.
  const report = `ExecStopPost=/bin/sh -c '[ "$$EXIT_STATUS" != 243 ] || echo "${advice}"'`
  const dropIn = (...lines: readonly string[]): string =>
    ['[Service]', 'LoadCredential=', ...lines, ''].join('\n')
  const tpm = isTpmFile(path) ? dropIn(...tpmSettings(path), report) : undefined
  const program = isCommandFile(path)
    ? dropIn(`LoadCredential=passphrase${COMMAND_SUFFIX}:${path}`)
    : undefined

  for (const unit of [systemdUnitNameOf(home), backupUnitOf(home)])
    await writeFiles([
      [dropInPath(LOCAL_UNITS, unit, TPM_DROP_IN), tpm],
      [dropInPath(LOCAL_UNITS, unit, COMMAND_DROP_IN), program],
    ])
  await run('systemctl', 'daemon-reload')
}

/** Lists the unit, and a drop-in with the path of this program. The package needs neither. */
async function listUnitFiles(units: string, home: string, self: readonly string[]): Promise<UnitFiles> {
  const dropIn = dropInPath(units, systemdUnitNameOf(home))
  if (isPackaged(self)) return [[dropIn, undefined]]
  const unit = await readUnit('psephos@.service')
  return [
    [join(units, 'psephos@.service'), unit],
    [dropIn, `[Service]\n${startLines(unit, self)}`],
  ]
}

export async function writeUnit(units: string, home: string, self: readonly string[]): Promise<void> {
  await writeFiles(await listUnitFiles(units, home, self))
}

export async function isServiceInstalled(home: string, self: readonly string[]): Promise<boolean> {
  return isInstalled(await listUnitFiles(LOCAL_UNITS, home, self), systemdUnitNameOf(home))
}

/** Lists the backup's service and timer, unless the package has them, and a drop-in with this program and the folder. */
async function listBackupFiles(
  units: string,
  home: string,
  folder: string,
  self: readonly string[],
): Promise<UnitFiles> {
  const service = 'psephos-backup@.service'
  const timer = 'psephos-backup@.timer'
  const unit = await readUnit(service)
  const start = startLines(unit, self, (words) => words.replace(/(?<=--into )\S+/, () => quoteWord(folder)))
  const path = folder.replaceAll('%', '%%')
  const writable = `ReadWritePaths=\nReadWritePaths="-${path}"\n`
  const dropIn = [
    dropInPath(units, backupUnitOf(home)),
    `[Unit]\nRequiresMountsFor="${path}"\n\n[Service]\n${start}${writable}`,
  ] as const
  return isPackaged(self)
    ? [dropIn]
    : [[join(units, timer), await readUnit(timer)], [join(units, service), unit], dropIn]
}

export async function writeBackupUnits(
  units: string,
  home: string,
  folder: string,
  self: readonly string[],
): Promise<void> {
  await writeFiles(await listBackupFiles(units, home, folder, self))
}

export async function areBackupsInstalled(
  home: string,
  folder: string,
  self: readonly string[],
  units: string = LOCAL_UNITS,
): Promise<boolean> {
  const timer = `${backupUnitOf(home)}.timer`
  return (
    (await isInstalled(await listBackupFiles(units, home, folder, self), timer)) &&
    succeeds('is-active', timer)
  )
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
    if (isChosen && !existsSync(folder)) await createServiceFolder(folder)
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
export async function startSystemdUnit(
  home: string,
  self: readonly string[],
  restarts: boolean,
): Promise<void> {
  await writeUnit(LOCAL_UNITS, home, self)
  await run('systemctl', 'daemon-reload')
  await run('systemctl', 'enable', systemdUnitNameOf(home))
  await startUnit(home, restarts)
}

/** Starts the service unless it runs, and waits until the node has told systemd that it is ready. */
export async function startUnit(home: string, restarts: boolean): Promise<void> {
  await requireRuns(restarts ? 'restart' : 'start', home)
}

export function isActive(home: string): Promise<boolean> {
  return succeeds('is-active', systemdUnitNameOf(home))
}

/** Gives systemd a command for the service, and fails if the service then does not run. */
export async function requireRuns(command: 'start' | 'restart' | 'is-active', home: string): Promise<void> {
  if (await succeeds(command, systemdUnitNameOf(home))) return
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
