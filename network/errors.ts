/**
 * Says why a host cannot start, or why a connection has failed. One table serves libp2p and HTTP, because both
 * pass on the errors of the system. A browser hides these errors.
 *
 * This module imports no values, because the bundler would then split what pages load at first.
 */
import type { NetworkErrorCode } from './network-error.ts'

export type ExplainedFault = readonly [code: NetworkErrorCode, reason: string]

/**
 * Patterns for an error's text, each with a code and a reason for the operator. The first matching pattern
 * applies. `$1` in the reason stands for the pattern's group.
 */
type ErrorList = readonly (readonly [shown: RegExp, code: NetworkErrorCode, reason: string])[]

const START_FAULTS: ErrorList = [
  [/EADDRNOTAVAIL/, 'unreachable', 'this machine has no such address to listen on'],
  [/EACCES/, 'refused', 'no permission to listen there; use a port above 1023'],
]
const CONNECTION_FAULTS: ErrorList = [
  [/^ProxyError\n(.*)/m, 'unreachable', '$1'],
  [/unexpected redirect(.*)/, 'unreachable', "the server redirects$1; give the node's own address"],
  [
    /UnexpectedPeerError|does not match expected remote peer/,
    'refused',
    'another peer answers there, not the named one',
  ],
  [/DialDeniedError|ConnectionDeniedError/, 'refused', 'this peer is refused for breaking rules'],
  [/UnsupportedProtocolError/, 'refused', 'the peer does not belong to this network'],
  [/NoValidAddressesError/, 'malformed', 'not an address over TCP or WebSockets'],
  [/ENOTFOUND|ENODATA/, 'unreachable', 'the name has no address; check its spelling'],
  [/EAI_|ESERVFAIL/, 'unreachable', "the name server does not answer; check this machine's connection"],
  [/CERT_HAS_EXPIRED|CERT_NOT_YET/, 'unreachable', "its certificate is not valid at this machine's time"],
  [/ALTNAME_INVALID/, 'unreachable', 'its certificate is for another name'],
  [
    /SELF_SIGNED|UNABLE_TO_/,
    'unreachable',
    "its certificate has an unknown issuer; name the issuer's file in NODE_EXTRA_CA_CERTS",
  ],
  [/ERR_SSL|EPROTO/, 'unreachable', 'the TLS handshake failed'],
  [/ECONNREFUSED/, 'unreachable', 'the port is closed; check the address, and that the server runs'],
  [/ETIMEDOUT|UND_ERR_\w+_TIMEOUT/, 'unreachable', 'no answer in time'],
  [/TimeoutError/, 'timeout', 'no answer in time'],
  [/E(?:NET|HOST)UNREACH/, 'unreachable', 'no route leads there'],
  [/ECONNRESET|EPIPE|UND_ERR_SOCKET/, 'unreachable', 'the connection broke'],
]

function findFault(faults: ErrorList, error: unknown): ExplainedFault | undefined {
  const text = joinNestedErrorMessages(error)
  const fault = faults.find(([shown]) => shown.test(text))
  if (fault === undefined) return undefined
  const [shown, code, reason] = fault
  return [code, reason.replace('$1', () => shown.exec(text)?.[1] ?? '')]
}

/** Joins the codes and messages of an error, of its causes and, for an AggregateError, of its parts. */
function joinNestedErrorMessages(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  const parts = error instanceof AggregateError ? error.errors.map(joinNestedErrorMessages) : []
  const cause = error.cause === undefined ? '' : joinNestedErrorMessages(error.cause)
  return [error.name, error.message, 'code' in error ? error.code : '', ...parts, cause].join('\n')
}

/**
 * Says why a host has not started. The cause is nearly always an address on which
 * the host cannot listen.
 */
export function explainStartError(error: unknown, listen: readonly string[]): ExplainedFault {
  const addresses = listen.join(', ')
  // libp2p puts each failed address on a separate line, before its error.
  const line = joinNestedErrorMessages(error)
    .split('\n')
    .find((text) => text.includes('EADDRINUSE'))
  if (line === undefined) {
    const [code, reason] = findFault(START_FAULTS, error) ?? ['malformed', 'this host cannot listen there']
    return [code, `${addresses}: ${reason}`]
  }

  const port = /:(\d+)\b(?!.*:\d)/.exec(line)?.[1]
  const address =
    listen.find((listened) => port !== undefined && listened.includes(`/tcp/${port}`)) ?? addresses
  const advice = 'is in use by another program: stop it, or listen on another port'
  return ['address-in-use', `${address} ${advice}`]
}

/** Returns why a connection has failed, in words that name no address. */
export function explainConnectionError(error: unknown, otherwise = 'no connection'): ExplainedFault {
  return findFault(CONNECTION_FAULTS, error) ?? ['unreachable', otherwise]
}
