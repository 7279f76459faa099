/** Makes private credentials on all cores. */
import { availableParallelism } from 'node:os'
import type { Random } from '../../../core/crypto/index.ts'
import { groupOf } from '../../../core/election/any/index.ts'
import { createCredential, credentialSecret, publicCredentials } from '../../../core/election/index.ts'
import { systemRandom } from '../../../node/random.ts'
import { startThread } from '../../../node/thread.ts'

/** New credentials. There can be a million, so they have no object each. */
export interface NewCredentials {
  readonly credentials: readonly string[]
  /** The public credentials in the same order, of {@link POINT_BYTES} each. */
  readonly points: Uint8Array
}

/** Credentials to draw for an election or exchange. */
export interface IssueTask {
  readonly uuid: string
  readonly count: number
  /**
   * If there are several exchanges: the one whose tickets are wanted. Credentials with other tickets are
   * dropped.
   */
  readonly among?: {
    readonly group: number
    readonly groups: number
    /** The exchange in reserve, to whose group they must belong, too. */
    readonly reserve?: string
  }
}

/** Bytes of a public credential. */
export const POINT_BYTES = 32
/** Credentials that a thread draws before it sends them. */
const BATCH = 1000
/** Fewer credentials are drawn before threads have started. */
const THREADS_FROM = 4 * BATCH
/**
 * Random bytes that are fetched at a time, for about 200 credentials. To fetch each part alone takes as long
 * as the rest of the work.
 */
const RANDOM_BYTES = 4096

/** Draws credentials on this thread, and returns those that are wanted. */
export function issueHere({ uuid, count, among }: IssueTask): NewCredentials {
  const random = inAdvance(systemRandom, RANDOM_BYTES)
  const drawn = pointsFor(
    uuid,
    Array.from({ length: count }, () => createCredential(random)),
  )
  if (among === undefined) return drawn
  const { group, groups, reserve } = among
  const belonging = ({ credentials, points }: NewCredentials): readonly string[] =>
    credentials.filter(
      (_, i) => groupOf(points.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES), groups) === group,
    )
  const own = belonging(drawn)
  return pointsFor(uuid, reserve === undefined ? own : belonging(pointsFor(reserve, own)))
}

/** Returns the public credentials that private ones have in an election or exchange. */
export function pointsFor(uuid: string, credentials: readonly string[]): NewCredentials {
  return { credentials, points: publicCredentials(credentials.map((one) => credentialSecret(uuid, one))) }
}

/** Returns a source of the same random bytes that fetches many of them at a time. */
export function inAdvance(random: Random, size: number): Random {
  let bytes: Uint8Array = new Uint8Array()
  return (length) => {
    if (length > bytes.length) bytes = random(Math.max(length, size))
    const taken = bytes.subarray(0, length)
    bytes = bytes.subarray(length)
    return taken
  }
}

/** Makes `count` wanted credentials, on several threads if many must be drawn. */
export async function issueOnThreads(
  { count, ...task }: IssueTask,
  onProgress: (done: number) => void,
  signal: AbortSignal,
): Promise<NewCredentials> {
  const credentials: string[] = []
  const points = new Uint8Array(count * POINT_BYTES)
  let drawn = 0
  /** The next credentials to draw; none if there are enough. */
  const next = (): IssueTask => {
    const isEnough = credentials.length === count
    const size = task.among === undefined ? Math.min(BATCH, count - drawn) : isEnough ? 0 : BATCH
    drawn += size
    return { ...task, count: size }
  }
  const take = (made: NewCredentials): void => {
    const wanted = made.credentials.slice(0, count - credentials.length)
    points.set(made.points.subarray(0, wanted.length * POINT_BYTES), credentials.length * POINT_BYTES)
    credentials.push(...wanted)
    onProgress(credentials.length)
  }
  if (count * drawsFor(task) < THREADS_FROM)
    for (let order = next(); order.count > 0; order = next()) take(issueHere(order))
  else await onAllCores(next, take, signal)
  return { credentials, points }
}

/** How many credentials are drawn on average until one is wanted. */
function drawsFor({ among }: Pick<IssueTask, 'among'>): number {
  if (among === undefined) return 1
  return among.reserve === undefined ? among.groups : among.groups ** 2
}

async function onAllCores(
  next: () => IssueTask,
  take: (made: NewCredentials) => void,
  signal: AbortSignal,
): Promise<void> {
  const workers = Array.from({ length: availableParallelism() }, () =>
    startThread('issue-worker', import.meta.url),
  )
  const done = workers.map(
    (worker) =>
      new Promise<void>((resolve, reject) => {
        const order = (): void => {
          const task = next()
          if (signal.aborted) reject(signal.reason)
          else if (task.count === 0) resolve()
          else worker.postMessage(task)
        }
        worker.on('error', reject)
        worker.on('message', (made: NewCredentials) => {
          take(made)
          order()
        })
        order()
      }),
  )
  try {
    await Promise.all(done)
  } finally {
    for (const worker of workers) void worker.terminate()
  }
}
