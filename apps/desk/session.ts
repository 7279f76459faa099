/**
 * Who may use the desk: the browser that opened the printed address, and no other page in it.
 *
 * The address has a secret, which becomes a cookie at once and leaves the address bar. Browsers send a cookie
 * of 127.0.0.1 to every port of this machine, so another program that listens there could receive it.
 * Therefore the cookie belongs to a path that is different at each start.
 *
 * Any website can send requests to local ports, also under a host name of its own that leads to 127.0.0.1. So
 * each request must name the desk's own host, a request that another page caused is refused, and only a form
 * of the desk itself can change anything (Fetch standard, `Origin` and `Sec-Fetch-Site`).
 */
import { timingSafeEqual } from 'node:crypto'
import type { IncomingHttpHeaders } from 'node:http'
import { utf8 } from '../../core/base/index.ts'
import { type Random, sha256 } from '../../core/crypto/index.ts'

const COOKIE = 'psephos-desk'

export interface Session {
  /** Gives access to the desk. It is first in the printed address, then in the cookie. */
  readonly secret: string
  /** The first part of the path of all pages. */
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
