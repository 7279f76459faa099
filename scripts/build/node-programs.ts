/**
 * Builds the validator, its worker threads and the web server into `dist/node/` and `dist/web/`. Each is a bundle
 * of its own with a bill of materials, and shares no file with another program. So it contains only the code that
 * it imports.
 */
import { basename, dirname, join } from 'node:path'
import type { Plugin } from 'esbuild'
import { NODE_PROGRAMS, type NodeProgram } from '../../node/system/installation.ts'
import { bundleModules, type Modules, writeModules } from './modules.ts'
import { programBillOf } from './packages.ts'
import { findForbiddenFiles } from './reach.ts'
import { bundledIn, HASH_ALIASES, ROOT } from './settings.ts'
import { buildWideKernel } from './wide-kernel.ts'

/** Packages that libraries import for features that a node never uses, with the code that replaces each. */
const STAND_INS: Readonly<Record<string, string>> = {
  // prom-client reads traces only if exemplars are enabled.
  '@opentelemetry/api': '',
  // prom-client needs it only for summaries, and no metric is one.
  tdigest: "export class TDigest { constructor() { throw new Error('the bundle has no summaries') } }",
  // Noise asks whether it runs in Electron.
  wherearewe: 'export const isElectronMain = false',
}

const WITH_STAND_INS: Plugin = {
  name: 'stand-ins',
  setup: ({ onResolve, onLoad }) => {
    const filter = new RegExp(`^(?:${Object.keys(STAND_INS).join('|')})$`)
    onResolve({ filter }, ({ path }) => ({ path, namespace: 'stand-in' }))
    onLoad({ filter: /./, namespace: 'stand-in' }, ({ path }) => ({ contents: STAND_INS[path]! }))
  },
}

/** Builds the programs, and returns the paths of all files that are bundled in them. */
export async function buildNodePrograms(): Promise<readonly string[]> {
  const files = await Promise.all((Object.keys(NODE_PROGRAMS) as NodeProgram[]).map(buildNodeProgram))
  await buildWideKernel(join(ROOT, 'dist/node'))
  return files.flat()
}

async function buildNodeProgram(name: NodeProgram): Promise<readonly string[]> {
  const { metafile, files } = await bundleNodeProgram(name)
  const built = join(ROOT, NODE_PROGRAMS[name].built)
  files.set(built.replace(/\.js$/, '.cdx.json'), programBillOf(name, metafile))
  await writeModules(dirname(built), files)
  return bundledIn(metafile)
}

/** Bundles a program, and writes nothing. Throws if the bundle has a file that `reach.ts` forbids. */
export async function bundleNodeProgram(
  name: NodeProgram,
  source: string = NODE_PROGRAMS[name].source,
): Promise<Modules> {
  const { built } = NODE_PROGRAMS[name]
  const stem = basename(built, '.js')
  const options = {
    entryPoints: [source],
    outdir: join(ROOT, dirname(built)),
    entryNames: stem,
    chunkNames: `${stem}-[name]-[hash]`,
    alias: HASH_ALIASES,
    plugins: [WITH_STAND_INS],
  }
  let modules = await bundleModules(options)
  const unused = findUnusedImports(modules, join(ROOT, built))
  if (unused.size > 0)
    modules = await bundleModules({ ...options, plugins: [...options.plugins, withoutImports(unused)] })

  const forbidden = findForbiddenFiles(name, bundledIn(modules.metafile))
  if (forbidden.length > 0)
    throw new Error(
      `${built} must not contain these files (scripts/build/reach.ts):\n${forbidden.join('\n')}`,
    )
  return modules
}

/**
 * Returns the sources of the late modules that a program never imports. esbuild bundles the target of an `import()`
 * even if it drops the function that has it.
 */
function findUnusedImports({ metafile, files }: Modules, entry: string): ReadonlySet<string> {
  const reached = new Set([entry])
  for (const path of reached)
    for (const other of files.keys())
      if (files.get(path)!.includes(`"./${basename(other)}"`)) reached.add(other)

  const unused = Object.entries(metafile.outputs).filter(([path]) => !reached.has(join(ROOT, path)))
  return new Set(unused.flatMap(([, { entryPoint }]) => (entryPoint ? [join(ROOT, entryPoint)] : [])))
}

function withoutImports(unused: ReadonlySet<string>): Plugin {
  return {
    name: 'without-imports',
    setup: ({ onResolve, resolve }) =>
      onResolve({ filter: /./ }, async ({ path, kind, resolveDir }) => {
        if (kind !== 'dynamic-import') return undefined
        const target = await resolve(path, { kind: 'import-statement', resolveDir })
        return unused.has(target.path) ? { external: true } : undefined
      }),
  }
}
