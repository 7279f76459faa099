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
