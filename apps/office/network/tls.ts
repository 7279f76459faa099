/**
 * Opens the TLS connections of all office programs: to nodes, web sites and identity providers.
 *
 * A machine can have a proxy that does not reach a server in its own network. So the second way starts if the
 * first fails or is slow. The first finished handshake wins, so no request is sent twice.
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import tls, { type ConnectionOptions, type SecureContext, type TLSSocket } from 'node:tls'
import { FAMILY_ATTEMPT_MS, raceStaggered } from '../../../network/index.ts'
import {
  DIRECT_FALLBACK_MS,
  DIRECT_HEAD_START_MS,
  DIRECT_PREFERRED_MS,
  PROXY_HEAD_START_MS,
  PROXY_PREFERRED_MS,
  TLS_CONNECT_MS,
} from '../limits.ts'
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

/** The servers for which the direct way is preferred, and when the proxy last led to each of the others. */
const lastWays = new Map<string, 'direct' | number>()

const nameOf = ({ host, port }: TlsServer): string => `${host}:${port}`

/**
 * Connects to a node or a site. The direct way comes first, and gets more time once it has worked: a proxy
 * that inspects TLS finishes every handshake, even if it cannot reach the server.
 */
export async function connectDirectFirst(server: TlsServer): Promise<TLSSocket> {
  const last = lastWays.get(nameOf(server))
  if (typeof last === 'number' && performance.now() - last < PROXY_PREFERRED_MS)
    return connectProxyFirst(server)

  const headStartMs = last === 'direct' ? DIRECT_PREFERRED_MS : DIRECT_HEAD_START_MS
  const { socket, isDirect } = await raceWays(server, true, headStartMs)
  lastWays.set(nameOf(server), isDirect ? 'direct' : performance.now())
  return socket
}

/** Prefers the direct way to a server from now on. Returns whether the proxy was preferred. */
export function preferDirectWay(server: TlsServer): boolean {
  const wasProxy = typeof lastWays.get(nameOf(server)) === 'number'
  if (wasProxy) lastWays.set(nameOf(server), 'direct')
  return wasProxy
}

/** Connects to a service on the internet, such as an identity provider. The proxy comes first, as in curl. */
export async function connectProxyFirst(server: TlsServer): Promise<TLSSocket> {
  return (await raceWays(server, false, PROXY_HEAD_START_MS)).socket
}

/** Connects to a server and checks its certificate. If both ways fail, throws the error of the proxy's way. */
async function raceWays(
  server: TlsServer,
  isDirectFirst: boolean,
  headStartMs: number,
): Promise<{ readonly socket: TLSSocket; readonly isDirect: boolean }> {
  const proxy = proxyFor(server)
  const ways = proxy === undefined ? [true] : [isDirectFirst, !isDirectFirst]
  let failure: unknown
  const connect = async (isDirect: boolean, stop: AbortSignal) => {
    const timeoutMs = isDirect && !ways[0] ? DIRECT_FALLBACK_MS : TLS_CONNECT_MS
    try {
      return { socket: await connectOneWay(server, isDirect ? undefined : proxy, timeoutMs, stop), isDirect }
    } catch (error) {
      if (!isDirect || failure === undefined) failure = error
      throw error
    }
  }

  // Loading the authorities must not use up the head start.
  loadSecureContext()
  return raceStaggered(ways, headStartMs, new AbortController().signal, connect).catch(() => {
    throw failure
  })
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
