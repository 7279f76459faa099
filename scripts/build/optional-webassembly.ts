/**
 * An esbuild plugin for the browsers' bundles without `LEAN_SSZ`. `@chainsafe/as-sha256` starts its WebAssembly when
 * it is imported, and the SSZ library always imports it. Without this plugin, no script would load in a
 * browser that lacks or forbids WebAssembly. `core/base/ssz/codec.ts` uses another hasher there.
 */
import { readFile } from 'node:fs/promises'
import type { Plugin } from 'esbuild'

const START = /^reinitializeInstance\(\);$/m

export const OPTIONAL_WEBASSEMBLY: Plugin = {
  name: 'optional-webassembly',
  setup: ({ onLoad }) => {
    onLoad({ filter: /[\\/]as-sha256[\\/]lib[\\/]index\.js$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8')
      if (!START.test(source)) throw new Error(`${path} starts WebAssembly in a new way; adapt this plugin`)
      return { contents: source.replace(START, 'try { $& } catch {}') }
    })
  },
}
