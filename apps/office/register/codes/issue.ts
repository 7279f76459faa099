/** Generates private credentials in parallel on all CPU cores. */

import type { Worker } from 'node:worker_threads'
import { toHex } from '../../../../core/base/bytes.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import type { Random } from '../../../../core/crypto/random.ts'
import { groupOf } from '../../../../core/election/exchange/exchange.ts'
import {
  createCredential,
  credentialSecret,
  publicCredentials,
} from '../../../../core/election/voters/credentials.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { startThread } from '../../../../node/system/threads/start-thread.ts'
import { runOnThreads } from '../../../../node/system/threads/thread-pool.ts'

/**
 * A batch of new credentials. It uses flat arrays instead of one object per credential, because there can be
 * a million credentials.
 */
export interface NewCredentials {
  readonly credentials: readonly string[]
  /** The public credentials in the same order, concatenated. Each has {@link POINT_BYTES} bytes. */
  readonly points: Uint8Array
}

/** A request for random credentials for an election or exchange. */
export interface IssueTask {
  readonly uuid: string
  readonly count: number
  /**
   * Set if the voters are split into several groups. A generated credential is then kept only if `groupOf`
   * assigns its public credential to `group`.
   */
  readonly among?:
    | {
        readonly group: number
        readonly groups: number
        /**
         * The uuid of the reserve exchange. If set, a credential must also belong to `group` in that exchange.
         */
        readonly reserve?: string | undefined
      }
    | undefined
}

/** The size of a public credential in bytes. */
export const POINT_BYTES = 32
/** Maximum number of credentials that a worker thread generates before it sends them to the main thread. */
const BATCH = 1000
/**
 * Minimum number of credentials that makes it worth starting worker threads. The main thread can generate a
 * smaller number before a worker has even started.
 */
const THREADS_FROM = 4 * BATCH
/**
 * The number of random bytes fetched at a time, enough for about 200 credentials. Fetching the bytes
 * separately for each credential would double the total running time.
 */
const RANDOM_BYTES = 4096

/**
 * Generates `count` random credentials on this thread. If `among` is set, drops the credentials that do not
 * belong to the requested group.
 */
export function issueHere({ uuid, count, among }: IssueTask): NewCredentials {
  const random = inAdvance(systemRandom, RANDOM_BYTES)
  const drawn = pointsFor(
    uuid,
    tabulate(count, () => createCredential(random)),
  )
  if (among === undefined) return drawn

  const { group, groups, reserve } = among
  const keepGroup = ({ credentials, points }: NewCredentials): readonly string[] =>
    credentials.filter((_, i) => groupOf(pointAt(points, i), groups) === group)
  const inGroup = keepGroup(drawn)
  return pointsFor(uuid, reserve === undefined ? inGroup : keepGroup(pointsFor(reserve, inGroup)))
}

/** Derives the public credential of each private credential, for the election or exchange `uuid`. */
export function pointsFor(uuid: string, credentials: readonly string[]): NewCredentials {
  return {
    credentials,
    points: publicCredentials(credentials.map((credential) => credentialSecret(uuid, credential))),
  }
}

/** Buffers a source of random bytes: the returned function fetches at least `size` bytes at a time. */
export function inAdvance(random: Random, size: number): Random {
  let bytes: Uint8Array = new Uint8Array()
  return (length) => {
    if (length > bytes.length) bytes = random(Math.max(length, size))
    const taken = bytes.subarray(0, length)
    bytes = bytes.subarray(length)
    return taken
  }
}

/**
 * Generates `count` credentials. If the task names a group, all of them belong to that group. Uses several
 * threads for large tasks.
 */
export async function issueOnThreads(
  { count, ...task }: IssueTask,
  onProgress: (done: number) => void,
  signal: AbortSignal,
): Promise<NewCredentials> {
  const credentials: string[] = []
  const points = new Uint8Array(count * POINT_BYTES)
  function* batches(): Generator<IssueTask> {
    if (task.among === undefined)
      for (let drawn = 0; drawn < count; drawn += BATCH)
        yield { ...task, count: Math.min(BATCH, count - drawn) }
    else while (credentials.length < count) yield { ...task, count: BATCH }
  }
  const take = (made: NewCredentials): void => {
    const wanted = made.credentials.slice(0, count - credentials.length)
    points.set(made.points.subarray(0, wanted.length * POINT_BYTES), credentials.length * POINT_BYTES)
    credentials.push(...wanted)
    onProgress(credentials.length)
  }

  if (count * estimateDraws(task) < THREADS_FROM) {
    for (const batch of batches()) take(issueHere(batch))
    return { credentials, points }
  }

  signal.throwIfAborted()
  const start = (): Worker => startThread('issue-worker', import.meta.url)
  for await (const made of runOnThreads<NewCredentials>(start, batches())) {
    take(made)
    signal.throwIfAborted()
    if (credentials.length === count) break
  }
  return { credentials, points }
}

/** Returns how many random credentials must be generated, on average, to get one in the requested group. */
function estimateDraws({ among }: Pick<IssueTask, 'among'>): number {
  if (among === undefined) return 1
  return among.reserve === undefined ? among.groups : among.groups ** 2
}

/** Returns one of the points that lie side by side in `points`. */
export function pointAt(points: Uint8Array, i: number): Uint8Array {
  return points.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES)
}

/** Maps public credentials in hexadecimal to these private ones, for the election `uuid`. */
export function codesByCredential(uuid: string, codes: readonly string[]): ReadonlyMap<string, string> {
  const { points } = pointsFor(uuid, codes)
  return new Map(codes.map((code, i) => [toHex(pointAt(points, i)), code]))
}
