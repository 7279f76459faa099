/**
 * Lists the builds of the kernel, fastest first. `fused` needs WebAssembly's relaxed SIMD instructions and a
 * processor with fused multiply-add. `simd` needs 128-bit SIMD.
 */
export const KERNEL_KINDS = ['fused', 'simd', 'scalar'] as const

export type KernelKind = (typeof KERNEL_KINDS)[number]

/**
 * The functions of the wide kernel (the C addon). Each takes the memory of a `fused` kernel instance as its
 * first argument. The other arguments are those of the function with the same name in `KernelFunctions`. The
 * addon may also export `sha256`.
 */
export type WideFunctions = Readonly<
  Record<
    'decode' | 'readEighths' | 'normalise' | 'checkSubgroup' | 'sumOfMultiples' | 'combine',
    (memory: Uint8Array, ...operands: number[]) => void
  >
>
