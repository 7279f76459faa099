/**
 * Limits how many requests of one protocol are answered at once, in total and for each peer (T32). Kept peers do not
 * count towards the total, so that strangers who read slowly cannot keep validators from asking each other.
 */
import type { ProtocolLimits } from './protocols.ts'
import { type IsKept, NetworkError, type PeerName, type RequestHandler } from './types.ts'

export interface Admission {
  enter(peer: PeerName): boolean
  leave(peer: PeerName): void
}

export function createAdmission(limits: ProtocolLimits, isKept: IsKept = () => false): Admission {
  const ofPeer = new Map<PeerName, number>()
  const total = (): number => [...ofPeer].reduce((sum, [peer, count]) => sum + (isKept(peer) ? 0 : count), 0)
  return {
    enter: (peer) => {
      const count = ofPeer.get(peer) ?? 0
      if (count >= limits.streamsPerPeer || (!isKept(peer) && total() >= limits.streams)) return false
      ofPeer.set(peer, count + 1)
      return true
    },
    leave: (peer) => {
      const count = ofPeer.get(peer) ?? 0
      if (count > 1) ofPeer.set(peer, count - 1)
      else ofPeer.delete(peer)
    },
  }
}

export const refuseBusy: RequestHandler = () => ({
  [Symbol.asyncIterator]: () => ({
    next: () =>
      Promise.reject(new NetworkError('refused', 'busy: too many requests at once, try again later')),
  }),
})
