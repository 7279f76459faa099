/** Parses the forms that browsers submit, including uploaded files. */

import { objectFrom } from '../../../core/base/collections.ts'
import { mapAsync, unique } from '../../../core/base/lists.ts'
import { versionOf } from '../store/json-file.ts'

export interface UploadedFile {
  readonly name: string
  readonly bytes: Uint8Array
}

/** A submitted form. */
export interface SubmittedForm {
  /** Returns a field's text without surrounding white space; empty if the form has no such field. */
  text(name: string): string
  /** Returns a field's text including surrounding white space, for passphrases. */
  exact(name: string): string
  /** Whether a box is ticked, or a question is answered with yes. */
  isYes(name: string): boolean
  /** The action of the button that was pressed; empty if the button names none. */
  readonly does: string
  /** The names of all fields, in the order of the form. */
  readonly names: readonly string[]
  /** Returns the file that was chosen in a field; undefined if there is none. */
  file(name: string): Promise<UploadedFile | undefined>
  /** Returns all files that were chosen in a field, including empty ones. */
  files(name: string): Promise<readonly UploadedFile[]>
}

/**
 * Parses the body of a request. `type` is its `Content-Type` header, which includes the multipart boundary.
 */
export async function readForm(body: Uint8Array, type: string): Promise<SubmittedForm> {
  return formOf(await new Response(Buffer.from(body), { headers: { 'content-type': type } }).formData())
}

/**
 * Whether another browser window has saved different content since the form was drawn. The form's `before`
 * field holds the version ({@link versionOf}) that the stored content had when the form was drawn.
 */
export function isOutdated(form: SubmittedForm, stored: unknown, wanted: unknown): boolean {
  const before = form.text('before')
  const version = versionOf(stored)
  return before !== '' && before !== version && versionOf(wanted) !== version
}

/** Creates a form from its fields. */
export function formOf(data: FormData): SubmittedForm {
  const exact = (name: string): string => {
    const value = data.get(name)
    // Browsers send line ends as CR LF.
    return typeof value === 'string' ? value.replace(/\r\n?/g, '\n') : ''
  }

  const files = (name: string): Promise<readonly UploadedFile[]> => {
    const chosen = data
      .getAll(name)
      .flatMap((entry) => (typeof entry === 'string' || entry.name === '' ? [] : [entry]))
    return mapAsync(chosen, async (file) => ({
      name: file.name,
      bytes: new Uint8Array(await file.arrayBuffer()),
    }))
  }

  return {
    ...createReaders(data.keys(), exact),
    files,
    file: async (name) => (await files(name)).find(({ bytes }) => bytes.length > 0),
  }
}

function createReaders(
  names: Iterable<string>,
  exact: SubmittedForm['exact'],
): Omit<SubmittedForm, 'file' | 'files'> {
  const text = (name: string): string => exact(name).trim()
  return {
    names: unique(names),
    exact,
    text,
    isYes: (name) => text(name) === 'yes',
    does: text('does'),
  }
}

/** Returns a form in which these fields are replaced or added. */
export function withFields(form: SubmittedForm, fields: Readonly<Record<string, string>>): SubmittedForm {
  const exact = (name: string): string => (Object.hasOwn(fields, name) ? fields[name]! : form.exact(name))
  return { ...form, ...createReaders([...form.names, ...Object.keys(fields)], exact) }
}

/** Returns a form that has only these fields. */
export function formWith(fields: Readonly<Record<string, string>>): SubmittedForm {
  return withFields(formOf(new FormData()), fields)
}

/** Returns the texts of these fields, by their names. */
export function pickFields(form: SubmittedForm, names: readonly string[]): Record<string, string> {
  return objectFrom(names, form.text)
}
