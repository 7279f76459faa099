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
import fastify from 'fastify'
import { hasErrorCode } from '../../../core/base/index.ts'
import { sha256 } from '../../../core/crypto/index.ts'
import { limitHttpSocketsAndRequests } from '../../../network/index.ts'
import { NodeError } from '../../system/error.ts'
import { MAX_HTTP_CONNECTIONS } from '../../system/limits.ts'
import { type HttpAddress, parseListenAddress } from '../../system/listen-address.ts'
import { ServerCloser } from '../../web/server-closer.ts'
import { HTTP_REQUEST_TIMEOUT_MS } from './limits.ts'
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
  readonly headers?: Readonly<Record<string, string>>
  readonly body: string
}

export interface OperatorEndpoint {
  readonly path: '/' | keyof OperatorResponses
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
 * Serves the endpoints. If a token is configured, requests need it in `Authorization`. Without a
 * token, a request's `Host` header must be `localhost` or a loopback address.
 */
export async function startOperatorHttpServer(
  { address, token }: { readonly address: HttpAddress; readonly token?: string | undefined },
  endpoints: readonly OperatorEndpoint[],
): Promise<HttpServer> {
  // Start one server for each IP address that `localhost` resolves to. Fastify would add a server for the
  // second address by itself, but that server would not have our connection limits.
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
  const server = fastify({
    requestTimeout: HTTP_REQUEST_TIMEOUT_MS,
    connectionTimeout: HTTP_REQUEST_TIMEOUT_MS,
  })
  limitHttpSocketsAndRequests(server.server, MAX_HTTP_CONNECTIONS)
  const closer = new ServerCloser(server.server)

  server.addHook('onRequest', async (request, reply) => {
    if (token === undefined) {
      const host = request.host.toLowerCase()
      if (parseListenAddress(/:\d+$/.test(host) ? host : `${host}:80`)?.isLoopback === true) return
      await reply.code(403).send({ error: 'ask for 127.0.0.1 or localhost, or set httpTokenFile' })
    } else if (!hasValidAuthToken(request.headers.authorization, token)) {
      await reply.code(401).header('www-authenticate', CHALLENGES).send({ error: 'a token is needed' })
    }
  })

  for (const { path, answer } of endpoints)
    server.get(path, async (request, reply) => {
      const { status, contentType, headers, body } = await answer(request.query as Record<string, unknown>)
      await reply
        .code(status)
        .headers({ ...HEADERS, ...headers })
        .type(contentType)
        .send(body)
    })

  try {
    const url = await server.listen({ host: address.host, port: address.port })
    return { url, stop: (graceMs) => closer.close(graceMs) }
  } catch (error) {
    await closer.close()
    const code = hasErrorCode(error, 'EADDRINUSE') ? 'address-in-use' : 'address-invalid'
    throw new NodeError(
      code,
      `HTTP cannot be served on ${address.host}:${address.port}: set another httpListen`,
      error,
    )
  }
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
