/**
 * Node.js' hook that removes the types of a TypeScript file. It keeps its results in `.cache/modules`, under
 * the hash of all that they depend on.
 */
import { hash, randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'

const CACHE = join(import.meta.dirname, '../.cache/modules')
const ESBUILD = join(import.meta.dirname, '../node_modules/esbuild/package.json')
const SETTINGS = hash('sha256', `${readFileSync(import.meta.filename)}${readFileSync(ESBUILD)}`)

/** Finds a TypeScript file by its relative path. Node.js would first search for links and packages. */
export function resolve(specifier, context, next) {
  const isNear = /^\.\.?\/.*\.ts$/.test(specifier) && context.parentURL?.endsWith('.ts')
  if (!isNear) return next(specifier, context)
  return { url: new URL(specifier, context.parentURL).href, shortCircuit: true }
}

export function load(url, context, next) {
  const file = new URL(url)
  if (file.protocol !== 'file:' || !file.pathname.endsWith('.ts')) return next(url, context)
  const name = basename(file.pathname)
  const source = readFileSync(file, 'utf8')
  const cached = join(CACHE, hash('sha256', `${SETTINGS}${name}\n${source}`))
  if (!existsSync(cached)) save(cached, withoutTypes(name, source))
  return { format: 'module', source: readFileSync(cached, 'utf8'), shortCircuit: true }
}

function withoutTypes(sourcefile, source) {
  const { transformSync } = createRequire(import.meta.url)('esbuild')
  const { code } = transformSync(source, {
    loader: 'ts',
    target: 'node26',
    sourcefile,
    sourcemap: 'inline',
    sourcesContent: false,
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
  })
  return code
}

/** Writes a file in one step, because other processes read it at the same time. */
export function save(path, text) {
  const unfinished = `${path}.${randomUUID()}`
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(unfinished, text)
  renameSync(unfinished, path)
}
