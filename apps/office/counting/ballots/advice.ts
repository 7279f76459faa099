/** Writes the options that settle a refusal, so that the user can paste them into a POSIX shell. */
import { shell } from '../../../../core/base/shell.ts'

/** Returns an option with a list of names, in the form that the command divides into these names again. */
export function optionText(flag: string, names: readonly string[]): string {
  // A wide semicolon divides no names, but equals the plain one when names are compared.
  const plain = names.map((name) =>
    name
      .replace(/(?!\u200c|\u200d)\p{Cf}/gu, '')
      .replace(/\s+/g, ' ')
      .replaceAll(';', '；'),
  )
  const list = plain.some((name) => name.includes(',')) ? `${plain.join('; ')};` : plain.join(', ')
  return shell`${flag} "${list}"`
}

/** Returns an option that names columns. */
export function columnsOption(
  flag: '--leave-out' | '--places' | '--copies',
  ...columns: readonly { readonly name: string }[]
): string {
  return optionText(
    flag,
    columns.map(({ name }) => name),
  )
}

/** Adds a sentence to a text that may already end with a full stop. */
export function appendSentence(text: string, sentence: string): string {
  return `${text.replace(/\.$/, '')}. ${sentence}`
}
