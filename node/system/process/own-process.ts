/** Handles the signals, the uncaught errors and the end of this process. */
import { isatty } from 'node:tty'

/** How long a daemon waits for the reader of its output. */
const DAEMON_OUTPUT_MS = 2000

/** Whether the program has asked for SIGHUP. Its output is then a log, which must not stop or hold it. */
let isDaemon = false
let stop: AbortController | undefined

/**
 * Returns an abort signal that fires at the first SIGINT or SIGTERM. A second SIGINT or SIGTERM ends the
 * process at once.
 */
export function listenForStop(): AbortSignal {
  if (stop === undefined) {
    const controller = new AbortController()
    stop = controller
    for (const name of ['SIGINT', 'SIGTERM'] as const) {
      process.on(name, () => {
        if (controller.signal.aborted) process.exit(1)
        controller.abort()
      })
    }
  }
  return stop.signal
}

/**
 * Calls `act` at each SIGHUP, which asks a daemon to reload its settings. If the SIGHUP comes from a closed
 * terminal, the process ends instead, as it would without a handler.
 */
export function onHangUp(act: () => void): void {
  isDaemon = true
  const terminals = [0, 1, 2].filter(isatty)
  const listen = (): void => {
    if (terminals.every(isatty)) act()
    else {
      process.off('SIGHUP', listen)
      process.kill(process.pid, 'SIGHUP')
    }
  }
  process.on('SIGHUP', listen)
}

/** Returns an abort signal that fires when the input ends or breaks. Drops what it reads. */
export function listenForEnd(input: AsyncIterator<unknown>): AbortSignal {
  const ended = new AbortController()
  const drain = async (): Promise<void> => {
    while (!(await input.next()).done);
  }
  const abort = (): void => ended.abort()
  drain().then(abort, abort)
  return ended.signal
}

/** Returns a promise that rejects with the first uncaught exception or unhandled rejection. */
export function catchUncaught(): Promise<never> {
  const uncaught = new Promise<never>((_resolve, reject) => {
    process.on('uncaughtException', reject)
  })
  uncaught.catch(() => undefined)

  // Ignore EPIPE, so that a command ends normally when its output is piped to a program that stops reading
  // early, such as `head`.
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE' && !isDaemon) throw error
    })
  }
  return uncaught
}

/** Waits until all output is written. A daemon does not wait long. */
export function flushOutput(isHurried: boolean = isDaemon): Promise<unknown> {
  return new Promise((resolve) => {
    process.stdout.write('', () => process.stderr.write('', resolve))
    if (isHurried) setTimeout(resolve, DAEMON_OUTPUT_MS).unref()
  })
}
