/**
 * Chooses the proxy for an address from the environment, as curl does. undici's `EnvHttpProxyAgent` is not enough:
 * it ignores `ALL_PROXY` and ranges in `NO_PROXY`, and sends loopback through the proxy.
 *
 * Unlike curl, this never sends loopback through a proxy, lets `NO_PROXY` name ports, and refuses SOCKS.
 */
import { BlockList, isIP } from 'node:net'
import { isLoopbackUrl } from '../../../network/http/direct-fetch.ts'
import { isWebAddress } from '../../../network/http/requests.ts'

/** The variables for each scheme. The first one that is set counts. */
const VARIABLES: Readonly<Record<string, readonly string[]>> = {
  'https:': ['https_proxy', 'HTTPS_PROXY', 'all_proxy', 'ALL_PROXY'],
  'http:': ['http_proxy', 'all_proxy', 'ALL_PROXY'],
}

/** The port that curl assumes. */
const DEFAULT_PROXY_PORT = '1080'

/** The proxy cannot be used. The message names the cause and the cure, and never the password. */
export class ProxyError extends Error {
  override readonly name = 'ProxyError'
}

/** Returns the proxy for a web address; undefined if it is reached directly. Throws if the proxy is unusable. */
export function proxyFor(url: URL, env: NodeJS.ProcessEnv = process.env): URL | undefined {
  const variable = VARIABLES[url.protocol]?.find((name) => env[name]?.trim())
  if (variable === undefined || isExempt(url, env)) return undefined

  const text = env[variable]!.trim()
  if (/^socks/i.test(text) && text.includes('://'))
    throw new ProxyError(
      `${variable} names a SOCKS proxy, which psephos cannot use; set HTTPS_PROXY to an HTTP proxy, ` +
        "such as Tor's HTTPTunnelPort",
    )
  const address = text.includes('://') ? text : `http://${text}`
  const proxy = /^https?:/i.test(address) && URL.parse(address)
  if (!proxy || proxy.pathname + proxy.search + proxy.hash !== '/')
    throw new ProxyError(`${variable} is malformed; set it to an address like http://proxy.example:3128`)
  if (proxy.protocol === 'http:' && !/:\d+\/?$/.test(address)) proxy.port = DEFAULT_PROXY_PORT
  return proxy
}

/**
 * Says why a connection to a peer would go around a proxy that the environment names; undefined if it would not.
 * libp2p uses no proxy, so only web addresses and exempt hosts remain.
 */
export function findBypass(address: string, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const variable = [...Object.values(VARIABLES).flat(), 'HTTP_PROXY'].find((name) => env[name]?.trim())
  if (variable === undefined) return undefined

  const isWeb = isWebAddress(address)
  const [, host = '', port] = /^\/(?:ip[46]|dns[46]?)\/([^/]+)\/tcp\/(\d+)\//.exec(address) ?? []
  const text = isWeb ? address : `tcp://${isIP(host) === 6 ? `[${host}]` : host}:${port}`
  const url = URL.parse(text)
  if (url && isExempt(url, env)) return undefined
  if (!url || !isWeb)
    return `${variable} names a proxy, and only web addresses can use it; give a node's https:// address with --peer`

  try {
    if (proxyFor(url, env) !== undefined) return undefined
    return `${variable} names a proxy, but not for ${url.origin}; set ${VARIABLES[url.protocol]?.[0]} too`
  } catch (error) {
    if (error instanceof ProxyError) return error.message
    throw error
  }
}

function isExempt(url: URL, env: NodeJS.ProcessEnv): boolean {
  if (isLoopbackUrl(url)) return true

  const { hostname, port, protocol } = url
  const number = Number(port || (protocol === 'http:' ? 80 : 443))
  const host = hostname.replace(/^\[|\]$/g, '').toLowerCase()
  const entries = (env.no_proxy || env.NO_PROXY || '').toLowerCase().split(/[,\s]+/)
  return entries.some((entry) => covers(entry, host, number))
}

/** Whether an entry of `NO_PROXY` covers a server. It is `*`, a domain, an IP address or a range of them. */
function covers(entry: string, host: string, port: number): boolean {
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
