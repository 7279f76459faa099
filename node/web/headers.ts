/**
 * Defines the security headers of the web pages, which are as strict as possible without breaking the pages.
 * Every server that hosts the pages must send these headers, whether it is a node or serves a static site
 * from `psephos pages export`.
 */
import type { SiteSettings } from '../../client/site.ts'

/** HTTP headers, keyed by lower-case name. */
export type HttpHeaders = Readonly<Record<string, string>>

export interface HeaderOptions {
  readonly site: SiteSettings
  /** The public address of the pages. */
  readonly address?: string | undefined
  /** Names of the Trusted Types policies that the scripts create. */
  readonly trustedTypes?: readonly string[] | undefined
  /** The SHA-256 hashes, in base64, of the style sheets inside the pages. */
  readonly styles?: readonly string[] | undefined
}

const YEAR_S = 31_536_000

/** Device features that no page needs. */
const DENIED_FEATURES: readonly string[] = [
  'accelerometer',
  'browsing-topics',
  'camera',
  'display-capture',
  'geolocation',
  'gyroscope',
  'hid',
  'local-fonts',
  'magnetometer',
  'microphone',
  'midi',
  'payment',
  'serial',
  'usb',
  'xr-spatial-tracking',
]

/** Returns the headers that a site sends with every response. */
export function buildSiteHeaders({
  site,
  address,
  trustedTypes = [],
  styles = [],
}: HeaderOptions): HttpHeaders {
  const hosts = [...site.hosts, ...(site.enrolment ?? [])]
  const headers: Record<string, string> = {
    'content-security-policy': buildContentSecurityPolicy(hosts, trustedTypes, styles),
    'cross-origin-opener-policy': 'same-origin',
    'cross-origin-resource-policy': 'same-origin',
    'permissions-policy': DENIED_FEATURES.map((name) => `${name}=()`).join(', '),
    'referrer-policy': 'no-referrer',
  }
  if (isHttpsRoot(address)) headers['strict-transport-security'] = `max-age=${YEAR_S}`
  headers['x-content-type-options'] = 'nosniff'
  return headers
}

/**
 * Returns the `cache-control` header of a file. A file with a hash in its name may be cached for a year,
 * because its content never changes. `no-transform` keeps proxies from adding their own scripts.
 */
export function cacheControlOf(name: string): string {
  const hasHash = /-[A-Z0-9]{8}\.\w+$/.test(name)
  return hasHash ? `public, max-age=${YEAR_S}, immutable, no-transform` : 'no-cache, no-transform'
}

/**
 * The policy allows only this site's scripts, styles and workers. It allows connections only to this site and
 * to `hosts` (other nodes and enrolment servers). It forbids `eval`, frames and forms.
 */
function buildContentSecurityPolicy(
  hosts: readonly string[],
  trustedTypes: readonly string[],
  styles: readonly string[],
): string {
  const origins = hosts.filter((host) => URL.canParse(host)).map((host) => new URL(host).origin)
  return [
    "default-src 'none'",
    "script-src 'self' 'wasm-unsafe-eval'",
    ["style-src 'self'", ...styles.map((hash) => `'sha256-${hash}'`)].join(' '),
    // The icon is inside the page. A picture in a `data:` address runs no script and makes no request.
    "img-src 'self' data:",
    "worker-src 'self'",
    `connect-src ${[...new Set(["'self'", ...origins])].join(' ')}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    `trusted-types ${trustedTypes.join(' ') || "'none'"}`,
  ].join('; ')
}

/** Pages under a subpath send no `strict-transport-security`, which would affect the host's other pages. */
function isHttpsRoot(address: string | undefined): boolean {
  return address !== undefined && /^https:\/\/[^/]+\/?$/i.test(address)
}

/** The headers of data responses, as opposed to the pages' files. Scripts on any site may read the data. */
export const DATA_HEADERS: HttpHeaders = {
  'access-control-allow-origin': '*',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
  'cross-origin-resource-policy': 'cross-origin',
  'x-content-type-options': 'nosniff',
}

/** The response to a preflight, which lets a script set any header of a read. */
export const PREFLIGHT_HEADERS: HttpHeaders = {
  ...DATA_HEADERS,
  'access-control-allow-headers': '*',
  'access-control-allow-methods': 'GET, HEAD',
  'access-control-max-age': '86400',
}
