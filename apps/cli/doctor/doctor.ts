/** `psephos doctor`: checks a node as voters and other nodes see it, and says what to do about each fault. */

import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { unique } from '../../../core/base/lists.ts'
import { requirePeerIdInAddress, selectDialableAddressesOfOnePeer } from '../../../network/peers/addresses.ts'
import { type PublicHome, readHome } from '../../../node/home/home.ts'
import { loadHomeNote } from '../../../node/home/notes.ts'
import { adviseOnConfinement, describeConfinement } from '../../../node/monitoring/health/confinement.ts'
import type { OperatorTask, OperatorTaskCode } from '../../../node/monitoring/health/operator-tasks.ts'
import { listRuntimeWarnings } from '../../../node/system/process/runtime-warnings.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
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
import { checkReach, isThisMachine } from './reach.ts'
import { checkSite } from './site.ts'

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
  const network = home ? toHex(home.networkId) : typedId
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
  { address, home, network, peers }: Target,
  options: DoctorOptions,
  context: CommandContext,
): Promise<readonly DoctorResult[]> {
  const reach = address === undefined ? undefined : await checkReach(address)
  const site = reach?.isOpen ? await checkSite(address!, network, context) : undefined
  const findings = [
    ...(reach?.findings ?? [
      resultMakers('name').notChecked('the node serves no pages', 'docs/guides/pages.md says how it can'),
    ]),
    ...(site?.findings ?? []),
    ...(home ? await checkHomeFiles(home) : []),
  ]
  const hosts = reach?.hosts ?? []
  const isHere = home !== undefined || hosts.some(isThisMachine)
  const skipPort = (text: string, advice: string): unknown => findings.push(PORTS.notChecked(text, advice))

  const trust = home ?? site?.trust
  let report: StatusReport | undefined
  if (trust !== undefined) {
    const asked = site?.trust === undefined ? peers : [address!]
    const chain = await checkChain(trust, asked, network === undefined ? 'claimed' : 'certified', context)
    const published = findPublishedAddresses(chain.validators, home?.peerId, hosts, address)
    if (options.peer === undefined && published.length > 0) peers = published
    findings.push(...chain.findings)
    if (reach?.isProxied && !isHere && options.peer === undefined)
      skipPort(
        'a proxy does not lead to its port for other nodes',
        'repeat this on a machine without a proxy',
      )
    else if (peers.length === 0)
      skipPort('its address for other nodes is unknown', 'give its multiaddr with --peer')
    else {
      const peer = await checkPeer(trust, peers, isHere, context)
      findings.push(...peer.findings)
      report = peer.report
    }
  } else skipPort('its port for other nodes is unknown', 'mend the pages first')

  const isProtocolTold = hasFinding(findings, 'protocol', 'warn')
  const { tasks, webServer } = await consultHome(report, home)
  findings.push(...taskResults(tasks.filter(({ code }) => code !== 'protocol' || !isProtocolTold)))
  if (home && webServer && !tasks.some(({ code }) => code === 'confinement')) {
    // Without that task, the result is no warning, even if the web server is not confined.
    const { ok, notChecked } = resultMakers('health', 'claimed')
    const text = `the web server is ${describeConfinement(webServer)}`
    findings.push(
      webServer.isConfined
        ? ok(text)
        : notChecked(text, adviseOnConfinement(webServer, home.directory).advice),
    )
  }
  if (isHere) skipPort("the node's machine cannot see its firewall", 'repeat this on another machine')

  const owner = {
    network: trust ? toHex(trust.networkId) : network,
    peerId: home?.peerId ?? peers.map(requirePeerIdInAddress)[0],
    noted: home && (await loadHomeNote(home.directory, 'backup'))?.good?.place,
  }
  return [...findings, await checkBackup(options.backup, owner, context)]
}

/** The tasks that the command sees in the home's files. It has only the node's word for the others. */
const SEEN: readonly OperatorTaskCode[] = ['decryption', 'damage', 'restart', 'certificate', 'backup']

function taskResults(tasks: readonly OperatorTask[]): readonly DoctorResult[] {
  return tasks.flatMap(({ code, urgency, text, command }) => {
    // The check `protocol` has its own results for this one.
    if (code === 'release') return []
    const basis = SEEN.includes(code) ? 'seen' : 'claimed'
    const instead =
      code === 'certificate'
        ? "the node's log has each attempt to get one"
        : 'psephos status shows if it lasts'
    const advice = command.startsWith('psephos doctor') ? instead : oneLine(command)
    return [resultMakers('health', basis)[urgency === 'now' ? 'fail' : 'warn'](text, advice)]
  })
}
