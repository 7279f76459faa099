/** Says how the node of a home is started and stopped. All advice takes these commands from here. */
import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { shell } from '../../core/base/shell.ts'
import { homeKeyFiles } from './home.ts'

/** The directory of the homes that the systemd unit can run. */
export const SERVICE_HOMES = '/var/lib/psephos'
/** The directory of this machine's own units, drop-ins and links. */
export const LOCAL_UNITS = '/etc/systemd/system'

export const isSystemdHome = (home: string): boolean => dirname(resolve(home)) === SERVICE_HOMES
export const systemdUnitNameOf = (home: string): string => `psephos@${basename(resolve(home))}`
export const setupChoicesPath = (home: string): string => join(home, 'setup.json')
export const logPath = (home: string): string => join(home, 'node.log')
export const pidPath = (home: string): string => join(home, 'node.pid')

/** The directory of the program in the Debian package. */
const PACKAGE_DIRECTORY = '/usr/lib/psephos'

/** Returns the command that installs a release in the same way as the program with this file URL. */
export function buildPackageInstallCommand(program: string = import.meta.url): string {
  const isPackaged = program.startsWith(`file://${PACKAGE_DIRECTORY}/`)
  return isPackaged ? 'apt install ./psephos_*_amd64.deb' : 'npm install --global ./psephos-*.tgz'
}

/** Commands for a shell. `stop` is absent if psephos does not know what runs the node. */
export interface ServiceCommands {
  readonly start: string
  readonly stop?: string
}

/** Whether systemd starts the node of this home with the machine. */
export function isSystemdUnitEnabled(home: string): boolean {
  const link = join(LOCAL_UNITS, 'multi-user.target.wants', `${systemdUnitNameOf(home)}.service`)
  return isSystemdHome(home) && existsSync(link)
}

/** Returns the commands for a home. `files` is the directory with its files, if they are not there yet. */
export function detectStartStopCommands(home: string, files: string = home): ServiceCommands {
  if (isSystemdUnitEnabled(home))
    return {
      start: shell`systemctl start ${systemdUnitNameOf(home)}`,
      stop: shell`systemctl stop ${systemdUnitNameOf(home)}`,
    }

  if (existsSync(setupChoicesPath(files))) {
    const start = shell`psephos setup --home ${home}`
    return existsSync(pidPath(files)) ? { start, stop: shell`kill $(cat ${pidPath(home)})` } : { start }
  }

  const { validator, trusteeSeed } = homeKeyFiles(files)
  const isTrustee = !existsSync(validator.path) && existsSync(trusteeSeed.path)
  return { start: shell`psephos ${isTrustee ? ['trustee', 'run'] : 'start'} --home ${home}` }
}
