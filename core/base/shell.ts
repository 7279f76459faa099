/**
 * Builds the commands that psephos prints as advice. People paste them into a POSIX shell, and their values
 * can come from another party, such as the name of a candidate.
 */

/** One word of a command, or several words. An empty list is no word. */
export type ShellValue = string | number | readonly (string | number)[]

/** A word that no shell changes. */
const PLAIN = /^[\w./:+-][\w./:+@=,-]*$/
/** The characters that keep a meaning between double quotes. */
const ACTIVE = /["$`!]|\\(?:[\\\n]|$)/

/**
 * Tags a template that is a command, and quotes each value so that the shell passes it on unchanged. An empty
 * list also removes the blank before it.
 */
export function shell(literals: TemplateStringsArray, ...values: readonly ShellValue[]): string {
  return values.reduce<string>((before, value, index) => {
    const words = [value].flat().map((word) => quote(String(word)))
    return `${words.length === 0 ? before.replace(/ $/, '') : before}${words.join(' ')}${literals[index + 1]}`
  }, literals[0]!)
}

/** Prefers double quotes, because the command prompt of Windows knows no others. */
function quote(word: string): string {
  if (PLAIN.test(word)) return word
  return ACTIVE.test(word) ? `'${word.replaceAll("'", "'\\''")}'` : `"${word}"`
}
