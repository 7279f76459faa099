/** A transport with faults: received messages can be lost, and sent messages can be observed. */
import type { GossipHandler, Topic, Transport } from '../../../network/types.ts'

export interface TransportFaults {
  /** Whether a gossiped message is lost before this node receives it. */
  readonly isLost?: (topic: Topic, payload: Uint8Array) => boolean
  /** Called before a message is sent. The transport waits for it. */
  readonly onPublish?: (topic: Topic, payload: Uint8Array) => Promise<void>
  /** Whether the node sees no peers. */
  readonly isAlone?: () => boolean
}

/** Adds faults to a transport. */
export function withFaults(transport: Transport, faults: TransportFaults): Transport {
  return {
    self: transport.self,
    addresses: () => transport.addresses(),
    start: () => transport.start(),
    stop: () => transport.stop(),
    peers: () => (faults.isAlone?.() === true ? [] : transport.peers()),
    dial: (address, signal) => transport.dial(address, signal),
    subscribe: (topic, handler) => {
      const lossy: GossipHandler = async (from, payload) =>
        faults.isLost?.(topic, payload) === true ? 'ignore' : handler(from, payload)
      transport.subscribe(topic, lossy)
    },
    publish: async (topic, payload) => {
      await faults.onPublish?.(topic, payload)
      await transport.publish(topic, payload)
    },
    handle: (protocol, handler) => transport.handle(protocol, handler),
    request: (peer, protocol, request, signal) => transport.request(peer, protocol, request, signal),
    penalise: (peer, points, reason) => transport.penalise(peer, points, reason),
  }
}
