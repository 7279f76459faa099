/**
 * Sends requests to outside services, such as an identity provider, through the office's proxy. Node.js 20
 * ignores `HTTPS_PROXY` and `NO_PROXY`, and Node.js 24 reads them only on request. An office's own
 * certificate authority needs no code here, because Node.js reads `NODE_EXTRA_CA_CERTS`.
 *
 * If the proxy gives no connection, the request is sent directly. Releases up to 0.5 ignored `HTTPS_PROXY`,
 * so a working desk can have a proxy there that does not reach its provider.
 *
 * If the proxy drops requests without an answer, the provider's domain belongs in `NO_PROXY`.
 */
import querystring from 'node:querystring'
import type * as Undici from 'undici'
import { OfficeError } from '../error.ts'

/** The open connections, by the address of their proxy. */
const agents = new Map<string, Undici.Dispatcher>()

/** The codes of errors that occur before a request is sent, so that a second try cannot repeat it. */
const UNSENT =
  /^(settings-invalid|UND_ERR_(ABORTED|PRX|CONNECT)|ECONNREFUSED|ENOTFOUND|EAI_|E\w+UNREACH|UNABLE_TO_VERIFY)|CERT/

/** Returns the address in the text of `HTTPS_PROXY`. Throws `settings-invalid` if it is malformed. */
function proxyAddress(text: string): string {
  const address = text.includes('://') ? text : `http://${text}`
  if (/^https?:/i.test(address) && URL.canParse(address)) {
    const proxy = new URL(address)
    // undici throws at a `%` that begins no escape, as in the password `100%sure`.
    for (const part of ['username', 'password'] as const)
      proxy[part] = encodeURIComponent(querystring.unescape(proxy[part]))
    if (proxy.pathname + proxy.search + proxy.hash === '/') return proxy.href
  }
  // The value is not quoted, because it can contain a password.
  throw new OfficeError('settings-invalid', 'HTTPS_PROXY: expected an address like http://proxy.example:3128')
}

/** Returns the text of `HTTPS_PROXY`. Only HTTPS goes through the proxy, which could read other requests. */
export function proxyFor({ protocol }: URL): string | undefined {
  const proxy = (process.env.https_proxy || process.env.HTTPS_PROXY)?.trim()
  return proxy && protocol === 'https:' ? proxy : undefined
}

/** Fetches like `fetch`. */
export async function fetchThroughProxy(address: string | URL, init: RequestInit = {}): Promise<Response> {
  const proxy = proxyFor(new URL(address))
  if (proxy === undefined) return fetch(address, init)
  try {
    return await fetchThrough(proxyAddress(proxy), address, init)
  } catch (error) {
    if (!isUnsent(error)) throw error
    // If both ways fail, the office probably needs its proxy, so report that error.
    return fetch(address, init).catch(() => Promise.reject(error))
  }
}

function isUnsent(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  return UNSENT.test(String((error as NodeJS.ErrnoException).code)) || isUnsent(error.cause)
}

async function fetchThrough(proxy: string, address: string | URL, init: RequestInit): Promise<Response> {
  // In the bundled program, a CommonJS package that is loaded on demand has only a default export.
  const undici = (await import('undici')).default as unknown as typeof Undici
  const dispatcher = agents.get(proxy) ?? new undici.EnvHttpProxyAgent({ httpProxy: '', httpsProxy: proxy })
  agents.set(proxy, dispatcher)
  return (await undici.fetch(address, { ...(init as object), dispatcher })) as unknown as Response
}
