/** `psephos status --can-stop`: succeeds only if the node says that nothing needs it now. */
import { readHome } from '../../../node/home/home.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import type { CommandContext } from '../context.ts'
import { withNode } from './ask-node.ts'
import { fetchCheckedReport } from './report.ts'

export async function runCanStop(options: ConnectionOptions, context: CommandContext): Promise<void> {
  const { home, peer } = options
  // With other options, any node of the network could answer.
  const isOneNode = peer
    ? peer.length === 1
    : home !== undefined && (await readHome(home)).settings.listen.length > 0
  if (!isOneNode)
    throw usageError(
      '--can-stop is about one node: give its home with --home, or its address with one --peer',
    )

  const { name, tolerance } = await withNode(options, context, (ask) => ask(fetchCheckedReport))
  if (tolerance.stopHarms.length > 0) {
    const reasons = [...tolerance.stopHarms, ...tolerance.weakPoints, ...tolerance.unknowns]
    throw new OfficeError('node-needed', oneLine(`do not stop ${name} now. ${reasons.join(' ')}`))
  }

  context.say(`${oneLine(name)} can be stopped now.`)
  context.end({ name, tolerance })
}
