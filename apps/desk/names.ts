/** Writes several names one after the other, with the comma of the language. */
import type { Texts } from '../locales/compiled/desk.ts'

const COMMAS: Readonly<Partial<Record<Texts['tag'], string>>> = { ar: '، ', ja: '、' }

/** Returns names such as `Ada, Ben`. */
export function namesText({ tag }: Texts, names: readonly string[]): string {
  return names.join(COMMAS[tag] ?? ', ')
}
