/**
 * Limits libp2p's peer store. Unpatched, libp2p keeps up to 80 KiB of identify data per peer, forever. It
 * also decodes, sorts and compares that data for each new stream, and this work bypasses the scheduler in
 * `fair-scheduler.ts`.
 */
import type { Libp2p, PeerId } from '@libp2p/interface'
import { assert } from '../../core/base/assert.ts'
import { present } from '../../core/base/present.ts'

/**
 * Patches the peer store so that it holds only minimal data about each peer, and remembers at most `maxGone`
 * disconnected peers.
 */
export function limitPeerStore(libp2p: Libp2p, maxGone: number): void {
  const { peerStore } = libp2p
  const patch = peerStore.patch.bind(peerStore)
  // Store only a peer's key and the protocols that this host also speaks. Addresses are not needed, because
  // they come from the address book.
  peerStore.patch = (peer, data, options) => {
    if (peer.equals(libp2p.peerId)) return patch(peer, data, options)
    const { publicKey, protocols: spoken } = data
    const protocols = spoken && libp2p.getProtocols().filter((protocol) => spoken.includes(protocol))
    return patch(peer, present({ publicKey, protocols }), options)
  }

  // A disconnected peer is not deleted at once, because libp2p still reads the peer's protocols to tell
  // gossipsub that the peer has left.
  const gone = new Map<string, PeerId>()
  libp2p.addEventListener('peer:connect', ({ detail }) => gone.delete(detail.toString()))
  libp2p.addEventListener('peer:disconnect', ({ detail }) => {
    gone.set(detail.toString(), detail)
    if (gone.size <= maxGone) return
    const [oldest] = gone.values()
    assert(oldest !== undefined, 'a map above its limit is not empty')
    gone.delete(oldest.toString())
    peerStore.delete(oldest).catch(() => undefined)
  })
}
