/**
 * `psephos status`: shows a node's status report and the operator's tasks. The report is the node's own
 * claim: none of it comes with a proof.
 *
 * Scripts run this command often, so it loads the client and libp2p only if the node's own HTTP server does
 * not give the report. That server does not prove who it is, so `--can-stop` never relies on it.
 */

import { get, type IncomingMessage } from 'node:http'
import { toHex } from '../../../core/base/bytes.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { peerName } from '../../../node/chain/validators/validator-peers.ts'
import { loadCheckpointRoot } from '../../../node/home/checkpoint.ts'
import { type PublicHome, readHome } from '../../../node/home/home.ts'
import { loadHomeFacts } from '../../../node/monitoring/health/home-facts.ts'
import {
  isOwnReport,
  listOperatorTasks,
  type OperatorTask,
} from '../../../node/monitoring/health/operator-tasks.ts'
import { tellStory } from '../../../node/monitoring/health/story.ts'
import { parseListenAddress } from '../../../node/system/listen-address.ts'
import type { Confinement } from '../../../node/system/sandbox/confinement.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import type { CommandContext } from '../context.ts'
import { arePeersNamed } from '../peer-names.ts'
import { sayAdvice } from '../say-advice.ts'
import type { NamedReport } from './ask-node.ts'
import { receiveReport, type StatusReport } from './report.ts'
import { reportText, taskLines } from './report-text.ts'
import { reportView } from './report-view.ts'

/** How long the node's HTTP server may take, before the command asks over libp2p. */
const HTTP_TIMEOUT_MS = 2000

/**
 * Prints the status report of the node given by `--peer`, or else of the node that runs in `--home`. Some
 * homes, such as a trustee's, have no listen address. In that case, another node in the network is asked.
 */
export async function runStatus(
  options: ConnectionOptions & { readonly canStop?: boolean },
  context: CommandContext,
): Promise<void> {
  if (options.canStop) return (await import('./can-stop.ts')).runCanStop(options, context)

  const isTerminal = context.isForPerson && !context.isJson
  const home = await readHomeIfSound(options)
  const fetch = async (): Promise<NamedReport> => {
    const isOwn = home !== undefined && (options.peer ?? options.genesis ?? options.checkpoint) === undefined
    const report = isOwn ? await fetchOverHttp(home).catch(ignoreError) : undefined
    const validators = home?.genesis.validators ?? []
    if (report && (!isTerminal || arePeersNamed(validators, report.peers))) return { report, validators }
    return (await import('./ask-node.ts')).fetchNamedReport(options, context, isTerminal)
  }
  const { report, validators } = await fetch().catch(async (error: unknown) => {
    const lines = taskLines((await consultHome(undefined, home)).tasks)
    if (lines.length > 0) sayAdvice(context, ...lines)
    throw error
  })

  const { tasks, webServer } = await consultHome(report, home)
  const nameOf = (peer: string): string => peerName(validators, peer)
  if (isTerminal) sayAdvice(context, ...reportView(report, tasks, nameOf, webServer))
  else context.say(reportText(report, tasks, webServer))
  context.end({ ...report, webServer, tasks, story: tellStory(report, tasks) })
}

/**
 * Fetches the report from `httpListen`, if that needs no token. Returns undefined if another node answers
 * there, and rejects if none does.
 */
async function fetchOverHttp(home: PublicHome): Promise<StatusReport | undefined> {
  const { httpListen = '', httpTokenFile } = home.settings
  const address = parseListenAddress(httpListen)
  if (address === undefined || httpTokenFile !== undefined) return undefined
  // A damaged checkpoint is an error of the command, which the other way reports.
  await loadCheckpointRoot(home.directory, home)

  const { host, port } = address
  const request = { host, port, path: '/status', agent: false, signal: AbortSignal.timeout(HTTP_TIMEOUT_MS) }
  const report = await receiveReport(
    await new Promise<IncomingMessage>((resolve, reject) => get(request, resolve).on('error', reject)),
  )
  return report.peerId === home.peerId && report.networkId === toHex(home.networkId) ? report : undefined
}

/** Lists the tasks that follow from a report, and from the files in `--home` if that is a readable home. */
export async function loadTasks(
  report: StatusReport | undefined,
  options: Pick<ConnectionOptions, 'home'>,
): Promise<readonly OperatorTask[]> {
  return (await consultHome(report, await readHomeIfSound(options))).tasks
}

/** Lists the tasks. If the report is of the home's own node, also says whether its web server is confined. */
export async function consultHome(
  report: StatusReport | undefined,
  home: PublicHome | undefined,
): Promise<{ readonly tasks: readonly OperatorTask[]; readonly webServer: Confinement | undefined }> {
  const facts = home && (await loadHomeFacts(home))
  const webServer = facts && report && isOwnReport(facts, report) ? facts.confinement : undefined
  return { tasks: listOperatorTasks(report, facts, Date.now()), webServer }
}

async function readHomeIfSound({ home }: Pick<ConnectionOptions, 'home'>): Promise<PublicHome | undefined> {
  return home === undefined ? undefined : readHome(home).catch(ignoreError)
}
