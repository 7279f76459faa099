/**
 * Bundles the `psephos` command and its worker threads into ES modules in `dist/program/`. Without the
 * bundle, a daemon would load a thousand files at startup. All modules go into one directory, because they
 * locate the worker scripts, the wide kernel and the web pages relative to their own `import.meta.url`.
 *
 * The bundle is plain JavaScript, because precompiled code would suit only one version of V8.
 */
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises'
import { join, sep } from 'node:path'
import { build, type Plugin } from 'esbuild'
import { directImports } from './direct-imports.ts'
import { checkLateImports } from './late-imports.ts'
import { bundledIn, EXTERNAL, LIBRARY_ENTRIES, NODE_TARGET, ROOT } from './settings.ts'
import { buildWideKernel } from './wide-kernel.ts'

/** The entry points of the command and of its worker threads. */
const PROGRAMS = [
  'apps/cli/main.ts',
  // It needs the command's worker threads, and shares nearly all its code with the command.
  LIBRARY_ENTRIES.office,
  'apps/office/reading/archives/audit-worker.ts',
  'apps/office/register/codes/issue-worker.ts',
  'apps/office/reading/drafts/appearance/picture-worker.ts',
  'apps/cli/load/ballot-worker.ts',
  'node/trustee/mixer-worker.ts',
  'node/trustee/sealer-worker.ts',
  'node/verifier/verifier-worker.ts',
  'node/web/web-worker.ts',
]

/**
 * Bundled CommonJS packages call `require`, which ES modules lack. An old Node.js must get past this line, so
 * that `scripts/require-node.js` can refuse it.
 */
const REQUIRE =
  "const require = process.getBuiltinModule && process.getBuiltinModule('node:module').createRequire(import.meta.url);"

/** Leaves out the legacy interface of `acme-client`, and with it `node-forge`. psephos calls neither. */
const WITHOUT_FORGE: Plugin = {
  name: 'without-forge',
  setup: ({ onLoad }) => {
    onLoad({ filter: /[\\/]acme-client[\\/]src[\\/]crypto[\\/]forge\.js$/ }, () => ({ contents: '' }))
  },
}

/** Lets a command load only the files of `node/` that it uses, not all that an entry exports. */
const PAST_NODE_ENTRIES: Plugin = {
  name: 'past-node-entries',
  setup: ({ onLoad }) => {
    const direct = directImports((entry) => entry.startsWith(join(ROOT, 'node', sep)))
    onLoad({ filter: /[\\/]apps[\\/].*\.ts$/ }, async ({ path }) => ({
      contents: direct(path, await readFile(path, 'utf8')),
      loader: 'ts',
    }))
  },
}

/** Builds `dist/program/`, and returns the paths of all files that are bundled in it. */
export async function buildProgram(): Promise<readonly string[]> {
  const outdir = join(ROOT, 'dist/program')
  await mkdir(outdir, { recursive: true })
  const wideKernel = buildWideKernel(outdir)
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: PROGRAMS,
    outdir,
    entryNames: '[name]',
    chunkNames: '[name]-[hash]',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
    banner: { js: REQUIRE },
    plugins: [WITHOUT_FORGE, PAST_NODE_ENTRIES],
    metafile: true,
    logLevel: 'warning',
    external: EXTERNAL,
  })
  checkLateImports(metafile, ROOT)
  // Mark the files as ES modules here, because the top-level package.json in the zip files of the clerk's
  // desk has no `type` field.
  await writeFile(join(outdir, 'package.json'), '{ "type": "module" }\n')
  const main = join(outdir, 'main.js')
  const check = await readFile(join(ROOT, 'scripts/require-node.js'), 'utf8')
  await writeFile(
    main,
    (await readFile(main, 'utf8')).replace(REQUIRE, () => check + REQUIRE),
  )
  await chmod(main, 0o755)
  await wideKernel
  return bundledIn(metafile)
}
