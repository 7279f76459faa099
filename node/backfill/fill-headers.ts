/** Fetches the headers in a gap at which the validators change, because each new light client asks for them. */
import { MAX_AMENDMENTS } from '../../core/ledger/limits.ts'
import { setEnds } from '../../core/ledger/state/amendments.ts'
import { encodeLightRequest } from '../../network/messages/blocks.ts'
import { collectResponse } from '../block-sync/collect-response.ts'
import { LOOKUP_TIMEOUT_MS } from './limits.ts'
import type { FillContext } from './types.ts'

/** Asks for each lacking header once. Returns whether one has come. */
export async function fillHeaders(context: FillContext): Promise<boolean> {
  const { chain, store, blocks, peers, signal } = context
  let hasFetched = false
  for (const { from, to } of store.missingHistory().gaps)
    for (const height of setEnds(chain.state(), from, to, MAX_AMENDMENTS)) {
      const stored = await store.loadHeader(height)
      if (stored !== undefined && blocks.decodeSetEnd(stored, height) !== undefined) continue

      const query = {
        protocol: 'light',
        request: encodeLightRequest({ from: height - 1, to: height }),
      } as const
      for (const peer of peers.list()) {
        const limits = { chunks: 1, idleMs: LOOKUP_TIMEOUT_MS }
        const [sent] = (await collectResponse(peer, query, limits, context, signal)).chunks
        if (signal.aborted) return hasFetched
        if (sent !== undefined && blocks.decodeSetEnd(sent, height) !== undefined) {
          await store.saveHeader(height, sent)
          hasFetched = true
          break
        }
        peers.noteFailure(peer)
      }
    }
  return hasFetched
}
