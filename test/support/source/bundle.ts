/** Bundles code for web pages in the same way as a user of the library: esbuild with its defaults. */
import { relative } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build, type Metafile } from 'esbuild'
import { HASH_ALIASES } from '../../../scripts/build/settings.ts'
import { ROOT } from './source-files.ts'

/** The output of the bundler. */
export interface BrowserBundle {
  /** The minified code. */
  readonly code: Uint8Array
  readonly gzipBytes: number
  /** Minified bytes by package, or by folder of the product. */
  readonly byOrigin: ReadonlyMap<string, number>
  /** Paths of the files from which the code comes. */
  readonly files: readonly string[]
}

const SETTINGS = {
  absWorkingDir: ROOT,
  // The published library is built with these.
  alias: HASH_ALIASES,
  bundle: true,
  format: 'esm',
  platform: 'browser',
  target: 'es2023',
  minify: true,
  legalComments: 'none',
  metafile: true,
  write: false,
  logLevel: 'silent',
} as const

/** An entry: a path relative to the checkout, or source text. `without` names imports to leave out. */
export type BundleEntry = { readonly path: string; readonly without?: string[] } | { readonly text: string }

const made = new Map<string, Promise<BrowserBundle>>()

/**
 * Bundles the entry into one file for browsers, once in a process. Rejects if the code needs something that
 * browsers lack, such as a Node.js module.
 */
export function bundleForBrowsers(
  entry: BundleEntry,
  aliases: Readonly<Record<string, string>> = {},
): Promise<BrowserBundle> {
  const name = JSON.stringify([entry, aliases])
  const bundle = made.get(name) ?? makeBundle(entry, aliases)
  made.set(name, bundle)
  return bundle
}

async function makeBundle(
  entry: BundleEntry,
  aliases: Readonly<Record<string, string>>,
): Promise<BrowserBundle> {
  const result = await build({
    ...('path' in entry
      ? { entryPoints: [entry.path], external: entry.without ?? [] }
      : { stdin: { contents: entry.text, resolveDir: ROOT, loader: 'ts' } }),
    ...SETTINGS,
    alias: { ...HASH_ALIASES, ...aliases },
    outfile: 'bundle.js',
  })
  const [file] = result.outputFiles
  const [output] = Object.values(result.metafile.outputs)
  if (file === undefined || output === undefined) throw new Error('the bundler made no file')
  const used = usedIn(output)
  return {
    code: file.contents,
    gzipBytes: gzipSync(file.contents, { level: 9 }).length,
    byOrigin: originsOf(used),
    files: used.map(([path]) => path),
  }
}

/**
 * Bundles the entry like {@link bundleForBrowsers}, but into several files, as pages are published. Returns
 * only what a page loads at first, without the parts that it loads on demand.
 */
export async function loadedFirst(
  path: string,
): Promise<Pick<BrowserBundle, 'gzipBytes' | 'byOrigin' | 'files'>> {
  const { outputFiles, metafile } = await build({
    ...SETTINGS,
    entryPoints: [path],
    splitting: true,
    outdir: '.',
  })
  const waiting = Object.keys(metafile.outputs).filter((name) => metafile.outputs[name]?.entryPoint === path)
  const loaded = new Set<string>()
  for (let name = waiting.pop(); name !== undefined; name = waiting.pop()) {
    loaded.add(name)
    const imports = metafile.outputs[name]?.imports ?? []
    waiting.push(
      ...imports.flatMap((one) => (one.kind === 'import-statement' && !loaded.has(one.path) ? one.path : [])),
    )
  }
  const contents = outputFiles.filter((file) => loaded.has(relative(ROOT, file.path)))
  const used = [...loaded].flatMap((name) => usedIn(metafile.outputs[name]))
  return {
    gzipBytes: contents.reduce((sum, file) => sum + gzipSync(file.contents, { level: 9 }).length, 0),
    byOrigin: originsOf(used),
    files: used.map(([file]) => file),
  }
}

/** Returns the files with code in an output, and the number of their bytes. */
function usedIn(output: Metafile['outputs'][string] | undefined): readonly (readonly [string, number])[] {
  return Object.entries(output?.inputs ?? {}).flatMap(([path, { bytesInOutput }]) =>
    bytesInOutput > 0 ? [[path, bytesInOutput] as const] : [],
  )
}

function originsOf(used: readonly (readonly [string, number])[]): ReadonlyMap<string, number> {
  const byOrigin = new Map<string, number>()
  for (const [path, bytes] of used) byOrigin.set(originOf(path), (byOrigin.get(originOf(path)) ?? 0) + bytes)
  return new Map([...byOrigin].sort(([, a], [, b]) => b - a))
}

/** Returns the package of a file, or its first folder. */
function originOf(path: string): string {
  const inPackage = /^.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)
  return inPackage?.[1] ?? path.split('/')[0] ?? path
}
