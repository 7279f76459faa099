/** `psephos status`: shows a node's report about itself. Nothing in the report is certified. */
import { join } from 'node:path'
import { isWebAddress, type Transport } from '../../../network/index.ts'
import { readHome } from '../../../node/home/home.ts'
import { OfficeError } from '../../office/error.ts'
import { type NetworkOptions, networkOf, withClient } from '../../office/network.ts'
import { risksOf } from '../../office/risks.ts'
import type { Context } from '../context.ts'
import { askReport, type Report } from './report.ts'
import { reportText } from './report-text.ts'

/**
 * Prints the report of the home's own node, or of a peer from `--peer`. If the home has no listen address,
 * like a trustee's home, prints the report of another node of the network.
 */
export async function runStatus(options: NetworkOptions, context: Context): Promise<void> {
  const report = await withNode(options, context, (ask) => ask())
  context.say(reportText(report))
  context.end({ ok: true, ...report, risks: risksOf(report.protocol.version) })
}

/**
 * Runs `use` with a function that fetches a new report at each call. That function reuses the connection if
 * possible.
 */
export async function withNode<T>(
  options: NetworkOptions,
  context: Context,
  use: (ask: () => Promise<Report>) => Promise<T>,
): Promise<T> {
  const { trust, peers, ownPeers } = await networkOf(options, context)
  const own = ownPeers.length > 0 && options.peer === undefined
  if (!own && options.home !== undefined && options.peer === undefined) await requireNoNode(options.home)
  const asked = own ? ownPeers : peers
  return withClient(trust, asked, context, ({ transport }) =>
    use(() => firstReport(transport, asked, own ? options.home : undefined)),
  )
}

/**
 * Fails if the home's node listens on an address that its settings do not reveal, such as a random port.
 * Without this check, the command would show another node's report as if it were this node's.
 */
async function requireNoNode(home: string): Promise<void> {
  const { listen } = (await readHome(home)).settings
  if (listen.length > 0)
    throw new OfficeError(
      'no-peer',
      `this command cannot find the address of the node of ${home} in its settings (listen: ` +
        `${listen.join(', ')}); give the TCP address that the node printed when it was ready with --peer, ` +
        'or set a fixed port in node.yaml',
    )
}

/** Returns the report of the first node that answers. `home` is set if only that home's node is asked. */
async function firstReport(
  transport: Transport,
  addresses: readonly string[],
  home: string | undefined,
): Promise<Report> {
  const reasons: string[] = []
  for (const address of addresses) {
    try {
      if (isWebAddress(address))
        throw new Error(`${address}: a node shows its status only at its multiaddr, which ends in /p2p/PEER`)
      const peer = await transport.dial(address)
      return await askReport(transport, peer)
    } catch (error) {
      reasons.push(error instanceof Error ? error.message : 'no answer')
    }
  }
  const why = reasons.join('; ') || 'no address is known'
  if (home === undefined) throw new OfficeError('no-peer', `no node answers: ${why}`)
  throw new OfficeError(
    'no-peer',
    `the node of ${home} does not answer: ${why}. ` +
      `The last line of its log says why it stopped; psephos start --home ${home} starts it. ` +
      `What the others see: psephos status --genesis ${join(home, 'genesis.json')}`,
  )
}
