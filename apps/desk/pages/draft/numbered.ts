/**
 * Draws and reads the fields of one question or answer. Their names end with its position, as in `budget-1` for a
 * question, and `cost-1-2` for its second answer. Positions count from 1.
 */

import type { Html } from '../../../office/base/format/html.ts'
import { storedNumber, textIn } from '../../store/draft.ts'
import type { SubmittedForm } from '../forms.ts'
import { block } from '../frame/components.ts'
import {
  checkbox,
  errorAt,
  type FormField,
  field,
  hidden,
  type SelectField,
  selectField,
} from '../frame/fields.ts'
import type { FieldErrors } from '../page.ts'

export interface FieldWriter {
  nameOf(key: string): string
  /** Returns the writer for the item with the index `k`, such as an answer. */
  item(k: number): FieldWriter
  input(key: string, label: string, value: unknown, kind?: Partial<FormField>): Html
  select(key: string, label: string, options: SelectField['options'], chosen: unknown): Html
  box(key: string, label: string, isTicked: boolean): Html
  hidden(key: string, value: unknown): Html
  /** Draws the place of an error that belongs to no single field. */
  error(key: string): Html
}

export function writerAt(position: number | string, errors: FieldErrors): FieldWriter {
  const nameOf = (key: string): string => `${key}-${position}`
  return {
    nameOf,
    item: (k) => writerAt(`${position}-${k + 1}`, errors),
    input: (key, label, value, kind) =>
      field({ name: nameOf(key), label, value: textIn(value), ...kind }, errors),
    select: (key, label, options, chosen) =>
      selectField({ name: nameOf(key), label, chosen: textIn(chosen), options }, errors),
    box: (key, label, isTicked) => checkbox(nameOf(key), label, isTicked),
    hidden: (key, value) => hidden(nameOf(key), textIn(value)),
    error: (key) => block({ id: nameOf(key) }, errorAt(nameOf(key), errors)),
  }
}

export interface FieldReader {
  readonly form: SubmittedForm
  readonly position: number | string
  nameOf(key: string): string
  /** Returns the reader for the item with this number in the form. */
  row(row: number): FieldReader
  has(key: string): boolean
  text(key: string): string
  isYes(key: string): boolean
  /** Reads a whole number, or the text that the clerk has typed in its place. */
  number(key: string): number | string
}

export function readerAt(form: SubmittedForm, position: number | string): FieldReader {
  const nameOf = (key: string): string => `${key}-${position}`
  const text = (key: string): string => form.text(nameOf(key))
  return {
    form,
    position,
    nameOf,
    row: (row) => readerAt(form, `${position}-${row}`),
    has: (key) => form.names.includes(nameOf(key)),
    text,
    isYes: (key) => text(key) === 'yes',
    number: (key) => storedNumber(text(key)),
  }
}
