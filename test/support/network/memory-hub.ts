/**
 * The hub of an in-memory network. It tracks started transports and cut links, and carries gossip. Any two
 * started transports of a hub are connected, unless their link is cut or one refuses the other.
 */

import { NetworkError } from '../../../network/network-error.ts'
import type { TransportTuning } from '../../../network/tuning.ts'
import type { PeerName, Topic, Transport } from '../../../network/types.ts'
import { type CarryGossip, type HubWires, MemoryTransport } from './memory-transport.ts'

/**
 * A network in memory. The transports of one hub reach each other, with the same contract as those of libp2p.
 */
export interface MemoryHub {
  transport(name: string, tuning?: TransportTuning): Transport
  /** Cuts the link between two transports. No message passes, and running requests fail. */
  cut(a: string, b: string): void
  /** Restores a link that was cut. */
  heal(a: string, b: string): void
  /** Sends a gossip message to one peer only, as a peer that breaks the rules might do. */
  whisper(from: string, to: string, topic: Topic, payload: Uint8Array): void
}

/** Creates a hub. By default, gossip takes one microtask for each hop; `carry` can change this. */
export function createMemoryHub(
  tuning: TransportTuning = {},
  carry: CarryGossip = (_, arrive) => queueMicrotask(arrive),
): MemoryHub {
  const started = new Map<PeerName, MemoryTransport>()
  const cuts = new Set<string>()
  const requests = new Map<AbortController, string>()
  const link = (a: string, b: string): string => JSON.stringify([a, b].sort())
  const isCut = (a: string, b: string): boolean => cuts.size > 0 && cuts.has(link(a, b))
  const wires: HubWires = {
    join: (transport) => started.set(transport.self, transport),
    leave: (transport) => {
      if (started.get(transport.self) === transport) started.delete(transport.self)
    },
    reach: (from, to) => {
      const other = started.get(to)
      const isOpen = other !== undefined && from !== other && !isCut(from.self, to)
      return isOpen && !from.refuses(to) && !other.refuses(from.self) ? other : undefined
    },
    names: () => [...started.keys()],
    carry,
    during: async function* (a, b, run) {
      const controller = new AbortController()
      requests.set(controller, link(a, b))
      try {
        yield* run(controller.signal)
      } finally {
        requests.delete(controller)
      }
    },
  }
  return {
    transport: (name, own) => new MemoryTransport(name, wires, { ...tuning, ...own }),
    cut: (a, b) => {
      cuts.add(link(a, b))
      for (const [controller, of] of requests) {
        if (of === link(a, b))
          controller.abort(new NetworkError('unreachable', `${b}: the connection failed`))
      }
    },
    heal: (a, b) => {
      cuts.delete(link(a, b))
    },
    whisper: (from, to, topic, payload) => {
      started.get(from)?.whisper(to, topic, payload)
    },
  }
}
