/** The control with which a clerk accepts by name that a plan is a disclosure. */

import type { ActPlan } from '../../../office/acts/plan.ts'
import { type DisclosureOptions, disclosureReason } from '../../../office/acts/requests/disclosure.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { wordReasonError } from '../changes/parts.ts'
import type { SubmittedForm } from '../forms.ts'
import type { DeskPageRequest, FieldErrors } from '../page.ts'
import { facts, type PageContent, paragraph } from './components.ts'
import { checkbox, field, fieldset, foldedFields } from './fields.ts'

export const DISCLOSURE_FIELD = 'disclosure'

/** Draws a field for the public reason, or a box if another clerk has given the reason. */
export function drawDisclosure(
  { texts }: DeskPageRequest,
  { disclosure }: ActPlan,
  errors: FieldErrors,
  form?: SubmittedForm,
): PageContent {
  if (disclosure === undefined) return undefined
  const t = texts.disclosure
  const { act, asked, isOptional, codes } = disclosure
  const name = DISCLOSURE_FIELD
  const value = form?.text(name) ?? ''
  const drawBox = (legend: string, label: string): Html =>
    fieldset({ name, legend }, checkbox(name, label, !!value), errors)
  if (act === 'roll') {
    const box = drawBox(t.ofRoll, t.accept)
    return isOptional ? foldedFields(t.optional, box, !!value) : box
  }
  if (asked !== undefined) return [facts([[texts.plans.reason, userText(asked)]]), drawBox(t.asked, t.agree)]

  const reason = field({ name, label: t.reason, hint: t.hint, value }, errors)
  return isOptional
    ? foldedFields(t.optional, reason)
    : [!codes.includes('sealed-opened') && paragraph(t.refused), reason]
}

/** Reads the clerk's acceptance. Returns errors if the plan needs one, and the form lacks it. */
export function takeDisclosure(
  { texts }: DeskPageRequest,
  { disclosure }: ActPlan,
  form: SubmittedForm,
): DisclosureOptions | { readonly errors: FieldErrors } {
  if (disclosure === undefined) return {}
  const typed = form.text(DISCLOSURE_FIELD)
  if (typed === '')
    return disclosure.isOptional ? {} : { errors: { [DISCLOSURE_FIELD]: texts.disclosure.missing } }
  if (disclosure.act === 'roll') return { acceptDisclosure: true }

  const reason = disclosure.asked ?? disclosureReason(typed)
  const fault = wordReasonError(texts, reason)
  return fault ? { errors: { [DISCLOSURE_FIELD]: fault } } : { acceptDisclosure: true, reason }
}
