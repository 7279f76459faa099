/** `psephos doctor`: checks a node as voters and other nodes see it, and says what to do about each fault. */

import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { unique } from '../../../core/base/lists.ts'
import { requirePeerIdInAddress, selectDialableAddressesOfOnePeer } from '../../../network/peers/addresses.ts'
import { type PublicHome, readHome } from '../../../node/home/home.ts'
import { loadHomeNote } from '../../../node/home/notes.ts'
import { listRuntimeWarnings } from '../../../node/system/process/runtime-warnings.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { serverAddress } from '../../office/hosting/check.ts'
import { loadNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import type { StatusReport } from '../operating/report.ts'
import { consultHome } from '../operating/status.ts'
import { sayAdvice } from '../say-advice.ts'
import { checkChain } from './chain.ts'
import {
  completeResults,
  type DoctorResult,
  hasFinding,
  PORTS,
  resultMakers,
  resultsView,
} from './check-results.ts'
import { checkBackup, checkHomeFiles } from './files.ts'
import { checkPeer, findPublishedAddresses } from './peer.ts'
import { checkReach, isThisMachine, type Reachability } from './reach.ts'
import { checkSite } from './site.ts'
import { confinementResult, taskResults } from './tasks.ts'

interface DoctorOptions {
  readonly network?: string
  readonly home?: string
  readonly peer?: string
  readonly backup?: string
  readonly strict?: boolean
}

/** What the user has said about the node. */
interface Target {
  /** The address of its pages. Undefined if it serves none. */
  readonly address: string | undefined
  readonly home: PublicHome | undefined
  /** The expected network id, in hexadecimal. */
  readonly network: string | undefined
  /** Its multiaddrs, from `--peer` or from its settings. */
  readonly peers: readonly string[]
}

const NO_PAGES: Reachability = {
  findings: [
    resultMakers('name').notChecked('the node serves no pages', 'docs/guides/pages.md says how it can'),
  ],
  hosts: [],
  isOpen: false,
}

const BEHIND_PROXY: Awaited<ReturnType<typeof checkPeer>> = {
  findings: [
    PORTS.notChecked(
      'a proxy does not lead to its port for other nodes',
      'repeat this on a machine without a proxy',
    ),
  ],
}

export async function runDoctor(
  url: string | undefined,
  options: DoctorOptions,
  context: CommandContext,
): Promise<void> {
  const target = await loadTarget(url, options, context)
  context.progress(`checking ${target.address ?? options.home}`)

  // These are no results, because the node may run on another Node.js than this command.
  for (const { message, advice } of listRuntimeWarnings(Date.now())) context.warn(`${message}; ${advice}`)
  const findings = completeResults(await examineNode(target, options, context))
  if (context.signal().aborted) throw new OfficeError('interrupted', 'stopped on request before it was done')

  const failures = findings.filter(({ state }) => state === 'fail' || (options.strict && state === 'warn'))
  const isSeen = hasFinding(findings, 'ports', 'ok')
  sayAdvice(context, ...resultsView(findings, context))
  context.end({ ok: failures.length === 0 && isSeen, address: target.address, findings })

  const checks = unique(failures.map(({ check }) => check)).join(', ')
  if (failures.length > 0) throw new OfficeError('checks-failed', `follow the advice for: ${checks}`)
  if (!isSeen) throw new OfficeError('no-peer', 'this machine cannot reach the node: try from another one')
}

async function loadTarget(
  url: string | undefined,
  options: DoctorOptions,
  context: CommandContext,
): Promise<Target> {
  if (url === undefined && options.home === undefined)
    throw usageError("give the address of the node's pages, like vote.athens.example, or --home DIR")
  const typedId = options.network?.replace(/\s/g, '').toLowerCase()
  if (typedId !== undefined && fromHex(typedId, 32) === undefined)
    throw usageError('--network takes the whole network id, which has 64 hexadecimal digits')
  if (options.peer !== undefined && selectDialableAddressesOfOnePeer([options.peer]).length === 0)
    throw usageError('--peer takes a multiaddr, like /dns4/vote.athens.example/tcp/7000/p2p/12D3KooW...')

  const home = options.home === undefined ? undefined : await readHome(options.home)
  const network = home === undefined ? typedId : toHex(home.networkId)
  if (typedId !== undefined && typedId !== network)
    throw new OfficeError(
      'wrong-network',
      `${options.home} is of network ${network}: check --network and --home`,
    )

  const pages = home?.settings.pages
  const address = url ?? (pages && (pages.address ?? `http://${pages.listen}/`))
  const ownPeers =
    home?.peerId === undefined ? [] : (await loadNetwork({ home: home.directory }, context)).ownPeers
  const peers = options.peer === undefined ? ownPeers : [options.peer]
  return { address: address === undefined ? undefined : serverAddress(address), home, network, peers }
}

async function examineNode(
  target: Target,
  options: DoctorOptions,
  context: CommandContext,
): Promise<readonly DoctorResult[]> {
  const { address, home, network } = target
  const reach = address === undefined ? NO_PAGES : await checkReach(address)
  const site = reach.isOpen ? await checkSite(address!, network, context) : undefined
  const findings = [...reach.findings, ...(site?.findings ?? []), ...(home ? await checkHomeFiles(home) : [])]
  const isHere = home !== undefined || reach.hosts.some(isThisMachine)

  const trust = home ?? site?.trust
  let { peers } = target
  let report: StatusReport | undefined
  if (trust !== undefined) {
    const asked = site?.trust === undefined ? peers : [address!]
    const chain = await checkChain(trust, asked, network === undefined ? 'claimed' : 'certified', context)
    const published = findPublishedAddresses(chain.validators, home?.peerId, reach.hosts, address)
    if (options.peer === undefined && published.length > 0) peers = published
    const isCutOff = reach.isProxied && !isHere && options.peer === undefined
    const peer = isCutOff ? BEHIND_PROXY : await checkPeer(trust, peers, isHere, context)
    findings.push(...chain.findings, ...peer.findings)
    report = peer.report
  } else findings.push(PORTS.notChecked('its port for other nodes is unknown', 'mend the pages first'))

  const isProtocolTold = hasFinding(findings, 'protocol', 'warn')
  const { tasks, webServer } = await consultHome(report, home)
  findings.push(...taskResults(tasks.filter(({ code }) => code !== 'protocol' || !isProtocolTold)))
  if (home && webServer && !tasks.some(({ code }) => code === 'confinement'))
    findings.push(confinementResult(webServer, home.directory))
  if (isHere)
    findings.push(
      PORTS.notChecked("the node's machine cannot see its firewall", 'repeat this on another machine'),
    )

  const owner = {
    network: trust ? toHex(trust.networkId) : network,
    peerId: home?.peerId ?? peers.map(requirePeerIdInAddress)[0],
    noted: home && (await loadHomeNote(home.directory, 'backup'))?.good?.place,
  }
  return [...findings, await checkBackup(options.backup, owner, context)]
}
