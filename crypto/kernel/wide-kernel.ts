/**
 * Loads the wide kernel (`wide/wide.h`), an addon in C that the build puts next to the program if it finds a compiler. It changes the speed only. Without
 * the file, or on a processor without its instructions, WebAssembly computes the same.
 */

/** Each function takes the memory of a fused kernel, and then the operands of its namesake in `KernelFunctions`. */
export type WideKernel = Readonly<
  Record<
    'decode' | 'readEighths' | 'normalise' | 'checkSubgroup' | 'sumOfMultiples' | 'combine',
    (memory: Uint8Array, ...operands: number[]) => void
  >
>

export const WIDE_KERNEL_FILE = 'wide-kernel.linux-x64.node'

/** Returns undefined if the file is missing, or does not run on this system or processor. */
export function loadWideKernel(path?: string): WideKernel | undefined {
  // biome-ignore lint/style/noRestrictedGlobals: as in `crypto/openssl.ts`, what is done here changes speed only
  const node = typeof process === 'object' ? process : undefined
  if (node === undefined) return undefined
  const addon: { exports: Partial<WideKernel> } = { exports: {} }
  try {
    if (path === undefined && (node.platform !== 'linux' || node.arch !== 'x64')) return undefined
    const { fileURLToPath } = node.getBuiltinModule('node:url')
    node.dlopen(addon, path ?? fileURLToPath(new URL(WIDE_KERNEL_FILE, import.meta.url)))
  } catch {
    return undefined
  }
  return addon.exports.combine === undefined ? undefined : (addon.exports as WideKernel)
}
