/**
 * A disk that loses power at a chosen moment. Between any two operations everything can stop, and unsynced
 * records of the WAL are lost. It also checks "persist, then speak": nothing but the prepare for an own
 * proposal may be signed while records are unsynced.
 */
import { isDeepStrictEqual } from 'node:util'
import type { SigningSlot, WriteAheadLog } from '../../../storage/types.ts'
import type { NodeDisk } from '../node/node-network.ts'

export interface CrashingDisk {
  /** The disk of the running node. It no longer responds after the power cut. */
  readonly disk: NodeDisk
  /** Whether the power was cut. */
  isDead(): boolean
  /** Cuts the power now, unless it was already cut. */
  cut(): void
  /**
   * Marks an operation outside the disk, such as sending, as a moment at which the power can be cut. After a
   * cut, the promise never resolves.
   */
  moment(): Promise<void>
  /** Signatures that were requested while records were not durable yet. */
  readonly spokeTooEarly: readonly string[]
  /** Number of moments so far. */
  moments(): number
}

/** A WAL that can lose unsynced records. */
export interface VolatileWal extends WriteAheadLog {
  pending(): number
  cutPower(): void
}

export function aVolatileWal(): VolatileWal {
  let durable: { readonly height: number; readonly records: readonly Uint8Array[] } = {
    height: 0,
    records: [],
  }
  let current = durable
  return {
    height: () => current.height,
    records: () => current.records,
    append: async (record) => {
      current = { ...current, records: [...current.records, record.slice()] }
    },
    sync: async () => {
      durable = current
    },
    reset: async (height) => {
      current = { height, records: [] }
    },
    dropHistory: async () => {
      durable = current
    },
    close: async () => {},
    pending: () => current.records.length - (current.height === durable.height ? durable.records.length : 0),
    cutPower: () => {
      current = durable
    },
  }
}

/**
 * Creates a disk that loses power at moment number `at`, just before or after an operation. With Infinity, it
 * never does.
 */
export function aCrashingDisk(below: NodeDisk, wal: VolatileWal, at: number): CrashingDisk {
  const spokeTooEarly: string[] = []
  let moments = 0
  let isDead = false
  let lastSlot: SigningSlot | undefined
  const cut = (): void => {
    if (isDead) return
    isDead = true
    wal.cutPower()
  }
  const moment = async (): Promise<void> => {
    if (!isDead && moments++ === at) cut()
    if (isDead) await new Promise<never>(() => {})
  }
  const guarded = async <T>(work: () => Promise<T>): Promise<T> => {
    await moment()
    const result = await work()
    await moment()
    return result
  }
  return {
    isDead: () => isDead,
    cut,
    moment,
    spokeTooEarly,
    moments: () => moments,
    disk: {
      database: {
        ...below.database,
        segments: {
          ...below.database.segments,
          append: (...parameters) => guarded(() => below.database.segments.append(...parameters)),
          remove: (segment) => guarded(() => below.database.segments.remove(segment)),
        },
        write: (batch) => guarded(() => below.database.write(batch)),
        close: async () => {},
      },
      wal: {
        height: () => wal.height(),
        records: () => wal.records(),
        append: (record) => guarded(() => wal.append(record)),
        sync: () => guarded(() => wal.sync()),
        reset: (height) => guarded(() => wal.reset(height)),
        dropHistory: () => guarded(() => wal.dropHistory()),
        close: async () => {},
      },
      lastSigned: {
        sign: (slot, ...request) => {
          const followsProposal = slot.step === 2 && isDeepStrictEqual(lastSlot, { ...slot, step: 1 })
          if (wal.pending() > Number(followsProposal))
            spokeTooEarly.push(`${JSON.stringify(slot)} over ${wal.pending()} records`)
          lastSlot = slot
          return guarded(() => below.lastSigned.sign(slot, ...request))
        },
        lastSlot: () => below.lastSigned.lastSlot(),
        mayHaveSigned: (slot, bytes) => below.lastSigned.mayHaveSigned(slot, bytes),
        close: async () => {},
      },
    },
  }
}
