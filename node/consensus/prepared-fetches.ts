/**
 * Fetches the prepares and the block that the short form of a round change leaves out
 * (`short-round-change.ts`). The node asks the peer that sent the short form, because an honest node forwards
 * one only after completing it.
 *
 * Many short forms arrive at once, and one answer completes them all. So the later ones wait a moment for the
 * first request. Then each asks its own sender, because the first sender may be faulty.
 */
import { encodeSigned } from '../../consensus/message.ts'
import type { Signed } from '../../consensus/types.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { PeerName } from '../../network/types.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { sleep } from '../system/time/clock.ts'
import { PREPARED_HEDGE_MS } from './limits.ts'

export interface PreparedFetchesDependencies
  extends Pick<CommonDependencies, 'clock' | 'transport' | 'logger'> {
  /** Whether the node still lacks the prepares or the block that a round change names. */
  readonly isMissing: (signed: Signed) => boolean
  /** Checks and handles a consensus message, like one from gossip. */
  readonly receive: (from: PeerName, payload: Uint8Array) => Promise<unknown>
}

/** Passes a round change to `receive` as soon as it can be completed. `payload` is its short form. */
export type RoundChangeFetcher = (from: PeerName, signed: Signed, payload: Uint8Array) => Promise<void>

/** Creates a fetcher that works until `signal` aborts. */
export function createRoundChangeFetcher(
  { clock, transport, logger, isMissing, receive }: PreparedFetchesDependencies,
  signal: AbortSignal,
): RoundChangeFetcher {
  /** The peers whose short form is waiting. Their further ones are dropped, and their authors repeat them. */
  const waiting = new Set<PeerName>()

  return async (from, signed, payload) => {
    if (waiting.has(from)) return

    waiting.add(from)
    try {
      if (waiting.size > 1) await sleep(clock, PREPARED_HEDGE_MS, signal)
      if (signal.aborted) return
      const payloads = isMissing(signed)
        ? transport.request(from, 'prepared', encodeSigned(signed), signal)
        : [payload]
      for await (const roundChange of payloads) await receive(from, roundChange)
    } catch (error) {
      // As in gossip, a failure only drops the message.
      const reason = error instanceof NetworkError ? error.code : String(error)
      logger.debug('a round change was not completed', { reason })
    } finally {
      waiting.delete(from)
    }
  }
}
