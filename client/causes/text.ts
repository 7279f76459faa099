/** Words the ledger's causes. The build compiles the English texts from `apps/locales/en/causes.json`. */
import { blanksOf, type Cause, wordsOf } from '../../core/ledger/index.ts'
import type { Texts } from '../compiled/causes.ts'
import type { StoredCause } from './stored.ts'

export interface CauseWords {
  readonly causes: Texts
  /** Prepares a name or reason for use inside a sentence, so that it keeps its writing direction. */
  readonly name: (name: string) => string
}

export function causeText({ code, values }: Cause, words: CauseWords): string {
  const { sentences, list } = words.causes
  const terms: Readonly<Record<string, string>> = words.causes.terms
  const textOf = (blank: string, value: Cause['values'][number] = ''): string => {
    if (typeof value !== 'string') {
      const [head = '', ...rest] = value.map((one) => causeText(one, words))
      return rest.reduce((first, second) => list({ first, second }), head)
    }
    if (blank === 'name' || blank === 'work') return terms[value] ?? value
    return /^\d+$/.test(value) ? value : words.name(value)
  }
  const message = sentences[code]
  if (typeof message === 'string') return message
  return message(
    Object.fromEntries(blanksOf(code)!.map((blank, i) => [blank, textOf(blank, values[i])])) as never,
  )
}

/** Words the cause of a record. In English this is the record's own sentence, which may be cut off. */
export function storedCauseText({ sentence, cause }: StoredCause, words: CauseWords): string {
  if (sentence === undefined) return words.causes.none
  if (words.causes.tag === 'en') return sentence
  if (cause === undefined) return words.name(sentence)
  return causeText(cause, words) + (wordsOf(cause).length < sentence.length ? '…' : '')
}
