/**
 * Fetches a site's files with a browser's request headers. It limits their size and the waiting time, and
 * follows no redirect to another site. A server can still recognise this client: by its address, its TLS
 * handshake, HTTP/1.1, and the order in which it asks for all files. Through a proxy, two headers' names
 * are also in lower case.
 */
import * as http from 'node:http'
import * as https from 'node:https'
import { pipeline, type Readable, type Transform } from 'node:stream'
import zlib from 'node:zlib'
import { loadFailureExplainer } from '../../../network/hosts/libp2p-transport.ts'
import { OfficeError } from '../base/error.ts'
import { readAtMost } from '../base/files/read-write.ts'
import { PAGE_FILE_TIMEOUT_MS } from '../base/limits.ts'
import { proxyFor } from '../network/proxy.ts'
import { sendThroughProxy } from '../network/proxy-fetch.ts'
import { loadSecureContext } from '../network/tls.ts'
import { browserHeaders } from './browser-headers.ts'

/** A server's answer. */
export interface PageFileResponse {
  readonly status: number
  readonly headers: Headers
  /** The address after redirects within the site. */
  readonly url: URL
  /** The redirect target, if the server redirects to another site. */
  readonly elsewhere?: URL
  /** The body; undefined for a redirect, or if it is longer than the limit. */
  readonly content?: Uint8Array | undefined
}

/** Maximum number of redirects within a site. Browsers give up at a similar number. */
const REDIRECTS_MAX = 10

/** The content codings that browsers decode. */
const DECODERS = new Map<string, () => Transform>([
  ['gzip', zlib.createUnzip],
  ['deflate', zlib.createUnzip],
  ['br', zlib.createBrotliDecompress],
  ['zstd', zlib.createZstdDecompress],
])

// The global agents would obey `NODE_USE_ENV_PROXY`.
const PLAIN_AGENT = new http.Agent({ keepAlive: true })
const TLS_AGENT = new https.Agent({ keepAlive: true })

/** Fetches one file. Fails with `site-unreachable` if there is no answer in time. */
export async function fetchPageFile(
  from: URL,
  bytesMax: number,
  signal: AbortSignal,
): Promise<PageFileResponse> {
  const timeout = AbortSignal.timeout(PAGE_FILE_TIMEOUT_MS)
  const limit = AbortSignal.any([signal, timeout])
  let url = from
  try {
    for (let redirects = 0; ; redirects++) {
      const { status, received, response } = await send(url, browserHeaders(url), limit)
      const headers = new Headers()
      for (const [name, values = []] of Object.entries(received))
        for (const value of [values].flat()) headers.append(name, value)
      const answer = { status, headers, url }

      if (status < 300 || status >= 400) {
        const decoder = DECODERS.get(headers.get('content-encoding')?.toLowerCase() ?? '')
        // An error of either stream ends the reading below.
        const body = decoder ? pipeline(response, decoder(), () => {}) : response
        return { ...answer, content: await readAtMost(body, bytesMax) }
      }

      // Browsers do not wait for the body of a redirect, and do not decode it.
      response.destroy()
      const location = headers.get('location')
      const next = location !== null && URL.parse(location, url)
      if (!next || redirects === REDIRECTS_MAX) return answer
      if (next.origin !== url.origin) return { ...answer, elsewhere: next }
      url = next
    }
  } catch (error) {
    if (signal.aborted) throw new OfficeError('interrupted', 'stopped on request before it was done')
    const explain = await loadFailureExplainer()
    const [, reason] = explain(timeout.aborted ? timeout.reason : error, 'the connection broke')
    throw new OfficeError('site-unreachable', reason, error)
  }
}

interface RawResponse {
  readonly status: number
  readonly received: Readonly<Record<string, string | readonly string[] | undefined>>
  readonly response: Readable
}

/**
 * Sends one request. It does not use `fetch`, which replaces `Sec-Fetch-Mode` with a value of its own. It uses undici
 * only for a proxy, because that spells `Host` and `Connection` unlike a browser.
 */
async function send(url: URL, headers: Record<string, string>, signal: AbortSignal): Promise<RawResponse> {
  if (proxyFor(url) !== undefined) {
    const answer = await sendThroughProxy(url, ({ request }, dispatcher) =>
      request(url, { headers, signal, dispatcher }),
    )
    // Destroying an unread body is an error for undici.
    return {
      status: answer.statusCode,
      received: answer.headers,
      response: answer.body.on('error', () => {}),
    }
  }

  const [{ get }, route] =
    url.protocol === 'https:'
      ? [https, { agent: TLS_AGENT, secureContext: loadSecureContext() }]
      : [http, { agent: PLAIN_AGENT }]
  const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
    // If the server switches protocols, the request closes with neither a response nor an error.
    get(url, { headers, signal, ...route }, resolve)
      .on('error', reject)
      .on('close', () => reject(new Error('the request closed without a response')))
  })
  return { status: response.statusCode ?? 0, received: response.headersDistinct, response }
}
