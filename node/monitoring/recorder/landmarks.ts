/**
 * Keeps the ids of some blocks of this run: all recent ones, and ever fewer of the older ones. All nodes keep the
 * same heights, so two support files share a block even if they were written hours apart.
 */
import { toHex } from '../../../core/base/bytes.ts'
import { MAX_LANDMARKS_OF_A_LEVEL } from './limits.ts'

export interface Landmark {
  readonly height: number
  readonly blockId: string
  readonly stateRoot: string
}

export class Landmarks {
  readonly #byHeight = new Map<number, Landmark>()

  add(height: number, blockId: Uint8Array, stateRoot: Uint8Array): void {
    const lowestBit = height & -height
    this.#byHeight.delete(height - MAX_LANDMARKS_OF_A_LEVEL * lowestBit)
    this.#byHeight.set(height, { height, blockId: toHex(blockId), stateRoot: toHex(stateRoot) })
  }

  /** Lists the lowest first. */
  list(): readonly Landmark[] {
    return [...this.#byHeight.values()]
  }
}
