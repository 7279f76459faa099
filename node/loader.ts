/**
 * Loads the built program: each module is a function in a file of its own (`scripts/build/program.ts`), with
 * V8's compiled code beside it. So a node starts in two thirds of the time. V8 rejects compiled code of
 * another version or with other flags, and then compiles the text.
 */
import { isAscii } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { Script } from 'node:vm'

type Require = (name: string) => unknown

/** The function in a module's file. `url` is its `import.meta.url`. */
type ModuleFunction = (exports: object, require: Require, module: { exports: object }, url: string) => void

const HASH_BYTES = 32

export function run(directory: string, program: string): void {
  const loaded = new Map<string, { exports: object }>()
  const url = pathToFileURL(join(directory, program)).href
  const requireOther = createRequire(url)
  const load: Require = (name) => {
    if (!name.startsWith('./')) return requireOther(name)
    const known = loaded.get(name)
    if (known !== undefined) return known.exports
    const module = { exports: {} }
    loaded.set(name, module)
    moduleFunction(join(directory, 'modules', name))(module.exports, load, module, url)
    return module.exports
  }
  load(program)
}

function moduleFunction(file: string): ModuleFunction {
  const text = readFileSync(file)
  const cachedData = compiledForm(file, text)
  // V8 reads text of one byte a character faster.
  const source = text.toString(isAscii(text) ? 'latin1' : 'utf8')
  const script = new Script(source, { filename: file, ...(cachedData && { cachedData }) })
  return script.runInThisContext() as ModuleFunction
}

function compiledForm(file: string, text: Buffer): Buffer | undefined {
  let bytes: Buffer
  try {
    bytes = readFileSync(`${file}.compiled`)
  } catch {
    return undefined
  }
  const compiled = bytes.subarray(0, -HASH_BYTES)
  return compiledHash(text, compiled).equals(bytes.subarray(-HASH_BYTES)) ? compiled : undefined
}

export function compiledHash(text: Uint8Array, compiled: Uint8Array): Buffer {
  // Loaded on demand, because small modules have no compiled code.
  const { createHash } = process.getBuiltinModule('node:crypto')
  return createHash('sha256').update(text).update(compiled).digest()
}
