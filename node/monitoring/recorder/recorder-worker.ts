/**
 * The recorder's thread. It writes the files of `files.ts` and answers requests, also while the main thread is
 * blocked. Its writes are synchronous, because the database may occupy the shared pool of threads. It syncs
 * nothing, and skips a write that fails.
 *
 * The profiler is reached inside the process, so no debugger's port opens. A request chooses only the length of the
 * profile. An answer has the names of functions, but no values.
 */
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  watch,
  writeFileSync,
} from 'node:fs'
import type { Debugger, Session } from 'node:inspector/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type MessagePort, workerData } from 'node:worker_threads'
import { gzipSync } from 'node:zlib'
import type { RecorderAnswer, RecorderPaths } from './files.ts'
import {
  BLOCKED_PROFILE_SECONDS,
  MAIN_THREAD_TIMEOUT_MS,
  MAX_LOG_FILE_BYTES,
  MAX_PROFILE_SECONDS,
} from './limits.ts'

export interface RecorderData {
  readonly paths: RecorderPaths
  /** The length of all messages that this thread has not handled yet. */
  readonly waiting: Int32Array
  /** Any message from this thread asks for fresh views. The thread ends when the port closes. */
  readonly port: MessagePort
}

export interface RecorderMessage {
  readonly kind: 'line' | 'views' | 'asked-views'
  readonly text: string
}

const { paths, waiting, port } = workerData as RecorderData
const PRIVATE = { mode: 0o600 }
/** Is resolved by the next views that were asked for. */
let fresh = Promise.withResolvers<string>()
let answering = Promise.resolve()
const sessions = new Set<Session>()

mkdirSync(paths.folder, { recursive: true, mode: 0o700 })
for (const name of readdirSync(paths.folder))
  if (/^(?:ask|answer)-/.test(name)) attempt(() => rmSync(join(paths.folder, name)))
attempt(() => renameSync(paths.views, paths.previousViews))
attempt(() => writeFileSync(paths.pid, `${process.pid}\n`, PRIVATE))
// A machine may have no watches left.
if (!attempt(() => watch(paths.folder, (_, name) => takeRequest(name ?? '')).on('error', poll))) poll()

port.on('message', ({ kind, text }: RecorderMessage) => {
  attempt(() => (kind === 'line' ? appendLine(text) : replaceFile(paths.views, text)))
  Atomics.sub(waiting, 0, text.length)
  if (kind !== 'asked-views') return
  fresh.resolve(text)
  fresh = Promise.withResolvers()
})
port.on('close', () => {
  for (const session of sessions) session.disconnect()
  process.exit()
})

function attempt(act: () => unknown): boolean {
  try {
    act()
    return true
  } catch {
    return false
  }
}

function poll(): void {
  setInterval(() => attempt(() => readdirSync(paths.folder).forEach(takeRequest)), 1000)
}

function appendLine(line: string): void {
  appendFileSync(paths.log, line, PRIVATE)
  if (statSync(paths.log).size > MAX_LOG_FILE_BYTES) renameSync(paths.log, paths.olderLog)
}

function replaceFile(path: string, json: string): void {
  const draft = join(paths.folder, 'draft')
  writeFileSync(draft, gzipSync(json), PRIVATE)
  renameSync(draft, path)
}

function takeRequest(name: string): void {
  const [, id, seconds] = /^ask-([\da-f]{16})-(\d{1,3})$/.exec(name) ?? []
  if (id === undefined || !attempt(() => rmSync(join(paths.folder, name)))) return

  const answer = async (): Promise<void> => {
    const json = JSON.stringify(await buildAnswer(Math.min(Number(seconds), MAX_PROFILE_SECONDS)))
    attempt(() => replaceFile(join(paths.folder, `answer-${id}`), json))
  }
  // Only one profile runs at a time.
  if (seconds === '0') void answer()
  else answering = answering.then(answer)
}

/** Asks for the views after a requested profile, so that they cover its time. */
async function buildAnswer(seconds: number): Promise<RecorderAnswer> {
  const asked = seconds > 0 ? await inspect((session) => takeProfile(session, seconds)) : undefined
  port.postMessage('views')
  const views = await Promise.race([fresh.promise, wait(MAIN_THREAD_TIMEOUT_MS, undefined)])
  if (views !== undefined) return { ...asked, views: JSON.parse(views) }

  const profiled = asked ?? (await inspect((session) => takeProfile(session, BLOCKED_PROFILE_SECONDS)))
  return { ...profiled, stack: profiled.profile && (await inspect(takeStack)).stack }
}

async function takeProfile(session: Session, seconds: number): Promise<RecorderAnswer> {
  await inTime(session.post('Profiler.enable'))
  await inTime(session.post('Profiler.start'))
  await wait(1000 * seconds)
  return { profile: (await inTime(session.post('Profiler.stop'))).profile }
}

/** A profile misses a loop that was compiled while it ran. So this pauses the thread until the session ends. */
async function takeStack(session: Session): Promise<RecorderAnswer> {
  const urls = new Map<string, string>()
  session.on('Debugger.scriptParsed', ({ params }) => urls.set(params.scriptId, params.url))
  const paused = new Promise<Debugger.CallFrame[]>((resolve) =>
    session.once('Debugger.paused', ({ params }) => resolve(params.callFrames)),
  )
  await inTime(session.post('Debugger.enable'))
  await inTime(session.post('Debugger.pause'))

  const stack = (await inTime(paused)).map(({ functionName, location: { scriptId, lineNumber } }) => ({
    functionName,
    url: urls.get(scriptId) ?? '',
    lineNumber,
  }))
  return { stack }
}

async function inspect(act: (session: Session) => Promise<RecorderAnswer>): Promise<RecorderAnswer> {
  try {
    using cleanup = new DisposableStack()
    const session = new (process.getBuiltinModule('node:inspector/promises').Session)()
    session.connectToMainThread()
    sessions.add(session)
    cleanup.defer(() => {
      sessions.delete(session)
      session.disconnect()
    })
    return await act(session)
  } catch (error) {
    return { profileFault: (error as Error).message }
  }
}

/** V8 interrupts running JavaScript for a session's commands, but not a system call or native code. */
function inTime<T>(reply: Promise<T>): Promise<T> {
  const fault = new Error('the main thread runs no JavaScript: it waits for the system, or runs native code')
  return Promise.race([reply, wait(MAIN_THREAD_TIMEOUT_MS).then(() => Promise.reject(fault))])
}
