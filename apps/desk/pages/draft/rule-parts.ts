/** What the fields of a question's rule share. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { listAmounts } from '../../../office/importing/tables/amounts.ts'
import { type PlainQuestion, storedNumber } from '../../store/draft.ts'
import { block, type PageContent } from '../frame/components.ts'
import type { FieldErrors } from '../page.ts'
import type { FieldReader, FieldWriter } from './numbered.ts'

/** The kinds of field for an amount of money, for a large whole number, and for another short text. */
export const MONEY = { more: { class: 'amount', inputmode: 'decimal' } } as const
export const AMOUNT = { more: { class: 'amount', inputmode: 'numeric' } } as const
export const SHORT_TEXT = { more: { class: 'amount' } } as const

/** A question in the form. */
export interface QuestionFormView {
  readonly texts: Texts
  readonly question: PlainQuestion

  readonly errors: FieldErrors
  readonly draw: FieldWriter
  /** Whether the answers are party lists with candidates. */
  readonly hasLists: boolean
}

/** Wraps fields that the style sheet shows only if one of these options is chosen. */
export function onlyFor(kinds: readonly string[], content: PageContent): Html {
  return block({ 'data-for': kinds.join(' ') }, content)
}

/** Reads an amount as it is typed. If it has two meanings, writes the one that the clerk has chosen. */
export function takeAmount(question: FieldReader, text: string): number | string {
  const [large = '', small] = listAmounts(text, question.text('currency'))
  const chosen = question.text('amounts')
  if (small === undefined || chosen === '') return storedNumber(text)
  // Three decimals would have two meanings again.
  return storedNumber(chosen === 'thousands' ? large : small.replace(/\.\d{3}$/, '$&0'))
}
