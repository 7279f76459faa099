/** Tells whether a peer is a validator's node. */
import { remembered } from '../../core/base/index.ts'
import type { GenesisValidator } from '../../core/ledger/index.ts'
import type { PeerName } from '../../network/index.ts'
import { peerAt, usableAddresses } from '../../network/multiaddrs.ts'

const peersAt = remembered((addresses: readonly string[]) => usableAddresses(addresses).map(peerAt))

/**
 * Whether this peer is the validator's node. If the validator's addresses name several peer ids, only the
 * first id counts.
 */
export function isPeerOf({ addresses }: Pick<GenesisValidator, 'addresses'>, peer: PeerName): boolean {
  return peersAt(addresses).includes(peer)
}
