/**
 * The parts of a draft's form and preview that say how voters get onto the roll, and when an exchange takes
 * place.
 */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { ACCESSES, accessOf, type DraftContent } from '../../store/draft.ts'
import type { Form } from '../forms.ts'
import { choices } from '../frame/fields.ts'
import type { FieldErrors } from '../page.ts'

export function accessField(texts: Texts, draft: DraftContent, errors: FieldErrors): Html {
  const t = texts.enrolment
  const options = ACCESSES.map((value) => ({ value, ...t.access[value] }))
  return choices({ name: 'access', legend: t.howToEnter, value: accessOf(draft), options }, errors)
}

/**
 * Reads the form field that says how voters get onto the roll. If the draft already has times for its
 * exchange, they are kept, because they can only be set in the draft's file.
 */
export function exchangeFrom(form: Form, { exchange }: DraftContent): DraftContent['exchange'] {
  const access = form.text('access')
  if (access === 'log-in') return false
  if (access !== 'hidden') return undefined
  return typeof exchange === 'object' ? exchange : true
}
