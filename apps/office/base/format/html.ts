/**
 * Builds HTML from untrusted values. The `html` template tag escapes every value that is not already `Html`,
 * so other modules do not need to escape anything themselves.
 */
import { toBase64 } from '../../../../core/base/bytes.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { printable } from './text.ts'

export class Html {
  readonly text: string
  constructor(text: string) {
    this.text = text
  }
}

export type HtmlPart = Html | string | number | bigint | undefined | readonly HtmlPart[]

/** Builds HTML from a template. Lists are joined, and undefined becomes an empty string. */
export function html(strings: TemplateStringsArray, ...parts: readonly HtmlPart[]): Html {
  return new Html(strings.map((text, i) => text + formatPart(parts[i])).join(''))
}

function formatPart(part: HtmlPart): string {
  if (part === undefined) return ''
  if (part instanceof Html) return part.text
  if (typeof part === 'object') return part.map(formatPart).join('')
  return escapeHtml(printable(String(part)))
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
}

function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (character) => ENTITIES[character] ?? '')
}

/**
 * Escapes a text that its author edits in a form field. Direction marks are kept, so that saving the form
 * does not alter the text.
 */
export function typed(text: string): Html {
  return new Html(escapeHtml(text.replace(/[^\P{Cc}\n\t]/gu, '\ufffd')))
}

/**
 * Escapes untrusted text, and wraps it in `<bdi>` so that its writing direction cannot affect the surrounding
 * text.
 */
export function userText(text: string): Html {
  return html`<bdi>${text}</bdi>`
}

export function listed(names: readonly string[]): Html {
  return html`${names.map((name, i) => [i > 0 ? ', ' : '', userText(name)])}`
}

export interface HtmlHead {
  /** A language tag (BCP 47). */
  readonly language: string
  readonly direction: 'ltr' | 'rtl'
  readonly title: string
  /** The CSS. It is not escaped, so it must never come from user input. */
  readonly style: string
  /** Whether the page embeds pictures as `data:` addresses. */
  readonly hasPictures?: boolean
}

export function pageHead({ language, direction, title, style, hasPictures }: HtmlHead): Html {
  // The page can load, send and run nothing but its own style sheet, which the policy identifies by its hash.
  const policy = `default-src 'none'; style-src 'sha256-${toBase64(sha256(style))}='; base-uri 'none'; form-action 'none'`
  return html`<!DOCTYPE html>
<html lang="${language}" dir="${direction}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}${hasPictures ? '; img-src data:' : ''}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${title}</title>
<style>${new Html(style)}</style>
</head>`
}
