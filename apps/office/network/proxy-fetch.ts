/**
 * Sends the HTTP requests of all office programs, with the machine's certificate authorities. A request for which
 * the environment names a proxy goes only through that proxy, which also looks up the server's name.
 */
import querystring from 'node:querystring'
import type * as Undici from 'undici'
import { fetchDirectly } from '../../../network/http/direct-fetch.ts'
import { FAMILY_ATTEMPT_MS } from '../../../network/limits.ts'
import { TLS_CONNECT_MS } from '../base/limits.ts'
import { ProxyError, proxyFor } from './proxy.ts'
import { loadSecureContext } from './tls.ts'

/** The agents by their proxy's address, and the direct one. Each keeps its connections. */
const agents = new Map<string | undefined, Undici.Dispatcher>()

/** Fetches like `fetch`, with the machine's proxy and certificate authorities. */
export async function fetchThroughProxy(address: string | URL, init?: RequestInit): Promise<Response> {
  const url = new URL(address)
  if (url.protocol !== 'https:' && proxyFor(url) === undefined) return fetchDirectly(address, init)
  return sendThroughProxy(url, ({ fetch }, dispatcher) =>
    fetch(url, { ...(init as object), dispatcher }),
  ) as unknown as Promise<Response>
}

/** Calls `send` with a dispatcher for a request to `url`. Fails with a {@link ProxyError} if the proxy does. */
export async function sendThroughProxy<T>(
  url: URL,
  send: (undici: typeof Undici, dispatcher: Undici.Dispatcher) => Promise<T>,
): Promise<T> {
  // In the bundled program, a CommonJS package that is loaded on demand has only a default export.
  const undici = (await import('undici')).default as unknown as typeof Undici

  const agentFor = (proxy: URL | undefined): Undici.Dispatcher =>
    agents.getOrInsertComputed(proxy?.href, () => createAgent(undici, proxy))
  // A redirect can lead to a host with another route.
  let target = url
  const dispatcher = agentFor(proxyFor(url)).compose(() => (options, handler) => {
    target = new URL(options.origin ?? url)
    if (url.protocol === 'https:' && target.protocol !== 'https:')
      throw new Error('unexpected redirect to plain HTTP')
    return agentFor(proxyFor(target)).dispatch(options, handler)
  })

  return send(undici, dispatcher).catch((error: unknown) => {
    const proxy = proxyFor(target)
    throw (proxy && findProxyError(error, proxy, target)) ?? error
  })
}

function createAgent({ Agent, Pool, ProxyAgent }: typeof Undici, proxy: URL | undefined): Undici.Dispatcher {
  // With HTTP/2, a request that times out would leave its dead connection to the next ones.
  const connect = {
    allowH2: false,
    secureContext: loadSecureContext(),
    timeout: TLS_CONNECT_MS,
    autoSelectFamilyAttemptTimeout: FAMILY_ATTEMPT_MS,
  }
  // Unlike undici's `decodeURIComponent`, this keeps a `%` that begins no escape, as in `100%sure`.
  const logIn = proxy?.username && querystring.unescape(`${proxy.username}:${proxy.password}`)
  return proxy === undefined
    ? new Agent({ connect, allowH2: false })
    : new ProxyAgent({
        uri: proxy.origin,
        ...(logIn && { token: `Basic ${Buffer.from(logIn).toString('base64')}` }),
        allowH2: false,
        proxyTunnel: false,
        proxyTls: connect,
        requestTls: connect,
        clientFactory: (origin, options) => new Pool(origin, { ...options, headersTimeout: TLS_CONNECT_MS }),
      })
}

/** Explains an error of undici, or one of its causes, if it concerns the proxy and not the server behind it. */
function findProxyError(error: unknown, proxy: URL, target: URL): ProxyError | undefined {
  if (!(error instanceof Error)) return undefined
  const [, status] = /^Proxy response \((\d+)\)/.exec(error.message) ?? []
  if (status !== undefined)
    return new ProxyError(`the proxy ${proxy.host} ${explainRefusal(Number(status), target.host)}`)

  // The only connection that this process opens is that to the proxy.
  const code = String((error as NodeJS.ErrnoException).code)
  if (
    /^(ECONNREFUSED|ENOTFOUND|EAI_|E(HOST|NET)UNREACH|UND_ERR_(PRX_CONN|CONNECT_TIMEOUT|HEADERS_TIMEOUT))/.test(
      code,
    )
  )
    return new ProxyError(`no connection through the proxy ${proxy.host} (${code}); check HTTPS_PROXY`)
  return findProxyError(error.cause, proxy, target)
}

function explainRefusal(status: number, host: string): string {
  // tinyproxy answers a wrong password with 401.
  if (status === 407 || status === 401)
    return 'wants a valid password; set HTTPS_PROXY to http://USER:PASSWORD@HOST:PORT'
  const advice =
    status >= 500
      ? `does not reach ${host} (HTTP status ${status}); check the address, and that the server runs`
      : `refuses ${host} (HTTP status ${status}); ask its administrator to allow this address`
  return `${advice}. Name a server of your own network in NO_PROXY`
}
