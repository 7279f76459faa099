/** Sends the HTTP requests of all office programs, over the connections of `tls.ts`. */
import type { TLSSocket } from 'node:tls'
import type * as Undici from 'undici'
import type { Fetch } from '../../../network/index.ts'
import { DIRECT_FALLBACK_MS, TLS_CONNECT_MS } from '../limits.ts'
import { proxyFor, serverOf, type TlsServer } from './proxy.ts'
import { connectOneWay, connectTls } from './tls.ts'

type WebFetch = (address: string | URL, init?: RequestInit) => Promise<Response>

/** Returns a `fetch` that keeps its own connections. */
function createFetch(connect: (server: TlsServer) => Promise<TLSSocket>): WebFetch {
  let dispatcher: Undici.Dispatcher | undefined

  return async (address, init) => {
    if (new URL(address).protocol !== 'https:') return fetch(address, init)

    // In the bundled program, a CommonJS package that is loaded on demand has only a default export.
    const undici = (await import('undici')).default as unknown as typeof Undici
    dispatcher ??= new undici.Agent({
      connect: (target, done) => {
        if (target.protocol !== 'https:') return done(new Error('unexpected redirect to plain HTTP'), null)
        connect(serverOf(target)).then(
          (socket) => done(null, socket),
          (error: Error) => done(error, null),
        )
      },
    })
    return (await undici.fetch(address, { ...(init as object), dispatcher })) as unknown as Response
  }
}

/** Fetches like `fetch`, with the machine's proxy and certificate authorities. */
export const fetchThroughProxy: WebFetch = createFetch(connectTls)

const fetchDirectly = createFetch((server) => connectOneWay(server, undefined, TLS_CONNECT_MS))

/**
 * Returns the function that sends a client's requests to nodes. A proxy that inspects TLS finishes every
 * handshake, and refuses only the request. So a node that has never answered is then tried directly, once.
 * Requests to nodes can be repeated.
 */
export function createNodeFetch(): Fetch {
  /** Whether each origin is asked directly. */
  const isDirect = new Map<string, boolean | Promise<boolean>>()

  return async (address, request) => {
    const url = new URL(address)
    const server = serverOf(url)
    if (url.protocol !== 'https:' || proxyFor(server) === undefined) return fetchThroughProxy(url, request)

    if ((await isDirect.get(url.origin)) !== true) {
      const response = await fetchThroughProxy(url, request)
      const isRefused = !response.ok || /html/.test(response.headers.get('content-type') ?? '')
      if (!isDirect.has(url.origin)) isDirect.set(url.origin, isRefused && canConnectDirectly(server))
      if (!isRefused || !(await isDirect.get(url.origin))) return response
      await response.body?.cancel().catch(() => undefined)
    }

    return fetchDirectly(url, request).catch((error: unknown) => {
      if (!request.signal?.aborted) isDirect.delete(url.origin)
      throw error
    })
  }
}

function canConnectDirectly(server: TlsServer): Promise<boolean> {
  return connectOneWay(server, undefined, DIRECT_FALLBACK_MS).then(
    (socket) => socket.destroy().destroyed,
    () => false,
  )
}
