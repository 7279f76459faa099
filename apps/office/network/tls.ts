/**
 * Opens the TLS connections of all office programs: to nodes, web sites and identity providers.
 *
 * The proxy comes first, as in curl. The direct way starts if the proxy fails or is slow, because a machine
 * can have a proxy that does not reach a server in its own network. The first finished handshake wins, so no
 * request is sent twice.
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import tls, { type ConnectionOptions, type SecureContext, type TLSSocket } from 'node:tls'
import { FAMILY_ATTEMPT_MS, raceStaggered } from '../../../network/index.ts'
import { DIRECT_FALLBACK_MS, PROXY_HEAD_START_MS, TLS_CONNECT_MS } from '../limits.ts'
import { connectTunnel, proxyFor, type TlsServer } from './proxy.ts'

/** Where Debian, Red Hat, SUSE, and Alpine or macOS keep the machine's certificate authorities. */
const SYSTEM_BUNDLES: readonly string[] = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
]

function readCertificates(path: string | undefined): readonly string[] {
  try {
    return readFileSync(path ?? '', 'latin1').match(/-+BEGIN CERTIFICATE-+[^-]+-+END CERTIFICATE-+/g) ?? []
  } catch {
    return []
  }
}

let context: SecureContext | undefined

/** Returns a context that trusts the certificate authorities of Node.js and those of this machine. */
export function loadSecureContext(): SecureContext {
  if (context !== undefined) return context

  // This function came with Node.js 22.15. It also reads the stores of Windows and macOS.
  const { getCACertificates: list } = tls as { getCACertificates?: (store: string) => string[] }
  const { NODE_EXTRA_CA_CERTS, CURL_CA_BUNDLE, SSL_CERT_FILE } = process.env
  const certificates = [
    ...(list ? ['default', 'system'].flatMap((store) => list(store)) : tls.rootCertificates),
    ...[NODE_EXTRA_CA_CERTS, CURL_CA_BUNDLE, SSL_CERT_FILE, ...SYSTEM_BUNDLES].flatMap(readCertificates),
  ]

  // Parsing takes most of the time, and the lists overlap.
  const distinct = new Map(certificates.map((pem) => [pem.replace(/\s/g, ''), pem]))
  context = tls.createSecureContext({ ca: [...distinct.values()] })
  return context
}

/** Connects to a server and checks its certificate. If both ways fail, throws the error of the proxy's way. */
export async function connectTls(server: TlsServer): Promise<TLSSocket> {
  const proxy = proxyFor(server)
  if (proxy === undefined) return connectOneWay(server, undefined, TLS_CONNECT_MS)

  let proxyFailure: unknown
  const ways = [
    (stop: AbortSignal) =>
      connectOneWay(server, proxy, TLS_CONNECT_MS, stop).catch((error: unknown) => {
        proxyFailure = error
        throw error
      }),
    (stop: AbortSignal) => connectOneWay(server, undefined, DIRECT_FALLBACK_MS, stop),
  ]
  try {
    return await raceStaggered(ways, PROXY_HEAD_START_MS, new AbortController().signal, (way, stop) =>
      way(stop),
    )
  } catch {
    throw proxyFailure
  }
}

/** Connects through this proxy, or else directly. */
export async function connectOneWay(
  server: TlsServer,
  proxy: string | undefined,
  timeoutMs: number,
  stop?: AbortSignal,
): Promise<TLSSocket> {
  const options: ConnectionOptions & { readonly autoSelectFamilyAttemptTimeout: number } = {
    secureContext: loadSecureContext(),
    autoSelectFamilyAttemptTimeout: FAMILY_ATTEMPT_MS,
  }
  // `AbortSignal.any` does not keep a timeout's signal alive in Node.js 20.
  const limit = new AbortController()
  const timer = setTimeout(() => limit.abort(new DOMException('no handshake', 'TimeoutError')), timeoutMs)
  const signal = stop === undefined ? limit.signal : AbortSignal.any([stop, limit.signal])

  let socket: TLSSocket | undefined
  try {
    if (proxy !== undefined) options.socket = await connectTunnel(proxy, server, options, signal)
    const servername = isIP(server.host) === 0 ? server.host : ''
    socket = tls.connect({ ...options, ...server, servername, ALPNProtocols: ['http/1.1'] })
    await once(socket, 'secureConnect', { signal })
    return socket.setNoDelay(true)
  } catch (error) {
    socket?.destroy()
    throw socket !== undefined && signal.aborted ? signal.reason : error
  } finally {
    clearTimeout(timer)
  }
}
