/**
 * Delays V8's optimising compiler. By default, Node.js 20 optimises hundreds of functions in a daemon's first
 * seconds under load. The compiler's threads then use as much processor time as the main thread, and on a
 * machine without a spare core, ballots pile up. With the delay, the compiler takes the busiest functions
 * first and spreads its work. An audit of 1,000 ballots takes about a sixth less time, too.
 *
 * A daemon runs no dummy load to warm up the compiler. A warm-up would slow each start, and V8 discards code
 * that stays unused.
 */
import { setFlagsFromString } from 'node:v8'

/** How many bytes of its bytecode a function runs before V8 considers it again. */
const BUDGET_BYTES = { default: 67_584, daemon: 400_000, audit: 1_000_000 } as const
/** Number of transactions after which a daemon's busiest functions are compiled. */
const FIRST_TRANSACTIONS = 6000
/**
 * A block with at least `from` transactions counts as at least `countsAs`. Such blocks come from separate
 * voters, and each of these runs much more code than a ballot in a batch.
 */
const CROWD_BLOCK = { from: 16, countsAs: 200 } as const
/**
 * These flags make V8 copy less code into each function that it optimises. That saves a third of the
 * compiler's work, and about a tenth of a daemon's processor time in its first half minute under load.
 */
const SMALL_CODE = '--max-inlined-bytecode-size-cumulative=250 --no-turbo-loop-peeling'

/**
 * Makes V8 wait longer before it optimises a function, in all threads. Only has an effect on Node.js 20.
 *
 * Call this after the threads have loaded their code. It changes a V8 flag, and V8 then rejects the cached
 * code of Node.js' built-in modules, so any later thread starts more slowly.
 */
export function delayJit(task: 'daemon' | 'audit'): void {
  setJitInterruptBudget(BUDGET_BYTES[task])
  if (task === 'daemon') setV8FlagsOnNode20(SMALL_CODE)
}

/** Ends the delay after the first transactions, because it would also postpone the daemon's highest rate. */
export function endJitDelayAfterTransactions(daemon: {
  onBlock(listener: (block: { readonly transactions: number }) => void): void
}): void {
  let left = FIRST_TRANSACTIONS
  daemon.onBlock(({ transactions }) => {
    if (left <= 0) return
    left -= transactions < CROWD_BLOCK.from ? transactions : Math.max(transactions, CROWD_BLOCK.countsAs)
    if (left <= 0) setJitInterruptBudget(BUDGET_BYTES.default)
  })
}

function setJitInterruptBudget(bytes: number): void {
  setV8FlagsOnNode20(`--interrupt-budget=${bytes}`)
}

function setV8FlagsOnNode20(flags: string): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString(flags)
}
