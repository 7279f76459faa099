/** Connects a run of the command line to this process. */
import { isatty } from 'node:tty'
import { createScreen } from './operating/screen.ts'
import { runCommandLine } from './run.ts'
import { createTerminal } from './terminal.ts'

let stop: AbortController | undefined
/** Returns a signal that the first SIGINT or SIGTERM aborts. A second one ends the process at once. */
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
 * Calls `act` at each SIGHUP, which asks a daemon to reload its settings. If the terminal was closed, SIGHUP
 * ends the process, which is its default effect.
 */
function onHangUp(act: () => void): void {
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

/** Runs the command line of this process, and ends it. */
export async function runProcess(version: string): Promise<void> {
  /** Rejects with the first uncaught error or rejection. The run then ends and prints the error. */
  const uncaught = new Promise<never>((_resolve, reject) => {
    process.on('uncaughtException', reject)
  })
  uncaught.catch(() => undefined)
  // A reader that closes the pipe (`psephos audit x | head`) is not an error. The command ends normally.
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error
    })
  }
  const exitCode = await runCommandLine(process.argv.slice(2), {
    stdout: process.stdout,
    stderr: process.stderr,
    // Create the stream only when needed: that takes some milliseconds, and most commands do not read it.
    stdin: { [Symbol.asyncIterator]: () => process.stdin[Symbol.asyncIterator]() },
    // The question goes to stderr, because a program may read stdout. So both stdin and stderr must be
    // terminals.
    ...(isatty(0) && process.stderr.isTTY ? { terminal: createTerminal(process.stdin, process.stderr) } : {}),
    ...(isatty(0) && process.stdout.isTTY ? { screen: createScreen(process.stdin, process.stdout) } : {}),
    ...(process.stdout.isTTY ? { columns: process.stdout.columns } : {}),
    signal,
    onHangUp,
    uncaught,
    self: [process.execPath, ...process.execArgv, process.argv[1] ?? ''],
    version,
  })
  // Exit only after all output is written, and even if something is still open.
  process.stdout.write('', () => process.stderr.write('', () => process.exit(exitCode)))
}
