/**
 * Shows errors in the language of the page. Each text says what happened and what to do. The error's original
 * message is shown separately, so that the election office can diagnose the problem.
 */

import { joinSentences } from '../../../client/format/format.ts'
import type { PsephosErrorCode } from '../../../client/pages.ts'
import { reasonOf } from '../../../core/base/text.ts'
import type { Texts as CommonTexts } from '../../locales/compiled/pages.ts'
import { disclosure, EXACT, element, li, ul } from './element.ts'
import { commonTexts } from './translation.ts'

/** An error that the page itself throws. The error code selects the text that the voter sees. */
export class PageError extends Error {
  override readonly name = 'PageError'
  readonly code: PsephosErrorCode

  constructor(code: PsephosErrorCode, message: string, cause?: unknown) {
    super(message, { cause })
    this.code = code
  }
}

/** Returns the error for a part of the page that has failed to load. */
export function missingPartError(cause: unknown): PageError {
  return new PageError('no-peer', 'a part of the page did not arrive', cause)
}

/**
 * Returns the code of an error that `psephos/client` or the page threw. Returns undefined for any other
 * error.
 */
export function codeOf(error: unknown): PsephosErrorCode | undefined {
  // Check the name instead of using `instanceof`, because the client's error class may not be loaded yet.
  const hasCode = error instanceof Error && /^(?:Psephos|Page)Error$/.test(error.name) && 'code' in error
  return hasCode ? (error.code as PsephosErrorCode) : undefined
}

/** Returns the browser's own message if an error looks as if the browser lacks a function or some syntax. */
function findBrowserLack(error: unknown): string | undefined {
  const cause = error instanceof PageError ? error.cause : undefined
  // The client's errors do not count, because they can quote a peer.
  const message = String(codeOf(error) === undefined ? error : cause)
  const isLack = cause instanceof SyntaxError || /ReferenceError|not a (?:function|constructor)/.test(message)
  return isLack ? message : undefined
}

/** Whether an error can pass by itself, because the network or the connection to it is down or behind. */
export function isOutage(error: unknown): boolean {
  const isPassing = ['no-peer', 'untrusted-answer', 'not-final-in-time'].includes(codeOf(error) ?? '')
  return isPassing && findBrowserLack(error) === undefined
}

/** Returns the text for an error: what happened, then what to do. */
export function errorText(error: unknown, texts: CommonTexts = commonTexts()): string {
  const code = codeOf(error)
  if (findBrowserLack(error) !== undefined) return joinSentences([texts.browserLacks, texts.browserNeeded])

  // To a voter, a damaged checkpoint means the same as a damaged genesis file. Our pages abort no cast.
  const key = code === 'checkpoint-invalid' ? 'genesis-invalid' : code === 'aborted' ? undefined : code
  const text = (key && texts.errors[key]) ?? texts.unknownError
  // In a browser that is too old, requests can fail before they are sent. Chrome 110 introduced `toSorted`.
  return 'toSorted' in [] ? text : joinSentences([text, texts.browserNeeded])
}

/**
 * Returns a collapsed section with the error's original English message, which has details such as server
 * addresses and numbers.
 */
export function errorDetails(error: unknown): HTMLElement {
  const message = findBrowserLack(error) ?? reasonOf(error)
  return disclosure(commonTexts().details, englishLine(`${codeOf(error) ?? 'page'}: ${message}`))
}

/** Shows a message that is always in English. */
export function englishLine(text: string): HTMLElement {
  return element('p', { lang: 'en', ...EXACT }, text)
}

/** An error message in a form, and the id of the field that the user must correct. */
export interface FieldError {
  readonly text: string
  readonly field: string
}

/** The element id of {@link errorSummary}. A screen that shows mistakes moves the focus to this element. */
export const ERROR_SUMMARY_ID = 'mistakes'

/** Shows an error message at the top of a screen. The message links to its field. */
export function errorSummary(heading: string, { text, field }: FieldError): HTMLElement {
  const onclick = (event: Event): void => {
    // Only move the focus, because following the link would change the page's address.
    event.preventDefault()
    document.getElementById(field)?.focus()
  }

  return element(
    'section',
    { id: ERROR_SUMMARY_ID, class: 'mistakes', 'aria-labelledby': 'mistakes-heading' },
    element('h2', { id: 'mistakes-heading' }, heading),
    ul(li(element('a', { href: `#${field}`, onclick }, text))),
  )
}
