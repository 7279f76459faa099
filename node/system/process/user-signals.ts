/**
 * Makes SIGUSR1 and SIGUSR2 harmless. Tools such as logrotate send them to many daemons. By default, SIGUSR2 ends
 * Node.js, and SIGUSR1 opens its debugger, through which every user of the machine could read the keys.
 *
 * The option `--disable-sigusr1` does half of this. The validator has it, but commands start without options.
 */

const DEBUGGER_OPTION = /--inspect(?:-brk|-wait)?(?![\w-])/

export function ignoreUserSignals(): void {
  for (const name of ['SIGUSR1', 'SIGUSR2'] as const) process.on(name, () => {})
}

/** Closes a debugger that SIGUSR1 has opened before the program's first line, unless an option asks for one. */
export async function closeUnwantedDebugger(): Promise<void> {
  // Node.js opens it once more when the event loop next polls, which is certain after two turns.
  for (const _ of [1, 2]) await new Promise(setImmediate)

  const options = [...process.execArgv, process.env.NODE_OPTIONS].join(' ')
  if (process.features.inspector && !DEBUGGER_OPTION.test(options))
    process.getBuiltinModule('node:inspector').close()
}
