/**
 * An esbuild plugin that leaves out the parts of `@chainsafe/ssz` that the voters' page never calls. psephos
 * only encodes, decodes and hashes plain values (`core/base/ssz/codec.ts`). The library's tree-backed views,
 * proofs and JSON are methods of the same classes, and a bundler cannot drop a method.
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
    // The hasher then uses its smaller build. SIMD is worth its loading time only on a page that recounts.
    onLoad({ filter: /[\\/]as-sha256[\\/]lib[\\/]wasmSimdCode\.js$/ }, () => ({
      contents: 'export const wasmSimdCode = new Uint8Array(0)',
    }))
    onEnd(({ outputFiles = [] }) => {
      const calls = outputFiles.flatMap(({ text }) => CALL.exec(text) ?? [])
      return {
        errors: calls.map((call) => ({ text: `a script calls ${call}), which this plugin leaves out` })),
      }
    })
  },
}
