/** Delays optimisation in a process that does one task and ends. */
import { setFlagsFromString } from 'node:v8'

/**
 * Makes V8 optimise later, in all threads. Call it after they have loaded their code: once a flag has
 * changed, V8 rejects cached code, and a thread takes twice as long to start.
 */
export function compileLate(): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1000000')
}
