/**
 * Runs a daemon's HTTP server, which is meant for health probes, monitoring tools and people. It is
 * read-only: no endpoint changes anything or has access to a secret. Only the node's operator relies on the
 * responses. The endpoints are defined in `endpoints.ts`.
 *
 * If no token is configured, only programs on this machine can connect. But that includes web browsers, so an
 * attacker's web page could read the endpoints by making its host name resolve to 127.0.0.1 (DNS rebinding).
 * Such requests carry the attacker's host name in their `Host` header, so the server refuses them.
 *
 * A browser gives the token as the password of Basic authentication (RFC 7617), so the token is in no URL and no
 * script. The browser may add it to another site's requests too, but that site cannot read the responses.
 */

import { timingSafeEqual } from 'node:crypto'
import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { createServer, type IncomingMessage, STATUS_CODES } from 'node:http'
import type { AddressInfo } from 'node:net'
import { parse as parseQuery } from 'node:querystring'
import { reasonOf } from '../../../core/base/text.ts'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { limitHttpSocketsAndRequests } from '../../../network/http/server-limits.ts'
import { NodeError } from '../../system/error.ts'
import { ServerCloser } from '../../system/http/server-closer.ts'
import { MAX_HTTP_CONNECTIONS } from '../../system/limits.ts'
import { type HttpAddress, parseListenAddress } from '../../system/listen-address.ts'
import { HTTP_KEEP_ALIVE_MS, HTTP_REQUEST_TIMEOUT_MS } from './limits.ts'
import type { OperatorResponses } from './types.ts'

/** The ways to give the token. Browsers ask their user only for the second one. */
const CHALLENGES = ['Bearer', 'Basic realm="psephos: any name, and the token as the password"']

const HEADERS = {
  'cache-control': 'no-store',
  'cross-origin-resource-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
}

export interface EndpointResponse {
  readonly status: number
  readonly contentType: string
  readonly headers?: Readonly<Record<string, string | string[]>>
  readonly body: string
}

export interface OperatorEndpoint {
  readonly path: '/' | keyof OperatorResponses
  /** Whether it needs no token. An orchestrator's probes have none, so the response must reveal nothing. */
  readonly isProbe?: true
  /** `query` holds the URL's query parameters. A parameter without a value maps to an empty string. */
  readonly answer: (query: Readonly<Record<string, unknown>>) => EndpointResponse | Promise<EndpointResponse>
}

export interface HttpServer {
  readonly url: string
  /** Resolves when all connections are closed. Idempotent. */
  stop(graceMs?: number): Promise<void>
}

export function createJsonResponse(value: object, status = 200): EndpointResponse {
  return { status, contentType: 'application/json; charset=utf-8', body: `${JSON.stringify(value)}\n` }
}

/**
 * Serves the endpoints. If a token is configured, all requests but probes need it in `Authorization`.
 * Without a token, a request's `Host` header must be `localhost` or a loopback address.
 */
export async function startOperatorHttpServer(
  { address, token }: { readonly address: HttpAddress; readonly token?: string | undefined },
  endpoints: readonly OperatorEndpoint[],
): Promise<HttpServer> {
  // Start one server for each IP address that `localhost` resolves to, because a client may choose any of them.
  const resolved =
    address.host === 'localhost' ? await lookup(address.host, { all: true }).catch(() => []) : []
  const [host = address.host, ...others] = resolved.map((entry) => entry.address)
  const first = await serveEndpointsAtAddress({ ...address, host }, token, endpoints)
  const port = Number(new URL(first.url).port || 80)

  const servers: (HttpServer | undefined)[] = [first]
  // Ignore failures on the other addresses, because `localhost` may resolve to ::1 on a machine without IPv6.
  for (const other of others)
    servers.push(
      await serveEndpointsAtAddress({ ...address, host: other, port }, token, endpoints).catch(
        () => undefined,
      ),
    )
  return {
    url: first.url,
    stop: async (graceMs) => void (await Promise.all(servers.map((server) => server?.stop(graceMs)))),
  }
}

async function serveEndpointsAtAddress(
  address: HttpAddress,
  token: string | undefined,
  endpoints: readonly OperatorEndpoint[],
): Promise<HttpServer> {
  const server = createServer({ requestTimeout: HTTP_REQUEST_TIMEOUT_MS }, async (request, response) => {
    const { status, contentType, headers, body } = await answerRequest(request, token, endpoints)
    const content = { 'content-type': contentType, 'content-length': Buffer.byteLength(body) }
    response.writeHead(status, { ...HEADERS, ...headers, ...content }).end(body)
  })
  server.timeout = HTTP_REQUEST_TIMEOUT_MS
  server.keepAliveTimeout = HTTP_KEEP_ALIVE_MS
  limitHttpSocketsAndRequests(server, MAX_HTTP_CONNECTIONS)
  const closer = new ServerCloser(server)

  try {
    await once(server.listen({ host: address.host, port: address.port }), 'listening')
    return { url: urlOf(server.address() as AddressInfo), stop: (graceMs) => closer.close(graceMs) }
  } catch (error) {
    const code = hasErrorCode(error, 'EADDRINUSE') ? 'address-in-use' : 'address-invalid'
    throw new NodeError(
      code,
      `HTTP cannot be served on ${address.host}:${address.port}: set another httpListen`,
      error,
    )
  }
}

function urlOf({ address, family, port }: AddressInfo): string {
  if (family === 'IPv6') return `http://[${address}]:${port}`
  return `http://${address === '0.0.0.0' ? '127.0.0.1' : address}:${port}`
}

/** Returns the refusal of a request that may not read the endpoints. */
function checkAccess({ headers }: IncomingMessage, token: string | undefined): EndpointResponse | undefined {
  if (token !== undefined) {
    if (hasValidAuthToken(headers.authorization, token)) return undefined
    const refusal = createJsonResponse({ error: 'a token is needed' }, 401)
    return { ...refusal, headers: { 'www-authenticate': CHALLENGES } }
  }

  const host = headers.host?.toLowerCase() ?? ''
  if (parseListenAddress(/:\d+$/.test(host) ? host : `${host}:80`)?.isLoopback === true) return undefined
  return createJsonResponse({ error: 'ask for 127.0.0.1 or localhost, or set httpTokenFile' }, 403)
}

/** Answers GET and HEAD, and never rejects. Node.js leaves out the body for HEAD. */
async function answerRequest(
  request: IncomingMessage,
  token: string | undefined,
  endpoints: readonly OperatorEndpoint[],
): Promise<EndpointResponse> {
  const { method, url = '' } = request
  // A proxy may send the whole URL (RFC 9112, section 3.2.2).
  const target = URL.parse(url.startsWith('/') ? `http://localhost${url}` : url)
  const endpoint = endpoints.find(({ path }) => path === target?.pathname)
  const refusal = endpoint?.isProbe && token !== undefined ? undefined : checkAccess(request, token)
  if (refusal !== undefined) return refusal
  if (target === null || endpoint === undefined || (method !== 'GET' && method !== 'HEAD'))
    return createErrorResponse(404, `Route ${method}:${url} not found`)

  try {
    return await endpoint.answer(parseQuery(target.search.slice(1)))
  } catch (error) {
    return createErrorResponse(500, reasonOf(error))
  }
}

function createErrorResponse(statusCode: number, message: string): EndpointResponse {
  return createJsonResponse({ statusCode, error: STATUS_CODES[statusCode], message }, statusCode)
}

/** Whether an `Authorization` header has the token. The comparison takes constant time. */
function hasValidAuthToken(header: string | undefined, token: string): boolean {
  const [, scheme = '', value = ''] = /^(Bearer|Basic) (.+)$/i.exec(header ?? '') ?? []
  const given = scheme.toLowerCase() === 'basic' ? decodeBasicPassword(value) : value
  return timingSafeEqual(sha256(given), sha256(token))
}

function decodeBasicPassword(credentials: string): string {
  const [, ...parts] = Buffer.from(credentials, 'base64').toString().split(':')
  return parts.join(':')
}
