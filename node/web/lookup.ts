/** Looks up host names through the node, because the server cannot reach the machine's resolver. */
import type { LookupAddress } from 'node:dns'
import { isIP } from 'node:net'
import { domainToASCII } from 'node:url'
import { fromJson } from '../../core/base/bytes.ts'
import { requireListenAddress } from '../system/listen-address.ts'
import { type Broker, HOST_NAME } from '../web-link/messages.ts'

export async function lookUpHost(broker: Broker, name: string): Promise<LookupAddress[]> {
  const host = domainToASCII(name)
  if (!HOST_NAME.test(host)) throw new Error('a host has an invalid name')
  return fromJson(await broker({ kind: 'lookup', host })) as LookupAddress[]
}

/** Replaces a name in `HOST:PORT` by its first IP address. */
export async function resolveListenAddress(broker: Broker, listen: string): Promise<string> {
  const { host, port } = requireListenAddress(listen)
  if (isIP(host) !== 0) return listen

  const addresses = await lookUpHost(broker, host)
  // A link-local address needs an interface. Node.js skips it, too.
  const { address = host } = addresses.find(({ address }) => !/^fe[89ab].:/i.test(address)) ?? {}
  return `${isIP(address) === 6 ? `[${address}]` : address}:${port}`
}
