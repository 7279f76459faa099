/** Runs the command line with this process's arguments, streams and signals. */

import { isatty } from 'node:tty'
import { catchUncaught, flushOutput, listenForStop, onHangUp } from '../../node/system/process/own-process.ts'
import { allowsColours } from '../../node/system/terminal/text.ts'
import { createScreen } from './operating/screen.ts'
import { runCommandLine } from './run.ts'
import { createTerminal } from './terminal.ts'

/** Runs the command that this process was started with, and then ends the process. */
export async function runProcess(version: string): Promise<void> {
  const { stdout, stderr } = process
  const args = process.argv.slice(2)

  const exitCode = await runCommandLine(args, {
    stdout,
    stderr,
    // Open `process.stdin` only when a command reads it. Opening takes some milliseconds, and most commands
    // do not need it.
    stdin: { [Symbol.asyncIterator]: () => process.stdin[Symbol.asyncIterator]() },
    // Prompts go to stderr, because another program may be reading stdout. So prompting is possible only if
    // both stdin and stderr are terminals.
    terminal: isatty(0) && stderr.isTTY ? createTerminal(process.stdin, stderr) : undefined,
    screen: isatty(0) && stdout.isTTY ? createScreen(process.stdin, stdout) : undefined,
    hasColours: allowsColours(),
    canEraseLines: process.env.TERM !== 'dumb',
    // An empty variable counts as unset.
    defaultHome: process.env.PSEPHOS_HOME || undefined,
    signal: listenForStop,
    onHangUp,
    uncaught: catchUncaught(),
    startValidator: async ({ command, ...request }, signal) => {
      const { launchValidator } = await import('../../node/launch/launch.ts')
      return launchValidator(
        { ...request, command: { ...command, isDebug: args.includes('--debug') } },
        signal,
      )
    },
    self: [process.execPath, ...process.execArgv, process.argv[1] ?? ''],
    version,
  })

  // Exit explicitly, because an open socket or timer could keep the process alive.
  await flushOutput()
  process.exit(exitCode)
}
