/** Joins the messages and formats of layout 1 for one language. */

import { isoTime } from '../../../../../core/base/iso-time.ts'
import { hasCents } from '../../../../../core/election/rules/money.ts'
import type { BudgetRule } from '../../../../../core/election/rules/types.ts'
import { clockAt } from '../../../base/format/local-time.ts'
import { createLayoutFormat, type Layout1Format, type Layout1Language } from './format.ts'
import { isolated } from './markup.ts'
import { AR } from './messages/ar.ts'
import { DE } from './messages/de.ts'
import { EN, type Layout1Messages } from './messages/en.ts'
import { ES } from './messages/es.ts'
import { FR } from './messages/fr.ts'
import { JA } from './messages/ja.ts'
import { RU } from './messages/ru.ts'

const MESSAGES = { ar: AR, de: DE, en: EN, es: ES, fr: FR, ja: JA, ru: RU }

export interface Layout1Locale extends Layout1Messages {
  readonly language: Layout1Language
  readonly format: Layout1Format
  readonly name: (name: string) => string
  readonly time: (ms: number) => string
  /** The `weightScale` of the election's rules. */
  readonly weightScale?: number | undefined
}

export function hasLanguage(tag: string): tag is Layout1Language {
  return Object.hasOwn(MESSAGES, tag)
}

export function layoutLocale(language: Layout1Language, timeZone: string): Layout1Locale {
  const time = (ms: number): string =>
    `${isoTime(clockAt(ms, timeZone)).slice(0, 16).replace('T', ' ')} (${timeZone})`
  return { ...MESSAGES[language], language, format: createLayoutFormat(language), name: isolated, time }
}

/** Writes a weight, or a sum of weights, as a number of votes. */
export function weightText(weight: number | bigint, { weightScale, format }: Layout1Locale): string {
  return format.votes(weight, weightScale)
}

/** Writes an amount such as `25,000 EUR`. If one amount of the budget has cents, all are written with them. */
export function amountText(amount: number, rule: BudgetRule, { format }: Layout1Locale): string {
  return `${format.number(amount, hasCents(rule) ? 2 : 0)} ${rule.currency}`
}
