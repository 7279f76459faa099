/** Checks the web addresses of voters' pages, and tells them from a validator's other addresses. */

import { collect, unique } from '../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../core/base/result.ts'

interface WithAddresses {
  readonly addresses: readonly string[]
}

/**
 * Host names of the browser's own machine. Plain HTTP is safe for these, because the page never travels over
 * a network.
 */
const OWN_MACHINE: readonly string[] = ['localhost', '127.0.0.1']

/**
 * Normalises the address of a voters' page so that its path ends in `/`. Refuses an address that is unsafe,
 * or to which no voting code can be appended.
 */
export function parsePageAddress(text: string): Result<string, CodedError<'page-invalid'>> {
  const invalid = (reason: string): Result<never, CodedError<'page-invalid'>> =>
    refuse('page-invalid', `"${text}" cannot be the address of a voters' page: ${reason}`)

  const url = urlOf(text)
  if (url === undefined) return invalid('write it in full, such as https://vote.example.org/')
  if (url.protocol === 'http:' && !OWN_MACHINE.includes(url.hostname))
    return invalid(
      'with http, anybody on the way to the voter could change the page and read the voting codes; use https',
    )
  if (url.username !== '' || url.password !== '')
    return refuse('page-invalid', 'leave the user name and the password out of the address of the page')
  if (/[?#]/.test(text)) return invalid('leave out "?" or "#" and what follows it')
  if (/\.html?$/i.test(url.pathname))
    return invalid('leave out the name of the file, so that it ends with the folder of the page')

  return ok(`${url.origin}${url.pathname.replace(/\/?$/, '/')}`)
}

/**
 * Parses an HTTP or HTTPS URL, and returns undefined for any other text. Avoids `URL.canParse`, which Safari
 * 16 lacks.
 */
function urlOf(text: string): URL | undefined {
  if (!/^\s*https?:\/\//i.test(text)) return undefined
  try {
    return new URL(text)
  } catch {
    return undefined
  }
}

/** Matches the multiaddr of a validator's web pages. Captures the host, the port and the scheme. */
const PAGE = /^\/(?:dns[46]?|ip[46])\/([a-z\d.:-]+)\/tcp\/(\d+)\/(https?)\/p2p\/\w+$/

const peerIdOf = (address = ''): string | undefined => address.split('/p2p/').at(-1)

/**
 * Lists every validator's first address, then every validator's second address, and so on. That way, the
 * first peers that the client asks are different validators.
 *
 * Skips an address if its peer id differs from the one in the validator's first address. This stops a
 * validator from posing as several peers.
 */
export function interleaveValidatorAddresses(validators: readonly WithAddresses[]): readonly string[] {
  return validators
    .flatMap(({ addresses }) => [
      ...addresses
        .filter((address) => peerIdOf(address) === peerIdOf(addresses[0]) && !PAGE.test(address))
        .entries(),
    ])
    .sort(([a], [b]) => a - b)
    .map(([, address]) => address)
}

/** Returns the web address for a multiaddr such as `/dns4/vote.example/tcp/443/https/p2p/PEER`. */
export function multiaddrToPageUrl(address: string): string | undefined {
  const [, host, port, scheme] = PAGE.exec(address) ?? []
  if (host === undefined) return undefined
  const page = parsePageAddress(`${scheme}://${host.includes(':') ? `[${host}]` : host}:${port}`)
  return page.ok ? page.value : undefined
}

/** Lists the validators' web pages, at most one each, so that a validator cannot pose as several peers. */
export function listValidatorPageUrls(validators: readonly WithAddresses[]): readonly string[] {
  return unique(collect(validators, ({ addresses }) => addresses.map(multiaddrToPageUrl).find(Boolean)))
}
