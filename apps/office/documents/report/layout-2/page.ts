/**
 * Draws layout 2 of a declaration. To the sheets of layout 1 it adds uncertain ballots, the figures and lots of
 * rankings and grades, and lines to sign on. Several results get a first sheet with the table of the vote.
 *
 * What this folder draws must never change, either. So it does not use the table that other screens share.
 */
import { toHex } from '../../../../../core/base/bytes.ts'
import { registrarsOf } from '../../../../../core/ledger/record/registrars.ts'
import {
  type DeclarationLayout,
  type DeclaredResult,
  type DeclaringNetwork,
  printedDecision,
} from '../declaration-layout.ts'
import type { Layout1Language } from '../layout-1/format.ts'
import { hasLanguage, type Layout1Locale, layoutLocale } from '../layout-1/locale.ts'
import { html, type Layout1Html, userText } from '../layout-1/markup.ts'
import { pagesHtml, type SheetParts, sheetHtml } from '../layout-1/page.ts'
import { STYLE } from '../layout-1/style.ts'
import { coverHtml } from './cover.ts'
import { figuresOf } from './figures.ts'
import { LABELS } from './labels.ts'
import { sentencesOf } from './sentences.ts'

const MORE_STYLE = `@page { margin: 10mm 14mm }
html { line-height: 1.18 }
.count caption { position: static; width: auto; height: auto; clip-path: none; text-align: start }
.count tbody th { width: 40% }
.signatures { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 12em), 1fr)); gap: 0 2em;
  break-inside: avoid }
.signatures p { margin-top: 11mm; padding-top: .2em; border-top: .75pt solid; font-size: 8pt }
.cover { padding: 2rem 0; border-bottom: 1pt dashed; break-after: page }
.cover table { margin: 1.5em 0; table-layout: fixed }
.cover tr { border-bottom: .5pt solid #999 }
.cover thead tr { border-bottom: 1.5pt solid }
.cover th, .cover td { padding: .5em 0; padding-inline-end: 1.2em }
.cover td p, .cover dl { display: block; margin: 0 0 .2em }
.cover dl div { border: 0 }
@media print { .cover { padding: 0; border: 0 } }
`

export const LAYOUT_2: DeclarationLayout = createLayout({ sentencesOf, figuresOf })

/** Creates a layout with these sheets, whose questions have their own words and figures. */
export function createLayout(
  parts: Pick<SheetParts, 'localeOf' | 'sentencesOf' | 'figuresOf'>,
): DeclarationLayout {
  return {
    hasLanguage,
    draw: (results, network, language, timeZone) => {
      const locale = layoutLocale(language as Layout1Language, timeZone)
      const decided = results.map((result) => ({ ...result, decision: printedDecision(result) }))
      const sheets = decided.map(({ decision, ...result }) => {
        const signatures = signaturesHtml([result], network, locale)
        return sheetHtml(result, network, { ...parts, signatures, decision }, locale)
      })
      if (results.length > 1)
        sheets.unshift(
          coverHtml(
            decided,
            network,
            { ...parts, signatures: signaturesHtml(results, network, locale) },
            locale,
          ),
        )
      return pagesHtml(results, sheets, STYLE + MORE_STYLE, locale).text
    },
  }
}

/** Draws a line for the place and date, and a named line for each registrar. */
function signaturesHtml(
  results: readonly DeclaredResult[],
  { genesis }: DeclaringNetwork,
  locale: Layout1Locale,
): Layout1Html {
  const t = LABELS[locale.language]
  const keys = results.flatMap(({ parts }) => parts.flatMap(({ record }) => registrarsOf(record)))
  const names = new Map(keys.map((key) => [toHex(key), genesis.nameOf('registrar', key)]))
  const lines = [...names].map(
    ([key, name]) => html`<p>${userText(name ?? key.slice(0, 16))} (${t.signature})</p>`,
  )
  return html`<div class="signatures"><p>${t.placeAndDate}</p>${lines}</div>`
}
