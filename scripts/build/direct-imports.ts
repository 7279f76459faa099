/**
 * Rewrites imports so that they name the module that defines a value, instead of an `index.ts` that
 * re-exports it. esbuild puts a module into a script if any chain of imports leads to it, even one that the
 * script does not use. So through `index.ts`, a voter or a command would load all rarely needed parts.
 *
 * It also rewrites `const { name } = await import(…)` for a package of the office.
 *
 * It relies on the formatter's layout of imports. An import that it does not recognise stays as it is.
 */
import { readFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'

const NAMED = /^(import|export) \{([^}/]*)\} from '(\.[^']+\.ts)'/gm
const LATE = /(?<=const \{([\w$,\s]*)\} = await import\(')\.[^']+\/office\/\w+\/index\.ts/g
const STAR = /^export \* from '(\.[^']+\.ts)'/gm
const DECLARED = /^export (?:async )?(?:function\*?|const|class) ([\w$]+)/gm

/** The module that defines a value, and the value's name there. */
type Origin = readonly [path: string, name: string]

/**
 * Returns a function that rewrites the source of the module at `path`. It reads each other module once, and
 * leads imports only past the modules that `maySkip` accepts.
 */
export function directImports(
  maySkip: (module: string) => boolean = () => true,
): (path: string, source: string) => string {
  const known = new Map<string, ReadonlyMap<string, Origin>>()
  const originOf = (path: string, name: string): Origin => exportsOf(path).get(name) ?? [path, name]
  const exportsOf = (path: string): ReadonlyMap<string, Origin> => {
    if (known.has(path)) return known.get(path)!
    const origins = new Map<string, Origin>()
    known.set(path, origins)
    if (!maySkip(path)) return origins
    const source = readFileSync(path, 'utf8')
    // A module that imports another one for its effect must not be skipped.
    if (/^import '/m.test(source)) return origins
    for (const [, from = ''] of source.matchAll(STAR))
      for (const [name, origin] of exportsOf(join(dirname(path), from))) origins.set(name, origin)
    for (const [, keyword, list = '', from = ''] of source.matchAll(NAMED))
      for (const [name, alias] of keyword === 'export' ? valuesIn(list) : [])
        origins.set(alias, originOf(join(dirname(path), from), name))
    for (const [, name = ''] of source.matchAll(DECLARED)) origins.set(name, [path, name])
    return origins
  }
  const pastLateEntries = (path: string, source: string): string =>
    source.replace(LATE, (from, list: string) => {
      const modules = new Set(valuesIn(list).map(([name]) => originOf(join(dirname(path), from), name)[0]))
      if (modules.size > 1) throw new Error(`${path}: write one import() of ${from} for each of its files`)
      return pathFrom(path, [...modules][0]!)
    })
  return (path, source) =>
    pastLateEntries(path, source).replace(NAMED, (_, keyword: string, list: string, from: string) =>
      valuesIn(list)
        .map(([name, alias]) => {
          const [module, defined] = originOf(join(dirname(path), from), name)
          return `${keyword} { ${defined} as ${alias} } from '${pathFrom(path, module)}';`
        })
        .join(''),
    )
}

/** Returns the names between the braces of an import or export, without types. */
function valuesIn(list: string): readonly (readonly [name: string, alias: string])[] {
  const items = list.split(',').map((item) => item.trim())
  return items
    .filter((item) => item !== '' && !item.startsWith('type '))
    .map((item) => item.split(' as '))
    .map(([name = '', alias = name]) => [name, alias])
}

/**
 * Returns the path of `module` relative to `importer`. An absolute path would put this machine's directories
 * into the source text, whose hash determines the names of the bundled files.
 */
function pathFrom(importer: string, module: string): string {
  return relative(dirname(importer), module)
    .replaceAll(sep, '/')
    .replace(/^(?!\.)/, './')
}
