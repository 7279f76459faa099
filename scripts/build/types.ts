/**
 * Writes the library's type declarations into `dist/library/types/`. Also copies the declarations that they
 * import from other packages, because installing psephos does not install those packages. The client and the
 * office get only the declarations that they reach, so they need no types of a package or of Node.js.
 */
import { execFile } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { isBuiltin } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { promisify } from 'node:util'
import { DRAFT_TYPES, draftDeclarations } from './draft-types.ts'
import { reachedDeclarations } from './plain-types.ts'
import { LIBRARY_ENTRIES, ROOT } from './settings.ts'

const DECLARED = Object.values(LIBRARY_ENTRIES).map((file) => file.replace(/\.ts$/, '.d.ts'))
/** Matches the files that only the client and the office have. */
const PLAIN = /^(?:client|apps)[/\\]/
const ENTRIES = DECLARED.filter((file) => !PLAIN.test(file))
/** Declares `Symbol.asyncDispose`, also in a project whose `lib` lacks it. */
const DISPOSABLE = '/// <reference lib="esnext.disposable" />\n'
const TARGET = join(ROOT, 'dist/library/types')
/**
 * The folder for the dependencies' types. It is not named `node_modules`, because npm leaves such folders out
 * when it packs psephos.
 */
const PACKAGES = join(TARGET, 'packages')

/**
 * Compiles the type declarations, and returns the paths of the files that were copied from other packages.
 */
export async function buildTypes(): Promise<readonly string[]> {
  const compiled = await mkdtemp(join(tmpdir(), 'psephos-types-'))
  try {
    await compile(compiled)
    await mkdir(dirname(join(compiled, DRAFT_TYPES)), { recursive: true })
    await writeFile(join(compiled, DRAFT_TYPES), draftDeclarations())
    await writePlainTypes(compiled)
    /** Maps each file to be written to the file that it is copied from. */
    const files = new Map(ENTRIES.map((entry) => [join(TARGET, entry), join(compiled, entry)]))
    // The loop also visits the entries that it adds to the map.
    for (const [target, source] of files) {
      const text = await readFile(source, 'utf8')
      await mkdir(dirname(target), { recursive: true })
      await writeFile(
        target,
        withImports(text, (specifier) => {
          const imported = declarationsOf(specifier, source, compiled)
          if (imported === undefined) return specifier
          files.set(placeOf(imported, compiled), imported)
          return relativeImport(target, placeOf(imported, compiled))
        }),
      )
    }
    return [...files.values()]
      .filter((path) => !path.startsWith(compiled))
      .map((path) => relative(ROOT, path))
  } finally {
    await rm(compiled, { recursive: true, force: true })
  }
}

/**
 * Writes the types of the client and the office. The other entries need whole files, so the parts go to
 * `plain/`.
 */
async function writePlainTypes(compiled: string): Promise<void> {
  const targetOf = (source: string): string => {
    const path = relative(compiled, source)
    return join(TARGET, PLAIN.test(path) ? '' : 'plain', path)
  }
  const entries = DECLARED.filter((file) => PLAIN.test(file)).map((file) => join(compiled, file))
  for (const [source, text] of reachedDeclarations(entries)) {
    const target = targetOf(source)
    await mkdir(dirname(target), { recursive: true })
    await writeFile(
      target,
      (text.includes('Symbol.asyncDispose') ? DISPOSABLE : '') +
        withImports(text, (specifier) =>
          relativeImport(target, targetOf(declarationsOf(specifier, source, compiled)!)),
        ),
    )
  }
}

async function compile(outDir: string): Promise<void> {
  const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
  const words = [compiler, '-p', 'tsconfig.build.json', '--outDir', outDir]
  await promisify(execFile)(process.execPath, words, { cwd: ROOT }).catch((error: { stdout?: string }) => {
    throw new Error(`the types do not compile:\n${error.stdout}`, { cause: error })
  })
}

/** Rewrites the path of each import in a source text with `replace`. */
function withImports(text: string, replace: (specifier: string) => string): string {
  return text.replace(
    /(\bfrom |\bimport |\bimport\()(['"])([^'"\n]+)\2/g,
    (_, before: string, quote: string, specifier: string) => `${before}${quote}${replace(specifier)}${quote}`,
  )
}

function placeOf(source: string, compiled: string): string {
  if (source.startsWith(compiled + sep)) return join(TARGET, relative(compiled, source))
  return join(PACKAGES, relative(join(ROOT, 'node_modules'), source).replaceAll('node_modules', 'packages'))
}

function relativeImport(from: string, to: string): string {
  const path = relative(dirname(from), to)
    .replaceAll(sep, '/')
    .replace(/\.d\.ts$/, '.js')
  return path.startsWith('.') ? path : `./${path}`
}

/** Returns the declaration file that an import resolves to, or undefined for Node's built-in modules. */
function declarationsOf(specifier: string, importer: string, compiled: string): string | undefined {
  if (isBuiltin(specifier)) return undefined
  const found = specifier.startsWith('.')
    ? declarationsAt(resolve(dirname(importer), specifier))
    : inPackage(specifier, importer.startsWith(compiled) ? ROOT : dirname(importer))
  if (found === undefined) throw new Error(`${importer} imports ${specifier}, of which there are no types`)
  return found
}

/** Returns the `.d.ts` file that belongs to a `.js` or `.ts` file, if it exists. */
function declarationsAt(path: string): string | undefined {
  const file = path.replace(/(?:\.d)?\.[jt]s$/, '.d.ts')
  return existsSync(file) ? file : undefined
}

/**
 * Finds a package's declaration file as TypeScript does, by searching `node_modules` in `from` and then in
 * its parent directories.
 */
function inPackage(specifier: string, from: string): string | undefined {
  const [, name = '', rest = ''] = /^((?:@[^/]+\/)?[^/]+)(.*)$/.exec(specifier) ?? []
  const directory = join(from, 'node_modules', name)
  if (!existsSync(directory)) return from === dirname(from) ? undefined : inPackage(specifier, dirname(from))
  const { exports, types } = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as Manifest
  const exported = exports?.[`.${rest}`] ?? types ?? `.${rest}`
  return declarationsAt(
    join(directory, typeof exported === 'string' ? exported : (exported.types ?? exported.import ?? '')),
  )
}

interface Manifest {
  readonly exports?: Readonly<Record<string, string | { readonly types?: string; readonly import?: string }>>
  readonly types?: string
}
