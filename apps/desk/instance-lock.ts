/**
 * The lock file of a desk's folder. The file exists while a desk is running. It stops a second desk from
 * using the same folder, because two desks would undo each other's changes.
 *
 * The folder may be on a network drive. A desk answers only on its own computer, so the file names that
 * computer, and only a desk there can find the lock stale.
 *
 * The lock file is also an HTML page that redirects to the desk, and only the clerk can read it. The desk
 * launches the browser with this file instead of the desk's URL. That URL contains a secret, and other users
 * of the machine can see a program's arguments.
 *
 * The file's name does not begin with a dot, because sandboxed browsers (snap packages) cannot read hidden
 * files.
 *
 * Remaining risks: a second desk opens if two computers have one name, or if one of the desks is of release
 * 0.8 or earlier. Two copies that a cloud service synchronises are two folders.
 */
import { readFile, rm } from 'node:fs/promises'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { ignoreError } from '../../core/base/unknown.ts'
import { fetchDirectly } from '../../network/http/direct-fetch.ts'
import type { Texts } from '../locales/compiled/desk.ts'
import { say } from '../office/base/diagnostics/message.ts'
import { Refusal } from '../office/base/diagnostics/refusal.ts'
import { changeFile } from '../office/base/files/change-file.ts'
import { unreadable, unwritable } from '../office/base/files/read-write.ts'
import { html } from '../office/base/format/html.ts'
import { printable } from '../office/base/format/text.ts'
import { drawForwarding } from './bare-page.ts'
import { OTHER_DESK_WAIT_MS } from './limits.ts'

const ADDRESS = /http:\/\/127\.0\.0\.1:\d{1,5}\/\?key=([\w-]+)/
const PROCESS_ID = /<meta name="pid" content="([1-9]\d{0,9})">/
const COMPUTER = /<meta name="computer" content="([^"]*)">/

/** Returns the path of the lock file in a desk's folder. */
export function lockFileOf(folder: string): string {
  return join(folder, 'open-desk.html')
}

/**
 * Locks the folder for the desk that `listen` opens, and returns its URL. If another desk on this computer
 * holds the lock, returns that desk's URL instead. `waitMs` is how long to wait for its answer. Fails with
 * `desk-in-use` if another computer holds the lock. `listen` can be called again, as any `FileChange`.
 */
export async function takeLock(
  folder: string,
  listen: () => Promise<string>,
  texts: Texts,
  waitMs: number = OTHER_DESK_WAIT_MS,
): Promise<string> {
  const lockFile = lockFileOf(folder)
  let holder = ''
  await changeFile(lockFile, async () => {
    const page = await readPage(lockFile)
    // The desk is asked first, because a laptop's name can change with its network.
    const running = await findRunningDesk(page, waitMs)
    if (running === undefined) requireThisComputer(page, lockFile)

    holder = running ?? (await listen())
    const head = html`<meta name="referrer" content="no-referrer">
<meta name="pid" content="${process.pid}"><meta name="computer" content="${hostname()}">`
    return running === undefined ? drawForwarding(texts, holder, head) : undefined
  })
  return holder
}

/** Refuses the lock file of another computer. The files of earlier releases name none. */
function requireThisComputer(page: string, lockFile: string): void {
  const computer = COMPUTER.exec(page)?.[1]
  if (computer === undefined || computer === html`${hostname()}`.text) return
  throw new Refusal(
    'desk-in-use',
    say.connection.deskInUse({ computer: printable(computer), file: lockFile }),
  )
}

/** Removes the lock file if it belongs to the desk at `url`. */
export async function releaseLock(folder: string, url: string): Promise<void> {
  const lockFile = lockFileOf(folder)
  await changeFile(lockFile, async () => {
    if (ADDRESS.exec(await readPage(lockFile))?.[0] === url) await rm(lockFile).catch(unwritable(lockFile))
    return undefined
  })
}

function readPage(path: string): Promise<string> {
  return readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
    // On a network drive, an unreadable file can be the lock of another user.
    if (error.code !== 'ENOENT') throw unreadable(path, error)
    return ''
  })
}

/**
 * Returns the URL of the desk that wrote a lock file; undefined if that desk was killed. Another program might
 * have taken over the port, so the response must set a cookie with the URL's secret. If the port is open but
 * silent, the desk counts as busy or suspended while its process exists.
 */
async function findRunningDesk(page: string, waitMs: number): Promise<string | undefined> {
  const [url, secret] = ADDRESS.exec(page) ?? []
  if (url === undefined) return undefined

  const signal = AbortSignal.timeout(waitMs)
  const ask = (): Promise<Response> => fetchDirectly(url, { signal, redirect: 'manual' })
  // A desk that begins to stop closes the connections whose requests it has not read yet.
  const answer = await ask().catch(ask).catch(ignoreError)
  if (answer === undefined) return signal.aborted && hasProcess(page) ? url : undefined

  await answer.body?.cancel().catch(ignoreError)
  return answer.headers.getSetCookie().some((cookie) => cookie.includes(`=${secret};`)) ? url : undefined
}

/** Whether the process that wrote a lock file exists. The files of earlier releases name none. */
function hasProcess(page: string): boolean {
  const id = PROCESS_ID.exec(page)?.[1]
  try {
    return id !== undefined && process.kill(Number(id), 0)
  } catch {
    return false
  }
}
