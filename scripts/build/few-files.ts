/**
 * Reduces the number of scripts that a page loads, because each request costs a node more than its bytes do.
 * By default, esbuild makes a file for each lazily loaded module, and one for each set of modules that
 * several of them share. Three steps leave one file for each stage of the page:
 *
 * 1. Modules that are needed together form a group, which is loaded as one.
 * 2. Each lazily loaded part also imports the earlier stages. That costs nothing, because the page has
 * already
 *    loaded them. All modules of a stage then have the same importers, so esbuild keeps them together.
 * 3. esbuild then leaves a facade for each stage, which only re-exports. `withoutFacades` removes these.
 *
 * Because of step 2, the first module must not use a top-level `await`: its parts would wait for it for ever.
 */
import { readFile } from 'node:fs/promises'
import { basename, dirname, join, relative, sep } from 'node:path'
import type { Metafile, Plugin } from 'esbuild'
import { ROOT } from './settings.ts'

/** The modules of a page, by their paths in the project. */
export interface PageStages {
  /** The module that runs first. */
  readonly first: string
  /** The lazily loaded modules that every visit needs. */
  readonly next: readonly string[]
  /** Groups of translations, by any name. They do not wait for `next`. */
  readonly texts: Readonly<Record<string, readonly string[]>>
}

/** The name of the group `next` among esbuild's entry points. */
export const NEXT_STAGE = 'group:next'

const LATE_IMPORT = /(?<!typeof )\bimport\('(\.[^']+)'(?:, \{ with: \{ type: 'json' \} \})?\)/g

/** Returns the plugin for steps 1 and 2. */
export function fewFiles({ first, next, texts }: PageStages): Plugin {
  const groups = new Map(Object.entries({ next, ...texts }))
  const grouped = (path: string, source: string): string =>
    source.replace(LATE_IMPORT, (call, imported: string) => {
      const module = nameOf(join(dirname(path), imported))
      const [name, members] = [...groups].find(([, members]) => members.includes(module)) ?? []
      return members
        ? `import('group:${name}').then((group) => group.member${members.indexOf(module)})`
        : call
    })
  return {
    name: 'few-files',
    setup: async ({ initialOptions, onResolve, onLoad }) => {
      // The added imports bind no names, which esbuild would warn of.
      initialOptions.logOverride = { 'ignored-bare-import': 'silent' }
      const { browser } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'))
      onResolve({ filter: /^group:/ }, ({ path }) => ({ path: path.slice(6), namespace: 'group' }))
      onLoad({ filter: /./, namespace: 'group' }, ({ path }) => {
        const members = groups.get(path)!.map((module, i) => `export * as member${i} from './${module}';`)
        return { contents: `import './${first}'; ${members.join('')}`, resolveDir: ROOT }
      })
      onResolve({ filter: /^\..*\.ts$/ }, ({ path, kind, resolveDir }) => {
        const module = nameOf(join(resolveDir, path))
        const isPart = kind === 'dynamic-import'
        return isPart && browser[`./${module}`] !== false ? { path: module, namespace: 'part' } : undefined
      })
      onLoad({ filter: /./, namespace: 'part' }, ({ path }) => ({
        contents: `import '${NEXT_STAGE}'; export * from './${path}'`,
        resolveDir: ROOT,
      }))
      onLoad({ filter: /\.ts$/, namespace: 'file' }, async ({ path }) => {
        if (browser[`./${nameOf(path)}`] === false) return undefined
        return { contents: grouped(path, await readFile(path, 'utf8')), loader: 'ts' }
      })
    },
  }
}

/**
 * Puts the code of these entry points in the place of their facades. Takes and returns the texts of a page's
 * files by name.
 */
export function withoutFacades(
  files: ReadonlyMap<string, string>,
  { outputs }: Metafile,
  entryPoints: readonly string[],
): ReadonlyMap<string, string> {
  const result = new Map(files)
  for (const [path, { entryPoint = '', imports, inputs }] of Object.entries(outputs)) {
    if (!entryPoints.includes(entryPoint)) continue
    const holder = imports.find((imported) => entryPoint in outputs[imported.path]!.inputs)
    if (holder === undefined || Object.keys(inputs).length > 0)
      throw new Error(`esbuild has made no facade for ${entryPoint}; adapt few-files.ts`)
    const [facade, chunk] = [basename(path), basename(holder.path)]
    const [outer, code] = [result.get(facade)!, result.get(chunk)!]
    const [imported, shared] = [aliasesIn(outer, 'import'), aliasesIn(code, 'export')]
    const names = [...aliasesIn(outer, 'export')].map(
      ([name, local]) => `${shared.get(imported.get(local)!)} as ${name}`,
    )
    result.set(facade, `${code}export{${names}};\n`).delete(chunk)
    for (const [name, text] of result) result.set(name, text.replaceAll(chunk, facade))
  }
  return result
}

/** Maps each `b` of the form `a as b` in a minified script's imports or exports to its `a`. */
function aliasesIn(script: string, keyword: 'import' | 'export'): ReadonlyMap<string, string> {
  const lists = [...script.matchAll(new RegExp(`\\b${keyword}\\{([\\w$, ]+)\\}`, 'g'))]
  const pairs = lists.flatMap(([, list = '']) => list.split(',').map((item) => item.split(' as ')))
  return new Map(pairs.map(([name = '', alias = name]) => [alias, name]))
}

function nameOf(path: string): string {
  return relative(ROOT, path).replaceAll(sep, '/')
}
