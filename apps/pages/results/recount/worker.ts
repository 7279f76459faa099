/**
 * A worker of a recount starts with this file. The page imports it, too, only to learn its address, whose
 * name the build chooses. The worker's code is in `thread.ts`, which the page never loads.
 */
import type { Order, WorkerMessage } from './orders.ts'

/** The address of this file. */
export const WORKER: string = import.meta.url

if (typeof document === 'undefined') {
  const loading = import('./thread.ts')
  // Listens from the start, because messages that arrive without a listener are lost.
  addEventListener('message', async ({ data }: MessageEvent<Order>) => {
    try {
      ;(await loading).follow(data)
    } catch (error) {
      const failed: WorkerMessage = { kind: 'failed', reason: String(error) }
      postMessage(failed)
    }
  })
}
