/**
 * Enables WebAssembly's relaxed vector instructions, which the fastest build of the kernel needs. V8 enables
 * these instructions by default from version 11.4 on (Node.js 21). In Node.js 20 they need a flag. If they
 * are unavailable, the `simd` build is used.
 *
 * The flag applies to the whole process. It is never reset, because another thread may be compiling at the
 * same time.
 *
 * The flag is set as late as possible, just before the kernel is compiled. Once a flag has changed, V8
 * rejects all cached code that was compiled earlier, including the cached code of Node.js' own modules.
 */

const FLAG = '--experimental-wasm-relaxed-simd'

/**
 * Whether this version of V8 needs the flag: 11.0 to 11.3. Psephos does not run on Node.js versions with an
 * older V8.
 */
export function wantsRelaxedFlag(version: string): boolean {
  return /^11\.[0-3]\./.test(version)
}

export function allowRelaxedVectors(): void {
  // biome-ignore lint/style/noRestrictedGlobals: only affects speed; see `core/crypto/openssl.ts`
  const node = typeof process === 'object' ? process : undefined
  if (wantsRelaxedFlag(node?.versions?.v8 ?? '')) node?.getBuiltinModule?.('node:v8').setFlagsFromString(FLAG)
}
