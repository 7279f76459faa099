/** Reads the forms that browsers send: fields, and files. */

import { versionOf } from './folder/json-file.ts'

/** A form that a person has sent. */
export interface Form {
  /** The text of a field without blanks around it. Empty if the form has no such field. */
  text(name: string): string
  /** The text of a field as it was typed, for passphrases. */
  exact(name: string): string
  /** The names of all fields, in the order of the form. */
  readonly names: readonly string[]
  /** The file that was chosen; undefined if there is none. */
  file(name: string): Promise<{ readonly name: string; readonly bytes: Uint8Array } | undefined>
}

/** Reads the body of a request. `type` is its content type, with the boundary of a form with files. */
export async function readForm(body: Uint8Array, type: string): Promise<Form> {
  return formOf(await new Response(Buffer.from(body), { headers: { 'content-type': type } }).formData())
}

/**
 * Whether another window has saved something else since a form was filled in. The form says in `before` what
 * was stored then ({@link versionOf}).
 */
export function isOutdated(sent: Form, stored: unknown, wanted: unknown): boolean {
  const before = sent.text('before')
  const version = versionOf(stored)
  return before !== '' && before !== version && versionOf(wanted) !== version
}

/** Creates a form from its fields. */
export function formOf(data: FormData): Form {
  const exact = (name: string): string => {
    const value = data.get(name)
    // Browsers send line ends as CR LF.
    return typeof value === 'string' ? value.replace(/\r\n?/g, '\n') : ''
  }
  return {
    names: [...new Set(data.keys())],
    exact,
    text: (name) => exact(name).trim(),
    file: async (name) => {
      const value = data.get(name)
      if (value === null || typeof value === 'string' || value.size === 0) return undefined
      return { name: value.name, bytes: new Uint8Array(await value.arrayBuffer()) }
    },
  }
}
