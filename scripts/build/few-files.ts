/**
 * An esbuild plugin that reduces the number of files that a page loads. By default, esbuild puts each set of
 * modules that several lazily loaded parts share into a separate file. On a phone, each extra file adds more
 * delay than its size would suggest, because browsers load only six files at once from a server.
 *
 * This plugin therefore makes each lazily loaded part also import every module that the earlier parts import.
 * The added imports cost nothing, because the page has already loaded those modules. With them, esbuild
 * produces just one file for each part.
 */
import { readFile } from 'node:fs/promises'
import { dirname, join, relative, sep } from 'node:path'
import type { Plugin } from 'esbuild'
import { ROOT } from './settings.ts'

const IMPORT = /^(?:import|export) (?!type\b)(?:[^']* from )?'(\.[^']+)'/gm

/**
 * Returns the plugin for a page that loads the module `first`, then the module `next`, and further parts on
 * demand.
 */
export function fewFiles(first: string, next: string): Plugin {
  return {
    name: 'few-files',
    setup: async ({ initialOptions, onResolve, onLoad, resolve }) => {
      // Silence esbuild's warning that the added imports bind no names. Their only purpose is to control how
      // modules are grouped into files.
      initialOptions.logOverride = { 'ignored-bare-import': 'silent' }
      const [ofFirst, ofNext] = await Promise.all([first, next].map(importsOf))
      // Modules excluded by the `browser` field of package.json must stay empty, so no imports are added to
      // them.
      const { browser } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'))
      /** For each lazily loaded part, the modules that the page has loaded before that part. */
      const known = new Map([[join(ROOT, next), ofFirst]])
      onResolve({ filter: /^\./ }, async ({ path, pluginData, ...from }) => {
        if (from.kind !== 'dynamic-import' || pluginData === known) return undefined
        const found = await resolve(path, { ...from, pluginData: known })
        if (browser[`./${relative(ROOT, found.path).replaceAll(sep, '/')}`] === false) return undefined
        if (!known.has(found.path)) known.set(found.path, [...ofFirst!, ...ofNext!])
        return found
      })
      onLoad({ filter: /\.(?:ts|json)$/ }, async ({ path }) => {
        const more = known.get(path)
        if (more === undefined) return undefined
        const text = await readFile(path, 'utf8')
        const imports = more.map((module) => `\nimport '${pathFrom(path, module)}'`).join('')
        const isJson = path.endsWith('.json')
        return {
          contents: `${isJson ? `export default ${text}` : text}${imports}\n`,
          loader: 'ts',
          resolveDir: dirname(path),
        }
      })
    },
  }
}

/** Returns the paths of the modules that a module imports, without type-only imports. */
async function importsOf(module: string): Promise<readonly string[]> {
  const path = join(ROOT, module)
  const text = await readFile(path, 'utf8')
  return [...text.matchAll(IMPORT)].map(([, imported = '']) => join(dirname(path), imported))
}

/**
 * Returns the path of `module` relative to `importer`. An absolute path would put this machine's directories
 * into the source text, whose hash determines the names of the bundled files.
 */
function pathFrom(importer: string, module: string): string {
  return `${relative(dirname(importer), module).replaceAll(sep, '/')}`.replace(/^(?!\.)/, './')
}
