/** Words the ledger's causes. The build compiles the English texts from `apps/locales/en/causes.json`. */

import { objectFrom } from '../../core/base/collections.ts'
import { type Cause, formatCauseInEnglish, listCausePlaceholders } from '../../core/ledger/reasons.ts'
import type { Texts } from '../compiled/causes.ts'
import type { StoredCause } from './stored-cause.ts'

export interface CauseLocale {
  readonly causes: Texts
  /** Prepares a name or reason for use inside a sentence, so that it keeps its writing direction. */
  readonly name: (name: string) => string
}

export function causeText({ code, values }: Cause, locale: CauseLocale): string {
  const { sentences, list } = locale.causes
  const terms: Readonly<Record<string, string>> = locale.causes.terms
  const formatValue = (placeholder: string, value: Cause['values'][number] = ''): string => {
    if (typeof value !== 'string') {
      const [head = '', ...rest] = value.map((cause) => causeText(cause, locale))
      return rest.reduce((first, second) => list({ first, second }), head)
    }
    if (placeholder === 'name' || placeholder === 'work') return terms[value] ?? value
    return /^\d+$/.test(value) ? value : locale.name(value)
  }

  const message = sentences[code]
  if (typeof message === 'string') return message
  return message(
    objectFrom(listCausePlaceholders(code), (placeholder, i) => formatValue(placeholder, values[i])) as never,
  )
}

/** Words the cause of a record. In English this is the record's own sentence, which may be cut off. */
export function storedCauseText({ sentence, cause }: StoredCause, locale: CauseLocale): string {
  if (sentence === undefined) return locale.causes.none
  if (locale.causes.tag === 'en') return sentence
  if (cause === undefined) return locale.name(sentence)
  return causeText(cause, locale) + (formatCauseInEnglish(cause).length < sentence.length ? '…' : '')
}
