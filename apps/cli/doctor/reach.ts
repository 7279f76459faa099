/** Checks the way of a browser to a node's pages: the name, the ports and the certificate. */

import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { connect, isIP, type Socket } from 'node:net'
import { networkInterfaces } from 'node:os'
import { connect as connectTls } from 'node:tls'
import { collect, mapAsync, unique } from '../../../core/base/lists.ts'
import { durationText } from '../../../core/base/text.ts'
import { loadFailureExplainer } from '../../../network/hosts/libp2p-transport.ts'
import { hostnameOfUrl } from '../../../node/home/pages-settings.ts'
import { rateTlsRenewalUrgency } from '../../../node/monitoring/health/operator-tasks.ts'
import { proxyFor } from '../../office/network/proxy.ts'
import { fetchThroughProxy } from '../../office/network/proxy-fetch.ts'
import { loadSecureContext } from '../../office/network/tls.ts'
import { type DoctorResult, hasFinding, PORTS, resultMakers } from './check-results.ts'
import { ADDRESSES_MAX, CONNECT_MS } from './limits.ts'

export interface Reachability {
  readonly findings: readonly DoctorResult[]
  /** The name and the IP addresses of the server. */
  readonly hosts: readonly string[]
  /** Whether the pages can be fetched from one of the addresses. */
  readonly isOpen: boolean
  /** Set if only the proxy leads to the server. */
  readonly isProxied?: true
}

const NAME = resultMakers('name')

const CERTIFICATE = resultMakers('certificate')

/** Tries each IP address of a web address, because a browser or an authority may choose any of them. */
export async function checkReach(address: string): Promise<Reachability> {
  const name = hostnameOfUrl(address)
  const records = await lookup(name, { all: true }).catch(() => [])
  const allIps = unique(records.map((record) => record.address))
  const ips = allIps.slice(0, ADDRESSES_MAX)

  const url = new URL(address)
  const tried = await mapAsync(ips, (ip) => checkIp(url, name, ip))
  const findings = [judgeName(name, allIps), ...tried.flatMap((result) => result.findings)]
  const direct = { findings, hosts: [name, ...ips], isOpen: tried.some(({ isOpen }) => isOpen) }

  return hasFinding(findings, 'ports', 'ok') ? direct : checkThroughProxy(url, direct)
}

async function checkThroughProxy(url: URL, direct: Reachability): Promise<Reachability> {
  const { host } = url
  try {
    if (proxyFor(url) === undefined) return direct
    await fetchThroughProxy(url, {
      method: 'HEAD',
      redirect: 'manual',
      signal: AbortSignal.timeout(CONNECT_MS),
    })
    const advice = 'repeat this on a machine without a proxy'
    const findings = [
      NAME.notChecked(`only the proxy leads to ${host}`, advice),
      PORTS.ok(`${host} is open to the proxy`),
      CERTIFICATE.notChecked("a proxy can show a certificate of its own in place of the server's", advice),
    ]
    return { findings, hosts: direct.hosts, isOpen: true, isProxied: true }
  } catch (error) {
    const [, reason] = (await loadFailureExplainer())(error)
    const failure = PORTS.fail(`the proxy does not lead to ${host} either`, reason)
    return { ...direct, findings: [...direct.findings, failure] }
  }
}

export function isThisMachine(host: string): boolean {
  const ownAddresses = collect(Object.values(networkInterfaces()), (addresses) => addresses)
  return (isIP(host) === 4 && host.startsWith('127.')) || ownAddresses.some(({ address }) => address === host)
}

function judgeName(name: string, ips: readonly string[]): DoctorResult {
  if (isIP(name) !== 0) return NAME.notChecked(`${name} is no name`, 'give the address that voters use')
  if (ips.length === 0)
    return NAME.fail(
      `this machine finds no address for ${name}`,
      "check the spelling, and add an A or AAAA record with the server's address at your name server",
    )
  if (ips.length > ADDRESSES_MAX)
    return NAME.warn(`only ${ADDRESSES_MAX} of ${ips.length} addresses were tried`, 'remove needless records')
  return NAME.ok(`${name} leads to ${ips.join(', ')}`)
}

async function checkIp(url: URL, name: string, ip: string): Promise<Omit<Reachability, 'hosts'>> {
  const hasTls = url.protocol === 'https:'
  const port = Number(url.port || (hasTls ? 443 : 80))
  const fault = await probePort(ip, port)
  if (fault !== undefined) return { findings: [judgeClosedPort(ip, port, fault)], isOpen: false }

  const certificate = hasTls
    ? await checkCertificate(name, ip, port)
    : CERTIFICATE.notChecked('the address has no TLS', 'set pages.acme or pages.certificate for real voters')
  const findings = [PORTS.ok(`port ${port} of ${ip} is open`), certificate]
  if (port === 443) {
    const closed = await probePort(ip, 80)
    findings.push(
      closed === undefined
        ? PORTS.ok(`port 80 of ${ip} is open`)
        : PORTS.warn(
            `port 80 of ${ip} is closed (${closed})`,
            'open it if the certificate comes by pages.acme',
          ),
    )
  }
  return { findings, isOpen: certificate.state !== 'fail' }
}

function judgeClosedPort(ip: string, port: number, fault: string): DoctorResult {
  if (isIP(ip) === 6 && /ENETUNREACH|EADDRNOTAVAIL/.test(fault))
    return PORTS.notChecked(`this machine has no route to ${ip}`, 'repeat this on a machine with IPv6')
  return PORTS.fail(
    `port ${port} of ${ip} is closed (${fault})`,
    "start the node; check pages.listen, the firewall, and that this is the server's address",
  )
}

function probePort(host: string, port: number): Promise<string | undefined> {
  const socket = connect({ host, port })
  return awaitSocketEvent('connect', socket).finally(() => socket.destroy())
}

/** Waits for an event of a socket. Returns the error's code if the event does not come. */
function awaitSocketEvent(event: string, socket: Socket): Promise<string | undefined> {
  return once(socket, event, { signal: AbortSignal.timeout(CONNECT_MS) }).then(
    () => undefined,
    ({ code = 'unknown' }: NodeJS.ErrnoException) => (code === 'ABORT_ERR' ? 'no answer' : code),
  )
}

const SEE_LOG = "with pages.acme, the node's log says why no new certificate has come"

/** The meanings of a failed handshake's code. The first match wins. */
const TLS_FAULTS: readonly (readonly [code: RegExp, text: string, advice: string])[] = [
  [/CERT_HAS_EXPIRED/, 'has an expired certificate', `renew it; ${SEE_LOG}`],
  [/NOT_YET_VALID/, 'has a certificate that is not valid yet', 'set the clock of this machine by NTP'],
  [/ALTNAME/, 'has a certificate for another name', 'compare pages.address with the name that you gave'],
  [
    /SELF_SIGNED|UNABLE_TO/,
    'has a certificate whose issuer is unknown here',
    'serve the whole chain of a public authority, or name your own root in NODE_EXTRA_CA_CERTS',
  ],
  [
    /^no answer$/,
    'does not finish the TLS handshake',
    'check whether large packets get lost on the way (MTU)',
  ],
  [/^/, 'shows no usable certificate', `set pages.acme or pages.certificate; ${SEE_LOG}`],
]

async function checkCertificate(name: string, ip: string, port: number): Promise<DoctorResult> {
  const servername = isIP(name) === 0 ? name : ''
  const secureContext = loadSecureContext()
  const socket = connectTls({ host: ip, port, servername, rejectUnauthorized: true, secureContext })
  try {
    const fault = await awaitSocketEvent('secureConnect', socket)
    if (fault !== undefined) {
      const [, text, advice] = TLS_FAULTS.find(([code]) => code.test(fault))!
      return CERTIFICATE.fail(`${ip} ${text} (${fault})`, advice)
    }
    const { validFrom, validTo } = socket.getPeerX509Certificate()!
    const served = { beginsAt: Date.parse(validFrom), expiresAt: Date.parse(validTo) }
    const leftMs = served.expiresAt - Date.now()
    const text = `${ip} has a certificate that this machine trusts; it expires in ${durationText(leftMs)}`
    const isOverdue = rateTlsRenewalUrgency(served, Date.now()) !== undefined
    return isOverdue ? CERTIFICATE.warn(text, `renew it; ${SEE_LOG}`) : CERTIFICATE.ok(text)
  } finally {
    socket.destroy()
  }
}
