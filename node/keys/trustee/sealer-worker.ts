/** A worker thread that seals envelopes. It sends one answer for each job, in the order of the jobs. */
import { getPriority, setPriority } from 'node:os'
import { parentPort } from 'node:worker_threads'
import { WORKER_NICENESS } from '../../chain/verifier/limits.ts'
import { systemRandom } from '../../system/random.ts'
import { createInlineEnvelopeSealer, type SealJob } from './sealer.ts'

/** Lowers this thread's priority, but only on Linux. Elsewhere the call would affect the whole process. */
if (process.platform === 'linux') setPriority(Math.min(getPriority() + WORKER_NICENESS, 19))

const seal = createInlineEnvelopeSealer(systemRandom)
parentPort?.on('message', (job: SealJob) => parentPort?.postMessage(seal(job)))
