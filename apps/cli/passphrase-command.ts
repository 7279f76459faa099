/**
 * Takes a passphrase from another program, such as a secret store's client. The command is kept in a file beside
 * the place of the passphrase, and never in the home, because the node and its backups can change a home.
 *
 * Remaining risks:
 * - An intruder with the node's user can run the command, too. The store can log that, and withdraw the access.
 */
import { type ChildProcess, execFile } from 'node:child_process'
import { constants, existsSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { userInfo } from 'node:os'
import { setTimeout as wait } from 'node:timers/promises'
import { durationText, shell } from '../../core/base/index.ts'
import { type HomeOwner, normalisePassphrase, runAsRootIfPathNamed } from '../../node/home/index.ts'
import { OfficeError, unreadable } from '../office/base/index.ts'
import type { CommandContext } from './context.ts'
import { PASSPHRASE_BYTES_MAX, PASSPHRASE_COMMAND_MS, PASSPHRASE_PAUSE_MS_MAX } from './limits.ts'

/** Ends the name of the command's file, after that of the plain one. */
export const COMMAND_SUFFIX = '.command'

/** The command has given no passphrase, but may give it later. */
class CommandFailedError extends OfficeError {}

export function isCommandFile(path: string): boolean {
  return /(?:^|[./])passphrase\.command$/.test(path)
}

/** Returns the command's file that `path` names. It also stands in for a missing plain file, which units name. */
export function findCommandFile(path: string): string | undefined {
  return (existsSync(path) ? [path] : [path + COMMAND_SUFFIX].filter(existsSync)).find(isCommandFile)
}

/** Reads a command's file, and fails if another user could have chosen what this one runs. */
export async function loadCommand(
  path: string,
): Promise<{ readonly command: string; readonly owner: HomeOwner }> {
  const file = await runAsRootIfPathNamed(path, () =>
    open(path, constants.O_RDONLY | constants.O_NOFOLLOW),
  ).catch((error: unknown) => Promise.reject(unreadable(path, error)))
  try {
    const { uid, gid, mode } = await file.stat()
    const user = process.getuid?.()
    if ((mode & 0o022) !== 0 || (user !== 0 && uid !== 0 && uid !== user))
      throw new OfficeError(
        'wrong-user',
        `another user can change the command in ${path}; check it, make the file yours, and run ${shell`chmod 600 ${path}`}`,
      )
    return { command: (await file.readFile('utf8')).trim(), owner: { uid, gid } }
  } finally {
    await file.close()
  }
}

/** Runs a command with `sh`, and returns the first line of its output. Root runs it as `owner`. */
export function runPassphraseCommand(command: string, owner: HomeOwner | undefined): Promise<string> {
  return new Promise((resolve, reject) => {
    const limits = {
      cwd: '/',
      timeout: PASSPHRASE_COMMAND_MS,
      killSignal: 'SIGKILL',
      maxBuffer: 8 * PASSPHRASE_BYTES_MAX,
    } as const
    const start = (user: object): ChildProcess =>
      execFile('sh', ['-c', command], { ...limits, ...user }, (error, stdout, stderr) => {
        const passphrase = normalisePassphrase(stdout.split(/\r?\n/)[0]!)
        if (error === null && passphrase !== '') return resolve(passphrase)

        const ending = error?.killed
          ? `gave no answer within ${durationText(PASSPHRASE_COMMAND_MS)}`
          : `ended with ${error?.code ?? error?.signal ?? 'an empty line'}`
        const said = stderr.trim().split('\n').at(-1)
        const text = `the passphrase command ${ending}${said ? ` (${said})` : ''}; check the program and its store`
        reject(new CommandFailedError('passphrase-missing', text))
      })

    const child =
      owner === undefined || process.getuid?.() !== 0
        ? start({})
        : withEffectiveUser(0, () => start(asUser(owner)))
    child.stdin?.end()
  })
}

/** Returns the options of a child that has only this user's rights, and none of root's variables. */
function asUser({ uid, gid }: HomeOwner): object {
  if (uid === 0) return {}
  try {
    return {
      uid,
      gid,
      env: { PATH: process.env.PATH, HOME: withEffectiveUser(uid, () => userInfo().homedir) },
    }
  } catch {
    // The owner of a container's volume may be no user of this machine.
    return { uid, gid, env: { PATH: process.env.PATH } }
  }
}

/** A child gives up root for good only if its parent's effective user is root. */
function withEffectiveUser<T>(uid: number, act: () => T): T {
  const before = process.geteuid!()
  process.seteuid!(uid)
  try {
    return act()
  } finally {
    process.seteuid!(before)
  }
}

/** Repeats `load` while its passphrase command fails, for up to `retryMs`, and reports each failure. */
export async function retryCommand(
  load: () => Promise<string>,
  retryMs: number,
  { warn }: Pick<CommandContext, 'warn'>,
): Promise<string> {
  const until = performance.now() + retryMs
  for (let pauseMs = 1000; ; pauseMs = Math.min(2 * pauseMs, PASSPHRASE_PAUSE_MS_MAX)) {
    try {
      return await load()
    } catch (error) {
      if (!(error instanceof CommandFailedError) || performance.now() + pauseMs > until) throw error
      warn(`${error.message}. Trying again in ${durationText(pauseMs)}`)
    }
    await wait(pauseMs)
  }
}
