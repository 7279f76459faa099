/**
 * The headers of the web pages, as strict as the pages allow. They hold for every server of the pages: a
 * node, or a static site that `psephos pages export` fills.
 */
import type { Site } from '../../client/site.ts'

/** Headers by their names in lower case. */
export type Headers = Readonly<Record<string, string>>

/** What the headers of a site depend on. */
export interface HeaderOptions {
  readonly site: Site
  /** The address that people use. */
  readonly address?: string | undefined
  /** Names of the policies for trusted types that the scripts create. */
  readonly trustedTypes?: readonly string[] | undefined
}

/** A year. */
const LONG_S = 31_536_000

/** Abilities of a device that no page needs. */
const DENIED: readonly string[] = [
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

/** Returns the headers that every answer of a site has. */
export function siteHeaders({ site, address, trustedTypes = [] }: HeaderOptions): Headers {
  return {
    'content-security-policy': contentPolicy([...site.hosts, ...(site.enrolment ?? [])], trustedTypes),
    'cross-origin-opener-policy': 'same-origin',
    'cross-origin-resource-policy': 'same-origin',
    'permissions-policy': DENIED.map((name) => `${name}=()`).join(', '),
    'referrer-policy': 'no-referrer',
    ...(hasOwnHost(address) && { 'strict-transport-security': `max-age=${LONG_S}` }),
    'x-content-type-options': 'nosniff',
  }
}

/** Returns how long browsers may keep a file. A name with a hash never gets another content. */
export function cachingOf(name: string): string {
  return /-[A-Z0-9]{8}\.\w+$/.test(name) ? `public, max-age=${LONG_S}, immutable` : 'no-cache'
}

/**
 * Scripts, styles and workers of this site alone, no text as code, no frames, no forms; connections to the
 * site, its hosts and enrolment desks alone.
 */
function contentPolicy(hosts: readonly string[], trustedTypes: readonly string[]): string {
  const others = hosts.filter((host) => URL.canParse(host)).map((host) => new URL(host).origin)
  return [
    "default-src 'none'",
    "script-src 'self' 'wasm-unsafe-eval'",
    "style-src 'self'",
    "img-src 'self'",
    "worker-src 'self'",
    `connect-src ${[...new Set(["'self'", ...others])].join(' ')}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    `trusted-types ${trustedTypes.join(' ') || "'none'"}`,
  ].join('; ')
}

/**
 * Whether the pages have a host of their own with TLS. The header would also bind the city's other pages, if
 * they are below a path of its site.
 */
function hasOwnHost(address: string | undefined): boolean {
  return address !== undefined && /^https:\/\/[^/]+\/?$/i.test(address)
}

/** The headers of answers for software, which may come from any site. */
export const ANSWER_HEADERS: Headers = {
  'access-control-allow-origin': '*',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
  'cross-origin-resource-policy': 'cross-origin',
  'x-content-type-options': 'nosniff',
}
