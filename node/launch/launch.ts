/**
 * Starts the validator's program, `node/main.ts`. On Linux it replaces the command, so that the command's code
 * and the passphrase leave the memory, while the process keeps its id and its standard streams. Otherwise it is
 * a child process, which stops when its parent ends.
 */

import { fork } from 'node:child_process'
import { closeSync, constants, fstatSync, openSync, writeSync } from 'node:fs'
import nodeModule from 'node:module'
import os from 'node:os'
import { pathToFileURL } from 'node:url'
import { ignoreError } from '../../core/base/unknown.ts'
import { NodeError, type NodeErrorCode } from '../system/error.ts'
import { loadFfi } from '../system/ffi.ts'
import { findNodeExecutable, IS_SOURCE, installedPath, programPath } from '../system/installation.ts'
import { flushOutput } from '../system/process/own-process.ts'
import { GLIBC_TUNABLES, YOUNG_GENERATION } from './memory.ts'
import {
  type ChildMessage,
  encodeRequest,
  type ParentMessage,
  PIPE_VARIABLE,
  type ReadyReport,
  type RunningValidator,
  type StartRequest,
} from './request.ts'

const PROGRAM = programPath('validator')

const USER_AT_START = process.getuid?.()
/** The variables that a validator keeps of root's. Its user can read them, and others may hold root's secrets. */
const PLAIN_VARIABLE =
  /^(?:PATH|TERM|NO_COLOR|TZ|TZDIR|TMPDIR|LANG|NOTIFY_SOCKET|GLIBC_TUNABLES|(?:LC|LD|NODE|OPENSSL|SSL|UV)_.*|\w+_PROXY)$/i

/** Replaces this process by the validator. If that is not possible, starts the validator as a child. */
export async function launchValidator(
  request: StartRequest,
  signal: () => AbortSignal,
): Promise<RunningValidator> {
  // A parent such as pm2 would lose its channel to this process.
  if (process.platform === 'linux' && process.channel === undefined) {
    await flushOutput(true)
    nodeModule.flushCompileCache()
    tryReplaceProcess(request)
  }
  return forkValidator(request, signal)
}

/** Returns only if the request is larger than a pipe, or if the system refuses. Throws without `node:ffi`. */
function tryReplaceProcess(request: StartRequest): void {
  using cleanup = new DisposableStack()
  // Node.js would warn that `node:ffi` and `execve` are experimental.
  const { emitWarning } = process
  process.emitWarning = () => {}
  cleanup.defer(() => Object.assign(process, { emitWarning }))
  const libc = loadFfi().dlopen(null, LIBC).functions

  try {
    const ends = new Int32Array(2)
    // Node.js has no pipes that outlive an exec. Nothing reads this one yet, so the write must not wait.
    if (libc.pipe2(ends, constants.O_NONBLOCK) !== 0) return
    const reader = cleanup.adopt(ends[0]!, closeSync)
    const bytes = encodeRequest(request)
    try {
      if (writeSync(ends[1]!, bytes) < bytes.length) return
    } finally {
      closeSync(ends[1]!)
    }

    // The standard input may be the file of the passphrase.
    if (!request.command?.stopsWithStdin && fstatSync(0).isFile())
      libc.dup2(cleanup.adopt(openSync(os.devNull, 'r'), closeSync), 0)
    // Node.js restores this mode at its exit, and other programs may share the streams.
    for (const stream of [process.stdout, process.stderr] as PipeStream[]) stream._handle?.setBlocking?.(true)
    // The new Node.js keeps this signal blocked. It resets all others, which end it until its first line runs.
    libc.sighold(os.constants.signals.SIGUSR1)

    const words = [process.argv0, ...listNodeOptions(process.execArgv), PROGRAM, ...listTitleWords(request)]
    process.execve?.(findNodeExecutable(), words, buildEnvironment(reader))
  } catch {
    // The caller starts a child instead.
  }
}

type PipeStream = NodeJS.WritableStream & { readonly _handle?: { setBlocking?(isOn: boolean): void } }

const LIBC = {
  pipe2: { arguments: ['pointer', 'i32'], return: 'i32' },
  dup2: { arguments: ['i32', 'i32'], return: 'i32' },
  sighold: { arguments: ['i32'], return: 'i32' },
} as const

/** Starts the validator as a child, which shares the standard error. Rejects with a `NodeError` if it fails. */
export async function forkValidator(
  request: StartRequest,
  signal: () => AbortSignal,
): Promise<RunningValidator> {
  const stop = signal()
  const loader = pathToFileURL(installedPath('scripts/loader.js'))
  const child = fork(PROGRAM, listTitleWords(request), {
    execPath: findNodeExecutable(),
    execArgv: listNodeOptions(IS_SOURCE ? [`--import=${loader}`] : process.execArgv),
    env: buildEnvironment(0),
    stdio: ['pipe', 'ignore', 'inherit', 'ipc'],
  })
  // If a write fails, the child has ended, and `done` says why.
  child.stdin?.on('error', ignoreError).end(encodeRequest(request))
  const tell = (message: ParentMessage): void => void child.send(message, ignoreError)
  const tellStop = (): void => tell('stop')
  if (stop.aborted) tellStop()
  stop.addEventListener('abort', tellStop)
  const kill = (): void => void child.kill('SIGKILL')
  process.on('exit', kill)

  const ready = Promise.withResolvers<ReadyReport>()
  let failure: NodeError | undefined
  child.on('message', (message: ChildMessage) => {
    if ('report' in message) ready.resolve(message.report)
    else failure = new NodeError(message.failure.code as NodeErrorCode, message.failure.detail)
  })
  const done = new Promise<void>((resolve, reject) => {
    child.on('error', (error) => reject(new NodeError('failed', `${PROGRAM}: ${error.message}`, error)))
    child.once('close', (code, name) => {
      if (code === 0) resolve()
      else
        reject(failure ?? new NodeError('failed', `the node has ended with ${name ?? `exit code ${code}`}`))
    })
  }).finally(() => {
    process.off('exit', kill)
    stop.removeEventListener('abort', tellStop)
  })
  done.then(
    () => ready.reject(new NodeError('failed', 'the node has ended before it was ready')),
    ready.reject,
  )

  return { report: await ready.promise, reload: () => tell('reload'), done }
}

/** Lists the arguments by which `ps` and `pgrep` show the node. The validator does not read them. */
function listTitleWords({ home }: StartRequest): readonly string[] {
  return ['psephos', 'start', '--home', home]
}

function listNodeOptions(given: readonly string[]): string[] {
  const isSized = [...given, process.env.NODE_OPTIONS].join().includes('semi-space-size')
  return ['--disable-sigusr1', ...(isSized ? [] : [YOUNG_GENERATION]), ...given]
}

function buildEnvironment(descriptor: number): NodeJS.ProcessEnv {
  const wasRoot = process.getuid?.() !== USER_AT_START
  const kept = Object.entries(process.env).filter(([name]) => !wasRoot || PLAIN_VARIABLE.test(name))
  return { GLIBC_TUNABLES, ...Object.fromEntries(kept), [PIPE_VARIABLE]: `${process.pid}:${descriptor}` }
}
