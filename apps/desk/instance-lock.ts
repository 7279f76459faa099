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
import { randomUUID } from 'node:crypto'
import { readFile, rename, unlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Texts } from '../locales/compiled/desk.ts'
import { unwritable } from '../office/files/read-write.ts'
import { html } from '../office/format/html.ts'
import { languageOf } from './languages.ts'
import { LOCK_WRITING_MS, OTHER_DESK_WAIT_MS } from './limits.ts'

const ADDRESS = /http:\/\/127\.0\.0\.1:\d{1,5}\/\?key=([\w-]+)/

/** Returns the path of the lock file in a desk's folder. */
export function lockFileOf(folder: string): string {
  return join(folder, 'open-desk.html')
}

/**
 * Locks the folder for the desk at `url`, and returns `url`. If another desk holds the lock, returns that
 * desk's URL instead.
 */
export async function takeLock(folder: string, url: string, texts: Texts): Promise<string> {
  const lockFile = lockFileOf(folder)
  for (;;) {
    try {
      await writeFile(lockFile, pageTo(url, texts), { flag: 'wx', mode: 0o600 })
      return url
    } catch (error) {
      if (!hasCode(error, 'EEXIST')) unwritable(lockFile)(error)
    }
    const other = await addressAt(lockFile)
    if (other !== undefined && (await isOpen(other))) return other
    // The lock is stale: the desk that wrote the file was killed.
    await releaseLock(folder, other)
  }
}

/** Removes the lock file if it belongs to the desk at `url`. */
export async function releaseLock(folder: string, url: string | undefined): Promise<void> {
  const lockFile = lockFileOf(folder)
  const aside = `${lockFile}.${randomUUID()}`
  try {
    // Rename the lock file before reading it. Otherwise another desk could write a new lock file after we
    // read the old one, and we would delete the new one.
    await rename(lockFile, aside)
    if ((await addressIn(aside)) === url) await unlink(aside)
    else await rename(aside, lockFile)
  } catch (error) {
    // Another desk may already have removed the lock file.
    if (!hasCode(error, 'ENOENT')) unwritable(lockFile)(error)
  }
}

function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code
}

function pageTo(url: string, texts: Texts): string {
  return html`<!DOCTYPE html>
<html${languageOf(texts)}><head><meta charset="utf-8"><meta name="referrer" content="no-referrer">
<meta http-equiv="refresh" content="0; url=${url}"><title>${texts.desk}</title></head>
<body><p><a href="${url}">${texts.continue}</a></p></body></html>
`.text
}

async function addressIn(path: string): Promise<string | undefined> {
  return ADDRESS.exec(await readFile(path, 'utf8').catch(() => ''))?.[0]
}

/**
 * Reads the desk's URL from a lock file. If the file contains no URL, waits and tries once more, because the
 * file might be only half written.
 */
async function addressAt(path: string): Promise<string | undefined> {
  const address = await addressIn(path)
  if (address !== undefined) return address
  await wait(LOCK_WRITING_MS)
  return addressIn(path)
}

/**
 * Whether a desk is running at `url`. Another program might have taken over the port, so the response must
 * set a cookie with the secret from `url`.
 */
async function isOpen(url: string): Promise<boolean> {
  const secret = ADDRESS.exec(url)?.[1] ?? ''
  const signal = AbortSignal.timeout(OTHER_DESK_WAIT_MS)
  const answer = await fetch(url, { signal, redirect: 'manual' }).catch(() => undefined)
  await answer?.body?.cancel()
  return answer?.headers.getSetCookie().some((cookie) => cookie.includes(`=${secret};`)) ?? false
}
