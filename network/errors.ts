/**
 * Converts the errors that libp2p throws when it starts or dials into NetworkErrors with advice for the
 * operator.
 */
import { assert } from '../core/base/index.ts'
import { NetworkError, type NetworkErrorCode } from './types.ts'

/**
 * Patterns for an error's text, each with a code and advice for the operator. The first matching pattern
 * applies.
 */
type ErrorList = readonly (readonly [shown: RegExp, code: NetworkErrorCode, advice: string])[]

const START_FAULTS: ErrorList = [
  [/EADDRNOTAVAIL/, 'unreachable', 'this machine has no such address to listen on'],
  [/EACCES/, 'refused', 'no permission to listen there; use a port above 1023'],
  [/^/, 'malformed', 'this host cannot listen there'],
]
const DIAL_FAULTS: ErrorList = [
  [
    /UnexpectedPeerError|does not match expected remote identity key/,
    'refused',
    'another peer answers there, not the named one',
  ],
  [/DialDeniedError|ConnectionDeniedError/, 'refused', 'this peer is refused for breaking rules'],
  [/ECONNREFUSED/, 'unreachable', 'nobody listens there'],
  [/NoValidAddressesError/, 'malformed', 'not an address over TCP or WebSockets'],
  [/TimeoutError/, 'timeout', 'no answer in time'],
  [/^/, 'unreachable', 'no connection'],
]

function toNetworkErrorWithAdvice(faults: ErrorList, error: unknown, what: string): NetworkError {
  const text = joinNestedErrorMessages(error)
  const fault = faults.find(([shown]) => shown.test(text))
  assert(fault !== undefined, 'the last pattern matches any text')
  const [, code, advice] = fault
  return new NetworkError(code, `${what}: ${advice}`, error)
}

/** Joins the messages of an error, of its causes and, for an AggregateError, of its parts. */
function joinNestedErrorMessages(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  const parts = error instanceof AggregateError ? error.errors.map(joinNestedErrorMessages) : []
  const cause = error.cause === undefined ? '' : joinNestedErrorMessages(error.cause)
  return [error.name, error.message, ...parts, cause].join('\n')
}

/**
 * Converts an error from starting a host into a NetworkError. The cause is nearly always an address on which
 * the host cannot listen.
 */
export function toStartNetworkError(error: unknown, listen: readonly string[]): NetworkError {
  const addresses = listen.join(', ')
  // libp2p puts each failed address on a separate line, before its error.
  const line = joinNestedErrorMessages(error)
    .split('\n')
    .find((text) => text.includes('EADDRINUSE'))
  if (line === undefined) return toNetworkErrorWithAdvice(START_FAULTS, error, addresses)

  const port = /:(\d+)\b(?!.*:\d)/.exec(line)?.[1]
  const address =
    listen.find((listened) => port !== undefined && listened.includes(`/tcp/${port}`)) ?? addresses
  const advice = 'is in use by another program: stop it, or listen on another port'
  return new NetworkError('address-in-use', `${address} ${advice}`, error)
}

export function toDialNetworkError(error: unknown, what: string): NetworkError {
  return error instanceof NetworkError ? error : toNetworkErrorWithAdvice(DIAL_FAULTS, error, what)
}
