/** A disk that can be copied while its node runs, as when an operator copies a home or restores a backup. */
import {
  type BatchOperation,
  createMemoryLastSigned,
  createMemoryWal,
  type LastSigned,
} from '../../../storage/index.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { aDisk, type NodeDisk } from '../node/node-network.ts'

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
        database: createMemoryDatabase(),
        wal: createMemoryWal(),
        lastSigned: createMemoryLastSigned(),
      }
      const batch: BatchOperation[] = []
      for await (const [key, value] of database.entries({ from: Uint8Array.of(0), to: Uint8Array.of(255) }))
        batch.push({ type: 'put', key, value })
      await copy.database.write(batch)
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
