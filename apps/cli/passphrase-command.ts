/**
 * Takes a passphrase from another program, such as a secret store's client. The command is kept in a file beside
 * the place of the passphrase, and never in the home, because the node and its backups can change a home.
 *
 * Remaining risks:
 * - An intruder with the node's user can run the command, too. The store can log that, and withdraw the access.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { once } from 'node:events'
import { constants, existsSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { userInfo } from 'node:os'
import { isatty } from 'node:tty'
import { shell } from '../../core/base/shell.ts'
import { durationText } from '../../core/base/text.ts'
import { accessNamedPath, type HomeOwner } from '../../node/home/owner.ts'
import { normalisePassphrase } from '../../node/keys/files/keystore.ts'
import { OfficeError } from '../office/base/error.ts'
import { unreadable } from '../office/base/files/read-write.ts'
import { PASSPHRASE_BYTES_MAX, PASSPHRASE_COMMAND_MS } from './limits.ts'

/** Ends the name of the command's file, after that of the plain one. */
export const COMMAND_SUFFIX = '.command'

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
  await using file = await accessNamedPath(path, () =>
    open(path, constants.O_RDONLY | constants.O_NOFOLLOW),
  ).catch((error: unknown) => Promise.reject(unreadable(path, error)))
  const { uid, gid, mode } = await file.stat()
  const user = process.getuid?.()
  if ((mode & 0o022) !== 0 || (user !== 0 && uid !== 0 && uid !== user))
    throw new OfficeError(
      'wrong-user',
      `another user can change the command in ${path}; check it, make the file yours, and run ${shell`chmod 600 ${path}`}`,
    )
  return { command: (await file.readFile('utf8')).trim(), owner: { uid, gid } }
}

/**
 * Runs a command with `sh`, and returns the first line of its output. Root runs it as `owner`, or else as the user
 * for whom root is working, because `sh` would take root's rights back.
 */
export async function runPassphraseCommand(command: string, owner: HomeOwner | undefined): Promise<string> {
  const user =
    process.getuid?.() === 0 ? (owner ?? { uid: process.geteuid!(), gid: process.getegid!() }) : undefined
  // A session of its own lets a whole pipeline be killed. The command may need a terminal for a question, but
  // another user could type into root's.
  const detached = !isatty(2) || (user !== undefined && user.uid !== 0)
  const start = (rights: object): ChildProcessWithoutNullStreams =>
    spawn('sh', ['-c', command], { cwd: '/', detached, ...rights })
  const child = user === undefined ? start({}) : withEffectiveUser(0, () => start(asUser(user)))

  const output = { stdout: '', stderr: '' }
  child.stdin.end()
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => {
      output[name] = (output[name] + text).slice(0, PASSPHRASE_BYTES_MAX)
    })
  const ending = await once(child, 'close', { signal: AbortSignal.timeout(PASSPHRASE_COMMAND_MS) }).then(
    ([code, signal]) => (code === 0 ? undefined : `ended with ${code ?? signal}`),
    (error: Error) => {
      if (error.name !== 'AbortError') return `could not start (${error.message})`
      try {
        process.kill(detached ? -child.pid! : child.pid!, 'SIGKILL')
      } catch {
        // The shell has ended, and another program holds its output.
      }
      return `gave no answer within ${durationText(PASSPHRASE_COMMAND_MS)}`
    },
  )

  const passphrase = normalisePassphrase(output.stdout.split(/\r?\n/)[0]!)
  if (ending === undefined && passphrase !== '') return passphrase
  const said = output.stderr.trim().split('\n').at(-1)
  throw new OfficeError(
    'passphrase-missing',
    `the passphrase command ${ending ?? 'printed nothing'}${said ? ` (${said})` : ''}; check the program and its store, and name it by its whole path`,
  )
}

/** Returns the options of a child that has only this user's rights, and none of root's variables. */
function asUser({ uid, gid }: HomeOwner): object {
  if (uid === 0) return {}
  const env: NodeJS.ProcessEnv = { PATH: process.env.PATH }
  try {
    env.HOME = withEffectiveUser(uid, () => userInfo().homedir)
  } catch {
    // The owner of a container's volume may be no user of this machine.
  }
  return { uid, gid, env }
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
