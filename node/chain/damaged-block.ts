/** Defines the errors with which a node refuses a block that is damaged on its disk, or not fetched yet. */
import { LACKING_HISTORY, NetworkError } from '../../network/network-error.ts'

/** It is a refusal, so a peer or client that gets it asks another node, and punishes none. */
export class DamagedBlockError extends NetworkError {
  readonly height: number

  constructor(height: number) {
    super('refused', `this node's copy of block ${height} is damaged; ask another node`)
    this.height = height
  }
}

/** The refusal of history that a state sync has skipped (`../backfill/`). `what` is such as "block 7". */
export class LackingHistoryError extends NetworkError {
  constructor(what: string) {
    super('refused', `${LACKING_HISTORY}, and lacks ${what}; ask another node`)
  }
}

/** Returns the value of a read, or undefined if it needs a block that is damaged or not fetched yet. */
export function catchDamagedBlock<T>(read: Promise<T>): Promise<T | undefined> {
  return read.catch((error: unknown) => {
    if (error instanceof DamagedBlockError || error instanceof LackingHistoryError) return undefined
    throw error
  })
}

/** Returns the value of a read, or undefined if it needs history that is not fetched yet. */
export function catchLackingHistory<T>(read: Promise<T>): Promise<T | undefined> {
  return read.catch((error: unknown) => {
    if (error instanceof LackingHistoryError) return undefined
    throw error
  })
}
