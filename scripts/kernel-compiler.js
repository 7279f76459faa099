/**
 * Runs the AssemblyScript compiler in a process that `build-kernel.ts` starts and reuses, because the first
 * compilation takes three times as long as later ones. The compiler needs its own process because it changes
 * global objects such as `Array.prototype.sort`.
 */
import { main } from 'assemblyscript/asc'

/** The latest compilation. The next one waits for it, because the compiler has global settings. */
let last = Promise.resolve()

process.on('message', ({ number, words }) => {
  last = last.then(async () => {
    const { error, stderr } = await main(words)
    process.send({ number, ...(error && { fault: `${error.message}\n${stderr}` }) })
  })
})
