/** Who can decrypt an election, as HTML for reports and for the pages of the desk. */
import { type CustodyWords, custodyLines } from '../../client/custody/index.ts'
import type { Custody } from '../../client/index.ts'
import { type Html, html } from './html.ts'

/** Formats the dangers in bold, then the other sentences. English unless `words` are given. */
export function custodyHtml(custody: Custody, words?: CustodyWords): Html {
  const { dangers, facts } = custodyLines(custody, words)
  const warnings = dangers.map((line) => html`<p class="panel"><strong>${line}</strong></p>`)
  const sentences = facts.map((line) => html`<p>${line}</p>`)
  return html`${warnings}${sentences}`
}
