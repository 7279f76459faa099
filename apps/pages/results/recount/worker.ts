/**
 * The entry point of a recount's worker. The page also imports this file, but only to learn its address,
 * because the build chooses the file's name. The worker's code is in `thread.ts`, which the page never loads.
 */
import type { Order, WorkerMessage } from './orders.ts'

/** The address of this file. */
export const WORKER: string = import.meta.url

if (typeof document === 'undefined') {
  const loading = import('./thread.ts')
  // Add the listener before `thread.ts` has loaded, because messages that arrive without a listener are lost.
  addEventListener('message', async ({ data }: MessageEvent<Order>) => {
    try {
      ;(await loading).follow(data)
    } catch (error) {
      const failed: WorkerMessage = { kind: 'failed', reason: String(error) }
      postMessage(failed)
    }
  })
}
