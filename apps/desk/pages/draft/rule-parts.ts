/** What the fields of a question's rule share. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { listAmounts } from '../../../office/importing/tables/amounts.ts'
import { type PlainQuestion, storedNumber } from '../../store/draft.ts'
import type { SubmittedForm } from '../forms.ts'
import { block, type PageContent } from '../frame/components.ts'
import type { FieldErrors } from '../page.ts'

export const MONEY = { class: 'amount', inputmode: 'decimal' } as const

/** A question in the form. `number` counts from 1, and is part of its fields' names. */
export interface QuestionFormView {
  readonly texts: Texts
  readonly question: PlainQuestion
  readonly number: number
  readonly errors: FieldErrors
  /** Whether the answers are party lists with candidates. */
  readonly hasLists: boolean
}

/** Wraps fields that the style sheet shows only if one of these options is chosen. */
export function onlyFor(kinds: readonly string[], content: PageContent): Html {
  return block({ 'data-for': kinds.join(' ') }, content)
}

/** Reads an amount as it is typed. If it has two meanings, writes the one that the clerk has chosen. */
export function takeAmount(form: SubmittedForm, name: string, number: number): number | string {
  const text = form.text(name)
  const [large = '', small] = listAmounts(text, form.text(`currency-${number}`))
  const chosen = form.text(`amounts-${number}`)
  if (small === undefined || chosen === '') return storedNumber(text)
  // Three decimals would have two meanings again.
  return storedNumber(chosen === 'thousands' ? large : small.replace(/\.\d{3}$/, '$&0'))
}
