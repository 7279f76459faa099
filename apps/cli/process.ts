/** Runs the command line with this process's arguments, streams and signals. */
import { isatty } from 'node:tty'
import { createScreen } from './operating/screen.ts'
import { runCommandLine } from './run.ts'
import { createTerminal } from './terminal.ts'

/** How long a daemon that has ended waits for the reader of its output. */
const DAEMON_OUTPUT_MS = 2000

/** Whether the command has asked for SIGHUP. Its output is then a log, which must not stop or hold it. */
let isDaemon = false
let stop: AbortController | undefined
/**
 * Returns an abort signal that fires at the first SIGINT or SIGTERM. A second SIGINT or SIGTERM ends the
 * process at once.
 */
function signal(): AbortSignal {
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
function onHangUp(act: () => void): void {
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

/** Runs the command that this process was started with, and then ends the process. */
export async function runProcess(version: string): Promise<void> {
  /**
   * Rejects with the first uncaught exception or unhandled rejection. The command then ends and the error is
   * printed.
   */
  const uncaught = new Promise<never>((_resolve, reject) => {
    process.on('uncaughtException', reject)
  })
  uncaught.catch(() => undefined)

  // Ignore EPIPE, so that the command ends normally when its output is piped to a program that stops reading
  // early, such as `head`.
  const { stdout, stderr } = process
  for (const stream of [stdout, stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE' && !isDaemon) throw error
    })
  }

  const exitCode = await runCommandLine(process.argv.slice(2), {
    stdout,
    stderr,
    // Open `process.stdin` only when a command reads it. Opening takes some milliseconds, and most commands
    // do not need it.
    stdin: { [Symbol.asyncIterator]: () => process.stdin[Symbol.asyncIterator]() },
    // Prompts go to stderr, because another program may be reading stdout. So prompting is possible only if
    // both stdin and stderr are terminals.
    terminal: isatty(0) && stderr.isTTY ? createTerminal(process.stdin, stderr) : undefined,
    screen: isatty(0) && stdout.isTTY ? createScreen(process.stdin, stdout) : undefined,
    hasColours: !process.env.NO_COLOR && process.env.TERM !== 'dumb',
    canEraseLines: process.env.TERM !== 'dumb',
    // An empty variable counts as unset.
    defaultHome: process.env.PSEPHOS_HOME || undefined,
    signal,
    onHangUp,
    uncaught,
    self: [process.execPath, ...process.execArgv, process.argv[1] ?? ''],
    version,
  })

  // Exit after all output is written. Exit explicitly, because an open socket or timer could keep the process
  // alive.
  stdout.write('', () => stderr.write('', () => process.exit(exitCode)))
  if (isDaemon) setTimeout(() => process.exit(exitCode), DAEMON_OUTPUT_MS)
}
