/** Messages as data, which any language can word. In a terminal, they are printed in English. */

import { mapValues } from '../../../../core/base/collections.ts'
import { TEXTS, type Texts } from '../../../locales/compiled/office.ts'
import { oneLine } from '../format/text.ts'
import { NAMED_IN_WARNING_MAX } from '../limits.ts'
import type { Remedy } from './remedy.ts'

/** A message from `apps/locales/LANGUAGE/office/`, as a function that words it in a language. {@link say} makes one. */
export interface TranslatableMessage {
  (texts: Texts): string
  readonly values?: Readonly<Record<string, unknown>>
}

/** In place of a text, a value can be a message, or a list of names. */
type Values<V> = {
  readonly [K in keyof V]: string extends V[K] ? V[K] | TranslatableMessage | readonly string[] : V[K]
}

type Messages<T> = T extends string
  ? TranslatableMessage
  : T extends (values: infer V) => string
    ? (values: Values<V>) => TranslatableMessage
    : { readonly [K in keyof T]: Messages<T[K]> }

/** Has a message under each key of the texts: `say.strike.title`, or `say.strike.action({ count })`. */
export const say = mirror(TEXTS, (texts) => texts) as Messages<Texts>

function mirror(english: unknown, find: (texts: Texts) => unknown): unknown {
  if (typeof english === 'string') return find
  if (typeof english !== 'function')
    return mapValues(english as object, (inner, key) =>
      mirror(inner, (texts) => Reflect.get(find(texts) as object, key)),
    )

  return (values: object) => {
    const word = (texts: Texts): string =>
      (find(texts) as (values: object) => string)(mapValues(values, (value) => wordValue(value, texts)))
    return Object.assign(word, { values })
  }
}

function wordValue(value: unknown, texts: Texts): unknown {
  if (Array.isArray(value)) return someOf(texts, value, (name) => texts.list.quoted({ text: oneLine(name) }))
  if (typeof value === 'function') return value(texts)
  return typeof value === 'string' ? oneLine(value) : value
}

/** Words a message in English. Only the desk loads the other languages. */
export function textOf(message: TranslatableMessage): string {
  return message(TEXTS)
}

/** Passes a warning to a reporter, both as English text and as a translatable message. */
export function warn(
  reporter: { warn(line: string, message: TranslatableMessage, remedy?: Remedy): void },
  message: TranslatableMessage,
  remedy?: Remedy,
): void {
  reporter.warn(textOf(message), message, remedy)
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
