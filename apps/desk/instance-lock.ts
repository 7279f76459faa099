/**
 * The lock file of a desk's folder. The file exists while a desk is running. It stops a second desk from
 * using the same folder, because two desks would undo each other's changes.
 *
 * The lock file is also an HTML page that redirects to the desk, and only the clerk can read it. The desk
 * launches the browser with this file instead of the desk's URL. That URL contains a secret, and other users
 * of the machine can see a program's arguments.
 *
 * The file's name does not begin with a dot, because sandboxed browsers (snap packages) cannot read hidden
 * files.
 */
import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { Texts } from '../locales/compiled/desk.ts'
import { changeFile } from '../office/files/change-file.ts'
import { unwritable } from '../office/files/read-write.ts'
import { html } from '../office/format/html.ts'
import { languageOf } from './languages.ts'
import { OTHER_DESK_WAIT_MS } from './limits.ts'

const ADDRESS = /http:\/\/127\.0\.0\.1:\d{1,5}\/\?key=([\w-]+)/
const PROCESS_ID = /<meta name="pid" content="([1-9]\d{0,9})">/

/** Returns the path of the lock file in a desk's folder. */
export function lockFileOf(folder: string): string {
  return join(folder, 'open-desk.html')
}

/**
 * Locks the folder for the desk at `url`, and returns `url`. If another desk holds the lock, returns that
 * desk's URL instead. `waitMs` is how long to wait for its answer.
 */
export async function takeLock(
  folder: string,
  url: string,
  texts: Texts,
  waitMs: number = OTHER_DESK_WAIT_MS,
): Promise<string> {
  const lockFile = lockFileOf(folder)
  let holder = url
  await changeFile(lockFile, async () => {
    holder = (await findRunningDesk(await readPage(lockFile), waitMs)) ?? url
    return holder === url ? pageTo(url, texts) : undefined
  })
  return holder
}

/** Removes the lock file if it belongs to the desk at `url`. */
export async function releaseLock(folder: string, url: string): Promise<void> {
  const lockFile = lockFileOf(folder)
  await changeFile(lockFile, async () => {
    if (ADDRESS.exec(await readPage(lockFile))?.[0] === url) await rm(lockFile).catch(unwritable(lockFile))
    return undefined
  })
}

function pageTo(url: string, texts: Texts): string {
  return html`<!DOCTYPE html>
<html${languageOf(texts)}><head><meta charset="utf-8"><meta name="referrer" content="no-referrer">
<meta name="pid" content="${String(process.pid)}">
<meta http-equiv="refresh" content="0; url=${url}"><title>${texts.desk}</title></head>
<body><p><a href="${url}">${texts.continue}</a></p></body></html>
`.text
}

function readPage(path: string): Promise<string> {
  return readFile(path, 'utf8').catch(() => '')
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
  const ask = (): Promise<Response> => fetch(url, { signal, redirect: 'manual' })
  // A desk that begins to stop closes the connections whose requests it has not read yet.
  const answer = await ask()
    .catch(ask)
    .catch(() => undefined)
  if (answer === undefined) return signal.aborted && hasProcess(page) ? url : undefined

  await answer.body?.cancel().catch(() => {})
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
