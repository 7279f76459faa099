/** Chooses among the builds of the kernel. */
import type { Arithmetic } from '../arithmetic.ts'
import { isSound } from '../self-test.ts'
import { createKernelArithmetic } from './kernel-arithmetic.ts'
import { KERNEL_KINDS } from './kinds.ts'
import { createKernelMemory } from './memory.ts'
import type { WideKernel } from './wide-kernel.ts'

let chosen: Arithmetic | undefined

/** The fastest build of the kernel that runs here and passes its self-test; undefined if there is none. */
export function fastestKernel(wide?: WideKernel): Arithmetic | undefined {
  const builds = wide === undefined ? KERNEL_KINDS : [wide, ...KERNEL_KINDS]
  for (const build of chosen === undefined ? builds : []) {
    const memory = createKernelMemory(build)
    if (memory === undefined) continue
    const kernel = createKernelArithmetic(memory)
    if (isSound(kernel)) chosen = kernel
    if (chosen !== undefined) break
  }
  return chosen
}
