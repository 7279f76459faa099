/**
 * Delays V8's optimising compiler in a process that does one task and ends. This saves a sixth of the time of
 * an audit of 1,000 ballots.
 */
import { setFlagsFromString } from 'node:v8'

/**
 * Makes V8 wait longer before it optimises a function, in all threads. Call this function after the threads
 * have loaded their code. Once a flag has changed, V8 rejects the cached code of Node.js' own modules, and a
 * thread starts more slowly.
 */
export function compileLate(): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1000000')
}
