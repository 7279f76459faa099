/**
 * The entry point of the recount worker. The page also imports this file, but only to learn its URL, because
 * the build chooses the file's name. The worker's code is in `thread.ts`, which the page never loads.
 */
import type { RecountRequest, WorkerMessage } from './worker-messages.ts'

/** The URL of this file. */
export const WORKER: string = import.meta.url

if (typeof document === 'undefined') {
  const loading = import('./thread.ts')
  // Add the listener before `thread.ts` has loaded, because messages that arrive without a listener are lost.
  addEventListener('message', async ({ data }: MessageEvent<RecountRequest>) => {
    try {
      await (await loading).handleRequest(data)
    } catch (error) {
      const failed: WorkerMessage = { kind: 'failed', reason: String(error) }
      postMessage(failed)
    }
  })
}
