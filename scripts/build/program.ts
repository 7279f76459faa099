/**
 * Bundles the `psephos` command and its worker threads into ES modules in `dist/program/`. Without the
 * bundle, a command would load a thousand files at startup. All modules go into one directory, because they
 * locate other files relative to their own `import.meta.url`.
 *
 * The bundle is plain JavaScript, because precompiled code would suit only one version of V8.
 */
import { chmod, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { build, type Metafile, type Plugin, transform } from 'esbuild'
import { bundleModules, SHEBANG, writeModules } from './modules.ts'
import { bundledIn, LIBRARY_ENTRIES, NODE_TARGET, ROOT } from './settings.ts'

/** The entry points of the command and of its worker threads. */
const PROGRAMS = [
  'apps/cli/main.ts',
  // It needs the command's worker threads, and shares nearly all its code with the command.
  LIBRARY_ENTRIES.office,
  'apps/office/audit/audit-worker.ts',
  'apps/office/register/codes/issue-worker.ts',
  'apps/office/importing/drafts/appearance/picture-worker.ts',
  'apps/cli/load/ballot-worker.ts',
]

/**
 * Leaves out Fastify's compilers of JSON schemas, which each server would load at its start. No route of
 * psephos has such a schema. A server with such a route would fail to start.
 */
const WITHOUT_SCHEMA_COMPILERS: Plugin = {
  name: 'without-schema-compilers',
  setup: ({ onResolve, onLoad }) => {
    const filter = /^@fastify\/(?:ajv|fast-json-stringify)-compiler$/
    onResolve({ filter }, () => ({ path: 'schema-compiler', namespace: 'missing' }))
    onLoad({ filter: /./, namespace: 'missing' }, () => ({
      contents: "module.exports = () => () => { throw new Error('the bundle cannot compile JSON schemas') }",
    }))
  },
}

/**
 * The packages that only some files of users need, with the names that psephos imports. Each is large or slow to
 * set up. Their callers are synchronous, so the source cannot use `import()`.
 */
const LATE_PACKAGES: Readonly<Record<string, readonly string[]>> = {
  'iconv-lite': ['default'],
  jschardet: ['chardet', 'detectAll'],
  numfmt: ['format', 'getFormatInfo', 'isValidFormat', 'tokenize'],
}

/** Replaces each of these packages with stand-ins, which load its own file at their first use. */
const LATE_STAND_INS: Plugin = {
  name: 'late-stand-ins',
  setup: ({ onResolve, onLoad }) => {
    const filter = new RegExp(`^(?:${Object.keys(LATE_PACKAGES).join('|')})$`)
    onResolve({ filter }, ({ path }) => ({ path, namespace: 'late' }))
    onResolve({ filter: /./, namespace: 'late' }, ({ path }) => ({ path, external: true }))
    onLoad({ filter: /./, namespace: 'late' }, ({ path }) => ({
      contents: LATE_PACKAGES[path]!.map((name) => {
        const real = `require('./${path}.cjs').${name}`
        const traps = `{ get: (_, key) => ${real}[key], apply: (_, __, values) => ${real}(...values) }`
        return `const _${name} = new Proxy(() => {}, ${traps}); export { _${name} as ${name} }`
      }).join('\n'),
    }))
  },
}

/** Bundles one of these packages into its own file, and returns the paths of the files that are in it. */
async function buildLatePackage(name: string, outdir: string): Promise<readonly string[]> {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    stdin: { contents: `export { ${LATE_PACKAGES[name]} } from '${name}'`, resolveDir: ROOT },
    outfile: join(outdir, `${name}.cjs`),
    bundle: true,
    platform: 'node',
    target: NODE_TARGET,
    metafile: true,
    logLevel: 'warning',
  })
  return bundledIn(metafile)
}

/** Builds `dist/program/`, and returns the paths of all files that are bundled in it. */
export async function buildProgram(): Promise<readonly string[]> {
  const outdir = join(ROOT, 'dist/program')
  const { metafile, files } = await bundleModules({
    entryPoints: PROGRAMS,
    outdir,
    entryNames: '[name]',
    chunkNames: '[name]-[hash]',
    plugins: [WITHOUT_SCHEMA_COMPILERS, LATE_STAND_INS],
  })

  const main = join(outdir, 'main.js')
  const check = await readFile(join(ROOT, 'scripts/require-node.js'), 'utf8')
  files.set(main, SHEBANG + check + files.get(main))
  await writeModules(outdir, files)
  await chmod(main, 0o755)
  await unescapeTranslations(metafile)
  const late = await Promise.all(Object.keys(LATE_PACKAGES).map((name) => buildLatePackage(name, outdir)))
  return [...bundledIn(metafile), ...late.flat()]
}

/**
 * Rewrites the translations in UTF-8, because escapes triple the size of a text in Russian or Arabic. Other
 * files keep their escapes: V8 stores a source with one such character in two bytes for each character.
 */
async function unescapeTranslations({ outputs }: Metafile): Promise<void> {
  for (const [name, { inputs }] of Object.entries(outputs)) {
    const sources = Object.keys(inputs)
    if (sources.length === 0 || !sources.every((path) => /\bcompiled\/.*\/(ar|ja|ru)\.ts$/.test(path)))
      continue

    const path = join(ROOT, name)
    const { code } = await transform(await readFile(path, 'utf8'), { charset: 'utf8' })
    await writeFile(path, code)
  }
}
