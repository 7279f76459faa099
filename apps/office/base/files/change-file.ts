/**
 * Reads, changes and replaces a file, so that no change is lost if several tasks or processes do so at once.
 *
 * Node.js has no file locks, and the desk's download has no native code. Libraries such as `proper-lockfile`
 * can let two writers in after a stale lock. So a writer takes these steps:
 * 1. It creates a *claim*: an empty file with a unique name, in the same directory.
 * 2. It lists the directory. If it sees another claim, it deletes its own, waits, and begins again.
 * 3. It reads the file, writes the new content into its claim, and renames the claim to the file.
 *
 * Of two writers, at least one sees the other's claim. A waiting writer deletes a claim that outlasts its lease,
 * because its process may have been killed. If that process was only slow, its rename fails, and it begins again
 * with twice the lease. So safety depends on no clock and no process id.
 *
 * A claim's name has the form of any temporary file's (`TEMPORARY_NAME`), so backups leave it out:
 *
 *     .HASH OF THE FILE'S NAME-DOUBLINGS OF THE LEASE-THE END OF A RANDOM UUID
 */

import { randomInt, randomUUID } from 'node:crypto'
import { open, readdir, unlink } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { sha256Hex } from '../../../../core/base/sha256.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { pathExists } from '../../../../node/home/home.ts'
import {
  createSequentialFileWriter,
  renameWithRetries,
  syncDirectory,
  TEMPORARY_NAME,
} from '../../../../node/system/files/durable-writes.ts'
import { say } from '../diagnostics/message.ts'
import { Refusal } from '../diagnostics/refusal.ts'
import { CLAIM_LEASE_MS, CLAIM_POLL_MS, FILE_BUSY_MS, MAX_LEASE_DOUBLINGS } from '../limits.ts'
import { storedChunks } from './encryption.ts'
import { makePrivateDirectory, unwritable } from './read-write.ts'

/** Reads a file, and returns its new content, whole or in pieces; undefined to leave it. It can be called again. */
export type FileChange = () => Promise<Uint8Array | string | Generator<string> | undefined>

export interface ChangeOptions {
  /** By default, only the owner can read the file. */
  readonly mode?: number
  /** How long to wait for other processes. */
  readonly waitMs?: number
}

/** The end of the last work that is queued for each path. */
const queues = new Map<string, Promise<unknown>>()

/** Runs `work` after all work that this process has queued for a path. `work` must not queue for it again. */
export function inTurn<T>(path: string, work: () => Promise<T>): Promise<T> {
  const key = resolve(path)
  const result = (queues.get(key) ?? Promise.resolve()).then(work)
  const leave = (): void => {
    if (queues.get(key) === end) queues.delete(key)
  }
  const end: Promise<void> = result.then(leave, leave)
  queues.set(key, end)
  return result
}

/**
 * Replaces a file atomically and durably with the result of `change`, and creates its directory if necessary.
 * No other call of this function replaces the file in between. Fails with `busy` if the turn never comes.
 */
export function changeFile(
  path: string,
  change: FileChange,
  { mode = 0o600, waitMs = FILE_BUSY_MS }: ChangeOptions = {},
): Promise<void> {
  // The changes of one process keep their order, and need not poll.
  return inTurn(path, async () => {
    if (!(await pathExists(dirname(path)))) {
      // A change that is refused or needless must leave no empty directory.
      if ((await change()) === undefined) return
      await makePrivateDirectory(dirname(path))
    }

    const deadline = performance.now() + waitMs
    for (let doublings = 0; ;) {
      const outcome = await tryChange(path, change, mode, doublings)
      if (outcome === 'done') return
      if (outcome === 'expired') doublings++
      await waitForClaims(path, deadline)
    }
  })
}

/** Makes a claim, and changes the file unless another writer has a claim, or deletes this one. */
async function tryChange(
  path: string,
  change: FileChange,
  mode: number,
  doublings: number,
): Promise<'done' | 'taken' | 'expired'> {
  const failed = unwritable(path)
  const name = `${prefixOf(path)}${doublings.toString(16).padStart(4, '0')}${randomUUID().slice(13)}`
  const claim = join(dirname(path), name)
  const file = await open(claim, 'wx', mode).catch(failed)
  try {
    if ((await readClaims(path)).some((other) => other !== name)) return 'taken'
    const content = await change()
    if (content === undefined) return 'done'

    const writer = createSequentialFileWriter(file, failed)
    const chunks = typeof content === 'string' || content instanceof Uint8Array ? [content] : content
    for await (const chunk of storedChunks(path, chunks)) await writer.write(chunk)
    await file.sync().catch(failed)
    await file.close()

    const isMoved = await renameWithRetries(claim, path).then(
      () => true,
      (error: NodeJS.ErrnoException) => (error.code === 'ENOENT' ? false : failed(error)),
    )
    if (!isMoved) return 'expired'
    await syncDirectory(dirname(path)).catch(failed)
    return 'done'
  } finally {
    await file.close().catch(ignoreError)
    await unlink(claim).catch(ignoreError)
  }
}

/** Waits until a file has no claim. Deletes each claim that it has watched for the length of its lease. */
async function waitForClaims(path: string, deadline: number): Promise<void> {
  const firstSeen = new Map<string, number>()
  while (performance.now() < deadline) {
    // The pause is random, so that two writers that have both given way do not meet again.
    await wait(randomInt(CLAIM_POLL_MS))
    const claims = await readClaims(path)
    if (claims.length === 0) return

    const now = performance.now()
    for (const name of claims) {
      const doublings = Number.parseInt(name.split('-')[1]!, 16)
      const lease = CLAIM_LEASE_MS * 2 ** Math.min(doublings, MAX_LEASE_DOUBLINGS)
      if (now - firstSeen.getOrInsert(name, now) > lease)
        await unlink(join(dirname(path), name)).catch(ignoreError)
    }
  }
  throw new Refusal('busy', say.register.fileBusy({ path }))
}

/** Finds the paths of a file's claims. That of a killed process can have the file's content. */
export async function findClaims(path: string): Promise<readonly string[]> {
  return (await readClaims(path).catch(() => [])).map((name) => join(dirname(path), name))
}

async function readClaims(path: string): Promise<readonly string[]> {
  const prefix = prefixOf(path)
  const names = await readdir(dirname(path)).catch(unwritable(path))
  return names.filter((name) => name.startsWith(prefix) && TEMPORARY_NAME.test(name))
}

/** Returns the start of the names of a file's claims. Windows and macOS take several spellings for one file. */
function prefixOf(path: string): string {
  return `.${sha256Hex(basename(path).normalize().toLowerCase()).slice(0, 8)}-`
}
