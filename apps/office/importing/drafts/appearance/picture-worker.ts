/** The thread that converts one picture. It ends afterwards, because WebAssembly never returns memory. */
import { parentPort, workerData } from 'node:worker_threads'
import { convert, type PictureConversion } from './convert.ts'

try {
  parentPort?.postMessage(convert(workerData as PictureConversion))
} catch {
  parentPort?.postMessage(undefined)
}
