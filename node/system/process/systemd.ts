/** Tells systemd that a daemon is ready. Node.js has no sockets of the needed kind, so a program does it. */
import { execFile } from 'node:child_process'
import { reasonOf } from '../../../core/base/text.ts'
import { NodeError } from '../error.ts'

/** Maximum number of attempts to notify systemd. Each fails if a busy systemd takes over 5 seconds. */
const MAX_ATTEMPTS = 6

/**
 * Runs a daemon, which calls `notify` when it is ready, and stops at its `signal`. If systemd waits for that word
 * and cannot be told, stops the daemon and rejects, because `systemctl start` would wait for ever.
 */
export async function runNotifying(
  signal: () => AbortSignal,
  run: (signal: () => AbortSignal, notify: () => void) => Promise<void>,
): Promise<void> {
  if (!process.env.NOTIFY_SOCKET) return run(signal, () => {})

  const failed = new AbortController()
  const notify = (attempt = 1): void => {
    execFile('systemd-notify', ['--ready'], (error) => {
      // When systemd stops the unit, it also ends this child.
      if (error === null || signal().aborted) return
      if (attempt < MAX_ATTEMPTS) notify(attempt + 1)
      else failed.abort(error)
    })
  }
  await run(() => AbortSignal.any([signal(), failed.signal]), notify)

  if (!failed.signal.aborted) return
  const { reason } = failed.signal
  const text = `systemd could not be told that the daemon is ready: ${reasonOf(reason)}; check systemd-notify`
  throw new NodeError('failed', text, reason)
}
