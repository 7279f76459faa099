/** Runs the validator's process: reads the request, starts the daemon, and tells the user or the parent. */

import { toHex } from '../core/base/bytes.ts'
import { ignoreError } from '../core/base/unknown.ts'
import { peerName } from './chain/validators/validator-peers.ts'
import { startDaemon } from './daemon.ts'
import { adviseStatus, adviseStopping, namePresetHome } from './home/advice.ts'
import { readHome } from './home/home.ts'
import { applyDefaultSettings } from './home/settings.ts'
import { decodeUnlockedKeys } from './keys/unlocked-keys.ts'
import {
  type ChildMessage,
  listReadyLines,
  type ParentMessage,
  type ReadyReport,
  type RunningValidator,
  readRequest,
  type StartRequest,
  toReadyJson,
} from './launch/request.ts'
import { Recorder } from './monitoring/recorder/recorder.ts'
import { createLogger, type LogStream, openDaemonLog } from './system/log/logger.ts'
import { type CommandFailure, describeCrash, describeFailure } from './system/process/failure.ts'
import { catchUncaught, listenForEnd } from './system/process/own-process.ts'
import { runNotifying } from './system/process/systemd.ts'
import { allowsColours, colourWords, columnsOf, printable } from './system/terminal/text.ts'
import { wrapLine } from './system/terminal/wrap.ts'
import { loadVersion } from './system/version.ts'

const STARTED_BY_HAND: CommandFailure = {
  code: 'usage',
  detail: 'this program is a part of psephos. To start a node: psephos start --home DIR',
  exitCode: 2,
}

interface StartOptions {
  readonly signal: AbortSignal
  readonly releaseName: string
  readonly log?: LogStream
  readonly recorder?: Recorder
}

/** Starts the daemon of a request in this process. The log goes to standard error by default. */
export async function startValidator(
  request: StartRequest,
  { log, ...options }: StartOptions,
): Promise<RunningValidator> {
  const keys = decodeUnlockedKeys(request.keys)
  const stored = await readHome(request.home)
  const { pagesListen: listen, logLevel, peers = [], passphraseFile, isReplaying } = request
  const settings = listen === undefined ? stored.settings : { ...stored.settings, pages: { listen } }
  const home = { ...stored, settings, keys, peerId: keys.peerId }

  const nameOf = (peer: string): string => peerName(home.genesis.validators, peer)
  const stream = log ?? (await openDaemonLog(applyDefaultSettings(settings).logFormat, nameOf))
  // A practice network has no colleagues to ask.
  const recorder = home.genesis.practice ? undefined : options.recorder
  const logger = createLogger(logLevel ?? settings.logLevel, {
    write: (line) => {
      stream.write(line)
      recorder?.recordLine(line)
    },
    droppedLines: () => stream.droppedLines?.() ?? 0,
  })
  const daemon = await startDaemon({ ...options, home, logger, recorder, peers, passphraseFile, isReplaying })

  const report = {
    name: settings.name,
    network: toHex(home.networkId),
    addresses: daemon.addresses(),
    closedPorts: daemon.diagnostics().faults?.closedPorts,
    pagesUrl: daemon.pagesUrl,
    httpUrl: daemon.httpUrl,
  }
  return { report, reload: () => void daemon.reload(), done: daemon.done }
}

/** The signals of this process, which `main.ts` handles from its first line. */
export interface ProcessSignals {
  readonly stop: AbortSignal
  onHangUp(act: () => void): void
}

type ProcessParts = ProcessSignals & { readonly recorder: Recorder }

/** Runs the validator until it stops, and returns the exit code. Never rejects. */
export async function runValidator(signals: ProcessSignals): Promise<number> {
  let request: StartRequest | undefined
  let isReady = false
  let crash: unknown
  const recorder = new Recorder()

  try {
    const crashed = catchUncaught()
    crashed.catch((error: unknown) => (crash = error))
    request = readRequest()
    if (request === undefined) {
      printFailure(STARTED_BY_HAND)
      return STARTED_BY_HAND.exitCode
    }

    const run = process.send ? runAsChild : runAsCommand
    await Promise.race([run(request, { ...signals, recorder }, () => (isReady = true)), crashed])
    return 0
  } catch (error) {
    if (request !== undefined && !process.send) adviseStopping(error, request.home)
    const failure = error === crash ? describeCrash(error) : describeFailure(error, true)
    const write = (line: string): void => recorder.recordLine(line)
    createLogger('error', { write }).error('the node has ended', { ...failure })

    if (process.send) await tellParent({ failure })
    else printFailure(failure, request, isReady)
    if (request?.command?.isDebug && error instanceof Error) process.stderr.write(`${error.stack}\n`)
    return failure.exitCode
  } finally {
    await recorder.stop()
  }
}

/** Runs in the place of `psephos start`, and so prints the ready line and notifies systemd. */
function runAsCommand(
  request: StartRequest,
  { stop, ...parts }: ProcessParts,
  onReady: () => void,
): Promise<void> {
  const { isJson, stopsWithStdin } = request.command ?? {}
  const stops = stopsWithStdin ? [stop, listenForEnd(process.stdin[Symbol.asyncIterator]())] : [stop]

  return runNotifying(
    () => AbortSignal.any(stops),
    async (signal, notify) => {
      const { report, done } = await startReloadable(request, { ...parts, stop: signal() })
      if (isJson) printJson({ ok: true, ...toReadyJson(report) })
      else printReady(report)
      onReady()
      notify()
      await done
    },
  )
}

/** Runs below a parent, which prints and notifies. */
async function runAsChild(request: StartRequest, { stop, recorder }: ProcessParts): Promise<void> {
  const { report, done } = await startReloadable(request, {
    recorder,
    stop: listenToParent(stop),
    onHangUp: (reload) => process.on('message', (message: ParentMessage) => message === 'reload' && reload()),
  })
  await tellParent({ report })
  await done
}

/** Starts the validator. A reload that is asked for during the start follows it. */
function startReloadable(
  request: StartRequest,
  { stop, onHangUp, recorder }: ProcessParts,
): Promise<RunningValidator> {
  const starting = startValidator(request, { signal: stop, releaseName: loadVersion(), recorder })
  onHangUp(() => void starting.then(({ reload }) => reload(), ignoreError))
  return starting
}

/** Returns a signal that also fires when the parent asks for the stop, or ends. */
function listenToParent(stop: AbortSignal): AbortSignal {
  const asked = new AbortController()
  process.on('message', (message: ParentMessage) => message === 'stop' && asked.abort())
  process.on('disconnect', () => asked.abort())
  if (!process.connected) asked.abort()
  return AbortSignal.any([stop, asked.signal])
}

function tellParent(message: ChildMessage): Promise<unknown> {
  return new Promise((resolve) => process.send?.(message, resolve))
}

/** Prints a failure as every command does. With `--json`, standard output has only one object. */
function printFailure(failure: CommandFailure, request?: StartRequest, isReady = false): void {
  const { home, peers, command } = request ?? {}
  const { code } = failure
  const presetHome = command?.isPresetHome ? home : undefined
  const detail = namePresetHome(failure, presetHome)
  const columns = columnsOf(process.stderr)
  const printLine = (line: string): void => {
    process.stderr.write(`${columns === undefined ? line : wrapLine(line, columns).join('\n')}\n`)
  }

  const label = columns !== undefined && allowsColours() ? colourWords('error:', 'fail') : 'error:'
  printLine(`${label} ${code}: ${printable(detail)}`)
  if (command?.isJson && !isReady) printJson({ ok: false, error: { code, detail } })

  if (columns === undefined || home === undefined || peers !== undefined) return
  const advice = adviseStatus(failure, home, presetHome !== undefined)
  if (advice !== undefined) printLine(printable(advice))
}

function printReady(report: ReadyReport): void {
  process.stdout.write(`${printable(listReadyLines(report, columnsOf(process.stdout)).join('\n'))}\n`)
}

function printJson(value: object): void {
  process.stdout.write(`${JSON.stringify(value)}\n`)
}
