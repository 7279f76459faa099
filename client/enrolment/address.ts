/** The addresses of enrolment desks. */
import { webAddress } from '../../network/index.ts'
import { PsephosError } from '../error.ts'
import type { LogInOptions } from './types.ts'

const LOOPBACK = /^http:\/\/(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?\//

/**
 * The address of a desk in one spelling. Throws unless it is encrypted or on this machine: a log-in is as
 * good as a password until the entry is stored.
 */
export function deskAddress(address: string): string {
  const found = webAddress(address.trim())
  if (found !== undefined && (found.startsWith('https://') || LOOPBACK.test(found))) return found
  throw new PsephosError(
    'desk-failed',
    `"${address.slice(0, 200)}" is not the address of an enrolment desk, which begins with https://`,
  )
}

/** The address where a voter logs in. `returnTo` is where the voter comes back to. */
export function logInAddress(
  desk: string,
  nonce: string,
  returnTo: string,
  options: LogInOptions = {},
): string {
  const url = new URL('log-in', deskAddress(desk))
  url.searchParams.set('nonce', nonce)
  url.searchParams.set('return', returnTo)
  if (options.isByReference === true) url.searchParams.set('by', 'reference')
  return url.href
}
