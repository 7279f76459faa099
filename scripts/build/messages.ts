/**
 * Checks translated messages (in ICU MessageFormat) against the English ones, and compiles all messages into
 * TypeScript that needs no runtime library. A message without placeholders becomes a string. A message with
 * placeholders becomes a function that takes an object with the placeholders' values.
 */
import core from '@messageformat/core'
import { parse, type Token } from '@messageformat/parser'

/** A parsed JSON file of messages. `path` is used only in error messages. */
export interface MessageFile {
  readonly path: string
  readonly json: unknown
}

/** The TypeScript type of a set of messages, and the compiled code for each language. */
export interface CompiledMessages {
  readonly type: string
  readonly code: Readonly<Record<string, string>>
}

/** The ways in which a message can use a value. */
type Use = 'shown' | 'number' | 'boolean' | 'choice'
type Uses = Map<string, Set<Use>>

/** Maps each placeholder to the case names that a message's `select` expressions list for it. */
type Cases = Map<string, Set<string>>

/** The value that one language's file has for one key. */
interface Entry {
  readonly language: string
  readonly path: string
  readonly value: unknown
}

/** Records what is wrong with an entry. */
type Complain = (entry: Entry, key: string, problem: string) => void

const NOTE = '@'

/**
 * Compiles one set of messages. `files` lists the set's files for each language, and must include `en`. The
 * top-level keys of a language's files are merged. Throws an error that lists each mistake with its file and
 * key.
 */
export function compileMessages(files: Readonly<Record<string, readonly MessageFile[]>>): CompiledMessages {
  const problems: string[] = []
  const complain: Complain = ({ path }, key, problem) => problems.push(`${path}: ${key}: ${problem}`)
  const languages = ['en', ...Object.keys(files).filter((language) => language !== 'en')]
  const owners = new Map([['tag', 'the build']])
  const groups = files.en!.map(({ path, json }, index) => {
    for (const key of keysOf(json)) {
      if (owners.has(key)) problems.push(`${path}: ${key}: ${owners.get(key)} defines this key, too`)
      owners.set(key, path)
    }
    const entries = languages.map((language) => {
      const file = files[language]![index]!
      return { language, path: file.path, value: file.json }
    })
    return compileMembers(entries, '', complain)
  })
  if (problems.length > 0) throw new Error(problems.join('\n'))
  const code = languages.map((language) => {
    const members = groups.map((group) => group.code[language]).join('')
    return [
      language,
      `${runtimeOf(language)}\nexport const TEXTS: Texts = {\ntag: '${language}',\n${members}}\n`,
    ]
  })
  const tags = languages.map((language) => `'${language}'`).join(' | ')
  return {
    type: `{\nreadonly tag: ${tags}\n${groups.map(({ type }) => type).join('')}}`,
    code: Object.fromEntries(code),
  }
}

/** Compiles a message, a list or a group of messages. `entries` has one entry per language, English first. */
function compileEntry(entries: readonly Entry[], key: string, complain: Complain): CompiledMessages {
  const kind = kindOf(entries[0]!.value)
  if (kind === undefined) {
    complain(entries[0]!, key, 'this is not a message, a list or a group')
    return { type: 'never', code: {} }
  }
  const alike = entries.filter((entry) => {
    if (entry.value === undefined) complain(entry, key, 'the key is missing')
    else if (kindOf(entry.value) !== kind) complain(entry, key, `this must be a ${kind}, as in English`)
    else return true
    return false
  })
  if (kind === 'message') return compileMessage(alike, key, complain)
  const { type, code } = compileMembers(alike, key, complain)
  const [open, close] = kind === 'list' ? '[]' : '{}'
  return {
    type: kind === 'list' ? `readonly [${type}]` : `{\n${type}}`,
    code: Object.fromEntries(alike.map(({ language }) => [language, `${open}\n${code[language]}${close}`])),
  }
}

/** Compiles the members of a list or a group, without the brackets. */
function compileMembers(entries: readonly Entry[], parent: string, complain: Complain): CompiledMessages {
  const english = entries[0]!.value
  const names = keysOf(english)
  const keyOf = (name: string): string => (parent === '' ? name : `${parent}.${name}`)
  for (const entry of entries)
    for (const name of keysOf(entry.value).filter((one) => !names.includes(one)))
      complain(entry, keyOf(name), 'English does not have this key')
  for (const note of Object.keys(english as object).filter((name) => name.startsWith(NOTE)))
    if (note !== NOTE && !names.includes(note.slice(1)))
      complain(entries[0]!, keyOf(note), 'the note belongs to no key')

  let type = ''
  const code: Record<string, string> = Object.fromEntries(entries.map(({ language }) => [language, '']))
  for (const name of names) {
    const members = entries.map((entry) => ({ ...entry, value: memberOf(entry.value, name) }))
    const member = compileEntry(members, keyOf(name), complain)
    const label = Array.isArray(english) ? '' : `${JSON.stringify(name)}: `
    const note = memberOf(english, `${NOTE}${name}`)
    if (typeof note === 'string') type += `/** ${note.replaceAll('*/', '* /')} */\n`
    type += `${label && `readonly ${label}`}${member.type},\n`
    for (const { language } of entries) code[language] += `${label}${member.code[language]},\n`
  }
  return { type, code }
}

function compileMessage(entries: readonly Entry[], key: string, complain: Complain): CompiledMessages {
  const code: Record<string, string> = {}
  let english: Uses | undefined
  let englishCases: Cases | undefined
  /**
   * The placeholders that at least one language treats as numbers. For example, English may only print a
   * count, while Russian also chooses a plural form by that count.
   */
  const numbers = new Set<string>()
  for (const entry of entries) {
    try {
      const source = sourceOf(entry.value)!
      if (source.trim() === '') throw new Error('the message is empty')
      const tokens = parse(source)
      const uses = usesIn(tokens)
      english ??= uses
      englishCases ??= casesIn(tokens)
      checkUses(uses, english)
      checkCases(casesIn(tokens), englishCases)
      for (const [name, ways] of uses) if (ways.has('number')) numbers.add(name)
      const message = formatOf(entry.language).compile(source)
      code[entry.language] =
        uses.size === 0 && english.size === 0 ? JSON.stringify(message()) : joined(message)
    } catch (error) {
      complain(entry, key, (error as Error).message.split('\n')[0]!)
      if (english === undefined) break
    }
  }
  const values = [...(english ?? [])].map(([name, ways]) => {
    const type = numbers.has(name) ? 'number' : ways.has('boolean') ? 'boolean' : 'string | number'
    return `readonly ${name}: ${type}`
  })
  return { type: values.length === 0 ? 'string' : `(values: { ${values.join('; ')} }) => string`, code }
}

/**
 * Throws if a translation has a placeholder that English lacks, or never shows a placeholder that English
 * shows.
 */
function checkUses(uses: Uses, english: Uses): void {
  for (const name of uses.keys())
    if (!english.has(name)) throw new Error(`English does not have the placeholder {${name}}`)
  for (const [name, ways] of english)
    if (ways.has('shown') && !uses.get(name)?.has('shown'))
      throw new Error(`the placeholder {${name}} is missing`)
}

/**
 * Throws if a translation's `select` expressions do not have the same cases as the English ones. Without this
 * check, a missing or misspelt case would make the page silently show the `other` case.
 */
function checkCases(cases: Cases, english: Cases): void {
  for (const [name, keys] of cases)
    for (const key of keys)
      if (!english.get(name)?.has(key))
        throw new Error(`English does not have the case "${key}" of {${name}}`)
  for (const [name, keys] of english) {
    const own = cases.get(name)
    if (own === undefined) throw new Error(`the select of {${name}} is missing`)
    for (const key of keys) if (!own.has(key)) throw new Error(`the case "${key}" of {${name}} is missing`)
  }
}

/**
 * Collects the cases of all `select` expressions, including nested ones. Plural forms are left out, because
 * they differ between languages.
 */
function casesIn(tokens: readonly Token[], cases: Cases = new Map()): Cases {
  for (const token of tokens) {
    if (token.type !== 'select' && token.type !== 'plural') continue
    for (const one of token.cases) {
      if (token.type === 'select')
        cases.set(token.arg, (cases.get(token.arg) ?? new Set<string>()).add(one.key))
      casesIn(one.tokens, cases)
    }
  }
  return cases
}

/** Collects how a message uses each placeholder. `count` names the placeholder that `#` stands for. */
function usesIn(tokens: readonly Token[], uses: Uses = new Map(), count = ''): Uses {
  const add = (name: string, use: Use): void => {
    if (!/^[a-z]\w*$/i.test(name)) throw new Error(`{${name}} is not a valid name for a placeholder`)
    uses.set(name, (uses.get(name) ?? new Set<Use>()).add(use))
  }
  for (const token of tokens) {
    if (token.type === 'content') continue
    if (token.type === 'octothorpe') add(count, 'shown')
    else if (token.type === 'argument') add(token.arg, 'shown')
    else if (token.type === 'function' && token.key === 'number' && token.param === undefined) {
      add(token.arg, 'shown')
      add(token.arg, 'number')
    } else if (token.type === 'plural' || token.type === 'select') {
      const isPlural = token.type === 'plural'
      const isBoolean = token.cases.some(({ key }) => key === 'true' || key === 'false')
      add(token.arg, isPlural ? 'number' : isBoolean ? 'boolean' : 'choice')
      if (!token.cases.some(({ key }) => key === 'other'))
        throw new Error(`{${token.arg}} has no case "other"`)
      for (const one of token.cases) usesIn(one.tokens, uses, isPlural ? token.arg : count)
    } else throw new Error(`{${token.arg}} may only be a plural, a select or a plain number`)
  }
  return uses
}

/**
 * Returns the code of a compiled message, and inserts `"" +` wherever a text starts with a placeholder.
 * messageformat concatenates with `+`, so two numbers at the start would otherwise be summed instead of
 * joined.
 */
function joined(message: unknown): string {
  const textOrFirstValue = /"(?:[^"\\]|\\.)*"|(?<=(?:=>|:) )d[.[]/g
  return String(message).replace(textOrFirstValue, (found) =>
    found.startsWith('"') ? found : `"" + ${found}`,
  )
}

/**
 * `@messageformat/core` exports the class directly, but its type declarations put the class under `default`.
 */
const MessageFormat = core as unknown as typeof core.default
type MessageFormat = InstanceType<typeof MessageFormat<'string'>>

const formats = new Map<string, MessageFormat>()

function formatOf(language: string): MessageFormat {
  if (!formats.has(language)) formats.set(language, new MessageFormat(language))
  return formats.get(language)!
}

/**
 * Returns the source of the helper functions that compiled messages call. Each module gets its own copy,
 * because a shared module would be one more file for a page to load. The bundler drops unused helpers.
 */
function runtimeOf(language: string): string {
  return `let rules
const ${formatOf(language).plurals[0]!.id} = (count) => (rules ??= new Intl.PluralRules('${language}')).select(count)
const plural = (count, offset, formOf, cases) => cases[count] ?? cases[formOf(count - offset)] ?? cases.other
const select = (value, cases) => (Object.hasOwn(cases, value) ? cases[value] : cases.other)
const number = (language, count, offset) => (count - offset).toLocaleString(language)`
}

/** Returns the text of a message, which is a string or `{ "lines": [...] }`; undefined for anything else. */
function sourceOf(value: unknown): string | undefined {
  if (typeof value === 'string') return value
  const lines = memberOf(value, 'lines')
  const isText = Array.isArray(lines) && lines.every((line) => typeof line === 'string')
  return isText && keysOf(value).length === 1 ? lines.join('\n') : undefined
}

function kindOf(value: unknown): 'message' | 'list' | 'group' | undefined {
  if (sourceOf(value) !== undefined) return 'message'
  if (Array.isArray(value)) return 'list'
  return typeof value === 'object' && value !== null ? 'group' : undefined
}

/** Returns the keys of a list or a group. Skips keys that begin with `@`, which hold notes. */
function keysOf(value: unknown): readonly string[] {
  return Object.keys(value ?? {}).filter((key) => !key.startsWith(NOTE))
}

function memberOf(value: unknown, key: string): unknown {
  return Object.hasOwn(value ?? {}, key) ? (value as Record<string, unknown>)[key] : undefined
}
