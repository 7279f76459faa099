/**
 * Routes each request to its handler: a static file of the pages, a query to the node, or the HTTP API
 * (`api/`).
 */
import { hash } from 'node:crypto'
import { isIP } from 'node:net'
import { hostOfIp, WEB_PROTOCOLS, webPath } from '../../network/index.ts'
import { sendArchive } from './api/download.ts'
import type { Api } from './api/routes.ts'
import type { CallConnection, CallHandler, HttpCall } from './connections/call.ts'
import { type HttpHeaders, PREFLIGHT_HEADERS } from './headers.ts'
import { type RpcOutcome, refuseBusy, type WebRpc, withinHold } from './rpc.ts'
import { type ReadyFile, sendFile } from './static.ts'
import { translationsAt } from './translations.ts'

/** The kinds of requests, for metrics. */
export type WebRequestKind = 'file' | 'question' | 'api'

/** The path prefix of the HTTP API. */
const API = 'api/'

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
  /** The node's home directory, which holds the translated texts of elections. */
  readonly home: string
  /** Answers requests for URLs below `api/`. */
  readonly api: Api
  /**
   * The secret key used to derive a pseudonym for each client host, so that a pseudonym does not reveal the
   * IP address.
   */
  readonly secret: string
  readonly count: (kind: WebRequestKind, outcome: RpcOutcome) => void
}

/** Returns the function that answers all requests. */
export function createHandler(site: ServedSite): CallHandler {
  const { networkId, address, count } = site
  const protocols = new Map(WEB_PROTOCOLS.map((protocol) => [webPath(networkId, protocol), protocol]))
  const base = address === undefined ? '/' : new URL(address).pathname.replace(/\/*$/, '/')
  const ownName = address && new URL(address).hostname

  return (call) => {
    if (isMisdirected(call, ownName)) {
      call.send(421, { 'cache-control': 'no-store' })
      return count('file', 'invalid')
    }
    const path = pathBelow(base, call.url)
    if (
      path.startsWith(API) &&
      call.method === 'OPTIONS' &&
      'access-control-request-method' in call.headers
    ) {
      call.send(204, PREFLIGHT_HEADERS)
      return count('api', 'done')
    }
    if (ENCODED_HASH.test(path) && !path.startsWith(API)) {
      call.send(303, { ...site.headers, 'cache-control': 'no-store', location: base })
      return count('file', 'done')
    }
    const protocol = protocols.get(path)
    const kind = protocol !== undefined ? 'question' : path.startsWith(API) ? 'api' : 'file'
    const answered =
      protocol === undefined
        ? serveFile(site, path, call)
        : site.rpc.serve(protocol, nameOf(site, call), call)
    const limited = kind === 'api' ? withinHold(call, answered) : answered
    limited.then(
      (outcome) => count(kind, outcome),
      () => {
        call.abort()
        count(kind, 'failed')
      },
    )
  }
}

/**
 * Whether a browser has reused a connection for another host that the certificate covers (RFC 9113, section
 * 9.1.1). After status 421 it opens a new connection, so each name that leads to this server still works.
 */
function isMisdirected({ connection, headers }: HttpCall, ownName: string | undefined): boolean {
  const { serverName } = connection
  if (serverName === undefined) return false
  const name = String(headers[':authority'] ?? headers.host ?? serverName)
    .replace(/\.?(?::\d*)?$/, '')
    .toLowerCase()
  return name !== ownName && name !== serverName.replace(/\.$/, '').toLowerCase()
}

/** Removes the base path from a URL, unless a proxy has already done so. */
function pathBelow(base: string, url: string): string {
  const path = url.replace(/[?#].*$/s, '')
  return path.startsWith(base) ? path.slice(base.length) : path.replace(/^\//, '')
}

async function serveFile(site: ServedSite, path: string, call: HttpCall): Promise<RpcOutcome> {
  const { files, headers, home, api, rpc } = site
  const isRead = call.method === 'GET' || call.method === 'HEAD'
  const file = files.get(path === '' ? 'index.html' : path) ?? (await translationsAt(home, path, headers))
  const found = path.startsWith(API)
    ? await api(path.slice(API.length), isRead, nameOf(site, call))
    : file && { status: 200, file }
  if (found !== undefined && 'archive' in found)
    return sendArchive(found.archive, nameOf(site, call), call, rpc)
  if (found !== undefined && (isRead || found.status !== 200)) {
    // Count the site's own files as 0 unread bytes, because they stay in memory anyway.
    const bytes = found.file === files.get(path || 'index.html') ? 0 : found.file.content.length
    if (!rpc.unread.admit(nameOf(site, call), bytes, call)) return refuseBusy(call)
    sendFile(found.file, call, found.status)
    return found.status === 200 ? 'done' : found.status === 503 ? 'busy' : 'invalid'
  }
  const text = { ...headers, 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' }
  if (found === undefined) call.send(404, text, 'There is no such page.\n')
  else call.send(405, { ...text, allow: 'GET, HEAD' }, 'This page can only be read.\n')
  return 'invalid'
}

/** The host of each connection's last request, with its pseudonym. */
const names = new WeakMap<CallConnection, { readonly host: string; readonly name: string }>()

/** Returns a pseudonym for the client's IP address. The pseudonym does not reveal the address. */
function nameOf({ secret, isProxied }: ServedSite, call: HttpCall): string {
  const host = (isProxied ? forwardedHost(call) : undefined) ?? call.connection.host
  const known = names.get(call.connection)
  if (known?.host === host) return known.name
  // A shortened hash cannot be extended, so it needs no HMAC, which costs several times as much.
  const name = `web-${hash('sha256', `${secret} ${host}`).slice(0, 16)}`
  names.set(call.connection, { host, name })
  return name
}

/** Returns the host in the last entry of `x-forwarded-for`. Some proxies add the client's port to it. */
function forwardedHost({ headers }: HttpCall): string | undefined {
  const entries = String(headers['x-forwarded-for'] ?? '')
  const last = entries.slice(entries.lastIndexOf(',') + 1).trim()
  const address = isIP(last) === 0 ? last.replace(/:\d{1,5}$/, '').replace(/^\[(.*)\]$/, '$1') : last
  // Accept only an IP address, because the client controls the header if the proxy does not append to it.
  return isIP(address) === 0 ? undefined : hostOfIp(address)
}
