/**
 * `psephos status`: shows a node's status report and the operator's tasks. The report is the node's own
 * claim: none of it comes with a proof.
 */

import { join } from 'node:path'
import { asResult, type Client, type TrustRoot } from '../../../client/index.ts'
import { shell } from '../../../core/base/index.ts'
import { isWebAddress, type Transport } from '../../../network/index.ts'
import { detectStartStopCommands, readHome } from '../../../node/home/index.ts'
import { listOperatorTasks, loadHomeFacts, type OperatorTask } from '../../../node/monitoring/index.ts'
import { risksOf } from '../../office/diagnostics/protocol-risks.ts'
import { OfficeError } from '../../office/error.ts'
import { type ConnectionOptions, withClient } from '../../office/network/connection.ts'
import { networkOf } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { peerName } from '../peer-names.ts'
import { sayAdvice } from '../say-advice.ts'
import { answerCanStop, requireOneNode } from './can-stop.ts'
import { fetchCheckedReport, fetchReport, type StatusReport } from './report.ts'
import { reportText, taskLines } from './report-text.ts'
import { reportView } from './report-view.ts'

/**
 * Prints the status report of the node given by `--peer`, or else of the node that runs in `--home`. Some
 * homes, such as a trustee's, have no listen address. In that case, another node in the network is asked.
 */
export async function runStatus(
  options: ConnectionOptions & { readonly canStop?: boolean },
  context: CommandContext,
): Promise<void> {
  if (options.canStop) {
    await requireOneNode(options)
    return answerCanStop(await withNode(options, context, (ask) => ask(fetchCheckedReport)), context)
  }

  const isTerminal = context.columns('stdout') !== undefined && !context.isJson
  const { report, validators } = await withNode(options, context, async (ask, trust, client) => {
    const report = await ask()
    return { report, validators: isTerminal ? await validatorsFor(report, trust, client) : [] }
  }).catch(async (error: unknown) => {
    const lines = taskLines(await loadTasks(undefined, options))
    if (lines.length > 0) sayAdvice(context, ...lines)
    throw error
  })
  const tasks = await loadTasks(report, options)
  if (isTerminal) sayAdvice(context, ...reportView(report, tasks, (peer) => peerName(validators, peer)))
  else context.say(reportText(report, tasks))
  context.end({ ok: true, ...report, tasks, risks: risksOf(report.protocol.version) })
}

/** Returns the validators that name a report's peers. Reads the chain only if the genesis file lacks one. */
async function validatorsFor(
  report: StatusReport,
  { genesis }: TrustRoot,
  client: Client,
): Promise<TrustRoot['genesis']['validators']> {
  if (report.peers.every(({ id }) => peerName(genesis.validators, id) !== id)) return genesis.validators
  const read = await asResult(client.genesis())
  return (read.ok ? read.value.next : genesis).validators
}

/** Lists the tasks that follow from a report, and from the files in `--home` if that is a readable home. */
export async function loadTasks(
  report: StatusReport | undefined,
  { home }: Pick<ConnectionOptions, 'home'>,
): Promise<readonly OperatorTask[]> {
  const facts = home === undefined ? undefined : await readHome(home).then(loadHomeFacts, () => undefined)
  return listOperatorTasks(report, facts, Date.now())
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
  const { trust, peers, ownPeers } = await networkOf(options, context)
  const own = ownPeers.length > 0 && options.peer === undefined
  if (!own && options.home !== undefined && options.peer === undefined) await requireNoNode(options.home)
  const asked = own ? ownPeers : peers
  const isBrief = context.columns('stderr') !== undefined && !context.isJson
  return withClient(trust, asked, context, ({ transport, client }) =>
    use(
      (fetch = fetchReport) => firstReport(fetch, transport, asked, own ? options.home : undefined, isBrief),
      trust,
      client,
    ),
  )
}

/**
 * Fails if the home has listen addresses. It is called when the settings do not reveal the node's actual
 * address, for example because the port is random. Without this check, the command would show another node's
 * report as if it were this node's.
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

/**
 * Returns the report of the first node that answers. `home` is set only when `addresses` belong to the node
 * in that home directory.
 */
async function firstReport(
  fetch: typeof fetchReport,
  transport: Transport,
  addresses: readonly string[],
  home: string | undefined,
  isBrief: boolean,
): Promise<StatusReport> {
  const reasons: string[] = []
  for (const address of addresses) {
    try {
      if (isWebAddress(address))
        throw new Error(`${address}: a node shows its status only at its multiaddr, which ends in /p2p/PEER`)
      const peer = await transport.dial(address)
      return await fetch(transport, peer)
    } catch (error) {
      reasons.push(error instanceof Error ? error.message : 'no answer')
    }
  }
  const why = reasons.join('; ') || 'no address is known'
  if (home === undefined) throw new OfficeError('no-peer', `no node answers: ${why}`)
  const start = `To start it: ${detectStartStopCommands(home).start}`
  if (isBrief && reasons.every((reason) => reason.endsWith('nobody listens there')))
    throw new OfficeError('no-peer', `the node of ${home} is not running. ${start}`)
  throw new OfficeError(
    'no-peer',
    `the node of ${home} does not answer: ${why}. ` +
      shell`What the others see: psephos status --genesis ${join(home, 'genesis.json')}; ` +
      `the last line of the log says why it stopped. ${start}`,
  )
}
