/**
 * Delays V8's optimising compiler in a process that does one task and exits. This makes an audit of 1,000
 * ballots take about a sixth less time.
 */
import { setFlagsFromString } from 'node:v8'

/**
 * Makes V8 wait longer before it optimises a function, in all threads. Only has an effect on Node.js 20.
 *
 * Call this after the threads have loaded their code. It changes a V8 flag, and V8 then rejects the cached
 * code of Node.js' built-in modules, so any later thread starts more slowly.
 */
export function compileLate(): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1000000')
}
