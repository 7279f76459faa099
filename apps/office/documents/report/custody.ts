/** Says who can decrypt an election's ballots, as HTML for reports and for the clerk's desk. */

import type { Custody } from '../../../../client/api/custody.ts'
import { custodyLines } from '../../../../client/custody/lines.ts'
import { type CustodyLocale, ENGLISH_CUSTODY } from '../../../../client/custody/texts.ts'
import { type Html, html, userText } from '../../base/format/html.ts'
import { printable } from '../../base/format/text.ts'
import { panel, paragraph } from './markup.ts'

/** Formats who can decrypt: first the warnings in bold, then the other sentences. */
export function custodyHtml(custody: Custody, locale: CustodyLocale = ENGLISH_CUSTODY): Html {
  const safe = { ...locale, name: (name: string) => locale.name(printable(name)) }
  const { dangers, facts } = custodyLines(custody, safe)
  return html`${dangers.map(lineHtml).map(panel)}${facts.map(lineHtml).map(paragraph)}`
}

/**
 * Converts a line of text to HTML, replacing the Unicode isolation marks around names with `<bdi>` tags.
 * Otherwise the `html` template would show the marks as U+FFFD.
 */
export function lineHtml(line: string): Html {
  return html`${line.split(/\u2068+|\u2069+/).map((part, i) => (i % 2 === 1 ? userText(part) : part))}`
}
