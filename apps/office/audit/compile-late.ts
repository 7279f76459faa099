/** Delays optimisation in a process that does one task and ends. An audit of 1,000 ballots saves a sixth. */
import { setFlagsFromString } from 'node:v8'

/**
 * Makes V8 optimise later, in all threads. Call it after they have loaded their code: once a flag has
 * changed, V8 rejects the cached code of Node.js' own modules, and a thread starts more slowly.
 */
export function compileLate(): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1000000')
}
