/**
 * Starts the threads of `psephos audit FILE` before the command line is loaded. They then load their code
 * beside it, and before the kernel changes V8's flags, after which that would take twice as long. If the
 * guess at the arguments is wrong, the audit starts other threads.
 */
import { statSync } from 'node:fs'
import { type AuditThreads, DEFAULT_THREADS, startAuditThreads } from '../../office/audit/audit-threads.ts'

/**
 * `args` are those after `audit`. Undefined if they do not begin with a file, or ask for fewer or more
 * threads than there are cores. Never throws.
 */
export function startEarly(args: readonly string[]): AuditThreads | undefined {
  const option = args.findIndex((arg) => arg.startsWith('--threads'))
  if (option >= 0 && args[option + 1] !== String(DEFAULT_THREADS)) return undefined
  try {
    return startAuditThreads(statSync(args[0] ?? '').size, DEFAULT_THREADS, true)
  } catch {
    // The command says what is wrong with the file.
    return undefined
  }
}
