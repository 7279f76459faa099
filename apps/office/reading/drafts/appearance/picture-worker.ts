/** The thread that converts one picture. It ends afterwards, because WebAssembly never returns memory. */
import { parentPort, workerData } from 'node:worker_threads'
import { type Conversion, convert } from './convert.ts'

try {
  parentPort?.postMessage(convert(workerData as Conversion))
} catch {
  parentPort?.postMessage(undefined)
}
