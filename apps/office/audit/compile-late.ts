/** Delays optimisation in a process that does one task and ends. */
import { setFlagsFromString } from 'node:v8'

/**
 * Applies to all threads. Call it after they have loaded their code: after a change of its flags, V8 rejects
 * compiled code, which doubles the start of a thread.
 */
export function compileLate(): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1000000')
}
