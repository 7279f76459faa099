/** Sends the HTTP requests of all office programs, over the connections of `tls.ts`. */
import type { TLSSocket } from 'node:tls'
import type * as Undici from 'undici'
import { serverOf, type TlsServer } from './proxy.ts'
import { connectDirectFirst, connectProxyFirst, preferDirectWay } from './tls.ts'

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
    const response = (await undici.fetch(address, { ...(init as object), dispatcher })) as unknown as Response

    if (mayBeProxyError(response) && preferDirectWay(serverOf(new URL(address)))) {
      // The next request must not use the open connection through the proxy.
      dispatcher?.close().catch(() => {})
      dispatcher = undefined
    }
    return response
  }
}

/** Whether a proxy that inspects TLS may have answered in place of the server. A busy node says when to retry. */
function mayBeProxyError({ status, headers }: Response): boolean {
  return (status === 403 || status >= 500) && !headers.has('retry-after')
}

/** Fetches like `fetch`, with the machine's proxy and certificate authorities. */
export const fetchThroughProxy: WebFetch = createFetch(connectProxyFirst)

/** Like {@link fetchThroughProxy}, for nodes, sites and enrolment servers, which may be in the office's network. */
export const fetchDirectFirst: WebFetch = createFetch(connectDirectFirst)
