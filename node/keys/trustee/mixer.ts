/**
 * Shuffles and decrypts on worker threads, so that the main thread can keep processing blocks. Each thread
 * ends after one job, which frees the memory that held the job's secrets: the order of the ballots, all
 * randomness and the key.
 */

import { once } from 'node:events'
import type { Worker } from 'node:worker_threads'
import { CIPHERTEXT_BYTES } from '../../../core/election/mixnet/record-list.ts'
import { flatRows } from '../../../core/ledger/mixing/mixnet.ts'
import type { Mixer } from '../../chain/verifier/verifier.ts'
import { collectUnderPressure } from '../../system/process/garbage-collection.ts'
import { startThread } from '../../system/threads/start-thread.ts'
import { MIXER_YOUNG_MIB } from './limits.ts'
import type { MixerInput, MixerOutput } from './mixer-worker.ts'

/**
 * The generators of the longest shuffle so far: 32 bytes for each ballot. Deriving them again would add a
 * quarter to each verification of a shuffle.
 */
let generators: Uint8Array = new Uint8Array()

export const runMixThread: Mixer = async (job, signal) => {
  const bytes = flatRows(job.rows).reduce((sum, { length }) => sum + length, 0)
  await collectUnderPressure(bytes / CIPHERTEXT_BYTES)
  signal.throwIfAborted()

  const worker = startThread('mixer-worker', import.meta.url, { job, generators } satisfies MixerInput, {
    resourceLimits: { maxYoungGenerationSizeMb: MIXER_YOUNG_MIB },
  })
  if ('key' in job) job.key.fill(0)

  const stop = (): void => void worker.terminate()
  signal.addEventListener('abort', stop)
  try {
    const output = await awaitWorkerOutput(worker)
    if (output.generators.length > generators.length) generators = copyToSharedMemory(output.generators)
    // A review returns the ciphertexts for the next jobs.
    return job.kind === 'review' ? copyToSharedMemory(output.made) : output.made
  } finally {
    signal.removeEventListener('abort', stop)
  }
}

/** Resolves only when the thread has ended, so that its memory is free for the next job. */
async function awaitWorkerOutput(worker: Worker): Promise<MixerOutput> {
  let output: MixerOutput | undefined
  worker.once('message', (message: MixerOutput) => {
    output = message
  })
  await once(worker, 'exit')
  if (output === undefined) throw new Error('the thread ended without a result')
  return output
}

/** Other threads read shared memory without a copy of their own. */
function copyToSharedMemory(bytes: Uint8Array): Uint8Array {
  const copy = new Uint8Array(new SharedArrayBuffer(bytes.length))
  copy.set(bytes)
  return copy
}
