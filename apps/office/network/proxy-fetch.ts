/** Sends the HTTP requests of all office programs, over the connections of `tls.ts`. */
import type { TLSSocket } from 'node:tls'
import type * as Undici from 'undici'
import { serverOf, type TlsServer } from './proxy.ts'
import { connectDirectFirst, connectProxyFirst } from './tls.ts'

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
export const fetchThroughProxy: WebFetch = createFetch(connectProxyFirst)

/** Like {@link fetchThroughProxy}, for nodes, sites and enrolment servers, which may be in the office's network. */
export const fetchDirectFirst: WebFetch = createFetch(connectDirectFirst)
