/**
 * Controls access to the desk. Only the browser that opened the printed address may use the desk, and other
 * websites in that browser may not.
 *
 * The address contains a secret, which becomes a cookie at once and leaves the address bar. Browsers send a
 * cookie of 127.0.0.1 to every port of this machine, so another program that listens there could receive it.
 * Therefore the cookie is limited to a path that changes at each start.
 *
 * Any website can send requests to local ports, even under its own host name if that name resolves to
 * 127.0.0.1. So each request must name the desk's own host. The headers `Origin` and `Sec-Fetch-Site` (Fetch
 * standard) let the desk refuse requests from other websites, and accept changes only from its own forms.
 */
import { timingSafeEqual } from 'node:crypto'
import type { IncomingHttpHeaders } from 'node:http'
import { utf8 } from '../../core/base/index.ts'
import { type Random, sha256 } from '../../core/crypto/index.ts'

const COOKIE = 'psephos-desk'

export interface Session {
  /**
   * The secret that gives access to the desk. The browser gets it from the printed address, and keeps it in
   * the cookie.
   */
  readonly secret: string
  /** The random first segment of every page's path. The cookie is limited to this path. */
  readonly place: string
}

/** Creates the secret of one run of the desk. */
export function createSession(random: Random): Session {
  const text = (bytes: number): string => Buffer.from(random(bytes)).toString('base64url')
  return { secret: text(24), place: text(6) }
}

/** Returns the header that gives the browser its cookie. */
export function cookieOf({ secret, place }: Session): string {
  return `${COOKIE}=${secret}; Path=/${place}/; HttpOnly; SameSite=Strict`
}

/** Whether a text is the secret. The comparison takes the same time for every wrong text. */
export function isSecret({ secret }: Session, given: string): boolean {
  return timingSafeEqual(sha256(utf8(given)), sha256(utf8(secret)))
}

/** Whether a request names the desk's own host, such as `127.0.0.1:4711`. */
export function isForHost({ host }: IncomingHttpHeaders, own: string): boolean {
  return host === own
}

/**
 * Whether the browser that opened the desk sent this request, from the address bar or from a page of the
 * desk.
 */
export function isAllowed(
  session: Session,
  { method, headers }: { readonly method: string; readonly headers: IncomingHttpHeaders },
  host: string,
): boolean {
  const cookies = (headers.cookie ?? '').split(/;\s*/)
  const given = cookies.find((one) => one.startsWith(`${COOKIE}=`))?.slice(COOKIE.length + 1) ?? ''
  const from = headers['sec-fetch-site']
  const isOwn = from === undefined || from === 'same-origin' || from === 'none'
  const isReading = method === 'GET' || method === 'HEAD'
  return isSecret(session, given) && isOwn && (isReading || headers.origin === `http://${host}`)
}
