/** Warnings that can be written in any language. A terminal prints them in English. */
import { ALL_TEXTS, type Texts } from '../locales/compiled/warnings.ts'
import type { Language } from '../locales/index.ts'

/** A message of `apps/locales/LANGUAGE/warnings.json` with its values. */
export type Message = (texts: Texts) => string

export function textOf(message: Message, language: Language = 'en'): string {
  return message(ALL_TEXTS[language])
}

/** Hands a warning to a prompter, both in English and as a message to translate. */
export function warn(prompter: { warn(line: string, message: Message): void }, message: Message): void {
  prompter.warn(textOf(message), message)
}
