/**
 * Loads the wide kernel (`wide/wide.h`), a C addon. The build puts the addon into `dist/node/` if a C
 * compiler is available. The addon only affects speed: if it is missing, or the processor lacks its
 * instructions, WebAssembly computes the same results.
 */
import type { WideFunctions } from './kinds.ts'
import { commitWide } from './wide-commitments.ts'
import { combinesRightly } from './wide-self-test.ts'

/**
 * The wide kernel's functions. `commit` and the self-test are passed in this object instead of being
 * imported, so that pages do not load their code.
 */
export interface WideKernel {
  readonly functions: WideFunctions
  readonly commit: typeof commitWide
  readonly combinesRightly: typeof combinesRightly
}

export const WIDE_KERNEL_FILE = 'wide-kernel.linux-x64.node'

/** Loads the addon. Returns undefined if the file is missing, or does not run on this system or processor. */
export function loadWideKernel(path?: string): WideKernel | undefined {
  // biome-ignore lint/style/noRestrictedGlobals: only affects speed; see `core/crypto/openssl.ts`
  const node = typeof process === 'object' ? process : undefined
  if (node === undefined) return undefined
  const addon: { exports: Partial<WideFunctions> } = { exports: {} }
  try {
    if (path === undefined && (node.platform !== 'linux' || node.arch !== 'x64')) return undefined
    const { fileURLToPath } = node.getBuiltinModule('node:url')
    node.dlopen(addon, path ?? fileURLToPath(new URL(`../node/${WIDE_KERNEL_FILE}`, import.meta.url)))
  } catch {
    return undefined
  }
  const functions = addon.exports as WideFunctions
  return 'combine' in addon.exports ? { functions, commit: commitWide, combinesRightly } : undefined
}
