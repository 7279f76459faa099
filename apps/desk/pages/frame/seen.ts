/**
 * Ties a form to the content that its page showed. The form carries the content's hash. Its handler reads the
 * content once, compares it, and acts on that value without reading it again.
 */
import { sha256Hex } from '../../../../core/crypto/index.ts'
import type { Html } from '../../../office/html.ts'
import type { Form } from '../forms.ts'
import { hidden } from './fields.ts'

const FIELD = 'seen'

/** Draws the hidden field for `content`, which must be a JSON value. */
export function seenField(content: unknown): Html {
  return hidden(FIELD, hashOf(content))
}

/** Whether the form comes from a page that showed `content`. */
export function wasSeen(form: Form, content: unknown): boolean {
  return form.text(FIELD) === hashOf(content)
}

/** Whether the form comes from a page that showed other content. False for a script that opens no page. */
export function sawOther(form: Form, content: unknown): boolean {
  return form.names.includes(FIELD) && !wasSeen(form, content)
}

/** The hash is not shortened, because another registrar can write the content and search for a collision. */
function hashOf(content: unknown): string {
  return sha256Hex(JSON.stringify([content]))
}
