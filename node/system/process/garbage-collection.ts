/**
 * Limits the garbage that a process holds. On a machine with much memory, V8 lets a heap grow to four times
 * its live objects. The C library then keeps the memory of that garbage's buffers, too.
 */
import type { Session } from 'node:inspector/promises'
import { setFlagsFromString } from 'node:v8'
import { measureResidentBytes } from './resident-memory.ts'

/** How much a small heap may grow beyond its live objects before V8 collects it. */
const GROWTH_PERCENT = 30
/** Minimum number of voters or ciphertexts of a count for which a node saves memory. */
const LARGE = 32_768
/** Maximum resident memory with which a process makes no collection of its own. */
const ROOMY_BYTES = 350_000_000
/** Minimum number of a block's transactions in a rush. Only a node that is busy with ballots makes such blocks. */
const RUSH_TRANSACTIONS = 256

let isHeapSmall = false
let session: Promise<Session> | undefined

/** Makes V8 collect garbage sooner in all threads, or as usual again. */
export function keepHeapSmall(isWanted = true): void {
  if (isWanted !== isHeapSmall) setFlagsFromString(`--heap-growing-percent=${isWanted ? GROWTH_PERCENT : 0}`)
  isHeapSmall = isWanted
}

/** Keeps a node's heap small, except in a rush, because a small heap costs an eighth of the highest rate. */
export function sizeHeapForBlock(transactions: number): void {
  keepHeapSmall(transactions < RUSH_TRANSACTIONS)
}

/**
 * Frees all garbage and compacts the heap, if the next step of a count is large and the process may be large
 * already. After 200,000 ballots, this returns 100 MB and stops the thread for half a second.
 */
export async function collectUnderPressure(ciphertexts: number): Promise<void> {
  const residentBytes = measureResidentBytes()
  if (residentBytes === undefined || residentBytes > ROOMY_BYTES) await collectAfterLargeCount(ciphertexts)
}

/** Frees all garbage and compacts the heap, if `count` is a large number of voters or ciphertexts. */
export async function collectAfterLargeCount(count: number): Promise<void> {
  if (count < LARGE) return
  session ??= connectInspector()
  // The collection only saves memory, so the work goes on if Node.js has no inspector or forbids its use.
  await session.then((inspector) => inspector.post('HeapProfiler.collectGarbage')).catch(() => undefined)
}

/** Connects to this thread's inspector, which opens no port. Unlike `gc()`, it can make the heap shrink. */
async function connectInspector(): Promise<Session> {
  const inspector = new (await import('node:inspector/promises')).Session()
  inspector.connect()
  return inspector
}
