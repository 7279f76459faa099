/**
 * Bundles the `psephos` command and its worker threads into ES modules in `dist/program/`. Without the
 * bundle, a daemon would load a thousand files at startup. All modules go into one directory, because they
 * locate the worker scripts, the wide kernel and the web pages relative to their own `import.meta.url`.
 *
 * The bundle is plain JavaScript, because precompiled code would suit only one version of V8.
 */
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises'
import { isBuiltin } from 'node:module'
import { join, sep } from 'node:path'
import { build, type Metafile, type Plugin, transform } from 'esbuild'
import { directImports } from './direct-imports.ts'
import { checkLateImports } from './late-imports.ts'
import { bundledIn, EXTERNAL, LIBRARY_ENTRIES, NODE_TARGET, ROOT } from './settings.ts'
import { buildWideKernel } from './wide-kernel.ts'

/** The entry points of the command and of its worker threads. */
const PROGRAMS = [
  'apps/cli/main.ts',
  // It needs the command's worker threads, and shares nearly all its code with the command.
  LIBRARY_ENTRIES.office,
  'apps/office/audit/audit-worker.ts',
  'apps/office/register/codes/issue-worker.ts',
  'apps/office/importing/drafts/appearance/picture-worker.ts',
  'apps/cli/load/ballot-worker.ts',
  'node/trustee/mixer-worker.ts',
  'node/trustee/sealer-worker.ts',
  'node/chain/verifier/verifier-worker.ts',
  'node/web/web-worker.ts',
]

/**
 * Defines `require`, which ES modules lack. An old Node.js must get past this line, so that
 * `scripts/require-node.js` can refuse it.
 */
const REQUIRE =
  "const require = globalThis.process.getBuiltinModule && globalThis.process.getBuiltinModule('node:module').createRequire(import.meta.url);\n"

const SHEBANG = '#!/usr/bin/env node\n'

/** An import of a package or of a part of Node.js, as esbuild writes it. */
const IMPORT = /^import (?:(?:\* as )?([\w$]+))?(?:, )?(\{[^{}]*\})? from "([\w:/]+)";\n/gm

/** Leaves out the legacy interface of `acme-client`, and with it `node-forge`. psephos calls neither. */
const WITHOUT_FORGE: Plugin = {
  name: 'without-forge',
  setup: ({ onLoad }) => {
    onLoad({ filter: /[\\/]acme-client[\\/]src[\\/]crypto[\\/]forge\.js$/ }, () => ({ contents: '' }))
  },
}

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

/**
 * Lets a command or a thread load only the files that it uses, not all that an entry exports. The entries of
 * `core/` stay, because commands need most of it, and many small files load more slowly than a few large
 * ones.
 */
const PAST_ENTRIES: Plugin = {
  name: 'past-entries',
  setup: ({ onLoad }) => {
    const direct = directImports((entry) => !entry.startsWith(join(ROOT, 'core', sep)))
    onLoad({ filter: /\.ts$/ }, async ({ path }) => ({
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
  const { metafile, outputFiles } = await build({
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
    write: false,
    plugins: [WITHOUT_FORGE, WITHOUT_SCHEMA_COMPILERS, LATE_STAND_INS, PAST_ENTRIES],
    metafile: true,
    logLevel: 'warning',
    external: EXTERNAL,
  })
  checkLateImports(metafile, ROOT)
  checkZod(metafile)
  // Mark the files as ES modules here, because the top-level package.json in the zip files of the clerk's
  // desk has no `type` field.
  await writeFile(join(outdir, 'package.json'), '{ "type": "module" }\n')

  const main = join(outdir, 'main.js')
  const check = await readFile(join(ROOT, 'scripts/require-node.js'), 'utf8')
  for (const { path, text } of outputFiles) {
    const code = requireBuiltins(text.replace(SHEBANG, ''))
    await writeFile(path, path === main ? SHEBANG + check + code : code)
  }
  await chmod(main, 0o755)
  await unescapeTranslations(metafile)
  await wideKernel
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

/**
 * Makes a module take the parts of Node.js with `require`. An `import` would load all that a part can export:
 * `node:http` then brings the whole of `fetch`, and `node:fs` brings streams.
 */
function requireBuiltins(module: string): string {
  let head = ''
  const code = module.replace(IMPORT, (statement, whole = '', names = '', from: string) => {
    if (!isBuiltin(from)) return statement
    for (const pattern of [whole, names.replaceAll(' as ', ': ')])
      if (pattern !== '') head += `const ${pattern} = require("${from}");\n`
    return ''
  })
  return /\brequire\b/.test(head + code) ? REQUIRE + head + code : code
}

/** Throws if the bundle has all of zod, which is three times what psephos uses. Every command loads it. */
function checkZod(metafile: Metafile): void {
  if (bundledIn(metafile).some((path) => path.endsWith('zod/v4/locales/index.js')))
    throw new Error("the bundle has all of zod; write import * as z from 'zod', and use no value of z.core")
}
