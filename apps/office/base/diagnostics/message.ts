/** Defines warnings that can be translated into any language. In a terminal, they are printed in English. */
import { ALL_TEXTS, type Texts } from '../../../locales/compiled/warnings.ts'
import type { Language } from '../../../locales/index.ts'
import { NAMED_IN_WARNING_MAX } from '../limits.ts'

/**
 * A message from `apps/locales/LANGUAGE/warnings.json`, as a function that fills in its values in the given
 * language.
 */
export type TranslatableMessage = (texts: Texts) => string

export function textOf(message: TranslatableMessage, language: Language = 'en'): string {
  return message(ALL_TEXTS[language])
}

/** Passes a warning to a reporter, both as English text and as a translatable message. */
export function warn(
  reporter: { warn(line: string, message: TranslatableMessage): void },
  message: TranslatableMessage,
): void {
  reporter.warn(textOf(message), message)
}

/** Lists the first items for a warning, and says how many others there are. */
export function someOf<T>(texts: Texts, items: readonly T[], write: (item: T) => string): string {
  const first = items.slice(0, NAMED_IN_WARNING_MAX).map(write).join(', ')
  const count = items.length - NAMED_IN_WARNING_MAX
  return count > 0 ? texts.list.more({ first, count }) : first
}

/** Lists names, each in its own quotation marks. */
export function quotedList(texts: Texts, names: readonly string[]): string {
  return names.map((text) => texts.list.quoted({ text })).join(', ')
}
