/** A thread that does one job of a mixnet and ends. */
import { getPriority, setPriority } from 'node:os'
import { parentPort, workerData } from 'node:worker_threads'
import { type MixJob, mix } from '../../core/ledger/index.ts'
import { systemRandom } from '../random.ts'
import { WORKER_NICENESS } from '../verifier/limits.ts'

/** Only Linux has priorities for threads. Elsewhere this would change the priority of the whole process. */
if (process.platform === 'linux') setPriority(Math.min(getPriority() + WORKER_NICENESS, 19))

parentPort?.postMessage(mix(workerData as MixJob, systemRandom))
