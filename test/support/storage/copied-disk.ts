/** A disk that can be copied while its node runs, as when an operator copies a home or restores a backup. */

import { createMemoryLastSigned, createMemoryWal, type LastSigned } from '../../../storage/index.ts'
import { aDisk, type NodeDisk } from '../node/node-network.ts'
import { copyChainDatabase } from './memory-chain.ts'

export interface CopiedDisk extends NodeDisk {
  /** Returns a new disk with the current content. */
  copy(): Promise<NodeDisk>
}

/** Creates an empty {@link CopiedDisk}. */
export function aCopiedDisk(): CopiedDisk {
  const { database, wal, lastSigned } = aDisk()
  let signed: Pick<SignRequest, 'slot' | 'bytes'> | undefined
  return {
    database,
    wal,
    lastSigned: {
      sign: (slot, bytes, sign) => {
        const request = { slot: { ...slot }, bytes: bytes.slice() }
        return lastSigned.sign(slot, bytes, (own) => {
          signed = request
          return sign(own)
        })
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
      if (signed !== undefined) await copy.lastSigned.sign(signed.slot, signed.bytes, (bytes) => bytes)
      return copy
    },
  }
}

interface SignRequest {
  readonly slot: Parameters<LastSigned['sign']>[0]
  readonly bytes: Uint8Array
}
