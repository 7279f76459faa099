/** Asks a node for its status report over libp2p, as a peer does. */

import { join } from 'node:path'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { shell } from '../../../core/base/shell.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { isWebAddress } from '../../../network/http/requests.ts'
import { readHome } from '../../../node/home/home.ts'
import { detectStartStopCommands } from '../../../node/home/service.ts'
import { OfficeError } from '../../office/base/error.ts'
import { type ConnectionOptions, withClient } from '../../office/network/connection.ts'
import { loadLibp2pNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { arePeersNamed } from '../peer-names.ts'
import { fetchReport, type StatusReport } from './report.ts'

/** A report, and the validators that give its peers their names. */
export interface NamedReport {
  readonly report: StatusReport
  readonly validators: TrustRoot['genesis']['validators']
}

/** Fetches a report. Reads the chain only if `needsNames` is set, and the genesis file lacks a peer's name. */
export function fetchNamedReport(
  options: ConnectionOptions,
  context: CommandContext,
  needsNames: boolean,
): Promise<NamedReport> {
  return withNode(options, context, async (ask, { genesis }, client) => {
    const report = await ask()
    const read =
      needsNames && !arePeersNamed(genesis.validators, report.peers)
        ? await asResult(client.genesis())
        : undefined
    return { report, validators: (read?.ok ? read.value.next : genesis).validators }
  })
}

/**
 * Calls `use` with a function `ask`. Each call to `ask` fetches a fresh report, over the same connection if
 * possible.
 */
export async function withNode<T>(
  options: ConnectionOptions,
  context: CommandContext,
  use: (
    ask: (fetch?: typeof fetchReport) => Promise<StatusReport>,
    trust: TrustRoot,
    client: Client,
  ) => Promise<T>,
): Promise<T> {
  const { trust, peers, ownPeers } = await loadLibp2pNetwork(options, context)
  const { home } = options
  const isOwnNode = ownPeers.length > 0 && options.peer === undefined
  // The settings may not reveal the node's address, for example because its port is random. Without this check,
  // the command would show another node's report as if it were this node's.
  if (!isOwnNode && home !== undefined && options.peer === undefined) {
    const { listen } = (await readHome(home)).settings
    if (listen.length > 0)
      throw new OfficeError(
        'no-peer',
        `this command cannot find the address of the node of ${home} in its settings (listen: ` +
          `${listen.join(', ')}); give the TCP address that the node printed when it was ready with --peer, ` +
          'or set a fixed port in node.yaml',
      )
  }

  const asked = isOwnNode ? ownPeers : peers
  return withClient(trust, asked, context, ({ transport, client }) => {
    const ask = async (fetch = fetchReport): Promise<StatusReport> => {
      const reasons: string[] = []
      for (const address of asked)
        try {
          if (isWebAddress(address))
            throw new Error(
              `${address}: a node shows its status only at its multiaddr, which ends in /p2p/PEER`,
            )
          return await fetch(transport, await transport.dial(address))
        } catch (error) {
          reasons.push(reasonOf(error))
        }
      throw new OfficeError('no-peer', explainSilence(reasons, isOwnNode ? home : undefined, context))
    }
    return use(ask, trust, client)
  })
}

/** Says why no node has answered. `home` is set only if the command has asked the node of that home. */
function explainSilence(
  reasons: readonly string[],
  home: string | undefined,
  context: CommandContext,
): string {
  const why = reasons.join('; ') || 'no address is known'
  if (home === undefined) return `no node answers: ${why}`
  const others = shell`What the others see: psephos status --genesis ${join(home, 'genesis.json')}`
  // The system refuses a connection to a stopped node at once, but accepts one for a frozen node.
  if (reasons.some((reason) => reason.includes('in time')))
    return (
      `the node of ${home} runs, but does not answer: ${why}. It may be overloaded or suspended. ` +
      `Try again, and restart it if it stays silent. ${others}`
    )

  const start = `To start it: ${detectStartStopCommands(home).start}`
  const isBrief = context.columns('stderr') !== undefined && !context.isJson
  if (isBrief && reasons.every((reason) => reason.includes('the port is closed')))
    return `the node of ${home} is not running. ${start}`
  return `the node of ${home} does not answer: ${why}. ${others}; the last line of the log says why it stopped. ${start}`
}
