/** Defines the error with which a node refuses a block that is damaged on its disk (`stored-blocks.ts`). */
import { NetworkError } from '../../network/index.ts'

/** It is a refusal, so a peer or client that gets it asks another node, and punishes none. */
export class DamagedBlockError extends NetworkError {
  readonly height: number

  constructor(height: number) {
    super('refused', `this node's copy of block ${height} is damaged; ask another node`)
    this.height = height
  }
}

/** Returns the value of a read, or undefined if it needs a damaged block. */
export function catchDamagedBlock<T>(read: Promise<T>): Promise<T | undefined> {
  return read.catch((error: unknown) => {
    if (error instanceof DamagedBlockError) return undefined
    throw error
  })
}
