/**
 * Bundles the command `psephos` with everything that it imports into `dist/program/`, and compiles it.
 * Without this, a daemon would find, read, parse and compile a thousand files before its first line runs. All
 * programs are in one directory, so that a program finds the programs of its threads next to itself. Their
 * modules are in `modules/`, for `node/loader.ts`.
 */
import { chmod, mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { Script } from 'node:vm'
import { build, transform } from 'esbuild'
import { compiledHash } from '../../node/loader.ts'
import { bundledIn, EXTERNAL, ROOT, NODE_TARGET as TARGET } from './settings.ts'
import { buildWideKernel } from './wide-kernel.ts'

/** The command, and the programs of its threads. */
const PROGRAMS = [
  'apps/cli/main.ts',
  'apps/office/audit/audit-worker.ts',
  'apps/office/voters/issue-worker.ts',
  'apps/cli/load/ballot-worker.ts',
  'node/trustee/mixer-worker.ts',
  'node/verifier/verifier-worker.ts',
  'node/web/web-worker.ts',
]

/** Characters from which on compiled code saves time. It has to be read and checked, too. */
const COMPILED_FROM = 10_000

/** Builds `dist/program/`; returns the paths of all files in it. */
export async function buildProgram(): Promise<readonly string[]> {
  const outdir = join(ROOT, 'dist/program')
  const modules = join(outdir, 'modules')
  await mkdir(outdir, { recursive: true })
  const wideKernel = buildWideKernel(outdir)
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: PROGRAMS,
    outdir: modules,
    entryNames: '[name]',
    chunkNames: '[name]-[hash]',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: TARGET,
    metafile: true,
    logLevel: 'warning',
    external: EXTERNAL,
  })
  const texts = new Map<string, string>()
  for (const name of await readdir(modules))
    texts.set(`./${name}`, await readFile(join(modules, name), 'utf8'))
  const variables = new Map([...texts].map(([name, text]) => [name, exportedVariables(text)]))
  for (const [name, text] of texts)
    await buildModule(
      join(modules, name),
      withConstantImports(withPlainExports(text, variables.get(name)!), variables),
    )

  await build({
    absWorkingDir: ROOT,
    entryPoints: ['node/loader.ts'],
    outdir,
    format: 'cjs',
    platform: 'node',
    target: TARGET,
  })
  await writeFile(join(outdir, 'package.json'), '{ "type": "commonjs" }\n')
  for (const program of PROGRAMS) {
    const name = `${basename(program, '.ts')}.js`
    await writeFile(
      join(outdir, name),
      `#!/usr/bin/env node\nrequire('./loader.js').run(__dirname, './${name}')\n`,
    )
    await chmod(join(outdir, name), 0o755)
  }
  await wideKernel
  return bundledIn(metafile)
}

/** Turns a module into the function that the loader calls, and writes V8's compiled code next to it. */
async function buildModule(file: string, text: string): Promise<void> {
  const { code } = await transform(text, {
    format: 'cjs',
    platform: 'node',
    target: TARGET,
    define: { 'import.meta.url': 'importMetaUrl' },
    supported: { 'dynamic-import': false },
    banner: '(function (exports, require, module, importMetaUrl) {',
    footer: '})',
    logLevel: 'error',
  })
  await writeFile(file, code)
  if (code.length < COMPILED_FROM) return
  // Compile every function, not only those that run at the start.
  setFlagsFromString('--no-lazy')
  const script = new Script(code, { filename: file })
  setFlagsFromString('--lazy')
  const compiled = script.createCachedData()
  if (new Script(await readFile(file, 'utf8'), { filename: file, cachedData: compiled }).cachedDataRejected)
    throw new Error(`V8 refuses the compiled form of ${file}`)
  await writeFile(`${file}.compiled`, Buffer.concat([compiled, compiledHash(Buffer.from(code), compiled)]))
}

/**
 * Makes the module export values. esbuild would turn its `export` into getters, because exported variables
 * can change, and each use from another module would then call a function. Only variables that are assigned
 * after their declaration get a getter.
 */
function withPlainExports(text: string, variables: ReadonlySet<string>): string {
  return text.replace(EXPORTS, (_, exported: string) => {
    const values = namesIn(exported).map(([own, name]) =>
      variables.has(name) ? `get ${name}() { return ${own} }` : `${name}: ${own}`,
    )
    return `\nmodule.exports = { __esModule: true, ${values.join(', ')} };`
  })
}

/**
 * Makes constants of the imports that cannot change. esbuild would read each from the other module's exports
 * at every use, and V8 keeps an object with so many properties as a hash table. Modules do not import each
 * other in a circle, so the values are there.
 */
function withConstantImports(text: string, variables: ReadonlyMap<string, ReadonlySet<string>>): string {
  return text.replace(/^import \{([^}]*)\} from "(\.\/[^"]*)";$/gm, (_, imported: string, from: string) => {
    const names = namesIn(imported)
    const isVariable = ([name]: readonly [string, string]): boolean => variables.get(from)!.has(name)
    const changing = names.filter(isVariable).map((pair) => pair.join(' as '))
    const constant = names.filter((pair) => !isVariable(pair)).map((pair) => pair.join(': '))
    return `import { ${changing.join(', ')} } from "${from}"; const { ${constant.join(', ')} } = require("${from}");`
  })
}

const EXPORTS = /\nexport \{([^}]*)\};/

/** The names in the braces of an import or export: those before and after `as`. */
function namesIn(list: string): readonly (readonly [string, string])[] {
  return list.split(',').map((one) => {
    const [first = '', second = first] = one.trim().split(' as ')
    return [first, second]
  })
}

/** The exports of a module that may change after it has run. */
function exportedVariables(text: string): ReadonlySet<string> {
  const names = namesIn(EXPORTS.exec(text)?.[1] ?? '')
  return new Set(names.filter(([own]) => own !== '' && isAssigned(text, own)).map(([, name]) => name))
}

/** Whether a variable may be assigned after its declaration. If in doubt, returns true. */
function isAssigned(text: string, variable: string): boolean {
  const name = variable.replaceAll('$', '\\$')
  const assigned = `(?<!(?:var|let|const) )(?<![\\w$.])${name}\\s*(?:=(?![=>])|[^\\w\\s=<>!()[\\]{},;.]+=|\\+\\+|--)`
  return new RegExp(`${assigned}|(?:\\+\\+|--)${name}(?![\\w$])`).test(text)
}
