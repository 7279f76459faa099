/** Renders an election's provisions, its registrars' acts and the network's standstills for a report. */
import {
  agreedActs,
  agreedHeading,
  originLines,
  provisionLines,
  standstillLines,
} from '../../../../client/changes/index.ts'
import type { ElectionRecords } from '../../../../client/index.ts'
import { applies, closingOf, longestRestMs, NEWEST_VERSION } from '../../../../core/ledger/index.ts'
import { type Html, html, listed } from '../../format/html.ts'
import { lineHtml } from './custody.ts'
import type { ReportLocale } from './locale.ts'

/** Returns nothing visible for a short election without provisions, changes and standstills. */
export function changesHtml({ read: { record }, genesis }: ElectionRecords, locale: ReportLocale): Html {
  const { changes, texts } = locale
  const { headings } = changes.changes
  const { draft, board, course } = record
  const history = agreedActs(record, genesis, changes).map(({ text, signers }) => {
    const signed = signers.length === 0 ? undefined : html`<br>${texts.changes.signedBy} ${listed(signers)}`
    return html`${lineHtml(text)}${signed}`
  })
  const isUnrecorded = board !== undefined && !applies('changes', record)
  const canHaveRested =
    board !== undefined &&
    applies('standstills', record) &&
    closingOf(record) - draft.opensAt > longestRestMs(NEWEST_VERSION)
  const notes = [
    ...originLines(record, changes),
    ...(course?.successor === undefined ? [] : [texts.changes.successor({ uuid: course.successor })]),
    ...(isUnrecorded ? [texts.changes.unrecorded] : []),
    ...(canHaveRested ? [texts.changes.rests] : []),
  ]
  return html`${[
    ...notes.map((line) => html`<p>${lineHtml(line)}</p>`),
    listUnder(headings.provisions, provisionLines(record, changes).map(lineHtml)),
    listUnder(agreedHeading(record, history.length, changes), history),
    listUnder(headings.standstills, standstillLines(record, changes).map(lineHtml)),
  ]}`
}

function listUnder(heading: string, lines: readonly Html[]): Html | undefined {
  const items = lines.map((line) => html`<li>${line}</li>`)
  return items.length === 0 ? undefined : html`<h3>${heading}</h3><ul>${items}</ul>`
}
