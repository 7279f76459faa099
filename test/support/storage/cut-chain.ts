/** Cuts the power of a chain's disk at a chosen write. */
import type { ChainDatabase } from '../../../storage/types.ts'

/** What a power cut leaves of the write that is under way. A batch is whole or absent. */
export const TEARS = ['nothing', 'a beginning', 'holes', 'all'] as const

const CUT = new Error('the power is cut')

/** Runs `use` on a disk that ends at its write of this number, from 0. Returns false if there were fewer. */
export async function cutPowerAt(
  database: ChainDatabase,
  at: number,
  tear: (typeof TEARS)[number],
  use: (cutting: ChainDatabase) => Promise<unknown>,
): Promise<boolean> {
  let writes = 0
  const cutting: ChainDatabase = {
    ...database,
    write: async (batch) => {
      const isCut = writes++ === at
      if (!isCut || tear === 'all') await database.write(batch)
      if (isCut) throw CUT
    },
    segments: {
      ...database.segments,
      remove: async (segment) => {
        const isCut = writes++ === at
        if (!isCut || tear === 'all') await database.segments.remove(segment)
        if (isCut) throw CUT
      },
      append: async (segment, position, bytes) => {
        if (writes++ !== at) return database.segments.append(segment, position, bytes)
        if (tear === 'all') await database.segments.append(segment, position, bytes)
        if (tear === 'a beginning')
          await database.segments.append(segment, position, bytes.subarray(0, bytes.length >> 1))
        if (tear === 'holes')
          await database.segments.append(
            segment,
            position,
            bytes.map((byte, i) => (i & 512 ? byte : 0)),
          )
        throw CUT
      },
    },
  }

  try {
    await use(cutting)
    return false
  } catch (error) {
    if (error !== CUT) throw error
    return true
  }
}
