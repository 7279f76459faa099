/** Nodes of libp2p with our patches, on the loopback address. */
import { tcp } from '@libp2p/tcp'
import { createLibp2pNode, type Libp2pNodeOptions } from '../../../network/hosts/libp2p-node.ts'
import { createLimitedWebSockets } from '../../../network/patches/web-sockets.ts'
import type { Libp2pNode } from '../../../network/peers/host.ts'

export const NETWORK_ID: Uint8Array = new Uint8Array(32).fill(7)
export const LOOPBACK = '/ip4/127.0.0.1/tcp/0'

/** Returns a function that starts a node with a new key. The calling suite stops them after each test. */
export function localNodes(
  common: Partial<Libp2pNodeOptions> = {},
): (options?: Partial<Libp2pNodeOptions>) => Promise<Libp2pNode> {
  let nodes: Libp2pNode[] = []
  afterEach(async () => {
    for (const { libp2p } of nodes) for (const open of libp2p.getConnections()) open.abort(new Error('over'))
    await Promise.all(nodes.map((node) => node.libp2p.stop()))
    nodes = []
  })

  return async (options) => {
    const node = await createLibp2pNode({
      networkId: NETWORK_ID,
      privateKey: new Uint8Array(32).fill(nodes.length + 1),
      listen: [],
      transports: [tcp(), createLimitedWebSockets()],
      isDenied: () => false,
      ...common,
      ...options,
    })
    nodes.push(node)
    await node.libp2p.start()
    return node
  }
}
