/**
 * Keeps requests away from the proxy of Node.js. With `NODE_USE_ENV_PROXY`, its `fetch` sends even loopback to the
 * proxy in `HTTP_PROXY` or `HTTPS_PROXY`. That proxy would read the request, and ask its own machine.
 */
import type * as Undici from 'undici'

const LOOPBACK = /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|\[::(?:1|ffff:7f\w\w:\w+)\])$/i

let agent: Undici.Dispatcher | undefined

/** Whether a URL names this machine. */
export function isLoopbackUrl({ hostname }: URL): boolean {
  return LOOPBACK.test(hostname)
}

/** Fetches without any proxy. */
export async function fetchDirectly(address: string | URL, init?: RequestInit): Promise<Response> {
  // The built-in function loads faster.
  const { http_proxy, HTTP_PROXY, https_proxy, HTTPS_PROXY } = process.env
  if (!(http_proxy || HTTP_PROXY || https_proxy || HTTPS_PROXY)) return fetch(address, init)

  // In a bundle, a CommonJS package that is loaded on demand has only a default export.
  const undici = (await import('undici')).default
  agent ??= new undici.Agent()
  return undici.fetch(address, { ...(init as object), dispatcher: agent }) as never
}

/** Like `fetch`, but reaches this machine without a proxy. */
export function fetchLoopbackDirectly(address: string, init: RequestInit): Promise<Response> {
  return isLoopbackUrl(new URL(address)) ? fetchDirectly(address, init) : fetch(address, init)
}
