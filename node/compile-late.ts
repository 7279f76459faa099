/**
 * Delays V8's optimising compiler. By default, Node.js 20 optimises hundreds of functions in a daemon's first
 * seconds under load. The compiler's threads then use as much processor time as the main thread, and on a
 * machine without a spare core, ballots pile up (`test/bench/cold-start.ts`). With the delay, the compiler
 * takes the busiest functions first and spreads its work. An audit of 1,000 ballots takes about a sixth less
 * time, too.
 */
import { setFlagsFromString } from 'node:v8'

/**
 * How many bytes of its bytecode a function runs before V8 considers it again; the default is 67,584.
 * A daemon's value is lower, because a longer delay also postpones its highest rate.
 */
const BUDGET_BYTES = { daemon: 400_000, audit: 1_000_000 } as const

/**
 * Makes V8 wait longer before it optimises a function, in all threads. Only has an effect on Node.js 20.
 *
 * Call this after the threads have loaded their code. It changes a V8 flag, and V8 then rejects the cached
 * code of Node.js' built-in modules, so any later thread starts more slowly.
 */
export function compileLate(task: 'daemon' | 'audit'): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString(`--interrupt-budget=${BUDGET_BYTES[task]}`)
}
