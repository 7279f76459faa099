/**
 * Routes each request to its handler: a static file of the pages, a query to the node, or the HTTP API
 * (`api/`).
 */
import { hash } from 'node:crypto'
import { isIP } from 'node:net'
import { WEB_PROTOCOLS } from '../../network/http/responses.ts'
import { buildProtocolUrlPath } from '../../network/protocol-ids.ts'
import { hostOfIp } from '../../network/sockets/connection-pruning.ts'
import type { REQUEST_KINDS } from '../web-link/messages.ts'
import { sendGzippedElectionArchive } from './api/download.ts'
import type { EventStreams } from './api/events.ts'
import type { Api } from './api/routes.ts'
import type { CallConnection, CallHandler, HttpCall } from './connections/call.ts'
import { type HttpHeaders, PREFLIGHT_HEADERS } from './headers.ts'
import { awaitInTime, type RpcOutcome, sendBusyResponse, type WebRpc } from './rpc.ts'
import { type ReadyFile, sendFile } from './static.ts'
import type { LoadTranslation } from './translations.ts'

/** The kinds of requests, for metrics. */
export type WebRequestKind = (typeof REQUEST_KINDS)[number]

const API_PREFIX = 'api/'

/** Matches a `#` that a mail filter has encoded, once or several times. A voting code may follow it. */
const ENCODED_HASH = /%(?:25)*23/

/** Everything that the server needs to answer requests. */
export interface ServedSite {
  readonly networkId: Uint8Array
  readonly files: ReadonlyMap<string, ReadyFile>
  /** The HTTP headers of responses that are not files of the site, such as errors. */
  readonly headers: HttpHeaders
  /** The public address of the pages. */
  readonly address?: string | undefined
  /** Whether a proxy is in front of the server and reports the client's address. */
  readonly isProxied: boolean
  readonly rpc: WebRpc
  readonly loadTranslation: LoadTranslation
  /** Answers requests for URLs below `api/`. */
  readonly api: Api
  readonly events: Pick<EventStreams, 'serve'>
  /**
   * The secret key used to derive a pseudonym for each client host, so that a pseudonym does not reveal the
   * IP address.
   */
  readonly secret: string
  readonly countRequest: (kind: WebRequestKind, outcome: RpcOutcome) => void
}

/** Returns the function that answers all requests. */
export function createRouter(site: ServedSite): CallHandler {
  const { networkId, address, countRequest } = site
  const protocols = new Map(
    WEB_PROTOCOLS.map((protocol) => [buildProtocolUrlPath(networkId, protocol), protocol]),
  )
  const basePath = address === undefined ? '/' : new URL(address).pathname.replace(/\/*$/, '/')
  const siteName = address && new URL(address).hostname

  const countWhenDone = (kind: WebRequestKind, call: HttpCall, work: Promise<RpcOutcome>): void => {
    work.then(
      (outcome) => countRequest(kind, outcome),
      () => {
        call.abort()
        countRequest(kind, 'failed')
      },
    )
  }

  return (call) => {
    if (isMisdirected(call, siteName)) {
      call.send(421, { 'cache-control': 'no-store' })
      return countRequest('file', 'invalid')
    }

    const path = extractRoute(basePath, call.url)
    const protocol = protocols.get(path)
    if (protocol !== undefined)
      return countWhenDone(
        'question',
        call,
        site.rpc.serve(protocol, deriveClientIpPseudonym(site, call), call),
      )

    if (path.startsWith(API_PREFIX)) {
      if (!isPreflight(call)) return countWhenDone('api', call, awaitInTime(call, serveApi(site, path, call)))
      call.send(204, PREFLIGHT_HEADERS)
      return countRequest('api', 'done')
    }

    if (ENCODED_HASH.test(path)) {
      call.send(303, { ...site.headers, 'cache-control': 'no-store', location: basePath })
      return countRequest('file', 'done')
    }
    countWhenDone('file', call, serveFile(site, path, call))
  }
}

/**
 * Whether a browser has reused a connection for another host that the certificate covers (RFC 9113, section
 * 9.1.1). After status 421 it opens a new connection, so each name that leads to this server still works.
 */
function isMisdirected({ connection, headers }: HttpCall, siteName: string | undefined): boolean {
  const { serverName } = connection
  if (serverName === undefined) return false

  const requestedName = String(headers[':authority'] ?? headers.host ?? serverName)
    .replace(/\.?(?::\d*)?$/, '')
    .toLowerCase()
  return requestedName !== siteName && requestedName !== serverName.replace(/\.$/, '').toLowerCase()
}

function isPreflight({ method, headers }: HttpCall): boolean {
  return method === 'OPTIONS' && 'access-control-request-method' in headers
}

function isGetOrHead({ method }: HttpCall): boolean {
  return method === 'GET' || method === 'HEAD'
}

/** Removes the query from a URL, and the base path unless a proxy has already done so. */
function extractRoute(basePath: string, url: string): string {
  const path = url.replace(/[?#].*$/s, '')
  return path.startsWith(basePath) ? path.slice(basePath.length) : path.replace(/^\//, '')
}

async function serveApi(site: ServedSite, path: string, call: HttpCall): Promise<RpcOutcome> {
  const { api, events, rpc } = site
  const host = deriveClientIpPseudonym(site, call)
  const [address, isRead] = [path.slice(API_PREFIX.length), isGetOrHead(call)]
  const response = await (address === 'events' && isRead
    ? events.serve(host, call)
    : api(address, isRead, host))
  if (typeof response === 'string') return response
  if ('archive' in response) return sendGzippedElectionArchive(response.archive, host, call, rpc)

  const { file, status } = response
  if (!rpc.unread.tryReserveMemory(host, file.content.length, call)) return sendBusyResponse(call)
  sendFile(file, call, status)
  if (status === 200) return 'done'
  return status === 503 ? 'busy' : 'invalid'
}

async function serveFile(site: ServedSite, path: string, call: HttpCall): Promise<RpcOutcome> {
  const { files, headers, loadTranslation, rpc } = site
  const siteFile = files.get(path === '' ? 'index.html' : path)
  const file = siteFile ?? (await loadTranslation(path, headers))
  if (file === undefined || !isGetOrHead(call)) {
    const text = { ...headers, 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' }
    if (file === undefined) call.send(404, text, 'There is no such page.\n')
    else call.send(405, { ...text, allow: 'GET, HEAD' }, 'This page can only be read.\n')
    return 'invalid'
  }

  // Count the site's own files as 0 unread bytes, because they stay in memory anyway.
  const unreadBytes = file === siteFile ? 0 : file.content.length
  if (!rpc.unread.tryReserveMemory(deriveClientIpPseudonym(site, call), unreadBytes, call))
    return sendBusyResponse(call)
  sendFile(file, call)
  return 'done'
}

/** The host of each connection's last request, with its pseudonym. */
const pseudonyms = new WeakMap<CallConnection, { readonly host: string; readonly pseudonym: string }>()

/** Returns a name for the client's IP address that does not reveal the address. */
function deriveClientIpPseudonym({ secret, isProxied }: ServedSite, call: HttpCall): string {
  const host = (isProxied ? findForwardedHost(call) : undefined) ?? call.connection.host
  const cached = pseudonyms.get(call.connection)
  if (cached?.host === host) return cached.pseudonym

  // A shortened hash cannot be extended, so it needs no HMAC, which costs several times as much.
  const pseudonym = `web-${hash('sha256', `${secret} ${host}`).slice(0, 16)}`
  pseudonyms.set(call.connection, { host, pseudonym })
  return pseudonym
}

/** Returns the host in the last entry of `x-forwarded-for`. Some proxies add the client's port to it. */
function findForwardedHost({ headers }: HttpCall): string | undefined {
  const entries = String(headers['x-forwarded-for'] ?? '')
  const last = entries.slice(entries.lastIndexOf(',') + 1).trim()
  const address = isIP(last) === 0 ? last.replace(/:\d{1,5}$/, '').replace(/^\[(.*)\]$/, '$1') : last
  // Accept only an IP address, because the client controls the header if the proxy does not append to it.
  return isIP(address) === 0 ? undefined : hostOfIp(address)
}
