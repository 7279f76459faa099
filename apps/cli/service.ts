/** Fits commands to the service that runs a node: its user, its unit, and systemd's wait for the start. */
import { execFile } from 'node:child_process'
import { reasonOf } from '../../core/base/index.ts'
import { detectStartStopCommands, isSystemdUnitEnabled, KEYS_LOCKED } from '../../node/home/index.ts'
import { hasSystemd, NodeError } from '../../node/system/index.ts'
import type { Invocation } from './command.ts'
import type { CommandContext } from './context.ts'
import { NOTIFY_ATTEMPTS_MAX } from './limits.ts'
import { asHomeOwner, findOtherOwner } from './operating/owner.ts'
import { startUnit } from './setup/systemd.ts'

/** With one of these options, `start` does something else than the unit. */
const OWN_RUN = ['observe', 'logLevel', 'stopWithStdin', 'peer', 'genesis']

/** Runs a daemon, or another command that writes into a home. */
export async function runInHome(
  name: string,
  invocation: Invocation,
  context: CommandContext,
): Promise<void> {
  const run = (given: CommandContext): Promise<void> => runAsOwner(name, invocation, given)
  return process.env.NOTIFY_SOCKET ? runNotifying(context, run) : run(context)
}

async function runAsOwner(
  name: string,
  { command, run }: Invocation,
  context: CommandContext,
): Promise<void> {
  const options = command.opts()
  const home: string | undefined = options.home
  if (home === undefined) return run(context)

  const isUsualStart = name === 'psephos start' && OWN_RUN.every((option) => options[option] === undefined)
  if (
    isUsualStart &&
    !process.env.NOTIFY_SOCKET &&
    hasSystemd() &&
    isSystemdUnitEnabled(home) &&
    (await findOtherOwner(home))
  ) {
    await startUnit(home, false)
    context.say(`The node runs as a service. To stop it: ${detectStartStopCommands(home).stop}`)
    return context.end({ ready: true, service: true })
  }

  try {
    await asHomeOwner(home, () => run(context), options, command.args)
  } catch (error) {
    const { stop } = detectStartStopCommands(home)
    const isInUse = error instanceof NodeError && error.code === 'home-in-use'
    if (isInUse && stop !== undefined && !error.message.startsWith(KEYS_LOCKED))
      error.message += `. To stop the node: ${stop}`
    throw error
  }
}

/**
 * Runs a daemon, and passes its word that it is ready on to systemd. Node.js has no sockets of the needed
 * kind. If that fails, stops the daemon and rejects, because `systemctl start` would wait for ever.
 */
async function runNotifying(
  context: CommandContext,
  run: (context: CommandContext) => Promise<void>,
): Promise<void> {
  const failed = new AbortController()
  const notify = (attempt: number): void => {
    execFile('systemd-notify', ['--ready'], (error) => {
      // When systemd stops the unit, it also ends this child.
      if (error === null || context.signal().aborted) return
      if (attempt < NOTIFY_ATTEMPTS_MAX) notify(attempt + 1)
      else failed.abort(error)
    })
  }

  await run({
    ...context,
    signal: () => AbortSignal.any([context.signal(), failed.signal]),
    end: (result) => {
      context.end(result)
      if ('ready' in result) notify(1)
    },
  })

  if (!failed.signal.aborted) return
  const { reason } = failed.signal
  const text = `systemd could not be told that the daemon is ready: ${reasonOf(reason)}; check systemd-notify`
  throw new NodeError('failed', text, reason)
}
