/**
 * Trims a peer's identify message before libp2p parses the key and addresses in it. The library converts peer
 * ids to base58, which takes quadratic time: one address of 8,000 bytes would block the thread for 0.4
 * seconds.
 */
import type { Identify } from '@libp2p/identify'
import { MAX_ADDRESSES_PER_PEER } from '../limits.ts'
import { MAX_REPORTED_ADDRESS_BYTES } from '../wire-limits.ts'
import { isEd25519Key } from './handshake.ts'
import { requireLibp2pInternals } from './internals.ts'

/** The fields of a peer's identify message that this host uses. */
interface Identity {
  readonly publicKey?: Uint8Array | undefined
  readonly listenAddrs: readonly Uint8Array[]
  readonly protocols: readonly string[]
}

interface Service {
  _identify(...values: unknown[]): Promise<Identity>
}

/**
 * Makes the identify service drop unsafe fields, and also unused fields such as signed records and observed
 * addresses.
 */
export function trimIdentifyMessages(service: Identify): void {
  const inside = requireLibp2pInternals<Service>(service, 'identify', { _identify: 'function' })
  const read = inside._identify.bind(inside)
  const isShort = (bytes: Uint8Array): boolean => bytes.length <= MAX_REPORTED_ADDRESS_BYTES
  inside._identify = async (...values) => {
    const { publicKey, listenAddrs, protocols } = await read(...values)
    return {
      publicKey: publicKey && isEd25519Key(publicKey) ? publicKey : undefined,
      listenAddrs: listenAddrs.slice(0, MAX_ADDRESSES_PER_PEER).filter(isShort),
      protocols,
    }
  }
}
