/**
 * Bundles the library's entry points (`exports` in package.json) and their dependencies into
 * `dist/library/node/` and `dist/library/browser/`. All entry points for a platform share one copy of each
 * module, so that a value created by one entry point can be passed to any other. `program.ts` bundles
 * `psephos/office`.
 */
import { isBuiltin } from 'node:module'
import { join } from 'node:path'
import { build, type Plugin } from 'esbuild'
import { OPTIONAL_WEBASSEMBLY } from './optional-webassembly.ts'
import { BROWSER_ALIASES, bundledIn, EXTERNAL, LIBRARY_ENTRIES, NODE_TARGET, ROOT } from './settings.ts'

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
  const { metafile } = await build({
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
    logLevel: 'warning',
    alias: platform === 'node' ? {} : BROWSER_ALIASES,
    external: EXTERNAL,
    plugins: platform === 'node' ? [BUILTINS] : [WITH_KERNEL, OPTIONAL_WEBASSEMBLY],
  })
  return bundledIn(metafile)
}
