/**
 * The draft of several ballot papers. The form keeps one list of questions, and each question can begin a
 * new paper.
 */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { type DraftContent, linesOf, NO_HEAD, type PaperHead } from '../../store/draft.ts'
import type { Form } from '../forms.ts'
import { block } from '../frame/components.ts'
import { field } from '../frame/fields.ts'
import type { FieldErrors } from '../page.ts'

/** Draws the fields with which question `number` begins a paper. They are hidden for a single paper. */
export function paperFields(
  { papers: t }: Texts,
  { paperHeads }: DraftContent,
  number: number,
  errors: FieldErrors,
): Html {
  const { name = '', column = '', values = [] } = paperHeads?.[number - 1] ?? {}
  const hint = number === 1 ? {} : { hint: t.nameHint }
  return block({ class: 'paper-head' }, [
    field({ name: `paper-${number}`, label: t.name, ...hint, value: name }, errors),
    field({ name: `column-${number}`, label: t.column, hint: t.columnHint, value: column }, errors),
    field(
      { name: `values-${number}`, label: t.values, hint: t.valuesHint, value: values.join('\n'), lines: 2 },
      errors,
    ),
  ])
}

/** Reads these fields. For each question, `numbers` says which fields are its head, if it has one. */
export function paperHeadsFrom(
  form: Form,
  numbers: readonly (number | undefined)[],
): DraftContent['paperHeads'] {
  if (form.text('lists') !== 'papers') return undefined
  const headAt = (number: number): PaperHead => ({
    name: form.text(`paper-${number}`),
    column: form.text(`column-${number}`),
    values: linesOf(form.text(`values-${number}`)),
  })
  return numbers.map((number) => (number === undefined ? NO_HEAD : headAt(number)))
}
