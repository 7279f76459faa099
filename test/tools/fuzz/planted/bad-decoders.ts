/** Decoders that each break one promise. The judge and the watchdog must detect them. */
import type { FuzzTarget } from '../types.ts'

const SAMPLE = Uint8Array.of(1, 2, 3, 4, 5, 6, 7, 8)
const kept: unknown[] = []

function target(name: string, take: FuzzTarget['take']): FuzzTarget {
  return { name, covers: [], form: 'bytes', samples: [SAMPLE], take }
}

const isSample = (input: Uint8Array): boolean => input.every((byte, at) => byte === SAMPLE[at])

/** Uses this much processor time on this thread, however busy the machine and the other threads are. */
function work(ms: number): void {
  const begin = process.threadCpuUsage()
  for (let spent = 0; spent < ms;) {
    const { user, system } = process.threadCpuUsage(begin)
    spent = (user + system) / 1000
  }
}

/** The decoders, by the promise that each breaks. All of them accept their sample correctly. */
export const BAD_DECODERS: Readonly<Record<string, FuzzTarget>> = {
  good: target('good', (input) => ({ isTaken: true, again: input.slice() })),
  throws: target('throws', (input) => {
    if (!isSample(input)) throw new RangeError('offset is out of bounds')
    return { isTaken: true }
  }),
  slow: target('slow', (input) => {
    if (!isSample(input)) work(110)
    return { isTaken: true }
  }),
  hangs: target('hangs', (input) => {
    if (!isSample(input)) for (;;);
    return { isTaken: true }
  }),
  dies: target('dies', (input) => {
    if (!isSample(input)) process.kill(process.pid, 'SIGKILL')
    return { isTaken: true }
  }),
  'changes its input': target('changes its input', (input) => {
    input[0] = (input[0] ?? 0) ^ 1
    return { isTaken: true }
  }),
  'takes two encodings': target('takes two encodings', () => ({ isTaken: true, again: SAMPLE })),
  grows: target('grows', () => {
    kept.push(new Array(20_000).fill(0))
    return { isTaken: true }
  }),
  refuses: target('refuses', () => ({ isTaken: false, why: 'nothing is good enough' })),
}
