/**
 * An esbuild plugin that leaves out the parts of `@chainsafe/ssz` that the voters' page and the library never call. psephos
 * only encodes, decodes and hashes plain values (`core/base/ssz/codec.ts`). The library's tree-backed views,
 * proofs and JSON are methods of the same classes, and a bundler cannot drop a method.
 *
 * It also leaves out the hasher in WebAssembly, which saves less time on a voter's few proofs than it takes
 * to load and start.
 */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Plugin } from 'esbuild'

/** The names of the methods that are left out, as a pattern. */
const UNUSED = [
  String.raw`tree_\w+|value_toTree|createFromProof`,
  String.raw`(?:get|to|commit|default|cacheOf|deserializeTo|toValueFrom)View\w*`,
  'getPathInfo|getPropertyGindex|getPropertyType|getIndexProperty|fromJson|toJson',
].join('|')
const METHOD = new RegExp(String.raw`^ {4}(?:${UNUSED}|static named)\(.*\{\n(?: {5}.*\n)* {4}\}\n`, 'gm')
const VIEW_CLASS = /^ +this\.TreeView(?:DU)? = .*\n/gm
const CALL = new RegExp(String.raw`\.(?:${UNUSED})\(`)
/** Only the nodes of tree-backed views are hashed as objects. */
const WITHOUT_WEBASSEMBLY = `export * from './alloc.js'
const missing = () => { throw new Error('this page has no trees of SSZ') }
export { missing as digest64HashObjects, missing as byteArrayIntoHashObject }
export { missing as byteArrayToHashObject, missing as hashObjectToByteArray }`

export const LEAN_SSZ: Plugin = {
  name: 'lean-ssz',
  setup: ({ onResolve, onLoad, onEnd }) => {
    // These packages do not declare that their modules have no side effects.
    onResolve({ filter: /^\..*\.js$/ }, ({ path, resolveDir }) =>
      /@chainsafe[\\/](?:ssz|persistent-merkle-tree)[\\/]lib/.test(resolveDir)
        ? { path: join(resolveDir, path), sideEffects: false }
        : undefined,
    )
    onLoad({ filter: /@chainsafe[\\/]ssz[\\/]lib[\\/]type[\\/]\w+\.js$/ }, async ({ path }) => ({
      contents: (await readFile(path, 'utf8')).replace(METHOD, '').replace(VIEW_CLASS, ''),
    }))
    // These two replace the hasher in WebAssembly by the library's own in JavaScript.
    onLoad({ filter: /[\\/]hasher[\\/]as-sha256\.js$/ }, () => ({ contents: "export * from './noble.js'" }))
    onLoad({ filter: /[\\/]as-sha256[\\/]lib[\\/]index\.js$/ }, () => ({ contents: WITHOUT_WEBASSEMBLY }))
    onEnd(({ outputFiles = [] }) => {
      const calls = outputFiles.flatMap(({ text }) => CALL.exec(text) ?? [])
      return {
        errors: calls.map((call) => ({ text: `a script calls ${call}), which this plugin leaves out` })),
      }
    })
  },
}
