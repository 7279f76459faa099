/** A worker thread that runs one mixnet job, such as a shuffle, and then exits. */
import { getPriority, setPriority } from 'node:os'
import { parentPort, workerData } from 'node:worker_threads'
import { adoptGenerators, knownGenerators } from '../../../core/election/mixnet/generators.ts'
import { type MixJob, mix } from '../../../core/ledger/mixing/mix.ts'
import { WORKER_NICENESS } from '../../chain/verifier/limits.ts'
import { reviveScratchBytes } from '../../system/files/scratch.ts'
import { systemRandom } from '../../system/random.ts'

export interface MixerInput {
  readonly job: MixJob
  /** The generators of shuffle proofs that earlier threads have derived, in shared memory. */
  readonly generators: Uint8Array
}

export interface MixerOutput {
  readonly made: Uint8Array
  /** Like the input's, with any further ones that this job needed. */
  readonly generators: Uint8Array
}

/** Lowers this thread's priority, but only on Linux. Elsewhere the call would affect the whole process. */
if (process.platform === 'linux') setPriority(Math.min(getPriority() + WORKER_NICENESS, 19))

const { job, generators } = workerData as MixerInput
adoptGenerators(generators)
const made = mix(job.kind === 'review' ? { ...job, input: reviveScratchBytes(job.input) } : job, systemRandom)

const output: MixerOutput = { made, generators: knownGenerators() }
const buffers = [made, output.generators].map(({ buffer }) => buffer)
parentPort?.postMessage(
  output,
  buffers.filter((buffer) => buffer instanceof ArrayBuffer),
)
