/**
 * `npm run simulate`: see cli.ts. A process that was started to run seeds for another one does that instead.
 */
import { tryEnableNativeHasher } from '../../../node/system/process/native-hasher.ts'
import { main } from './cli.ts'
import { SIMULATIONS } from './simulations.ts'
import { beWorker, WORKER_ARGUMENT } from './workers.ts'

await tryEnableNativeHasher()
const words = process.argv.slice(2)
if (words[0] === WORKER_ARGUMENT && process.send !== undefined)
  beWorker(SIMULATIONS.find(({ name }) => name === words[1])!)
else process.exitCode = await main(words, { stdout: process.stdout, stderr: process.stderr })
