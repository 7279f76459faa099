/**
 * Bundles the library's entry points (`exports` in package.json) and their dependencies into
 * `dist/library/node/` and `dist/library/browser/`. All entry points for a platform share one copy of each
 * module, so that a value created by one entry point can be passed to any other. `program.ts` bundles
 * `psephos/office`. Each platform has its own entry points, so that the library need not detect it.
 */

import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { isBuiltin } from 'node:module'
import { dirname, join, relative, sep } from 'node:path'
import { build, type Plugin } from 'esbuild'
import { LEAN_SSZ } from './lean-ssz.ts'
import { bundledIn, EXTERNAL, HASH_ALIASES, LIBRARY_ENTRIES, NODE_TARGET, ROOT } from './settings.ts'

const { 'client (browser)': CLIENT_IN_PAGES, office: _, ...FOR_PROGRAMS } = LIBRARY_ENTRIES
const FOR_PAGES = {
  ...FOR_PROGRAMS,
  election: `with-kernel:${FOR_PROGRAMS.election}`,
  ledger: `with-kernel:${FOR_PROGRAMS.ledger}`,
  client: CLIENT_IN_PAGES,
}

/**
 * Bundled CommonJS packages call `require` for Node's own modules, but ES modules have no `require`. This
 * plugin replaces the calls with imports.
 */
const BUILTINS: Plugin = {
  name: 'builtins',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^[a-z:_/]+$/ }, ({ kind, path }) =>
      kind === 'require-call' && isBuiltin(path)
        ? { path: path.replace(/^node:/, ''), namespace: 'builtin' }
        : undefined,
    )
    onLoad({ filter: /./, namespace: 'builtin' }, ({ path }) => ({
      contents: `import all from 'node:${path}'\nmodule.exports = all`,
    }))
  },
}

/**
 * Bundles the arithmetic kernel into the `election` and `ledger` entry points for browsers, because their
 * functions are synchronous and cannot wait for the kernel to load. Other browser code loads the kernel on
 * demand (`core/crypto/kernel/start-in-pages.ts`).
 */
const WITH_KERNEL: Plugin = {
  name: 'with-kernel',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^with-kernel:/ }, ({ path }) => ({
      path: path.replace('with-kernel:', './'),
      namespace: 'with-kernel',
    }))
    onLoad({ filter: /./, namespace: 'with-kernel' }, ({ path }) => ({
      contents: `import './core/crypto/kernel/load-eagerly.ts'\nexport * from '${path}'`,
      resolveDir: ROOT,
    }))
  },
}

/**
 * Keeps the first load of a page small. Each late part of the client also imports
 * the client's entry, which is loaded anyway. A page's bundler then puts the whole first load into few files, which
 * compress better than many (`few-files.ts`).
 */
const SMALL_FIRST_LOAD: Plugin = {
  name: 'small-first-load',
  setup: async ({ onResolve, onLoad }) => {
    const { browser } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'))
    const nameOf = (path: string): string => `./${relative(ROOT, path).replaceAll(sep, '/')}`
    onResolve({ filter: /^\..*\.ts$/ }, ({ path, kind, resolveDir }) => {
      const name = nameOf(join(resolveDir, path))
      const isPart = kind === 'dynamic-import' && !name.startsWith('./core/') && browser[name] !== false
      return isPart ? { path: name, namespace: 'part' } : undefined
    })
    onLoad({ filter: /./, namespace: 'part' }, ({ path }) => ({
      contents: `import './${CLIENT_IN_PAGES}'; export * from '${path}'`,
      resolveDir: ROOT,
    }))
  },
}

/** Builds the library for Node.js and for browsers, and returns the paths of the bundled source files. */
export async function buildLibrary(): Promise<readonly string[]> {
  const platforms = await Promise.all([
    bundle('node', FOR_PROGRAMS, NODE_TARGET),
    bundle('browser', FOR_PAGES, 'es2022'),
  ])
  return platforms.flat()
}

async function bundle(
  platform: 'node' | 'browser',
  entryPoints: Readonly<Record<string, string>>,
  target: string,
): Promise<readonly string[]> {
  const { metafile, outputFiles } = await build({
    absWorkingDir: ROOT,
    entryPoints: { ...entryPoints },
    outdir: join(ROOT, 'dist/library', platform),
    chunkNames: 'shared/[name]-[hash]',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform,
    target,
    metafile: true,
    // `LEAN_SSZ` checks the output.
    write: false,
    logLevel: 'warning',
    logOverride: { 'ignored-bare-import': 'silent' },
    alias: platform === 'node' ? {} : HASH_ALIASES,
    external: EXTERNAL,
    plugins: platform === 'node' ? [BUILTINS] : [WITH_KERNEL, SMALL_FIRST_LOAD, LEAN_SSZ],
  })
  for (const { path, contents } of outputFiles) {
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, contents)
  }
  return bundledIn(metafile)
}
