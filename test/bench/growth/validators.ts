/** What each daemon of a network uses for its blocks, if the network has many validators. */
import { setTimeout as wait } from 'node:timers/promises'
import { type BenchDaemons, costsOf, residentMemory, withDaemons } from '../daemons.ts'
import { withNetwork } from '../made-network.ts'
import type { Note } from './note.ts'

/** Until all validators have found each other. */
const START_MS = 10_000
const MEASURED_MS = 20_000
const BLOCKS = 100

export async function holdBlocks(validators: number, note: Note): Promise<void> {
  await withNetwork({ validators }, (network) =>
    withDaemons(network, async (daemons) => {
      await wait(START_MS)
      const before = await heightOf(daemons)
      const { cpuMs } = await costsOf(daemons.pids, () => wait(MEASURED_MS))
      const blocks = (await heightOf(daemons)) - before
      const all = await Promise.all(daemons.pids.map(residentMemory))
      const mean = cpuMs.reduce((sum, ms) => sum + ms, 0) / validators
      note(`${BLOCKS}-blocks`, {
        cpuMs: (BLOCKS * mean) / blocks,
        peak: Math.max(...all.map(({ peak }) => peak)),
      })
    }),
  )
}

async function heightOf({ client }: BenchDaemons): Promise<number> {
  return (await client.elections()).height
}
