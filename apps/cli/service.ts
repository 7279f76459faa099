/** Fits commands to the service that runs a node: its user, its unit, and systemd's wait for the start. */
import { adviseStopping } from '../../node/home/advice.ts'
import { detectStartStopCommands, isSystemdUnitEnabled } from '../../node/home/service.ts'
import { runNotifying } from '../../node/system/process/systemd.ts'
import { hasSystemd } from '../../node/system/time/machine-time.ts'
import type { Invocation } from './command.ts'
import type { CommandContext } from './context.ts'
import { asHomeOwner, findOtherOwner } from './operating/owner.ts'
import { startUnit } from './setup/systemd.ts'

/** With one of these options, `start` does something else than the unit. */
const OWN_RUN = ['observe', 'replay', 'logLevel', 'stopWithStdin', 'peer', 'genesis']

/** Runs a daemon, or another command that writes into a home. */
export async function runInHome(
  name: string,
  invocation: Invocation,
  context: CommandContext,
): Promise<void> {
  await runNotifying(context.signal, (signal, notify) => {
    const end = (result: object): void => {
      context.end(result)
      if ('ready' in result) notify()
    }
    return runAsOwner(name, invocation, { ...context, signal, end })
  })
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
    adviseStopping(error, home)
    throw error
  }
}
