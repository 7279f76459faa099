/**
 * Starts the threads of `psephos audit FILE` before the command line is loaded. So they load their code in
 * parallel, and before the kernel changes V8's flags, which would double the loading time. If this module
 * guesses the arguments wrong, the audit starts other threads.
 */
import { statSync } from 'node:fs'
import { type AuditThreads, DEFAULT_THREADS, startAuditThreads } from '../../office/audit/audit-threads.ts'

/**
 * Starts the threads. `args` are the arguments after `audit`. Undefined if they do not begin with a file, or
 * ask for another number of threads than the default. Never throws.
 */
export function startEarly(args: readonly string[]): AuditThreads | undefined {
  const option = args.findIndex((arg) => arg.startsWith('--threads'))
  if (option >= 0 && args[option + 1] !== String(DEFAULT_THREADS)) return undefined
  try {
    return startAuditThreads(statSync(args[0] ?? '').size, DEFAULT_THREADS, true)
  } catch {
    // The command itself reports the problem with the file.
    return undefined
  }
}
