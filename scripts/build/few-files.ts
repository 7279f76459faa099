/**
 * Keeps the number of files small that a page loads. esbuild makes a file for each set of modules that some
 * parts of a page share. On a telephone, a further file costs more time than its bytes, because browsers load
 * only six at once from a server.
 *
 * So each part that is loaded later also imports all that the parts before it import. The page has these
 * modules already, and esbuild puts them into one file for each part.
 */
import { readFile } from 'node:fs/promises'
import { dirname, join, relative, sep } from 'node:path'
import type { Plugin } from 'esbuild'
import { ROOT } from './settings.ts'

const IMPORT = /^(?:import|export) (?!type\b)(?:[^']* from )?'(\.[^']+)'/gm

/**
 * Returns the plugin for a page that loads the modules `first` and `next`, and then parts of the folders of
 * the page or of `next`.
 */
export function fewFiles(first: string, next: string): Plugin {
  return {
    name: 'few-files',
    setup: async ({ initialOptions, onResolve, onLoad, resolve }) => {
      // Nothing is used of these imports. They only say which parts have which modules.
      initialOptions.logOverride = { 'ignored-bare-import': 'silent' }
      const [ofFirst, ofNext] = await Promise.all([first, next].map(importsOf))
      // Modules that package.json keeps out of browsers must stay empty.
      const { browser } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'))
      /** The modules that a part can take for granted. */
      const known = new Map([[join(ROOT, next), ofFirst]])
      onResolve({ filter: /^\./ }, async ({ path, pluginData, ...from }) => {
        if (from.kind !== 'dynamic-import' || pluginData === known) return undefined
        const found = await resolve(path, { ...from, pluginData: known })
        if (browser[`./${relative(ROOT, found.path).replaceAll(sep, '/')}`] === false) return undefined
        const isOfPage = relative(ROOT, from.importer).startsWith(join('apps', 'pages', sep))
        if (!known.has(found.path)) known.set(found.path, isOfPage ? ofFirst : [...ofFirst!, ...ofNext!])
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

/** Returns the paths of the modules that a module imports, but not those of types. */
async function importsOf(module: string): Promise<readonly string[]> {
  const path = join(ROOT, module)
  const text = await readFile(path, 'utf8')
  return [...text.matchAll(IMPORT)].map(([, imported = '']) => join(dirname(path), imported))
}

/** Relative paths, because the names of files depend on what they contain before they are bundled. */
function pathFrom(importer: string, module: string): string {
  return `${relative(dirname(importer), module).replaceAll(sep, '/')}`.replace(/^(?!\.)/, './')
}
