/** A disk that can be copied while its node runs, as when an operator copies a home or restores a backup. */

import { createMemoryLastSigned } from '../../../storage/last-signed.ts'
import type { LastSigned } from '../../../storage/types.ts'
import { createMemoryWal } from '../../../storage/wal.ts'
import { aDisk, type NodeDisk } from '../node/node-network.ts'
import { copyChainDatabase } from './memory-chain.ts'

export interface CopiedDisk extends NodeDisk {
  /** Returns a new disk with the current content. */
  copy(): Promise<NodeDisk>
}

/** Creates an empty {@link CopiedDisk}. */
export function aCopiedDisk(): CopiedDisk {
  const { database, wal, lastSigned } = aDisk()
  /** The signed requests of the last height, which give a copy the same record. */
  let signed: readonly Parameters<LastSigned['sign']>[] = []
  return {
    database,
    wal,
    lastSigned: {
      sign: (slot, bytes, sign, following) => {
        const noteAndSign = (own: Uint8Array): Uint8Array => {
          signed = [...signed.filter(([{ height }]) => height === slot.height), [slot, own, sign, following]]
          return sign(own)
        }
        return lastSigned.sign(slot, bytes, noteAndSign, following)
      },
      lastSlot: () => lastSigned.lastSlot(),
      mayHaveSigned: (slot, bytes) => lastSigned.mayHaveSigned(slot, bytes),
      close: () => lastSigned.close(),
    },
    copy: async () => {
      const copy = {
        database: await copyChainDatabase(database),
        wal: createMemoryWal(),
        lastSigned: createMemoryLastSigned(),
      }
      await copy.wal.reset(wal.height())
      for (const record of wal.records()) await copy.wal.append(record)
      for (const request of signed) await copy.lastSigned.sign(...request)
      return copy
    },
  }
}
