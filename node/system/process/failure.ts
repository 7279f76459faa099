/** Converts any error into a one-line message, an error code and an exit code. */

import { reasonOf } from '../../../core/base/text.ts'
import { hasStableCode } from '../error.ts'

/**
 * The exit code of a failed command:
 * - 1: the request was refused, or a check failed.
 * - 2: the command was used incorrectly.
 * - 75 (EX_TEMPFAIL): a daemon stopped, and a restart may help.
 */
export type ExitCode = 1 | 2 | 75

export interface CommandFailure {
  readonly code: string
  /** The message, in one line. */
  readonly detail: string
  readonly exitCode: ExitCode
}

/**
 * The errors that restarting a daemon may fix. The daemon then exits with 75, which tells a supervisor to
 * restart it. After any other error, a person must act first.
 */
const TRANSIENT: ReadonlySet<string> = new Set([
  'storage-failed',
  'failed',
  'internal',
  // The following codes come from the storage and network layers. The daemon passes them on unchanged.
  'full',
  'closed',
  'unreachable',
  'timeout',
  'aborted',
  'stopped',
])

/** `text` replaces the error's own message. */
export function describeFailure(
  error: unknown,
  isDaemon: boolean,
  text: string = reasonOf(error),
): CommandFailure {
  const isKnown = hasStableCode(error)
  const code = isKnown ? error.code : 'internal'
  const detail = text.replace(/\s+/g, (blanks) => (/[\r\n]/.test(blanks) ? ' ' : blanks)).trim()
  // Under systemd no person sees the start fail, and the port may be free at the next one.
  const mayPass = TRANSIENT.has(code) || (code === 'address-in-use' && Boolean(process.env.NOTIFY_SOCKET))
  return {
    code,
    detail: isKnown
      ? detail
      : `${detail}; this is a defect of psephos: repeat the command with --debug, and report what it prints`,
    exitCode: isDaemon && mayPass ? 75 : code === 'usage' ? 2 : 1,
  }
}

/**
 * Describes an uncaught error in a daemon. The message includes the source location, because the error may be
 * hard to reproduce. The exit code asks the supervisor for a restart. If the cause is permanent, the
 * restarted daemon reports it.
 */
export function describeCrash(error: unknown): CommandFailure {
  const [frame = ''] = (error instanceof Error && /^ +at .*$/m.exec(error.stack ?? '')) || []
  const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error)
  const where = frame === '' ? '' : ` (${frame.trim()})`
  return {
    code: 'internal',
    detail: `${message}${where}; this is a defect of psephos: report this line. A restart may help`,
    exitCode: 75,
  }
}
