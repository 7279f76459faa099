/**
 * Manages the precomputed tables for pairs of fixed points. There is one table for (g, g), and a (g, key)
 * table for each recently used key.
 */
import { GENERATOR, type Point, writeCoordinates } from '../group.ts'
import { MAX_KEY_TABLES } from './limits.ts'
import type { KernelMemory } from './memory.ts'

/** Each function returns the address of a table, and builds the table first if it is missing. */
export interface FixedBaseTables {
  readonly generator: () => number
  readonly key: (key: Point) => number
}

/** Creates the manager of a kernel's tables. A kernel must have only one. */
export function createTables(memory: KernelMemory): FixedBaseTables {
  const { functions, sizes } = memory
  const build = (slot: number, first: Point, second: Point): number => {
    const table = memory.table(slot)
    const mark = memory.mark()
    const pair = memory.reserve(sizes.point)
    functions.readExtended(pair, memory.put(writeCoordinates([first, second])), 2)
    functions.prepareFixed(table, pair, memory.reserve(sizes.fixedScratch))
    memory.releaseTo(mark)
    return table
  }

  let isBuilt = false
  /** Maps each key, in hexadecimal, to the slot of its table. The least recently used key comes first. */
  const slots = new Map<string, number>()
  const names = new WeakMap<Point, string>()

  return {
    generator: () => {
      if (!isBuilt) build(0, GENERATOR, GENERATOR)
      isBuilt = true
      return memory.table(0)
    },
    key: (key) => {
      const name = names.get(key) ?? key.toHex()
      names.set(key, name)
      const cached = slots.get(name)
      if (cached !== undefined) {
        slots.delete(name)
        slots.set(name, cached)
        return memory.table(cached)
      }

      let slot = slots.size + 1
      if (slot > MAX_KEY_TABLES) {
        const [oldest, freed] = slots.entries().next().value!
        slots.delete(oldest)
        slot = freed
      }
      const table = build(slot, GENERATOR, key)
      slots.set(name, slot)
      return table
    },
  }
}
