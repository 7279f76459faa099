/**
 * Prepares a process that makes a load, so that it leaves as much processor time as possible to daemons on
 * the same machine.
 */
import { setFlagsFromString } from 'node:v8'
import { hashNatively } from '../../../node/native-hasher.ts'

/** Lowers this process's own use of the processors. Call it once, before the load. */
export async function spareProcessors(): Promise<void> {
  // The client checks the roots of all blocks.
  await hashNatively()
  // V8 counts sent buffers as growth of the small heap, and would collect all of it twice a second. At 2,000
  // ballots a second, that is about a third of the client's work.
  setFlagsFromString('--heap-growing-percent=400')
}
