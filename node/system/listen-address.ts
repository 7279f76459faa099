/** Parses the HTTP addresses in settings. */
import { isIP } from 'node:net'
import { assert } from '../../core/base/assert.ts'
import type { SocketAddress } from '../../network/peers/addresses.ts'

export interface HttpAddress extends SocketAddress {
  /** The port number. With 0, the system picks a free port. */
  readonly port: number
  readonly isLoopback: boolean
}

/** Parses `HOST:PORT`. An IPv6 host must be in brackets. Returns undefined if the text has any other form. */
export function parseListenAddress(text: string): HttpAddress | undefined {
  const [, v6, nameOrV4, digits] = /^(?:\[([0-9a-fA-F:.]+)\]|([^:[\]\s/]+)):(\d{1,5})$/.exec(text) ?? []
  const host = v6 ?? nameOrV4
  const port = Number(digits)
  if (host === undefined || port > 65_535 || (v6 !== undefined && isIP(v6) !== 6)) return undefined

  const isName = /^[\p{L}\p{M}\w.-]+$/u.test(host) && !/^\d+(?:\.\d+){3,}$/.test(host)
  if (!isName && isIP(host) === 0) return undefined

  const isLoopback = host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'))
  return { host, port, isLoopback }
}

/** Splits a `HOST:PORT` that the schema of the settings has already accepted. */
export function requireListenAddress(text: string): HttpAddress {
  const address = parseListenAddress(text)
  assert(address !== undefined, 'an address in the settings has the form HOST:PORT')
  return address
}

/**
 * Returns the sockets that a server occupies if it listens on `listenAddress` (HOST:PORT). Returns two for
 * `localhost`, and none if `listenAddress` is absent or malformed.
 */
export function expandListenAddress(listenAddress = ''): readonly SocketAddress[] {
  const address = parseListenAddress(listenAddress)
  if (address === undefined) return []
  return expandDualStackHost(address.host).map((host) => ({ host, port: address.port }))
}

function expandDualStackHost(host: string): readonly string[] {
  // Unlike libp2p, an HTTP server that listens on `::` also listens on all IPv4 addresses.
  if (host === '::') return ['::', '0.0.0.0']
  return host === 'localhost' ? ['127.0.0.1', '::1'] : [host]
}
