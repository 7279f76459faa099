/** Looks for a running copy of this node, with a transport that has another peer id. */
import { createDiallingTransport } from '../../network/hosts/libp2p-transport.ts'
import { FIND_TWIN_MS } from './limits.ts'

/** Returns one of these addresses at which a node with that address's peer id answers. */
export async function findReachableAddress(
  networkId: Uint8Array,
  addresses: readonly string[],
): Promise<string | undefined> {
  const transport = await createDiallingTransport(networkId)
  try {
    await transport.start()
    const signal = AbortSignal.timeout(FIND_TWIN_MS)
    const dials = addresses.map((address) => transport.dial(address, signal).then(() => address))
    return await Promise.any(dials).catch(() => undefined)
  } finally {
    await transport.stop()
  }
}
