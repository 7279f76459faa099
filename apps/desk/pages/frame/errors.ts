/** Explains errors to the clerk. */

import { unique } from '../../../../core/base/lists.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { say, type TranslatableMessage } from '../../../office/base/diagnostics/message.ts'
import type { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import type { Remedy } from '../../../office/base/diagnostics/remedy.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { details, IN_ENGLISH, type PageContent, paragraph, stack } from './components.ts'
import { translate } from './message.ts'
import { linkLine } from './patterns.ts'

/**
 * Returns the error code of a psephos error or a file system error. Undefined for an error without a code,
 * such as a bug.
 */
export function codeOf(error: unknown): string | undefined {
  if (!isObject(error) || !('code' in error)) return undefined
  const code = String(error.code)
  // Operating system errors, such as a full disk (ENOSPC).
  return /^E[A-Z]+$/.test(code) ? 'file-unwritable' : code
}

/** The codes of client, ledger and machine that share the text of another code. */
const SHARED: Readonly<Partial<Record<keyof Texts['errors'], readonly string[]>>> = {
  refused: [
    'wrong-phase',
    'not-open',
    'too-late',
    'totals-invalid',
    'stale-totals',
    'hold-invalid',
    'roll-incomplete',
  ],
  malformed: ['bad-signature', 'piece-invalid', 'wrong-election'],
  'strike-invalid': [
    'already-struck',
    'struck-off',
    'already-voted',
    'revoked',
    'spare-unused',
    'unknown-ticket',
  ],
  'result-wrong': ['rewritten', 'urn-wrong'],
  'genesis-invalid': ['checkpoint-invalid', 'checkpoint-conflict', 'wrong-network', 'expired'],
  'untrusted-answer': ['bad-proof', 'no-quorum'],
  'unknown-registrar': ['unknown-administrator'],
  'file-unwritable': ['disk-full'],
  'file-malformed': ['credentials-invalid', 'enrolments-invalid', 'budget-malformed', 'roll-malformed'],
  interrupted: ['closed'],
}

/** Returns the text for an error without a message of its own; undefined if its code has none. */
export function findCodeText(texts: Texts, code = ''): string | undefined {
  const [shared = code] = Object.entries(SHARED).find(([, codes]) => codes.includes(code)) ?? []
  const known: Readonly<Record<string, string>> = {
    ...texts.errors,
    disposed: translate(say.disposal.refused.disposed, texts.tag),
    'files-missing': translate(say.publication.filesMissing, texts.tag),
    'passphrase-missing': texts.signing.locked,
  }
  return known[shared]
}

/** Returns the text for an error, with the desk's advice for its remedy. */
export function errorText(texts: Texts, error: unknown): string {
  const { words, remedy = '' } = (error ?? {}) as Partial<Refusal>
  if (!words) return findCodeText(texts, codeOf(error)) ?? texts.errors.unknown

  const text = translate(words, texts.tag)
  // Commands print the same English words after a prefix, and before a remedy.
  const sentence =
    texts.tag === 'en'
      ? text
          .replace(/^(?!psephos)[a-z](?=[a-z]*[ ,:'])/, (first) => first.toUpperCase())
          .replace(/(?<![.?])$/, '.')
      : text
  const advice: Readonly<Record<string, string>> = texts.advice
  return remedy in advice ? `${sentence} ${advice[remedy]}` : sentence
}

/**
 * Draws the explanation of an error, followed by the raw error message in a collapsed `<details>` element.
 */
export function errorHtml(texts: Texts, error: unknown, election?: string): Html {
  const way = drawRemedies(texts, [(error as Partial<Refusal> | undefined)?.remedy], election)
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
  const { cause, detail = error } = error as { cause?: unknown; detail?: string }
  const own = error instanceof Error ? error.message : String(detail)
  const message = cause instanceof Error ? `${own} (${cause.message})` : own
  return details(
    texts.details,
    paragraph([codeOf(error) ?? 'internal', ': ', message], {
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
