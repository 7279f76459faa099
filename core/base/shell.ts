/**
 * Builds the commands that psephos prints as advice. People paste them into a POSIX shell, and their values
 * can come from another party, such as the name of a candidate. A command is one line of visible characters,
 * so cleaning it for a terminal does not change it.
 *
 * Remaining risks (docs/security/risks.md):
 * - The shells of Windows and fish have other rules. There, only words without special characters are safe.
 */
import { utf8 } from './bytes.ts'

/** One value, which is never an option, or a list of words, which can have options. */
export type ShellValue = string | number | readonly (string | number)[]

/** A word that no shell changes, and whose end cannot be taken for the end of a sentence. */
const PLAIN = /^[\w./:+-][\w./:+@=,-]*(?<![^./]\.|[,:])$/
/** The characters that keep a meaning between double quotes. */
const ACTIVE = /["$`!]|\\(?:\\|$)/
/** A joiner that belongs to the spelling of Persian or of a script of South Asia. */
const SPELLING = /(?<=[\p{scx=Arabic}\p{sc=Syriac}\u0900-\u0dff])(?<=[^\u{10000}-\u{10ffff}])\p{Join_C}/u
/** A character that cannot be copied from a screen, or that continues a long run of blanks. */
const HIDDEN = new RegExp(`(?!${SPELLING.source})[\\p{C}\\p{Zl}\\p{Zp}]|(?<=\\s{3})\\s`, 'u')
/** The characters that a format of `printf` has as numbers. */
const ESCAPED = new RegExp(`${HIDDEN.source}|['"\`!%\\\\]|^-`, 'gu')
const FLAG = /^--[a-z-]+$/
const LIKE_OPTION = /^-./s

/**
 * Tags a template that is a command or a part of one, and quotes each value so that the shell passes it on
 * unchanged. An empty list also removes the blank before it. A value that begins with a dash is joined to its
 * option by `=`; without an option it is taken for a path, and gets `./`. Double quotes around a value ask
 * for quotes even if it needs none, which sets a name apart from the sentence around it.
 */
export function shell(literals: TemplateStringsArray, ...values: readonly ShellValue[]): string {
  return values.reduce<string>((before, value, i) => {
    const after = literals[i + 1]!
    return literals[i]!.endsWith('"') && after.startsWith('"')
      ? appendValue(before.slice(0, -1), value, FLAG) + after.slice(1)
      : appendValue(before, value, PLAIN) + after
  }, literals[0]!)
}

/** Returns the words of an option with its values; none if there is no value. */
export function optionArgs(flag: string, value: ShellValue | undefined): readonly string[] {
  const values = [value ?? []].flat().map(String)
  if (values.some((word) => LIKE_OPTION.test(word))) return values.map((word) => `${flag}=${word}`)
  return values.length === 0 ? [] : [flag, ...values]
}

/** Returns the words of a name that is the last argument of a command, and may look like an option. */
export function lastArgument(name: string): readonly string[] {
  return LIKE_OPTION.test(name) ? ['--', name] : [name]
}

/** Adds a value to a command. Words that match `bare` get no quotes. */
function appendValue(before: string, value: ShellValue, bare: RegExp): string {
  const quote = (word: string): string => {
    const [flag = ''] = /^--[a-z-]+=/.exec(word) ?? []
    return bare.test(word) ? word : flag + quoteWord(word.slice(flag.length))
  }

  if (typeof value === 'string' && LIKE_OPTION.test(value) && before.endsWith(' '))
    return /(?:^| )--[\w-]+ $/.test(before)
      ? `${before.trimEnd()}=${quote(value)}`
      : before + quote(`./${value}`)
  const args = [value].flat().map((word) => quote(String(word)))
  return args.length === 0 ? before.replace(/ $/, '') : before + args.join(' ')
}

/** Prefers double quotes, because the command prompt of Windows knows no others. */
function quoteWord(word: string): string {
  if (HIDDEN.test(word)) return spellOut(word)
  return ACTIVE.test(word) ? `'${word.replaceAll("'", "'\\''")}'` : `"${word}"`
}

/**
 * Lets `printf` make the word. The shell drops line feeds at the end of its output, so these need the quotes
 * `$'…'` of POSIX.1-2024, which an older `sh` reads as harmless text.
 */
function spellOut(word: string): string {
  const body = word.replace(/(?<!\n)\n+$/, '')
  const format = body.replace(ESCAPED, (character) =>
    Array.from(utf8(character), (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join(''),
  )
  return `"$(printf '${format}')"${"$'\\n'".repeat(word.length - body.length)}`
}
