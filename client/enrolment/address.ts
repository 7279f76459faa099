/** Validates the addresses of enrolment servers, and builds their log-in URLs. */
import { normaliseWebAddress } from '../../network/http/requests.ts'
import { PsephosError } from '../error.ts'

const LOOPBACK = /^http:\/\/(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?\//

/**
 * Normalises the address of an enrolment server. Throws unless the address uses HTTPS or points to this
 * machine, because the log-in token will be sent there. Until the voter's entry is stored, that token is as
 * valuable as a password.
 */
export function enrolmentServerAddress(address: string): string {
  const normalised = normaliseWebAddress(address.trim())
  if (normalised !== undefined && (normalised.startsWith('https://') || LOOPBACK.test(normalised)))
    return normalised
  throw new PsephosError(
    'desk-failed',
    `"${address.slice(0, 200)}" is not the address of an enrolment server, which begins with https://`,
  )
}

/** Returns the address where a voter logs in. Afterwards the voter is redirected to `returnTo`. */
export function logInAddress(desk: string, nonce: string, returnTo: string): string {
  const url = new URL('log-in', enrolmentServerAddress(desk))
  url.searchParams.set('nonce', nonce)
  url.searchParams.set('return', returnTo)
  return url.href
}
