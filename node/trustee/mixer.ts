/**
 * Shuffles and decrypts on worker threads, so that the main thread can keep processing blocks. Each thread
 * ends after one job, which frees the memory that held the job's secrets: the order of the ballots, all
 * randomness and the key.
 */
import type { CheckShuffle } from '../../client/index.ts'
import { CIPHERTEXT_BYTES, flatRows, type MixJob } from '../../core/ledger/index.ts'
import { collectGarbageBefore } from '../garbage.ts'
import { startThread } from '../thread.ts'
import { MIXER_YOUNG_MIB } from './limits.ts'
import type { MixerInput, MixerOutput } from './mixer-worker.ts'

/** Runs a job defined in `core/ledger/mixing/mix.ts`. Rejects if the job fails or is aborted. */
export type Mixer = (job: MixJob, signal: AbortSignal) => Promise<Uint8Array>

/**
 * The generators of the longest shuffle so far: 32 bytes for each ballot. Deriving them again would add a
 * quarter to each verification of a shuffle.
 */
let generators: Uint8Array = new Uint8Array()

export const mixOnThread: Mixer = async (job, signal) => {
  signal.throwIfAborted()
  collectGarbageBefore(flatRows(job.rows).reduce((sum, { length }) => sum + length, 0) / CIPHERTEXT_BYTES)
  const owned = job.kind === 'review' ? job.inputs.map(({ buffer }) => buffer as ArrayBuffer) : []
  const worker = startThread('mixer-worker', import.meta.url, { job, generators } satisfies MixerInput, {
    transferList: owned,
    resourceLimits: { maxYoungGenerationSizeMb: MIXER_YOUNG_MIB },
  })
  if ('key' in job) job.key.fill(0)
  const stop = (): void => void worker.terminate()
  signal.addEventListener('abort', stop)
  try {
    const output = await new Promise<MixerOutput>((resolve, reject) => {
      worker.once('message', resolve)
      worker.once('error', reject)
      worker.once('exit', () => reject(new Error('the thread ended without a result')))
    })
    if (output.generators.length > generators.length) generators = output.generators
    return output.made
  } finally {
    signal.removeEventListener('abort', stop)
  }
}

/** Returns a function that verifies shuffles with the given mixer. */
export function shuffleCheck(mixer: Mixer): CheckShuffle {
  return ({ json }, rows, shuffle, signal) => mixer({ kind: 'check', election: json, rows, shuffle }, signal)
}
