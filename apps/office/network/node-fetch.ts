/**
 * Sends the HTTP requests of commands and of the desk to nodes. A node that accepts a direct connection is always
 * reached directly, because releases up to 0.8 ignored `HTTPS_PROXY` here, and that proxy may not reach the node.
 */
import { connect } from 'node:net'
import { type Fetch, loadFailureExplainer, NetworkError } from '../../../network/index.ts'
import { parseListenAddress } from '../../../node/system/index.ts'
import { fetchThroughProxy, proxyFor } from './proxy-fetch.ts'

/** How long a direct connection may take before the proxy is tried. An office's firewall often drops it silently. */
const DIRECT_TIMEOUT_MS = 2000

const REDIRECTS: readonly number[] = [301, 302, 303, 307, 308]

/** Returns the function that sends a client's requests. It names a redirect, and never follows one. */
export function createNodeFetch(): Fetch {
  /** Whether each origin accepts a direct connection. A failed request deletes the entry. */
  const isDirect = new Map<string, Promise<boolean>>()

  const send: Fetch = async (address, request) => {
    const url = new URL(address)
    if (proxyFor(url) === undefined) return fetch(address, request)

    const node = parseListenAddress(`${url.hostname}:${url.port || 443}`)
    const isLocal = node === undefined || node.isLoopback
    if (!isDirect.has(url.origin))
      isDirect.set(url.origin, isLocal ? Promise.resolve(true) : canConnect(node))
    const usesProxy = !(await isDirect.get(url.origin))
    try {
      return await (usesProxy ? fetchThroughProxy : fetch)(address, request)
    } catch (error) {
      isDirect.delete(url.origin)
      if (request.signal?.aborted) throw error
      const way = usesProxy ? 'no direct connection, and through HTTPS_PROXY' : 'without HTTPS_PROXY'
      const explain = await loadFailureExplainer()
      const [code, reason] = explain(error)
      throw new NetworkError(code, `${way}: ${reason}`, error)
    }
  }

  return async (address, request) => {
    const response = await send(address, { ...request, redirect: 'manual' })
    if (!REDIRECTS.includes(response.status)) return response

    await response.body?.cancel().catch(() => undefined)
    const location = response.headers.get('location') ?? ''
    const target = URL.canParse(location, address) ? ` to ${new URL(location, address).origin}` : ''
    // This extends the error of `fetch`, which the transport explains.
    throw new Error(`unexpected redirect${target} (HTTP status ${response.status})`)
  }
}

function canConnect({ host, port }: { readonly host: string; readonly port: number }): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: DIRECT_TIMEOUT_MS })
    const end = (isConnected: boolean) => (): void => {
      socket.destroy()
      resolve(isConnected)
    }
    socket.on('connect', end(true)).on('error', end(false)).on('timeout', end(false))
  })
}
