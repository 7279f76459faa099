/** Says in words what went wrong, and what to do. */

import type { Texts } from '../locales/compiled/desk.ts'
import { type Html, html } from '../office/html.ts'

/** Returns the code of an error of psephos, or of the disk. Undefined for defects. */
export function codeOf(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null || !('code' in error)) return undefined
  const code = String(error.code)
  // The register that commands read is a file of the desk itself here.
  if (code === 'register-invalid') return 'desk-damaged'
  // Errors of the system, such as a full disk (ENOSPC).
  return /^E[A-Z]+$/.test(code) ? 'file-unwritable' : code
}

/** Returns the text for an error. */
export function problemText(texts: Texts, error: unknown): string {
  const code = codeOf(error)
  const known: Readonly<Record<string, string>> = texts.errors
  return (code === undefined ? undefined : known[code]) ?? texts.errors.unknown
}

/** The text, and a closed line with the exact message. */
export function problemHtml(texts: Texts, error: unknown): Html {
  const message =
    error instanceof Error ? error.message : String((error as { detail?: string }).detail ?? error)
  return html`<p>${problemText(texts, error)}</p>
<details><summary>${texts.details}</summary><p lang="en" dir="ltr" translate="no" class="exact">${codeOf(error) ?? 'internal'}: ${message}</p></details>`
}
