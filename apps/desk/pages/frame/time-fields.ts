/** The pair of form fields for a day and a time of day. */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import type { SubmittedForm } from '../forms.ts'
import type { FieldErrors } from '../page.ts'
import { attributesOf, tagged } from './components.ts'
import { errorAt, errorAttributes, type FormField } from './fields.ts'

/** Draws the fields `NAME-date` and `NAME-time`. The value is a local time, such as `2027-05-02 08:00`. */
export function timeFields(
  texts: Texts,
  { name, label, hint, value = '' }: FormField,
  errors: FieldErrors,
): Html {
  const parts = partsOf(value)
  const part = (kind: 'date' | 'time'): Html => {
    const id = `${name}-${kind}`
    const attributes = attributesOf(errorAttributes(id, errors))
    const input = html`<input type="${kind}" id="${id}" name="${id}" value="${parts[kind]}"${attributes}>`
    return tagged('span', [tagged('label', texts.draft[kind], { for: id }), ' ', input])
  }

  const help = hint && html`<span class="hint">${hint}</span>`
  return html`<fieldset class="times"><legend class="field">${label}</legend>
${help}${(['date', 'time'] as const).map((kind) => errorAt(`${name}-${kind}`, errors))}
<div>${part('date')} ${part('time')}</div></fieldset>`
}

/** Reads the fields as one local time. The day or the time of day may be missing. */
export function timeFrom(form: SubmittedForm, name: string): string {
  return `${form.text(`${name}-date`)} ${form.text(`${name}-time`)}`.trim()
}

/** Splits a local time into the values of the two fields. */
export function partsOf(text: string): { readonly date: string; readonly time: string } {
  return { date: /\d{4}-\d\d-\d\d/.exec(text)?.[0] ?? '', time: /(?<!\d)\d\d:\d\d/.exec(text)?.[0] ?? '' }
}
