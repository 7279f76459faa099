/**
 * Stores two kinds of peer addresses:
 * - The configured addresses of peers that this host stays connected to, such as validators. These are never
 *   evicted. Otherwise an attacker could push one out by listing many addresses under an honest peer's id.
 * - Addresses that were dialled successfully. If there are too many such peers, the oldest is forgotten.
 *
 * Addresses that peers merely report are not stored.
 *
 * Remaining risks (docs/security/risks.md):
 * - False addresses and slow name servers delay connections between validators. An IP address beside each
 *   host name avoids the wait for a name server.
 */

import { appendTo } from '../../core/base/collections.ts'
import { MAX_ADDRESSES_PER_PEER, MAX_KNOWN_PEERS } from '../limits.ts'
import type { PeerName } from '../types.ts'
import { requirePeerIdInAddress } from './addresses.ts'

export interface AddressBook {
  add(peer: PeerName, address: string): void
  /**
   * Replaces the configured addresses, and returns the peers that the new addresses belong to. Throws and
   * changes nothing if an address is malformed.
   */
  setConfigured(addresses: readonly string[]): ReadonlySet<PeerName>
  /**
   * Returns a peer's addresses. Addresses that were dialled successfully come first, with the newest at the
   * front. The configured addresses follow in their given order.
   */
  addressesOf(peer: PeerName): readonly string[]
}

export function createAddressBook(maxPeers: number = MAX_KNOWN_PEERS): AddressBook {
  const dialled = new Map<PeerName, readonly string[]>()
  let configured = new Map<PeerName, readonly string[]>()
  return {
    setConfigured: (addresses) => {
      const next = new Map<PeerName, string[]>()
      for (const address of addresses) {
        const peer = requirePeerIdInAddress(address)
        appendTo(next, peer, address)
      }
      configured = next
      return new Set(next.keys())
    },
    add: (peer, address) => {
      const others = (dialled.get(peer) ?? []).filter((known) => known !== address)
      dialled.delete(peer)
      dialled.set(peer, [address, ...others].slice(0, MAX_ADDRESSES_PER_PEER))
      const [oldest] = dialled.keys()
      if (dialled.size > maxPeers && oldest !== undefined) dialled.delete(oldest)
    },
    addressesOf: (peer) => [...new Set([...(dialled.get(peer) ?? []), ...(configured.get(peer) ?? [])])],
  }
}
