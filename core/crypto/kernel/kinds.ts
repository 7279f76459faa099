/**
 * The builds of the kernel, fastest first. `fused` needs relaxed vectors and a processor with fused
 * multiply-add, and `simd` needs 128-bit vectors.
 */
export const KERNEL_KINDS = ['fused', 'simd', 'scalar'] as const

export type KernelKind = (typeof KERNEL_KINDS)[number]

/**
 * The functions of the wide kernel. Each takes the memory of a fused kernel, and then the operands of the
 * function with the same name in `KernelFunctions`. The addon may also export `sha256`.
 */
export type WideFunctions = Readonly<
  Record<
    'decode' | 'readEighths' | 'normalise' | 'checkSubgroup' | 'sumOfMultiples' | 'combine',
    (memory: Uint8Array, ...operands: number[]) => void
  >
>
