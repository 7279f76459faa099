/**
 * Limits how many requests of one protocol are answered at once, in total and for each peer (T32). Peers that
 * this host stays connected to, such as validators, do not count towards the total. So unknown peers that
 * read slowly cannot block requests between validators. `request-slots.ts` divides the total among remote
 * hosts.
 *
 * Remaining risks (docs/security/risks.md):
 * - Strangers can flood a node with connections, forged ballots, padded messages, or requests whose answers
 *   they never read. A flood also delays trustees, and any validator whose address is unknown.
 */

import { NetworkError } from '../network-error.ts'
import type { ProtocolLimits } from '../protocol-limits.ts'
import type { IsPersistentPeer, PeerName, RequestHandler } from '../types.ts'
import { evictRequestOfBusiestHost, type SlotHolder } from './request-slots.ts'

export interface RequestAdmission {
  enter(peer: PeerName, holder?: SlotHolder): boolean
  /**
   * Releases the slot of a request that `enter` admitted with the same arguments. Does nothing if the request
   * was already evicted to make room for another host's request.
   */
  leave(peer: PeerName, holder?: SlotHolder): void
}

/** All requests whose host is unknown count as coming from one host. */
const UNKNOWN: SlotHolder = { host: '', end: () => undefined }

export function createRequestAdmission(
  limits: ProtocolLimits,
  isPersistent: IsPersistentPeer = () => false,
): RequestAdmission {
  const slots = new Set<SlotHolder & { readonly peer: PeerName; readonly holder: SlotHolder }>()
  return {
    enter: (peer, holder = UNKNOWN) => {
      const occupied = [...slots]
      if (occupied.filter((slot) => slot.peer === peer).length >= limits.streamsPerPeer) return false

      const ofStrangers = occupied.filter((slot) => !isPersistent(slot.peer))
      if (!isPersistent(peer) && ofStrangers.length >= limits.streams) {
        const freed = evictRequestOfBusiestHost(ofStrangers, holder.host)
        if (freed === undefined) return false
        slots.delete(freed)
      }

      slots.add({ host: holder.host, end: holder.end, peer, holder })
      return true
    },
    leave: (peer, holder = UNKNOWN) => {
      const slot = [...slots].find((taken) => taken.peer === peer && taken.holder === holder)
      if (slot !== undefined) slots.delete(slot)
    },
  }
}

export const rejectRequestAsBusy: RequestHandler = () => ({
  [Symbol.asyncIterator]: () => ({
    next: () =>
      Promise.reject(new NetworkError('refused', 'busy: too many requests at once, try again later')),
  }),
})
