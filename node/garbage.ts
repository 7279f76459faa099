/**
 * Limits the garbage that a process holds. On a machine with much memory, V8 lets a heap grow to four times its
 * live objects. The C library then keeps the memory of that garbage's buffers, too.
 */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { liveElections, type State } from '../core/ledger/index.ts'

/** How much a small heap may grow beyond its live objects before V8 collects it. */
const GROWTH_PERCENT = 50
/** Minimum number of voters or ciphertexts of a count for which a node saves memory. */
const LARGE = 32_768

let isHeapSmall = false
let collect: (() => void) | undefined

/** Makes V8 collect garbage sooner in all threads, or as usual again. */
export function keepHeapSmall(isWanted = true): void {
  if (isWanted !== isHeapSmall) setFlagsFromString(`--heap-growing-percent=${isWanted ? GROWTH_PERCENT : 0}`)
  isHeapSmall = isWanted
}

/**
 * Keeps the heap small while an election with shuffles has a large roll, because its count needs the room. At
 * other times, a small heap would only cost a tenth of the node's highest rate.
 */
export function fitHeapTo(state: State): void {
  keepHeapSmall(liveElections(state).some(({ mixing, roll }) => mixing && (roll?.voters ?? 0) >= LARGE))
}

/**
 * Frees the buffers of a count's previous step, if the next step is large. This stops the thread for some
 * tenths of a second.
 */
export function collectGarbageBefore(ciphertexts: number): void {
  if (ciphertexts < LARGE) return
  if (collect === undefined) {
    setFlagsFromString('--expose-gc')
    collect = runInNewContext('gc') as () => void
  }
  collect()
}
