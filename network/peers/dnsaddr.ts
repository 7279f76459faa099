/**
 * Resolves `/dnsaddr` addresses, with limits. libp2p's own resolver follows references to further DNS names,
 * and keeps every response. The owner of a DNS name could use this to fill the memory of every node that
 * dials that name.
 */

import { Resolver } from 'node:dns/promises'
import { type Multiaddr, multiaddr } from '@multiformats/multiaddr'
import type { Libp2pOptions } from 'libp2p'
import { MAX_ADDRESSES_PER_PEER } from '../limits.ts'
import { MAX_REPORTED_ADDRESS_BYTES } from '../wire-limits.ts'
import { findDialablePeerId, peerIdOfMultiaddr } from './addresses.ts'

const PREFIX = 'dnsaddr='

/** Reads the TXT records of a DNS name. Each record is a list of strings. */
type ReadTexts = (name: string, signal?: AbortSignal) => Promise<readonly (readonly string[])[]>

/**
 * Returns a resolver that takes the first few addresses listed under a DNS name, and ignores references to
 * other names.
 */
export function createDnsaddrResolvers(readTexts: ReadTexts = fetchDnsTxtRecords): DnsResolvers {
  const resolve = async (address: Multiaddr, options?: { signal?: AbortSignal }): Promise<Multiaddr[]> => {
    const peer = peerIdOfMultiaddr(address)
    const records = await readTexts(`_dnsaddr.${dnsaddrNameOf(address)}`, options?.signal)
    return records
      .map((strings) => strings.join(''))
      .filter((text) => text.startsWith(PREFIX) && text.length <= MAX_REPORTED_ADDRESS_BYTES)
      .filter((text) => peer === undefined || text.endsWith(`/p2p/${peer}`))
      .slice(0, MAX_ADDRESSES_PER_PEER)
      .map((text) => text.slice(PREFIX.length))
      .filter((text) => findDialablePeerId(text) !== undefined)
      .map((text) => multiaddr(text))
      .filter((listed) => dnsaddrNameOf(listed) === undefined)
  }
  return { dnsaddr: { canResolve: (address) => dnsaddrNameOf(address) !== undefined, resolve } }
}

function dnsaddrNameOf(address: Multiaddr): string | undefined {
  return address.getComponents().find(({ name }) => name === 'dnsaddr')?.value
}

async function fetchDnsTxtRecords(name: string, signal?: AbortSignal): Promise<string[][]> {
  signal?.throwIfAborted()
  const resolver = new Resolver()
  const cancel = (): void => resolver.cancel()
  signal?.addEventListener('abort', cancel)
  try {
    return await resolver.resolveTxt(name)
  } finally {
    signal?.removeEventListener('abort', cancel)
  }
}

export type DnsResolvers = NonNullable<NonNullable<Libp2pOptions['connectionManager']>['resolvers']>
