/** Renders an election's provisions, its changes and the network's standstills for a report. */
import { madeText, originLines, provisionLines, standstillLines } from '../../../client/changes/index.ts'
import type { ElectionRecords } from '../../../client/index.ts'
import { applies, closingOf, longestRestMs, madeChanges, NEWEST_VERSION } from '../../../core/ledger/index.ts'
import { type Html, html, listed } from '../html.ts'
import { namesOf } from '../names.ts'
import { lineHtml } from './custody.ts'
import type { Words } from './words.ts'

/** Returns nothing visible for a short election without provisions, changes and standstills. */
export function changesHtml({ read: { record }, genesis }: ElectionRecords, words: Words): Html {
  const { changes, texts } = words
  const { headings } = changes.changes
  const { draft, board, course } = record
  const registrars = namesOf(genesis, 'registrar', draft.registrars)
  const history = madeChanges(record).map((made) => {
    const names = listed(registrars.filter((_, registrar) => made.signers.includes(registrar)))
    const signed = made.signers.length === 0 ? undefined : html`<br>${texts.changes.signedBy} ${names}`
    return html`${lineHtml(madeText(made, draft, changes))}${signed}`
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
    listUnder(headings.history, history),
    listUnder(headings.standstills, standstillLines(record, changes).map(lineHtml)),
  ]}`
}

function listUnder(heading: string, lines: readonly Html[]): Html | undefined {
  const items = lines.map((line) => html`<li>${line}</li>`)
  return items.length === 0 ? undefined : html`<h3>${heading}</h3><ul>${items}</ul>`
}
