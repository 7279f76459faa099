/** Explains errors to the clerk. */

import { unique } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { say, type TranslatableMessage } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import type { Remedy } from '../../../office/base/diagnostics/remedy.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { details, IN_ENGLISH, type PageContent, paragraph, stack } from './components.ts'
import { translate } from './message.ts'
import { linkLine } from './patterns.ts'

/**
 * Returns the error code of a psephos error or a file system error. Undefined for an error without a code,
 * such as a bug.
 */
export function codeOf(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null || !('code' in error)) return undefined
  const code = String(error.code)
  // The desk reads registers from its own folder, so an invalid register means that the folder is damaged.
  if (code === 'register-invalid') return 'desk-damaged'
  // Operating system errors, such as a full disk (ENOSPC).
  return /^E[A-Z]+$/.test(code) ? 'file-unwritable' : code
}

/** Returns the text for an error. */
export function errorText(texts: Texts, error: unknown): string {
  const { words } = (error ?? {}) as Partial<Refusal>
  const text = words && translate(words, texts.tag)
  // Commands print the same English words after a prefix, and before a remedy.
  if (text)
    return texts.tag === 'en'
      ? text.replace(/^(?!psephos)./, (first) => first.toUpperCase()).replace(/(?<![.?])$/, '.')
      : text

  const known: Readonly<Record<string, string>> = {
    ...texts.errors,
    disposed: translate(say.disposal.refused.disposed, texts.tag),
    'plan-changed': texts.signing.changed,
    'passphrase-missing': texts.signing.locked,
    'wrong-phase': texts.errors.refused,
    'totals-invalid': texts.errors.refused,
    'credentials-invalid': texts.errors['roll-invalid'],
    'unknown-administrator': texts.errors['unknown-registrar'],
    'roll-differs': texts.errors['people-differ'],
  }
  return known[codeOf(error) ?? ''] ?? texts.errors.unknown
}

/**
 * Draws the explanation of an error, followed by the raw error message in a collapsed `<details>` element.
 */
export function errorHtml(texts: Texts, error: unknown, election?: string): Html {
  const way = error instanceof Refusal && drawRemedies(texts, [error.remedy], election)
  return stack([paragraph(errorText(texts, error)), way, errorDetails(texts, error)])
}

/** The pages at which a clerk takes the office's remedies, with their names. Other remedies need no page. */
const REMEDIES: Readonly<Partial<Record<Remedy, (texts: Texts) => readonly [path: string, name: string]>>> = {
  'change-plans': (texts) => ['changes', texts.plans.title],
  // Paper
  unstrike: (texts) => ['unstrike', texts.unstrike.agreed],
  // Requests
  'declare-first': (texts) => ['declare', texts.elections.tasks.declare],
  'fill-seats': (texts) => ['successor', texts.elections.tasks.successor],
  'save-dossier': (texts) => ['put-away', texts.afterwards.putAway.saveAll],
  // Drafts and rolls
}

export function drawRemedies(
  texts: Texts,
  remedies: readonly (Remedy | undefined)[],
  election?: string,
): PageContent {
  return unique(remedies).map((remedy) => {
    const page = remedy && REMEDIES[remedy]?.(texts)
    return page && election && linkLine(page[0], election, page[1])
  })
}

/** Draws the raw error message, which a clerk can pass on to the operator. */
export function errorDetails(texts: Texts, error: unknown): Html {
  const message =
    error instanceof Error ? error.message : String((error as { detail?: string }).detail ?? error)
  return details(
    texts.details,
    paragraph(html`${codeOf(error) ?? 'internal'}: ${message}`, {
      ...IN_ENGLISH,
      translate: 'no',
      class: 'exact',
    }),
  )
}

/** Draws a message of the office in the desk's language. */
export function drawMessage({ tag }: Texts, message: TranslatableMessage, code?: string): Html {
  return paragraph(translate(message, tag), { 'data-code': code })
}
