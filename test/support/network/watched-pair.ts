/**
 * Two hosts that gossip with each other through a proxy, so that a test can watch or hold back the bytes
 * between them.
 */
import { connect, createServer, type Socket } from 'node:net'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import type { Topic, Transport } from '../../../network/types.ts'
import { eventually } from '../contract/transport-suite.ts'

export interface WatchedPair {
  readonly author: Transport
  /** The topics of the messages that the reader got, in order. */
  readonly heard: readonly Topic[]
  /** The proxy's connections with the two hosts. */
  readonly toAuthor: Socket
  readonly toReader: Socket
}

const TOPICS: readonly Topic[] = ['transactions', 'consensus']

const aHost = (): Promise<Transport> =>
  createLibp2pTransport({
    networkId: new Uint8Array(32).fill(14),
    listen: ['/ip4/127.0.0.1/tcp/0'],
    bootstrap: [],
    gossip: true,
  })

/** Calls `use` when gossip works, and stops everything afterwards. */
export async function withWatchedPair(use: (pair: WatchedPair) => Promise<void>): Promise<void> {
  const [author, reader] = [await aHost(), await aHost()]
  const heard: Topic[] = []
  for (const topic of TOPICS) {
    author.subscribe(topic, async () => 'accept')
    reader.subscribe(topic, async () => {
      heard.push(topic)
      return 'accept'
    })
  }
  const sockets: Socket[] = []
  const proxy = createServer((near) => {
    const far = connect(Number(/tcp\/(\d+)/.exec(reader.addresses()[0]!)?.[1]), '127.0.0.1')
    near.pipe(far).pipe(near)
    for (const socket of [near, far]) sockets.push(socket.on('error', () => undefined))
  })
  try {
    await Promise.all([author.start(), reader.start()])
    await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve))
    await author.dial(`/ip4/127.0.0.1/tcp/${(proxy.address() as { port: number }).port}/p2p/${reader.self}`)
    // The first messages may be lost while both agree on a mesh.
    let tries = 0
    for (const topic of TOPICS)
      await eventually('gossip forms', async () => {
        await author.publish(topic, new TextEncoder().encode(`try ${tries++}`))
        return heard.includes(topic)
      })
    await use({ author, heard, toAuthor: sockets[0]!, toReader: sockets[1]! })
  } finally {
    await Promise.all([author.stop(), reader.stop()])
    proxy.close()
  }
}
