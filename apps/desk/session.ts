/**
 * Controls access to the desk. Only the browser that opened the URL printed at start-up may use the desk.
 * Other websites that are open in that browser may not.
 *
 * The URL contains a secret. On the first request the secret is swapped for a cookie, and disappears from the
 * address bar. Browsers send a cookie for 127.0.0.1 to every port on this machine, so another local server
 * could receive it. To prevent this, the cookie is limited to a path that changes each time the desk starts.
 *
 * Any website can send requests to local ports. It can even do so under its own host name, by making that
 * name resolve to 127.0.0.1 (DNS rebinding). So the `Host` header of each request must name the desk itself.
 * The desk also checks the headers `Origin` and `Sec-Fetch-Site` (Fetch standard), to refuse requests from
 * other websites and to accept changes only from its own forms.
 */
import { timingSafeEqual } from 'node:crypto'
import type { IncomingHttpHeaders } from 'node:http'
import { utf8 } from '../../core/base/bytes.ts'
import { sha256 } from '../../core/crypto/hash.ts'
import type { Random } from '../../core/crypto/random.ts'

const COOKIE = 'psephos-desk'

export interface DeskSession {
  /**
   * The secret that gives access to the desk. The browser gets it from the URL printed at start-up, and keeps
   * it in the cookie.
   */
  readonly secret: string
  /** The random first segment of every page's path. The cookie is limited to this path. */
  readonly place: string
}

/** Creates a new secret and a new random path for one run of the desk. */
export function createSession(random: Random): DeskSession {
  const text = (bytes: number): string => Buffer.from(random(bytes)).toString('base64url')
  return { secret: text(24), place: text(6) }
}

/** Returns the value of the `Set-Cookie` header that gives the browser its session cookie. */
export function cookieOf({ secret, place }: DeskSession): string {
  return `${COOKIE}=${secret}; Path=/${place}/; HttpOnly; SameSite=Strict`
}

/** Whether `candidate` is the session's secret. Compares in constant time. */
export function isSecret({ secret }: DeskSession, candidate: string): boolean {
  return timingSafeEqual(sha256(utf8(candidate)), sha256(utf8(secret)))
}

/**
 * Whether this request comes from the browser that opened the desk. The request must also originate from the
 * address bar or from one of the desk's own pages.
 */
export function isAllowed(
  session: DeskSession,
  { method, headers }: { readonly method: string; readonly headers: IncomingHttpHeaders },
  host: string,
): boolean {
  const cookies = (headers.cookie ?? '').split(/;\s*/)
  const candidate = cookies.find((cookie) => cookie.startsWith(`${COOKIE}=`))?.slice(COOKIE.length + 1) ?? ''
  const from = headers['sec-fetch-site']
  const isOwn = from === undefined || from === 'same-origin' || from === 'none'
  const isReading = method === 'GET' || method === 'HEAD'
  return isSecret(session, candidate) && isOwn && (isReading || headers.origin === `http://${host}`)
}
