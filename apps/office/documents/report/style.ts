/**
 * Defines the style sheet for reports. It is designed for paper, with dark text on white and lines instead of
 * colours, so that nothing is lost on a black-and-white printer.
 */

import { PROSE_STYLE, RESULT_STYLE } from '../../../../client/drawing/style.ts'
import type { Texts } from '../../../locales/compiled/report.ts'

/** The base CSS that all printed documents share. */
export const BASE_STYLE = `* { box-sizing: border-box }
html { background: #fff; color: #111; font: 10.5pt/1.45 "Liberation Sans", Arial, Helvetica, sans-serif }
body { margin: 0 }
`

/**
 * Returns the style sheet. The footer of each page shows the election's uuid. Text in a table cell may wrap
 * in the middle of a word, so that tables fit on a phone. On paper and on wider screens, a column of names is
 * as wide as its longest word, up to a limit.
 */
export function buildStyle(uuid: string, texts: Texts): string {
  const pages = quoteCss(texts.page({ page: '{page}', pages: '{pages}' })).replace(
    /\{(\w+)\}/g,
    '" counter($1) "',
  )
  return `
@page { margin: 18mm 16mm 20mm; @bottom-left { content: ${quoteCss(texts.foot({ id: uuid }))}; font: 8pt sans-serif; color: #333 }
  @bottom-right { content: ${pages}; font: 8pt sans-serif; color: #333 } }
${BASE_STYLE}main { max-width: 46rem; margin: 0 auto; padding: 2rem 1.25rem 4rem; counter-reset: section }
h1 { font-size: 20pt; line-height: 1.2; margin: .1em 0 .4em }
h2 { font-size: 13.5pt; margin: 2.2em 0 .6em; padding-top: .5em; border-top: 1.5pt solid #111; counter-increment: section }
h2::before { content: counter(section) ". " }
h3 { font-size: 11pt; margin: 1.6em 0 .4em }
h1, h2, h3, caption { break-after: avoid }
h1, caption, td, th, p { overflow-wrap: anywhere }
p { margin: .6em 0 }
.kind { font-size: 10pt; letter-spacing: .04em; text-transform: uppercase; margin: 0; color: #333 }
.verdict { border: 1.5pt solid #111; padding: .7em .9em; margin: 1.2em 0 0 }
.note, small { font-size: 9pt; color: #333 }
table { width: 100%; border-collapse: collapse; margin: .8em 0 1.4em }
caption { text-align: start; font-weight: bold; padding: .2em 0 .4em }
h3 small { font-weight: normal }
th, td { text-align: start; vertical-align: top; padding: .32em 0; padding-inline-end: .7em; border-bottom: .5pt solid #999 }
thead th { border-bottom: 1pt solid #111; vertical-align: bottom; overflow-wrap: normal }
thead td { border-bottom: 1pt solid #111 }
tbody th { font-weight: normal }
tr { break-inside: avoid }
thead, tbody tr:first-child { break-after: avoid }
tbody tr:first-child { break-before: avoid }
.pairs th { width: 45% }
.hashes th { width: 30% }
.hashes th, .people th { min-width: 7em }
.number { text-align: end; white-space: nowrap; font-variant-numeric: tabular-nums }
.short { white-space: nowrap; font-variant-numeric: tabular-nums }
code { font: 8pt/1.4 "Liberation Mono", Consolas, monospace; overflow-wrap: anywhere }
pre { direction: ltr }
[dir=rtl] .short { unicode-bidi: plaintext }
pre { margin: .2em 0; white-space: pre-wrap }
li { margin: .7em 0; break-inside: avoid }
@media (min-width: 40em) { tbody th, .people td:not(:last-child) {
  overflow-wrap: break-word; max-width: 14em } }
@media print { main { max-width: none; padding: 0 } h2 { margin-top: 1.8em } }
:root { --paper: #fff; --ink: #111; --accent: #111; --quiet: #333; --border: #888; --line: #999 }
${RESULT_STYLE}${PROSE_STYLE}`
}

/** Quotes a text as a CSS string. Characters that could end the string or the style sheet become spaces. */
function quoteCss(text: string): string {
  return `"${text.replace(/["\\<\n]/g, ' ')}"`
}
