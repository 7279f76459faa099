/**
 * Shuffles and decrypts on threads, so that the node can go on with the chain. Each thread does one job and
 * ends, which frees the memory with its secrets: the order of the ballots, all randomness and the key.
 */
import type { CheckShuffle } from '../../client/index.ts'
import type { MixJob } from '../../core/ledger/index.ts'
import { startThread } from '../thread.ts'

/** Does the work of `core/ledger/mixing/mix.ts`. Rejects if it fails or is aborted. */
export type Mixer = (job: MixJob, signal: AbortSignal) => Promise<Uint8Array>

export const mixOnThread: Mixer = async (job, signal) => {
  signal.throwIfAborted()
  const worker = startThread('mixer-worker', import.meta.url, job)
  if ('key' in job) job.key.fill(0)
  const stop = (): void => void worker.terminate()
  signal.addEventListener('abort', stop)
  try {
    return await new Promise((resolve, reject) => {
      worker.once('message', resolve)
      worker.once('error', reject)
      worker.once('exit', () => reject(new Error('the thread ended without a result')))
    })
  } finally {
    signal.removeEventListener('abort', stop)
  }
}

/** Verifies shuffles with a mixer. */
export function shuffleCheck(mixer: Mixer): CheckShuffle {
  return ({ json }, rows, shuffle, signal) => mixer({ kind: 'check', election: json, rows, shuffle }, signal)
}
