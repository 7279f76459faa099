/** Asks a node's recorder for fresh views (`node/monitoring/recorder/files.ts`), and finds out how the node is. */
import { randomBytes } from 'node:crypto'
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { gunzipSync } from 'node:zlib'
import { ignoreError } from '../../../core/base/unknown.ts'
import { pathExists } from '../../../node/home/home.ts'
import { type RecorderAnswer, recorderPaths } from '../../../node/monitoring/recorder/files.ts'
import { BLOCKED_PROFILE_SECONDS, MAIN_THREAD_TIMEOUT_MS } from '../../../node/monitoring/recorder/limits.ts'
import { readInput } from '../../office/base/files/read-write.ts'
import { ANSWER_POLL_MS, MAX_SUPPORT_BYTES, PART_TIMEOUT_MS, UNSEEN_NODE_TIMEOUT_MS } from './limits.ts'
import { readProcessState } from './machine.ts'
import type { NodeState } from './support-file.ts'

export interface NodeContact extends RecorderAnswer {
  readonly state: NodeState
  /** Set if this machine shows the node's process. */
  readonly pid?: number | undefined
}

/** Returns the longest time that a recorder needs for its answer. */
export function maxAnswerMs(profileSeconds: number): number {
  return 5 * MAIN_THREAD_TIMEOUT_MS + 1000 * Math.max(profileSeconds, BLOCKED_PROFILE_SECONDS)
}

/** Rejects only if the request for a node that runs cannot be written. */
export async function askRecorder(home: string, profileSeconds: number): Promise<NodeContact> {
  const paths = recorderPaths(home)
  if (!(await pathExists(paths.folder))) return { state: 'unrecorded' }
  const lastPid = Number(await readFile(paths.pid, 'utf8').catch(ignoreError))
  const processState = await readProcessState(lastPid)
  const pid = processState === undefined ? undefined : lastPid
  if (processState === 'T') return { state: 'suspended', pid }

  // A node in a container answers although its process is not visible here.
  const id = randomBytes(8).toString('hex')
  const request = join(paths.folder, `ask-${id}-${profileSeconds}`)
  const answer = join(paths.folder, `answer-${id}`)
  const unanswered = { state: pid === undefined ? 'down' : 'silent', pid } as const
  try {
    await writeFile(request, '', { flag: 'wx', mode: 0o600 })
    const noticeMs = pid === undefined ? UNSEEN_NODE_TIMEOUT_MS : PART_TIMEOUT_MS
    if (!(await waitUntil(async () => !(await pathExists(request)), noticeMs))) return unanswered

    const hasEnded = async (): Promise<boolean> => pid !== undefined && !(await readProcessState(pid))
    await waitUntil(async () => (await pathExists(answer)) || hasEnded(), maxAnswerMs(profileSeconds))
    if (!(await pathExists(answer))) return (await hasEnded()) ? { state: 'down' } : { state: 'silent', pid }

    const answered = await readRecorded<RecorderAnswer>(answer)
    return { ...answered, state: answered.views === undefined ? 'blocked' : 'running', pid }
  } catch (error) {
    if (pid === undefined) return unanswered
    throw error
  } finally {
    for (const path of [request, answer]) await rm(path, { force: true }).catch(ignoreError)
  }
}

/** Reads a file that the recorder has written. */
export async function readRecorded<T>(path: string): Promise<T> {
  const packed = await readInput(path, MAX_SUPPORT_BYTES)
  return JSON.parse(gunzipSync(packed, { maxOutputLength: MAX_SUPPORT_BYTES }).toString()) as T
}

async function waitUntil(isMet: () => Promise<boolean>, limitMs: number): Promise<boolean> {
  const deadline = performance.now() + limitMs
  while (!(await isMet())) {
    if (performance.now() > deadline) return false
    await wait(ANSWER_POLL_MS)
  }
  return true
}
