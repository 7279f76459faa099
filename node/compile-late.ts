/**
 * Delays V8's optimising compiler. By default, Node.js 20 optimises hundreds of functions in a daemon's first
 * seconds under load. The compiler's threads then use as much processor time as the main thread, and on a
 * machine without a spare core, ballots pile up (`test/bench/cold-start.ts`). With the delay, the compiler
 * takes the busiest functions first and spreads its work. An audit of 1,000 ballots takes about a sixth less
 * time, too.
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
