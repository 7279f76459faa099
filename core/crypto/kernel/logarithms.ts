/**
 * Finds discrete logarithms with the kernel, using the baby-step giant-step method. The arithmetic is in
 * `assembly/logarithm.ts`.
 *
 * The table of baby steps is kept in a separate instance of the kernel, so that its memory can be freed after
 * the search. Searches with small bounds share one instance, because each new one hastens a full garbage
 * collection.
 */
import { memoize } from '../../base/memoize.ts'
import type { DiscreteLogs } from '../arithmetic.ts'
import { GENERATOR, type Point, SCALAR_BYTES, writeCoordinates } from '../group.ts'
import { type LogarithmPlan, planLogarithms } from '../logarithm-plan.ts'
import { MAX_SHARED_LOGARITHM, STRIDE_PAIRS } from './limits.ts'
import type { KernelMemory } from './memory.ts'

const KEY_BYTES = 8
const SLOT_BYTES = 8
const NEW_CURSOR = new Uint8Array(12)
/** The shared table is planned for this many logarithms. */
const SHARED_COUNT = 128

const sharedSearch = memoize((kernel: KernelMemory) =>
  createSearch(createWalker(kernel.sibling()), planLogarithms(MAX_SHARED_LOGARITHM, SHARED_COUNT)),
)

/**
 * Prepares the search for `count` logarithms in 0..bound. The first search creates the table of baby steps.
 */
export function createKernelLogarithms(kernel: KernelMemory, bound: bigint, count: number): DiscreteLogs {
  const plan = planLogarithms(bound, count)
  let find: DiscreteLogs['find'] | undefined
  return {
    find: (point) => {
      find ??=
        bound <= MAX_SHARED_LOGARITHM
          ? sharedSearch(kernel)
          : createSearch(createWalker(kernel.sibling()), plan)
      const logarithm = find(point)
      return logarithm !== undefined && logarithm <= bound ? logarithm : undefined
    },
  }
}

/** The points [0]D, [1]D, ... [steps - 1]D, prepared so that the kernel can compute them in blocks. */
interface Strides {
  readonly steps: number
  readonly pairs: number
  readonly strides: number
  /**
   * The addresses of two points with Z = 1. The start point of a walk plus `toCentre` is the centre of the
   * first block. A block's centre plus `toNext` is the centre of the next block.
   */
  readonly toCentre: number
  readonly toNext: number
}

interface Walker {
  readonly memory: KernelMemory
  /** The address of the current block's lookup keys. The keys are valid only while `walk` calls `visit`. */
  readonly keys: number
  /** Writes a point to both lanes of a new pair, and returns the pair's address. */
  readonly put: (point: Point) => number
  /** Adds [k]G to a pair. k may be negative. */
  readonly addMultiple: (to: number, k: number) => void
  readonly createStrides: (k: number, steps: number) => Strides
  /** Visits the points start + [i]D in blocks, until `visit` returns true. */
  readonly walk: (strides: Strides, start: number, visit: (first: number, count: number) => boolean) => void
}

function createWalker(memory: KernelMemory): Walker {
  const { functions, sizes } = memory
  const scalar = memory.reserve(SCALAR_BYTES)
  const keys = memory.reserve((4 * STRIDE_PAIRS + 1) * KEY_BYTES)
  const scratch = memory.reserve((STRIDE_PAIRS + 1) * sizes.stepScratch)
  const running = memory.reserve(sizes.point)
  const centre = memory.reserve(sizes.point)

  const put = (point: Point): number => {
    const at = memory.reserve(sizes.point)
    functions.readExtended(at, memory.put(writeCoordinates([point, point])), 2)
    return at
  }
  const normalise = (point: number): void => functions.normalise(point, 1, scratch)
  const add = (to: number, point: number, k: bigint): void => {
    memory.writeScalar(scalar, k < 0n ? -k : k)
    functions.addMultiples(to, point, 1, scalar, k < 0n ? 1 : 0)
  }

  const generator = put(GENERATOR)
  const addMultiple = (to: number, k: number): void => add(to, generator, BigInt(k))
  const multiple = (k: number): number => {
    const at = memory.reserve(sizes.point)
    functions.setNeutral(at)
    addMultiple(at, k)
    return at
  }
  const affineMultiple = (k: number): number => {
    const at = multiple(k)
    normalise(at)
    return at
  }

  return {
    memory,
    keys,
    put,
    addMultiple,
    createStrides: (k, steps) => {
      const pairs = Math.min(STRIDE_PAIRS, Math.ceil((steps - 1) / 4))
      const strides = memory.reserve(pairs * sizes.stride)
      functions.prepareStrides(strides, multiple(k), pairs, scratch)
      const toCentre = affineMultiple(2 * pairs * k)
      const toNext = affineMultiple((4 * pairs + 1) * k)
      return { steps, pairs, strides, toCentre, toNext }
    },
    walk: ({ steps, pairs, strides, toCentre, toNext }, start, visit) => {
      const length = 4 * pairs + 1
      functions.copyPoint(running, start)
      for (let first = 0; first < steps; first += length) {
        add(running, first === 0 ? toCentre : toNext, 1n)
        functions.copyPoint(centre, running)
        normalise(centre)
        functions.stepKeys(keys, centre, strides, pairs, scratch)
        if (visit(first, Math.min(length, steps - first))) return
      }
    },
  }
}

function createSearch(walker: Walker, { bound, size, width, giants }: LogarithmPlan): DiscreteLogs['find'] {
  const { memory, keys } = walker
  const { functions, sizes } = memory
  // At least half of the slots stay empty.
  const slots = 2 ** Math.ceil(Math.log2(2 * (size + 1)))
  const table = memory.reserve(slots * SLOT_BYTES)
  const cursor = memory.reserve(NEW_CURSOR.length)
  const difference = memory.reserve(sizes.point)
  const neutral = memory.reserve(sizes.point)

  functions.setNeutral(neutral)
  walker.walk(walker.createStrides(1, size + 1), neutral, (first, count) => {
    functions.insertSteps(table, slots - 1, keys, count, first)
    return false
  })
  const giantStrides = walker.createStrides(-width, giants)

  /**
   * Yields each match between the current block's keys and the table. A match consists of the key's position
   * in the block and the number of the baby step. Only a little more than 32 bits are compared, so a match
   * may be a false positive.
   */
  function* listMatches(count: number): Generator<readonly [place: number, baby: number]> {
    memory.write(cursor, NEW_CURSOR)
    while (functions.nextMatch(table, slots - 1, keys, count, cursor) !== 0) {
      const view = new DataView(memory.read(cursor, NEW_CURSOR.length).buffer)
      yield [view.getUint32(0, true), view.getUint32(8, true)]
    }
  }

  return (point) => {
    const mark = memory.mark()
    const wanted = walker.put(point)
    const start = memory.reserve(sizes.point)
    functions.copyPoint(start, wanted)
    walker.addMultiple(start, -size)

    const isRight = (candidate: number): boolean => {
      if (candidate < 0 || candidate > bound) return false
      functions.copyPoint(difference, wanted)
      walker.addMultiple(difference, -candidate)
      return functions.isNeutral(difference) !== 0
    }

    let logarithm: number | undefined
    walker.walk(giantStrides, start, (first, count) => {
      for (const [place, baby] of listMatches(count)) {
        const middle = width * (first + place) + size
        logarithm = [middle + baby, middle - baby].find(isRight)
        if (logarithm !== undefined) return true
      }
      return false
    })
    memory.releaseTo(mark)
    return logarithm === undefined ? undefined : BigInt(logarithm)
  }
}
