/** Chooses among the builds of the kernel. */
import type { GroupArithmetic } from '../arithmetic.ts'
import { passesSelfTest } from '../self-test.ts'
import { createKernelArithmetic } from './kernel-arithmetic.ts'
import { KERNEL_KINDS, type KernelKind } from './kinds.ts'
import { createKernelMemory } from './memory.ts'
import { createTables } from './tables.ts'
import type { WideKernel } from './wide-kernel.ts'

let chosen: GroupArithmetic | undefined

/**
 * Finds the fastest build of the kernel that runs here and passes its self-test; undefined if there is none.
 */
export function fastestKernel(wide?: WideKernel): GroupArithmetic | undefined {
  const builds = wide === undefined ? KERNEL_KINDS : [wide, ...KERNEL_KINDS]
  for (const build of chosen === undefined ? builds : []) {
    const kernel = createKernel(build)
    if (kernel !== undefined && passesSelfTest(kernel)) chosen = kernel
    if (chosen !== undefined) break
  }
  return chosen
}

/**
 * Creates an instance of a kernel build. Returns undefined if the build does not run here, or if the build is
 * the wide kernel (the C addon) and its `combine` function fails the self-test.
 */
export function createKernel(build: KernelKind | WideKernel): GroupArithmetic | undefined {
  const [functions, wide] = typeof build === 'string' ? [build] : [build.functions, build]
  const memory = createKernelMemory(functions)
  if (memory === undefined) return undefined
  const tables = createTables(memory)
  if (wide?.combinesRightly(memory, tables) === false) return undefined
  return createKernelArithmetic(memory, tables, wide?.commit)
}
