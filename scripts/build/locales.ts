/**
 * Compiles the messages in `apps/locales/LANGUAGE/` into modules in `apps/locales/compiled/`, which git
 * ignores.
 *
 * The messages are divided into sets, called parts. The source of a part is either a file `PART.json` or a
 * folder `PART/` of JSON files. The result, `compiled/PART.ts`, exports the type `Texts`, the English
 * `TEXTS`, and `loadTexts(language)`.
 */
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { isDeskLanguage, LANGUAGES } from '../../apps/locales/languages.ts'
import type { CompiledMessages } from './messages.ts'
import { ROOT } from './settings.ts'

const SOURCE = 'apps/locales'
const TARGET = `${SOURCE}/compiled`
/** The file that stores a hash of the last compilation's inputs. */
const STAMP = `${TARGET}/inputs.txt`

/**
 * Code in `client/` must not import from `apps/`, so the types and English texts that it needs are compiled
 * into this folder.
 */
const CLIENT_TARGET = 'client/compiled'
const CLIENT_PARTS = ['acts', 'causes', 'changes', 'counting', 'custody', 'rules', 'verdict']

/**
 * The sets of messages that are needed synchronously and so cannot be loaded with a dynamic import. Their
 * modules export all languages as `ALL_TEXTS`.
 */
const EAGER_PARTS = ['letters']

/** The parts of which only some code needs all languages at once. `PART-eager.ts` has their `ALL_TEXTS`. */
const ALSO_EAGER_PARTS = ['causes', 'office']

/** Matches the parts that only the languages of the desk have. Voters and observers read all other parts. */
const DESK_PART = /^(?:desk|office|report)\b/

const HEAD = '// Compiled from apps/locales/ by `npm run build:locales`. Do not edit.\n// @ts-nocheck\n'

/**
 * Compiles all translations, unless they are unchanged since the last run. Throws an error that lists the
 * mistakes in the messages.
 */
export async function buildLocales(
  root: string = ROOT,
  languages: readonly string[] = Object.keys(LANGUAGES),
): Promise<void> {
  // Language tags must not include a region, as `pt-BR` does. They become identifiers in the compiled code,
  // and `bestLanguage` ignores the reader's region anyway.
  for (const tag of languages)
    if (!/^[a-z]{2,3}$/.test(tag))
      throw new Error(
        `${SOURCE}/languages.ts: the tag "${tag}" must be two or three small letters, such as "pt"`,
      )
  const names = fileNames(root, languages)
  const paths = names.flatMap((name) =>
    languagesWith(name, languages).map((one) => `${SOURCE}/${one}/${name}`),
  )
  const texts = new Map(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')]))
  const hash = createHash('sha256')
  for (const [path, text] of texts) hash.update(path).update(text)
  for (const name of ['locales.ts', 'messages.ts']) hash.update(readFileSync(join(import.meta.dirname, name)))
  const stamp = hash.digest('hex')
  if (contentOf(join(root, STAMP)) === stamp && existsSync(join(root, CLIENT_TARGET))) return

  // Load the message compiler only now, because every test process runs the check above and rarely needs to
  // compile.
  const { compileMessages } = await import('./messages.ts')
  const modules = new Map<string, string>()
  const problems: string[] = []
  for (const part of new Set(names.map(partOf))) {
    const filesIn = (language: string) =>
      names
        .filter((name) => partOf(name) === part)
        .map((name) => `${SOURCE}/${language}/${name}`)
        .map((path) => ({ path, json: parseJson(path, texts.get(path)!) }))
    try {
      const files = languagesWith(part, languages).map((one) => [one, filesIn(one)])
      const compiled = compileMessages(Object.fromEntries(files))
      for (const [path, code] of modulesOf(part, compiled)) modules.set(path, HEAD + code)
    } catch (error) {
      problems.push((error as Error).message)
    }
  }
  if (problems.length > 0) throw new Error(problems.join('\n'))
  writeModules(root, modules.set(STAMP, stamp))
}

/** Returns the languages that must have a part, or a file of that part. */
function languagesWith(name: string, languages: readonly string[]): readonly string[] {
  return DESK_PART.test(name) ? languages.filter(isDeskLanguage) : languages
}

/**
 * Returns the names of the English files. Throws if another language lacks a file or has one too many, or if
 * a language's folder is not listed in `languages`.
 */
function fileNames(root: string, languages: readonly string[]): readonly string[] {
  const namesIn = (language: string) => filesBelow(join(root, SOURCE, language), /\.json$/)
  const english = namesIn('en')
  const problems = languages.flatMap((language) => {
    const own = namesIn(language)
    const needed = english.filter((name) => languagesWith(name, languages).includes(language))
    const missing = needed.filter((name) => !own.includes(name))
    const unused = english.filter((name) => own.includes(name) && !needed.includes(name))
    const extra = own.filter((name) => !english.includes(name))
    return [
      ...missing.map((name) => `${SOURCE}/${language}/${name}: the file is missing`),
      ...unused.map((name) => `${SOURCE}/${language}/${name}: only DESK_LANGUAGES have this file`),
      ...extra.map((name) => `${SOURCE}/${language}/${name}: English does not have this file`),
    ]
  })
  for (const folder of readdirSync(join(root, SOURCE)))
    if (!languages.includes(folder) && namesIn(folder).length > 0)
      problems.push(`${SOURCE}/${folder}: add this language to ${SOURCE}/languages.ts`)
  if (problems.length > 0) throw new Error(problems.join('\n'))
  return english
}

/** Returns the source code of the modules for one set of messages, keyed by path. */
function modulesOf(part: string, { type, code }: CompiledMessages): ReadonlyMap<string, string> {
  const modules = new Map<string, string>()
  const others = Object.keys(code).filter((language) => language !== 'en')
  const isOfClient = CLIENT_PARTS.includes(part)
  const english = isOfClient ? `../../../${CLIENT_TARGET}/${part}.ts` : `./${part}/en.ts`
  modules.set(join(TARGET, english).replaceAll(sep, '/'), `export interface Texts ${type}\n${code.en}`)
  for (const language of others)
    modules.set(
      `${TARGET}/${part}/${language}.ts`,
      `import type { Texts } from '../${part}.ts'\n${code[language]}`,
    )

  const head = [
    `import { TEXTS, type Texts } from '${english}'`,
    'export { TEXTS, type Texts }',
    "type Language = Texts['tag']",
  ]
  const eager = [
    ...head,
    ...others.map((language) => `import { TEXTS as $${language} } from './${part}/${language}.ts'`),
    'export const ALL_TEXTS: Readonly<Record<Language, Texts>> = {',
    ...Object.keys(code)
      .sort()
      .map((language) => `${language}: ${language === 'en' ? 'TEXTS' : `$${language}`},`),
    '}',
  ]
  const lazy = [
    ...head,
    'const OTHERS = {',
    ...others.map((language) => `${language}: () => import('./${part}/${language}.ts'),`),
    '}',
    'export async function loadTexts(language: Language): Promise<Texts> {',
    "return language === 'en' ? TEXTS : (await OTHERS[language]()).TEXTS",
    '}',
  ]
  if (ALSO_EAGER_PARTS.includes(part)) modules.set(`${TARGET}/${part}-eager.ts`, `${eager.join('\n')}\n`)
  const lines = EAGER_PARTS.includes(part) ? eager : lazy
  return modules.set(`${TARGET}/${part}.ts`, `${lines.join('\n')}\n`)
}

/**
 * Writes the compiled modules, and deletes stale ones. Changed files are replaced atomically, because several
 * test processes may start at once.
 */
function writeModules(root: string, modules: ReadonlyMap<string, string>): void {
  for (const folder of [TARGET, CLIENT_TARGET])
    for (const name of filesBelow(join(root, folder), /\.ts$/))
      if (!modules.has(`${folder}/${name}`)) rmSync(join(root, folder, name), { force: true })
  for (const [path, text] of modules) {
    const file = join(root, path)
    if (contentOf(file) === text) continue
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(`${file}.${process.pid}`, text)
    renameSync(`${file}.${process.pid}`, file)
  }
}

function parseJson(path: string, text: string): unknown {
  try {
    // Some editors on Windows begin a file with a byte order mark.
    return JSON.parse(text.replace(/^\ufeff/, ''))
  } catch (cause) {
    throw new Error(`${path}: ${(cause as Error).message}`, { cause })
  }
}

function partOf(name: string): string {
  return name.split(/[/.]/)[0]!
}

/**
 * Returns the sorted relative paths of the files under `folder` that match `pattern`. The list is empty if
 * the folder does not exist.
 */
function filesBelow(folder: string, pattern: RegExp): readonly string[] {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return []
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => pattern.test(name))
    .map((name) => name.replaceAll(sep, '/'))
    .sort()
}

function contentOf(file: string): string | undefined {
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined
}
