/** Bundles programs for Node.js into ES modules. The command and the node's programs share these steps. */
import { mkdir, writeFile } from 'node:fs/promises'
import { isBuiltin } from 'node:module'
import { join } from 'node:path'
import { type BuildOptions, build, type Metafile, type Plugin } from 'esbuild'
import { checkLateImports } from './late-imports.ts'
import { bundledIn, EXTERNAL, NODE_TARGET, ROOT } from './settings.ts'

export const SHEBANG = '#!/usr/bin/env node\n'

/**
 * Defines `require`, which ES modules lack. An old Node.js must get past this line, so that
 * `scripts/require-node.js` can refuse it.
 */
const REQUIRE =
  "const require = globalThis.process.getBuiltinModule && globalThis.process.getBuiltinModule('node:module').createRequire(import.meta.url);\n"

/** An import of a package or of a part of Node.js, as esbuild writes it. */
const IMPORT = /^import (?:(?:\* as )?([\w$]+))?(?:, )?(\{[^{}]*\})? from "([\w:/]+)";\n/gm

/** Leaves out the legacy interface of `acme-client`, and with it `node-forge`. psephos calls neither. */
const WITHOUT_FORGE: Plugin = {
  name: 'without-forge',
  setup: ({ onLoad }) => {
    onLoad({ filter: /[\\/]acme-client[\\/]src[\\/]crypto[\\/]forge\.js$/ }, () => ({ contents: '' }))
  },
}

export interface Modules {
  readonly metafile: Metafile
  /** The content of each file, by its absolute path. */
  readonly files: Map<string, string>
}

/** Bundles entry points, and writes nothing. */
export async function bundleModules(options: BuildOptions): Promise<Modules> {
  const { metafile, outputFiles } = await build({
    ...options,
    absWorkingDir: ROOT,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
    write: false,
    plugins: [WITHOUT_FORGE, ...(options.plugins ?? [])],
    metafile: true,
    logLevel: 'warning',
    external: EXTERNAL,
  })
  checkLateImports(metafile, ROOT)
  checkZod(metafile)

  const files = outputFiles.map(
    ({ path, text }) => [path, requireBuiltins(text.replace(SHEBANG, ''))] as const,
  )
  return { metafile, files: new Map(files) }
}

/** Writes the modules of a directory. */
export async function writeModules(directory: string, files: Modules['files']): Promise<void> {
  await mkdir(directory, { recursive: true })
  // Mark the files as ES modules here, because the top-level package.json in the zip files of the clerk's
  // desk has no `type` field.
  await writeFile(join(directory, 'package.json'), '{ "type": "module" }\n')
  for (const [path, code] of files) await writeFile(path, code)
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
