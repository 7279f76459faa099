/**
 * Dials addresses independently of each other. libp2p's own queue merges all dials with the same peer id and
 * tries their addresses in turn. With that queue, an attacker could list an unresponsive address under an
 * honest peer's id, and use up the time allowed for dialling that peer.
 *
 * The handshake checks the peer id, so a dial fails if a different peer answers.
 */
import type { Connection } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { getOrInsert } from '../../core/base/collections.ts'
import { awaitUnlessAborted, createDeadline } from '../deadline.ts'
import { DIAL_TIMEOUT_MS } from '../limits.ts'
import { peerIdOfMultiaddr } from './addresses.ts'
import type { Libp2pNode } from './host.ts'

export type Dial = (target: Multiaddr, signal: AbortSignal) => Promise<Connection>

interface Attempt {
  readonly connection: Promise<Connection>
  readonly cancel: AbortController
  callers: number
}

/**
 * Creates the dial function. Concurrent dials to the same address share one attempt, which is cancelled only
 * when all its callers have given up.
 */
export function createDeduplicatingDialer({ libp2p, direct }: Libp2pNode): Dial {
  const attempts = new Map<string, Attempt>()
  const startAttempt = (target: Multiaddr): Attempt => {
    const cancel = new AbortController()
    const deadline = createDeadline(DIAL_TIMEOUT_MS, `${target}`, cancel.signal)
    const connection = direct.dial(target, { signal: deadline.signal }).finally(() => deadline.stop())
    connection.catch(() => undefined)
    return { connection, cancel, callers: 0 }
  }

  return async (target, signal) => {
    signal.throwIfAborted()
    const address = `${target}`
    // Use libp2p's queue for two cases that only it handles: resolving /dnsaddr, and finding an existing
    // connection to an address without a peer id.
    if (peerIdOfMultiaddr(target) === undefined || address.startsWith('/dnsaddr/'))
      return libp2p.dial(target, { signal })

    const attempt = getOrInsert(attempts, address, () => startAttempt(target))
    attempt.callers++
    try {
      return await awaitUnlessAborted(attempt.connection, signal)
    } finally {
      if (--attempt.callers === 0) {
        attempts.delete(address)
        if (signal.aborted) attempt.cancel.abort(signal.reason)
      }
    }
  }
}
