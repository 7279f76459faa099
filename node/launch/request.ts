/**
 * Defines what a command gives the validator, and what the validator reports.
 *
 * The request goes through a pipe, because other processes can read arguments and environment. A variable names
 * the pipe and the process that wrote it. So the validator never reads a descriptor that it has inherited by
 * chance, and a command line that is copied from `ps` starts nothing.
 */
import { closeSync, readFileSync } from 'node:fs'
import { NodeError } from '../system/error.ts'
import type { ClosedPort } from '../system/http/closed-port.ts'
import type { LogLevel } from '../system/log/levels.ts'
import type { CommandFailure } from '../system/process/failure.ts'
import { wrapLine } from '../system/terminal/wrap.ts'

/** Has the value `PID:DESCRIPTOR`. */
export const PIPE_VARIABLE = 'PSEPHOS_START_PIPE'

/** Change the number with the format: a command can wait for its passphrase while psephos is upgraded. */
const TAG = 'psephos/start/1\n'

export interface StartRequest {
  readonly home: string
  /** The result of `encodeUnlockedKeys`. */
  readonly keys: Uint8Array
  /** Multiaddrs of further peers for this run. */
  readonly peers?: readonly string[] | undefined
  readonly logLevel?: LogLevel | undefined
  readonly isReplaying?: boolean | undefined
  /** Replaces the setting `pages` by one with this address. */
  readonly pagesListen?: string
  /** The absolute path of the file that gave the passphrase. The web server must be unable to open it. */
  readonly passphraseFile?: string | undefined
  /** The command's options, for a validator that takes its place. */
  readonly command?: {
    readonly isJson?: boolean
    readonly isDebug?: boolean
    /** Whether PSEPHOS_HOME gave the home. */
    readonly isPresetHome?: boolean
    readonly stopsWithStdin?: boolean
  }
}

export interface ReadyReport {
  readonly name: string
  readonly network: string
  readonly addresses: readonly string[]
  readonly closedPorts?: readonly ClosedPort[] | undefined
  readonly pagesUrl?: string | undefined
  readonly httpUrl?: string | undefined
}

export interface RunningValidator {
  readonly report: ReadyReport
  /** Rereads the settings, and logs the outcome. */
  reload(): void
  /** Resolves after a graceful stop. Rejects with a `NodeError` if the validator fails. */
  readonly done: Promise<void>
}

/**
 * Starts a validator that runs until the signal is aborted. The signal is asked for late, because a process that
 * has caught SIGTERM would forget it when it is replaced.
 */
export type StartValidator = (request: StartRequest, signal: () => AbortSignal) => Promise<RunningValidator>

/** The messages between a validator that is a child process and its parent. */
export type ParentMessage = 'reload' | 'stop'
export type ChildMessage = { readonly report: ReadyReport } | { readonly failure: CommandFailure }

export function encodeRequest({ keys, ...options }: StartRequest): Uint8Array {
  return Buffer.concat([Buffer.from(`${TAG}${JSON.stringify(options)}\n`), keys])
}

/** Reads the request, and closes its pipe. Returns undefined if no command has started this process. */
export function readRequest(): StartRequest | undefined {
  const [, writer, descriptor] = /^(\d+):(\d+)$/.exec(process.env[PIPE_VARIABLE] ?? '') ?? []
  delete process.env[PIPE_VARIABLE]
  if (Number(writer) !== (process.send ? process.ppid : process.pid)) return undefined

  const fd = Number(descriptor)
  const bytes = readFileSync(fd)
  if (fd !== 0) closeSync(fd)

  if (bytes.toString('latin1', 0, TAG.length) !== TAG)
    throw new NodeError('failed', 'psephos was replaced by another release during the start: start it again')
  const end = bytes.indexOf('\n', TAG.length)
  return { ...JSON.parse(bytes.toString('utf8', TAG.length, end)), keys: bytes.subarray(end + 1) }
}

/** Returns the lines that `psephos start` prints. `columns` is undefined if they go to no terminal. */
export function listReadyLines(report: ReadyReport, columns: number | undefined): readonly string[] {
  const { name, addresses, pagesUrl, httpUrl } = report
  if (columns === undefined) return [`${name} is ready: ${addresses.join(' ')}`]

  const served = [
    ['pages', pagesUrl],
    ['dashboard', httpUrl && `${httpUrl}/`],
    ['metrics', httpUrl && `${httpUrl}/metrics`],
    ...addresses.map((address) => ['peers', address]),
  ]
  return [
    // For a person, "ready" means what /readyz means. The log says when that holds.
    ...wrapLine(`${name} has started. Ctrl+C stops it.`, columns),
    ...served.flatMap(([what = '', url]) => (url ? [`  ${what.padEnd(9)}  ${url}`] : [])),
  ]
}

/** Returns the fields that `psephos start --json` prints. */
export function toReadyJson({ name, network, addresses, closedPorts }: ReadyReport): object {
  return { ready: true, name, network, pid: process.pid, addresses, closedPorts }
}
