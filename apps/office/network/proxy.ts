/**
 * Reads `HTTPS_PROXY` and `NO_PROXY` as curl does, and opens tunnels through that proxy (RFC 9110, section
 * 9.3.6). Node.js 20 ignores these variables, and Node.js 24 reads them only on request.
 *
 * Unlike curl, it never sends loopback or plain HTTP through a proxy, and `NO_PROXY` may name ports.
 */
import { once } from 'node:events'
import * as http from 'node:http'
import * as https from 'node:https'
import { BlockList, isIP, type Socket } from 'node:net'
import querystring from 'node:querystring'
import type { ConnectionOptions } from 'node:tls'
import { parseListenAddress } from '../../../node/system/index.ts'

export interface TlsServer {
  /** A name or an IP address, without brackets. */
  readonly host: string
  readonly port: number
}

/** The proxy gives no tunnel. The message names the cause and the cure, and never the password. */
export class ProxyError extends Error {
  override readonly name = 'ProxyError'
}

export function serverOf({ hostname, port }: Pick<URL, 'hostname' | 'port'>): TlsServer {
  return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port || 443) }
}

function authorityOf({ host, port }: TlsServer): string {
  return isIP(host) === 6 ? `[${host}]:${port}` : `${host}:${port}`
}

/** Returns the text of `HTTPS_PROXY`, unless this server is reached without a proxy. */
export function proxyFor(server: TlsServer, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const proxy = (env.https_proxy || env.HTTPS_PROXY)?.trim()
  if (!proxy || parseListenAddress(authorityOf(server))?.isLoopback) return undefined

  const exemptions = (env.no_proxy || env.NO_PROXY || '').toLowerCase().split(/[,\s]+/)
  return exemptions.some((entry) => isExempt(server, entry)) ? undefined : proxy
}

/** Whether an entry of `NO_PROXY` covers a server. It is `*`, a domain, an IP address or a range of them. */
function isExempt({ host, port }: TlsServer, entry: string): boolean {
  if (entry === '*') return true
  const [, bare = entry, onlyPort = port] = /^(\[.+\]|[^:]+):(\d+)$/.exec(entry) ?? []
  if (Number(onlyPort) !== port) return false

  if (isIP(host) === 0) {
    const domain = bare.replace(/^\*?\.|\.$/g, '')
    return domain !== '' && `.${host.replace(/\.$/, '')}`.endsWith(`.${domain}`)
  }

  const [family, bitsMax] = isIP(host) === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const)
  const [, first = '', bits = bitsMax] = /^\[?([^\]/]+)\]?(?:\/(\d+))?$/.exec(bare) ?? []
  if (isIP(first) !== isIP(host) || Number(bits) > bitsMax) return false
  const range = new BlockList()
  range.addSubnet(first, Number(bits), family)
  return range.check(host, family)
}

function parseProxy(text: string): URL {
  const address = text.includes('://') ? text : `http://${text}`
  const proxy = /^https?:/i.test(address) && URL.canParse(address) ? new URL(address) : undefined
  if (proxy !== undefined && proxy.pathname + proxy.search + proxy.hash === '/') return proxy
  throw new ProxyError('HTTPS_PROXY is malformed; set it to an address like http://proxy.example:3128')
}

/** Asks a proxy for a tunnel to a server. `options` are for the connection to the proxy. */
export async function connectTunnel(
  proxyText: string,
  server: TlsServer,
  options: ConnectionOptions,
  signal: AbortSignal,
): Promise<Socket> {
  const proxy = parseProxy(proxyText)
  const path = authorityOf(server)
  const headers: Record<string, string> = { host: path }
  if (proxy.username !== '') {
    // Unlike `decodeURIComponent`, this keeps a `%` that begins no escape, as in `100%sure`.
    const logIn = querystring.unescape(`${proxy.username}:${proxy.password}`)
    headers['proxy-authorization'] = `Basic ${Buffer.from(logIn).toString('base64')}`
  }

  const { host } = serverOf(proxy)
  const { request } = proxy.protocol === 'https:' ? https : http
  const servername = isIP(host) === 0 ? host : ''
  const settings = { ...options, servername, method: 'CONNECT', path, headers, agent: false }
  // The error that `destroy` causes comes after `once` has stopped listening.
  const asking = request(proxy.origin, settings).on('error', () => {})
  try {
    const answer = await once(asking.end(), 'connect', { signal })
    const [{ statusCode }, socket] = answer as [http.IncomingMessage, Socket]
    if (statusCode === 200) return socket
    socket.destroy()
    throw new ProxyError(`the proxy ${proxy.host} ${explainRefusal(statusCode, path)}`)
  } catch (error) {
    asking.destroy()
    if (error instanceof ProxyError) throw error
    const code = signal.aborted ? 'no answer' : (error as NodeJS.ErrnoException).code
    throw new ProxyError(`no connection to the proxy ${proxy.host} (${code}); check HTTPS_PROXY`)
  }
}

function explainRefusal(status = 0, authority: string): string {
  // tinyproxy answers a wrong password with 401.
  if (status === 407 || status === 401)
    return 'wants a valid password; set HTTPS_PROXY to http://USER:PASSWORD@HOST:PORT'
  if (status >= 500)
    return `does not reach ${authority} (HTTP status ${status}); check the address, and that the server runs`
  return `refuses ${authority} (HTTP status ${status}); ask its administrator to allow this address`
}
