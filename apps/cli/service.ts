/** Fits commands to the service that runs a node: its user, its unit, and systemd's wait for the start. */
import { execFile } from 'node:child_process'
import { hasUnit, serviceCommands } from '../../node/home/index.ts'
import { NodeError } from '../../node/system/index.ts'
import type { Invocation } from './command.ts'
import type { CommandContext } from './context.ts'
import { asHomeOwner, otherOwner } from './operating/owner.ts'
import { hasSystemd, startUnit } from './setup/systemd.ts'

/** With one of these options, `start` does something else than the unit. */
const OWN_RUN = ['observe', 'logLevel', 'stopWithStdin', 'peer', 'genesis']

/** Runs a daemon, or another command that writes into a home. */
export async function runInHome(
  name: string,
  { command, run }: Invocation,
  given: CommandContext,
): Promise<void> {
  const options = command.opts()
  const context = notifying(given)
  const home: string | undefined = options.home
  if (home === undefined) return run(context)
  const isUsualStart = name === 'psephos start' && OWN_RUN.every((option) => options[option] === undefined)
  if (
    isUsualStart &&
    !process.env.NOTIFY_SOCKET &&
    hasSystemd() &&
    hasUnit(home) &&
    (await otherOwner(home))
  ) {
    await startUnit(home, false)
    context.say(`The node runs as a service. To stop it: ${serviceCommands(home).stop}`)
    return context.end({ ok: true, ready: true, service: true })
  }
  try {
    await asHomeOwner({ ...options, home }, command.args, () => run(context))
  } catch (error) {
    const { stop } = serviceCommands(home)
    if (error instanceof NodeError && error.code === 'home-in-use' && stop !== undefined)
      error.message += `. To stop the node: ${stop}`
    throw error
  }
}

/** Passes a daemon's word that it is ready on to systemd. Node.js has no sockets of the needed kind. */
function notifying(context: CommandContext): CommandContext {
  if (!process.env.NOTIFY_SOCKET) return context
  return {
    ...context,
    end: (result) => {
      context.end(result)
      if ('ready' in result)
        execFile('systemd-notify', ['--ready'], (error) => {
          if (error) context.warn(`systemd may not know that the daemon is ready: ${error.message}`)
        })
    },
  }
}
